//! A hotel's records are exported, and imported into another store.

use contracts::payments::{Command, HotelMethod, Payments, RefundSums};
use contracts::reservations::InvalidField::{RecordChanged, RecordConflict, RecordOutOfOrder};
use contracts::reservations::{
    AddGuestNote, BlockDetails, BlockRooms, BlockStatus, BookForGuest, CheckIn, CheckOut, Company,
    CompanyPays, ContactDetails, CreateGuest, DeskPayment, DeskTerms, ExportRecords, ExternalStatus,
    GetInvoice, GetManagedHotel, GetOffers, GetStatement, ImportHotels, ImportInvoices, ImportRecords,
    InvalidField, InvoiceCompany, InvoiceOriginal, InvoiceStatus, IssueCreditNote, ListInvoices, Nights,
    NoShow, PaidBy, Payer, PaymentOutcome, PaymentSucceeded, PaymentVoided, PutBlock, RecordCompanyPayment,
    RecordOriginal, RecordReservations, RefundStatus, Refusal, Reservation, ReverseCompanyPayment, Routing,
    SetRouting, Source, Status, StayStatus, TransferredBooks, TransferredRecord,
};
use domain::{CompanyId, Hotel, PaymentId, RatePlanId, ReservationId, RoomTypeId};
use protocol::Timestamp;

use crate::change_stay::check;
use crate::common::*;
use crate::companies::{DAY, account, book, booking, with_company};
use crate::external::external;
use crate::rooms::clerk;
use crate::several_rooms::cancel_room;

const WEDDING: &str = "2027-02-01";

struct Scene {
    bench: ReservationBench,
    company: Company,
    /// The party, the booking that was paid by card, the pick-up, the one with a deposit, and the option.
    reservations: [ReservationId; 5],
}

fn invoice(bench: &ReservationBench, of: &Company) -> Result<InvoiceStatus, Refusal> {
    let (hotel, company, until, letterhead) = (of.hotel, of.id, date("2027-12-31"), "{}".to_owned());
    bench.call(
        &clerk(),
        InvoiceCompany { hotel, company, until, reservation: None, is_test: false, letterhead },
    )
}

fn scene() -> Scene {
    let ((bench, company), inn) = (with_company(), hotel());
    let desk = |request: BookForGuest| bench.call(&clerk(), request).unwrap();
    let guest_names = vec![None, Some("Ola Nowak".to_owned())];
    let party = desk(BookForGuest {
        quote: quote(&bench, nights(DAY, 3), 12),
        guest_names,
        ..booking(&bench, None, DAY, 3)
    });
    cancel_room(&bench, &clerk(), &party, 12).unwrap();
    let routing = Routing { rooms: PaidBy::Guests, others: PaidBy::Company(company.id) };
    bench
        .call(&clerk(), SetRouting { reservation: party.id, routing, moves_lines: true, expect: None })
        .unwrap();
    let paid = confirmed(&bench, &user("ann"), nights(WEDDING, 2));

    let (rate_plan, check_in) = (inn.room_types[0].rate_plans[0].id, date(WEDDING));
    let (room_type, check_out) = (RoomTypeId(0), check_in.plus_days(2));
    let details = BlockDetails {
        name: "Meyer wedding".into(),
        status: BlockStatus::Definite,
        cut_off: date("2027-01-15"),
        company: Some(company.id),
        company_pays: Some(CompanyPays::Room),
        guest_rooms_max: 3,
        is_link_closed: false,
        rooms: vec![BlockRooms { rate_plan, room_type, check_in, check_out, count: 4, amount: Some(8_000) }],
    };
    let put = PutBlock { hotel: inn.id, block: None, expect: None, details, new_company: None };
    let block = Some(bench.call(&clerk(), put).unwrap().id);
    let offers =
        bench.call(&clerk(), GetOffers { block, ..GetOffers::new(inn.id, nights(WEDDING, 2), 2, 1) });
    let later = || booking(&bench, None, WEDDING, 2);
    let pick_up = desk(BookForGuest { quote: offers.unwrap().offers.remove(0).quote, ..later() });
    let deposit = desk(BookForGuest { payment: DeskPayment::Deposit, ..later() });
    let terms = DeskTerms { option_until: Some(date("2027-01-10")), ..DeskTerms::default() };
    let option = desk(BookForGuest { payment: DeskPayment::Card, terms, ..later() });

    let details = ContactDetails { name: "Nora Vogel".into(), ..ContactDetails::default() };
    let guest = bench.call(&clerk(), CreateGuest { hotel: inn.id, details }).unwrap().id;
    bench.call(&clerk(), AddGuestNote { hotel: inn.id, guest, text: "Vegan".into(), expect: None }).unwrap();

    // A cancelled invoice, a reversed payment, credit that a later invoice takes, and a charge that is on no invoice.
    let transfer = |amount| {
        let (hotel, company, method) = (inn.id, company.id, HotelMethod::BankTransfer);
        let request = RecordCompanyPayment {
            hotel,
            company,
            amount,
            method,
            reference: None,
            value_date: None,
            refuses_excess: false,
            invoices: Vec::new(),
        };
        bench.call(&clerk(), request).unwrap().number
    };
    let first = invoice(&bench, &company).unwrap().invoice.content.id;
    transfer(5_000);
    bench.call(&clerk(), IssueCreditNote { invoice: first, expect: None }).unwrap();
    book(&bench, &company, "2027-03-01", 2);
    invoice(&bench, &company).unwrap();
    let entry = transfer(1_000);
    bench
        .call(
            &clerk(),
            ReverseCompanyPayment {
                hotel: inn.id,
                company: company.id,
                entry,
                reason: "Entered twice".into(),
            },
        )
        .unwrap();
    transfer(2_000);
    // Credit that was paid out, once by mistake.
    transfer(5_000_000);
    let entry = transfer(-4_000);
    bench
        .call(
            &clerk(),
            ReverseCompanyPayment {
                hotel: inn.id,
                company: company.id,
                entry,
                reason: "Entered twice".into(),
            },
        )
        .unwrap();
    transfer(-3_000);
    book(&bench, &company, "2027-04-01", 1);

    bench.set_now(at("2026-12-24T16:00:00Z"));
    for stay in [1, 2] {
        bench.call(&clerk(), CheckIn { stay: Some(stay), ..CheckIn::all(party.id) }).unwrap();
    }
    bench.call(&clerk(), NoShow { stay: Some(3), ..NoShow::all(party.id) }).unwrap();
    bench.set_now(at("2026-12-25T10:00:00Z"));
    bench.call(&clerk(), CheckOut { stay: Some(1), ..CheckOut::all(party.id) }).unwrap();
    check(&bench);
    Scene { reservations: [party.id, paid.id, pick_up.id, deposit.id, option.id], bench, company }
}

fn described(bench: &ReservationBench) -> Hotel {
    bench.call(&clerk(), GetManagedHotel { hotel: hotel().id }).unwrap().hotel
}

/// A store with the same hotel, whose room types and rate plans have other ids.
pub fn successor(of: &ReservationBench) -> ReservationBench {
    let mut inn = described(of);
    for room_type in &mut inn.room_types {
        room_type.id = room_type.id.another();
        for plan in &mut room_type.rate_plans {
            plan.id = RatePlanId::of_name(room_type.id, &plan.name);
        }
    }
    let bench = open_with(inn);
    bench.set_now(of.now());
    bench
}

pub fn export(bench: &ReservationBench) -> Vec<RecordOriginal> {
    let (mut all, mut after) = (Vec::new(), None);
    loop {
        let page = bench.call(&clerk(), ExportRecords { hotel: hotel().id, after, limit: 2 }).unwrap();
        all.extend(page.items);
        after = page.next;
        if after.is_none() {
            return all;
        }
    }
}

pub fn send(bench: &ReservationBench, original: &RecordOriginal) -> Result<u32, Refusal> {
    let imported =
        bench.call(&clerk(), ImportRecords { hotel: hotel().id, originals: vec![original.clone()] });
    check(bench);
    Ok(imported?.created)
}

const fn is_entry(original: &RecordOriginal) -> bool {
    matches!(original.record, TransferredRecord::AccountEntry(_) | TransferredRecord::CashEntry(_))
}

/// Imports all but the entries of accounts, and returns the number of new records.
fn import_until_entries(from: &ReservationBench, to: &ReservationBench) -> u32 {
    let created = export(from).iter().filter(|one| !is_entry(one)).map(|one| send(to, one).unwrap()).sum();
    let (hotel, filter) = (hotel().id, Default::default());
    let list =
        ListInvoices { hotel, before: None, only_open: false, limit: 100, filter, before_updated_at: None };
    let original = |one: InvoiceStatus| {
        let read = from.call(&clerk(), GetInvoice { invoice: one.invoice.content.id }).unwrap();
        InvoiceOriginal { invoice: one.invoice, issued: read.issued, letterhead: Some(read.letterhead) }
    };
    let originals = from.call(&clerk(), list).unwrap().into_iter().rev().map(original).collect();
    to.call(&clerk(), ImportInvoices { hotel, originals }).unwrap();
    created
}

pub fn import(from: &ReservationBench, to: &ReservationBench) -> u32 {
    import_until_entries(from, to)
        + export(from).iter().filter(|one| is_entry(one)).map(|one| send(to, one).unwrap()).sum::<u32>()
}

/// The records without the versions, the times of writing, and the ids that differ between the stores.
fn comparable(bench: &ReservationBench) -> Vec<TransferredRecord> {
    let (never, no_type, no_plan) = (Timestamp(0), RoomTypeId(0), RatePlanId(0));
    let mut records: Vec<_> = export(bench).into_iter().map(|original| original.record).collect();
    for record in &mut records {
        match record {
            TransferredRecord::Books(books) => {
                if let TransferredBooks::Header(header) = &mut **books {
                    header.rooms_before.iter_mut().for_each(|(room_type, _)| *room_type = no_type);
                }
            }
            TransferredRecord::Company(one) => {
                one.updated_at = never;
                one.details.rate_plans.fill(no_plan);
            }
            TransferredRecord::Guest(one) => (one.version, one.updated_at) = (0, never),
            TransferredRecord::Block(one) => {
                one.updated_at = never;
                for rooms in &mut one.details.rooms {
                    (rooms.room_type, rooms.rate_plan) = (no_type, no_plan);
                }
            }
            TransferredRecord::Reservation(moved) => {
                let one = &mut moved.reservation;
                (one.version, one.updated_at) = (0, never);
                for line in &mut one.folio.lines {
                    line.posted_at = never;
                }
                let stays = one.stays.iter_mut().chain(&mut one.cancelled_stays);
                for night in stays.flat_map(|stay| &mut stay.nights) {
                    (night.room_type, night.rate_plan) = (no_type, no_plan);
                    night.block_type = night.block_type.and(Some(no_type));
                }
            }
            TransferredRecord::AccountEntry(moved) => moved.entry.updated_at = never,
            TransferredRecord::CashEntry(_) | TransferredRecord::Sale(_) => {}
        }
    }
    records
}

#[test]
fn an_imported_hotel_is_the_one_that_was_exported() {
    use StayStatus::{Cancelled, Departed, Expected, InHouse, NoShow};
    let Scene { bench: old, company, reservations } = scene();
    let new = successor(&old);
    assert_eq!(import(&old, &new) as usize, export(&old).len());
    assert_eq!(new.effects(), []);
    assert_eq!(comparable(&new), comparable(&old));
    let once = export(&new);
    assert_eq!((import(&old, &new), import(&old, &old), export(&new)), (0, 0, once));

    let party = read(&new, &clerk(), reservations[0]).unwrap();
    let statuses: Vec<_> = party.all_stays().map(|(_, status)| status).collect();
    assert_eq!([0, 1, 2, 3, 11].map(|nth| statuses[nth]), [Departed, InHouse, NoShow, Expected, Cancelled]);
    let money = |bench: &ReservationBench| {
        reservations.map(|id| {
            let found = read(bench, &clerk(), id).unwrap();
            (found.totals_by_payer(), found.deposit_due_on(), found.penalty_at(at("2027-02-01T12:00:00Z")))
        })
    };
    assert_eq!(money(&new), money(&old));
    let books = |bench: &ReservationBench| {
        let period = Nights { from: date("2026-11-01"), to: date("2026-12-31") };
        let statement =
            bench.call(&clerk(), GetStatement { hotel: company.hotel, company: company.id, period });
        let open: Vec<_> = statement.unwrap().entries.iter().map(|one| (one.amount, one.open())).collect();
        let account = account(bench, &company);
        (open, account.ages.balance(), account.uninvoiced_total)
    };
    assert_eq!(books(&new), books(&old));
    // Only the last night is invoiced, and the series goes on.
    let next = invoice(&new, &company).unwrap().invoice.content;
    assert_eq!((next.total, next.sequence), (10_700, 4));

    // The option expires, and the block releases three rooms.
    for (now, rooms) in [("2026-12-26T10:00:00Z", 7), ("2027-01-20T10:00:00Z", 3)] {
        for bench in [&old, &new] {
            bench.advance_secs(at(now).seconds() - bench.now().seconds());
            assert_eq!(taken(bench, described(bench).room_types[0].id, date(WEDDING)), rooms, "{now}");
            check(bench);
        }
    }
    assert_eq!(status(&new, reservations[4]), Status::Expired);
}

#[test]
fn credit_can_be_paid_out_after_an_import() {
    let (old, _) = with_company();
    let in_cash = old.call(&clerk(), booking(&old, None, DAY, 1)).unwrap();
    let (reservation, payment, amount) = (in_cash.id, PaymentId(in_cash.id.0), in_cash.total());
    let (method, by, invoice, payer) = (Some(HotelMethod::Cash), None, None, None);
    old.call(
        &payments(),
        PaymentSucceeded { reservation, payment, amount, method, by, invoice, payer, value_date: None },
    )
    .unwrap();
    cancel(&old, &clerk(), reservation).unwrap();
    let by_card = confirmed(&old, &user("ann"), nights(WEDDING, 1));

    let new = successor(&old);
    import(&old, &new);
    let money = |bench: &ReservationBench| {
        let found = read(bench, &clerk(), reservation).unwrap();
        (found.paid(), found.owed_to_guest(), found.refund().map(|refund| refund.status))
    };
    assert_eq!([&old, &new].map(money), [(10_700, 10_700, Some(RefundStatus::DueAtHotel)); 2]);
    let imported = |command| match command {
        Command::ImportPayment(one) => Some((one.payment.0, one.method, one.refunded, one.owed)),
        _ => None,
    };
    let sent: Vec<_> = new.sent::<Payments>().into_iter().filter_map(imported).collect();
    assert_eq!(sent, [(payment.0, method, 0, 0), (by_card.id.0, None, 0, 0)]);
    report_refunds(&new, &in_cash, payment.0, refunded(10_700));
    assert_eq!(money(&new), (0, 0, Some(RefundStatus::Succeeded)));
    // The other server's bank has the card payment, so staff pays this one out too.
    cancel(&new, &clerk(), by_card.id).unwrap();
    let found = read(&new, &clerk(), by_card.id).unwrap();
    let payout = found.credit_return(Payer::Booker, &found.booker_totals()).by_staff;
    assert_eq!((refunds_ordered(&new), payout), (Vec::new(), by_card.total().amount));
    check(&new);

    let edits: [fn(&mut Reservation); 7] = [
        |one| one.billing.payments.clear(),
        |one| one.billing.payments[0].captured += 1,
        |one| one.billing.payments[0].refunds.failed = i64::MAX,
        |one| one.billing.payments.extend_from_within(..),
        |one| one.billing.payments[0].outcome = PaymentOutcome::Voided,
        |one| one.billing.payments[0].unexplained = i64::MAX,
        |one| one.folio.left_to_staff = -1,
    ];
    let other = successor(&old);
    let is_booking = |one: &RecordOriginal| matches!(one.record, TransferredRecord::Reservation(_));
    let original = export(&old).into_iter().find(is_booking).unwrap();
    for edit in edits {
        let mut changed = original.clone();
        let TransferredRecord::Reservation(moved) = &mut changed.record else { unreachable!() };
        edit(&mut moved.reservation);
        assert_eq!(send(&other, &changed), Err(Refusal::InvalidItem { index: 0, why: RecordChanged }));
    }
}

#[test]
fn a_void_and_a_failed_refund_move_with_the_hotel() {
    let (old, _) = with_company();
    let in_cash = old.call(&clerk(), booking(&old, None, DAY, 1)).unwrap();
    let (reservation, payment, amount) = (in_cash.id, PaymentId(in_cash.id.0), in_cash.total());
    let (method, value_date) = (Some(HotelMethod::Cash), Some(date("2026-10-30")));
    let paid = PaymentSucceeded {
        reservation,
        payment,
        amount,
        method,
        by: None,
        invoice: None,
        payer: None,
        value_date,
    };
    old.call(&payments(), paid).unwrap();
    let reason = "Wrong booking".to_owned();
    old.call(&payments(), PaymentVoided { reservation, payment, by: None, reason, replacement: None })
        .unwrap();
    let by_card = confirmed(&old, &user("ann"), nights(WEDDING, 1));
    let total = by_card.total().amount;
    cancel(&old, &clerk(), by_card.id).unwrap();
    report_refunds(&old, &by_card, by_card.id.0, RefundSums { failed: total, ..RefundSums::default() });

    let new = successor(&old);
    import(&old, &new);
    let [before, after] = [&old, &new].map(|bench| read(bench, &clerk(), reservation).unwrap());
    assert_eq!((after.balance(), after.folio.left_to_staff), (before.balance(), before.folio.left_to_staff));
    assert_eq!(after.billing.payments[0].outcome, PaymentOutcome::Voided);
    let imported = |command| match command {
        Command::ImportPayment(one) => Some((one.value_date, one.void_reason, one.owed)),
        _ => None,
    };
    let sent: Vec<_> = new.sent::<Payments>().into_iter().filter_map(imported).collect();
    assert_eq!(sent, [(value_date, Some("Wrong booking".to_owned()), 0), (None, None, 0)]);
    let found = read(&new, &clerk(), by_card.id).unwrap();
    assert_eq!(found.credit_return(Payer::Booker, &found.booker_totals()).by_staff, total);
}

#[test]
fn a_changed_reservation_is_refused() {
    type Edit = fn(&mut Reservation);
    let Scene { bench: old, reservations, .. } = scene();
    let (new, records) = (successor(&old), export(&old));
    let is_party = |one: &&RecordOriginal| matches!(&one.record, TransferredRecord::Reservation(moved) if moved.reservation.id == reservations[0]);
    let party = records.iter().find(is_party).unwrap();
    let refused = |why| Err(Refusal::InvalidItem { index: 0, why });
    assert_eq!(send(&new, party), refused(RecordOutOfOrder));
    send(&new, records.iter().find(|one| matches!(one.record, TransferredRecord::Company(_))).unwrap())
        .unwrap();
    let table: [(Edit, InvalidField); 11] = [
        (|one| one.stays.clear(), RecordChanged),
        (|one| one.stays[1].nights.clear(), RecordChanged),
        (|one| one.cancelled_stays[0].number = 1, RecordChanged),
        (|one| one.parts.clear(), RecordChanged),
        (|one| one.stays[1].nights[0].price += 1, RecordChanged),
        (|one| one.folio.lines[0].amount = i64::MIN, RecordChanged),
        (|one| one.folio.lines[0].reverses = Some(0), RecordChanged),
        (|one| one.timeline.clear(), RecordChanged),
        (|one| one.stays[1].nights[0].upgrade = Some(RoomTypeId(1)), InvalidField::UnknownRoomType),
        (|one| one.billing.company = Some(CompanyId(1)), RecordOutOfOrder),
        (|one| one.hotel = hotel_in("other", "UTC").id, RecordConflict),
    ];
    for (nth, (edit, why)) in table.into_iter().enumerate() {
        let mut changed = party.clone();
        let TransferredRecord::Reservation(moved) = &mut changed.record else { unreachable!() };
        edit(&mut moved.reservation);
        assert_eq!(send(&new, &changed), refused(why), "{nth}");
    }
    // The records of its guests are missing, so it gets new ones.
    assert_eq!(send(&new, party), Ok(1));
}

#[test]
fn an_account_takes_its_entries_unchanged_and_in_order_and_a_neighbour_cannot_take_it() {
    let Scene { bench: old, company, .. } = scene();
    let (new, records) = (successor(&old), export(&old));
    import_until_entries(&old, &new);
    let entries: Vec<_> = records.iter().filter(|one| is_entry(one)).collect();
    let refused = |why| Err(Refusal::InvalidItem { index: 0, why });
    assert_eq!(send(&new, entries[1]), refused(RecordOutOfOrder));
    let mut shorter = entries[0].clone();
    let TransferredRecord::AccountEntry(moved) = &mut shorter.record else { unreachable!() };
    moved.folio_lines[0].pop();
    assert_eq!(send(&new, &shorter), refused(RecordChanged));

    let is_neighbour = |name: &String| domain::HotelId::of_reference(name).slot() == company.hotel.slot();
    let neighbour =
        hotel_in(&(0..1_000_000).map(|nth| format!("inn-{nth}")).find(is_neighbour).unwrap(), "UTC");
    let hotel = neighbour.id;
    new.call(&administrator(), ImportHotels { hotels: vec![neighbour] }).unwrap();
    let record = TransferredRecord::Company(Box::new(Company { hotel, ..company }));
    let request = ImportRecords { hotel, originals: vec![RecordOriginal { record, names: Vec::new() }] };
    assert_eq!(new.call(&staff(hotel), request).map(|imported| imported.created), refused(RecordConflict));
}

#[test]
fn a_row_of_a_file_goes_to_the_account_of_its_company_unless_it_is_paid() {
    let (bench, company) = with_company();
    let record = |id: &str, paid, company| {
        let source = Source::Import { id: id.into(), name: None };
        let mut one = external(source, ExternalStatus::Confirmed, nights(DAY, 1), 7_000, paid);
        one.details.company = Some(company);
        let request = RecordReservations { hotel: hotel().id, reservations: vec![one] };
        bench.call(&clerk(), request).map(|recorded| read(&bench, &clerk(), recorded[0].reservation).unwrap())
    };
    for (id, paid) in [("1", 0), ("2", 7_000)] {
        let found = record(id, paid, company.id).unwrap();
        assert_eq!((found.billing.commission, found.totals().due), (company.details.commission_percent, 0));
    }
    assert!(record("3", 0, CompanyId(1)).is_err());
    assert_eq!(account(&bench, &company).uninvoiced_total, 7_000);
    check(&bench);
}
