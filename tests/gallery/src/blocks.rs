//! A sample block.

use contracts::reservations::{
    Block, BlockDetails, BlockRooms, BlockStatus, GetHotel, GetHotelTime, PutBlock,
};
use domain::Date;

use crate::{Gallery, hotel};

/// The index of a hotel that no other sample books.
const HOTEL: usize = 11;

impl Gallery {
    /// Sets a room aside for two nights in a month.
    pub async fn block(&self) -> Block {
        let hotel = hotel(HOTEL);
        let room_type = self.as_partner(GetHotel { hotel }).await.room_types.remove(0);
        let now = self.as_partner(GetHotelTime { hotel }).await;
        let check_in = Date((now.seconds() / 86_400) as i32).plus_days(30);
        let rooms = BlockRooms {
            rate_plan: room_type.rate_plans[0].id,
            room_type: room_type.id,
            check_in,
            check_out: check_in.plus_days(2),
            count: 1,
            amount: None,
        };
        let details = BlockDetails {
            name: "Meyer wedding".to_owned(),
            status: BlockStatus::Definite,
            cut_off: check_in.plus_days(-14),
            company: None,
            company_pays: None,
            guest_rooms_max: 3,
            is_link_closed: false,
            rooms: vec![rooms],
        };
        self.as_administrator(PutBlock { hotel, block: None, expect: None, details, new_company: None }).await
    }
}
