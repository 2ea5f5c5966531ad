//! Blocks: the rooms that they keep, their pick-ups, their cut-off, and rooming lists.

use contracts::events::{self, EventType, Events};
use contracts::reservations::{
    AddRooms, AdvanceTestClock, AssignRoom, Block, BlockDetails, BlockRooms, BlockStatus, BookRoomingList,
    CalendarChange, CompanyDetails, CompanyPays, CompanyRefusal, CreateTestClock, GetBlock, GetBlockExposure,
    GetOffers, Guest, InvalidField, ListBlocks, Nights, Offer, PriceRoomingList, PutBlock, Refusal,
    ReleaseBlock, ReplaceBlockLink, RoomingLine, SetCalendar, Status,
};
use domain::{CompanyId, HotelId, RatePlanId, RoomTypeId, StayDates};
use protocol::Principal;
use serde_json::{Value, json};

use crate::change_stay::{change, check};
use crate::common::*;

const DAY: &str = "2026-12-24";
const DAY_SECS: i64 = 86_400;

/// Four doubles.
fn opened() -> ReservationBench {
    let mut hotel = hotel();
    hotel.room_types[0].rooms = 4;
    open_with(hotel)
}

fn clerk() -> Principal {
    staff(hotel().id)
}

fn double() -> RoomTypeId {
    hotel().room_types[0].id
}

/// Doubles for two nights at 80 a night, until 1 December.
fn definite(count: u32) -> BlockDetails {
    let (rate_plan, check_in) = (hotel().room_types[0].rate_plans[0].id, date(DAY));
    let (room_type, check_out) = (RoomTypeId(0), check_in.plus_days(2));
    BlockDetails {
        name: "Meyer wedding".into(),
        status: BlockStatus::Definite,
        cut_off: date("2026-12-01"),
        company: None,
        company_pays: None,
        guest_rooms_max: 3,
        is_link_closed: false,
        rooms: vec![BlockRooms { rate_plan, room_type, check_in, check_out, count, amount: Some(8_000) }],
    }
}

fn request(block: Option<&Block>, details: BlockDetails) -> PutBlock {
    PutBlock {
        hotel: hotel().id,
        block: block.map(|block| block.id),
        expect: None,
        details,
        new_company: None,
    }
}

fn put(bench: &ReservationBench, block: Option<&Block>, details: BlockDetails) -> Result<Block, Refusal> {
    bench.call(&clerk(), request(block, details))
}

/// The doubles that are taken on the block's nights and the next, and its room nights that are picked up.
fn counts(bench: &ReservationBench, block: &Block) -> ([u32; 3], u32) {
    check(bench);
    let block = bench.call(&clerk(), GetBlock { hotel: block.hotel, block: block.id }).unwrap();
    (
        [0, 1, 2].map(|night| taken(bench, double(), date(DAY).plus_days(night))),
        block.picked_up.values().sum(),
    )
}

fn by_code(
    bench: &ReservationBench,
    block: &Block,
    stay: StayDates,
    rooms: u32,
) -> Result<Vec<Offer>, Refusal> {
    let promo_code = Some(block.code.to_lowercase());
    let request = GetOffers { promo_code, ..GetOffers::new(block.hotel, stay, rooms, rooms) };
    Ok(bench.call(&Principal::anonymous(), request)?.offers)
}

fn block_events(bench: &ReservationBench) -> Vec<EventType> {
    let changes = bench.sent::<Events>().into_iter().flat_map(|command| match command {
        events::Command::Publish(published) => published.changes,
        _ => Vec::new(),
    });
    changes.map(|change| change.kind).filter(|kind| kind.as_str().starts_with("block.")).collect()
}

#[test]
fn only_a_definite_block_takes_rooms_and_one_that_does_not_fit_names_the_night_and_the_type() {
    let bench = opened();
    confirmed(&bench, &user("bob"), nights("2026-12-25", 1));
    let block = put(&bench, None, BlockDetails { status: BlockStatus::Tentative, ..definite(4) }).unwrap();
    assert_eq!((counts(&bench, &block), block.details.rooms[0].room_type), (([0, 1, 0], 0), double()));
    let (room_type, name, night) = (double(), "Double".to_owned(), date("2026-12-25"));
    assert_eq!(
        put(&bench, Some(&block), definite(4)),
        Err(Refusal::BlockDoesNotFit { room_type, name, night })
    );
    for _ in 0..2 {
        assert_eq!(put(&bench, Some(&block), definite(3)).unwrap().version, 2);
    }
    assert_eq!(counts(&bench, &block), ([3, 4, 0], 0));
    assert_eq!(offers(&bench, nights(DAY, 1), 2, 1).unwrap()[0].rooms_left, 1);
    put(&bench, Some(&block), BlockDetails { status: BlockStatus::Cancelled, ..definite(3) }).unwrap();
    assert_eq!(counts(&bench, &block), ([0, 1, 0], 0));
    assert_eq!(by_code(&bench, &block, nights(DAY, 1), 1), Err(Refusal::Invalid(InvalidField::BlockClosed)));
    assert_eq!(
        block_events(&bench),
        [EventType::BlockCreated, EventType::BlockUpdated, EventType::BlockUpdated]
    );
    let listed = |from: &str, to: &str| {
        let nights = Nights { from: date(from), to: date(to) };
        bench.call(&clerk(), ListBlocks::on(block.hotel, nights)).unwrap().len()
    };
    assert_eq!([listed("2026-12-01", "2026-12-23"), listed("2026-12-01", DAY)], [0, 1]);
    assert_eq!([listed("2026-12-25", "2027-01-01"), listed("2026-12-26", "2027-01-01")], [1, 0]);
}

#[test]
fn invalid_blocks_and_changes_are_refused() {
    let bench = opened();
    let block = put(&bench, None, definite(3)).unwrap();
    let quote = by_code(&bench, &block, nights(DAY, 1), 2).unwrap().remove(0).quote;
    hold(&bench, &user("ann"), quote).unwrap();
    let (invalid, rooms) = (Refusal::Invalid, InvalidField::BlockRooms { nights_max: 60 });
    let below =
        Refusal::BelowPickUp { room_type: double(), name: "Double".into(), night: date(DAY), picked_up: 2 };
    type Edit = fn(&mut BlockDetails);
    let table: [(Edit, Refusal); 11] = [
        (|block| block.name.clear(), invalid(InvalidField::BlockName { chars_max: 120 })),
        (|block| block.rooms.clear(), invalid(rooms)),
        (|block| block.rooms[0].amount = Some(-1), invalid(rooms)),
        (|block| block.rooms[0].check_out = date("2027-06-01"), invalid(rooms)),
        (|block| block.rooms[0].rate_plan = RatePlanId(1), invalid(InvalidField::BlockRatePlan)),
        (|block| block.cut_off = date("2026-11-22"), invalid(InvalidField::CutOff)),
        (|block| block.cut_off = date("2026-12-27"), invalid(InvalidField::CutOff)),
        (|block| block.company_pays = Some(CompanyPays::All), invalid(InvalidField::NoOrganiser)),
        (|block| block.company = Some(CompanyId(1)), CompanyRefusal::Unknown.into()),
        (|block| block.status = BlockStatus::Cancelled, invalid(InvalidField::BlockHasPickUps)),
        (|block| block.rooms[0].count = 1, below),
    ];
    for (edit, refusal) in table {
        let mut details = definite(3);
        edit(&mut details);
        assert_eq!(put(&bench, Some(&block), details), Err(refusal));
    }
    let stale = PutBlock { expect: Some(2), ..request(Some(&block), definite(2)) };
    assert_eq!(bench.call(&clerk(), stale), Err(Refusal::Changed));
    let stranger = staff(HotelId::of_reference("other"));
    assert_eq!(bench.call(&stranger, request(Some(&block), definite(2))), Err(Refusal::NotYourHotel));
    let by_id = GetOffers { block: Some(block.id), ..GetOffers::new(block.hotel, nights(DAY, 1), 1, 1) };
    assert_eq!(bench.call(&user("ann"), by_id), Err(Refusal::NotYourHotel));
    assert_eq!(
        by_code(&bench, &block, nights("2026-12-26", 1), 1),
        Err(invalid(InvalidField::PromoCodeForOtherStays))
    );
    assert_eq!(counts(&bench, &block), ([3, 3, 0], 2));
}

#[test]
fn a_pick_up_takes_from_the_block_and_returns_to_it_until_the_release() {
    let (bench, ann) = (opened(), user("ann"));
    let block = put(&bench, None, definite(3)).unwrap();
    let other = confirmed(&bench, &user("bob"), nights(DAY, 2));
    let closed = CalendarChange { stop_sell: Some(true), ..CalendarChange::default() };
    let first = Nights { from: date(DAY), to: date(DAY) };
    bench.call(&clerk(), SetCalendar::one(block.hotel, double(), first, closed)).unwrap();
    assert_eq!(by_code(&bench, &block, nights(DAY, 1), 4), Ok(Vec::new()));

    // The third night comes from general inventory, at the rate plan's price.
    let quote = by_code(&bench, &block, nights(DAY, 3), 1).unwrap().remove(0).quote;
    assert_eq!(quote.nightly, [8_000, 8_000, 10_000]);
    let foreign = crate::change_stay::change_to(&bench, &clerk(), &other, quote.clone(), None);
    assert_eq!(foreign, Err(Refusal::Invalid(InvalidField::OfferOfOtherBlock)));
    assert_eq!(hold(&bench, &ann, quote).unwrap().origin.block, Some(block.id));
    assert_eq!(counts(&bench, &block), ([4, 4, 1], 3));
    bench.advance_secs(3_600);
    assert_eq!(counts(&bench, &block), ([4, 4, 0], 0));

    let held =
        hold(&bench, &ann, by_code(&bench, &block, nights(DAY, 2), 1).unwrap().remove(0).quote).unwrap();
    open_payment(&bench, held.id, 1);
    pay(&bench, &held, 1);
    change(&bench, &ann, &held, nights(DAY, 1), 1).unwrap();
    assert_eq!(counts(&bench, &block), ([4, 4, 0], 1));
    bench.call(&clerk(), ReleaseBlock { hotel: block.hotel, block: block.id, expect: None }).unwrap();
    assert_eq!(counts(&bench, &block), ([2, 1, 0], 1));
    assert_eq!(by_code(&bench, &block, nights(DAY, 1), 1), Err(Refusal::Invalid(InvalidField::BlockClosed)));
    cancel(&bench, &ann, held.id).unwrap();
    assert_eq!(counts(&bench, &block), ([1, 1, 0], 0));
}

#[test]
fn an_upgraded_pick_up_counts_against_the_room_that_it_took() {
    for is_changed in [false, true] {
        let (bench, ann, single) = (opened(), user("ann"), hotel().room_types[1].id);
        let block = put(&bench, None, definite(3)).unwrap();
        let quote = by_code(&bench, &block, nights(DAY, 2), 1).unwrap().remove(0).quote;
        let held = hold(&bench, &ann, quote).unwrap();
        open_payment(&bench, held.id, 1);
        pay(&bench, &held, 1);
        if is_changed {
            let request =
                GetOffers { change_of: Some(held.id), ..GetOffers::new(block.hotel, nights(DAY, 2), 1, 1) };
            let offers = bench.call(&clerk(), request).unwrap().offers;
            let quote = offers.into_iter().find(|offer| offer.quote.room_type == single).unwrap().quote;
            crate::change_stay::change_to(&bench, &clerk(), &held, quote, None).unwrap();
        } else {
            let rooms = vec![("3".to_owned(), single)];
            let room = Some(bench.call(&clerk(), AddRooms { hotel: block.hotel, rooms }).unwrap()[0].id);
            let request = AssignRoom { reservation: held.id, expect: None, stay: 1, room, from: None };
            bench.call(&clerk(), request).unwrap();
        }
        assert_eq!((counts(&bench, &block), taken(&bench, single, date(DAY))), (([2, 2, 0], 2), 1));
        let stored = bench.call(&clerk(), GetBlock { hotel: block.hotel, block: block.id }).unwrap();
        assert_eq!(stored.remaining()[&(double(), date(DAY))], 2, "{is_changed}");
        // The room that it left is sold, and is still owed to the block.
        for name in ["bob", "cy"] {
            hold(&bench, &user(name), offers(&bench, nights(DAY, 2), 2, 1).unwrap().remove(0).quote).unwrap();
        }
        cancel(&bench, &clerk(), held.id).unwrap();
        assert_eq!((counts(&bench, &block), taken(&bench, single, date(DAY))), (([5, 5, 0], 0), 0));
    }
}

#[test]
fn the_rest_goes_back_on_sale_when_the_cut_off_day_ends() {
    let bench = opened();
    let block = put(&bench, None, definite(3)).unwrap();
    let until =
        |cut_off: &str| put(&bench, Some(&block), BlockDetails { cut_off: date(cut_off), ..definite(3) });
    let moved = until("2026-12-02").unwrap();
    // It is noon on 23 November, and then on 2 and 3 December.
    bench.advance_secs(9 * DAY_SECS);
    assert_eq!(counts(&bench, &block).0, [3, 3, 0]);
    block_events(&bench);
    bench.advance_secs(DAY_SECS);
    assert_eq!((counts(&bench, &block).0, block_events(&bench)), ([0; 3], vec![EventType::BlockReleased]));

    let again = until("2026-12-10").unwrap();
    assert_eq!(again.cut_off_at, moved.cut_off_at.plus_secs(8 * DAY_SECS));
    let hotel = block.hotel;
    bench.call(&clerk(), CreateTestClock { hotel, to: Some(again.cut_off_at.plus_secs(-1)) }).unwrap();
    assert_eq!(counts(&bench, &block).0, [3, 3, 0]);
    bench.call(&clerk(), AdvanceTestClock { hotel, to: again.cut_off_at }).unwrap();
    assert_eq!(counts(&bench, &block).0, [0; 3]);
}

#[test]
fn guests_of_an_organiser_who_pays_owe_nothing_and_get_only_the_rooms_of_the_block() {
    let bench = opened();
    let new_company = Some(CompanyDetails { name: "Ann and Bo Meyer".into(), ..CompanyDetails::default() });
    let details = BlockDetails { company_pays: Some(CompanyPays::Room), ..definite(3) };
    let block = bench.call(&clerk(), PutBlock { new_company, ..request(None, details) }).unwrap();
    for (stay, rooms) in [(nights(DAY, 3), 1), (nights(DAY, 2), 4)] {
        assert_eq!(by_code(&bench, &block, stay, rooms), Ok(Vec::new()));
        let by_staff = GetOffers { block: Some(block.id), ..GetOffers::new(block.hotel, stay, rooms, rooms) };
        assert_eq!(bench.call(&clerk(), by_staff).unwrap().offers.len(), 1);
    }
    let quote = by_code(&bench, &block, nights(DAY, 2), 3).unwrap().remove(0).quote;
    let held = hold(&bench, &user("ann"), quote.clone()).unwrap();
    assert_eq!(
        (held.billing.company, held.due_now(), held.terms.unpaid_limit),
        (block.details.company, 0, None)
    );
    assert!(held.billing.company.is_some() && held.folio.routing.bills_rooms());
    assert_eq!(hold(&bench, &user("bob"), quote), Err(Refusal::SoldOut { night: date(DAY) }));
    assert_eq!(counts(&bench, &block), ([3, 3, 0], 6));
}

#[test]
fn a_rooming_list_is_booked_whole_or_not_at_all() {
    let bench = opened();
    let stored = put(&bench, None, definite(3)).unwrap();
    let (hotel, block) = (stored.hotel, stored.id);
    let line = |name: &str| RoomingLine {
        guest: Guest { name: name.into(), email: None, phone: None },
        check_in: None,
        check_out: None,
        room_type: None,
        adults: None,
        children: Vec::new(),
        requests: None,
    };
    let price = |lines: Vec<RoomingLine>| {
        bench.call(&clerk(), PriceRoomingList { hotel, block, lines, language: String::new() }).unwrap().lines
    };
    let mut lines = ["Ann", "Bo", "Cy", "Di", "Ed", "Flo", "Gus"].map(line).to_vec();
    (lines[1].adults, lines[2].room_type) = (Some(3), Some(RoomTypeId(1)));
    let priced = price(lines);
    let errors: Vec<_> = priced.iter().map(|line| line.clone().err()).collect();
    let (small, outside) = (InvalidField::RoomTooSmall, InvalidField::OutsideBlock);
    let sold_out = Refusal::SoldOut { night: date(DAY) };
    let expected = [None, Some(Refusal::Invalid(small)), Some(Refusal::Invalid(outside)), None, None, None];
    assert_eq!((&errors[..6], &errors[6]), (&expected[..], &Some(sold_out.clone())));

    let bookings: Vec<_> = priced.into_iter().flatten().collect();
    let too_many = BookRoomingList { hotel, block, bookings: [&bookings[..], &bookings[..1]].concat() };
    assert_eq!(bench.call(&clerk(), too_many), Err(Refusal::InLine { index: 4, why: Box::new(sold_out) }));
    assert_eq!(counts(&bench, &stored), ([3, 3, 0], 0));
    let booked =
        bench.call(&clerk(), BookRoomingList { hotel, block, bookings: bookings[..2].to_vec() }).unwrap();
    assert!(read(&bench, &clerk(), booked.reservations[1]).unwrap().was_confirmed());
    assert_eq!(counts(&bench, &stored), ([3, 3, 0], 4));
    assert_eq!(price(vec![line("ann")]), [Err(Refusal::Invalid(InvalidField::AlreadyInBlock))]);
}

#[tokio::test]
async fn a_rooming_list_names_its_wrong_lines_and_can_be_repeated() {
    let (api, clerk) = (crate::front_desk_api::opened().await, clerk());
    let base = format!("/v1/hotels/{}", hotel().id);
    let [from, to] = [10, 12].map(|days| crate::front_desk_api::today(&api).plus_days(days).to_string());
    let plan = api.get(&clerk, &base).await.json["room_types"][0]["rate_plans"][0]["id"].clone();
    let block = |count: u32| {
        let rooms = json!([{"rate_plan_id": plan, "check_in": from, "check_out": to, "count": count}]);
        json!({"name": "Choir", "status": "definite", "cut_off": from, "allotments": rooms})
    };
    let refused = api.post(&clerk, &format!("{base}/blocks"), block(3)).await;
    assert_eq!((refused.status, &refused.json["night"]), (409, &json!(from)), "{}", refused.text);
    assert_eq!(refused.json["room_type_id"], json!(double().to_string()));
    let id = api.post(&clerk, &format!("{base}/blocks"), block(2)).await.json["id"].clone();
    let path = format!("{base}/blocks/{}", id.as_str().unwrap());

    let send = async |csv: &str, key: &str| {
        let (path, body) = (format!("{path}/rooming-list"), json!({"csv": csv}).to_string());
        api.send(&clerk, "POST", &path, Some(body), &[("Idempotency-Key", key)]).await.json
    };
    let wrong =
        send("Vorname;Name;Anreise;Erwachsene\nAnn;Lee\n\nBo;Ek;soon;x\nCy;Fox;;3\n", "first-key").await;
    let lines: Vec<&Value> = wrong["errors"].as_array().unwrap().iter().map(|error| &error["line"]).collect();
    assert_eq!((json!(lines), &wrong["imported"]), (json!([4, 4, 5]), &json!(false)), "{wrong}");
    // "Nom;Prénom;Table\nQuill;Zoë;x\nTotal;;1" in Windows-1252.
    let file = json!({"file": "Tm9tO1By6W5vbTtUYWJsZQpRdWlsbDtab+s7eApUb3RhbDs7MQ=="});
    let read = api.post(&clerk, &format!("{path}/rooming-list?dry_run=true"), file).await.json;
    assert_eq!((&read["created"], &read["unread_columns"]), (&json!(1), &json!(["Table"])), "{read}");
    let booked = send("Lee, Ann\n", "second-key").await;
    assert_eq!((&booked["imported"], &send("Lee, Ann\n", "second-key").await), (&json!(true), &booked));

    let listed = api.get(&clerk, &format!("{path}/reservations")).await.json;
    assert_eq!(listed["items"].as_array().unwrap().len(), 1, "{listed}");
    assert_eq!(
        (&listed["items"][0]["block_id"], &listed["items"][0]["guest"]["name"]),
        (&id, &json!("Lee, Ann"))
    );
    let night = api.get(&clerk, &path).await.json["nights"][0].clone();
    assert_eq!(json!([night["rooms"], night["picked_up"], night["rooms_left"]]), json!([2, 1, 1]));
    let calendar = api.get(&clerk, &format!("{base}/calendar?from={from}&to={from}")).await.json;
    let night = &calendar["items"][0]["nights"][0];
    assert_eq!(json!([night["taken"], night["blocked"], night["rooms_left"]]), json!([2, 1, 0]));
}

#[test]
fn a_reinstated_pick_up_takes_from_its_block_again() {
    let (bench, ann) = (opened(), user("ann"));
    let block = put(&bench, None, definite(4)).unwrap();
    let held =
        hold(&bench, &ann, by_code(&bench, &block, nights(DAY, 2), 1).unwrap().remove(0).quote).unwrap();
    pay(&bench, &held, 1);
    cancel(&bench, &ann, held.id).unwrap();
    assert_eq!(counts(&bench, &block), ([4, 4, 0], 0));
    crate::reinstate::reinstate(&bench, &held).unwrap();
    assert_eq!(counts(&bench, &block), ([4, 4, 0], 2));
}

#[test]
fn a_guest_takes_a_limited_number_of_rooms_also_by_changes_and_other_accounts() {
    let (bench, ann) = (opened(), user("ann"));
    let block = put(&bench, None, BlockDetails { guest_rooms_max: 2, ..definite(4) }).unwrap();
    let quote = |rooms| by_code(&bench, &block, nights(DAY, 2), rooms).unwrap().remove(0).quote;
    let refused = Err(Refusal::Invalid(InvalidField::TooManyBlockRooms { max: 2 }));
    assert_eq!(hold(&bench, &ann, quote(3)).map(drop), refused);
    let first = hold(&bench, &ann, quote(1)).unwrap();
    // All holds of these tests have one mailbox.
    hold(&bench, &user("bob"), quote(1)).unwrap();
    assert_eq!(hold(&bench, &client("agency"), quote(1)).map(drop), refused);
    assert_eq!(change(&bench, &ann, &first, nights(DAY, 2), 2).map(drop), refused);
    // A lower limit leaves the guest free to shorten the stay.
    put(&bench, Some(&block), BlockDetails { guest_rooms_max: 1, ..definite(4) }).unwrap();
    change(&bench, &ann, &first, nights(DAY, 1), 1).unwrap();
    check(&bench);
}

#[test]
fn a_closed_or_replaced_link_books_nothing_and_the_rooms_stay_set_aside() {
    let (bench, ann) = (opened(), user("ann"));
    let block = put(&bench, None, definite(3)).unwrap();
    let quote = |block: &Block| by_code(&bench, block, nights(DAY, 2), 1).map(|mut all| all.remove(0).quote);
    let (early, closed) = (quote(&block).unwrap(), Err(Refusal::Invalid(InvalidField::BlockClosed)));
    put(&bench, Some(&block), BlockDetails { is_link_closed: true, ..definite(3) }).unwrap();
    assert_eq!(quote(&block).map(drop), closed);
    assert_eq!(hold(&bench, &ann, early.clone()).map(drop), closed);
    assert_eq!(counts(&bench, &block), ([3, 3, 0], 0));

    put(&bench, Some(&block), definite(3)).unwrap();
    let replace = ReplaceBlockLink { hotel: block.hotel, block: block.id, expect: None };
    let replaced = bench.call(&clerk(), replace).unwrap();
    assert_eq!(quote(&block).map(drop), Err(Refusal::Invalid(InvalidField::UnknownPromoCode)));
    assert_eq!(hold(&bench, &ann, early).map(drop), closed);
    hold(&bench, &ann, quote(&replaced).unwrap()).unwrap();
}

#[test]
fn the_organiser_pays_for_holds_and_longer_stays_only_while_their_link_works() {
    for is_replaced in [false, true] {
        let (bench, agency) = (opened(), client("agency"));
        let new_company =
            Some(CompanyDetails { name: "Ann and Bo Meyer".into(), ..CompanyDetails::default() });
        let details = BlockDetails { company_pays: Some(CompanyPays::Room), ..definite(3) };
        let block = bench.call(&clerk(), PutBlock { new_company, ..request(None, details) }).unwrap();
        let take = || {
            hold(&bench, &agency, by_code(&bench, &block, nights(DAY, 1), 1).unwrap().remove(0).quote)
                .unwrap()
        };
        let (booked, held) = (crate::unpaid::confirm(&bench, &agency, &take(), None), take());
        let stay = |length| change(&bench, &agency, &booked, nights(DAY, length), 1).map(drop);
        assert_eq!([2, 1, 2, 1].map(stay), [Ok(()), Ok(()), Ok(()), Ok(())]);

        if is_replaced {
            bench
                .call(&clerk(), ReplaceBlockLink { hotel: block.hotel, block: block.id, expect: None })
                .unwrap();
        } else {
            put(&bench, Some(&block), BlockDetails { is_link_closed: true, ..block.details.clone() })
                .unwrap();
        }
        assert_eq!([booked.id, held.id].map(|id| status(&bench, id)), [Status::Confirmed, Status::Expired]);
        assert_eq!(stay(2), Err(Refusal::UnpaidGrowsTooMuch));
        assert_eq!(counts(&bench, &block), ([3, 3, 0], 1));
    }
}

#[test]
fn a_pick_up_moves_its_price_into_the_booked_part_of_the_exposure() {
    let bench = opened();
    let new_company = Some(CompanyDetails { name: "Ann and Bo Meyer".into(), ..CompanyDetails::default() });
    let details = BlockDetails { company_pays: Some(CompanyPays::Room), ..definite(3) };
    let block = bench.call(&clerk(), PutBlock { new_company, ..request(None, details) }).unwrap();
    let exposure = || {
        let found = bench.call(&clerk(), GetBlockExposure { hotel: block.hotel, block: block.id }).unwrap();
        (found.booked.amount, found.if_all_picked_up.amount)
    };
    let quote = by_code(&bench, &block, nights(DAY, 2), 1).unwrap().remove(0).quote;
    let room = quote.total;
    assert_eq!(exposure(), (0, 3 * room));
    hold(&bench, &user("ann"), quote).unwrap();
    assert_eq!(exposure(), (room, 3 * room));
    bench.call(&clerk(), ReleaseBlock { hotel: block.hotel, block: block.id, expect: None }).unwrap();
    assert_eq!(exposure(), (room, room));
    check(&bench);
}

#[test]
fn free_rooms_in_a_block_need_the_scope_for_discounts_and_a_recent_sign_in() {
    let bench = opened();
    let mut free = definite(3);
    free.rooms[0].amount = Some(0);
    let desk = Principal { scopes: vec![contracts::scope::DESK_WRITE.into()], ..clerk() };
    let lacking = Refusal::MissingScope { scope: contracts::scope::REFUNDS_WRITE.into() };
    assert_eq!(bench.call(&desk, request(None, free.clone())), Err(lacking));
    assert!(bench.needs_recent_sign_in(&clerk(), request(None, free)));
    assert!(!bench.needs_recent_sign_in(&desk, request(None, definite(3))));
}
