//! Removes all opened bookings of a guest session.

use contracts::ui::{ForgetBookings, Refusal};

use crate::Turn;
use crate::state::{OPENED, OPENED_MAX, is_guest};

#[group::handler]
fn forget(turn: &mut Turn<'_>, request: &ForgetBookings) -> Result<(), Refusal> {
    let guest = &request.guest;
    if !is_guest(guest) {
        return Err(Refusal::NoGuest);
    }
    let opened = turn.scan(&OPENED, guest, OPENED_MAX + 1);
    for (key, _) in opened {
        turn.remove(&OPENED, &key);
    }
    Ok(())
}
