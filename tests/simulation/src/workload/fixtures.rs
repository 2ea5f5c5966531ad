//! Test data: hotels and callers.

use contracts::reservations::ExtraChoice;
use contracts::scope;
use domain::{
    Cancellation, CancellationStep, Currency, Derivation, Extra, ExtraId, ExtraTax, ExtraUnit, Hotel,
    HotelId, PaymentDue, PaymentTerms, Penalty, Percent, PriceChange, PriceRules, RatePlan, RatePlanId,
    RoomType, RoomTypeId, SeasonFactors, TaxDue, TaxRule, TouristTax,
};
use protocol::Principal;

use crate::rng::Rng;

/// City, country, time zone, latitude, longitude and currency of each hotel. Each city has one hotel.
pub const PLACES: [(&str, &str, &str, f64, f64, &str); 3] = [
    ("Munich", "DE", "Europe/Berlin", 48.14, 11.58, "EUR"),
    ("Lisbon", "PT", "Europe/Lisbon", 38.72, -9.13, "EUR"),
    ("Tokyo", "JP", "Asia/Tokyo", 35.69, 139.69, "JPY"),
];

/// A hotel's reference. The numbers are chosen so that both shards have hotels.
pub fn reference(place: usize) -> String {
    ["sim-1", "sim-2", "sim-3"][place].to_owned()
}

/// The id of the hotel in [`PLACES`].
pub fn hotel_id(place: usize) -> HotelId {
    HotelId::of_reference(&reference(place))
}

/// A random description of a hotel, with few rooms, so that it sells out.
pub fn hotel(place: usize, rng: &mut Rng) -> Hotel {
    hotel_named(reference(place), place, rng)
}

/// The same with another reference, which the random steps do not know.
pub fn hotel_named(reference: String, place: usize, rng: &mut Rng) -> Hotel {
    let (city, country, zone, latitude, longitude, currency) = PLACES[place];
    let id = HotelId::of_reference(&reference);
    let later = |sleeps| match sleeps {
        2 => PaymentTerms { due: PaymentDue::Deposit, percent: 30, charge_days_before: Some(1) },
        _ => PaymentTerms { due: PaymentDue::Guarantee, ..PaymentTerms::default() },
    };
    let steps = vec![CancellationStep { hours_before: 24, penalty: Penalty::Percent(90) }];
    let in_steps = Cancellation { free_until_hours: Some(120), penalty: Penalty::Nights(1), steps };
    let room_type = |name: &str, sleeps, amount: i64, rng: &mut Rng| {
        let room = RoomTypeId::of_name(id, name);
        let plan = |name: &str, amount, free_until_hours, fee_percent, active| RatePlan {
            id: RatePlanId::of_name(room, name),
            name: name.into(),
            amount,
            cancellation: Cancellation::new(free_until_hours, fee_percent),
            active,
            reference: None,
            meal_plan: None,
            meal_amount: 0,
            rules: Default::default(),
            payment: Default::default(),
            ..Default::default()
        };
        let ten = Percent::from_basis_points(1_000);
        let flexible = PriceRules {
            adult_amounts: vec![(1, amount * 8 / 10)],
            stay_discounts: vec![(3, ten)],
            ..PriceRules::default()
        };
        let derivation =
            Derivation { base: RatePlanId::of_name(room, "Flexible"), change: PriceChange::PercentOff(ten) };
        let saver = PriceRules { derived_from: Some(derivation), ..PriceRules::default() };
        // Search has two ways to calculate.
        let [flexible, saver] = if sleeps > 2 { Default::default() } else { [flexible, saver] };
        RoomType {
            id: room,
            // Found again by its reference.
            name: if rng.chance(30) { format!("{name} room") } else { name.into() },
            sleeps,
            rooms: rng.between(2, 4) as u32,
            rate_plans: vec![
                RatePlan { rules: flexible, ..plan("Flexible", amount, Some(24), 80, true) },
                RatePlan { rules: saver, ..plan("Saver", amount * 9 / 10, None, 100, rng.chance(80)) },
                RatePlan {
                    payment: later(sleeps),
                    cancellation: in_steps.clone(),
                    ..plan("Pay later", amount, None, 0, rng.chance(60))
                },
                RatePlan {
                    payment: PaymentTerms { due: PaymentDue::AtHotel, ..PaymentTerms::default() },
                    ..plan("Pay at the hotel", amount, Some(48), 50, rng.chance(30))
                },
                // Confirmed without a payment.
                plan("Guest of the house", 0, Some(24), 80, rng.chance(15)),
                // The cheapest that costs money, so search shows it if it forgets that it is private.
                RatePlan { is_private: true, ..plan("Corporate", amount / 2, Some(24), 80, true) },
            ],
            season: SeasonFactors::FLAT,
            active: rng.chance(95),
            reference: Some(name.to_lowercase()),
            cots: 0,
            overbooking_max: rng.below(2) as u32,
            details: Default::default(),
        }
    };
    let price = rng.between(50, 200) * 100;
    Hotel {
        id,
        reference,
        name: format!("Hotel {city}"),
        city: city.into(),
        postcode: None,
        region: None,
        country: country.into(),
        address: "Main Street 1".into(),
        latitude,
        longitude,
        time_zone: zone.into(),
        stars: 4,
        rating_tenths: 87,
        description: String::new(),
        amenities: vec!["wifi".into()],
        currency: currency.parse().unwrap_or(Currency::EUR),
        taxes: vec![
            // An update of the hotel may change the rate of its bookings.
            TaxRule::new("VAT", Percent::from_basis_points(if rng.chance(80) { 700 } else { 1_000 }), true),
            TaxRule::new("City tax", Percent::from_basis_points(500), false).of_kind(domain::TaxKind::Sales),
        ],
        email: Some("desk@hotel.example".into()),
        photos: Vec::new(),
        room_types: vec![room_type("Double", 2, price, rng), room_type("Family", 4, price * 3 / 2, rng)],
        active: rng.chance(95),
        demo: false,
        times: domain::HotelTimes::default(),
        phone: None,
        vat_id: Some("DE123456789".into()),
        tourist_taxes: vec![TouristTax {
            id: String::new(),
            name: "Spa tax".into(),
            amount: 300,
            exempt_below_age: None,
            nights_max: Some(2),
            due: if place.is_multiple_of(2) { TaxDue::AtHotel } else { TaxDue::Online },
            valid_from: None,
            valid_until: None,
        }],
        extras: extras(id),
        promotions: Vec::new(),
        language: None,
        translations: Vec::new(),
        colour: None,
        invoicing: domain::Invoicing { iban: Some("DE89370400440532013000".into()), ..Default::default() },
        transfer_days: Some(2),
        card_incidentals_max: None,
        payment_methods: Vec::new(),
        cash_step_amount: None,
        emergency_list_time: None,
        articles: vec![domain::Article {
            id: domain::ExtraId::of_name(id, "Beer"),
            name: "Beer".into(),
            amount: 400,
            tax: None,
            liability: None,
        }],
        ..Default::default()
    }
}

/// Gives a [`hotel`] a VAT of 21 % from a night on.
pub fn change_vat(hotel: &mut Hotel, from: domain::Date) {
    let rate = Percent::from_basis_points(2_100);
    let new = TaxRule { id: "new".into(), rate, valid_from: Some(from), ..hotel.taxes[0].clone() };
    hotel.taxes[0].valid_until = Some(from.plus_days(-1));
    hotel.taxes.insert(1, new);
}

fn extras(hotel: HotelId) -> Vec<Extra> {
    let extra = |name: &str, amount, per, included| Extra {
        id: ExtraId::of_name(hotel, name),
        name: name.into(),
        amount,
        per,
        quantity_max: None,
        is_compulsory: false,
        room_type_names: Vec::new(),
        tax: Some(ExtraTax::new("VAT", Percent::from_basis_points(1_900), included)),
    };
    let cleaning = Extra {
        is_compulsory: true,
        room_type_names: vec!["Family".into(), "Family room".into()],
        ..extra("Final cleaning", 3_000, ExtraUnit::Stay, true)
    };
    vec![
        extra("Breakfast", 1_250, ExtraUnit::PersonNight, true),
        extra("Dog", 2_005, ExtraUnit::Stay, false),
        cleaning,
    ]
}

/// The private rate plans of a hotel, one for each room type.
pub fn private_rates(hotel: HotelId) -> [RatePlanId; 2] {
    ["Double", "Family"].map(|name| RatePlanId::of_name(RoomTypeId::of_name(hotel, name), "Corporate"))
}

/// Some of a hotel's extras, or no choice.
pub fn choose_extras(hotel: HotelId, rng: &mut Rng) -> Option<Vec<ExtraChoice>> {
    let chooses = rng.chance(30);
    let chosen = extras(hotel).into_iter().filter(|extra| !extra.is_compulsory && rng.chance(60));
    chooses.then(|| chosen.map(|extra| ExtraChoice { extra: extra.id, quantity: None }).collect())
}

/// A caller with these scopes.
pub fn principal(subject: &str, scopes: &[&str]) -> Principal {
    let mut scopes: Vec<_> = scopes.iter().map(|scope| (*scope).to_owned()).collect();
    scopes.sort();
    Principal { subject: subject.into(), client_id: subject.into(), scopes, ..Principal::default() }
}

/// A caller with every scope.
pub fn administrator() -> Principal {
    principal("admin", &scope::ALL)
}

/// Staff of a hotel.
pub fn staff(hotel: HotelId) -> Principal {
    Principal { resources: vec![hotel.to_string()], ..principal("usr_staff", &[scope::HOTEL_MANAGE]) }
}

/// Staff of a hotel who books for guests, with the scopes that each account has.
pub fn receptionist(hotel: HotelId) -> Principal {
    let scopes = [BOOKER_SCOPES, &[scope::HOTEL_MANAGE]].concat();
    Principal { resources: vec![hotel.to_string()], ..principal("usr_receptionist", &scopes) }
}

/// The scopes of those who book.
const BOOKER_SCOPES: &[&str] =
    &[scope::RESERVATIONS_READ, scope::RESERVATIONS_WRITE, scope::PAYMENTS_READ, scope::PAYMENTS_WRITE];

/// A partner's client.
pub fn partner(name: &str) -> Principal {
    principal(name, BOOKER_SCOPES)
}

/// A booker: a partner's client, a guest session without an account, or a user.
pub fn guest(number: usize) -> Principal {
    match number {
        0 => partner("cli_partner"),
        1 | 2 => Principal {
            on_behalf_of: Some(format!("gst_0123456789abcdef{number}")),
            ..Principal::service("ui")
        },
        _ => principal(&format!("usr_guest{number}"), BOOKER_SCOPES),
    }
}

/// The number of different guests.
pub const GUESTS: usize = 7;
