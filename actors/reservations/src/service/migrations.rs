//! The steps that bring the rows of earlier releases up to date.

use group::Migration;

use crate::books::losses::Losses;
use crate::books::state::LOSSES;
use crate::folio::Posting;
use crate::folio::portal::missing_transfers;
use crate::records::RESERVATIONS;

pub(crate) const ALL: &[Migration] = &[
    Migration::new(
        "lost periods so far have lost data",
        &LOSSES.rewrite(|key, losses, rows| {
            rows.put(&LOSSES, &key, &Losses { restored_until: losses.latest.until, ..losses });
            Ok(())
        }),
    ),
    // The books post the difference on their open day, and the guest's credit is a task.
    Migration::new(
        "discounts do not lower the debt of a portal",
        &RESERVATIONS.rewrite(|id, mut reservation, rows| {
            if let Some(last) = reservation.folio.lines.iter().rfind(|line| line.item.is_discount()) {
                let before = reservation.totals_by_payer();
                let posting = Posting::on(reservation.updated_at, last.date);
                if !missing_transfers(&reservation).is_empty() {
                    posting.fit_transfer_to_portal(&mut reservation);
                    posting.withhold_overpayment(&mut reservation, &before);
                }
            }
            rows.put(&RESERVATIONS, &id, &reservation);
            Ok(())
        }),
    ),
    Migration::new(
        "an erased booking has no buyer, and a door code is known until the departure",
        &RESERVATIONS.rewrite(|id, mut reservation, rows| {
            if reservation.booker.erased_at.is_some() {
                reservation.billing.keeps_receipts = reservation.has_buyer_on_receipts();
                reservation.booker.details.invoice = None;
            }
            let until = reservation.dates().check_out();
            reservation.correspondence.keys_known =
                reservation.correspondence.keys_sent_at.map(|at| (at, until));
            rows.put(&RESERVATIONS, &id, &reservation);
            Ok(())
        }),
    ),
];
