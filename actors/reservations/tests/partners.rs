//! A partner reads only the details that it has sent.

use contracts::reservations::{
    AddNote, Buyer, DetailsChange, GetInvoice, GetRegistrations, Guest, InvoiceAddress, IssueInvoice,
    NewLine, PostLine, Refusal, Register, Registration, UpdateReservation,
};
use domain::Percent;
use protocol::{Personal, Principal};

use crate::common::*;
use crate::markers::registered;
use crate::rooms::clerk;

#[test]
fn a_partner_reads_no_text_that_others_have_entered() {
    let (bench, partner) = (open(), client("cli_agency"));
    let mut booked = confirmed(&bench, &partner, nights("2026-12-24", 2));
    let (reservation, sent) = (booked.id, booked.texts());
    let change = |caller: &Principal, guest, requests: &str| {
        let (guest, requests) = (Some(guest), Some(Some(requests.to_owned())));
        bench
            .call(caller, UpdateReservation { guest, requests, ..UpdateReservation::new(reservation) })
            .unwrap()
    };
    let register = |caller: &Principal| {
        let registration = Registration { people: vec![registered()] };
        bench
            .call(caller, Register { reservation, stay: 1, registration, arrival: None, expect: None })
            .unwrap();
    };
    let entries = |caller: &Principal| bench.call(caller, GetRegistrations { reservation }).unwrap().len();
    register(&partner);
    assert_eq!(entries(&partner), 1);

    let phone = Some("+43 664 1234567".to_owned());
    change(&clerk(), Guest { phone: phone.clone(), ..guest() }, "No nuts");
    let guest_names = vec![(1, Some("Bob".to_owned()))];
    let details = DetailsChange { country: Some(Some("AT".into())), ..DetailsChange::default() };
    let more = UpdateReservation { guest_names, details, ..UpdateReservation::new(reservation) };
    bench.call(&clerk(), more).unwrap();
    bench.call(&clerk(), AddNote { reservation, text: "Snores".into(), expect: None }).unwrap();
    let line = NewLine::Charge { description: "Roses".into(), amount: 900, tax: Percent::default() };
    let stored = bench.call(&clerk(), PostLine::new(reservation, line)).unwrap().reservation;
    let mut registration = Registration { people: vec![registered()] };
    registration.people[0].given_name = "Bob".into();
    bench
        .call(&clerk(), Register { reservation, stay: 1, registration, arrival: None, expect: None })
        .unwrap();

    let mut seen = read(&bench, &partner, reservation).unwrap();
    let mut texts = seen.texts();
    texts.retain(|text| !sent.contains(text));
    assert_eq!((texts, seen.totals().due), (vec!["Incidental".to_owned()], stored.totals().due));
    assert_eq!([&partner, &clerk()].map(entries), [0, 1]);

    // It sends back the guest that it has read, and then reads its own requests.
    let changed = change(&partner, seen.booker.guest, "A cot").booker;
    assert_eq!((changed.guest.phone, changed.requests.as_deref()), (None, Some("A cot")));
    assert_eq!(read(&bench, &clerk(), reservation).unwrap().booker.guest.phone, phone);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_partner_reads_an_invoice_only_if_it_has_named_the_buyer() {
    let partner = client("cli_agency");
    for (author, street, expected) in [
        (partner.clone(), "Kai 1", Ok(())),
        (partner.clone(), "A guess", Err(Refusal::NoSuchInvoice)),
        (clerk(), "Kai 1", Err(Refusal::NoSuchInvoice)),
    ] {
        let mut inn = hotel();
        inn.vat_id = Some("DE123456789".into());
        let bench = open_with(inn);
        let reservation = confirmed(&bench, &partner, nights("2026-12-24", 2)).id;
        let address = InvoiceAddress { name: "Acme".into(), address: street.into(), vat_id: None };
        let details = DetailsChange { invoice: Some(Some(address)), ..DetailsChange::default() };
        bench.call(&author, UpdateReservation { details, ..UpdateReservation::new(reservation) }).unwrap();
        let address = registered().home.unwrap();
        let issue = IssueInvoice {
            reservation,
            buyer: Buyer { name: "Acme".into(), address, vat_id: None, reference: None },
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
        let invoice = bench.call(&clerk(), issue).unwrap().invoice.content.id;
        assert_eq!(bench.call(&partner, GetInvoice { invoice }).map(drop), expected);
    }
}
