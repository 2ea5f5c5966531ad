//! Each personal text of each command gets a marker, and no byte of it is left after the erasure.

use std::collections::BTreeSet;

use contracts::channels::{ChannelBooking, ChannelStay};
use contracts::events::{self, EventObject, Events};
use contracts::payments::RefundStatus;
use contracts::privacy::Retention;
use contracts::reservations::{
    AddGuestNote, AddNote, AddStays, BeyondCredit, BlockDetails, BlockRooms, BlockStatus, BookForGuest,
    BookRoomingList, Buyer, CardSaved, CompanyDetails, CompanyPays, ContactDetails, CreateGuest, DeskPayment,
    DetailsChange, ExplainRefund, ExternalCharge, ExternalStatus, FolioItem, GetBlock, GetOffers, Guest,
    GuestDetails, Hold, IdentityDocument, IdentityDocumentKind, InvoiceAddress, IssueInvoice, NewLine,
    PostLine, PostalAddress, PrepareRefund, PutBlock, RecordReservations, RefundChanged, Register,
    RegisteredPerson, Registration, Reinstate, ReverseLine, ReviewStay, SavedCard, SendMessage, Source,
    UpdateCompany, UpdateGuest, UpdateReservation, WriteOff, WriteOffKind,
};
use contracts::search::{ReviewText, Search};
use domain::{BlockId, GuestId, Money, PaymentId, Percent, RefundId, ReservationId, RoomId, RoomTypeId};
use protocol::{Personal, Principal, Variant, codec};
use reservations::Reservations;

use crate::common::markers::{commands_with_text, has_marker, marked, marked_trees, vacuum};
use crate::common::*;
use crate::erasure::{apply_retention, erase_person};
use crate::external::external;
use crate::rooms::clerk;
use crate::transfer::{import, successor};

const DAY: &str = "2026-12-24";
const EMAIL: &str = "ann@guest.example";

/// The commands with text that the test does not send, and why.
const NOT_SENT: [(&str, &str); 3] = [
    ("its texts are only passed on to payments, which erases them", "StartPayment"),
    (
        "they have only the hotel's own texts, and the ids of callers",
        "AddOutage AddRoomType AddRooms ChangeStay CloseFault Configure DismissChannelBooking ImportHotels InvoiceCompany KeepReply \
         PaymentSucceeded PutHotel ReconcilePayment RecordCash RecordSale ReverseSale RefundChanged \
         ReportFault ReportFeed ReportPortals SetPortal UpdateRoom",
    ),
    (
        "an erasure lists companies and blocks as kept",
        "CreateCompany PutBlock RecordCompanyPayment RecordTransfer ReverseCompanyPayment SettleBookings UpdateCompany \
         WriteOffCompanyItem",
    ),
];

/// Sends commands with markers, and remembers their names.
struct Marking {
    bench: ReservationBench,
    sent: BTreeSet<&'static str>,
}

impl Marking {
    fn send<M>(&mut self, caller: &Principal, command: M) -> M::Reply
    where
        M: Personal + Variant<Contract = contracts::reservations::Reservations>,
    {
        let name = std::any::type_name::<M>().rsplit("::").next().unwrap();
        self.sent.insert(name);
        self.bench.call(caller, marked(command)).unwrap_or_else(|refusal| panic!("{name}: {refusal:?}"))
    }
}

fn text(text: &str) -> Option<String> {
    Some(text.to_owned())
}

pub fn person() -> Guest {
    Guest { name: "Ann".into(), email: Some(EMAIL.into()), phone: text("+48 123456") }
}

fn details() -> GuestDetails {
    let invoice = InvoiceAddress { name: "Acme".into(), address: "Kai 1".into(), vat_id: text("DE987") };
    GuestDetails { language: "de".into(), arrival: None, invoice: Some(invoice), country: text("DE") }
}

fn home() -> PostalAddress {
    PostalAddress {
        street: "Kai 1".into(),
        postcode: "20457".into(),
        city: "Kiel".into(),
        country: "DE".into(),
    }
}

pub fn registered() -> RegisteredPerson {
    let passport = IdentityDocument {
        kind: IdentityDocumentKind::Passport,
        number: "ZS441".into(),
        country: text("DE"),
        issue_place: text("Bonn"),
        support_number: text("BAA58"),
    };
    RegisteredPerson {
        given_name: "Ann".into(),
        family_name: "Nowak".into(),
        born_on: Some(date("1980-05-01")),
        nationality: text("DE"),
        home: Some(home()),
        identity_document: Some(passport),
        second_family_name: text("Ruiz"),
        sex: Some(contracts::reservations::Sex::Female),
        birth_place: text("Bonn"),
    }
}

/// A booking at the desk with every text.
fn at_desk(bench: &ReservationBench) -> BookForGuest {
    BookForGuest {
        guest: person(),
        requests: text("Quiet"),
        reference: text("Voucher"),
        details: details(),
        guest_names: vec![text("Fred")],
        override_reason: text("A regular"),
        room: None,
        ..crate::book_for_guest::booking(bench, RoomId(0), DeskPayment::AtHotel)
    }
}

/// The guest books and pays, and changes the booking.
fn book(marking: &mut Marking) -> ReservationId {
    let (ann, offered) = (user("ann"), quote(&marking.bench, nights(DAY, 2), 1));
    let hold = Hold {
        address: Some(HERE),
        quote: offered.clone(),
        guest: person(),
        requests: text("A cot"),
        reference: text("Trip"),
        details: details(),
        guest_names: vec![text("Bob")],
        has_verified_account: false,
        return_url: text("https://inn.example/back"),
    };
    let held = marking.send(&ann, hold);
    let (reservation, card) =
        (held.id, SavedCard { payment: PaymentId(held.id.0), label: "Visa".into(), fingerprint: None });
    open_payment(&marking.bench, reservation, held.id.0);
    marking.send(&payments(), CardSaved { reservation, card, ends_payment: false });
    pay(&marking.bench, &held, held.id.0);
    let GuestDetails { language, invoice, country, .. } = details();
    let update = UpdateReservation {
        reservation,
        expect: None,
        guest: Some(person()),
        requests: Some(text("Two cots")),
        details: DetailsChange {
            language: Some(language),
            arrival: None,
            invoice: Some(invoice),
            country: Some(country),
        },
        guest_names: vec![(1, text("Carl"))],
    };
    marking.send(&clerk(), update);
    marking.send(
        &clerk(),
        AddStays { reservation, quote: offered, guest_names: vec![text("Dora")], expect: None },
    );
    reservation
}

/// Staff writes about the stay, and invoices it.
fn host(marking: &mut Marking, reservation: ReservationId) {
    marking.send(&clerk(), AddNote { reservation, text: "Left a coat".into(), expect: None });
    let booked = read(&marking.bench, &payments(), reservation).unwrap();
    let payment = crate::entered_payments::enter(&marking.bench, &booked, 100);
    marking.send(&payments(), crate::entered_payments::voided(&booked, payment, None));
    let message = crate::messages::letter(reservation);
    marking.send(&clerk(), SendMessage { to: text("office@guest.example"), ..message });
    let line = NewLine::Charge { description: "Flowers".into(), amount: 1_000, tax: Percent::default() };
    marking.send(&clerk(), PostLine { reference: text("check-1"), ..PostLine::new(reservation, line) });
    correct(marking, reservation);
    let registration = Registration { people: vec![registered()] };
    marking.send(&clerk(), Register { reservation, stay: 1, registration, arrival: None, expect: None });
    let invoice = IssueInvoice {
        reservation,
        buyer: Buyer {
            name: "Acme".into(),
            address: home(),
            vat_id: text("DE987"),
            reference: text("Order"),
        },
        payer: None,
        lines: None,
        paid: None,
        payment_days: None,
        language: None,
        is_test: false,
        letterhead: "{}".into(),
        expect: None,
        as_bill: false,
    };
    marking.send(&clerk(), invoice);
}

/// Staff gives a reason for each kind of correction.
fn correct(marking: &mut Marking, reservation: ReservationId) {
    let (reason, payment) = (|| text("For Ann"), PaymentId(reservation.0));
    let booked = read(&marking.bench, &payments(), reservation).unwrap();
    let amount = |amount| Money::new(amount, booked.currency);
    let kind = WriteOffKind::BadDebt;
    let write_off =
        WriteOff { reservation, amount: amount(100), kind, reason: reason(), payer: None, expect: None };
    let line = marking.send(&clerk(), write_off).number;
    marking.send(&clerk(), ReverseLine { reservation, line, reason: reason(), expect: None });
    let beyond_credit = BeyondCredit::Discount;
    let goodwill = PrepareRefund {
        reservation,
        payment,
        amount: Some(100),
        left: booked.billing.payments[0].captured,
        others: Vec::new(),
        method: None,
        beyond_credit: Some(beyond_credit),
        lines: Vec::new(),
        reason: reason(),
        allows_overdraft: false,
    };
    marking.send(&clerk(), goodwill);
    let in_dashboard = RefundChanged {
        reservation,
        payment,
        refund: RefundId(1),
        amount: amount(100),
        status: RefundStatus::Succeeded,
        sums: refunded(100),
        paid_out: Vec::new(),
        by: None,
        is_at_bank: true,
    };
    marking.bench.call(&payments(), in_dashboard).unwrap();
    marking.send(
        &clerk(),
        ExplainRefund { reservation, payment, beyond_credit, reason: reason(), expect: None },
    );
}

/// Staff makes a second record, and books for it.
fn book_at_desk(marking: &mut Marking) -> GuestId {
    let contact = |name: &str| ContactDetails {
        name: name.into(),
        email: text("eve@guest.example"),
        phone: text("+48 654321"),
        address: text("Kai 2"),
        postcode: text("20457"),
        city: text("Kiel"),
        country: text("DE"),
        language: text("de"),
    };
    let hotel = hotel().id;
    let guest = marking.send(&clerk(), CreateGuest { hotel, details: contact("Eve") }).id;
    marking.send(&clerk(), UpdateGuest { hotel, guest, details: contact("Eva"), expect: None });
    marking.send(&clerk(), AddGuestNote { hotel, guest, text: "Likes room 2".into(), expect: None });
    let booking = BookForGuest {
        guest: Guest { email: Some("eve@work.example".into()), ..person() },
        guest_id: Some(guest),
        ..at_desk(&marking.bench)
    };
    let reservation = marking.send(&clerk(), booking).id;
    cancel(&marking.bench, &clerk(), reservation).unwrap();
    marking.send(&clerk(), Reinstate { reservation, reason: text("Eve comes after all"), expect: None });
    guest
}

/// A group whose name and organiser have the marker sends a rooming list.
fn book_group(marking: &mut Marking) -> BlockId {
    let (hotel, rate_plan, stay) =
        (hotel().id, hotel().room_types[0].rate_plans[0].id, nights("2026-12-28", 1));
    let (room_type, check_in, check_out) = (RoomTypeId(0), stay.check_in(), stay.check_out());
    let details = BlockDetails {
        name: "Wedding Quaxley".into(),
        status: BlockStatus::Definite,
        cut_off: date(DAY),
        company: None,
        company_pays: Some(CompanyPays::Room),
        guest_rooms_max: 3,
        is_link_closed: false,
        rooms: vec![BlockRooms { rate_plan, room_type, check_in, check_out, count: 1, amount: None }],
    };
    let new_company = Some(organiser("Ann Quaxley"));
    let put = PutBlock { hotel, block: None, expect: None, details, new_company };
    let block = marking.bench.call(&clerk(), put).unwrap().id;
    let request = GetOffers { block: Some(block), ..GetOffers::new(hotel, stay, 2, 1) };
    let quote = marking.bench.call(&clerk(), request).unwrap().offers.remove(0).quote;
    let bookings = vec![BookForGuest { quote, ..at_desk(&marking.bench) }];
    marking.send(&clerk(), BookRoomingList { hotel, block, bookings });
    block
}

fn organiser(name: &str) -> CompanyDetails {
    let (name, address) = (name.to_owned(), name.to_owned());
    CompanyDetails { name, address, rate_plans: Vec::new(), code: None, ..crate::companies::details() }
}

/// A row of a file, and a portal's booking.
fn record_external(marking: &mut Marking) {
    let portal = Source::Channel { name: "portal".into(), id: "B2".into(), revision: 1, commission: 0 };
    let booking = |(source, day): (Source, &str)| {
        let mut one = external(source, ExternalStatus::Confirmed, nights(day, 1), 7_000, 0);
        let item = FolioItem::Incidental { name: "Cake".into(), quantity: 1, extra: None };
        let charge = ExternalCharge { date: date(day), item, amount: 500, taxes: Vec::new() };
        one.guest = person();
        one.stays[0].guest_name = text("Gus");
        one.details.requests = text("A cot");
        one.details.charges = Some(vec![charge]);
        one
    };
    let sources = [(Source::Import { id: "A1".into(), name: None }, DAY), (portal, "2026-12-28")];
    let reservations = sources.map(booking).to_vec();
    marking.send(&clerk(), RecordReservations { hotel: hotel().id, reservations });
    let stay = ChannelStay { guest_name: text("Gus"), ..portal::room(nights("2026-12-30", 1), 7_000) };
    let booking = ChannelBooking {
        guest: person(),
        country: text("PL"),
        requests: text("A cot"),
        ..portal::booking(1, [stay])
    };
    marking.send(&Principal::service("channels"), portal::request(booking));
}

/// Erases the two guests, renames the block and its organiser, and lets the period of documents pass.
fn erase_all(bench: &ReservationBench, record: GuestId, block: BlockId) {
    // The review is for `search`, and the subject of a payment for `payments`. Each erases its own copy.
    bench.sent::<Search>();
    bench.sent::<contracts::payments::Payments>();
    assert!(marked_trees(bench).len() > 6);
    erase_person(bench, Some("ann-Quaxley@guest.example"), None);
    erase_person(bench, None, Some(record));
    // Of the service's own trees, those that an erasure lists as kept: the invoice and its files, the organiser and the block.
    assert_eq!(marked_trees(bench).split_off(&32), BTreeSet::from([58, 62, 140, 155]));
    let hotel = hotel().id;
    let details = BlockDetails {
        name: "Wedding".into(),
        ..bench.call(&clerk(), GetBlock { hotel, block }).unwrap().details
    };
    let company = details.company.unwrap();
    bench
        .call(&clerk(), UpdateCompany { hotel, company, details: organiser("Couple"), expect: None })
        .unwrap();
    let renamed = PutBlock { hotel, block: Some(block), expect: None, details, new_company: None };
    bench.call(&clerk(), renamed).unwrap();
    bench.set_now(at("2038-01-02T12:00:00Z"));
    assert_eq!(apply_retention(bench, Retention::default()), (1, 0));

    // The feed keeps the references for 30 days, which an erasure lists too.
    for mut command in bench.sent::<Events>() {
        if let events::Command::Publish(published) = &mut command {
            for change in &mut published.changes {
                if let EventObject::Reservation(reservation) = &mut change.object {
                    reservation.reference = None;
                }
            }
        }
        assert!(!has_marker(&codec::encode(&command)), "{command:?}");
    }
    vacuum(bench, Reservations::new(links()));
    assert_eq!(marked_trees(bench), BTreeSet::new());
}

#[test]
fn no_personal_text_of_any_command_outlasts_an_erasure_and_the_period_of_documents() {
    let mut inn = hotel();
    (inn.vat_id, inn.guest_register) = (text("DE123456789"), crate::register::all_details());
    let mut marking = Marking { bench: open_with(inn), sent: BTreeSet::new() };
    let reservation = book(&mut marking);
    host(&mut marking, reservation);
    let record = book_at_desk(&mut marking);
    let block = book_group(&mut marking);
    record_external(&mut marking);
    marking.send(&user("ann"), crate::enquiries::enquiry(EMAIL));
    marking.bench.set_now(at("2027-01-10T12:00:00Z"));
    let content = ReviewText { rating: 9, title: "Calm".into(), text: "Very".into(), author: "Ann".into() };
    marking.send(&user("ann"), ReviewStay { reservation, content, expect: None });
    let Marking { bench, mut sent } = marking;
    // The export has all the markers.
    let imported = successor(&bench);
    import(&bench, &imported);
    sent.extend(["ImportInvoices", "ImportRecords"]);

    let mut unknown = commands_with_text("reservations");
    assert!(unknown.len() > sent.len());
    let is_declared =
        |name: &str| NOT_SENT.iter().any(|(_, names)| names.split_whitespace().any(|own| own == name));
    unknown.retain(|name| !sent.contains(name.as_str()) && !is_declared(name));
    assert!(
        unknown.is_empty(),
        "derive `Personal` for {unknown:?} and send them here, or add them to `NOT_SENT`"
    );
    erase_all(&bench, record, block);
    erase_all(&imported, record, block);
}
