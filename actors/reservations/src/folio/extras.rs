//! The lines for the extras of a reservation: one for each charge, or for each stay if it is for persons or belongs to stays.

use contracts::reservations::{FolioItem, FolioLine, Reservation};
use domain::BookedExtra;

use super::{Posting, post, post_in_place, shares};

impl Posting {
    /// Makes the folio's extras those that the reservation owes. Charges that stay the same keep their lines.
    pub(super) fn extras(self, reservation: &mut Reservation) {
        let since = reservation.folio.lines.len();
        self.extras_in_place(reservation, since);
    }

    /// The same, with the payers of the extras that were reversed after the first `since` lines.
    pub(super) fn extras_in_place(self, reservation: &mut Reservation, since: usize) {
        let mut new = self.owed_extra_lines(reservation);
        let folio = &mut reservation.folio;
        let mut kept = Vec::new();
        for (number, line) in folio.standing().filter(|(_, line)| line.item.is_extra()) {
            // An extra of the whole booking that has passed to a stay keeps its line, and with that its payer and its invoice.
            let is_same = |wanted: &FolioLine| {
                (wanted.date, wanted.stay, &wanted.item, wanted.amount, &wanted.taxes)
                    == (line.date, line.stay.or(wanted.stay), &line.item, line.amount, &line.taxes)
            };
            if let Some(index) = new.iter().position(is_same) {
                new.remove(index);
                kept.push(number);
            }
        }
        self.reverse(folio, |number, line| line.item.is_extra() && !kept.contains(&number));
        post_in_place(folio, since, &reservation.extras, new);
    }

    /// Posts the charges of an extra that is no part of the reservation's total.
    pub fn incidental(self, reservation: &mut Reservation, booked: &BookedExtra, stay: Option<u16>) {
        let extra = Some(booked.extra.id).filter(|id| id.0 != 0);
        let item =
            FolioItem::Incidental { name: booked.extra.name.clone(), quantity: booked.quantity, extra };
        let amount = booked.total(reservation.currency);
        let tax = booked.tax(reservation.currency);
        let line = FolioLine { stay, ..self.line(item, amount, tax.into_iter().collect()) };
        post(&mut reservation.folio, (amount != 0).then_some(line));
    }

    /// The lines for the extras as they were booked.
    fn extra_lines(self, reservation: &Reservation) -> Vec<FolioLine> {
        let mut lines = Vec::new();
        let currency = reservation.currency;
        for booked in reservation.extras.iter().flat_map(BookedExtra::each_stay) {
            for (date, amount, tax) in booked.each_charge(currency) {
                let name = booked.extra.name.clone();
                let item = FolioItem::Extra { name, quantity: booked.quantity, extra: booked.extra.id };
                let whole = FolioLine { date, ..self.line(item, amount, tax.into_iter().collect()) };
                lines.extend(shares::of_extra(&whole, &reservation.shares_of(&booked, date), currency));
            }
        }
        lines
    }

    /// Without those that have lapsed with their nights.
    pub fn owed_extra_lines(self, reservation: &Reservation) -> Vec<FolioLine> {
        let mut lines = self.extra_lines(reservation);
        lines.retain(|line| reservation.owes_extra(line.stay, line.date));
        lines
    }
}
