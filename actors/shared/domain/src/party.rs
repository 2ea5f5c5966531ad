//! The guests and rooms of one booking: the rule that search and reservations share.

use serde::{Deserialize, Serialize};

/// The most rooms of one reservation.
pub const ROOMS_MAX: u32 = 50;

/// The greatest age of a child, in years.
pub const CHILD_AGE_MAX: u8 = 17;

/// Children below this age are infants, who can sleep in a cot.
pub const INFANT_BELOW_AGE: u8 = 2;

/// The guests of one room.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoomParty {
    pub adults: u32,
    /// The age of each child, ascending.
    pub children: Vec<u8>,
}

impl RoomParty {
    /// The number of guests who are not infants.
    pub fn persons(&self) -> u32 {
        persons(self.adults.saturating_add(self.children.len() as u32), &self.children)
    }
}

/// Spreads a party evenly over its rooms. `guests` includes the children.
pub fn distribute(guests: u32, children: &[u8], rooms: u32) -> Vec<RoomParty> {
    let adults = guests.saturating_sub(children.len() as u32);
    let with_adults =
        |room| RoomParty { adults: adults / rooms + u32::from(room < adults % rooms), children: Vec::new() };
    let mut parties: Vec<_> = (0..rooms).map(with_adults).collect();
    let mut ages = children.to_vec();
    ages.sort_unstable();
    // Dealt out like cards, with the infants last, so that both beds and cots are spread evenly.
    for (room, age) in
        (0..parties.len()).cycle().skip((adults % rooms.max(1)) as usize).zip(ages.into_iter().rev())
    {
        parties[room].children.insert(0, age);
    }
    parties
}

/// The number of guests who are not infants. `guests` includes the children.
pub fn persons(guests: u32, children: &[u8]) -> u32 {
    guests.saturating_sub(children.iter().filter(|age| **age < INFANT_BELOW_AGE).count() as u32)
}

/// The number of guests who need a bed if each room has so many cots. `guests` includes the children.
pub fn beds_needed(guests: u32, children: &[u8], cots: u8, rooms: u32) -> u32 {
    persons(guests, children).max(guests.saturating_sub(u32::from(cots).saturating_mul(rooms)))
}

/// Why no rooms are offered for a number of guests and rooms.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PartyError {
    Rooms,
    Guests,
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

/// The guests who have a share of the meals in a night's price: all but children under 2, who stay free.
pub fn diners(guests: u32, children: &[u8]) -> i64 {
    persons(guests, children).into()
}
