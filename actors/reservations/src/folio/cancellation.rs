//! The lines of a cancellation, and of its reinstatement.

use contracts::reservations::{CancelledCharges, FeeKind, Reservation, Settlement};

use super::Posting;
use super::payment::leave_to_staff;

impl Posting {
    /// The record of a cancellation that has posted nothing yet.
    pub fn before_cancellation(reservation: &Reservation) -> CancelledCharges {
        let lines = reservation.folio.lines.len() as u32;
        CancelledCharges {
            settlement: Settlement { lines_before: lines, lines_after: lines, refund_due_at: None },
            collectable: (reservation.booker_totals().due_for_stay - reservation.folio.left_to_staff).max(0),
        }
    }

    /// Replaces the charges of the stay by a cancellation fee.
    pub fn cancel(self, reservation: &mut Reservation, fee: i64) -> CancelledCharges {
        let mut charges = Self::before_cancellation(reservation);
        self.void_stay(reservation, FeeKind::Cancellation, fee);
        charges.settlement.lines_after = reservation.folio.lines.len() as u32;
        charges
    }

    /// Gives stays that are confirmed again the charges from before their cancellation. If these are all its stays, the write-offs
    /// since then were for the fee, and are reversed.
    pub fn reinstate(self, reservation: &mut Reservation, stays: &[u16], charges: CancelledCharges) {
        let CancelledCharges { settlement, collectable } = charges;
        self.restore(reservation, stays, settlement);
        let is_whole = stays.len() == reservation.stays.len();
        self.reverse(&mut reservation.folio, |number, line| {
            is_whole && line.item.is_write_off() && line.replaces.unwrap_or(number) > settlement.lines_before
        });
        reservation.folio.left_to_staff = 0;
        leave_to_staff(reservation, collectable);
    }
}
