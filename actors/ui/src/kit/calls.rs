//! Calls to services whose refusals a page expects. Any other failure ends the page.

use group::{Call, Failure, KeyedRequest};
use protocol::{Contract, Variant};

use super::{Fields, PageContext, PageError};

type Refusal<C> = <C as Contract>::Refusal;

impl PageContext {
    /// The call for a posted form, whose commands get their first replies when the same fields are posted again. They may then differ,
    /// because they were worked out from stored values. So none may contain a new secret that the page shows: it would not be the stored one.
    pub fn keyed(&self, call: &Call, fields: &Fields) -> Call {
        if fields.get("once").is_empty() {
            return call.clone();
        }
        let digest = protocol::codec::hash128(&[&protocol::codec::encode(&fields.0)]);
        let call = call.with_key(self.path(), &self.session.form_subject(), &digest.to_string());
        Call { keyed: Some(KeyedRequest::new(digest as u64)), ..call }
    }

    /// The reply or the refusal.
    pub async fn attempt<M: Variant>(
        &self,
        call: &Call,
        request: M,
    ) -> Result<Result<M::Reply, Refusal<M::Contract>>, PageError> {
        or_refusal(self.client().call(call, request).await)
    }

    /// The reply or the refusal that a command would have.
    pub async fn preview<M: Variant>(
        &self,
        call: &Call,
        command: M,
    ) -> Result<Result<M::Reply, Refusal<M::Contract>>, PageError> {
        or_refusal(self.client().preview(call, command).await.map(|preview| preview.reply))
    }

    /// The reply. After a refusal, there is no such page.
    pub async fn find<M: Variant>(&self, call: &Call, request: M) -> Result<M::Reply, PageError> {
        self.attempt(call, request).await?.map_err(|_| PageError::NotFound)
    }
}

/// As [`PageContext::attempt`], for the result of a use case.
pub(crate) fn or_refusal<T, R: std::fmt::Debug>(
    result: Result<T, Failure<R>>,
) -> Result<Result<T, R>, PageError> {
    match result {
        Err(Failure::Refused(refusal)) => Ok(Err(refusal)),
        result => Ok(Ok(result?)),
    }
}
