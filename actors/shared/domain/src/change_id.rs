//! The ids under which changes of a reservation are paid.

use crate::ReservationId;

/// The most changes of one reservation that are paid or held for a payment.
pub const PAID_CHANGES_MAX: u8 = 63;

/// The upper bits of the time in an id, which are 0 until the year 2109, have the number of the change.
const CHANGE_SHIFT: u32 = 106;
const CHANGE_BITS: u128 = (PAID_CHANGES_MAX as u128) << CHANGE_SHIFT;

impl ReservationId {
    /// The id under which the change with this number is paid; 0 is the reservation itself. It has the same slot.
    #[must_use]
    pub const fn for_change(self, number: u8) -> Self {
        let number = if number > PAID_CHANGES_MAX { PAID_CHANGES_MAX } else { number };
        Self(self.0 & !CHANGE_BITS | (number as u128) << CHANGE_SHIFT)
    }

    /// The number of the change that is paid under this id; 0 if this is a reservation.
    pub const fn change_number(self) -> u8 {
        ((self.0 & CHANGE_BITS) >> CHANGE_SHIFT) as u8
    }

    /// The reservation whose change is paid under this id.
    #[must_use]
    pub const fn reservation(self) -> Self {
        self.for_change(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_are_paid_under_ids_of_their_own_in_the_same_slot() {
        // The slot 0x1234, an instant in 2026, and random bits.
        let id = ReservationId(0x1234 << 112 | 1_800_000_000_000 << 64 | 0xfeed_beef);
        assert_eq!((id.change_number(), id.reservation(), id.for_change(0)), (0, id, id));
        let mut ids = std::collections::BTreeSet::from([id]);
        for number in 1..=PAID_CHANGES_MAX {
            let paid_as = id.for_change(number);
            assert!(ids.insert(paid_as));
            assert_eq!(
                (paid_as.slot(), paid_as.change_number(), paid_as.reservation()),
                (id.slot(), number, id)
            );
        }
        let last_day = ReservationId(4_102_444_800_000 << 64);
        assert_eq!(last_day.change_number(), 0, "in the year 2100");
    }
}
