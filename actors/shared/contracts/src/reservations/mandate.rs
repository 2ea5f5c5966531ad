//! The mandate of a saved card: how much it may be charged off-session.
//!
//! Staff can post to the folio, change the stay and set fees, so the balance is not a safe limit. The mandate
//! grows only when the guest agrees. For example, if a guest books a stay of 300 and pays a deposit of 100,
//! the card can be charged 200 for the stay, even after staff add a night of 150.
//!
//! The card belongs to the booker, and pays only the booker's lines.

use domain::{Hotel, PaymentId};
use protocol::{Personal, Timestamp};
use serde::{Deserialize, Serialize};

use super::{FeeStep, FolioItem, FolioLine, Payer, Reservation, Status};

/// The terms that the guest agreed to when saving the card or making a later change. Amounts are in minor
/// units.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct Mandate {
    /// The unpaid part of the agreed total, including taxes due at the hotel.
    pub unpaid: i64,
    /// The fees that were already on the folio when the guest agreed.
    pub fees: i64,
    /// The cancellation fees of the agreed stay.
    pub fee_steps: Vec<FeeStep>,
    /// The agreed total divided by the number of nights. It is the limit for incidentals, unless the hotel
    /// has set one.
    pub night_price: i64,
    /// The amount charged to the card for incidentals so far.
    pub incidentals: i64,
    /// Charges still in progress, each with its amount for incidentals.
    pub ordered: Vec<(PaymentId, i64)>,
    /// Whether somebody other than the owner had the secret link sent to a different address. If so, its
    /// bearer cannot extend the mandate.
    pub is_link_redirected: bool,
}

impl Mandate {
    fn fee_at(&self, at: Timestamp) -> i64 {
        let has_begun = |step: &&FeeStep| step.after.is_none_or(|after| after < at);
        self.fee_steps.iter().rfind(has_begun).map_or(0, |step| step.amount)
    }
}

impl Reservation {
    /// The saved card, if the owner or else the bearer of the secret link can pay the pending change with it: only somebody whose
    /// change would renew the mandate.
    pub fn card_for_change(&self, is_owner: bool) -> Option<&super::SavedCard> {
        self.pending_change()?;
        let mandate = self.dues.mandate.as_deref()?;
        self.dues.card.as_ref().filter(|_| is_owner || !mandate.is_link_redirected)
    }

    /// The most that the saved card can be charged now, in minor units.
    pub fn chargeable(&self, hotel: &Hotel) -> i64 {
        let Some(mandate) = self.dues.mandate.as_deref().filter(|_| self.dues.card.is_some()) else {
            return 0;
        };
        let limit = match self.status() {
            Status::CheckedIn | Status::CheckedOut => {
                let of_hotel = hotel.card_incidentals_max.filter(|_| hotel.currency == self.currency);
                of_hotel.unwrap_or(mandate.night_price)
            }
            Status::Held | Status::Expired | Status::Confirmed | Status::Cancelled | Status::NoShow => 0,
        };
        let left =
            self.folio.net_of(Payer::Booker, FolioItem::is_incidental).min(limit) - mandate.incidentals;
        let unpaid = self.booker_totals().due - self.due_without_incidentals();
        let amount = self.chargeable_for_stay() + left.min(unpaid).max(0);
        amount - amount % self.currency.rounding_increment()
    }

    /// The part of [`Self::chargeable`] that is not for incidentals.
    pub fn chargeable_for_stay(&self) -> i64 {
        let Some(mandate) = &self.dues.mandate else { return 0 };
        // A fee that was split, or moved to another payer, keeps its original time.
        let incurred_at = |(number, line): (u32, &FolioLine)| {
            self.folio.line(line.original(number)).unwrap_or(line).posted_at
        };
        let fees = self.folio.standing().filter(|(_, line)| line.item.is_fee() && line.amount > 0);
        let agreed = mandate.fees + fees.map(incurred_at).max().map_or(0, |at| mandate.fee_at(at));
        let excess = (self.folio.sum_of(Payer::Booker, FolioItem::is_fee) - agreed).max(0);
        (self.due_without_incidentals() - excess - self.charged_back()).min(mandate.unpaid).max(0)
    }

    /// The amount that is due for the stay, its taxes and its fees, in minor units. Payments cover incidentals last.
    pub fn due_without_incidentals(&self) -> i64 {
        let totals = self.booker_totals();
        let incidentals = self.folio.net_of(Payer::Booker, FolioItem::is_incidental);
        (totals.due - incidentals.max(0)).max(totals.due_for_stay)
    }
}
