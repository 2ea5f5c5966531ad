//! The time at a hotel.

use contracts::reservations::GetHotelTime;
use domain::HotelId;

use crate::kit::PageContext;

/// Sets the page's time to that of a hotel. Only hotels of test stores can have another.
pub(crate) async fn set_time(context: &mut PageContext, hotel: HotelId) {
    if context.site.dependencies.bank.test {
        let time = context.client().call(&context.anonymous(), GetHotelTime { hotel }).await;
        context.hotel_now = time.unwrap_or(context.now);
    }
}
