//! A page of hotels as the body of a response, from the texts of the index.

use std::borrow::Cow;

use contracts::search::{HotelPage, Position};
use domain::Currency;
use domain::TaxAmount;
use protocol::Timestamp;

/// The length of the output for each hotel other than the texts of the index, in bytes.
const WRITTEN_BYTES: usize = 320;

/// The contents of a page.
pub(super) struct Page<'a> {
    pub hotels: Vec<PageHotel<'a>>,
    /// The position of the last hotel, if more follow.
    pub next: Option<Position>,
    pub as_of: Timestamp,
    /// The city up to the number of its hotels, and that number.
    pub city: (Cow<'a, str>, u32),
    /// The length of the stay.
    pub nights: u32,
    /// The number of all hotels that match, if it was requested.
    pub count: Option<u32>,
}

/// A hotel in a page.
pub(super) struct PageHotel<'a> {
    /// The hotel up to its first price.
    pub text: &'a str,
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
}

impl Page<'_> {
    /// The body, with the members of the schema `HotelList` in their order.
    pub fn to_json(&self) -> HotelPage {
        let texts = self.hotels.iter().map(|hotel| {
            hotel.text.len() + hotel.offer.as_ref().map_or(0, |offer| offer.text.len()) + WRITTEN_BYTES
        });
        let mut json = Json(String::with_capacity(texts.sum::<usize>() + self.city.0.len() + WRITTEN_BYTES));
        let mut instants = Instants::default();
        json.text("{\"items\":[");
        for (nth, hotel) in self.hotels.iter().enumerate() {
            json.text(if nth == 0 { "" } else { "," });
            json.hotel(hotel, self.nights, &mut instants);
        }
        json.text("],\"next_cursor\":");
        let cursor_at = json.0.len() as u32;
        json.text("null,\"as_of\":\"");
        json.text(instants.text(self.as_of));
        json.text("\",\"city\":");
        json.text(&self.city.0);
        json.number(self.city.1);
        json.text("}");
        if let Some(count) = self.count {
            json.text(",\"count\":");
            json.number(count);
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

    fn hotel(&mut self, hotel: &PageHotel<'_>, nights: u32, instants: &mut Instants) {
        self.text(hotel.text);
        self.money(hotel.from, hotel.currency);
        if let Some(offer) = &hotel.offer {
            self.text(",\"total\":");
            self.money(offer.total, hotel.currency);
            self.text(",\"offer\":");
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
