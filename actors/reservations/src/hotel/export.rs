//! Authorises and logs an export of a hotel's data.

use contracts::events::SecurityKind;
use contracts::reservations::{BeginExport, Refusal};
use contracts::scope;

use crate::Turn;
use crate::frame::access;
use crate::records::HOTELS;

#[group::handler]
fn begin(turn: &mut Turn<'_>, request: &BeginExport) -> Result<(), Refusal> {
    let hotel = request.hotel;
    if !turn.has(&HOTELS, &hotel) {
        return Err(Refusal::NoSuchHotel);
    }
    let needed = if request.is_books { scope::BOOKS_READ } else { scope::EXPORTS_READ };
    access::require(turn.caller(), hotel, needed)?;
    turn.audit(hotel.0, super::security_entry(turn, SecurityKind::HotelExported, hotel));
    Ok(())
}
