use std::sync::Mutex;

use contracts::channels::ChannelPayment;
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
    let rules = json!([{"id": 1}, {"id": 2}, {"id": 3, "priceLinking": {"priceId": 1}}]);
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
        (vec![list(200, json!({"data": [{}]}))], Err(FailureKind::Unreachable)),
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
    assert_eq!((&*booking.channel, &*booking.id, booking.is_cancelled), ("booking.com", "4001", false));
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

#[test]
fn missing_scopes_are_named() {
    let scopes = ["all:bookings", "read:bookings-personal", "read:inventory", "read:properties"];
    let missing = "read:bookings-financial, write:inventory".to_owned();
    assert_eq!(
        properties::check_scopes(&json!({"token": {"scopes": scopes}})),
        Err((FailureKind::MissingScopes, missing))
    );
}
