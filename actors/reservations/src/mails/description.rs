//! The description, for operators, of a mail that is queued or has failed.

use group::{EffectDescription, View};

use crate::state::{HOTELS, RESERVATIONS};
use crate::{Effect, Recipient};

pub(crate) fn describe(view: &View<'_>, effect: &Effect) -> EffectDescription {
    let Effect::Mail { reservation: id, occasion, to } = effect;
    let reservation = view.get(&RESERVATIONS, id);
    let address = reservation.and_then(|reservation| match to {
        Recipient::Guest => Some(occasion.guest_email(&reservation).to_owned()),
        Recipient::Hotel => view.get(&HOTELS, &reservation.hotel)?.hotel.email,
    });
    EffectDescription::mail(occasion, address.as_deref()).about(id)
}
