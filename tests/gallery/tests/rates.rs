//! The calendar of rates at the desk.

use contracts::reservations::{GetHotel, GetHotelTime, GetOffers};
use domain::{Date, StayDates};
use gallery::STAFF_EMAIL;

use crate::browser::assert_well_formed;
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn a_restriction_of_one_rate_is_previewed_saved_and_listed() {
    let (site, hotel) = (Site::start().await, gallery::hotel(0));
    let plan = site.as_partner(GetHotel { hotel }).await.room_types[0].rate_plans[0].clone();
    let day = Date((site.as_partner(GetHotelTime { hotel }).await.seconds() / 86_400) as i32 + 20);
    let offers = GetOffers::new(hotel, StayDates::new(day, day.plus_days(2)).unwrap(), 1, 1);
    let offered = async || -> Vec<_> {
        site.as_partner(offers.clone()).await.offers.iter().map(|offer| offer.quote.rate_plan).collect()
    };
    let before = offered().await;
    let (mut browser, path) = (site.browser(), format!("/desk/{hotel}/rates"));
    sign_in(&mut browser, STAFF_EMAIL, &path).await;
    let (from, only) = (day.to_string(), plan.id.to_string());
    let previewed = format!("{path}?from={from}&only={only}&sale=closed&max_stay=4");
    let preview = browser.get(&previewed).await;
    assert_well_formed(&preview, &path);
    assert!(preview.has("would change") && preview.has("max. 4"), "{}", preview.body);
    let csrf = preview.hidden("csrf");
    let fields = [("csrf", &*csrf), ("from", &from), ("only", &only), ("sale", "closed"), ("max_stay", "4")];
    let saved = browser.post(&path, &fields).await;
    let page = browser.follow(&saved).await;
    assert!(page.has(&format!("closed for sale, maximum stay 4 nights ({})", plan.name)), "{}", page.body);
    assert_eq!([vec![plan.id], offered().await].concat(), before);
    assert!(browser.get(&previewed).await.has("already have these values"));
}
