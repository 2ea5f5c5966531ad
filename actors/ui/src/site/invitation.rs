//! The link of a block: the hotel's page with the group's name, dates and rooms.

use contracts::reservations::{BlockInvitation, GetBlockInvitation, block_code};
use domain::HotelId;

use super::search::PromoCode;
use crate::kit::{Fields, PageContext};

/// `None` without the code of an open block: the offers then say what is wrong with it. A link without dates or without a party gets
/// those of the block.
pub(super) async fn read(
    context: &PageContext,
    hotel: HotelId,
    fields: &mut Fields,
) -> Option<BlockInvitation> {
    let code = block_code(&fields.one::<PromoCode, String>("promo_code")?)?;
    let block = context.client().call(&context.anonymous(), GetBlockInvitation { hotel, code }).await.ok()?;
    if !fields.has("check_in") && !fields.has("check_out") {
        let dates = [("check_in", block.stay.check_in()), ("check_out", block.stay.check_out())];
        fields.0.extend(dates.map(|(name, date)| (name.to_owned(), date.to_string())));
    }
    if !["guests", "adults", "age", "children", "rooms"].into_iter().any(|name| fields.has(name)) {
        fields.0.push(("guests".to_owned(), block.guests.to_string()));
    }
    Some(block)
}
