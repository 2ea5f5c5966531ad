//! Reviews: who may write one, and when.

use crate::common::*;
use contracts::reservations::{CheckIn, CheckOut, Refusal, ReviewStay};
use contracts::search::{self, AddReview, InvalidReview, ReviewText, Search};
use domain::{Date, ReservationId};

fn content(rating: u8, text: &str) -> ReviewText {
    ReviewText { rating, title: String::new(), text: text.into(), author: "Ann".into() }
}

fn review(reservation: ReservationId, rating: u8, text: &str) -> ReviewStay {
    ReviewStay { reservation, content: content(rating, text), expect: None }
}

/// The reviews that were sent to search.
fn sent(bench: &ReservationBench) -> Vec<AddReview> {
    let events = bench.sent::<Search>().into_iter();
    events
        .filter_map(|event| match event {
            search::Command::AddReview(review) => Some(review),
            _ => None,
        })
        .collect()
}

#[test]
fn a_guest_reviews_a_stay_once_and_after_it() {
    let bench = open();
    let paid = confirmed(&bench, &user("ann"), nights("2026-11-24", 2));
    let early = bench.call(&user("ann"), review(paid.id, 9, "Calm"));
    assert_eq!(early, Err(Refusal::StayNotOver { from: date("2026-11-26") }));
    bench.set_now(at("2026-11-24T18:00:00Z"));
    bench.call(&staff(hotel().id), CheckIn::all(paid.id)).unwrap();
    bench.set_now(at("2026-11-25T09:00:00Z"));
    bench.call(&staff(hotel().id), CheckOut::all(paid.id)).unwrap();

    assert_eq!(bench.call(&staff(hotel().id), review(paid.id, 10, "Best")), Err(Refusal::NotTheGuest));
    assert_eq!(bench.call(&user("bob"), review(paid.id, 1, "Bad")), Err(Refusal::NoSuchReservation));
    let wrong = bench.call(&user("ann"), review(paid.id, 11, "Calm"));
    assert_eq!(wrong, Err(Refusal::InvalidReview(InvalidReview::Rating { max: 10 })));

    bench.call(&user("ann"), review(paid.id, 9, "Calm")).unwrap();
    // A retry changes nothing; another review is refused.
    bench.call(&user("ann"), review(paid.id, 9, "Calm")).unwrap();
    assert_eq!(bench.call(&user("ann"), review(paid.id, 8, "Calm")), Err(Refusal::AlreadyReviewed));
    let sent = sent(&bench);
    assert_eq!(sent.len(), 1, "{sent:?}");
    let left: Date = date("2026-11-25");
    assert_eq!((sent[0].reservation, sent[0].hotel, sent[0].stayed_until), (paid.id, hotel().id, left));
    assert_eq!(sent[0].content, content(9, "Calm"));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_stay_that_the_front_desk_did_not_record_is_over_on_the_check_out_date() {
    let bench = open();
    let paid = confirmed(&bench, &user("ann"), nights("2026-11-24", 1));
    // Times in UTC; the hotel is one hour ahead.
    bench.set_now(at("2026-11-24T22:59:00Z"));
    assert!(bench.call(&user("ann"), review(paid.id, 7, "")).is_err());
    bench.set_now(at("2026-11-24T23:00:00Z"));
    bench.call(&user("ann"), review(paid.id, 7, "")).unwrap();
}
