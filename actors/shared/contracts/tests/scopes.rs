//! Scopes, and the hotels at which a token has them.

use contracts::scope::*;
use contracts::{ALL_HOTELS, HotelRole, any_of, hotels_of, may_at_all_hotels, role_at, staff_may};
use domain::HotelId;
use protocol::Principal;

#[test]
fn hotel_manage_grants_all_of_a_hotels_scopes_except_staff_and_bank_details() {
    let lacking: Vec<_> =
        ALL.into_iter().filter(|scope| is_of_staff(scope) && !grants(&[HOTEL_MANAGE], scope)).collect();
    assert_eq!(
        lacking,
        [STAFF_READ, STAFF_WRITE, BANK_DETAILS_WRITE, TEMPLATES_MANAGE, CLUSTER_READ, CLUSTER_MANAGE]
    );
    assert!(ALL.iter().all(|scope| grants(&of_administrators(), scope)));
}

#[test]
fn an_access_rule_lists_the_named_scopes_and_then_the_wider_ones() {
    assert_eq!(
        any_of!(RATES_READ).scopes,
        [RATES_READ, RATES_WRITE, CHANNEL_WRITE, CONNECTIONS_WRITE, EXPORTS_READ, HOTEL_MANAGE]
    );
    for wanted in ALL {
        let (granting, count) = TABLE.granting(&[wanted]);
        assert!(
            ALL.iter().all(|held| granting[..count].contains(held) == TABLE.covers(held, wanted)),
            "{wanted}"
        );
    }
}

fn caller(scopes: &[&str], resources: &[&str]) -> Principal {
    let owned = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect();
    Principal {
        subject: "cli_1".into(),
        scopes: owned(scopes),
        resources: owned(resources),
        ..Principal::default()
    }
}

#[test]
fn a_scope_is_valid_at_the_hotels_that_the_token_names() {
    let hotel = HotelId::of_reference("inn");
    let id = hotel.to_string();
    let table: [(&str, &[&str], bool, bool); 8] = [
        (HOTEL_MANAGE, &[], false, false),
        (HOTEL_MANAGE, &[&id], false, true),
        (HOTEL_MANAGE, &[ALL_HOTELS], true, true),
        (PAYMENTS_READ, &[&id], false, true),
        (BOOKS_READ, &[&id], false, true),
        (FOLIO_WRITE, &[ALL_HOTELS], false, false),
        (PAYMENTS_WRITE, &[&id], false, false),
        (CLUSTER_MANAGE, &[], true, true),
    ];
    for (scope, resources, all, this) in table {
        let caller = caller(&[scope], resources);
        assert_eq!(may_at_all_hotels(&caller, PAYMENTS_READ), all, "{scope} {resources:?}");
        assert_eq!(staff_may(&caller, hotel, PAYMENTS_READ), this, "{scope} {resources:?}");
        assert!(!staff_may(&caller, hotel, STAFF_WRITE) && !staff_may(&caller, hotel, BANK_DETAILS_WRITE));
    }
}

#[test]
fn a_role_has_its_own_scopes_at_its_own_hotel() {
    let inn = HotelId::of_reference("inn");
    let other = HotelId::of_reference("other");
    let scopes = [RESERVATIONS_READ, RATES_WRITE, EXPORTS_READ, STAFF_WRITE, HOTEL_READ];
    let table = [
        (HotelRole::Manager, [true, true, true, true, true]),
        (HotelRole::Receptionist, [true, false, false, false, true]),
        (HotelRole::RevenueManager, [false, true, false, false, true]),
        (HotelRole::Housekeeper, [false, false, false, false, true]),
    ];
    for (role, allowed) in table {
        let caller = caller(&OF_HOTEL, &[&role.in_token(inn)]);
        assert_eq!(scopes.map(|scope| staff_may(&caller, inn, scope)), allowed, "{role:?}");
        assert_eq!(scopes.map(|scope| staff_may(&caller, other, scope)), [false; 5], "{role:?}");
        assert_eq!(scopes.map(|scope| hotels_of(&caller, scope) == [inn]), allowed, "{role:?}");
        assert_eq!(role_at(&caller, inn), Some(role));
        assert_eq!(HotelRole::named(role.as_str()), Some(role));
    }
    assert_eq!(role_at(&caller(&OF_HOTEL, &[&format!("{inn}:cook")]), inn), None);
}
