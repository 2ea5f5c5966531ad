//! The guests and rooms of one booking: the rule that search and reservations share.

use serde::{Deserialize, Serialize};

/// The most rooms of one reservation.
pub const ROOMS_MAX: u32 = 50;

/// The greatest age of a child, in years.
pub const CHILD_AGE_MAX: u8 = 17;

/// Why no rooms are offered for a number of guests and rooms.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum PartyError {
    #[error("1 to {ROOMS_MAX} rooms can be booked at once")]
    Rooms,
    #[error("at least one guest for each room")]
    Guests,
    #[error("an age from 0 to {CHILD_AGE_MAX} for each child, and at least one guest who is older")]
    Children,
}

impl PartyError {
    /// The name of the parameter.
    pub const fn field(self) -> &'static str {
        match self {
            Self::Rooms => "rooms",
            Self::Guests => "guests",
            Self::Children => "children",
        }
    }
}

/// The rule for guests and rooms that search and offers share.
///
/// # Errors
/// If there are too few guests for the rooms, or no or too many rooms.
pub const fn check_party(guests: u32, rooms: u32) -> Result<(), PartyError> {
    if rooms == 0 || rooms > ROOMS_MAX {
        Err(PartyError::Rooms)
    } else if guests < rooms {
        Err(PartyError::Guests)
    } else {
        Ok(())
    }
}

/// The rule for the ages of children, who are among the guests.
///
/// # Errors
/// If an age is not that of a child, or all guests are children.
pub fn check_children(guests: u32, children: &[u8]) -> Result<(), PartyError> {
    let valid = children.iter().all(|age| *age <= CHILD_AGE_MAX);
    let adults = (guests as usize).saturating_sub(children.len());
    if valid && (adults > 0 || children.is_empty()) { Ok(()) } else { Err(PartyError::Children) }
}

/// The number of guests of a request that does not state it: two, or one for each room if there are more rooms.
pub const fn default_guests(rooms: u32) -> u32 {
    if rooms > 2 { rooms } else { 2 }
}
