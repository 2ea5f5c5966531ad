//! The lines for the extras of a reservation: one for each charge.

use contracts::reservations::{FolioItem, FolioLine, Reservation};
use domain::BookedExtra;

use super::Posting;

impl Posting {
    /// Makes the folio's extras those of the reservation. Charges that stay the same keep their lines.
    pub(super) fn extras(self, reservation: &mut Reservation) {
        let mut new = self.extra_lines(reservation);
        let folio = &mut reservation.folio;
        let mut kept = Vec::new();
        for (number, line) in folio.standing().filter(|(_, line)| line.item.is_extra()) {
            let is_same = |wanted: &FolioLine| {
                (wanted.date, &wanted.item, wanted.amount, &wanted.taxes)
                    == (line.date, &line.item, line.amount, &line.taxes)
            };
            if let Some(index) = new.iter().position(is_same) {
                new.remove(index);
                kept.push(number);
            }
        }
        self.reverse(folio, |number, line| line.item.is_extra() && !kept.contains(&number));
        folio.lines.extend(new);
    }

    /// Posts the charges of an extra that is no part of the reservation's total.
    pub fn incidental(self, reservation: &mut Reservation, booked: &BookedExtra) {
        let item = FolioItem::Incidental { name: booked.extra.name.clone(), quantity: booked.quantity };
        let (amount, tax) = (booked.total(reservation.currency), booked.tax(reservation.currency));
        self.line(&mut reservation.folio, item, amount, tax.into_iter().collect());
    }

    /// A line for each charge of the reservation's extras.
    pub(super) fn extra_lines(self, reservation: &Reservation) -> Vec<FolioLine> {
        let mut lines = Vec::new();
        for booked @ BookedExtra { extra, quantity, .. } in &reservation.extras {
            lines.extend(booked.each_charge(reservation.currency).map(|(date, amount, tax)| FolioLine {
                posted_at: self.now,
                date,
                item: FolioItem::Extra { name: extra.name.clone(), quantity: *quantity },
                amount,
                taxes: tax.into_iter().collect(),
                reverses: None,
                part_number: 0,
                by: None,
                reference: None,
            }));
        }
        lines
    }
}
