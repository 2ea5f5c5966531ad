//! Passes a part of a night or an extra to another payer. The charge stays one line, so whatever counts nights is unaffected.
//!
//! For example, a company takes over 80 of a night of 107 with 7 of VAT. The guest gets a line of −80 with −5.23 of VAT, and the company
//! the opposite. The negative line reduces the night and [follows](super::fit_discounts) it as a discount does, so discounts have only the other 27.

use contracts::reservations::{Folio, FolioItem, FolioLine, Payer, Reduction, Reservation};

use super::Posting;
use super::discounts::reducing;
use super::remainders::Remainders;

impl Posting {
    /// Passes `amount` of a standing charge to another payer. It refunds nothing.
    pub fn share_line(self, reservation: &mut Reservation, number: u32, amount: i64, to: Payer) {
        let before = reservation.totals_by_payer();
        let Some(mut rest) = Remainders::new(reservation).by_number.remove(&number) else { return };
        let Some(share) = rest.cut(amount, false) else { return };
        let line = FolioLine { payer: rest.line.payer, ..self.line(FolioItem::Share { to }, 0, Vec::new()) };
        let folio = &mut reservation.folio;
        let first = folio.lines.len() as u32 + 1;
        let pair = self.with_counterpart(folio, first, reducing(folio, line, vec![share]));
        folio.lines.extend(pair);
        self.withhold_overpayment(reservation, &before);
    }

    /// Reverses both lines of a share, by the number of either. It refunds nothing.
    pub fn reverse_share(self, reservation: &mut Reservation, number: u32) {
        let before = reservation.totals_by_payer();
        let first = reservation.folio.line(number).and_then(|line| line.replaces).unwrap_or(number);
        self.reverse(&mut reservation.folio, |own, line| line.replaces.unwrap_or(own) == first);
        self.withhold_overpayment(reservation, &before);
    }

    /// A reducing line, followed by its opposite if it is a share. A share ends when its payer gets the whole charge.
    pub(super) fn with_counterpart(self, folio: &Folio, first: u32, line: FolioLine) -> Vec<FolioLine> {
        let FolioItem::Share { to } = line.item else { return vec![line] };
        let charge = line.reduces.first().and_then(|share| folio.line(share.line));
        let Some(charge) = charge.filter(|charge| charge.payer != to) else { return Vec::new() };
        let given = FolioLine { date: charge.date, stay: charge.stay, ..line };
        let opposite = self.reversal(first, &given);
        vec![given, FolioLine { payer: to, reverses: None, replaces: Some(first), ..opposite }]
    }
}

/// The number and the reduction of the negative line of each standing share.
pub(super) fn splits(folio: &Folio) -> Vec<(u32, &Reduction)> {
    let given = folio.standing().filter(|(_, line)| line.item.is_share() && !line.is_taken_over());
    given.filter_map(|(number, line)| Some((number, line.reduces.first()?))).collect()
}
