use std::sync::Mutex;

use contracts::channels::{ChannelBooking, ChannelPayment, ChannelStatus, ChannelTouristTax, DoubtKind};
use domain::Date;
use futures::FutureExt;
use futures::future::BoxFuture;
use serde_json::{Value, json};

use super::*;
use crate::sync::adapter::Restrictions;
use crate::transport::{HttpRequest, HttpResponse, Transport};

/// The expected paths, each with the status and the body of its response.
struct Script(Mutex<Vec<(&'static str, u16, Value)>>);

impl Transport for Script {
    fn send(&self, request: HttpRequest) -> BoxFuture<'_, Result<HttpResponse, String>> {
        let (path, status, body) = self.0.lock().unwrap().remove(0);
        assert_eq!(request.path, path);
        let headers = vec![("date".to_owned(), "Thu, 01 Jan 1970 00:01:00 GMT".to_owned())];
        Box::pin(async move { Ok(HttpResponse { status, headers, body: body.to_string().into_bytes() }) })
    }
}

fn property(currency: &str) -> RemoteProperty {
    let rules = json!([
        {"id": 1, "name": "A"}, {"id": 2, "name": "B"}, {"id": 3, "name": "C", "priceLinking": {"priceId": 1}}, {"id": 4, "name": ""},
    ]);
    properties::read(&json!({"id": 1, "currency": currency, "roomTypes": [{"id": 7, "priceRules": rules}]}))
        .unwrap()
}

#[test]
fn no_failure_is_taken_for_an_empty_list_and_a_refused_token_is_refreshed_once() {
    let list = |status, body| ("/bookings", status, body);
    let token = |status| ("/authentication/token", status, json!({"token": "new"}));
    let table = [
        (vec![list(200, json!({"success": false, "data": []}))], Err(FailureKind::Rejected)),
        (vec![list(200, json!({"success": false, "code": 429}))], Err(FailureKind::OutOfCredits)),
        (vec![list(200, json!({"success": true}))], Err(FailureKind::Unreachable)),
        (vec![list(401, json!({})), token(400)], Err(FailureKind::Unauthorized)),
        (vec![list(401, json!({})), token(200), list(401, json!({}))], Err(FailureKind::Unauthorized)),
        (vec![list(401, json!({})), token(200), list(200, json!({"data": []}))], Ok(Some(Timestamp(60_000)))),
    ];
    for (responses, expected) in table {
        let script = Script(Mutex::new(responses.clone()));
        let mut beds24 = Beds24::new(&script);
        beds24.open(Some(r#"{"refresh": "r", "access": "a", "refresh_at": 1}"#), Timestamp(0));
        let page = beds24
            .bookings(&property("EUR"), BookingFilter::DepartingAfter(Date(0)), 1)
            .now_or_never()
            .unwrap();
        assert_eq!(page.map(|page| page.remote_time).map_err(|fault| fault.0), expected, "{responses:?}");
    }
}

#[test]
fn a_written_night_reads_back_the_same_in_any_currency() {
    for (currency, written) in [("EUR", 80.07), ("JPY", 8007.0), ("KWD", 8.007)] {
        let nights = Nights { from: Date(20_000), to: Date(20_001) };
        let restrictions =
            Restrictions { min_stay: 2, max_stay: 9, closed_to_arrival: false, closed_to_departure: true };
        let prices = BTreeMap::from([("1".to_owned(), 8007)]);
        let change = Change {
            nights,
            available: Some(2),
            restrictions: Some(restrictions),
            prices: Some(prices.clone()),
            removes_twice: false,
        };
        let body = calendar::body(&property(currency), &[("7".to_owned(), vec![change])]);
        let range = &body[0]["calendar"][0];
        assert_eq!(
            (&range["price1"], range.get("price2"), range.get("price3")),
            (&json!(written), Some(&Value::Null), None)
        );
        assert_eq!(range["override"], "noCheckOut");
        let night = &calendar::read(&property(currency), values::items(&body), nights)["7"][&nights.to];
        assert_eq!(
            (night.available, Restrictions::from(&night.rates), &night.rates.prices),
            (Some(2), restrictions, &prices)
        );
    }
}

#[test]
fn a_booking_with_odd_values_is_read() {
    let row = json!({
        "id": 5, "roomId": "7", "roomQty": 2, "channel": "booking", "apiReference": 4001, "masterId": 0, "status": "unheard of",
        "arrival": "2027-01-01", "departure": "2027-01-03", "numAdult": 3, "numChild": null, "price": "400.01", "lastName": "Silva",
        "email": false, "modifiedTime": "1970-01-01T00:00:09", "infoItems": [{"code": "BOOKINGCOMVIRTCARD"}],
        "rateDescription": "2027-01-01 (Flexible) EUR 100\n2027-01-02 (Flexible) EUR 300.01",
    });
    let Part { booking, siblings, modified_at, .. } =
        bookings::read(&property("EUR"), &[row]).unwrap().remove(0);
    assert_eq!((&*booking.channel, &*booking.id), ("booking.com", "4001"));
    assert_eq!((booking.status, booking.doubts[0].kind), (ChannelStatus::Requested, DoubtKind::Status));
    assert_eq!(
        (siblings.len(), modified_at, booking.payment),
        (0, Timestamp(9000), ChannelPayment::VirtualCard)
    );
    assert_eq!(
        Vec::from_iter(booking.stays.iter().map(|stay| (stay.adults, stay.total.amount))),
        [(2, 20_001), (1, 20_000)]
    );
    assert_eq!(booking.stays[0].nights, [10_000, 30_001]);
}

/// Two nights for 200, with `fields` and with invoice items of a subtype, a description and an amount.
fn read_row(channel: &str, fields: &Value, items: &[(i64, &str, f64)]) -> ChannelBooking {
    let item = |(subtype, description, amount): &(i64, &str, f64)| {
        let (kind, quantity) = if *subtype < 200 { ("charge", 1) } else { ("payment", -1) };
        json!({"type": kind, "subType": subtype, "description": description, "qty": quantity, "amount": amount})
    };
    let mut row = json!({
        "id": 5, "roomId": 7, "channel": channel, "apiReference": "4001", "status": "new", "price": 200, "commission": 30,
        "arrival": "2027-01-01", "departure": "2027-01-03", "invoiceItems": items.iter().map(item).collect::<Value>(),
    });
    row.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    bookings::read(&property("EUR"), &[row]).unwrap().remove(0).booking
}

fn codes(codes: &[&str]) -> Value {
    json!({"infoItems": codes.iter().map(|code| json!({"code": code})).collect::<Value>()})
}

#[test]
fn ordinary_rows_have_no_doubts() {
    use ChannelPayment::{AtChannel, AtHotel, VirtualCard};
    let airbnb = json!({"rateDescription":
        "Cancel policy firm_14\nBase Price 180 EUR\nCleaning fee 20.00 EUR\nHost Fee -30.00 EUR\nExpected Payout Amount 170.00 EUR\n"});
    let (transfer, card) =
        (codes(&["BOOKINGCOMBANKTRANS", "CHECKIN"]), codes(&["EXPEDIACOLLECT", "VIRTUALCARD"]));
    let (none, at_hotel) = (json!({}), codes(&["HOTELCOLLECT"]));
    let unsigned = json!({"invoiceItems": [{"type": "payment", "subType": 202, "qty": 1, "amount": 30}]});
    // Who collects, the portal's amount, the amount paid to the hotel, and the charges within the price.
    let table = [
        ("airbnb", &airbnb, vec![], (AtChannel, 0, 0, 2_000)),
        ("airbnb", &airbnb, vec![(9, "", 170.0), (202, "", 170.0)], (AtChannel, 0, 0, 2_000)),
        (
            "airbnb",
            &airbnb,
            vec![(8, "", 180.0), (11, "Cleaning", 20.0), (11, "Host Fee", -30.0)],
            (AtChannel, 0, 0, 2_000),
        ),
        ("booking", &transfer, vec![(8, "", 200.0), (202, "", 0.0)], (AtChannel, 0, 0, 0)),
        ("booking", &transfer, vec![(8, "", 200.0), (202, "", 30.0)], (AtHotel, 3_000, 0, 0)),
        ("booking", &transfer, vec![(10, "City tax", 8.0), (202, "", 200.0)], (AtChannel, 20_000, 0, 800)),
        ("booking", &none, vec![(8, "", 180.0), (10, "MwSt.", 20.0)], (AtHotel, 0, 0, 0)),
        ("booking", &none, vec![(8, "", 192.0), (10, "City tax (incl. VAT)", 8.0)], (AtHotel, 0, 0, 800)),
        (
            "direct",
            &none,
            vec![(7, "Room excl. city tax", 192.0), (7, "Kurabgabe", 8.0)],
            (AtHotel, 0, 0, 800),
        ),
        ("booking", &unsigned, vec![], (AtHotel, 3_000, 0, 0)),
        (
            "expedia",
            &card,
            vec![(8, "", 180.0), (10, "Taxes", 20.0), (202, "", 200.0)],
            (VirtualCard, 0, 0, 0),
        ),
        ("expedia", &card, vec![(206, "", 200.0), (203, "", 200.0)], (VirtualCard, 0, 20_000, 0)),
        ("expedia", &at_hotel, vec![], (AtHotel, 0, 0, 0)),
        (
            "direct",
            &none,
            vec![(1, "", 170.0), (15, "", 20.0), (3, "Taxe de séjour", 10.0)],
            (AtHotel, 0, 0, 3_000),
        ),
        ("direct", &none, vec![(203, "", 200.0), (213, "", -50.0)], (AtHotel, 0, 15_000, 0)),
    ];
    for (channel, fields, items, expected) in table {
        let booking = read_row(channel, fields, &items);
        let [collected, paid] =
            [booking.collected, booking.paid].map(|one| one.map_or(0, |money| money.amount));
        let included: i64 = booking.included.iter().map(|one| one.amount.amount).sum();
        assert_eq!((booking.payment, collected, paid, included), expected, "{channel} {items:?}");
        assert!(booking.doubts.is_empty(), "{:?}", booking.doubts);
    }
}

#[test]
fn whatever_is_unknown_or_contradictory_is_a_doubt() {
    use DoubtKind::{Figure, Item, Status, Sum};
    let table = [
        ("booking", json!({"subStatus": "cancelledByGuest"}), vec![], Status),
        ("booking", json!({"id": null}), vec![], Status),
        ("booking", json!({"price": "n/a"}), vec![], Figure),
        ("booking", json!({"commission": 250}), vec![], Figure),
        ("booking", json!({"rateDescription": "2027-01-01 EUR 80\n2027-01-02 EUR 500"}), vec![], Sum),
        ("booking", json!({"rateDescription": "2027-01-01 EUR 100\n2027-01-02 USD 100"}), vec![], Figure),
        ("booking", json!({"comments": "** THIS RESERVATION HAS BEEN PRE-PAID **"}), vec![], Item),
        ("booking", codes(&["NEWCOLLECT"]), vec![], Item),
        ("booking", json!({}), vec![(8, "", 190.0), (10, "Levy", 10.0)], Item),
        ("booking", json!({}), vec![(8, "", 200.0), (10, "City tax", 8.0)], Sum),
        ("booking", json!({}), vec![(8, "", 170.0)], Sum),
        ("booking", json!({}), vec![(202, "", 250.0)], Figure),
        ("airbnb", json!({}), vec![(200, "Payout", 170.0)], Figure),
        ("airbnb", json!({"rateDescription": "Expected Payout Amount 200 EUR"}), vec![], Sum),
    ];
    for (channel, fields, items, expected) in table {
        let kinds: Vec<_> = read_row(channel, &fields, &items).doubts.iter().map(|one| one.kind).collect();
        assert_eq!(kinds, [expected], "{fields} {items:?}");
    }
}

#[test]
fn nights_may_differ_from_the_price_by_a_discount_or_by_taxes() {
    for night in [50, 140] {
        let fields = json!({"rateDescription": format!("2027-01-01 EUR {night}\n2027-01-02 EUR {night}")});
        assert!(read_row("booking", &fields, &[]).doubts.is_empty(), "{night}");
    }
}

#[test]
fn a_doubt_names_the_members_of_an_invoice_item() {
    let booking = read_row("booking", &json!({"price": 500}), &[(8, "Room", 200.0)]);
    assert_eq!(booking.doubts[0].value, "price: 500; invoice item: 200.00, subType 8, Room");
}

#[test]
fn a_whole_price_is_a_fee_only_if_the_portal_has_the_money() {
    let nights = "2027-01-01 Rate (606) EUR 100\r\n2027-01-02 Rate (606) EUR 100\r\n";
    let table = [
        ("booking", 0, vec![(8, "", 200.0)], None),
        ("booking", 0, vec![(8, "", 200.0), (11, "Cancel Fee", 60.0)], Some(6_000)),
        ("booking", 100, vec![], Some(10_000)),
        ("booking", 200, vec![], None),
        ("booking", 200, vec![(202, "", 200.0)], Some(20_000)),
        ("direct", 200, vec![(203, "", 200.0)], None),
        ("airbnb", 0, vec![], Some(0)),
    ];
    for (channel, price, items, expected) in table {
        let mut fields = json!({"status": "cancelled", "price": price, "rateDescription": nights});
        let by_staff = read_row(channel, &fields, &items).cancellation_fee.map(|fee| fee.amount);
        assert_eq!(by_staff, expected.filter(|fee| *fee < 20_000), "staff's cancellation leaves the price");
        fields["subStatus"] = "cancelledByGuest".into();
        let booking = read_row(channel, &fields, &items);
        let fee = booking.cancellation_fee.map(|fee| fee.amount);
        assert_eq!((fee, booking.doubts.len()), (expected, 0), "{channel} {price} {items:?}");
    }
}

#[test]
fn a_fee_does_not_keep_the_commission_of_the_stay() {
    let description = "Host Fee -45 EUR\nExpected Payout Amount 255 EUR";
    for (price, commission) in [(100, 0), (300, 4_500)] {
        let fields =
            json!({"status": "cancelled", "price": price, "commission": 0, "rateDescription": description});
        assert_eq!(read_row("airbnb", &fields, &[]).commission.map(|one| one.amount), Some(commission));
    }
}

#[test]
fn currencies_cards_and_ages_are_read_from_free_text() {
    let description = "Base Price 200 JPY\nAIRBNB Taxe de Sejour 9 JPY";
    let airbnb = read_row("airbnb", &json!({"rateDescription": description}), &[]);
    assert_eq!((airbnb.stays[0].total.currency.code(), airbnb.stays[0].total.amount), ("JPY", 200));
    assert_eq!(airbnb.tourist_tax, ChannelTouristTax::RemittedByChannel);
    let fields = json!({"rateDescription": "ALL INCLUSIVE, total: USD 200", "numChild": 2, "comments": "Children ages: 3, 5"});
    let stay = read_row("booking", &fields, &[]).stays.remove(0);
    assert_eq!((stay.total.currency.to_string(), stay.children), ("USD".to_owned(), vec![3, 5]));
    let comments = "1 child aged 6, 1 child aged 0\nYou have received a virtual credit card for this reservation.\
        You may charge it as of 2026-12-30. You can charge 58.50 GBP until it expires.";
    let booking = read_row("booking", &json!({"numChild": 3, "comments": comments}), &[]);
    assert_eq!(booking.stays[0].children, [6, 0, 8]);
    assert_eq!(booking.card.chargeable_from, "2026-12-30".parse().ok());
    assert_eq!(booking.card.amount, Some(domain::Money::new(5_850, "GBP".parse().unwrap())));
}

#[test]
fn missing_scopes_are_named() {
    let scopes = ["all:bookings", "read:bookings-personal", "read:inventory", "read:properties"];
    let missing = "read:bookings-financial, write:inventory".to_owned();
    assert_eq!(
        properties::check_scopes(&json!({"token": {"scopes": scopes}})),
        Err((FailureKind::MissingScopes, missing))
    );
}
