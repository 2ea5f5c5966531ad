//! Effects: fetches of feeds, and exchanges with channel managers.

use std::sync::Arc;

use contracts::channels::{Command, Provider};
use group::{EffectContext, EffectDescription, EffectKind, Effects, Outcome, View};
use outbound::AddressRule;
use token::Seal;

use crate::beds24::Beds24;
use crate::feeds::fetch::Fetcher;
use crate::{Channels, Effect, Transport, sync};

/// Performs the effects of this service.
pub struct ChannelEffects {
    secrets: Seal,
    feeds: Fetcher,
    beds24: Arc<dyn Transport>,
}

impl ChannelEffects {
    /// `secrets` opens the addresses of feeds and the tokens of connections. `rule` applies to feeds.
    ///
    /// # Errors
    /// When TLS is not available.
    pub fn new(secrets: Seal, rule: AddressRule, beds24: Arc<dyn Transport>) -> Result<Self, String> {
        Ok(Self { feeds: Fetcher::new(rule)?, secrets, beds24 })
    }
}

impl Effects<Channels> for ChannelEffects {
    async fn perform(&self, context: &EffectContext, effect: Effect) -> Outcome<Command> {
        match effect {
            Effect::FetchFeed { hotel, feed } => {
                self.feeds.perform(context, &self.secrets, hotel, feed).await
            }
            Effect::Exchange { hotel, provider: Provider::Beds24, id } => {
                sync::perform(context, &self.secrets, Beds24::new(&*self.beds24), hotel, id).await
            }
            Effect::Revoke { provider: Provider::Beds24, credential } => {
                sync::revoke(context, &self.secrets, Beds24::new(&*self.beds24), &credential).await
            }
        }
    }

    fn is_background(&self, effect: &Effect) -> bool {
        // Slow portals must not delay the exchanges with channel managers.
        matches!(effect, Effect::FetchFeed { .. })
    }

    fn describe(&self, _view: &View<'_>, effect: &Effect) -> EffectDescription {
        let description = EffectDescription::named(EffectKind::Other, effect);
        if let Effect::FetchFeed { feed, .. } = effect { description.about(feed) } else { description }
    }
}
