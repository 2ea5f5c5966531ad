//! Each personal text of each command gets a marker, and no byte of it is left after the erasure.

use std::collections::{BTreeMap, BTreeSet};

use contracts::privacy::Retention;
use contracts::reservations::{
    AddGuestNote, AddNote, AddStays, BookForGuest, Buyer, CardSaved, ContactDetails, CreateGuest,
    DeskPayment, DetailsChange, Guest, GuestDetails, Hold, IdentityDocument, IdentityDocumentKind,
    InvoiceAddress, IssueInvoice, Modify, NewLine, PostLine, PostalAddress, Register, RegisteredPerson,
    Registration, ReviewStay, SavedCard, UpdateGuest,
};
use contracts::search::{ReviewText, Search};
use domain::{GuestId, PaymentId, Percent, ReservationId, RoomId};
use group::engine::{Engine, Entry, LogEntry, Stamp};
use protocol::{Personal, Principal, Variant, Walk, codec};
use reservations::Reservations;

use crate::common::*;
use crate::erasure::{apply_retention, erase_person};
use crate::rooms::clerk;

const DAY: &str = "2026-12-24";
const EMAIL: &str = "ann@guest.example";

/// The commands with text that the test does not send, and why.
const NOT_SENT: [(&str, &str); 4] = [
    (
        "they have only the hotel's own texts, and the ids of callers",
        "AddFeed AddOutage AddRoomType AddRooms ChangeStay Configure EndAdmission ImportHotels InvoiceCompany KeepReply \
         PaymentSucceeded PutHotel UpdateRoom",
    ),
    (
        "an erasure lists companies and blocks as kept",
        "CreateCompany PutBlock RecordCompanyPayment UpdateCompany",
    ),
    ("it consists of `BookForGuest`", "BookRoomingList"),
    (
        "they store the same records as the commands that are sent",
        "ImportInvoices ImportRecords RecordReservations",
    ),
];

/// Sends commands with markers, and remembers their names.
struct Marking {
    bench: ReservationBench,
    sent: BTreeSet<&'static str>,
}

impl Marking {
    fn send<M>(&mut self, caller: &Principal, mut command: M) -> M::Reply
    where
        M: Personal + Variant<Contract = contracts::reservations::Reservations>,
    {
        let name = std::any::type_name::<M>().rsplit("::").next().unwrap();
        command.walk(&mut Walk::Visit(&mut |text: &mut String| match text.len() {
            0 => panic!("{name}: the test leaves a personal text empty"),
            // The code of a country or a language.
            2 => {}
            _ => text.insert_str(text.find('@').unwrap_or(text.len()), "-Quaxley"),
        }));
        self.sent.insert(name);
        self.bench.call(caller, command).unwrap_or_else(|refusal| panic!("{name}: {refusal:?}"))
    }
}

fn text(text: &str) -> Option<String> {
    Some(text.to_owned())
}

fn person() -> Guest {
    Guest { name: "Ann".into(), email: EMAIL.into(), phone: text("+48 123456") }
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

/// The guest books and pays, and changes the booking.
fn book(marking: &mut Marking) -> ReservationId {
    let (ann, offered) = (user("ann"), quote(&marking.bench, nights(DAY, 2), 1));
    let hold = Hold {
        admission: admit(&marking.bench, &ann, &offered, HERE).unwrap(),
        quote: offered.clone(),
        guest: person(),
        requests: text("A cot"),
        reference: None,
        details: details(),
        guest_names: vec![text("Bob")],
        has_verified_account: false,
        return_url: text("https://inn.example/back"),
    };
    let held = marking.send(&ann, hold);
    let (reservation, card) =
        (held.id, SavedCard { payment: PaymentId(1), label: "Visa".into(), fingerprint: None });
    open_payment(&marking.bench, reservation, 1);
    marking.send(&payments(), CardSaved { reservation, card, ends_payment: false });
    pay(&marking.bench, &held, 1);
    let GuestDetails { language, invoice, country, .. } = details();
    let modify = Modify {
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
    marking.send(&clerk(), modify);
    marking.send(
        &clerk(),
        AddStays { reservation, quote: offered, guest_names: vec![text("Dora")], expect: None },
    );
    reservation
}

/// Staff writes about the stay, and invoices it.
fn host(marking: &mut Marking, reservation: ReservationId) {
    marking.send(&clerk(), AddNote { reservation, text: "Left a coat".into(), expect: None });
    let line = NewLine::Charge { description: "Flowers".into(), amount: 1_000, tax: Percent::default() };
    marking.send(&clerk(), PostLine { reference: text("check-1"), ..PostLine::new(reservation, line) });
    let passport = IdentityDocument {
        kind: IdentityDocumentKind::Passport,
        number: "ZS441".into(),
        country: text("DE"),
    };
    let people = vec![RegisteredPerson {
        given_name: "Ann".into(),
        family_name: "Nowak".into(),
        born_on: Some(date("1980-05-01")),
        nationality: text("DE"),
        home: Some(home()),
        identity_document: Some(passport),
    }];
    let registration = Registration { people };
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
    };
    marking.send(&clerk(), invoice);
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
        guest: Guest { email: "eve@work.example".into(), ..person() },
        guest_id: Some(guest),
        requests: text("Quiet"),
        details: details(),
        guest_names: vec![text("Fred")],
        override_reason: text("A regular"),
        room: None,
        ..crate::book_for_guest::booking(&marking.bench, RoomId(0), DeskPayment::AtHotel)
    };
    marking.send(&clerk(), booking);
    guest
}

/// The numbers of the trees in which a key or a value has the marker. Search words are in lower case.
fn marked_trees(bench: &ReservationBench) -> BTreeSet<u8> {
    let has_marker = |bytes: &[u8]| bytes.windows(6).any(|window| window == b"uaxley");
    bench
        .rows()
        .iter()
        .filter(|(key, value)| has_marker(key) || has_marker(value))
        .map(|(key, _)| key[0])
        .collect()
}

/// The commands in which a `String` can occur, from the golden list of all definitions.
fn commands_with_text() -> Vec<String> {
    let golden = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/goldens/contracts.txt");
    let listed = std::fs::read_to_string(golden).unwrap();
    let (mut types, mut name) = (BTreeMap::<&str, Vec<&str>>::new(), "");
    for line in listed.lines() {
        match line.strip_prefix("    ") {
            Some(member) => types.entry(name).or_default().push(member),
            None => name = line,
        }
    }
    let definition = |name: &str| {
        let namesake =
            || types.iter().find(|(path, _)| path.rsplit("::").next() == Some(name)).map(|(_, own)| own);
        types.get(format!("reservations::{name}").as_str()).or_else(namesake).cloned().unwrap_or_default()
    };
    let has_text = |command: &&str| {
        let (mut open, mut seen) = (vec![command.to_string()], BTreeSet::new());
        while let Some(name) = open.pop() {
            let members = if seen.insert(name.clone()) { definition(&name) } else { Vec::new() };
            let kinds = members.into_iter().filter_map(|member| Some(member.split_once(": ")?.1));
            open.extend(kinds.flat_map(str::split_whitespace).map(str::to_owned));
        }
        seen.contains("String")
    };
    definition("Command").into_iter().filter(has_text).map(str::to_owned).collect()
}

#[test]
fn no_personal_text_of_any_command_outlasts_an_erasure_and_the_period_of_documents() {
    let mut inn = hotel();
    (inn.vat_id, inn.guest_register.asks_document) = (text("DE123456789"), true);
    let mut marking = Marking { bench: open_with(inn), sent: BTreeSet::new() };
    let reservation = book(&mut marking);
    host(&mut marking, reservation);
    let record = book_at_desk(&mut marking);
    marking.bench.set_now(at("2027-01-10T12:00:00Z"));
    let content = ReviewText { rating: 9, title: "Calm".into(), text: "Very".into(), author: "Ann".into() };
    marking.send(&user("ann"), ReviewStay { reservation, content, expect: None });
    let Marking { bench, sent } = marking;
    // The review is for `search`, and the subject of a payment for `payments`. Each erases its own copy.
    bench.sent::<Search>();
    bench.sent::<contracts::payments::Payments>();

    let mut unknown = commands_with_text();
    assert!(unknown.len() > sent.len());
    let is_declared =
        |name: &str| NOT_SENT.iter().any(|(_, names)| names.split_whitespace().any(|own| own == name));
    unknown.retain(|name| !sent.contains(name.as_str()) && !is_declared(name));
    assert!(
        unknown.is_empty(),
        "derive `Personal` for {unknown:?} and send them here, or add them to `NOT_SENT`"
    );

    assert!(marked_trees(&bench).len() > 4);
    erase_person(&bench, Some("ann-Quaxley@guest.example"), None);
    erase_person(&bench, None, Some(record));
    // Of the service's own trees: the buyer of the receipts in its reservation, and the invoice.
    assert_eq!(marked_trees(&bench).split_off(&32), BTreeSet::from([35, 58]));
    bench.set_now(at("2038-01-02T12:00:00Z"));
    assert_eq!(apply_retention(&bench, Retention::default()), (1, 0));

    let engine = Engine::open(Reservations::new(links()), bench.memory(), Box::new(|_| {})).unwrap();
    let payload = codec::encode(&Entry::<()>::Vacuum { stamp: Stamp { now: bench.now(), entropy: 1 } });
    // One for each tree of stored replies.
    engine.apply(&[LogEntry { index: 1_000, payload: &payload, awaited: false }; 2], Vec::new()).unwrap();
    assert_eq!(marked_trees(&bench), BTreeSet::new());
}
