//! Stores hotels' per-person, per-night taxes. An existing hotel gets a new version, as with any other
//! change. Bookings keep the taxes that they were made with.

use contracts::HotelTask;
use contracts::reservations::{InvalidField, Refusal, SetTouristTaxes, TOURIST_TAX_HOTELS_MAX};
use contracts::search::UpdateTouristTaxes;
use domain::tourist_tax::TOURIST_TAXES_MAX;
use group::Turn;

use super::hotel as profile;
use crate::state::{HOTELS, TOURIST_TAXES};
use crate::{Reservations, access};

/// Sets the key of these events to `search` apart from that of other events of the hotel: during an upgrade they wait until
/// `search` accepts them, and no other event waits with them.
const SEARCH_KEY: u128 = 4;

pub(super) fn set_tourist_taxes(
    turn: &mut Turn<'_, Reservations>,
    request: SetTouristTaxes,
) -> Result<(), Refusal> {
    if request.hotels.len() > TOURIST_TAX_HOTELS_MAX {
        let max = TOURIST_TAX_HOTELS_MAX as u32;
        return Err(Refusal::Invalid(InvalidField::TooManyHotels { max }));
    }
    for (id, taxes) in &request.hotels {
        access::require(turn.caller(), *id, HotelTask::Hotel)?;
        if taxes.len() > TOURIST_TAXES_MAX || taxes.iter().any(|tax| tax.amount <= 0) {
            return Err(Refusal::Invalid(InvalidField::TouristTaxes { max: TOURIST_TAXES_MAX as u32 }));
        }
    }
    // No writes above this line, no refusals below it.
    for (hotel, taxes) in request.hotels {
        let before = turn.get(&TOURIST_TAXES, &hotel).map(Vec::from).unwrap_or_default();
        if before == taxes {
            continue;
        }
        if taxes.is_empty() {
            turn.remove(&TOURIST_TAXES, &hotel);
        } else {
            turn.put(&TOURIST_TAXES, &hotel, &taxes.clone().into());
        }
        turn.emit(hotel.0 ^ SEARCH_KEY, UpdateTouristTaxes { hotel, taxes, at: turn.now() });
        if let Some(row) = turn.get(&HOTELS, &hotel) {
            profile::write(turn, row.hotel, row.version + 1);
        }
    }
    Ok(())
}
