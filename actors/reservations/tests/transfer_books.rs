//! An export carries facts: the books, the folios and the terms of a hotel are the same after its import, whatever its settings are by then.

use contracts::payments::HotelMethod;
use contracts::reservations::InvalidField::{BooksInUse, BooksOutOfDate, RecordChanged, RecordOutOfOrder};
use contracts::reservations::{
    BookForGuest, CheckIn, CheckOut, Company, CompanyDetails, CreateCompany, DaySeal, ExtraChoice,
    GetBalances, GetJournal, GetOffers, GetReport, InvalidField, InvoiceCompany, JournalRow, LedgerAccount,
    ListClosedDays, Measure, NewLine, Nights, Origin, PaymentSucceeded, PostLine, RecordCompanyPayment,
    RecordOriginal, Refusal, Reservation, Status, Subject, TransferredBooks, TransferredRecord, WriteOff,
    WriteOffKind,
};
use domain::{Cancellation, Date, ExtraId, Money, PaymentId, Percent, ReservationId, StayDates};
use proptest::prelude::*;
use serde_json::json;

use crate::change_stay::{change, check};
use crate::common::*;
use crate::companies::{booking, details};
use crate::invoices::to_company;
use crate::price_rules::{line, of_line, quotes};
use crate::rooms::clerk;
use crate::transfer::{export, import, send, successor};

const FIRST: &str = "2026-11-29";

#[derive(Debug, Clone, Copy)]
enum Step {
    /// With parking.
    Book {
        in_days: i32,
        nights: i32,
        for_company: bool,
    },
    /// Of the booking with this index, counted round.
    Act(usize, Action),
    /// The guests who are due arrive, and the day ends.
    Night,
    InvoiceCompany,
    CompanyPays,
    Set(Setting),
}

#[derive(Debug, Clone, Copy)]
enum Action {
    Pay(Option<HotelMethod>),
    Extend,
    Leave,
    Cancel,
    Minibar,
    Discount,
    WriteOff,
    Invoice,
}

#[derive(Debug, Clone, Copy)]
enum Setting {
    Vat,
    NonRefundable,
    MoreRooms,
    Rename,
}

/// A hotel and its past. Steps that it refuses are left out.
struct Inn {
    bench: ReservationBench,
    company: Company,
    today: Date,
    bookings: Vec<ReservationId>,
    payments: Vec<(PaymentId, ReservationId)>,
}

impl Inn {
    fn after(is_vat_included: bool, steps: &[Step]) -> Self {
        let mut hotel = line(json!([{"name": "Flexible", "amount": 9_999}]));
        hotel["vat_id"] = json!("DE123456789");
        hotel["room_types"][0]["rooms"] = json!(40);
        hotel["taxes"] = json!([{"name": "VAT", "percent": 7, "included": is_vat_included}]);
        hotel["extras"] = json!([
            {"name": "Parking", "amount": 1_005, "per": "night", "tax": {"name": "Parking VAT", "percent": 19}},
        ]);
        let hotel = of_line(&hotel);
        let details = CompanyDetails { rate_plans: Vec::new(), code: None, ..details() };
        let (request, bench) = (CreateCompany { hotel: hotel.id, details }, open_with(hotel));
        bench.set_now(at(&format!("{FIRST}T15:00:00Z")));
        let company = bench.call(&clerk(), request).unwrap();
        let mut inn = Self { bench, company, today: date(FIRST), bookings: Vec::new(), payments: Vec::new() };
        for step in steps {
            inn.take(*step);
            for (payment, total, _) in refunds_ordered(&inn.bench) {
                let (_, id) = inn.payments.iter().find(|(id, _)| id.0 == payment).unwrap();
                report_refunds(&inn.bench, &found(&inn.bench, *id), payment, refunded(total));
            }
        }
        check(&inn.bench);
        inn
    }

    fn take(&mut self, step: Step) {
        let (bench, hotel, company) = (&self.bench, self.company.hotel, self.company.id);
        match step {
            Step::Book { in_days, nights, for_company } => {
                let from = self.today.plus_days(in_days);
                let parking = ExtraChoice { extra: ExtraId::of_name(hotel, "Parking"), quantity: None };
                let stay = StayDates::new(from, from.plus_days(nights)).unwrap();
                let request = GetOffers { extras: Some(vec![parking]), ..GetOffers::new(hotel, stay, 2, 1) };
                let quote = quotes(bench, &clerk(), request).unwrap().remove(0);
                let request =
                    BookForGuest { quote, ..booking(bench, for_company.then_some(company), "2027-03-01", 1) };
                self.bookings.push(bench.call(&clerk(), request).unwrap().id);
            }
            Step::Act(index, action) => {
                if let Some(index) = index.checked_rem(self.bookings.len()) {
                    let booked = found(bench, self.bookings[index]);
                    self.act(&booked, action);
                }
            }
            Step::Night => {
                for id in &self.bookings {
                    let _ = bench.call(&clerk(), CheckIn::all(*id));
                }
                pass_days(bench, 1);
                self.today = self.today.plus_days(1);
            }
            Step::InvoiceCompany => {
                let (until, letterhead) = (date("2027-12-31"), "{}".to_owned());
                let request =
                    InvoiceCompany { hotel, company, until, reservation: None, is_test: false, letterhead };
                let _ = bench.call(&clerk(), request);
            }
            Step::CompanyPays => {
                let (amount, method, invoices) = (5_000, HotelMethod::BankTransfer, Vec::new());
                let request = RecordCompanyPayment {
                    hotel,
                    company,
                    amount,
                    method,
                    reference: None,
                    value_date: None,
                    refuses_excess: false,
                    invoices,
                };
                let _ = bench.call(&clerk(), request);
            }
            Step::Set(setting) => {
                change_hotel(bench, |hotel| match setting {
                    Setting::Vat => hotel.taxes[0].rate = Percent::from_basis_points(1_900),
                    Setting::NonRefundable => {
                        hotel.room_types[0].rate_plans[0].cancellation = Cancellation::new(None, 100);
                    }
                    Setting::MoreRooms => hotel.room_types[0].rooms += 5,
                    Setting::Rename => hotel.room_types[0].name.push('s'),
                })
                .unwrap();
            }
        }
    }

    fn act(&mut self, booked: &Reservation, action: Action) {
        let (bench, reservation) = (&self.bench, booked.id);
        let post = |line| drop(bench.call(&clerk(), PostLine::new(reservation, line)));
        match action {
            Action::Pay(method) => {
                let due = booked.booker_totals().due;
                if due > 0 {
                    let payment = PaymentId(reservation.0 ^ ((self.payments.len() as u128 + 1) << 40));
                    let (amount, by, invoice, payer) = (Money::new(due, booked.currency), None, None, None);
                    let paid = PaymentSucceeded {
                        reservation,
                        payment,
                        amount,
                        method,
                        by,
                        invoice,
                        payer,
                        value_date: None,
                    };
                    bench.call(&payments(), paid).unwrap();
                    self.payments.push((payment, reservation));
                }
            }
            Action::Extend => {
                let dates = booked.dates();
                let longer = StayDates::new(dates.check_in(), dates.check_out().plus_days(1)).unwrap();
                let _ = change(bench, &clerk(), booked, longer, 1);
            }
            Action::Leave => drop(bench.call(&clerk(), CheckOut::all(reservation))),
            Action::Cancel => drop(cancel(bench, &clerk(), reservation)),
            Action::Minibar => {
                let tax = Percent::from_basis_points(1_900);
                post(NewLine::Charge { description: "Minibar".into(), amount: 450, tax });
            }
            Action::Discount => post(NewLine::discount(1_001, &[])),
            Action::WriteOff => {
                let (amount, kind) = (Money::new(300, booked.currency), WriteOffKind::BadDebt);
                let reason = Some("Disputed".to_owned());
                let _ = bench.call(
                    &clerk(),
                    WriteOff { reservation, amount, kind, reason, payer: None, expect: None },
                );
            }
            Action::Invoice => drop(bench.call(&clerk(), to_company(booked, None))),
        }
    }

    fn assert_equal(&self, new: &ReservationBench) {
        let (old, hotel, days) = (&self.bench, self.company.hotel, days());
        for id in &self.bookings {
            let facts = |bench: &ReservationBench| {
                let one = found(bench, *id);
                let fees = [0, 2, 9].map(|days| one.penalty_at(old.now().plus_secs(days * 86_400)));
                (one.totals_by_payer(), fees, one.folio, one.parts)
            };
            assert_eq!(facts(new), facts(old));
        }
        assert_eq!(seals(new), seals(old));
        let journal = GetJournal { hotel, days, with_open_day: true, after: None, limit: 5_000 };
        assert_eq!(new.call(&clerk(), journal.clone()).unwrap(), old.call(&clerk(), journal).unwrap());
        let report = GetReport { hotel, nights: days };
        assert_eq!(new.call(&clerk(), report.clone()).unwrap(), old.call(&clerk(), report).unwrap());
        for date in [self.today.plus_days(-1), self.today] {
            let request =
                GetBalances { hotel, date, ledger: Some(LedgerAccount::Deposits), after: None, limit: 100 };
            assert_eq!(new.call(&clerk(), request.clone()).unwrap(), old.call(&clerk(), request).unwrap());
        }
        check(new);
    }
}

fn found(bench: &ReservationBench, id: ReservationId) -> Reservation {
    read(bench, &clerk(), id).unwrap()
}

fn days() -> Nights {
    Nights { from: date("2026-11-27"), to: date("2027-01-10") }
}

fn seals(bench: &ReservationBench) -> Vec<DaySeal> {
    bench.call(&clerk(), ListClosedDays { hotel: hotel().id, days: days() }).unwrap().items
}

fn pass_days(bench: &ReservationBench, days: u32) {
    for _ in 0..days {
        bench.advance_secs(86_400);
    }
}

/// A stay of five nights that has had two. Its export begins with the header, and has rows and a seal for each of them.
fn running_stay() -> Inn {
    let book = Step::Book { in_days: 0, nights: 5, for_company: false };
    Inn::after(true, &[book, Step::Act(0, Action::Pay(None)), Step::Night, Step::Night])
}

fn refused(why: InvalidField) -> Result<u32, Refusal> {
    Err(Refusal::InvalidItem { index: 0, why })
}

fn step() -> impl Strategy<Value = Step> {
    use Action::{Cancel, Discount, Extend, Invoice, Leave, Minibar, Pay, WriteOff};
    let actions = vec![
        Pay(None),
        Pay(Some(HotelMethod::Cash)),
        Extend,
        Leave,
        Cancel,
        Minibar,
        Discount,
        WriteOff,
        Invoice,
    ];
    let settings = vec![Setting::Vat, Setting::NonRefundable, Setting::MoreRooms, Setting::Rename];
    let book = |(in_days, nights, for_company)| Step::Book { in_days, nights, for_company };
    prop_oneof![
        4 => (0..4_i32, 1..5_i32, prop::bool::weighted(0.3)).prop_map(book),
        10 => (0..8_usize, prop::sample::select(actions)).prop_map(|(index, action)| Step::Act(index, action)),
        4 => Just(Step::Night),
        1 => Just(Step::InvoiceCompany),
        1 => Just(Step::CompanyPays),
        2 => prop::sample::select(settings).prop_map(Step::Set),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn any_past_is_the_same_after_an_import(
        is_vat_included in any::<bool>(),
        steps in prop::collection::vec(step(), 5..30),
    ) {
        let inn = Inn::after(is_vat_included, &steps);
        let new = successor(&inn.bench);
        // The two stores would make the same ids.
        new.advance_secs(1);
        import(&inn.bench, &new);
        inn.assert_equal(&new);
    }
}

#[test]
fn an_early_departure_with_parking_and_a_flexible_booking_keep_their_taxes_terms_and_pick_up() {
    let book = |in_days| Step::Book { in_days, nights: 3, for_company: false };
    let (vat, plan) = (Step::Set(Setting::Vat), Step::Set(Setting::NonRefundable));
    let mut steps = vec![book(0), book(20), Step::Night, Step::Act(0, Action::Leave), vat, plan];
    steps.extend([Step::Night; 8]);
    let inn = Inn::after(true, &steps);
    let new = successor(&inn.bench);
    import(&inn.bench, &new);
    inn.assert_equal(&new);
    let (left, flexible) = (found(&new, inn.bookings[0]), found(&new, inn.bookings[1]));
    assert_eq!((left.status(), flexible.penalty_at(new.now())), (Status::CheckedOut, 0));
    assert_eq!(left.folio.lines[0].taxes[0].rate, Some(Percent::from_basis_points(700)));
    assert_eq!((seals(&new).len(), import(&inn.bench, &new)), (9, 0));
}

#[test]
fn the_days_since_the_export_close_after_the_import_with_their_nights() {
    let old = running_stay().bench;
    let new = successor(&old);
    pass_days(&new, 2);
    import(&old, &new);
    assert_eq!(seals(&new).len(), 2);
    pass_days(&old, 3);
    pass_days(&new, 1);
    // The hashes of later days cover this server's ids of the room types.
    assert_eq!((seals(&new).len(), &seals(&new)[..2]), (5, &seals(&old)[..2]));
    let (hotel, days) = (hotel().id, days());
    let journal = GetJournal { hotel, days, with_open_day: true, after: None, limit: 5_000 };
    assert_eq!(new.call(&clerk(), journal.clone()).unwrap(), old.call(&clerk(), journal).unwrap());
    let report = GetReport { hotel, nights: days };
    assert_eq!(new.call(&clerk(), report.clone()).unwrap(), old.call(&clerk(), report).unwrap());
    check(&new);
}

#[test]
fn an_interrupted_import_goes_on_or_begins_again_after_the_end_of_the_day() {
    let inn = running_stay();
    let (records, new) = (export(&inn.bench), successor(&inn.bench));
    let begin = |bench: &ReservationBench| [0, 1].map(|nth| send(bench, &records[nth]).unwrap());
    assert_eq!((begin(&new), begin(&new)), ([1, 1], [0, 0]));
    assert_eq!(send(&new, records.last().unwrap()), refused(RecordOutOfOrder));
    import(&inn.bench, &new);
    inn.assert_equal(&new);

    let late = successor(&inn.bench);
    begin(&late);
    pass_days(&late, 1);
    late.advance_secs(1);
    assert!(seals(&late).is_empty());
    import(&inn.bench, &late);
    assert_eq!(seals(&late), seals(&inn.bench));
}

#[test]
fn books_are_refused_by_a_hotel_with_postings_and_far_from_their_time() {
    let old = running_stay().bench;
    let records = export(&old);
    for days in [-2, 367] {
        let new = successor(&old);
        let mut header = records[0].clone();
        let TransferredBooks::Header(changed) = part(&mut header) else { unreachable!() };
        (changed.first_day, changed.open_day) =
            (changed.first_day.plus_days(-days), changed.open_day.plus_days(-days));
        assert_eq!(send(&new, &header), refused(BooksOutOfDate), "{days}");
    }
    let used = successor(&old);
    // The two stores would make the same ids.
    used.advance_secs(60);
    let mut request = booking(&used, None, "2027-03-01", 1);
    request.guest.email = Some("other@example.org".into());
    used.call(&clerk(), request).unwrap();
    for record in &records {
        let is_of_books = matches!(record.record, TransferredRecord::Books(_));
        assert_eq!(send(&used, record), if is_of_books { refused(BooksInUse) } else { Ok(1) });
    }
    let journal =
        GetJournal { hotel: hotel().id, days: days(), with_open_day: true, after: None, limit: 100 };
    assert!(
        used.call(&clerk(), journal).unwrap().items.iter().any(|entry| entry.subject == Subject::Opening)
    );
}

fn part(original: &mut RecordOriginal) -> &mut TransferredBooks {
    let TransferredRecord::Books(part) = &mut original.record else { unreachable!() };
    part
}

#[test]
fn changed_books_are_refused() {
    const CASH: Measure =
        Measure::Posting { subject: Subject::Charges, account: LedgerAccount::Cash, rate: None };
    let old = running_stay().bench;
    let (records, new) = (export(&old), successor(&old));
    assert_eq!(send(&new, &records[1]), refused(RecordOutOfOrder));
    send(&new, &records[0]).unwrap();
    assert_eq!(send(&new, &records[3]), refused(RecordOutOfOrder));
    assert_eq!(send(&new, &records[2]), refused(RecordChanged), "a day without its rows");
    let edits: [fn(&mut Vec<JournalRow>); 8] = [
        |rows| rows[0].figures.add(CASH, 1),
        |rows| rows[0].opening.add(CASH, 1),
        |rows| rows[0].figures.add(Measure::PickUp { day: Date(1) }, 1),
        |rows| rows[0].figures.add(Measure::Account { account: LedgerAccount::Cash, rate: None }, 1),
        |rows| rows[0].figures.add(Measure::Commission { source: "x".repeat(301) }, 1),
        |rows| rows[0].figures.add(Measure::Commission { source: "x".into() }, i64::MIN),
        |rows| rows[0].origin = Origin::Reservation(ReservationId(!rows[0].origin.key().0)),
        |rows| rows.extend_from_within(..),
    ];
    for (nth, edit) in edits.into_iter().enumerate() {
        let mut changed = records[1].clone();
        let TransferredBooks::Rows(_, rows) = part(&mut changed) else { unreachable!() };
        edit(rows);
        assert_eq!(send(&new, &changed), refused(RecordChanged), "{nth}");
    }
    send(&new, &records[1]).unwrap();
    let mut changed = records[2].clone();
    let TransferredBooks::Day(day) = part(&mut changed) else { unreachable!() };
    day.figures.add(Measure::RoomsAvailable { room_type: hotel().room_types[0].id }, 1);
    assert_eq!((send(&new, &changed), send(&new, &records[2])), (refused(RecordChanged), Ok(1)));
}
