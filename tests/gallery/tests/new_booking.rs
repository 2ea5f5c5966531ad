//! A new booking at the desk, and the settings that it depends on.

use contracts::payments::PaymentUnmatched;
use contracts::reservations::{
    CompanyDetails, CompanyPays, CreateCompany, GetManagedHotel, ImportHotels, NoShow, Reservation,
};
use domain::{Hotel, MethodKind, NamedMethod};
use gallery::STAFF_EMAIL;

use crate::browser::{Browser, Seen};
use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;
use crate::taxes::save;

const GUEST: [(&str, &str); 2] = [("name", "Ada"), ("language", "en")];
const REFRESH: (&str, &str) = ("refresh", "1");

async fn stored(site: &Site) -> Hotel {
    site.as_administrator(GetManagedHotel { hotel: gallery::hotel(0) }).await.hotel
}

/// The first hotel after a change, its staff, and the address of its desk.
async fn start(change: impl FnOnce(&mut Hotel)) -> (Site, Browser, String) {
    let site = Site::start().await;
    let (mut hotel, mut browser) = (stored(&site).await, site.browser());
    let desk = format!("/desk/{}", hotel.id);
    change(&mut hotel);
    site.as_administrator(ImportHotels { hotels: vec![hotel] }).await;
    sign_in(&mut browser, STAFF_EMAIL, &desk).await;
    (site, browser, desk)
}

async fn send(browser: &mut Browser, page: &Seen, typed: &[(&str, &str)]) -> Seen {
    submit(browser, &page.body, "/new", &[typed, &GUEST[..]].concat()).await
}

/// Sends a form that has no action.
async fn send_to(browser: &mut Browser, path: &str, page: &Seen, typed: &[(&str, &str)]) -> Seen {
    let main = page.body.split_once("<main").unwrap().1;
    submit(browser, &main.replace("<form", &format!("<form action=\"{path}\"")), path, typed).await
}

async fn booked(site: &Site, page: &Seen) -> Reservation {
    let at = page.body.find("rsv_").unwrap_or_else(|| panic!("{}", page.body));
    site.reservation(page.body[at..at + 30].parse().unwrap()).await
}

#[tokio::test]
async fn the_amount_that_is_recorded_was_shown_beside_the_button() {
    let (site, mut browser, desk) = start(|_| {}).await;
    let company = async |pays| {
        let (name, address, city, country) = ("Nordwind".into(), "Kai 1".into(), "Kiel".into(), "DE".into());
        let details = CompanyDetails { name, address, city, country, pays, ..CompanyDetails::default() };
        site.as_administrator(CreateCompany { hotel: gallery::hotel(0), details }).await.id.to_string()
    };
    let (pays_room, pays_all) = (company(CompanyPays::Room).await, company(CompanyPays::All).await);
    // The tourist tax is 3.10 for each adult.
    for (field, shown, taken) in [
        (("guests", "1"), "73.10", 7_310),
        (("day_use", "1"), "70.00", 7_000),
        (("company", pays_room.as_str()), "6.20", 620),
        (("company", pays_all.as_str()), "0.00", 0),
    ] {
        let typed = [field, ("payment", "card_terminal"), ("agreed_price", "70")];
        let page = open(&mut browser, &format!("{desk}/new")).await;
        let page = send(&mut browser, &page, &typed).await;
        assert!(page.has("Nothing was booked") && page.has(&format!("Take €{shown} now")), "{}", page.body);
        let totals = booked(&site, &send(&mut browser, &page, &typed).await).await.totals();
        assert_eq!((totals.paid, totals.due), (taken, 0), "{field:?}");
    }
}

#[tokio::test]
async fn the_room_follows_the_guests_and_the_guests_follow_the_rooms() {
    let (site, mut browser, desk) = start(|hotel| hotel.room_types[0].sleeps = 1).await;
    let types = stored(&site).await.room_types;
    let is_chosen = |page: &Seen, at: usize| page.has(&format!("</b> {}<small>", types[at].name));
    let page = open(&mut browser, &format!("{desk}/new")).await;
    assert!(is_chosen(&page, 1), "{}", page.body);
    let emptied = send(&mut browser, &page, &[REFRESH, ("guests", "")]).await;
    assert!(is_chosen(&send(&mut browser, &emptied, &[REFRESH, ("guests", "1")]).await, 0));
    let family = page.body.rsplit("name=\"offer\" value=\"").next().unwrap().split('"').next().unwrap();
    let own = send(&mut browser, &page, &[REFRESH, ("offer", family)]).await;
    assert!(is_chosen(&send(&mut browser, &own, &[REFRESH, ("guests", "1")]).await, 2));

    let [single, double] = [0, 1].map(|at| types[at].rate_plans[0].id.to_string());
    let few = [("lines.0.rate", &*single), ("lines.0.rooms", "3"), ("lines.0.guests", "2")];
    let refused = send(&mut browser, &page, &few).await;
    assert!(refused.has("was not booked") && !refused.has("Please choose a room"), "{}", refused.body);
    let lines = [REFRESH, few[0], few[1], ("lines.1.rate", &*double), ("lines.1.rooms", "2")];
    let page = send(&mut browser, &page, &lines).await;
    let group = booked(&site, &send(&mut browser, &page, &lines[1..]).await).await;
    assert_eq!((group.rooms(), group.guests()), (5, 7));
}

#[tokio::test]
async fn the_form_of_a_lost_booking_has_all_its_rooms() {
    for (lines, party) in [(1, (2, 4)), (2, (3, 6))] {
        // The first booking is not really lost, and keeps its rooms.
        let (site, mut browser, desk) =
            start(|hotel| hotel.room_types.iter_mut().for_each(|one| one.rooms = 20)).await;
        let types = stored(&site).await.room_types;
        let [first, second] = [1, 2].map(|at| types[at].rate_plans[0].id.to_string());
        let rates = [("lines.0.rate", &*first), ("lines.1.rate", &*second)];
        let typed = [&rates[..lines], &[("lines.0.rooms", "2"), ("payment", "card_terminal")]].concat();
        let page = open(&mut browser, &format!("{desk}/new")).await;
        let page = send(&mut browser, &page, &[&[REFRESH], &typed[..]].concat()).await;
        let lost = booked(&site, &send(&mut browser, &page, &typed).await).await;
        site.as_reservations(PaymentUnmatched { payment: lost.billing.payments[0].id }).await;

        let form = open(&mut browser, &format!("{desk}/new?replaces={}", lost.id)).await;
        assert_eq!(form.body.matches("Held until you decide").count(), lines, "{}", form.body);
        let chosen = form.body.split("<select").skip(1).filter_map(|list| {
            let name = list.split_once(" name=\"")?.1.split('"').next()?;
            let options = list.split("</select>").next()?;
            Some((name, options.split_once("\" selected")?.0.rsplit('"').next()?))
        });
        let typed: Vec<_> = chosen.filter(|(name, _)| name.starts_with("lines.")).collect();
        let typed = [&typed[..], &[("agreed_price", "900")]].concat();
        let again = booked(&site, &send(&mut browser, &form, &typed).await).await;
        assert_eq!((again.id == lost.id, (again.rooms(), again.guests())), (false, party));
    }
}

#[tokio::test]
async fn a_company_that_is_added_for_a_booking_is_chosen_there() {
    let (site, mut browser, _) = start(|_| {}).await;
    let party = site.book_party().await;
    let page = open(&mut browser, &format!("/desk/{}/bookings/{}/company", party.hotel, party.id)).await;
    let links = page.body.replace("&#x2f;", "/");
    let new = links.split('"').find(|link| link.contains("/companies/new")).unwrap();
    let saved = save(&mut browser, new, "name=Nordwind&address=Kai 1&city=Kiel&country=DE&active=1").await;
    let page = browser.follow(&saved).await;
    assert!(page.has(" selected>Nordwind<") && page.has(&party.booker.guest.name), "{}", page.body);
}

#[tokio::test]
async fn lists_do_not_count_a_room_that_has_not_come() {
    let (site, mut browser, _) = start(|_| {}).await;
    let party = site.book_party().await;
    site.as_administrator(NoShow { stay: Some(3), ..NoShow::all(party.id) }).await;
    let page = open(&mut browser, &format!("/desk/{}/bookings", party.hotel)).await;
    assert!(page.body.replace('\u{a0}', " ").contains("2 × Double"), "{}", page.body);
}

#[tokio::test]
async fn a_german_inn_taxes_drinks_at_the_standard_rate() {
    let (site, mut browser, desk) =
        start(|hotel| (hotel.country, hotel.taxes) = ("DE".into(), Vec::new())).await;
    let path = format!("{desk}/hotel/taxes");
    let page = open(&mut browser, &path).await;
    assert!(page.has("enter only the drinks"), "{}", page.body);
    let typed = [
        ("taxes.0.applies_to", "room"),
        ("taxes.1.applies_to", "other"),
        ("taxes.2.applies_to", "meals"),
        ("taxes.2.name", "USt."),
        ("taxes.2.percent", "19"),
        ("taxes.2.included", "1"),
        ("tourist_taxes.0.remove", "1"),
    ];
    let page = send_to(&mut browser, &path, &page, &typed).await;
    assert!(page.has("Saved."), "{}", page.body);

    let hotel = stored(&site).await;
    let plan = &hotel.room_types[0].rate_plans[0];
    let path = format!("{desk}/hotel/rate-plans/{}", plan.id);
    let page = open(&mut browser, &path).await;
    let typed = [
        ("meal_plan", "breakfast"),
        ("meal_amount", "2.38"),
        ("prices.0.amount", "111.76"),
        ("cancellation_policy", plan.name.as_str()),
    ];
    let page = send_to(&mut browser, &path, &page, &typed).await;
    assert!(page.has("Saved."), "{}", page.body);
    let page = open(&mut browser, &format!("{desk}/new")).await;
    let stay = booked(&site, &send(&mut browser, &page, &[("requests", "No gluten")]).await).await;
    let taxes: Vec<_> = stay.as_quote().taxes.iter().map(|tax| (tax.base, tax.amount)).collect();
    assert_eq!(taxes, [(10_000, 700), (400, 76)]);
    let morning = format!("{desk}/breakfast?date={}", stay.dates().check_out());
    assert!(open(&mut browser, &morning).await.has("No gluten"));

    // Each press adds a row with the tax for other charges. Rows that stay like that are not saved.
    let (path, tax) = (format!("{desk}/hotel/articles"), hotel.taxes[1].id.as_str());
    let mut page = open(&mut browser, &path).await;
    for _ in 0..2 {
        page = send_to(&mut browser, &path, &page, &[("refresh", "f-articles")]).await;
    }
    assert_eq!(page.body.matches(&format!("value=\"{tax}\" selected")).count(), 3, "{}", page.body);
    let mut typed = vec![("articles.1.name", "Beer"), ("articles.1.amount", "4")];
    typed.extend(["articles.0.tax.id", "articles.1.tax.id", "articles.2.tax.id"].map(|name| (name, tax)));
    send_to(&mut browser, &path, &page, &typed).await;
    let rates: Vec<_> = stored(&site).await.articles.into_iter().map(|one| one.tax.unwrap().rate).collect();
    assert_eq!(rates, [domain::Percent::from_basis_points(1_900)]);
}

#[tokio::test]
async fn a_walk_in_pays_by_a_method_of_the_hotel() {
    let till =
        NamedMethod { id: "till".into(), name: "Own till".into(), kind: MethodKind::Clearing, active: true };
    let (site, mut browser, desk) = start(|hotel| hotel.payment_methods.push(till)).await;
    let page = open(&mut browser, &format!("{desk}/new")).await;
    assert!(page.has(r#"value="named-till""#) && page.has("Own till"), "{}", page.body);
    let page = send(&mut browser, &page, &[("payment", "named-till")]).await;
    let totals = booked(&site, &page).await.totals();
    assert!(totals.paid > 0 && totals.due == 0 && page.has("Own till"), "{}", page.body);
}
