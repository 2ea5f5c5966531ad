//! Who pays the new charges of a folio, and how lines move to another payer.

use std::collections::BTreeMap;

use domain::{BookedExtra, CompanyId, Payer, ReservationId};
use input::{Code, Shape, text_form};
use protocol::Request;
use serde::{Deserialize, Serialize};

use super::{FolioItem, FolioLine, Reservation, Stay};

/// The maximum number of lines in one request.
pub const NAMED_LINES_MAX: usize = 4_000;

/// The payer of new charges of one kind. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, derive_more::Display)]
pub enum PaidBy {
    #[default]
    #[display("booker")]
    Booker,
    /// The guest of each room. The booker pays the charges that belong to no room.
    #[display("guests")]
    Guests,
    Company(CompanyId),
}

impl PaidBy {
    pub const fn company(self) -> Option<CompanyId> {
        if let Self::Company(company) = self { Some(company) } else { None }
    }
}

/// The payers of new charges. Lines already posted keep their payer.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Routing {
    /// Nights with the taxes in their price, and compulsory charges. Fees and discounts go to the payer of the nights that they concern.
    pub rooms: PaidBy,
    /// Chosen extras, incidentals, and taxes that are paid at the hotel.
    pub others: PaidBy,
}

impl Routing {
    /// The payer of a new charge. `extras` are the reservation's, and are needed to recognise compulsory
    /// charges.
    pub fn payer_of(self, line: &FolioLine, extras: &[BookedExtra]) -> Payer {
        let is_other = match &line.item {
            FolioItem::Extra { extra, .. } => !extras.iter().any(|one| {
                one.is_compulsory()
                    && one.extra.id == *extra
                    && one.stays.iter().any(|(stay, _)| Some(*stay) == line.stay)
            }),
            item => item.is_due_at_hotel(),
        };
        match if is_other { self.others } else { self.rooms } {
            PaidBy::Booker => Payer::Booker,
            PaidBy::Guests => line.stay.map_or(Payer::Booker, Payer::Guest),
            PaidBy::Company(company) => Payer::Company(company),
        }
    }
}

// The text form is used in form values and URLs.
text_form!(PaidBy, Self, Shape::line(1, 64), Code::new("not-listed"), Self::Booker, |text| match text {
    "booker" => Some(Self::Booker),
    "guests" => Some(Self::Guests),
    _ => text.parse().ok().map(Self::Company),
});

/// Moves uninvoiced charges, with their discounts, to another payer by reversing and reposting each.
/// Repeating it has no effect.
///
/// Payments do not move, so the original payer is owed any amount paid for these charges: see
/// [`Folio::withheld`](super::Folio::withheld).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(BILLING_WRITE), preview)]
pub struct MoveLines {
    pub reservation: ReservationId,
    /// At most [`NAMED_LINES_MAX`]. A charge that was moved before can be identified by any of its numbers.
    pub lines: Vec<u32>,
    pub payer: Payer,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
}

/// Splits a charge that [can be split](FolioLine::is_splittable) and is on no valid invoice. An incidental or a fee is reversed, and
/// two new lines share its amount, its taxes and its discounts. A night or an extra gets a [`FolioItem::Share`] for another payer, and
/// keeps its discounts. No sum of the whole folio changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(BILLING_WRITE), preview)]
pub struct SplitLine {
    pub reservation: ReservationId,
    /// A charge that was moved before can be identified by any of its numbers.
    pub line: u32,
    /// The amount of one part, in minor units, with its taxes. The other part has the rest.
    pub amount: i64,
    /// The payer of `amount`, as by [`MoveLines`]. `None` keeps the payer, which a night or an extra cannot.
    pub payer: Option<Payer>,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
}

/// Sets the payers of new charges.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(BILLING_WRITE), preview)]
pub struct SetRouting {
    pub reservation: ReservationId,
    pub routing: Routing,
    /// Whether existing uninvoiced charges also [move](MoveLines) to these payers.
    pub moves_lines: bool,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
}

impl Reservation {
    /// The stay of a payer who is a guest, even if it was cancelled.
    pub fn stay_of_payer(&self, payer: Payer) -> Option<&Stay> {
        self.stays.iter().chain(&self.cancelled_stays).find(|stay| Some(stay.number) == payer.stay())
    }

    /// The name of a guest who pays, if it is known, and otherwise the booker's.
    pub fn name_of_payer(&self, payer: Payer) -> &str {
        self.stay_of_payer(payer)
            .and_then(|stay| stay.guest_name.as_deref())
            .unwrap_or(&self.booker.guest.name)
    }

    /// A copy for the booker, without the lines, payments and invoices whose payer is the guest of a room.
    /// Names are not compared, because the booker can edit them. Only for display: the remaining lines are
    /// renumbered.
    #[must_use]
    pub fn without_paying_guests(&self) -> Self {
        let mut own = self.clone();
        own.billing.invoices.retain(|one| self.payer_of_invoice(one).stay().is_none());
        own.billing.payments.retain(|payment| payment.payer.stay().is_none());
        let kept = (1..).zip(&self.folio.lines).filter(|(_, line)| line.payer.stay().is_none());
        let numbers: BTreeMap<u32, u32> = kept.map(|(number, _)| number).zip(1..).collect();
        let renumbered = |number: u32| numbers.get(&number).copied().unwrap_or(0);
        own.folio.lines.retain(|line| line.payer.stay().is_none());
        for line in &mut own.folio.lines {
            line.reverses = line.reverses.map(renumbered);
            line.reduces.iter_mut().for_each(|reduction| reduction.line = renumbered(reduction.line));
        }
        own
    }

    /// The unreversed charges that are not on a valid invoice, with their line numbers.
    pub fn movable_lines(&self) -> impl Iterator<Item = (u32, &FolioLine)> {
        self.folio
            .standing()
            .filter(|(number, line)| line.item.is_charge() && self.invoice_of_line(*number).is_none())
    }
}
