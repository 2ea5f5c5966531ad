//! The hotel: its staff, its own guests, and the comparison of its records with those at Beds24.

use std::time::Duration;

use beds24_stand_in::Stay;
use contracts::channels::{
    CompareConnection, Connect, Connection, ConnectionState, GetConnection, Mapping, Provider, RateMapping,
    RoomMapping, SENT_NIGHTS, UpdateConnection,
};
use contracts::reservations::{
    CalendarChange, Cancel, GetAri, GetOffers, Guest, Hold, ImportHotels, ListHotelReservations, Nights,
    SetCalendar, Status,
};
use domain::{
    Currency, Date, HotelId, RatePlan, RatePlanId, ReservationId, RoomType, RoomTypeId, SeasonFactors,
    StayDates,
};
use protocol::Principal;
use serde_json::json;
use token::Seal;

use super::network::Network;

/// The name of each room type, its id at Beds24 and its rooms.
const ROOMS: [(&str, u64, u32); 2] = [("Double", 50_001, 8), ("Suite", 50_002, 4)];
const PLANS: [(&str, i64); 2] = [("Flexible", 12_000), ("Saver", 9_995)];

pub fn id() -> HotelId {
    HotelId::of_reference("inn")
}

pub fn staff() -> Principal {
    let scopes = contracts::scope::ALL.map(str::to_owned).into();
    Principal { subject: "admin".into(), client_id: "admin".into(), scopes, ..Principal::default() }
}

fn room_type(name: &str) -> RoomTypeId {
    RoomTypeId::of_name(id(), name)
}

pub struct Hotel {
    network: Network,
    staff: Principal,
    holds: Vec<ReservationId>,
}

impl Hotel {
    /// Creates the hotel on both sides, connects them and switches on. The first sync has not begun.
    pub async fn connect(network: Network, secrets: &Seal) -> Self {
        let hotel = Self { network, staff: staff(), holds: Vec::new() };
        let Self { network, staff, .. } = &hotel;
        network.groups.reservations.call(staff, ImportHotels { hotels: vec![profile()] }).unwrap();
        let rules = [1, 2, 3].map(
            |id| json!({ "id": id, "name": "Rate", "offer": id, "priceFor": { "type": "maxCapacity" } }),
        );
        let rooms = ROOMS.map(
            |(name, _, rooms)| json!({ "name": name, "qty": rooms, "maxPeople": 2, "priceRules": rules }),
        );
        let property =
            network.control("property", json!({ "name": "Inn", "currency": "EUR", "roomTypes": rooms }));
        if network.seed.below(3) > 0 {
            network
                .control("webhook", json!({ "propertyId": property["id"], "url": "https://inn.example/" }));
        }
        let sealed_code = secrets.seal(network.control("invite", json!({}))["code"].as_str().unwrap(), None);
        network
            .groups
            .channels
            .call(staff, Connect { hotel: id(), provider: Provider::Beds24, sealed_code })
            .unwrap();
        tokio::time::sleep(Duration::from_secs(5)).await;
        assert_eq!(hotel.connection().state, ConnectionState::Off, "{:?}", hotel.connection());
        let rooms = ROOMS.map(|(name, room, _)| {
            let rate = |at: usize| RateMapping {
                price: (at + 1).to_string(),
                rate_plan: RatePlanId::of_name(room_type(name), PLANS[at].0),
            };
            RoomMapping { room: room.to_string(), room_type: room_type(name), rates: vec![rate(0), rate(1)] }
        });
        let mapping = Some(Mapping { property: property["id"].to_string(), rooms: rooms.into() });
        network
            .groups
            .channels
            .call(staff, UpdateConnection { hotel: id(), mapping, is_on: Some(true), expect: None })
            .unwrap();
        hotel
    }

    pub fn connection(&self) -> Box<Connection> {
        self.network.groups.channels.call(&self.staff, GetConnection { hotel: id(), waits: false }).unwrap()
    }

    pub fn today(&self) -> Date {
        Date((self.network.seed.now().seconds() / 86_400) as i32)
    }

    /// A guest books or cancels here, or staff changes the calendar.
    pub fn act(&mut self) {
        let Network { seed, groups, .. } = &self.network;
        let room_type = room_type(ROOMS[seed.below(2)].0);
        let from =
            self.today().plus_days(if seed.below(10) == 0 { seed.below(500) } else { seed.below(12) } as i32);
        let to = from.plus_days(1 + seed.below(3) as i32);
        let mut change = CalendarChange::default();
        match seed.below(20) {
            0..7 => return self.hold(StayDates::new(from, to).unwrap()),
            7..11 if !self.holds.is_empty() => {
                let reservation = self.holds.swap_remove(seed.below(self.holds.len()));
                groups
                    .reservations
                    .call(&self.staff, Cancel { reservation, expect: None, penalty: None })
                    .unwrap();
                return;
            }
            11 if groups.channels.has_leader() && seed.fails(30) => {
                groups.channels.call(&self.staff, CompareConnection { hotel: id() }).unwrap();
                return;
            }
            12 => change.stop_sell = Some(seed.below(2) == 0),
            13 => change.min_stay = Some(seed.below(4) as u8),
            14 => change.closed_to_arrival = Some(seed.below(2) == 0),
            15 => change.closed_to_departure = Some(seed.below(2) == 0),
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
            .call(&self.staff, SetCalendar::one(id(), room_type, Nights { from, to }, change))
            .unwrap();
    }

    fn hold(&mut self, stay: StayDates) {
        let Network { seed, groups, .. } = &self.network;
        let found = groups.reservations.call(&Principal::anonymous(), GetOffers::new(id(), stay, 2, 1));
        let Some(mut offers) = found.ok().map(|found| found.offers).filter(|offers| !offers.is_empty())
        else {
            return;
        };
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
        self.holds.push(groups.reservations.call(&self.staff, hold).unwrap().id);
    }

    /// Each portal booking is one reservation, with its rooms, dates, guests and prices. Returns their number.
    pub fn compare_bookings(&self) -> Result<usize, String> {
        let list = ListHotelReservations { hotel: id(), filter: Default::default(), after: None, limit: 100 };
        let mut found = Vec::new();
        for (_, reservation) in self.network.groups.reservations.call(&self.staff, list).unwrap().items {
            let Some((_, reference)) = reservation.origin.source.external_id() else { continue };
            let stays =
                reservation.stays.iter().filter(|_| reservation.status() != Status::Cancelled).map(|stay| {
                    Stay {
                        room: ROOMS
                            .iter()
                            .find(|(name, ..)| room_type(name) == stay.last_night().room_type)
                            .unwrap()
                            .1,
                        arrival: stay.check_in().civil(),
                        departure: stay.check_out().civil(),
                        adults: stay.adults.into(),
                        price: stay.nights.iter().map(|night| night.price).sum(),
                    }
                });
            found.push((reference.to_owned(), stays.collect()));
        }
        let count = found.len();
        self.network.account.lock().compare(found).map(|()| count)
    }

    /// Beds24 has the hotel's ARI. The last night is left out, because it may have come into range a moment ago.
    pub fn compare_calendars(&self) -> Result<(), String> {
        let nights = Nights { from: self.today(), to: self.today().plus_days(SENT_NIGHTS - 2) };
        for (name, room, _) in ROOMS {
            let request = GetAri { hotel: id(), room_type: room_type(name), nights };
            let ari = self.network.groups.reservations.call(&self.staff, request).unwrap();
            let days = self.network.control(
                "calendar",
                json!({ "roomId": room, "from": nights.from.civil(), "to": nights.to.civil() }),
            );
            for (at, night) in ari.nights.iter().enumerate() {
                let (day, rules) = (&days[at], night.restrictions);
                let prices =
                    [0, 1].map(|plan| ari.plans[plan].nights[at].amounts[1].filter(|_| !rules.closed));
                let bars = |action| day["override"].as_str().unwrap().contains(action);
                let agrees = day["numAvail"].as_i64().unwrap().max(0) == i64::from(night.available)
                    && ["price1", "price2"]
                        .map(|price| day[price].as_f64().map(|price| (price * 100.0).round() as i64))
                        == prices
                    && bars("CheckOut") == rules.closed_to_departure
                    && (rules.closed || bars("CheckIn") == rules.closed_to_arrival)
                    && (rules.closed || rules.closed_to_arrival || day["minStay"] == rules.min_stay);
                if !agrees {
                    return Err(format!(
                        "the calendars differ: {name} has {night:?} for {prices:?}, and Beds24 {day}"
                    ));
                }
            }
        }
        Ok(())
    }
}

fn profile() -> domain::Hotel {
    let room_types = ROOMS.map(|(name, _, rooms)| {
        let id = room_type(name);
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
        id: id(),
        reference: "inn".into(),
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
