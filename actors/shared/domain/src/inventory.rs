//! The number of rooms that a room type has, and the number that it sells.

/// The rooms of a room type, and its allowance for overbooking.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Inventory {
    /// On nights for which the calendar has no other number.
    pub rooms: u32,
    pub overbooking_max: u32,
}

impl Inventory {
    /// The most rooms that can be taken on a night, for which the calendar may have its own number of rooms. A night without rooms is
    /// not oversold, because hotels close a room type in this way.
    pub fn limit(self, of_night: Option<u32>) -> u32 {
        match of_night.unwrap_or(self.rooms) {
            0 => 0,
            rooms => rooms.saturating_add(self.overbooking_max),
        }
    }
}
