//! Erasure of a guest's data.

use contracts::privacy::AddressHash;
use contracts::reservations::{
    AddNote, CheckOut, DeskAction, EraseGuest, ErasureCause, Modify, Refusal, ReviewStay, Undo,
};
use contracts::search::ReviewText;
use protocol::Principal;

use crate::common::*;

#[test]
fn an_erased_reservation_takes_no_personal_data_and_is_not_resumed() {
    let bench = open();
    let (partner, clerk) = (client("cli_agency"), staff(hotel().id));
    let reservation = confirmed(&bench, &partner, nights("2026-11-24", 1)).id;
    bench.set_now(at("2026-11-26T12:00:00Z"));
    let address = Some(AddressHash::of(&guest().email));
    let cause = ErasureCause::Request { hotel: hotel().id, address, account: None };
    bench.call(&Principal::service("users"), EraseGuest { reservation, cause }).unwrap();

    let erased = Err(Refusal::GuestErased);
    assert_eq!(
        bench.call(&clerk, AddNote { reservation, text: "Ann has left her coat".into(), expect: None }),
        erased
    );
    let modify = Modify { guest: Some(guest()), ..Modify::new(reservation) };
    assert_eq!(bench.call(&clerk, modify).map(drop), erased);
    let content = ReviewText { rating: 9, title: String::new(), text: "Calm".into(), author: "Ann".into() };
    assert_eq!(bench.call(&partner, ReviewStay { reservation, content, expect: None }), erased);
    bench.call(&clerk, CheckOut::all(reservation)).unwrap();
    let undo = Undo { reservation, stay: None, expect: None, action: DeskAction::CheckOut };
    assert_eq!(bench.call(&clerk, undo).map(drop), erased);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn the_guest_names_of_rooms_and_of_cancelled_rooms_are_erased() {
    let (bench, partner) = (open(), client("cli_agency"));
    let held = hold(&bench, &partner, quote(&bench, nights("2026-11-26", 1), 2)).unwrap();
    pay(&bench, &held, 1);
    let guest_names = vec![(1, Some("Ann".to_owned())), (2, Some("Bob".to_owned()))];
    bench.call(&partner, Modify { guest_names, ..Modify::new(held.id) }).unwrap();
    crate::several_rooms::cancel_room(&bench, &partner, &held, 2).unwrap();
    let names = || {
        let found = read(&bench, &payments(), held.id).unwrap();
        found.stays.into_iter().chain(found.cancelled_stays).map(|stay| stay.guest_name).collect::<Vec<_>>()
    };
    assert_eq!(names(), [Some("Ann".to_owned()), Some("Bob".to_owned())]);

    bench.set_now(at("2026-11-29T12:00:00Z"));
    let cause = ErasureCause::Request {
        hotel: hotel().id,
        address: Some(AddressHash::of(&guest().email)),
        account: None,
    };
    bench.call(&Principal::service("users"), EraseGuest { reservation: held.id, cause }).unwrap();
    assert_eq!(names(), [None, None]);
}
