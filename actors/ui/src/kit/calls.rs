//! Calls to services whose refusals a page expects. Any other failure ends the page.

use group::{Call, Failure};
use protocol::{Contract, Variant};

use super::{PageContext, PageError};

type Refusal<C> = <C as Contract>::Refusal;

impl PageContext {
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
