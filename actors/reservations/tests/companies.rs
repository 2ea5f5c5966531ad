//! Companies: their records, their private rates, and the charges that go to their accounts.

use contracts::HotelRole;
use contracts::payments::NotPayable;
use contracts::reservations::{
    Account, BookForGuest, Cancel, Company, CompanyDetails, CompanyPays, CompanyRefusal, Confirm,
    CreateCompany, DeskPayment, GetAccount, GetHotel, GetOffers, GetPayable, InvalidField, NewLine, PostLine,
    Quote, Refusal, Reservation, SetCompany, Status, UpdateCompany,
};
use domain::{CompanyId, Days, Money, Percent, PriceChange, Promotion, RatePlan, RatePlanId};
use protocol::Principal;
use serde_json::json;

use crate::change_stay::check;
use crate::common::*;
use crate::rooms::clerk;
use crate::services::test_api;

pub const DAY: &str = "2026-12-24";

fn private_rate() -> RatePlanId {
    RatePlanId::of_name(hotel().room_types[0].id, "Corporate")
}

/// A double costs 107.00 with 7 % VAT, and 85.60 at the private rate. The company has 14 days to pay, and gets 10 %.
pub fn with_company() -> (ReservationBench, Company) {
    let mut inn = hotel();
    inn.taxes.truncate(1);
    inn.vat_id = Some("DE123456789".into());
    let double = &mut inn.room_types[0];
    (double.rooms, double.rate_plans[0].amount) = (400, 10_700);
    let flexible = double.rate_plans[0].clone();
    double.rate_plans.push(RatePlan {
        id: private_rate(),
        name: "Corporate".into(),
        amount: 8_560,
        is_private: true,
        ..flexible
    });
    let bench = open_with(inn);
    let company = bench.call(&clerk(), CreateCompany { hotel: hotel().id, details: details() }).unwrap();
    (bench, company)
}

pub fn details() -> CompanyDetails {
    CompanyDetails {
        name: "Nordwind AG".into(),
        address: "Kai 1".into(),
        city: "Hamburg".into(),
        country: "DE".into(),
        payment_days: 14,
        commission_percent: Percent::from_basis_points(1_000),
        rate_plans: vec![private_rate()],
        code: Some("NORDWIND".into()),
        ..CompanyDetails::default()
    }
}

pub fn update(bench: &ReservationBench, of: &Company, details: CompanyDetails) -> Result<Company, Refusal> {
    bench.call(&clerk(), UpdateCompany { hotel: of.hotel, company: of.id, details, expect: None })
}

/// A double at the flexible rate, whose terms ask for all in advance.
pub fn booking(
    bench: &ReservationBench,
    company: Option<CompanyId>,
    from: &str,
    length: i32,
) -> BookForGuest {
    let request = GetOffers::new(hotel().id, nights(from, length), 2, 1);
    BookForGuest {
        quote: offered(bench, &clerk(), request, "Flexible").unwrap().unwrap(),
        guest: guest(),
        guest_id: None,
        requests: None,
        reference: None,
        payment: if company.is_some() { DeskPayment::Card } else { DeskPayment::AtHotel },
        terms: Default::default(),
        details: Default::default(),
        guest_names: Vec::new(),
        agreed_price: None,
        override_reason: None,
        is_day_use: false,
        room: None,
        company,
    }
}

pub fn book(bench: &ReservationBench, company: &Company, from: &str, length: i32) -> Reservation {
    bench.call(&clerk(), booking(bench, Some(company.id), from, length)).unwrap()
}

pub fn account(bench: &ReservationBench, of: &Company) -> Account {
    bench.call(&clerk(), GetAccount { hotel: of.hotel, company: of.id }).unwrap()
}

fn offered(
    bench: &ReservationBench,
    caller: &Principal,
    request: GetOffers,
    plan: &str,
) -> Result<Option<Quote>, Refusal> {
    let offers = bench.call(caller, request)?.offers;
    Ok(offers.into_iter().map(|offer| offer.quote).find(|quote| quote.plan_name == plan))
}

fn asking(company: Option<CompanyId>, code: Option<&str>) -> GetOffers {
    GetOffers {
        company,
        promo_code: code.map(str::to_owned),
        ..GetOffers::new(hotel().id, nights(DAY, 2), 2, 1)
    }
}

#[test]
fn a_code_belongs_to_one_company_or_promotion() {
    let (bench, company) = with_company();
    let promote = |code: &str| {
        let change = PriceChange::PercentOff(Percent::from_basis_points(500));
        let new = Promotion {
            code: code.into(),
            change,
            nights: Days::ALL,
            min_stay: None,
            book_until: None,
            uses_max: None,
        };
        change_hotel(&bench, |hotel| hotel.promotions.push(new)).map(drop)
    };
    let add = |caller: &Principal, code: &str, plan| {
        let details = CompanyDetails { code: Some(code.into()), rate_plans: vec![plan], ..details() };
        bench.call(caller, CreateCompany { hotel: company.hotel, details }).map(drop)
    };
    let is_taken: Result<(), Refusal> = Err(CompanyRefusal::CodeTaken.into());
    assert_eq!((promote("SUMMER"), promote("NORDWIND")), (Ok(()), is_taken.clone()));
    for (caller, code, plan, expected) in [
        (clerk(), "NORDWIND", private_rate(), is_taken.clone()),
        (clerk(), "SUMMER", private_rate(), is_taken.clone()),
        (clerk(), "ACME", RatePlanId(1), Err(CompanyRefusal::UnknownRatePlan.into())),
        (staff(hotel_in("other", "UTC").id), "ACME", private_rate(), Err(Refusal::NotYourHotel)),
        (clerk(), "ACME", private_rate(), Ok(())),
    ] {
        assert_eq!(add(&caller, code, plan), expected, "{code}");
    }
    let rename = |code: &str| {
        update(&bench, &company, CompanyDetails { code: Some(code.into()), ..details() }).map(drop)
    };
    assert_eq!((rename("ACME"), rename("WIND"), promote("NORDWIND")), (is_taken, Ok(()), Ok(())));
    let housekeeper =
        Principal { resources: vec![HotelRole::Housekeeper.in_token(company.hotel)], ..clerk() };
    assert!(matches!(add(&housekeeper, "OTHER", private_rate()), Err(Refusal::MissingScope { .. })));
    check(&bench);
}

#[test]
fn a_private_rate_is_offered_only_for_its_company() {
    let (bench, company) = with_company();
    let (id, anybody) = (Some(company.id), Principal::anonymous());
    let total = |caller: &Principal, request: GetOffers| {
        offered(&bench, caller, request, "Corporate").map(|found| found.map(|quote| quote.total))
    };
    for (caller, request, expected) in [
        (&anybody, asking(None, None), Ok(None)),
        (&clerk(), asking(None, None), Ok(None)),
        (&clerk(), asking(id, None), Ok(Some(17_120))),
        (&anybody, asking(None, Some(" nordwind")), Ok(Some(17_120))),
        (&anybody, asking(id, None), Err(Refusal::NotYourHotel)),
        (&clerk(), asking(Some(CompanyId(1)), None), Err(CompanyRefusal::Unknown.into())),
    ] {
        assert_eq!(total(caller, request.clone()), expected, "{request:?}");
    }
    let public = bench.call(&anybody, GetHotel { hotel: company.hotel }).unwrap();
    assert!(public.room_types[0].rate_plan(private_rate()).is_none_or(|plan| !plan.active));

    let quote = offered(&bench, &clerk(), asking(id, None), "Corporate").unwrap().unwrap();
    let booked = bench.call(&clerk(), BookForGuest { quote, ..booking(&bench, None, DAY, 2) }).unwrap();
    assert_eq!((booked.billing.company, account(&bench, &company).uninvoiced_total), (id, 17_120));
    update(&bench, &company, CompanyDetails { active: false, rate_plans: Vec::new(), ..details() }).unwrap();
    let longer = GetOffers { change_of: Some(booked.id), stay: nights(DAY, 3), ..asking(None, None) };
    assert_eq!(total(&clerk(), longer), Ok(Some(25_680)));
    assert_eq!(total(&clerk(), asking(id, None)), Err(CompanyRefusal::Inactive.into()));
    assert_eq!(
        total(&anybody, asking(None, Some("NORDWIND"))),
        Err(Refusal::Invalid(InvalidField::UnknownPromoCode))
    );
    check(&bench);
}

#[test]
fn a_code_charges_the_account_only_if_the_company_allows_it() {
    let (bench, company) = with_company();
    let partner = client("agency");
    let by_code = || offered(&bench, &partner, asking(None, Some("NORDWIND")), "Corporate").unwrap().unwrap();
    let own = hold(&bench, &partner, by_code()).unwrap();
    assert_eq!((own.billing.company, own.due_now(), own.company_total()), (Some(company.id), 17_120, 0));

    update(&bench, &company, CompanyDetails { code_bills_account: true, ..details() }).unwrap();
    let (held, kept) = (hold(&bench, &partner, by_code()).unwrap(), by_code());
    assert_eq!((held.due_now(), held.company_total()), (0, 17_120));
    let ask = GetPayable { reservation: held.id, amount: None, at_hotel: false, payer: None };
    assert_eq!(bench.call(&partner, ask), Err(Refusal::NotPayable(NotPayable::NothingDue)));
    let confirm = Confirm {
        reservation: held.id,
        code: None,
        has_verified_account: false,
        by_transfer: false,
        expect: None,
    };
    let booked = bench.call(&partner, confirm).unwrap();
    assert_eq!((booked.status(), booked.totals().due), (Status::Confirmed, 0));
    assert_eq!(account(&bench, &company).uninvoiced_total, 17_120);
    check(&bench);

    update(&bench, &company, details()).unwrap();
    assert_eq!(hold(&bench, &partner, kept), Err(Refusal::OfferExpired));
    let longer = GetOffers { change_of: Some(booked.id), stay: nights(DAY, 3), ..asking(None, None) };
    assert_eq!(offered(&bench, &partner, longer, "Corporate"), Err(Refusal::UnpaidGrowsTooMuch));
}

#[test]
fn the_guest_is_asked_for_nothing_that_the_company_pays() {
    let (bench, company) = with_company();
    let booked = book(&bench, &company, DAY, 2);
    assert_eq!(
        (booked.status(), booked.totals().due, booked.payment_request()),
        (Status::Confirmed, 0, None)
    );
    let penalty = Some(Money::new(5_000, booked.currency));
    let cancelled = bench
        .call(&clerk(), Cancel { reservation: booked.id, expect: None, penalty, refunds_at_day_end: false })
        .unwrap();
    assert_eq!((cancelled.totals().due, account(&bench, &company).uninvoiced_total), (0, 5_000));
    let for_the_day = BookForGuest { is_day_use: true, ..booking(&bench, Some(company.id), DAY, 1) };
    assert_eq!(bench.call(&clerk(), for_the_day).unwrap().totals().due, 0);
    assert_eq!(account(&bench, &company).uninvoiced_total, 15_700);
    check(&bench);
}

#[test]
fn the_company_of_a_booking_is_set_changed_and_removed() {
    let (bench, company) = with_company();
    let reservation = bench.call(&clerk(), booking(&bench, None, DAY, 2)).unwrap().id;
    let minibar = NewLine::Charge { description: "Minibar".into(), amount: 900, tax: Percent::default() };
    bench.call(&clerk(), PostLine::new(reservation, minibar)).unwrap();
    let set = |company, pays| bench.call(&clerk(), SetCompany { reservation, company, pays, expect: None });
    let id = Some(company.id);
    for (to, pays, expected) in [
        (id, None, (900, 21_400)),
        (id, Some(CompanyPays::All), (0, 22_300)),
        (id, Some(CompanyPays::Nothing), (22_300, 0)),
        (id, Some(CompanyPays::Room), (900, 21_400)),
        (None, None, (22_300, 0)),
    ] {
        let changed = set(to, pays).unwrap();
        assert_eq!(
            (changed.totals().balance, account(&bench, &company).uninvoiced_total),
            expected,
            "{pays:?}"
        );
        assert_eq!(
            (changed.billing.company, changed.billing.commission != Percent::default()),
            (to, to.is_some())
        );
        assert_eq!(set(to, pays), Ok(changed));
        check(&bench);
    }
    update(&bench, &company, CompanyDetails { active: false, ..details() }).unwrap();
    assert_eq!(set(id, None), Err(CompanyRefusal::Inactive.into()));
    assert_eq!(set(Some(CompanyId(1)), None), Err(CompanyRefusal::Unknown.into()));
    assert_eq!(bench.call(&clerk(), booking(&bench, id, DAY, 2)), Err(CompanyRefusal::Inactive.into()));
}

#[tokio::test]
async fn a_company_is_made_booked_invoiced_and_paid_by_rest() {
    let (api, clerk, id) = (test_api(false), clerk(), hotel().id);
    let plan = |name: &str, amount: i64| json!({"name": name, "amount": amount, "negotiated": amount < 10_000, "cancellation": {"free_until_hours": 24, "fee_percent": 80}});
    let line = json!({"reference": "grand", "name": "Grand Hotel", "city": "München", "country": "DE", "address": "Am Fluss 1",
        "latitude": 48.1, "longitude": 11.6, "time_zone": "UTC", "stars": 4, "description": "By the river.", "amenities": [],
        "currency": "EUR", "taxes": [], "email": "desk@grand.example", "vat_id": "DE123456789", "room_types": [
            {"name": "Double", "sleeps": 2, "rooms": 2, "rate_plans": [plan("Flexible", 10_000), plan("Corporate", 8_000)]}]});
    let imported = api.send(&administrator(), "POST", "/v1/hotels/import", Some(line.to_string()), &[]).await;
    assert_eq!(imported.json["created"], 1, "{}", imported.text);
    let new = json!({"name": "Nordwind AG", "kind": "agent", "address": "Kai 1", "postcode": "20457", "city": "Hamburg", "country": "DE"});
    let made = api.post(&clerk, &format!("/v1/hotels/{id}/companies"), new).await;
    assert_eq!((made.status, &made.json["pays"]), (201, &json!("room")), "{}", made.text);
    let (company, path) = (made.json["id"].as_str().unwrap(), made.location.clone().unwrap());

    let offers = format!("/v1/hotels/{id}/offers?check_in={DAY}&check_out=2026-12-26&guests=2");
    let found = api.get(&clerk, &format!("{offers}&company_id={company}")).await.json;
    assert_eq!(found["items"].as_array().map(Vec::len), Some(1), "{found}");
    for name in ["Ada Lovelace", "Mary Somerville"] {
        let new =
            json!({"offer": found["items"][0]["offer"], "guest": {"name": name}, "company_id": company});
        let booked = api.post(&clerk, &format!("/v1/hotels/{id}/reservations"), new).await;
        assert_eq!(
            (&booked.json["status"], &booked.json["company_id"]),
            (&json!("confirmed"), &json!(company)),
            "{}",
            booked.text
        );
    }
    let invoice = api.post(&clerk, &format!("{path}/invoices"), json!({"until": "2026-12-31"})).await;
    assert_eq!((invoice.status, &invoice.json["total"]["amount"]), (201, &json!(40_000)), "{}", invoice.text);
    let xml = api
        .get(&clerk, &format!("/v1/invoices/{}/invoice.xml", invoice.json["id"].as_str().unwrap()))
        .await
        .text;
    assert!(
        ["Nordwind AG", "Ada Lovelace", "Mary Somerville"].iter().all(|name| xml.contains(name)),
        "{xml}"
    );
    let pay = async |method: &str| {
        let new = json!({"amount": 30_000, "payment_method": method});
        api.post(&clerk, &format!("{path}/payments"), new).await.status
    };
    assert_eq!((pay("cheque").await, pay("bank_transfer").await), (422, 201));
    assert_eq!(api.get(&clerk, &format!("{path}/account")).await.json["ages"]["not_due"]["amount"], 10_000);
    let write_off = async |amount: i64| {
        let new = json!({"entry_number": 1, "amount": amount, "kind": "bad_debt", "reason": "Insolvent"});
        api.post(&clerk, &format!("{path}/write-offs"), new).await
    };
    for (amount, status, field) in [(0, 400, "/amount"), (-1, 400, "/amount"), (10_001, 422, "/amount")] {
        let refused = write_off(amount).await;
        assert!(refused.status == status && refused.text.contains(field), "{}", refused.text);
    }
    let lost = write_off(10_000).await;
    assert_eq!((lost.status, &lost.json["write_off_kind"]), (201, &json!("bad_debt")), "{}", lost.text);
    let reverse = format!("{}/reverse", lost.location.as_ref().unwrap());
    let reversal = api.post(&clerk, &reverse, json!({"reason": "Solvent"})).await.json;
    assert_eq!((&reversal["kind"], &reversal["reason"]), (&json!("write_off_reversal"), &json!("Solvent")));
    assert_eq!(pay("bank_transfer").await, 201);
    let refund = api.post(&clerk, &format!("{path}/refunds"), json!({"amount": 20_000})).await;
    assert_eq!((refund.status, &refund.json["kind"]), (201, &json!("refund")), "{}", refund.text);
}
