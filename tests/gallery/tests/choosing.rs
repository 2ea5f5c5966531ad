//! Choosing a hotel: places, filters, prices by date, and reviews.

use contracts::reservations::{GetManagedHotel, Precondition, PutHotel, Status};
use poem::http::StatusCode;

use crate::browser::{Browser, Seen, assert_well_formed, escape};
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn the_name_that_was_typed_leads_to_the_city_that_is_shown() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let options = browser.get("/complete?q=tukh").await;
    assert!(options.body.contains("Tukholma → Stockholm, Sweden"), "{}", options.body);
    assert!(options.body.contains("data-value=\"Stockholm, Sweden\""), "{}", options.body);
    // The field then has the name under which the city is found again.
    let page = browser.get("/search?city=Tukholma").await;
    assert!(page.body.contains("Tukholma → Stockholm"), "{}", page.body);
    assert!(page.body.contains("value=\"Stockholm, Sweden\""), "{}", page.body);
    let page = browser.get("/search?city=Stockholm").await;
    assert!(!page.body.contains("→ Stockholm"), "{}", page.body);
}

#[tokio::test]
async fn other_places_are_proposed_and_a_misspelled_one_is_not_guessed() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let page = browser.get("/search?city=Paris").await;
    assert!(page.body.contains("Hotels in Paris") && page.body.contains("Did you mean"), "{}", page.body);
    assert!(page.body.contains("Paris, United States"), "{}", page.body);
    // Neither the region of the same name, nor the amenity that repeats the meals of the rate.
    let page = browser.get("/search?city=Lisbon").await;
    assert!(page.has("Casa da Graça") && !page.has("Did you mean"), "{}", page.body);
    assert!(page.has("<bdi>Breakfast included</bdi>") && !page.has("<bdi>Breakfast</bdi>"), "{}", page.body);
    let page = browser.get("/search?city=Amstredam").await;
    assert_well_formed(&page, "/search");
    assert!(!page.body.contains("Hotels in Amsterdam"), "{}", page.body);
    assert!(page.body.contains("Which place do you mean?"), "{}", page.body);
    assert!(page.body.contains(">Amsterdam, The Netherlands</bdi></a>"), "{}", page.body);
    for path in ["/search?city=Lisbn", "/complete?q=Lisbn"] {
        let page = browser.get(path).await;
        assert!(page.has("Lisbon, Portugal"), "{}", page.body);
    }
    for nonsense in ["xqzzw", "%F0%9F%8F%A8"] {
        let page = browser.get(&format!("/search?city={nonsense}")).await;
        assert_well_formed(&page, "/search");
        assert!(page.body.contains("We could not find this place"), "{}", page.body);
        assert!(!page.body.contains("Did you mean"), "{}", page.body);
    }
}

#[tokio::test]
async fn a_result_names_no_breakfast_that_its_rate_lacks() {
    let site = Site::start().await;
    let managed = site.as_administrator(GetManagedHotel { hotel: gallery::hotel(8) }).await;
    let (mut hotel, expect) = (managed.hotel, Precondition::Version(managed.version));
    for plan in hotel.room_types.iter_mut().flat_map(|room| &mut room.rate_plans) {
        plan.meal_plan = None;
    }
    site.as_administrator(PutHotel::new(hotel, expect)).await;
    let page = site.browser().get("/search?city=Lisbon").await;
    assert!(page.has("Casa da Graça") && !page.has("<bdi>Breakfast"), "{}", page.body);
}

#[tokio::test]
async fn regions_hotels_and_points_are_destinations() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let hotel = format!("/hotels/{}", gallery::hotel(0));
    let page = browser.get(&hotel).await.body;
    let name = page.split("<title>").nth(1).unwrap();
    let name = name.split(['·', '<', '|', '–']).next().unwrap().trim();
    let typed: String = name.bytes().map(|byte| format!("%{byte:02X}")).collect();
    let options = browser.get(&format!("/complete?q={typed}")).await;
    assert!(options.has(&format!("data-id=\"{}\"", gallery::hotel(0))), "{name}: {}", options.body);
    for text in [typed, gallery::hotel(0).to_string()] {
        let sent = browser.get(&format!("/search?city={text}&guests=1")).await;
        assert!(sent.location.starts_with(&hotel) && sent.location.contains("guests=1"), "{}", sent.body);
    }
    assert!(browser.get("/complete?q=Tirol").await.has("Region · "));
    for (query, parts) in [
        ("city=Tirol", ["Hotels in Tyrol", "Innsbruck"]),
        ("city=Versailles", ["These are the nearest ones.", "km from the centre of Versailles"]),
        ("near=48.8,2.3&radius_km=30", ["Hotels near 48.8, 2.3", "name=\"radius_km\" value=\"30\""]),
        ("city=Vail", ["Which place do you mean?", "value=\"Vail\""]),
        // The field shows the name of an id, although no search was run.
        ("city=cty_2988507&guests=1&rooms=2", ["value=\"Paris, France\"", "data-id=\"cty_2988507\""]),
    ] {
        let page = browser.get(&format!("/search?{query}")).await;
        assert_well_formed(&page, query);
        assert!(parts.iter().all(|part| page.has(part)), "{query}: {}", page.body);
    }
}

#[tokio::test]
async fn a_hotel_that_is_located_by_a_town_has_no_pin_and_no_distance() {
    let site = Site::start().await;
    let (mut browser, hotel) = (site.browser(), gallery::hotel(0));
    let path = format!("/desk/{hotel}/hotel/location");
    sign_in(&mut browser, gallery::STAFF_EMAIL, &path).await;
    for (city, near, position) in
        [("Giverny", "Vernon", ""), ("Giverny", "", ""), ("Rouen", "", ""), ("Rouen", "", "49.45, 1.09")]
    {
        let form = browser.get(&path).await;
        let [csrf, once, version] = ["csrf", "once", "version"].map(|name| form.hidden(name));
        let mut fields = vec![("csrf", &*csrf), ("once", &once), ("version", &version), ("in_country", "FR")];
        fields.extend([("city", city), ("near", near), ("position", position)]);
        let saved = browser.post(&path, &fields).await;
        assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.body);

        let is_exact = !position.is_empty();
        assert_eq!(browser.get(&path).await.has("Your exact position is not known"), !is_exact, "{city}");
        let page = browser.get(&format!("/hotels/{hotel}")).await;
        let shown = ["mlat=", "GeoCoordinates", "the centre of"].map(|part| page.has(part));
        assert_eq!((shown, page.has("search?query=")), ([is_exact; 3], !is_exact), "{city}");
        let results = browser.get(&format!("/search?city={city}")).await;
        assert_eq!(
            (results.has("Hôtel du Passage"), results.has("the centre of")),
            (true, is_exact),
            "{city}"
        );
    }
}

#[tokio::test]
async fn results_have_their_number_and_can_be_cancelled_free_of_charge() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let all = browser.get("/search?city=Paris").await;
    let cards = all.body.matches("<article class=\"hotel-card\"").count();
    assert!(all.has(&format!("<b class=\"count\">{cards} hotels</b>")), "{}", all.body);
    let free = browser.get("/search?city=Paris&free_cancellation=true").await;
    assert_well_formed(&free, "results with free cancellation");
    let few = free.body.matches("<article class=\"hotel-card\"").count();
    assert!(0 < few && few < cards, "{few} of {cards}");
    assert!(free.has("name=\"free_cancellation\" value=\"true\" checked"));
}

#[tokio::test]
async fn prices_are_filtered_by_decimals_in_the_form_of_the_browsers_language() {
    let site = Site::start().await;
    let stay = "city=Paris&check_in=2025-05-09&check_out=2025-05-11";
    let cards = |page: &Seen| page.body.matches("class=\"hotel-card\"").count();
    let mut browser = site.browser();
    let all = browser.get(&format!("/search?{stay}")).await;
    let totals: Vec<i64> = all
        .body
        .split("class=\"price\">€")
        .skip(1)
        .map(|rest| rest.split('<').next().unwrap().replace([',', '.'], "").parse().unwrap())
        .collect();
    let (least, most) = (*totals.iter().min().unwrap(), *totals.iter().max().unwrap());
    assert!(totals.len() > 1 && least < most, "{totals:?}");
    let decimal = |minor: i64, point: char| format!("{}{point}{:02}", minor / 100, minor % 100);
    let at_most = totals.iter().filter(|total| **total <= least).count();
    for (language, price, found) in [
        ("en-GB", decimal(least, '.'), at_most),
        ("de", decimal(least, ','), at_most),
        ("en-GB", decimal(least - 1, '.'), 0),
        ("de", decimal(least - 1, ','), 0),
    ] {
        let mut browser = Browser { language, ..site.browser() };
        let page = browser.get(&format!("/search?{stay}&max_price={price}")).await;
        assert_eq!(cards(&page), found, "{language} {price}");
        // The price is kept as it was entered, in links too.
        assert!(page.has(&format!("value=\"{price}\"")), "{language} {price}");
        assert!(found == 0 || page.has(&format!("max_price={}", price.replace(',', "%2C"))), "{price}");
        assert!(page.has("In EUR"), "{price}");
    }
    let page = browser.get(&format!("/search?{stay}&min_price={}&currency=EUR", decimal(most, '.'))).await;
    assert_eq!(cards(&page), totals.iter().filter(|total| **total >= most).count());
    let page = browser.get(&format!("/search?{stay}&max_price=cheap")).await;
    assert!(page.has("Please enter prices as numbers, for example 200.50."), "{}", page.body);
    assert_eq!(cards(&page), totals.len());
    let page = browser.get(&format!("/search?{stay}&guests=1&rooms=2")).await;
    assert!(page.has("at least one guest for each room"), "{}", page.body);
}

#[tokio::test]
async fn dates_are_selected_by_their_prices() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let hotel = format!("/hotels/{}", gallery::hotel(0));
    let page = browser.get(&hotel).await;
    let is_open = |page: &Seen| page.has("id=\"calendar\" open>");
    assert!(is_open(&page), "a guest without dates begins with the calendar");
    let button = |page: &Seen, start: &str| {
        let values =
            page.body.split("name=\"set\" value=\"").skip(1).filter_map(|rest| rest.split('"').next());
        let found = values.filter(|value| value.starts_with(start));
        found.max().unwrap_or_else(|| panic!("no button with {start}")).replace("&amp;", "&")
    };
    let arrival = button(&page, "arrival=");
    let chosen = &arrival["arrival=".len()..][..10];
    let selecting = browser.get(&format!("{hotel}?adults=1&set={}", escape(&arrival))).await;
    assert!(selecting.location.contains("&guests=1&"), "the fields are kept: {}", selecting.location);
    let selecting = browser.follow(&selecting).await;
    assert_well_formed(&selecting, &arrival);
    assert!(selecting.has("Now select your check-out date"), "{}", selecting.body);
    assert!(selecting.has("Check in on "), "an earlier day begins another stay");
    let stay = button(&selecting, &format!("check_in={chosen}&amp;check_out="));
    let page = browser.get(&format!("{hotel}?set={}", escape(&stay))).await;
    let page = browser.follow(&page).await;
    assert_eq!(page.status, StatusCode::OK);
    assert!(page.has(&format!("name=\"check_in\" type=\"date\" value=\"{chosen}\"")), "{stay}");
    assert!(!is_open(&page));
}

#[tokio::test]
async fn the_button_of_a_rate_leads_to_the_checkout_only_with_the_search_of_its_price() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let hotel = format!("/hotels/{}", gallery::hotel(0));
    let offer = browser.get(&hotel).await.hidden("offer");
    let same = browser.get(&format!("{hotel}?adults=2&offer={offer}")).await;
    assert_eq!(same.location, format!("/checkout?offer={offer}"));
    let other = browser.get(&format!("{hotel}?adults=1&offer={offer}")).await;
    assert_well_formed(&other, "hotel with new prices");
    assert!(other.has("Please choose your room again.") && other.hidden("offer") != offer, "{}", other.body);
    let group = browser.get(&format!("{hotel}?guests=12&rooms=6")).await;
    assert!(group.has("Different room types can be combined for up to"), "{}", group.body);
}

#[tokio::test]
async fn a_guest_reviews_a_past_stay() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let id = site.book(Status::CheckedOut).await;
    let booking = browser.get(&format!("/bookings/{id}?key={}", site.tag(id).await)).await;
    assert!(booking.has("How was your stay?") && booking.has("Write a review"));
    let path = format!("/bookings/{id}/review");
    let form = browser.get(&path).await;
    assert_well_formed(&form, &path);
    let csrf = form.hidden("csrf");
    let fields =
        [("csrf", csrf.as_str()), ("score", ""), ("text", "Calm & <b>bright</b>"), ("author", "Ada")];
    let wrong = browser.post(&path, &fields).await;
    assert_well_formed(&wrong, "review without a rating");
    assert!(wrong.has("Please choose a rating from 1 to 10.") && wrong.has("Calm &amp; &lt;b&gt;"));
    let fields = [("csrf", csrf.as_str()), ("score", "9"), ("text", "Calm"), ("author", "Ada")];
    let sent = browser.post(&path, &fields).await;
    assert_eq!(sent.location, format!("/bookings/{id}"), "{}", sent.body);
    assert!(browser.get(&sent.location).await.has("Thank you for your review"));

    // Before the stay there is no form.
    let id = site.book(Status::Confirmed).await;
    browser.get(&format!("/bookings/{id}?key={}", site.tag(id).await)).await;
    assert_eq!(browser.get(&format!("/bookings/{id}/review")).await.status, StatusCode::SEE_OTHER);
    let hotel = browser.get(&format!("/hotels/{}", gallery::hotel(0))).await;
    assert!(hotel.has("2 reviews") && hotel.has("Reply from") && hotel.has("Quiet nights"));
}
