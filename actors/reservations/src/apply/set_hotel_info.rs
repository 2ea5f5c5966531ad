//! Stores hotel details that are not part of the profile. An existing hotel gets a new version, as with any other change.

use contracts::HotelTask;
use contracts::payments::SetVatId;
use contracts::reservations::{HOTEL_INFO_MAX, InvalidField, Refusal, SetHotelInfo};
use group::Turn;

use super::{hotel, publish_terms};
use crate::state::{HOTEL_INFO, HOTELS};
use crate::{Reservations, access};

/// Sets the key of events to `payments` apart from that of other events of the hotel: during an upgrade they wait until `payments`
/// accepts them, and no other event waits with them.
const VAT_ID_KEY: u128 = 2;

pub(super) fn set_hotel_info(
    turn: &mut Turn<'_, Reservations>,
    request: SetHotelInfo,
) -> Result<(), Refusal> {
    if request.hotels.len() > HOTEL_INFO_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyHotels { max: HOTEL_INFO_MAX as u32 }));
    }
    for (id, _) in &request.hotels {
        access::require(turn.caller(), *id, HotelTask::Hotel)?;
    }
    for (id, info) in request.hotels {
        let before = turn.get(&HOTEL_INFO, &id).unwrap_or_default();
        if before == info {
            continue;
        }
        turn.put(&HOTEL_INFO, &id, &info);
        if before.check_in != info.check_in {
            publish_terms::publish_terms(turn, id);
        }
        if before.vat_id != info.vat_id {
            let vat_id = info.vat_id.unwrap_or_default();
            turn.emit(id.0 ^ VAT_ID_KEY, SetVatId { hotel: id, vat_id });
        }
        if let Some(row) = turn.get(&HOTELS, &id) {
            hotel::write(turn, row.hotel, row.version + 1);
        }
    }
    Ok(())
}
