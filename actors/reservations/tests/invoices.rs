//! Invoices, credit notes, and the split of a bill.

use contracts::payments::HotelMethod;
use contracts::privacy::Retention;
use contracts::reservations::{
    BookForGuest, Buyer, Collection, DeskPayment, EraseGuest, ErasureCause, GetInvoice, GetJournal,
    InvalidField, InvoiceStatus, IssueCreditNote, IssueInvoice, ListInvoices, NewLine, Nights,
    PaymentSucceeded, PostLine, PostalAddress, Refusal, Reservation, ReverseLine,
};
use domain::{Hotel, Money, PaymentDue, PaymentId, PaymentTerms, Percent, PricePart, TaxRule};
use store::{Batch, State};

use crate::collection::{give_card, hotel_with};
use crate::common::*;
use crate::rooms::clerk;

/// The first byte of the keys of invoices.
const INVOICES: u8 = 58;

/// The folio lines of two nights, each with its tourist tax.
const STAY: [u32; 4] = [1, 2, 3, 4];

pub fn open_inn() -> ReservationBench {
    open_with(taxed_inn())
}

/// Rooms have 7 % VAT and a tourist tax of 5 % on top; the breakfast in their price has 19 %. Companies have 14 days to pay.
fn taxed_inn() -> Hotel {
    let mut inn = hotel();
    let vat = |name, rate, applies_to| TaxRule {
        applies_to,
        ..TaxRule::new(name, Percent::from_basis_points(rate), true)
    };
    let city = TaxRule { kind: domain::TaxKind::Tourist, ..inn.taxes[1].clone() };
    inn.taxes = vec![vat("VAT", 700, PricePart::Room), vat("VAT on meals", 1_900, PricePart::Meals), city];
    inn.room_types[0].rate_plans[0].meal_amount = 595;
    (inn.vat_id, inn.invoicing.prefix, inn.invoicing.first_number) =
        (Some("DE123456789".into()), Some("RE-".into()), Some(41));
    inn.invoicing.payment_days = Some(14);
    inn
}

/// Two unpaid nights for 210.00, and a minibar for 11.90 as line 5.
pub fn unpaid(bench: &ReservationBench) -> Reservation {
    let request = BookForGuest {
        quote: quote(bench, nights("2026-12-24", 2), 1),
        guest: guest(),
        requests: None,
        reference: None,
        payment: DeskPayment::AtHotel,
        details: Default::default(),
        terms: Default::default(),
        guest_names: Vec::new(),
        agreed_price: None,
        override_reason: None,
        is_day_use: false,
        guest_id: None,
        room: None,
        company: None,
    };
    with_minibar(bench, &bench.call(&clerk(), request).unwrap())
}

pub fn with_minibar(bench: &ReservationBench, booked: &Reservation) -> Reservation {
    let line = NewLine::Charge {
        description: "Minibar".into(),
        amount: 1_190,
        tax: Percent::from_basis_points(1_900),
    };
    bench.call(&clerk(), PostLine::new(booked.id, line)).unwrap().reservation
}

fn issue(
    bench: &ReservationBench,
    booked: &Reservation,
    lines: Option<&[u32]>,
) -> Result<InvoiceStatus, Refusal> {
    bench.call(&clerk(), to_company(booked, lines))
}

pub fn to_company(booked: &Reservation, lines: Option<&[u32]>) -> IssueInvoice {
    let address = PostalAddress {
        street: "Kai 1".into(),
        postcode: "20457".into(),
        city: "Hamburg".into(),
        country: "DE".into(),
    };
    IssueInvoice {
        reservation: booked.id,
        buyer: Buyer {
            name: "Nordwind AG".into(),
            address,
            vat_id: Some("DE987654321".into()),
            reference: None,
        },
        lines: lines.map(<[u32]>::to_vec),
        paid: None,
        payment_days: None,
        language: None,
        is_test: false,
        letterhead: "{}".into(),
        expect: None,
        payer: None,
        as_bill: false,
    }
}

pub fn receive(
    bench: &ReservationBench,
    booked: &Reservation,
    payment: u128,
    method: HotelMethod,
    amount: i64,
) -> Reservation {
    let amount = Money::new(amount, booked.currency);
    bench
        .call(
            &payments(),
            PaymentSucceeded {
                reservation: booked.id,
                payment: PaymentId(payment),
                amount,
                method: Some(method),
                by: None,
                invoice: None,
                payer: None,
                value_date: None,
            },
        )
        .unwrap();
    read(bench, &clerk(), booked.id).unwrap()
}

#[test]
fn each_rate_has_its_net_amount_and_the_tourist_tax_has_no_vat() {
    let bench = open_inn();
    let content = issue(&bench, &unpaid(&bench), None).unwrap().invoice.content;
    let vat: Vec<_> =
        content.vat.iter().map(|vat| (vat.rate.map(Percent::to_f64), vat.net, vat.amount)).collect();
    // 2 × 88.10 for the room, 2 × 11.90 for breakfast, and the minibar.
    assert_eq!(vat, [(Some(7.0), 16_467, 1_153), (Some(19.0), 3_000, 570), (None, 1_000, 0)]);
    assert_eq!(
        (content.number.as_str(), content.total, content.rounding(), content.lines.len()),
        ("RE-000041", 22_190, 0, 4)
    );
    assert_eq!(content.due_on, content.issued_on.plus_days(14));
}

#[test]
fn days_to_pay_are_given_on_purpose() {
    for (of_hotel, is_company, named, days) in [
        (None, false, None, 0),
        (None, true, None, 0),
        (Some(30), false, None, 0),
        (Some(30), true, None, 30),
        (Some(30), true, Some(0), 0),
        (None, false, Some(7), 7),
    ] {
        let bench = open_inn();
        change_hotel(&bench, |hotel| hotel.invoicing.payment_days = of_hotel).unwrap();
        let booked = unpaid(&bench);
        let mut request = IssueInvoice { payment_days: named, ..to_company(&booked, None) };
        request.buyer.vat_id.take_if(|_| !is_company);
        let content = bench.call(&clerk(), request).unwrap().invoice.content;
        assert_eq!(
            (
                content.due_on.0 - content.issued_on.0,
                read(&bench, &clerk(), booked.id).unwrap().due_from_guest()
            ),
            (days, if days == 0 { 22_190 } else { 0 }),
            "{of_hotel:?} {is_company} {named:?}"
        );
    }
}

#[test]
fn a_guest_with_an_invoice_is_still_charged_on_schedule() {
    let terms = PaymentTerms { due: PaymentDue::Guarantee, percent: 0, charge_days_before: Some(7) };
    let bench = open_with(Hotel { vat_id: Some("DE123456789".into()), ..hotel_with(terms) });
    let held = hold(&bench, &client("agency"), quote(&bench, nights("2026-12-24", 2), 1)).unwrap();
    let mut request = to_company(&give_card(&bench, &held), None);
    request.buyer.vat_id = None;
    bench.call(&clerk(), request).unwrap();
    bench.advance_secs(at("2026-12-17T14:01:00Z").seconds() - bench.now().seconds());
    let collection = read(&bench, &clerk(), held.id).unwrap().dues.collection;
    assert!(matches!(collection, Some(Collection::Charging { amount: 21_000, .. })), "{collection:?}");
}

#[test]
fn after_a_credit_note_the_card_pays_what_the_company_was_to_pay() {
    let terms = PaymentTerms { due: PaymentDue::Guarantee, percent: 0, charge_days_before: Some(7) };
    let bench = open_with(Hotel { vat_id: Some("DE123456789".into()), ..hotel_with(terms) });
    let held = hold(&bench, &client("agency"), quote(&bench, nights("2026-12-24", 2), 1)).unwrap();
    let request = IssueInvoice { payment_days: Some(30), ..to_company(&give_card(&bench, &held), None) };
    let invoice = bench.call(&clerk(), request).unwrap().invoice.content.id;
    bench.advance_secs(at("2026-12-18T14:00:00Z").seconds() - bench.now().seconds());
    bench.call(&clerk(), IssueCreditNote { invoice, expect: None }).unwrap();
    let collection = || read(&bench, &clerk(), held.id).unwrap().dues.collection;
    assert_eq!(collection(), None);
    bench.advance_secs(15 * 60);
    assert!(matches!(collection(), Some(Collection::Charging { amount: 21_000, .. })), "{:?}", collection());
}

#[test]
fn a_company_pays_the_rooms_later_and_the_guest_the_rest() {
    let bench = open_inn();
    let booked = unpaid(&bench);
    let invoice = issue(&bench, &booked, Some(&STAY)).unwrap().invoice.content.id;
    let open = || bench.call(&clerk(), GetInvoice { invoice }).unwrap().status.open;
    assert_eq!(
        issue(&bench, &booked, Some(&[2, 5])),
        Err(Refusal::Invalid(InvalidField::InvoiceLine { number: 2 }))
    );
    assert_eq!((read(&bench, &clerk(), booked.id).unwrap().due_from_guest(), open()), (1_190, 21_000));
    assert_eq!((receive(&bench, &booked, 1, HotelMethod::Cash, 1_190).due_from_guest(), open()), (0, 21_000));
    let own = issue(&bench, &booked, None).unwrap();
    assert_eq!((own.folio_lines, own.invoice.content.paid, own.open), (vec![5], 1_190, 0));
    assert_eq!(
        (receive(&bench, &booked, 2, HotelMethod::BankTransfer, 20_000).totals().due, open()),
        (1_000, 1_000)
    );
    assert_eq!(issue(&bench, &booked, None), Err(Refusal::NothingToInvoice));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn an_address_that_comes_after_the_payment_needs_a_credit_note() {
    let bench = open_inn();
    let booked = with_minibar(&bench, &confirmed(&bench, &user("ann"), nights("2026-12-24", 2)));
    let first = issue(&bench, &booked, Some(&STAY)).unwrap();
    assert_eq!(
        (first.invoice.content.paid, first.open),
        (21_000, 0),
        "the stay is paid, though the minibar is not"
    );
    let cancel = |invoice: &InvoiceStatus| {
        bench.call(&clerk(), IssueCreditNote { invoice: invoice.invoice.content.id, expect: None })
    };
    let note = cancel(&first).unwrap();
    assert_eq!((cancel(&first), cancel(&note)), (Ok(note.clone()), Err(Refusal::IsCreditNote)));
    bench.begin_generation();
    issue(&bench, &booked, Some(&STAY)).unwrap();
    let all = bench
        .call(
            &clerk(),
            ListInvoices {
                hotel: booked.hotel,
                before: None,
                only_open: false,
                limit: 9,
                filter: Default::default(),
                before_updated_at: None,
            },
        )
        .unwrap();
    let numbers: Vec<_> = all.iter().map(|status| status.invoice.content.number.as_str()).collect();
    assert_eq!(numbers[1..], ["RE-000042", "RE-000041"]);
    assert!(
        numbers[0].starts_with("RE-2026") && numbers[0].ends_with("-000001"),
        "a restored store begins a series: {numbers:?}"
    );
    assert_eq!(all[2].invoice, first.invoice);
    let stranger = staff(hotel_in("other", "Europe/Berlin").id);
    assert_eq!(
        bench.call(&stranger, GetInvoice { invoice: note.invoice.content.id }),
        Err(Refusal::NoSuchInvoice)
    );
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn the_chain_survives_anonymising_and_shows_a_change() {
    let bench = open_inn();
    let booked = unpaid(&bench);
    let invoice = issue(&bench, &booked, Some(&STAY)).unwrap().invoice.content.id;
    issue(&bench, &booked, None).unwrap();
    let has_buyer = |time: &str, cause| {
        bench.set_now(at(time));
        bench
            .call(&protocol::Principal::service("ui"), EraseGuest { reservation: booked.id, cause })
            .unwrap();
        assert_eq!(bench.violations(), [] as [String; 0]);
        bench.call(&clerk(), GetInvoice { invoice }).unwrap().status.invoice.recipient.is_some()
    };
    let request =
        ErasureCause::Request { hotel: booked.hotel, address: booked.booker.guest.address(), account: None };
    let retention = ErasureCause::Retention(Retention::default());
    assert!(has_buyer("2027-01-10T12:00:00Z", request) && has_buyer("2036-12-30T12:00:00Z", retention));
    assert!(!has_buyer("2037-01-02T12:00:00Z", retention));

    let (key, mut value) = bench.rows().into_iter().find(|(key, _)| key[0] == INVOICES).unwrap();
    let at = value.windows(3).position(|part| part == b"RE-").unwrap();
    value[at] = b'X';
    bench.memory().commit(Batch { rows: [(key.clone(), Some(value))].into() }).unwrap();
    assert!(bench.violations()[0].ends_with("was changed after its issue"), "{:?}", bench.violations());
    bench.memory().commit(Batch { rows: [(key, None)].into() }).unwrap();
    assert!(
        bench.violations().iter().any(|violation| violation.ends_with("is missing")),
        "{:?}",
        bench.violations()
    );
}

#[test]
fn the_guest_and_the_company_each_pay_their_own_part() {
    let bench = open_inn();
    let booked = unpaid(&bench);
    let invoice = issue(&bench, &booked, None).unwrap().invoice.content.id;
    let dues = |found: Reservation| (found.due_from_guest(), found.due_on_account());
    bench
        .call(&clerk(), ReverseLine { reservation: booked.id, line: 5, reason: None, expect: None })
        .unwrap();
    assert_eq!(dues(with_minibar(&bench, &booked)), (1_190, 21_000));
    assert_eq!(dues(receive(&bench, &booked, 1, HotelMethod::BankTransfer, 1_000)), (190, 21_000));
    let named = PaymentSucceeded {
        reservation: booked.id,
        payment: PaymentId(2),
        amount: Money::new(100, booked.currency),
        method: Some(HotelMethod::Cash),
        by: Some("usr_clerk".into()),
        invoice: Some(invoice),
        payer: None,
        value_date: None,
    };
    bench.call(&payments(), named).unwrap();
    let paid = read(&bench, &clerk(), booked.id).unwrap();
    assert_eq!(paid.timeline.last().unwrap().by.as_deref(), Some("usr_clerk"));
    assert_eq!(dues(paid), (190, 20_900));
}

/// The invoice for two nights at 100.00, of which 11.90 are for meals, with a discount on the first night. The inn has these taxes.
fn with_taxes(taxes: Vec<TaxRule>, discount: i64) -> contracts::reservations::Invoice {
    let bench = open_inn();
    change_hotel(&bench, |hotel| hotel.taxes.clone_from(&taxes)).unwrap();
    let booked = confirmed(&bench, &user("ann"), nights("2026-12-24", 2));
    if discount > 0 {
        let line = NewLine::discount(discount, &[1]);
        bench.call(&clerk(), PostLine::new(booked.id, line)).unwrap();
    }
    let invoice = issue(&bench, &booked, None).unwrap().invoice;
    assert_eq!((invoice.content.rounding(), bench.violations()), (0, Vec::new()));
    invoice
}

#[test]
fn the_kind_of_a_tax_decides_its_place_and_it_keeps_its_name() {
    use domain::TaxKind::{Sales, ServiceCharge, Tourist};
    let added = |name, percent| TaxRule::new(name, Percent::from_f64(percent).unwrap(), false);
    let on_top = |name, percent, applies_to| TaxRule {
        base: domain::TaxBase::Compound,
        applies_to,
        ..added(name, percent)
    };
    let city = TaxRule { applies_to: PricePart::Room, ..added("City tax", 5.0).of_kind(Tourist) };
    let table = [
        (
            vec![added("Service", 15.0).of_kind(ServiceCharge), on_top("消費税", 10.0, PricePart::All)],
            0,
            vec![17_620, 2_380, 3_000],
            "Service 15 %",
            vec![("消費税", 23_000, 2_300)],
        ),
        (
            vec![added("State tax", 8.875).of_kind(Sales), added("Occupancy tax", 5.875).of_kind(Sales)],
            0,
            vec![17_620, 2_380, 1_775, 1_175],
            "Occupancy tax 5.875 %",
            vec![("", 22_950, 0)],
        ),
        (
            vec![city, on_top("USt", 7.0, PricePart::Room), on_top("USt Speisen", 19.0, PricePart::Meals)],
            0,
            vec![17_620, 2_380, 881],
            "City tax 5 %",
            vec![("USt", 18_501, 1_295), ("USt Speisen", 2_380, 452)],
        ),
        // The discount is a tenth of a night.
        (
            vec![added("Service", 10.0).of_kind(ServiceCharge), on_top("GST", 9.0, PricePart::All)],
            1_199,
            vec![17_620, 2_380, -881, -119, 1_900],
            "Service 10 %",
            vec![("GST", 20_900, 1_881)],
        ),
    ];
    for (taxes, discount, nets, last, vat) in table {
        let invoice = with_taxes(taxes, discount);
        let lines = reservations::described(&invoice);
        assert_eq!(lines.iter().map(|one| one.line.net).collect::<Vec<_>>(), nets, "{last}");
        assert_eq!(lines.last().unwrap().text, last);
        let stated = invoice.content.vat.iter().map(|vat| (vat.name.as_str(), vat.net, vat.amount));
        assert_eq!(stated.collect::<Vec<_>>(), vat, "{last}");
    }
}

#[test]
fn the_journal_has_the_rounding_of_an_invoice_until_its_credit_note() {
    let bench = open_inn();
    let booked = unpaid(&bench);
    // Each has 0.16 of VAT, and together they have 0.81.
    for (description, amount) in [("Tea", 100), ("Milk", 100), ("Soda", 100), ("Juice", 103), ("Cola", 103)] {
        let tax = Percent::from_basis_points(1_900);
        let line = NewLine::Charge { description: description.into(), amount, tax };
        bench.call(&clerk(), PostLine::new(booked.id, line)).unwrap();
    }
    let content = issue(&bench, &booked, Some(&[6, 7, 8, 9, 10])).unwrap().invoice.content;
    assert_eq!((content.net(), content.vat_total(), content.vat[0].difference), (425, 81, 1));
    let rounding = || {
        let days = Nights { from: content.issued_on.plus_days(-1), to: content.issued_on.plus_days(1) };
        let request = GetJournal { hotel: booked.hotel, days, with_open_day: true, after: None, limit: 100 };
        let entries = bench.call(&staff(booked.hotel), request).unwrap().items.into_iter();
        let postings = entries.filter(|entry| entry.kind() == "rounding").flat_map(|entry| entry.postings);
        postings.filter(|one| one.account_name() == "tax:vat:19").map(|one| one.amount).collect::<Vec<_>>()
    };
    assert_eq!(rounding(), [-1]);
    bench.call(&clerk(), IssueCreditNote { invoice: content.id, expect: None }).unwrap();
    assert_eq!((rounding().len(), rounding().iter().sum::<i64>()), (2, 0));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn an_invoice_lists_its_own_payments_and_names_their_means() {
    let mut inn = taxed_inn();
    inn.invoicing.iban = Some("DE89370400440532013000".into());
    let bench = open_with(inn);
    let booked = unpaid(&bench);
    receive(&bench, &booked, 1, HotelMethod::CardTerminal, 21_000);
    receive(&bench, &booked, 2, HotelMethod::Cash, 1_190);
    for (lines, method, amount, code) in
        [(&[5][..], "cash", 1_190, "10"), (&STAY[..], "card_terminal", 21_000, "48")]
    {
        let invoice = issue(&bench, &booked, Some(lines)).unwrap().invoice;
        let listed = invoice.content.payments.iter().map(|one| (one.method.as_str(), one.amount));
        assert_eq!(listed.collect::<Vec<_>>(), [(method, amount)]);
        let issued = bench.call(&clerk(), GetInvoice { invoice: invoice.content.id }).unwrap().issued;
        let xml = reservations::invoice_xml(&invoice, &issued).unwrap();
        assert!(
            xml.contains(&format!("PaymentMeans><ram:TypeCode>{code}<")) && !xml.contains("IBAN"),
            "{xml}"
        );
    }
}
