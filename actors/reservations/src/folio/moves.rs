//! Moves charges to other payers. A move is a reversal and a copy with the same date, so it changes no sum of the whole folio, no tax
//! and no report. It refunds nothing.

use std::collections::BTreeMap;

use contracts::reservations::{FolioLine, Payer, Reservation, Routing, Totals};

use super::Posting;

impl Posting {
    /// Sets the payers of new charges, and moves the charges that are on no valid invoice to them.
    pub fn reroute(self, reservation: &mut Reservation, routing: Routing) {
        reservation.folio.routing = routing;
        let extras = reservation.extras.clone();
        self.move_lines(reservation, &|_, line| routing.payer_of(line, &extras));
    }

    /// Gives each [line that can move](Reservation::movable_lines) the payer that `payer_of` returns for its number and content.
    /// Discounts go with their charges.
    pub fn move_lines(self, reservation: &mut Reservation, payer_of: &dyn Fn(u32, &FolioLine) -> Payer) {
        let mut new = Vec::new();
        for (number, line) in reservation.movable_lines() {
            let payer = payer_of(number, line);
            let moved_from = line.moved_from.or(Some(number));
            if payer != line.payer && line.reduces.is_empty() {
                new.push(FolioLine { moved_from, ..self.reversal(number, line) });
                // The copy keeps its author and its reference, so that a till can still reverse it.
                new.push(FolioLine { posted_at: self.now, payer, moved_from, ..line.clone() });
            }
        }
        if new.is_empty() {
            return;
        }
        let before = reservation.totals_by_payer();
        let since = reservation.folio.lines.len();
        reservation.folio.lines.extend(new);
        self.fit_discounts(reservation, since);
        // Moving a line needs no right to refund.
        self.withhold_overpayment(reservation, &before);
    }

    /// Leaves the overpayment since `before` to staff. Otherwise the next change or cancellation would refund it.
    pub fn withhold_overpayment(self, reservation: &mut Reservation, before: &BTreeMap<Payer, Totals>) {
        self.take_back_overpaid_shares(reservation);
        let withheld = |(payer, after): (Payer, Totals)| {
            let amount = after.overpaid - before.get(&payer).map_or(0, |before| before.refundable);
            (amount > 0).then_some((payer, amount))
        };
        reservation.folio.withheld = reservation.totals_by_payer().into_iter().filter_map(withheld).collect();
    }
}
