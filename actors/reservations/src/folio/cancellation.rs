//! The lines of a cancellation, and of its reinstatement.

use contracts::reservations::{CancelledCharges, FeeKind, Reservation, Settlement};

use super::Posting;
use super::payment::leave_to_staff;

impl Posting {
    /// Replaces the charges of the stay by a cancellation fee.
    pub fn cancel(self, reservation: &mut Reservation, fee: i64) -> CancelledCharges {
        let collectable = (reservation.booker_totals().due_for_stay - reservation.folio.left_to_staff).max(0);
        let lines_before = reservation.folio.lines.len() as u32;
        self.void_stay(reservation, FeeKind::Cancellation, fee);
        let lines_after = reservation.folio.lines.len() as u32;
        CancelledCharges {
            settlement: Settlement { lines_before, lines_after, refund_due_at: None },
            collectable,
        }
    }

    /// Gives a reservation that is confirmed again the charges from before its cancellation. Write-offs since then were for the fee.
    pub fn reinstate(self, reservation: &mut Reservation, charges: CancelledCharges) {
        let CancelledCharges { settlement, collectable } = charges;
        let stays: Vec<_> = reservation.stays.iter().map(|stay| stay.number).collect();
        self.restore(reservation, &stays, settlement);
        self.reverse(&mut reservation.folio, |number, line| {
            line.item.is_write_off() && line.replaces.unwrap_or(number) > settlement.lines_before
        });
        reservation.folio.left_to_staff = 0;
        leave_to_staff(reservation, collectable);
    }
}
