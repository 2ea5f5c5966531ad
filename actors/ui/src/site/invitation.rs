//! The link of a block: the hotel's page with the group's name, dates and rooms.

use contracts::reservations::{BlockInvitation, GetBlockInvitation, block_code};
use domain::HotelId;

use super::search::PromoCode;
use crate::kit::{Fields, PageContext};

/// `None` without the code of an open block: the offers then say what is wrong with it. A link without dates gets those of the block.
pub(super) async fn read(
    context: &PageContext,
    hotel: HotelId,
    fields: &mut Fields,
) -> Option<BlockInvitation> {
    let code = block_code(&fields.one::<PromoCode, String>("promo_code")?)?;
    let block = context.client().call(&context.anonymous(), GetBlockInvitation { hotel, code }).await.ok()?;
    if !fields.has("check_in") && !fields.has("check_out") {
        let from = block.stay.check_in().to_string();
        let to = block.stay.check_out().to_string();
        let defaults = [("check_in", from), ("check_out", to), ("guests", block.guests.to_string())];
        fields.0.extend(defaults.map(|(name, value)| (name.to_owned(), value)));
    }
    Some(block)
}
