//! The sessions of staff.

use contracts::auth::{CreateClient, IssueAuthorizationCode, SessionGrant};
use contracts::users::Grants;
use contracts::{HotelRole, scope};
use domain::HotelId;

use crate::bench::*;

/// A session of a receptionist of two hotels, at a client that has the first of them.
fn session(fixture: &Fixture) -> SessionGrant {
    let (scopes, hotels) = (list(&[scope::HOTEL_MANAGE]), ["inn", "other"].map(HotelId::of_reference));
    fixture.make(CreateClient {
        scopes: scopes.clone(),
        hotels: vec![hotels[0].to_string()],
        ..web_client()
    });
    let hotels = hotels.map(|hotel| HotelRole::Receptionist.in_token(hotel)).into();
    let grants = Grants { scopes: scopes.clone(), hotels, ..grants(1, 0) };
    fixture.send(IssueAuthorizationCode { scopes, grants, ..fixture.new_code("code") }).unwrap();
    granted(fixture.exchange("code", "first"))
}

#[test]
fn an_app_gets_only_the_hotels_that_both_it_and_the_user_have() {
    let fixture = Fixture::new();
    let token = fixture.session_token(&session(&fixture)).unwrap();
    let hotels = fixture.claims(&token, fixture.bench.now()).unwrap().resources;
    assert_eq!(hotels, [HotelRole::Receptionist.in_token(HotelId::of_reference("inn"))]);
}

#[test]
fn a_session_of_staff_ends_after_a_shift() {
    let fixture = Fixture::new();
    session(&fixture);
    fixture.bench.advance_secs(11 * 3600);
    granted(fixture.refresh("first", "second"));
    fixture.bench.advance_secs(3600);
    assert!(fixture.refresh("second", "third").is_err());
}
