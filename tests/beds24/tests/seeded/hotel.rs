//! A hotel: its set-up on both sides, its staff and its own guests.

use std::time::Duration;

use contracts::channels::{
    CompareConnection, Connect, Connection, ConnectionState, Disconnect, GetConnection, ListMessages,
    MESSAGE_PAGE_MAX, Mapping, MessageStatus, Provider, RateMapping, RoomMapping, UpdateConnection,
};
use contracts::reservations::{
    CalendarChange, Cancel, GetAri, GetOffers, Guest, Hold, ImportHotels, ListHotelReservations, Nights,
    Reservation, RestrictionsChange, SetCalendar,
};
use domain::{
    Currency, Date, HotelId, RatePlan, RatePlanId, ReservationId, RoomType, RoomTypeId, SeasonFactors,
    StayDates,
};
use protocol::Principal;
use serde_json::{Value, json};
use token::Seal;

use super::network::Network;

/// The name of each room type, and its rooms.
pub const ROOMS: [(&str, u32); 2] = [("Double", 8), ("Suite", 4)];
const PLANS: [(&str, i64); 2] = [("Flexible", 12_000), ("Saver", 9_995)];

/// That of the first hotel.
pub fn id() -> HotelId {
    HotelId::of_reference("inn")
}

pub fn staff() -> Principal {
    let scopes = contracts::scope::ALL.map(str::to_owned).into();
    Principal { subject: "admin".into(), client_id: "admin".into(), scopes, ..Principal::default() }
}

/// How a hotel differs from the usual one.
pub struct Setup {
    /// 0 for the first hotel. All are on one account.
    pub number: usize,
    /// Fields of the property at Beds24.
    pub property: Value,
    /// Fields of each room at Beds24.
    pub room: Value,
    pub profile: fn(&mut domain::Hotel),
    pub has_webhook: bool,
}

impl Default for Setup {
    fn default() -> Self {
        Self { number: 0, property: Value::Null, room: Value::Null, profile: |_| {}, has_webhook: false }
    }
}

pub struct Hotel {
    pub id: HotelId,
    /// The ids at Beds24.
    pub property: u64,
    pub rooms: Vec<u64>,
    pub network: Network,
    /// Those of its own guests that are not cancelled. They may have expired.
    pub holds: Vec<(ReservationId, RoomTypeId, Nights)>,
    staff: Principal,
}

impl Hotel {
    /// Creates the hotel on both sides, connects them and switches on. The first sync has not begun.
    pub async fn connect_with(network: Network, secrets: &Seal, setup: Setup) -> Self {
        let hotel = Self::create(network, setup);
        hotel.authorize(secrets).await;
        hotel.switch_on(hotel.mapping());
        hotel
    }

    /// Creates the hotel on both sides.
    pub fn create(network: Network, setup: Setup) -> Self {
        let reference = if setup.number == 0 { "inn".to_owned() } else { format!("inn-{}", setup.number) };
        let mut profile = profile(&reference);
        (setup.profile)(&mut profile);
        let id = profile.id;
        network.groups.reservations.call(&staff(), ImportHotels { hotels: vec![profile] }).unwrap();
        let rules = [1, 2, 3].map(
            |id| json!({ "id": id, "name": "Rate", "offer": id, "priceFor": { "type": "maxCapacity" } }),
        );
        let rooms = ROOMS.map(|(name, rooms)| {
            merged(json!({ "name": name, "qty": rooms, "maxPeople": 2, "priceRules": rules }), &setup.room)
        });
        let usual = json!({ "name": "Inn", "currency": "EUR", "roomTypes": rooms });
        let created = network.control("property", merged(usual, &setup.property));
        let property = created["id"].as_u64().unwrap();
        if setup.has_webhook {
            let url = format!("https://inn.example/{reference}");
            network.control("webhook", json!({ "propertyId": property, "url": url }));
        }
        let rooms = created["roomTypes"].as_array().unwrap().iter().map(|room| room["id"].as_u64().unwrap());
        Self { id, property, rooms: rooms.collect(), network, holds: Vec::new(), staff: staff() }
    }

    /// Pastes an invite code, and waits until the properties are read.
    pub async fn authorize(&self, secrets: &Seal) {
        let invite = self.network.control("invite", json!({}));
        let sealed_code = secrets.seal(invite["code"].as_str().unwrap(), None);
        let request = Connect { hotel: self.id, provider: Provider::Beds24, sealed_code };
        self.network.groups.channels.call(&self.staff, request).unwrap();
        tokio::time::sleep(Duration::from_secs(5)).await;
        assert_eq!(self.connection().state, ConnectionState::Off, "{:?}", self.connection());
    }

    /// Beds24's rooms and their first two prices, in the order of the room types and the rate plans.
    pub fn mapping(&self) -> Mapping {
        let rooms = ROOMS.iter().zip(&self.rooms).map(|((name, _), room)| {
            let room_type = self.room_type(name);
            let rate = |at: usize| RateMapping {
                price: (at + 1).to_string(),
                rate_plan: RatePlanId::of_name(room_type, PLANS[at].0),
            };
            RoomMapping { room: room.to_string(), room_type, rates: vec![rate(0), rate(1)] }
        });
        Mapping { property: self.property.to_string(), rooms: rooms.collect() }
    }

    pub fn switch_on(&self, mapping: Mapping) {
        let request =
            UpdateConnection { hotel: self.id, mapping: Some(mapping), is_on: Some(true), expect: None };
        self.network.groups.channels.call(&self.staff, request).unwrap();
    }

    pub fn switch_off(&self) {
        let request = UpdateConnection { hotel: self.id, mapping: None, is_on: Some(false), expect: None };
        self.network.groups.channels.call(&self.staff, request).unwrap();
    }

    pub fn disconnect(&self) {
        self.network.groups.channels.call(&self.staff, Disconnect { hotel: self.id, expect: None }).unwrap();
    }

    pub fn room_type(&self, name: &str) -> RoomTypeId {
        RoomTypeId::of_name(self.id, name)
    }

    pub fn connection(&self) -> Box<Connection> {
        self.network
            .groups
            .channels
            .call(&self.staff, GetConnection { hotel: self.id, waits: false })
            .unwrap()
    }

    pub fn today(&self) -> Date {
        Date((self.network.seed.now().seconds() / 86_400) as i32)
    }

    /// Those that were ever confirmed.
    pub fn reservations(&self) -> Vec<Reservation> {
        let list =
            ListHotelReservations { hotel: self.id, filter: Default::default(), after: None, limit: 500 };
        let page = self.network.groups.reservations.call(&self.staff, list).unwrap();
        page.items.into_iter().map(|(_, reservation)| reservation).collect()
    }

    /// The first one with this number of a portal.
    pub fn reservation(&self, reference: &str) -> Option<Reservation> {
        let mut all = self.reservations().into_iter();
        all.find(|one| one.origin.source.external_id().is_some_and(|(_, id)| id == reference))
    }

    /// The number of messages that wait for staff.
    pub fn waiting(&self) -> usize {
        let status = Some(MessageStatus::NeedsStaff);
        let list = ListMessages { hotel: self.id, status, after: None, limit: MESSAGE_PAGE_MAX };
        self.network.groups.channels.call(&self.staff, list).unwrap().items.len()
    }

    /// The Doubles that are on sale here, so many days from today.
    pub fn free(&self, days: i32) -> i64 {
        let date = self.today().plus_days(days);
        let request = GetAri {
            hotel: self.id,
            room_type: self.room_type("Double"),
            nights: Nights { from: date, to: date },
        };
        self.network.groups.reservations.call(&self.staff, request).unwrap().nights[0].available.into()
    }

    /// Whether sales wait after a loss of turns.
    pub fn is_paused(&self) -> bool {
        let nights = Nights { from: self.today(), to: self.today() };
        let request = GetAri { hotel: self.id, room_type: self.room_type("Double"), nights };
        self.network.groups.reservations.call(&self.staff, request).unwrap().is_paused
    }

    /// The calendar of the first room at Beds24, so many days from today.
    pub fn night(&self, days: i32) -> Value {
        let date = self.today().plus_days(days).civil();
        self.network.control("calendar", json!({ "roomId": self.rooms[0], "from": date, "to": date }))[0]
            .take()
    }

    /// A portal books the first room for two nights in nine days, unless `fields` differ. Returns the id at Beds24.
    pub fn book(&self, channel: &str, reference: &str, fields: Value) -> u64 {
        let [arrival, departure] = [9, 11].map(|days| self.today().plus_days(days).civil());
        let room =
            merged(json!({ "roomId": self.rooms[0], "arrival": arrival, "departure": departure }), &fields);
        let order = json!({ "channel": channel, "reference": reference, "force": true, "rooms": [room] });
        self.network.control("book", order)["ids"][0].as_u64().unwrap()
    }

    /// A guest takes a Suite here for one night, so many days from today.
    pub fn sell(&self, days: i32) {
        let date = self.today().plus_days(days);
        self.hold(self.room_type("Suite"), Nights { from: date, to: date }).expect("a Suite is on offer");
    }

    /// A guest books or cancels here, or staff changes the calendar.
    pub fn act(&mut self) {
        let Network { seed, groups, .. } = &self.network;
        let room_type = self.room_type(ROOMS[seed.below(2)].0);
        let from =
            self.today().plus_days(if seed.below(10) == 0 { seed.below(500) } else { seed.below(12) } as i32);
        let to = from.plus_days(1 + seed.below(3) as i32);
        let mut change = CalendarChange::default();
        match seed.below(22) {
            0..7 => {
                let nights = Nights { from, to: to.plus_days(-1) };
                let held = self.hold(room_type, nights);
                self.holds.extend(held.map(|id| (id, room_type, nights)));
                return;
            }
            7..11 if !self.holds.is_empty() => {
                let (reservation, ..) = self.holds.swap_remove(seed.below(self.holds.len()));
                groups
                    .reservations
                    .call(
                        &self.staff,
                        Cancel { reservation, expect: None, penalty: None, refunds_at_day_end: false },
                    )
                    .unwrap();
                return;
            }
            11 if groups.channels.has_leader() && seed.fails(30) => {
                groups.channels.call(&self.staff, CompareConnection { hotel: self.id }).unwrap();
                return;
            }
            12 => change.stop_sell = Some(seed.below(2) == 0),
            13 => change.min_stay = Some(seed.below(4) as u8),
            14 => change.closed_to_arrival = Some(seed.below(2) == 0),
            15 => change.closed_to_departure = Some(seed.below(2) == 0),
            // With both rate plans closed, a night has rooms and no price.
            16 | 17 => {
                let closing =
                    RestrictionsChange { closed: Some(seed.below(3) > 0), ..RestrictionsChange::default() };
                let plans = PLANS.iter().skip(seed.below(2));
                change.restrictions =
                    plans.map(|(name, _)| (RatePlanId::of_name(room_type, name), closing)).collect();
            }
            // Few values, so that a night often returns to an earlier one.
            _ => {
                change.prices = vec![(
                    RatePlanId::of_name(room_type, PLANS[seed.below(2)].0),
                    [None, Some(8_000), Some(14_407)][seed.below(3)],
                )];
            }
        }
        groups
            .reservations
            .call(&self.staff, SetCalendar::one(self.id, room_type, Nights { from, to }, change))
            .unwrap();
    }

    fn hold(&self, room_type: RoomTypeId, nights: Nights) -> Option<ReservationId> {
        let Network { seed, groups, .. } = &self.network;
        let stay = StayDates::new(nights.from, nights.to.plus_days(1)).unwrap();
        let found = groups.reservations.call(&Principal::anonymous(), GetOffers::new(self.id, stay, 2, 1));
        let mut offers = found.ok()?.offers;
        offers.retain(|offer| offer.quote.room_type == room_type);
        if offers.is_empty() {
            return None;
        }
        let hold = Hold {
            quote: offers.swap_remove(seed.below(offers.len())).quote,
            guest: Guest {
                name: "Grace Hopper".into(),
                email: Some("grace@example.org".into()),
                phone: None,
            },
            requests: None,
            reference: None,
            address: None,
            details: Default::default(),
            guest_names: Vec::new(),
            has_verified_account: false,
            return_url: None,
        };
        Some(groups.reservations.call(&self.staff, hold).unwrap().id)
    }
}

fn merged(mut object: Value, fields: &Value) -> Value {
    for (name, value) in fields.as_object().into_iter().flatten() {
        object[name] = value.clone();
    }
    object
}

fn profile(reference: &str) -> domain::Hotel {
    let hotel = HotelId::of_reference(reference);
    let room_types = ROOMS.map(|(name, rooms)| {
        let id = RoomTypeId::of_name(hotel, name);
        let plan = |(name, amount): (&str, i64)| RatePlan {
            id: RatePlanId::of_name(id, name),
            name: name.into(),
            amount,
            active: true,
            ..RatePlan::default()
        };
        RoomType {
            id,
            name: name.into(),
            sleeps: 2,
            rooms,
            rate_plans: PLANS.map(plan).into(),
            season: SeasonFactors::FLAT,
            active: true,
            reference: None,
            cots: 0,
            overbooking_max: 0,
            details: Default::default(),
        }
    });
    domain::Hotel {
        id: hotel,
        reference: reference.into(),
        name: "Inn".into(),
        city: "Lisbon".into(),
        country: "PT".into(),
        address: "Main Street 1".into(),
        // The same as UTC in winter.
        time_zone: "Europe/Lisbon".into(),
        currency: Currency::EUR,
        room_types: room_types.into(),
        active: true,
        ..Default::default()
    }
}
