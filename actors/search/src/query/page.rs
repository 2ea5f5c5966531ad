//! A page of hotels as the body of a response, from the texts of the index.

use std::borrow::Cow;

use contracts::search::{HotelPage, Position};
use domain::Currency;
use domain::TaxAmount;
use protocol::Timestamp;

use crate::rest::{Destination, OtherRoom};

/// The length of the output for each hotel other than the texts of the index, in bytes.
const WRITTEN_BYTES: usize = 320;

/// The contents of a page.
pub(super) struct Page<'a> {
    pub hotels: Vec<PageHotel<'a>>,
    /// The nearest hotels, if the place has none.
    pub nearby: Vec<PageHotel<'a>>,
    /// The position of the last hotel, if more follow.
    pub next: Option<Position>,
    pub as_of: Timestamp,
    /// The city up to the number of its hotels, and that number.
    pub city: Option<(Cow<'a, str>, u32)>,
    pub region: Option<Destination>,
    pub is_incomplete: bool,
    /// The length of the stay.
    pub nights: u32,
    /// The number of all hotels that match, if it was requested.
    pub count: Option<u32>,
}

/// A hotel in a page.
pub(super) struct PageHotel<'a> {
    /// The hotel up to its first price.
    pub text: Cow<'a, str>,
    pub currency: Currency,
    pub from: i64,
    /// The cheapest offer; none without a stay.
    pub offer: Option<PageOffer<'a>>,
}

/// The cheapest offer of a hotel.
pub(super) struct PageOffer<'a> {
    /// The offer up to the number of nights.
    pub text: &'a str,
    pub nightly: i64,
    pub total: i64,
    pub rooms_left: u32,
    pub free_cancellation_until: Option<Timestamp>,
    pub taxes_at_hotel: Vec<TaxAmount>,
    pub other_rooms: Vec<OtherRoom>,
}

impl Page<'_> {
    /// The body, with the members of the schema `HotelList` in their order.
    pub fn to_json(&self) -> HotelPage {
        let texts = self.hotels.iter().map(|hotel| {
            hotel.text.len() + hotel.offer.as_ref().map_or(0, |offer| offer.text.len()) + WRITTEN_BYTES
        });
        let city = self.city.as_ref().map_or(0, |(text, _)| text.len());
        let mut json = Json(String::with_capacity(texts.sum::<usize>() + city + WRITTEN_BYTES));
        let mut instants = Instants::default();
        json.text("{\"items\":[");
        json.hotels(&self.hotels, self.nights, &mut instants);
        json.text("],\"next_cursor\":");
        let cursor_at = json.0.len() as u32;
        json.text("null,\"as_of\":\"");
        json.text(instants.text(self.as_of));
        json.text("\"");
        if let Some((text, hotels)) = &self.city {
            json.text(",\"searched_city\":");
            json.text(text);
            json.number(*hotels);
            json.text("}");
        }
        if let Some(region) = &self.region {
            json.text(",\"searched_region\":");
            json.text(&serde_json::to_string(region).expect("names and numbers serialise"));
        }
        if !self.nearby.is_empty() {
            json.text(",\"nearby\":[");
            json.hotels(&self.nearby, self.nights, &mut instants);
            json.text("]");
        }
        if let Some(count) = self.count {
            json.text(",\"count\":");
            json.number(count);
        }
        if self.is_incomplete {
            json.text(",\"incomplete\":true");
        }
        json.text("}");
        HotelPage { json: json.0, cursor_at, next: self.next }
    }
}

struct Json(String);

impl Json {
    fn text(&mut self, text: &str) {
        self.0.push_str(text);
    }

    fn number(&mut self, number: impl itoa::Integer) {
        self.0.push_str(itoa::Buffer::new().format(number));
    }

    fn money(&mut self, amount: i64, currency: Currency) {
        self.text("{\"amount\":");
        self.number(amount);
        self.text(",\"currency\":\"");
        self.text(currency.code());
        self.text("\"}");
    }

    fn hotels(&mut self, hotels: &[PageHotel<'_>], nights: u32, instants: &mut Instants) {
        for (nth, hotel) in hotels.iter().enumerate() {
            self.text(if nth == 0 { "" } else { "," });
            self.hotel(hotel, nights, instants);
        }
    }

    fn hotel(&mut self, hotel: &PageHotel<'_>, nights: u32, instants: &mut Instants) {
        self.text(&hotel.text);
        self.money(hotel.from, hotel.currency);
        if let Some(offer) = &hotel.offer {
            self.text(",\"total\":");
            self.money(offer.total, hotel.currency);
            self.text(",\"cheapest_offer\":");
            self.text(offer.text);
            self.number(nights);
            self.text(",\"nightly_total\":");
            self.money(offer.nightly, hotel.currency);
            self.text(",\"rooms_left\":");
            self.number(offer.rooms_left);
            if let Some(until) = offer.free_cancellation_until {
                self.text(",\"free_cancellation_until\":\"");
                self.text(instants.text(until));
                self.text("\"");
            }
            if !offer.taxes_at_hotel.is_empty() {
                let taxes: Vec<_> =
                    offer.taxes_at_hotel.iter().cloned().map(api_types::TaxAtHotel::from).collect();
                self.text(",\"taxes_at_hotel\":");
                self.text(&serde_json::to_string(&taxes).expect("names and amounts serialise"));
            }
            if !offer.other_rooms.is_empty() {
                self.text(",\"other_rooms\":");
                self.text(&serde_json::to_string(&offer.other_rooms).expect("names serialise"));
            }
            self.text("}");
        }
        self.text("}");
    }
}

/// Instants as text. The hotels of a page have few different ones.
#[derive(Default)]
struct Instants(Vec<(Timestamp, String)>);

impl Instants {
    fn text(&mut self, instant: Timestamp) -> &str {
        let known = self.0.iter().position(|(known, _)| *known == instant);
        let at = known.unwrap_or_else(|| {
            self.0.push((instant, edge::Instant(instant).to_string()));
            self.0.len() - 1
        });
        &self.0[at].1
    }
}
