//! The rights of staff at their hotels. The contract has checked the token's scopes.

use contracts::channels::Refusal;
use contracts::{role_at, staff_may};
use domain::HotelId;
use protocol::Principal;

/// Refuses callers who lack the scope at this hotel.
pub(crate) fn require(caller: &Principal, hotel: HotelId, scope: &str) -> Result<(), Refusal> {
    role_at(caller, hotel).ok_or(Refusal::NotYourHotel)?;
    staff_may(caller, hotel, scope).ok_or_else(|| Refusal::MissingScope { scope: scope.to_owned() })
}
