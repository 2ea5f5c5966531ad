//! A room and a rate for each of several rooms, and who sleeps in which.
//!
//! Its address has the search, `in` for each guest (the number of the room; adults first, then children in the order of the search),
//! and `rate1`, `rate2`, … for the rooms.

use contracts::reservations::{GetOffers, Quote, Refusal, RoomChoice};
use domain::party::{INFANT_BELOW_AGE, RoomParty, distribute};
use domain::{HotelId, StayDates, combination};
use futures::future::try_join_all;
use group::Failure;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::search::SearchForm;
use super::{checkout, hotel, lookup, sealed_offer};
use crate::kit::{Fields, PageContext, PageError, format, text};
use crate::parts::party;
use crate::parts::view::HotelView;

/// The most rates that are listed for a room of children. Each takes a query of its own.
const RATES_MAX: usize = 30;

/// The address for the parameters of a search. It has the rooms of a quote for that search, if one is given.
pub(super) fn address(hotel: HotelId, search: &str, quote: Option<&Quote>) -> String {
    let mut address = format!("/checkout/rooms?hotel={hotel}&{search}");
    let Some(quote) = quote else { return address };
    let stays = quote.stays(&[], &[]);
    let parties: Vec<_> = stays.iter().map(|stay| stay.party()).collect();
    address.extend(places(&parties).iter().map(|room| format!("&in={room}")));
    address.extend(stays.iter().map(|stay| format!("&rate{}={}", stay.number, stay.last_night().rate_plan)));
    address
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let id: HotelId = fields.get("hotel").parse().map_err(|_| PageError::NotFound)?;
    let hotel = lookup::hotel(&mut context, id).await?;
    lookup::set_time(&mut context, id).await;
    let (locale, now) = (context.locale, context.hotel_now);
    let mut search = SearchForm::of(&fields, now, locale);
    search.children.sort_unstable();
    let back_href = format!("/hotels/{id}?{}#rooms", search.query());
    let is_possible =
        search.is_valid() && combination::is_searched(search.guests.into(), search.rooms.into());
    let Some(stay) = search.stay.filter(|_| is_possible) else { return Ok(context.redirect(&back_href)) };
    // The hotel's page explains a code or dates that are not accepted.
    let (offers, refusal) = hotel::offers(&context, id, stay, &search).await?;
    match refusal {
        Some(_) if offers.is_empty() => return Ok(context.redirect(&back_href)),
        Some(_) => search.promo_code.clear(),
        None => {}
    }
    let places = read_places(&fields, &search);
    let parties = parties(&places, &search);
    let shop = Shop { context: &context, hotel: &hotel, stay, promo_code: &search.promo_code };
    let mut notice = problem(&parties).map(|key| text!(locale, key));
    let rooms = if notice.is_none() { shop.rooms(&parties, &fields).await? } else { Vec::new() };
    let choices = rooms.iter().map(|room| room.chosen().map(RoomChoice::from)).collect::<Option<Vec<_>>>();
    let mut quote = None;
    if let Some(choices) = choices.filter(|choices| !choices.is_empty()) {
        quote = shop.together(choices).await?;
        notice = quote.is_none().then(|| text!(locale, "choose-too-few"));
    }
    // Nobody goes on with a rate that was put in place of the chosen one.
    let is_as_asked = rooms.iter().all(|room| room.asked.is_some());
    match &quote {
        Some(_) if fields.get("do") != "book" => {}
        Some(quote) if is_as_asked => {
            let address = checkout::address(&sealed_offer::seal(&context, quote), 0);
            return Ok(context.redirect(&address));
        }
        Some(_) => notice = Some(text!(locale, "choose-other-rate")),
        None => {}
    }
    if parties.iter().any(|party| party.adults == 0 && shop.rates_for(party).len() > RATES_MAX) {
        notice = notice.or_else(|| Some(text!(locale, "choose-some-rates")));
    }
    let adults = (1..=search.adults).map(|number| text!(locale, "choose-adult", number = number));
    let children = search.children.iter().map(|age| text!(locale, "choose-child", age = *age));
    let guests =
        adults.chain(children).zip(&places).map(|(label, room)| json!({ "label": label, "room": room }));
    let day = |date| format::near_day(locale, date, now);
    let view = json!({
        "hotel": hotel.profile.name, "hotel_id": id.to_string(), "back_href": back_href, "notice": notice,
        "dates": text!(locale, "bookings-dates", from = day(stay.check_in()), to = day(stay.check_out()), nights = stay.length()),
        "guests": guests.collect::<Vec<_>>(), "search": search,
        "rooms": rooms.iter().zip(&parties).map(|(room, party)| room.view(&context, &hotel, party)).collect::<Vec<_>>(),
    });
    context.page("site/choose-rooms.html", &text!(locale, "choose-title"), view)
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
fn read_places(fields: &Fields, search: &SearchForm) -> Vec<usize> {
    let room = |text: &str| text.parse().ok().filter(|room| (1..=search.rooms.into()).contains(room));
    let read: Option<Vec<usize>> = fields.all("in").map(room).collect();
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
        let asked = fields.get(&format!("rate{}", index + 1)).parse().ok();
        Self { asked: quotes.iter().position(|quote| Some(quote.rate_plan) == asked), quotes }
    }

    /// The one in the address, or else the cheapest.
    fn chosen(&self) -> Option<&Quote> {
        self.asked
            .map(|index| &self.quotes[index])
            .or_else(|| self.quotes.iter().min_by_key(|quote| quote.total))
    }

    fn view(&self, context: &PageContext, hotel: &HotelView, party: &RoomParty) -> Value {
        let rate = |quote: &Quote| {
            json!({
                "id": quote.rate_plan.to_string(), "room": hotel.text(&quote.room_name), "lang": hotel.language_of(&quote.room_name),
                "chosen": self.chosen() == Some(quote), "rate": hotel::conditions(context, hotel, quote),
            })
        };
        json!({ "people": party::of_room(context.locale, party), "rates": self.quotes.iter().map(rate).collect::<Vec<_>>() })
    }
}

/// Reads offers for the dates and the code of the search.
struct Shop<'a> {
    context: &'a PageContext,
    hotel: &'a HotelView,
    stay: StayDates,
    promo_code: &'a str,
}

impl Shop<'_> {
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
        match self.context.client().call(&self.context.anonymous(), request).await {
            Ok(found) => Ok(found.offers.into_iter().map(|offer| offer.quote).collect()),
            Err(Failure::Refused(Refusal::NoSuchHotel)) => Err(PageError::NotFound),
            Err(Failure::Refused(_)) => Ok(Vec::new()),
            Err(failure) => Err(failure.into()),
        }
    }
}

fn guests(party: &RoomParty) -> u32 {
    party.adults + party.children.len() as u32
}
