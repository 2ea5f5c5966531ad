//! The leader's calls to the outside world: mails, and fetches of calendar feeds.

use contracts::reservations::{Command, FeedFetched};
use group::{EffectContext, EffectDescription, EffectKind, Effects, Outcome, View};
use outbound::AddressRule;

use crate::feeds::fetch::Fetcher;
use crate::mails::{InvoiceMail, MailError, Mails};
use crate::state::{FEEDS, HOTELS, RESERVATIONS};
use crate::{Effect, Occasion, Recipient, Reservations};

/// Performs the effects.
#[derive(Debug)]
pub struct ReservationEffects {
    mails: Mails,
    feeds: Fetcher,
}

impl ReservationEffects {
    /// `feeds` is where feeds may be fetched from.
    ///
    /// # Errors
    /// When TLS is not available.
    pub fn new(mails: Mails, feeds: AddressRule) -> Result<Self, String> {
        Ok(Self { mails, feeds: Fetcher::new(feeds)? })
    }
}

impl Effects<Reservations> for ReservationEffects {
    async fn perform(&self, context: &EffectContext, effect: Effect) -> Outcome<Command> {
        match effect {
            Effect::Mail { reservation, occasion, to } => {
                outcome(self.mails.send(context, reservation, occasion, to).await)
            }
            Effect::MailInvoice { invoice } => outcome(self.mails.send_invoice(context, invoice).await),
            Effect::FetchFeed { hotel, feed } => {
                match context.read(move |view| view.get(&FEEDS, &(hotel, feed))).await {
                    // A failure is reported, not retried: the next fetch is scheduled already.
                    Ok(Some(found)) => Outcome::Report(
                        FeedFetched { hotel, feed, result: self.feeds.fetch(&found.url).await }.into(),
                    ),
                    Ok(None) => Outcome::Done,
                    Err(unavailable) => Outcome::Retry(unavailable.to_string()),
                }
            }
        }
    }

    fn is_background(&self, effect: &Effect) -> bool {
        // Guests wait for a link or a code that they asked for.
        !matches!(
            effect,
            Effect::Mail {
                occasion: Occasion::LinkRequested { .. }
                    | Occasion::LinkReplaced { .. }
                    | Occasion::EmailCode { .. },
                ..
            }
        )
    }

    fn describe(&self, view: &View<'_>, effect: &Effect) -> EffectDescription {
        match effect {
            Effect::Mail { reservation: id, occasion, to } => {
                let address = view.get(&RESERVATIONS, id).and_then(|reservation| match to {
                    Recipient::Guest => Some(occasion.guest_email(&reservation).to_owned()),
                    Recipient::Hotel => view.get(&HOTELS, &reservation.hotel)?.hotel.email,
                });
                EffectDescription::mail(occasion, address.as_deref()).about(id)
            }
            Effect::MailInvoice { invoice } => {
                let mail = InvoiceMail::read(view, *invoice);
                let about =
                    mail.as_ref().and_then(|mail| mail.document.status.invoice.content.subject.reservation());
                let description =
                    EffectDescription::mail(effect, mail.as_ref().map(|mail| mail.email.as_str()));
                description.about(about.map_or_else(|| invoice.to_string(), |id| id.to_string()))
            }
            Effect::FetchFeed { feed, .. } => EffectDescription::named(EffectKind::Other, effect).about(feed),
        }
    }
}

fn outcome(sent: Result<(), MailError>) -> Outcome<Command> {
    match sent {
        Ok(()) => Outcome::Done,
        Err(MailError::Transient(why)) => Outcome::Retry(why),
        Err(MailError::Permanent(why)) => Outcome::Poison(why),
    }
}
