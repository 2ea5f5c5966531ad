//! The link of a block: the hotel's page with the group's name, dates and rooms.

use contracts::reservations::{GetBlockInvitation, block_code};
use domain::HotelId;
use serde::Serialize;

use super::search::PromoCode;
use crate::kit::{Fields, PageContext, format, text};

#[derive(Serialize)]
pub(super) struct Invitation {
    name: String,
    text: String,
}

/// `None` without the code of an open block: the offers then say what is wrong with it. A link without dates gets those of the block.
pub(super) async fn read(context: &PageContext, hotel: HotelId, fields: &mut Fields) -> Option<Invitation> {
    let code = block_code(&fields.one::<PromoCode, String>("promo_code")?)?;
    let found = context.client().call(&context.anonymous(), GetBlockInvitation { hotel, code }).await.ok()?;
    if !fields.has("check_in") && !fields.has("check_out") {
        let from = found.stay.check_in().to_string();
        let to = found.stay.check_out().to_string();
        let defaults = [("check_in", from), ("check_out", to), ("guests", found.guests.to_string())];
        fields.0.extend(defaults.map(|(name, value)| (name.to_owned(), value)));
    }
    let [from, to, last] = [found.dates.check_in(), found.dates.check_out(), found.cut_off]
        .map(|date| format::day(context.locale, date));
    let text = text!(context.locale, "hotel-group-dates", from = from, to = to, last = last);
    Some(Invitation { name: found.name, text })
}
