//! The schedule of the daily mail with the emergency list.
//!
//! Each version of a hotel sets its own timer, and the timers of earlier versions do nothing. A changed time or time zone therefore
//! applies at once, and no day gets a second mail from an old timer.

use contracts::events::SecurityKind;
use contracts::reservations::Refusal;
use contracts::scope;
use domain::{Hotel, HotelId};

use crate::frame::{access, zone};
use crate::records::timer::Timer;
use crate::records::{HOTELS, HotelRow};
use crate::{Effect, Turn};

/// The mail has the data of all guests. Each change of it is logged, and only those who may read bookings can direct it.
pub(super) fn check_change(turn: &mut Turn<'_>, old: Option<&Hotel>, new: &Hotel) -> Result<(), Refusal> {
    let mail = |hotel: &Hotel| hotel.emergency_list_time.map(|time| (time, hotel.email.clone()));
    if old.and_then(mail) == mail(new) {
        return Ok(());
    }
    if new.emergency_list_time.is_some() {
        access::require(turn.caller(), new.id, scope::RESERVATIONS_READ)?;
    }
    turn.audit(new.id.0, super::security_entry(turn, SecurityKind::EmergencyMailChanged, new.id));
    Ok(())
}

/// Sets the timer of the next mail, by the server's clock. Days on which the server was off are not made up for.
pub(super) fn schedule(turn: &mut Turn<'_>, row: &HotelRow) {
    let Some(time) = row.hotel.emergency_list_time else { return };
    let zone = zone::in_turn(turn, &row.hotel.time_zone);
    let today = zone::today(&zone, turn.now());
    let date = if time.on(today, &zone) > turn.now() { today } else { today.plus_days(1) };
    turn.schedule(time.on(date, &zone), Timer::MailEmergencyList(row.hotel.id, row.version));
}

pub(crate) fn wake(turn: &mut Turn<'_>, hotel: HotelId, version: u32) {
    let Some(row) = turn.get(&HOTELS, &hotel).filter(|row| row.version == version) else { return };
    let ordered_at = turn.now();
    // Each mail has its own key, so that one that fails delays nothing else.
    let key = hotel.0 ^ u128::from(ordered_at.millis().unsigned_abs());
    turn.effect(key, &Effect::MailEmergencyList { hotel, ordered_at });
    schedule(turn, &row);
}
