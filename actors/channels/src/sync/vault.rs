//! Stores new tokens in the middle of an exchange. A channel manager may end the old ones, so a crash would end the connection.

use std::time::Duration;

use contracts::channels::{Refusal, StoreCredential};
use domain::HotelId;
use group::{EffectContext, Failure};
use token::Seal;

use super::adapter::{Fault, internal};
use crate::Turn;
use crate::state::LINKS;

/// It outlasts an election.
const TIMEOUT: Duration = Duration::from_secs(20);

pub(crate) struct Vault {
    pub context: EffectContext,
    pub secrets: Seal,
    pub hotel: HotelId,
    /// The sealed tokens with which the exchange began.
    pub replaced: String,
}

impl Vault {
    /// False if the connection has got other tokens meanwhile.
    pub async fn store(&self, credential: String) -> Result<bool, Fault> {
        let credential = self.secrets.seal(&credential, None);
        let request = StoreCredential { hotel: self.hotel, replaced: self.replaced.clone(), credential };
        let call = self.context.call(TIMEOUT).await.map_err(internal)?;
        match self.context.client.call(&call, request).await {
            Ok(()) => Ok(true),
            Err(Failure::Refused(_)) => Ok(false),
            Err(failure) => Err(internal(failure)),
        }
    }
}

#[group::handler]
fn store(turn: &mut Turn<'_>, request: StoreCredential) -> Result<(), Refusal> {
    let StoreCredential { hotel, replaced, credential } = request;
    let link = turn.get(&LINKS, &hotel).filter(|link| link.access.credential.as_ref() == Some(&replaced));
    let mut link = link.ok_or(Refusal::Changed)?;
    link.access.credential = Some(credential);
    turn.put(&LINKS, &hotel, &link);
    Ok(())
}
