//! A room and a rate for each of several rooms, and who sleeps in which.
//!
//! Its address has the search, `in` for each guest (the number of the room; adults first, then children in the order of the search),
//! and `rate1`, `rate2`, … for the rooms. `priced` has the rooms of the guests for which the page showed its prices.

use std::iter::zip;

use contracts::reservations::{GetOffers, Quote, Refusal, RoomChoice};
use domain::party::{INFANT_BELOW_AGE, RoomParty, distribute};
use domain::{HotelId, RatePlanId, StayDates, combination};
use futures::future::try_join_all;
use input::{Input, Int, List, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::hotel::Rate;
use super::search::{GUESTS_MAX, ROOMS_MAX, SearchForm};
use super::{checkout, hotel, lookup, sealed_offer};
use crate::kit::{Fields, PageContext, PageError, template, text};
use crate::parts::party;
use crate::parts::view::HotelView;

/// The most rates that are listed for a room of children. Each takes a query of its own.
const RATES_MAX: usize = 30;

/// The fields beside those of the search and the rates. One that is not valid counts as absent.
#[derive(Input)]
struct Choices {
    hotel: HotelId,
    #[input(List<Int<1, { ROOMS_MAX as i64 }>, 0, { GUESTS_MAX as usize }>, name = "in", default)]
    places: Vec<u8>,
    #[input(Option<Text<0, { GUESTS_MAX as usize }>>)]
    priced: Option<String>,
    #[input(name = "do")]
    goes_on: bool,
}

#[derive(Serialize)]
struct ChooseRoomsPage<'a> {
    hotel: &'a str,
    hotel_id: String,
    back_href: String,
    /// The key of a message.
    notice: Option<&'static str>,
    /// Why the hotel has no rooms for the party, however it is divided.
    reason: Option<String>,
    nights: u32,
    search: &'a SearchForm,
    places: &'a [usize],
    rooms: Vec<RoomView<'a>>,
    /// The chosen rates, which the form keeps while it cannot list any.
    kept: Vec<String>,
    /// When too few rooms are left, which is also where a checkout leads whose rooms have been sold.
    enquiry: Option<String>,
}

template!(ChooseRoomsPage<'_>, "site/choose-rooms.html");

#[derive(Serialize)]
struct RoomView<'a> {
    people: String,
    rates: Vec<RoomRate<'a>>,
}

#[derive(Serialize)]
struct RoomRate<'a> {
    room: &'a str,
    lang: &'a str,
    chosen: bool,
    rate: Rate<'a>,
}

/// The address for the parameters of a search. It has the rooms of a quote for that search, if one is given.
pub(super) fn address(hotel: HotelId, search: &str, quote: Option<&Quote>) -> String {
    let mut address = format!("/checkout/rooms?hotel={hotel}&{search}");
    let Some(quote) = quote else { return address };
    let stays = quote.stays(&[], 0);
    let parties: Vec<_> = stays.iter().map(|stay| stay.party()).collect();
    address.extend(places(&parties).iter().map(|room| format!("&in={room}")));
    address.extend(stays.iter().map(|stay| format!("&rate{}={}", stay.number, stay.last_night().rate_plan)));
    address
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let (Choices { hotel: id, places, priced, goes_on }, _) = fields.read::<Choices>();
    let hotel = lookup::hotel(&mut context, id).await?;
    lookup::set_time(&mut context, id).await;
    let locale = context.locale;
    let mut search = SearchForm::from_fields(&fields, context.hotel_now, locale);
    search.children.sort_unstable();
    let back_href = format!("/hotels/{id}?{}#rooms", search.query());
    let is_possible =
        search.is_valid() && combination::is_searched(search.guests.into(), search.rooms.into());
    let Some(stay) = search.stay.filter(|_| is_possible) else { return Ok(context.redirect(&back_href)) };
    // The hotel's page explains a code or dates that are not accepted.
    let hotel::Found { reply, notice: refusal, .. } = hotel::offers(&mut context, id, stay, &search).await?;
    match refusal {
        Some(_) if reply.offers.is_empty() => return Ok(context.redirect(&back_href)),
        Some(_) => search.promo_code.clear(),
        None => {}
    }
    let places = read_places(&places, &search);
    let parties = parties(&places, &search);
    let shop = Shop { context: &context, hotel: &hotel, stay, promo_code: &search.promo_code };
    let mut notice = problem(&parties);
    let rooms = if notice.is_none() { shop.rooms(&parties, &fields).await? } else { Vec::new() };
    let choices = rooms.iter().map(|room| room.chosen().map(RoomChoice::from)).collect::<Option<Vec<_>>>();
    let mut quote = None;
    if let Some(choices) = choices.filter(|choices| !choices.is_empty()) {
        quote = shop.together(choices).await?;
        notice = quote.is_none().then_some("choose-too-few");
    }
    // Nobody goes on with a rate that was put in place of the chosen one.
    let is_as_asked = rooms.iter().all(|room| room.asked.is_some());
    // Nor with prices that were for other guests.
    let is_outdated =
        priced.is_some_and(|priced| priced != places.iter().map(usize::to_string).collect::<String>());
    match &quote {
        Some(_) if !goes_on => {}
        Some(_) if is_as_asked && is_outdated => notice = Some("choose-prices-updated"),
        Some(quote) if is_as_asked => {
            let address = checkout::address(&sealed_offer::seal(&context, quote), 0);
            return Ok(context.redirect(&address));
        }
        Some(_) => notice = Some("choose-other-rate"),
        None => {}
    }
    if parties.iter().any(|party| party.adults == 0 && shop.rates_for(party).len() > RATES_MAX) {
        notice = notice.or(Some("choose-some-rates"));
    }
    let kept = |room| asked_rate(&fields, room).map(|rate| rate.to_string()).unwrap_or_default();
    let view = ChooseRoomsPage {
        enquiry: (quote.is_none() && !rooms.is_empty()).then(|| super::enquiry::of_search(id, &search)),
        hotel: &hotel.profile.name,
        hotel_id: id.to_string(),
        back_href,
        notice,
        reason: reply.unavailable.filter(|_| quote.is_none()).map(|why| wording::for_guests(locale, &why)),
        nights: stay.length(),
        search: &search,
        places: &places,
        rooms: zip(&rooms, &parties).map(|(room, party)| room.view(&shop, party, reply.needs_card)).collect(),
        kept: (0..parties.len()).map(kept).collect(),
    };
    context.show(&text!(locale, "choose-title"), &view)
}

fn asked_rate(fields: &Fields, room: usize) -> Option<RatePlanId> {
    fields.one::<RatePlanId, _>(&format!("rate{}", room + 1))
}

/// The number of each guest's room: adults first, then children by age.
fn places(parties: &[RoomParty]) -> Vec<usize> {
    let rooms = || (1..).zip(parties);
    let adults = rooms().flat_map(|(room, party)| std::iter::repeat_n(room, party.adults as usize));
    let mut children: Vec<_> =
        rooms().flat_map(|(room, party)| party.children.iter().map(move |age| (*age, room))).collect();
    children.sort_unstable();
    adults.chain(children.into_iter().map(|(_, room)| room)).collect()
}

/// Those in the address, or else an even spread.
fn read_places(typed: &[u8], search: &SearchForm) -> Vec<usize> {
    let room = |room: &u8| (1..=search.rooms).contains(&u16::from(*room)).then_some(usize::from(*room));
    let read: Option<Vec<usize>> = typed.iter().map(room).collect();
    read.filter(|read| read.len() == usize::from(search.guests))
        .unwrap_or_else(|| places(&distribute(search.guests.into(), &search.children, search.rooms.into())))
}

fn parties(places: &[usize], search: &SearchForm) -> Vec<RoomParty> {
    let mut parties = vec![RoomParty { adults: 0, children: Vec::new() }; search.rooms.into()];
    let (adults, children) = places.split_at(search.adults.into());
    adults.iter().for_each(|room| parties[room - 1].adults += 1);
    children.iter().zip(&search.children).for_each(|(room, age)| parties[room - 1].children.push(*age));
    parties
}

/// Why the guests cannot sleep like this, as the key of a message.
fn problem(parties: &[RoomParty]) -> Option<&'static str> {
    parties.iter().filter(|party| party.adults == 0).find_map(|party| match party.children.first() {
        None => Some("choose-empty-room"),
        Some(youngest) => (*youngest < INFANT_BELOW_AGE).then_some("choose-infant-alone"),
    })
}

/// The rates that are available for the guests of one room.
struct Room {
    quotes: Vec<Quote>,
    /// The index of the one in the address.
    asked: Option<usize>,
}

impl Room {
    fn new(quotes: Vec<Quote>, index: usize, fields: &Fields) -> Self {
        let asked = asked_rate(fields, index);
        Self { asked: quotes.iter().position(|quote| Some(quote.rate_plan) == asked), quotes }
    }

    /// The one in the address, or else the cheapest.
    fn chosen(&self) -> Option<&Quote> {
        self.asked
            .map(|index| &self.quotes[index])
            .or_else(|| self.quotes.iter().min_by_key(|quote| quote.total))
    }

    fn view<'a>(&'a self, shop: &Shop<'_, 'a>, party: &RoomParty, needs_card: bool) -> RoomView<'a> {
        let Shop { context, hotel, .. } = *shop;
        let rate = |quote: &'a Quote| RoomRate {
            room: hotel.text(&quote.room_name),
            lang: hotel.language_of(&quote.room_name),
            chosen: self.chosen() == Some(quote),
            rate: Rate::new(context, hotel, quote, needs_card),
        };
        RoomView {
            people: party::of_room(context.locale, party),
            rates: self.quotes.iter().map(rate).collect(),
        }
    }
}

/// Reads offers for the dates and the code of the search.
struct Shop<'a, 'h> {
    context: &'a PageContext,
    hotel: &'h HotelView,
    stay: StayDates,
    promo_code: &'a str,
}

impl Shop<'_, '_> {
    async fn rooms(&self, parties: &[RoomParty], fields: &Fields) -> Result<Vec<Room>, PageError> {
        let mut rooms = Vec::new();
        for (index, party) in parties.iter().enumerate() {
            let request =
                GetOffers { guests: guests(party), children: Some(party.children.clone()), ..self.request() };
            let quotes = if party.adults > 0 { self.quotes(request).await? } else { Vec::new() };
            rooms.push(Room::new(quotes, index, fields));
        }
        if let Some(adults) = rooms.iter().find_map(Room::chosen).map(RoomChoice::from) {
            for (index, party) in parties.iter().enumerate().filter(|(_, party)| party.adults == 0) {
                rooms[index] = Room::new(self.for_children(party, &adults).await?, index, fields);
            }
        }
        Ok(rooms)
    }

    /// Children get a room of their own only together with a room of adults, so each rate is asked for with one.
    async fn for_children(&self, party: &RoomParty, adults: &RoomChoice) -> Result<Vec<Quote>, PageError> {
        let choices = self.rates_for(party).into_iter().take(RATES_MAX);
        let asked: Vec<_> = choices.map(|choice| self.together(vec![adults.clone(), choice])).collect();
        Ok(try_join_all(asked).await?.into_iter().filter_map(|both| both?.combined.pop()).collect())
    }

    /// The rates of the room types that fit a party.
    fn rates_for(&self, party: &RoomParty) -> Vec<RoomChoice> {
        let room_types = self.hotel.profile.room_types.iter();
        let fitting = room_types.filter(|room| room.active && room.fits(guests(party), &party.children, 1));
        let mut choices = Vec::new();
        for room in fitting {
            choices.extend(room.rate_plans.iter().filter(|plan| plan.active).map(|plan| RoomChoice {
                room_type: room.id,
                rate_plan: plan.id,
                stay: self.stay,
                rooms: 1,
                guests: guests(party),
                children: party.children.clone(),
            }));
        }
        choices
    }

    async fn together(&self, chosen_rooms: Vec<RoomChoice>) -> Result<Option<Quote>, PageError> {
        Ok(self.quotes(GetOffers { chosen_rooms, ..self.request() }).await?.pop())
    }

    fn request(&self) -> GetOffers {
        GetOffers {
            promo_code: Some(self.promo_code.to_owned()),
            ..GetOffers::new(self.hotel.profile.id, self.stay, 1, 1)
        }
    }

    async fn quotes(&self, request: GetOffers) -> Result<Vec<Quote>, PageError> {
        match self.context.attempt(&self.context.anonymous(), request).await? {
            Ok(reply) => Ok(reply.offers.into_iter().map(|offer| offer.quote).collect()),
            Err(Refusal::NoSuchHotel) => Err(PageError::NotFound),
            Err(_) => Ok(Vec::new()),
        }
    }
}

fn guests(party: &RoomParty) -> u32 {
    party.adults + party.children.len() as u32
}
