//! Each room of a reservation arrives, leaves and fails to come on its own.

use contracts::reservations::{
    CheckIn, CheckOut, DeskAction, ExtraChoice, FolioItem, GetOffers, NewLine, NoShow, PostLine, Refusal,
    Reservation, Status, StayStatus, Undo,
};
use domain::{Extra, ExtraId, ExtraUnit, Money, Percent, TaxDue, TouristTax};
use proptest::prelude::*;
use protocol::Principal;

use crate::change_stay::change_to;
use crate::common::*;
use crate::several_rooms::{cancel_room, for_change, one_room};

const DAY: &str = "2026-12-24";

fn desk() -> Principal {
    staff(hotel().id)
}

/// Three doubles for three nights with breakfast and a city tax, paid, on the afternoon of their arrival.
fn party() -> (ReservationBench, Reservation) {
    let mut hotel = hotel();
    hotel.room_types[0].rooms = 3;
    let id = ExtraId::of_name(hotel.id, "Breakfast");
    hotel.extras = vec![Extra {
        id,
        name: "Breakfast".into(),
        amount: 1_000,
        per: ExtraUnit::PersonNight,
        quantity_max: None,
        is_compulsory: false,
        room_type_names: Vec::new(),
        tax: None,
    }];
    hotel.tourist_taxes = vec![TouristTax {
        id: String::new(),
        name: "City tax".into(),
        amount: 200,
        exempt_below_age: Some(12),
        nights_max: None,
        due: TaxDue::Online,
        valid_from: None,
        valid_until: None,
    }];
    let bench = open_with(hotel.clone());
    let extras = Some(vec![ExtraChoice { extra: id, quantity: None }]);
    let request =
        GetOffers { children: Some(vec![8]), extras, ..GetOffers::new(hotel.id, nights(DAY, 3), 6, 3) };
    let quote = bench.call(&Principal::anonymous(), request).unwrap().offers.remove(0).quote;
    let held = hold(&bench, &user("ann"), quote).unwrap();
    pay(&bench, &held, 1);
    bench.set_now(at("2026-12-24T16:00:00Z"));
    let booked = read(&bench, &desk(), held.id).unwrap();
    (bench, booked)
}

fn act(
    bench: &ReservationBench,
    of: &Reservation,
    action: DeskAction,
    stay: Option<u16>,
) -> Result<Reservation, Refusal> {
    match action {
        DeskAction::CheckIn => bench.call(&desk(), CheckIn { stay, ..CheckIn::all(of.id) }),
        DeskAction::CheckOut => bench.call(&desk(), CheckOut { stay, ..CheckOut::all(of.id) }),
        DeskAction::NoShow => bench.call(&desk(), NoShow { stay, ..NoShow::all(of.id) }),
    }
}

fn statuses(of: &Reservation) -> (Status, Vec<StayStatus>) {
    (of.status(), of.all_stays().map(|(_, status)| status).collect())
}

fn charges(of: &Reservation, stay: u16) -> i64 {
    of.folio.lines.iter().filter(|line| line.stay == Some(stay)).map(|line| line.amount).sum()
}

#[test]
fn each_room_has_its_own_lines_and_a_child_owes_no_city_tax() {
    let (_, booked) = party();
    let with_child = booked.stays.iter().find(|stay| !stay.children.is_empty()).unwrap().number;
    for stay in 1..=3 {
        let city_tax = if stay == with_child { 200 } else { 400 };
        assert_eq!(charges(&booked, stay), 3 * (10_500 + 2_000 + city_tax), "{stay}");
    }
}

#[test]
fn one_room_arrives_late_one_leaves_early_and_one_does_not_come() {
    use StayStatus::{Departed, Expected, InHouse, NoShow};
    let (bench, booked) = party();
    let taken = || [DAY, "2026-12-25"].map(|day| taken(&bench, booked.room_type(), date(day)));
    let first = act(&bench, &booked, DeskAction::CheckIn, Some(1)).unwrap();
    assert_eq!(statuses(&first), (Status::CheckedIn, vec![InHouse, Expected, Expected]));
    assert_eq!(
        act(&bench, &booked, DeskAction::CheckIn, Some(1)),
        Err(Refusal::WrongStayStatus { status: InHouse })
    );
    assert_eq!(act(&bench, &booked, DeskAction::CheckIn, Some(4)), Err(Refusal::NoSuchStay));

    let absent = act(&bench, &booked, DeskAction::NoShow, Some(3)).unwrap();
    assert_eq!((taken(), charges(&absent, 3)), ([2, 2], absent.penalty()));
    assert_eq!([1, 2].map(|stay| charges(&absent, stay)), [1, 2].map(|stay| charges(&booked, stay)));
    assert_eq!((absent.rooms(), absent.total().amount), (2, charges(&booked, 1) + charges(&booked, 2)));

    bench.set_now(at("2026-12-25T10:00:00Z"));
    let late = act(&bench, &booked, DeskAction::CheckIn, None).unwrap();
    assert_eq!(statuses(&late), (Status::CheckedIn, vec![InHouse, InHouse, NoShow]));
    let left = bench
        .call(
            &desk(),
            CheckOut {
                stay: Some(1),
                penalty: Some(Money::new(0, booked.currency)),
                ..CheckOut::all(booked.id)
            },
        )
        .unwrap();
    assert_eq!((statuses(&left), taken()), ((Status::CheckedIn, vec![Departed, InHouse, NoShow]), [2, 1]));
    assert_eq!((charges(&left, 1), charges(&left, 2)), (charges(&booked, 1) / 3, charges(&booked, 2)));
    assert_eq!(left.price().extras_total(), left.folio.sum(FolioItem::is_extra));

    // The room that is left can still change, and the others cannot.
    let longer = for_change(&bench, &desk(), &booked, one_room(2, nights(DAY, 4), 2)).unwrap().remove(0);
    let changed = change_to(&bench, &desk(), &left, longer, None).unwrap().reservation;
    assert_eq!([1, 3].map(|stay| charges(&changed, stay)), [1, 3].map(|stay| charges(&left, stay)));
    let refused = for_change(&bench, &desk(), &booked, one_room(1, nights(DAY, 4), 2));
    assert_eq!(refused, Err(Refusal::WrongStayStatus { status: Departed }));

    bench.set_now(at("2026-12-28T09:00:00Z"));
    let over = act(&bench, &booked, DeskAction::CheckOut, None).unwrap();
    assert_eq!(statuses(&over), (Status::CheckedOut, vec![Departed, Departed, NoShow]));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn undoing_one_room_leaves_the_others() {
    let (bench, booked) = party();
    act(&bench, &booked, DeskAction::NoShow, Some(1)).unwrap();
    let both = act(&bench, &booked, DeskAction::NoShow, Some(2)).unwrap();
    let undo = Undo { reservation: booked.id, stay: Some(1), expect: None, action: DeskAction::NoShow };
    let back = bench.call(&desk(), undo.clone()).unwrap();
    assert_eq!([1, 2].map(|stay| charges(&back, stay)), [charges(&booked, 1), charges(&both, 2)]);
    assert_eq!(bench.call(&desk(), undo).map(|again| again.version), Ok(back.version));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_charge_goes_to_its_room_unless_that_has_not_come() {
    let (bench, booked) = party();
    act(&bench, &booked, DeskAction::NoShow, Some(3)).unwrap();
    let line = NewLine::Charge { description: "Minibar".into(), amount: 900, tax: Percent::default() };
    let post =
        |stay| bench.call(&desk(), PostLine { stay: Some(stay), ..PostLine::new(booked.id, line.clone()) });
    assert_eq!(charges(&post(2).unwrap().reservation, 2), charges(&booked, 2) + 900);
    assert!(post(3).is_err());
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(40))]

    /// An action leaves the charges of the other rooms, and undoing it at once returns to those before.
    #[test]
    fn any_order_of_actions_keeps_the_invariants(steps in prop::collection::vec((0..6_u8, 0..4_u16, any::<bool>()), 1..14)) {
        let (bench, mut before) = party();
        let mut now = at("2026-12-24T16:00:00Z");
        for (kind, stay, undoes) in steps {
            let named = Some(stay).filter(|stay| *stay > 0);
            let action = [DeskAction::CheckIn, DeskAction::CheckOut, DeskAction::NoShow].get(usize::from(kind)).copied();
            let done = match (action, kind) {
                (Some(action), _) => act(&bench, &before, action, named),
                (_, 3) => cancel_room(&bench, &desk(), &before, stay).map(|changed| changed.reservation),
                (_, 4) => for_change(&bench, &desk(), &before, one_room(stay, nights(DAY, 4), 2))
                    .and_then(|mut offers| offers.pop().ok_or(Refusal::NothingChanges))
                    .and_then(|quote| change_to(&bench, &desk(), &before, quote, None))
                    .map(|changed| changed.reservation),
                _ => {
                    now = now.plus_secs(20 * 3_600);
                    bench.set_now(now);
                    Err(Refusal::NothingChanges)
                }
            };
            if let (Ok(done), Some(action)) = (done, action) {
                for other in (1..=3).filter(|other| named.is_some_and(|named| named != *other)) {
                    prop_assert_eq!(charges(&done, other), charges(&before, other));
                }
                if undoes && named.is_some() {
                    let back = bench.call(&desk(), Undo { reservation: done.id, stay: named, expect: None, action }).unwrap();
                    prop_assert_eq!(back.folio.taxes(FolioItem::is_charge).len(), before.folio.taxes(FolioItem::is_charge).len());
                    prop_assert_eq!((1..=3).map(|stay| charges(&back, stay)).collect::<Vec<_>>(), (1..=3).map(|stay| charges(&before, stay)).collect::<Vec<_>>());
                }
            }
            prop_assert_eq!(bench.violations(), [] as [String; 0]);
            before = read(&bench, &desk(), before.id).unwrap();
        }
    }
}
