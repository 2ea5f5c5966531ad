//! Finds the room, the dates and the price for each line of a rooming list.

use contracts::reservations::{
    BlockRooms, BookForGuest, DeskPayment, DeskTerms, GetOffers, GuestDetails, InvalidField,
    PriceRoomingList, PricedRoomingList, Quote, ROOMING_LINES_MAX, Refusal, RoomChoice, RoomNights,
    RoomingLine,
};
use domain::{Date, Hotel, RoomType, StayDates};
use group::View;
use protocol::Principal;

use super::block::PickUp;
use crate::blocks::{pick_up, queries};
use crate::hotel::queries as hotels;
use crate::inventory::calendar::Calendar;

#[group::handler]
fn price(
    view: &View<'_>,
    caller: &Principal,
    request: PriceRoomingList,
) -> Result<PricedRoomingList, Refusal> {
    let PriceRoomingList { hotel, block, lines, language } = request;
    let block = queries::find(view, hotel, block)?;
    pick_up::require_open(&block, true)?;
    if lines.len() > ROOMING_LINES_MAX {
        return Err(Refusal::Invalid(InvalidField::RoomingLines { max: ROOMING_LINES_MAX as u32 }));
    }
    let hotel = hotels::hotel(view, hotel)?.hotel;
    let booked = queries::live_pick_ups(view, block.id);
    let booked =
        booked.iter().map(|pick_up| (pick_up.booker.guest.name.to_lowercase(), pick_up.dates())).collect();
    let today = hotels::business_date(view, &hotel);
    let mut list =
        List { view, caller, hotel, today, pick_up: PickUp::new(block), booked, taken: RoomNights::new() };
    let booking = |line: RoomingLine| -> Result<BookForGuest, Refusal> {
        Ok(BookForGuest {
            quote: list.quote(&line)?,
            guest: line.guest,
            requests: line.requests,
            reference: None,
            payment: DeskPayment::AtHotel,
            terms: DeskTerms::default(),
            details: GuestDetails { language: language.clone(), ..GuestDetails::default() },
            guest_names: Vec::new(),
            agreed_price: None,
            override_reason: None,
            is_day_use: false,
            guest_id: None,
            room: None,
            company: None,
        })
    };
    Ok(PricedRoomingList { lines: lines.into_iter().map(booking).collect() })
}

struct List<'a> {
    view: &'a View<'a>,
    caller: &'a Principal,
    hotel: Hotel,
    /// The business date.
    today: Date,
    pick_up: PickUp,
    /// The lower-case guest names and dates of the block's reservations, so that a list sent twice does not
    /// book twice.
    booked: Vec<(String, StayDates)>,
    /// The rooms taken by earlier lines.
    taken: RoomNights,
}

impl List<'_> {
    fn quote(&mut self, line: &RoomingLine) -> Result<Quote, Refusal> {
        let choice = self.choose(line)?;
        let name = line.guest.name.to_lowercase();
        let stay = choice.stay;
        let overlaps =
            |other: &StayDates| other.check_in() < stay.check_out() && stay.check_in() < other.check_out();
        if self.booked.iter().any(|(other, dates)| *other == name && overlaps(dates)) {
            return Err(Refusal::Invalid(InvalidField::AlreadyInBlock));
        }
        let request = GetOffers {
            block: Some(self.pick_up.block.id),
            children: Some(choice.children),
            ..GetOffers::new(self.hotel.id, stay, choice.guests, 1)
        };
        let offers = super::get_offers(self.view, self.caller, &request)?.offers;
        let offer = offers.into_iter().find(|offer| offer.quote.rate_plan == choice.rate_plan);
        let quote = offer.ok_or(Refusal::Inactive)?.quote;
        stay.nights().for_each(|night| *self.taken.entry((choice.room_type, night)).or_default() += 1);
        Ok(quote)
    }

    /// Chooses the first block entry that fits the line and has a room left. Failing that, chooses the first
    /// that has a room in general inventory.
    fn choose(&self, line: &RoomingLine) -> Result<RoomChoice, Refusal> {
        let mut entries: Vec<_> =
            self.pick_up.block.details.rooms.iter().filter_map(|rooms| self.entry(rooms, line)).collect();
        if entries.is_empty() {
            return Err(Refusal::Invalid(InvalidField::OutsideBlock));
        }
        entries.retain(|(_, room_type, choice)| room_type.fits(choice.guests, &choice.children, 1));
        entries.sort_by_key(|(rooms, _, choice)| {
            let mut nights =
                choice.stay.nights().filter(|night| (rooms.check_in..rooms.check_out).contains(night));
            nights.any(|night| self.pick_up.remaining(rooms.room_type, night) <= self.taken_on(rooms, night))
        });
        let mut refusal = None;
        for (rooms, room_type, choice) in entries {
            let from = choice.stay.check_in();
            let to = choice.stay.check_out();
            let calendar = Calendar::in_view(self.view, room_type.id, from, to);
            let is_short = |night: &Date| {
                self.pick_up.free(&calendar, *night, room_type.inventory(), 0) <= self.taken_on(rooms, *night)
            };
            let Some(night) = choice.stay.nights().find(is_short) else { return Ok(choice) };
            let is_closed = calendar.night(night).stop_sell;
            refusal.get_or_insert(if is_closed {
                Refusal::StopSell { night }
            } else {
                Refusal::SoldOut { night }
            });
        }
        Err(refusal.unwrap_or(Refusal::Invalid(InvalidField::RoomTooSmall)))
    }

    /// The room for a line, with defaults from a block entry. `None` if the entry does not match the line's
    /// room type or dates.
    fn entry<'b>(
        &'b self,
        rooms: &'b BlockRooms,
        line: &RoomingLine,
    ) -> Option<(&'b BlockRooms, &'b RoomType, RoomChoice)> {
        let room_type = self.hotel.room_types.iter().find(|room_type| room_type.id == rooms.room_type)?;
        let check_in = line.check_in.unwrap_or(rooms.check_in.max(self.today));
        let stay = StayDates::new(check_in, line.check_out.unwrap_or(rooms.check_out)).ok()?;
        let adults = line.adults.unwrap_or(room_type.usual_persons());
        let choice = RoomChoice {
            room_type: room_type.id,
            rate_plan: rooms.rate_plan,
            stay,
            rooms: 1,
            guests: adults.saturating_add(line.children.len() as u32),
            children: line.children.clone(),
        };
        let is_wanted = rooms.overlaps(stay) && line.room_type.is_none_or(|wanted| wanted == room_type.id);
        is_wanted.then_some((rooms, room_type, choice))
    }

    fn taken_on(&self, rooms: &BlockRooms, night: Date) -> u32 {
        self.taken.get(&(rooms.room_type, night)).copied().unwrap_or(0)
    }
}
