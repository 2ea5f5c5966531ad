//! Statuses and amounts in the forms that users of the live service have recorded.

use contracts::reservations::{FolioItem, Reservation, Status};
use domain::{TaxDue, TouristTax};
use serde_json::{Value, json};

use super::cases::{case_with, wait};
use super::hotel::{Hotel, Setup};

fn charge(subtype: u32, description: &str, amount: i64) -> Value {
    json!({ "type": "charge", "subType": subtype, "description": description, "qty": 1, "amount": amount, "lineTotal": amount })
}

fn payment(subtype: u32, amount: i64) -> Value {
    json!({ "type": "payment", "subType": subtype, "qty": -1, "amount": amount, "lineTotal": -amount })
}

fn reservation(hotel: &Hotel, number: &str) -> Reservation {
    hotel.reservation(number).unwrap_or_else(|| panic!("{number} has no reservation"))
}

/// The charges, the part that the portal collects, and the amount that is due.
fn money(hotel: &Hotel, number: &str) -> (i64, i64, i64) {
    let reservation = reservation(hotel, number);
    (reservation.totals().charges, reservation.folio.collected(), reservation.totals().due)
}

#[test]
fn a_request_holds_its_room_and_is_no_sale_until_it_is_confirmed() {
    case_with(Setup::default(), async |hotel, network, _| {
        let request = json!({ "status": "request", "price": 300 });
        let declined = hotel.book("airbnb", "HM1", request.clone());
        let accepted = hotel.book("airbnb", "HM2", request);
        hotel.book(
            "booking",
            "4001",
            json!({ "status": "confirmed", "subStatus": "waitlist", "price": 200 }),
        );
        wait(60).await;
        assert_eq!((hotel.reservations().len(), hotel.free(9)), (0, 5));
        network.control("modify", json!({ "id": declined, "status": "cancelled", "price": 0 }));
        network.control("modify", json!({ "id": accepted, "status": "confirmed" }));
        wait(60).await;
        assert_eq!((hotel.reservations().len(), hotel.free(9)), (1, 6));
        assert_eq!(money(hotel, "HM2"), (30_000, 30_000, 0));
    });
}

#[test]
fn a_cancellation_has_the_fee_that_its_row_keeps() {
    case_with(Setup::default(), async |hotel, network, _| {
        let [by_host, by_guest] =
            ["HM1", "HM2"].map(|number| hotel.book("airbnb", number, json!({ "price": 300 })));
        wait(60).await;
        for (id, by, price) in [(by_host, "cancelledByHost", 0), (by_guest, "cancelledByGuest", 100)] {
            network.control(
                "modify",
                json!({ "id": id, "status": "cancelled", "subStatus": by, "price": price }),
            );
        }
        wait(60).await;
        assert_eq!([money(hotel, "HM1"), money(hotel, "HM2")], [(0, 0, 0), (10_000, 10_000, 0)]);
        assert!(!reservation(hotel, "HM1").has_portal_question());
        assert_eq!((hotel.waiting(), hotel.free(9)), (0, 8));
    });
}

#[test]
fn payments_are_amounts_and_a_virtual_card_is_none() {
    case_with(Setup::default(), async |hotel, _, _| {
        let row = |paid: Value| json!({ "price": 200, "invoiceItems": [charge(8, "Double", 200), paid] });
        hotel.book("booking", "deposit", row(payment(202, 30)));
        hotel.book("booking", "page", row(payment(203, 200)));
        let codes = json!([{ "code": "EXPEDIACOLLECT" }, { "code": "VIRTUALCARD" }]);
        hotel.book("expedia", "card", json!({ "price": 200, "infoItems": codes }));
        wait(60).await;
        assert_eq!(
            ["deposit", "page", "card"].map(|number| money(hotel, number)),
            [(20_000, 3_000, 17_000), (20_000, 0, 0), (20_000, 0, 20_000)]
        );
        assert_eq!((reservation(hotel, "card").due_from_virtual_card(), hotel.waiting()), (20_000, 0));
    });
}

#[test]
fn a_city_tax_within_the_price_is_no_room_revenue_and_is_not_due_again() {
    fn with_tax(profile: &mut domain::Hotel) {
        profile.tourist_taxes = vec![TouristTax {
            id: "city-tax".into(),
            name: "City tax".into(),
            amount: 200,
            exempt_below_age: None,
            nights_max: None,
            due: TaxDue::AtHotel,
            valid_from: None,
            valid_until: None,
        }];
    }
    case_with(Setup { profile: with_tax, ..Setup::default() }, async |hotel, _, _| {
        let items = [charge(8, "Double", 200), charge(10, "City tax", 8), payment(202, 208)];
        hotel.book("booking", "4001", json!({ "price": 208, "invoiceItems": items }));
        wait(60).await;
        assert_eq!(money(hotel, "4001"), (20_800, 20_800, 0));
        let rooms = reservation(hotel, "4001").folio.sum(|item| matches!(item, FolioItem::RoomNight { .. }));
        assert_eq!(rooms, 20_000);
    });
}

#[test]
fn a_row_that_is_not_understood_keeps_its_room_and_moves_no_money() {
    case_with(Setup::default(), async |hotel, _, _| {
        let dollars = "Base Price 357 USD\nCleaning fee 28.00 USD\nHost Fee -71.02 USD";
        for (number, row) in [
            ("dollars", json!({ "price": 385, "commission": 71.02, "rateDescription": dollars })),
            ("sum", json!({ "price": 200, "invoiceItems": [charge(8, "Double", 150)] })),
            ("item", json!({ "price": 200, "invoiceItems": [payment(299, 50)] })),
            ("status", json!({ "price": 200, "status": "onHold" })),
        ] {
            hotel.book("airbnb", number, row);
        }
        wait(60).await;
        assert_eq!((hotel.waiting(), hotel.free(9)), (4, 4));
        assert!(
            hotel.reservations().iter().all(|one| (one.totals().charges, one.folio.collected()) == (0, 0))
        );
    });
}

#[test]
fn nightly_prices_and_ages_are_read_from_free_text() {
    case_with(Setup::default(), async |hotel, _, _| {
        let [first, second] = [9, 10].map(|days| hotel.today().plus_days(days));
        let portal =
            format!("{first} (387 Standard Rate) EUR 80 genius\n{second} (387 Standard Rate) EUR 120 genius");
        let page = format!("{first} 80 rate 2656105\r\n{second} 120 rate 2656105");
        for (number, text) in [("4001", portal), ("4002", page)] {
            let row = json!({
                "price": 200, "rateDescription": text, "numAdult": 1, "numChild": 1, "comments": "1 child aged 3",
            });
            hotel.book("booking", number, row);
        }
        wait(60).await;
        for number in ["4001", "4002"] {
            let stay = reservation(hotel, number).stays.remove(0);
            let prices: Vec<_> = stay.nights.iter().map(|night| night.price).collect();
            assert_eq!((prices, stay.children), (vec![8_000, 12_000], vec![3]));
        }
    });
}

#[test]
fn a_no_show_is_no_cancellation() {
    case_with(Setup::default(), async |hotel, network, _| {
        // It is just after midnight, so the business date is still yesterday's.
        let [arrival, departure] = [-1, 1].map(|days| hotel.today().plus_days(days).civil());
        let id = hotel.book(
            "booking",
            "4001",
            json!({ "price": 200, "arrival": arrival, "departure": departure }),
        );
        wait(60).await;
        network
            .control("modify", json!({ "id": id, "status": "cancelled", "subStatus": "noShow", "price": 0 }));
        wait(60).await;
        assert_eq!((reservation(hotel, "4001").status(), money(hotel, "4001")), (Status::NoShow, (0, 0, 0)));
    });
}

#[test]
fn empty_price_slots_are_no_rates() {
    case_with(Setup::default(), async |hotel, _, _| {
        let connection = hotel.connection();
        let ids: Vec<_> = connection.properties[0].rooms[0].prices.iter().map(|price| &price.id).collect();
        assert_eq!(ids, ["1", "2", "3"]);
    });
}

#[test]
fn a_row_without_an_id_fails_alone() {
    case_with(Setup::default(), async |hotel, network, _| {
        let id = hotel.book("booking", "4001", json!({ "price": 200, "shown": { "id": null } }));
        hotel.book("booking", "4002", json!({ "price": 200 }));
        wait(60).await;
        assert_eq!((hotel.reservations().len(), hotel.waiting(), hotel.free(9)), (1, 1, 6));
        assert_eq!(hotel.connection().failure, None);
        network.control("modify", json!({ "id": id, "shown": { "id": id } }));
        wait(60).await;
        assert_eq!((hotel.reservations().len(), hotel.waiting(), hotel.free(9)), (2, 0, 6));
    });
}
