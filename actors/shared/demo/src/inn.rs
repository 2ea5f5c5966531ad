//! The one demo hotel in full operation: numbered rooms, a year of past stays, guests in the house, and bookings to come.

use contracts::reservations::{
    ExternalCharge, ExternalDetails, ExternalReservation, ExternalStatus, ExternalStay, FolioItem, Guest,
    Source,
};
use domain::{
    Cancellation, Date, Extra, ExtraId, ExtraTax, ExtraUnit, Hotel, HotelId, Invoicing, Percent, RatePlanId,
    RoomType, RoomTypeId, StayDates, TaxAmount, TaxRule, pricing,
};
use protocol::Timestamp;

use crate::random::Random;

/// Name, guests, price of a night in cents, and room numbers.
const ROOMS: [(&str, u8, i64, &[&str]); 3] = [
    ("Single room", 1, 7_900, &["1", "2", "3"]),
    ("Double room", 2, 11_900, &["4", "5", "6", "7", "11", "12", "14", "15"]),
    ("Family room", 4, 17_900, &["21", "22", "23"]),
];
const GIVEN_NAMES: [&str; 16] = [
    "Anna", "Ben", "Clara", "David", "Elif", "Felix", "Greta", "Hugo", "Ines", "Jonas", "Keiko", "Luca",
    "Mia", "Noah", "Olga", "Paul",
];
/// With the country of residence.
const SURNAMES: [(&str, &str); 16] = [
    ("Bauer", "DE"),
    ("Becker", "DE"),
    ("Fischer", "DE"),
    ("Hoffmann", "DE"),
    ("Koch", "DE"),
    ("Richter", "DE"),
    ("Wagner", "DE"),
    ("Yilmaz", "DE"),
    ("Gruber", "AT"),
    ("Keller", "CH"),
    ("de Vries", "NL"),
    ("Moreau", "FR"),
    ("Rossi", "IT"),
    ("Taylor", "GB"),
    ("Miller", "US"),
    ("Tanaka", "JP"),
];
const SOURCES: [&str; 6] = ["website", "website", "front_desk", "booking.com", "booking.com", "Expedia"];
/// The chance that a free room is booked for a night, in percent, from January on.
const DEMAND: [usize; 12] = [22, 24, 30, 42, 55, 60, 68, 70, 58, 45, 28, 58];

/// The hotel.
///
/// # Panics
/// If there are no demo hotels, which the tests rule out.
pub fn hotel() -> Hotel {
    let reference = "demo-inn";
    let model = crate::hotels().next().expect("there are demo hotels");
    let id = HotelId::of_reference(reference);
    let vat = |basis_points| ExtraTax::new("VAT", Percent::from_basis_points(basis_points), true);
    let extra = |name: &str, amount, per, rate| Extra {
        id: ExtraId::of_name(id, name),
        name: name.into(),
        amount,
        per,
        quantity_max: None,
        is_compulsory: false,
        room_type_names: Vec::new(),
        tax: Some(vat(rate)),
    };
    let room_type = |(name, sleeps, amount, numbers): (&str, u8, i64, &[&str])| {
        let id = RoomTypeId::of_name(id, name);
        let model = &model.room_types[0];
        let plan = domain::RatePlan {
            id: RatePlanId::of_name(id, "Flexible"),
            name: "Flexible".into(),
            amount,
            cancellation: Cancellation {
                free_until_hours: Some(48),
                ..model.rate_plans[0].cancellation.clone()
            },
            meal_plan: None,
            rules: domain::PriceRules::default(),
            ..model.rate_plans[0].clone()
        };
        let season = domain::SeasonFactors {
            months: DEMAND.map(|demand| 780 + 5 * demand as u16),
            weekdays: [1000, 1000, 1000, 1000, 1100, 1100, 950],
        };
        let rooms = numbers.len() as u32;
        let details = domain::RoomDetails::default();
        RoomType {
            id,
            name: name.into(),
            sleeps,
            rooms,
            rate_plans: vec![plan],
            season,
            details,
            ..model.clone()
        }
    };
    Hotel {
        id,
        reference: reference.into(),
        name: "Gasthof zur Linde".into(),
        city: "Dinkelsbühl".into(),
        postcode: Some("91550".into()),
        country: "DE".into(),
        address: "Lindenplatz 3".into(),
        latitude: 49.0694,
        longitude: 10.3199,
        time_zone: "Europe/Berlin".into(),
        stars: 3,
        description: "A family-run inn with 14 rooms inside the old town walls.".into(),
        amenities: vec!["parking".into(), "restaurant".into(), "wifi".into()],
        currency: domain::Currency::EUR,
        taxes: vec![TaxRule::new("VAT", vat(700).rate, true)],
        room_types: ROOMS.map(room_type).into(),
        phone: None,
        vat_id: Some("DE000000014".into()),
        tourist_taxes: Vec::new(),
        extras: vec![
            extra("Breakfast", 1_400, ExtraUnit::PersonNight, 700),
            extra("Parking", 900, ExtraUnit::Night, 1_900),
        ],
        articles: [("Mineral water", 300), ("Beer", 420), ("Wine", 750), ("Laundry", 1_200)]
            .map(|(name, amount)| domain::Article {
                id: ExtraId::of_name(id, name),
                liability: None,
                name: name.into(),
                amount,
                tax: Some(vat(1_900)),
            })
            .into(),
        invoicing: Invoicing {
            prefix: Some("RE-".into()),
            iban: Some("DE89370400440532013000".into()),
            ..Invoicing::default()
        },
        ..model
    }
    .with_listed_taxes()
}

/// The number and the type of each room.
pub fn rooms(hotel: &Hotel) -> Vec<(String, RoomTypeId)> {
    let types = ROOMS.iter().zip(&hotel.room_types);
    types
        .flat_map(|((.., numbers), room_type)| {
            numbers.iter().map(|number| ((*number).to_owned(), room_type.id))
        })
        .collect()
}

/// The reservations from 13 months before the business date `today` until three months after it.
pub fn reservations(hotel: &Hotel, today: Date) -> Vec<ExternalReservation> {
    let mut all = Vec::new();
    for (room_type, (.., numbers)) in hotel.room_types.iter().zip(ROOMS) {
        for (index, number) in numbers.iter().enumerate() {
            let mut random = Random::new(all.len() as u64);
            let mut day = today.plus_days(-400);
            while day < today.plus_days(90) {
                // One room of each type has a departure and an arrival today.
                let must_turn = index == 0 && (today.plus_days(-2)..=today).contains(&day);
                let ahead = usize::try_from(day.0 - today.0).unwrap_or(0);
                if !must_turn && !random.percent(DEMAND[day.month0()] * 30 / (30 + ahead)) {
                    day = day.plus_days(1);
                    continue;
                }
                let end = day.plus_days(*random.pick(&[1, 1, 2, 2, 3, 4, 7]));
                let end = if index == 0 && day < today { end.min(today) } else { end };
                if let Ok(dates) = StayDates::new(day, end) {
                    all.push(reservation(hotel, (room_type, number), dates, today, &mut random));
                }
                day = end;
            }
        }
    }
    all
}

fn reservation(
    hotel: &Hotel,
    (room_type, number): (&RoomType, &str),
    dates: StayDates,
    today: Date,
    random: &mut Random,
) -> ExternalReservation {
    let given = random.pick(&GIVEN_NAMES);
    let (surname, country) = random.pick(&SURNAMES);
    let price = |night| {
        pricing::seasonal(room_type.rate_plans[0].amount, room_type.season.factor(night), hotel.currency)
            / 100
            * 100
    };
    let nightly: Vec<_> = dates.nights().map(price).collect();
    let total = nightly.iter().sum();
    let adults = room_type.usual_persons();
    let status = match (dates.check_in() < today, dates.check_out() < today) {
        (_, true) if random.percent(6) => ExternalStatus::Cancelled,
        (_, true) => ExternalStatus::CheckedOut,
        (true, false) => ExternalStatus::CheckedIn,
        (false, false) => ExternalStatus::Confirmed,
    };
    let has_minibar =
        matches!(status, ExternalStatus::CheckedOut | ExternalStatus::CheckedIn) && random.percent(25);
    let vat = TaxAmount {
        name: "VAT".into(),
        amount: 95,
        included: true,
        rate: Some(Percent::from_basis_points(1_900)),
        base: 500,
        ..TaxAmount::default()
    };
    let item = FolioItem::Incidental { name: "Minibar".into(), quantity: 1, extra: None };
    let charges = Vec::from_iter(has_minibar.then(|| ExternalCharge {
        date: dates.check_in(),
        item,
        amount: 595,
        taxes: vec![vat],
    }));
    let paid = match status {
        ExternalStatus::CheckedOut => total + charges.iter().map(|charge| charge.amount).sum::<i64>(),
        ExternalStatus::Confirmed | ExternalStatus::CheckedIn if random.percent(40) => total,
        _ => 0,
    };
    let booked_on = dates.check_in().min(today).plus_days(-(random.between(1, 40) as i32));
    let email = format!("{given}.{surname}@guest.example").to_lowercase().replace(' ', "");
    ExternalReservation {
        source: Source::Import {
            id: format!("{}-{number}", dates.check_in()),
            name: Some((*random.pick(&SOURCES)).to_owned()),
        },
        status,
        guest: Guest { name: format!("{given} {surname}"), email: Some(email), phone: None },
        country: Some((*country).to_owned()),
        stays: vec![ExternalStay {
            room_type: room_type.id,
            rate_plan: None,
            dates,
            adults,
            children: if room_type.sleeps > 2 { vec![6, 11] } else { Vec::new() },
            total,
            room: Some(number.to_owned()),
            nightly,
            guest_name: None,
        }],
        paid,
        details: ExternalDetails {
            booked_at: Some(Timestamp(0).plus_secs(i64::from(booked_on.0) * 86_400 + 50_000)),
            charges: Some(charges),
            ..ExternalDetails::default()
        },
    }
}
