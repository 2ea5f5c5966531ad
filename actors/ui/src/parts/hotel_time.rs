//! The time at a hotel.

use contracts::reservations::GetHotelTime;
use domain::HotelId;
use protocol::Timestamp;

use crate::kit::PageContext;

/// Sets the page's time to that of a hotel.
pub(crate) async fn set_time(context: &mut PageContext, hotel: HotelId) {
    context.hotel_now = at(context, hotel).await;
}

/// Only hotels of test stores can have another time than the server.
pub(crate) async fn at(context: &PageContext, hotel: HotelId) -> Timestamp {
    if !context.site.dependencies.bank.test {
        return context.now;
    }
    context.client().call(&context.anonymous(), GetHotelTime { hotel }).await.unwrap_or(context.now)
}
