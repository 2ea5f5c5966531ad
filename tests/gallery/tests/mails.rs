//! The mails and documents about different rooms and money that is paid later, and the hotel's own words to its guests.

use contracts::reservations::{CheckIn, GetManagedHotel, Precondition, PutHotel};
use gallery::{Gallery, STAFF_EMAIL};
use test_support::Mail;

use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

const GUEST: &str = "ada@en.example";
const HOTEL: &str = "desk@nordkette.example";

fn mail(gallery: &Gallery, to: &str, subject: &str) -> Mail {
    let mails = test_support::read_mails(gallery.mails());
    let found = mails.into_iter().find(|mail| mail.to.contains(to) && mail.subject.contains(subject));
    found.unwrap_or_else(|| panic!("no mail \"{subject}\" to {to}"))
}

#[track_caller]
fn check(text: &str, present: &[&str], absent: &[&str]) {
    for part in present {
        assert!(text.contains(part), "\"{part}\" is missing in:\n{text}");
    }
    for part in absent {
        assert!(!text.contains(part), "\"{part}\" is in:\n{text}");
    }
}

#[tokio::test]
async fn a_fee_that_the_card_does_not_pay_is_requested_with_a_link() {
    let gallery = Gallery::start("https://inn.example").await;
    let cancelled = gallery.mailing_hotel().await.late_cancellation("en", "pm_card_chargeCustomerFail").await;

    let present =
        ["Guarantee: Visa •••• 0341", "To pay: €376.20, at the hotel", "The cancellation fee is €125.40."];
    check(&mail(&gallery, GUEST, "is confirmed").text, &present, &["Paid", "free of charge"]);
    let absent = ["has been paid", "refund", "at the hotel"];
    check(
        &mail(&gallery, GUEST, "is cancelled").text,
        &["The cancellation fee is €125.40. €125.40 "],
        &absent,
    );
    let key = gallery.tag(cancelled.id).await;
    check(
        &mail(&gallery, GUEST, "Payment due").text,
        &["We could not charge €125.40", "Pay €125.40", &key],
        &absent,
    );
    check(&mail(&gallery, HOTEL, "Payment outstanding").text, &["€125.40", "0341 failed"], &[&key]);
}

#[tokio::test]
async fn the_mail_with_the_code_has_no_link_and_no_text_of_the_visitor() {
    let gallery = Gallery::start("https://inn.example").await;
    gallery.mailing_hotel().await.unpaid("en").await;

    let code = mail(&gallery, GUEST, "is your code");
    let digits: String = code.subject.chars().filter(char::is_ascii_digit).collect();
    assert_eq!((digits.len(), code.attachments.len()), (6, 0));
    for body in [&code.text, &code.html] {
        check(body, &[&digits, "Gasthof Nordkette", "ignore this email"], &["Lovelace", "/bookings/"]);
    }
    check(&code.to, &[], &["Lovelace"]);
    check(
        &mail(&gallery, GUEST, "is confirmed").text,
        &["To pay: €376.20, at the hotel"],
        &["Paid", "Guarantee"],
    );
}

#[tokio::test]
async fn staff_writes_to_a_guest_in_their_language_and_mails_an_invoice_to_another_address() {
    let site = Site::start().await;
    let (stay, mut desk) = (site.invoiced_stay().await, site.browser());
    let booking = format!("/desk/{}/bookings/{}", stay.hotel, stay.id);
    sign_in(&mut desk, STAFF_EMAIL, &booking).await;
    let page = open(&mut desk, &booking).await;
    let number = site.reservation(stay.id).await.billing.invoices.remove(0).invoice.number;
    assert!(mail(&site, stay.booker.guest.email.as_deref().unwrap(), &number).pdf().is_some());
    check(page.body.split_once("sent-mails").unwrap().1, &[&format!("<li>Invoice {number} <small")], &[]);
    submit(&mut desk, &page.body, "/language", &[("language", "de")]).await;

    let page = open(&mut desk, &format!("{booking}/message")).await;
    let form = submit(&mut desk, &page.body, "/message", &[]).await;
    check(&form.body, &["Please write a message."], &[]);
    for _ in 0..2 {
        submit(&mut desk, &form.body, "/message", &[("text", "Ihr <Schirm>\nist hier.")]).await;
    }
    assert_eq!(site.reservation(stay.id).await.correspondence.messages.len(), 1);
    let letter = mail(&site, stay.booker.guest.email.as_deref().unwrap(), "Ihre Buchung");
    check(&letter.text, &["Ihr <Schirm>"], &["key="]);
    check(&letter.html, &["Ihr &lt;Schirm&gt;<br>ist hier."], &["key="]);

    let invoice = site.reservation(stay.id).await.billing.invoices.remove(0).invoice;
    let path = format!("/message?invoice={}", invoice.id);
    let page = open(&mut desk, &format!("{booking}{path}")).await;
    submit(&mut desk, &page.body, "/message", &[("email", "office@firm.example"), ("text", "As agreed.")])
        .await;
    site.tick().await;
    let sent = mail(&site, "office@firm.example", &invoice.number);
    assert!(sent.pdf().is_some());
    check(&sent.text, &["As agreed."], &["key="]);
    let entry = format!("name=\"invoice\" value=\"{}\"", invoice.id);
    let present = ["ist hier.", "office@firm.example", ">Sent<", &entry];
    check(&open(&mut desk, &booking).await.body, &present, &["Being sent"]);
}

#[tokio::test]
async fn the_texts_of_a_hotel_are_previewed_and_sent_and_its_own_mails_are_in_its_language() {
    let site = Site::start().await;
    let (hotel, mut desk) = (site.mailing_hotel().await, site.browser());
    let settings = format!("/desk/{}/hotel", hotel.id);
    sign_in(&mut desk, STAFF_EMAIL, &settings).await;
    let mut stored = site.as_administrator(GetManagedHotel { hotel: hotel.id }).await;
    stored.hotel.language = Some("de".into());
    let expect = Precondition::Version(stored.version);
    site.as_administrator(PutHotel::new(stored.hotel, expect)).await;
    let page = open(&mut desk, &format!("{settings}/mails?to=en")).await;
    let typed = [
        ("on_confirmation", "Park in the yard."),
        ("before_arrival", "The bar is open late."),
        ("after_departure", "Come again."),
        ("refresh", "1"),
    ];
    let preview = submit(&mut desk, &page.body, "/mails", &typed).await;
    check(&preview.body, &["is confirmed\n\nPark in the yard.", "Before you arrive"], &["3/4"]);
    check(&submit(&mut desk, &page.body, "/mails", &typed[..3]).await.body, &["3/4"], &[]);

    let unknown = [("csrf", &*page.hidden("csrf")), ("to", "xx"), ("on_confirmation", "Lost.")];
    assert_eq!(desk.post(&format!("{settings}/mails"), &unknown).await.status, 400);

    let booked = hotel.unpaid("en").await;
    check(&mail(&site, GUEST, "is confirmed").html, &["Park in the yard."], &["The bar"]);
    check(&mail(&site, HOTEL, "Neue Buchung").text, &["Der Gast zahlt", "Anreise: "], &["Park", "Check-in"]);
    let go_to = |days: i64| site.advance_hotel_clock(hotel.id, booked.created_at().plus_secs(days * 86_400));
    go_to(39).await;
    go_to(41).await;
    site.as_administrator(CheckIn::all(booked.id)).await;
    go_to(46).await;
    for (subject, text) in [("Before you arrive", "The bar"), ("How was", "Come again.")] {
        let sent = mail(&site, GUEST, subject);
        [sent.text, sent.html].iter().for_each(|body| check(body, &[text, "key="], &["Park"]));
    }
    // It is too late for the mail before arrival.
    hotel.unpaid_in(1, "fr").await;
    check(&mail(&site, "ada@fr.example", "confirmé").text, &["Park in the yard.", "The bar"], &[]);
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn a_family_reads_each_room_the_deposit_and_the_cancelled_room() {
        let gallery = Gallery::start("https://inn.example").await;
        gallery.mailing_hotel().await.family("en").await;

        // Three nights at 108.00 and at 90.00 with 4.5 % city tax, and breakfast for 90.00.
        let confirmed = mail(&gallery, GUEST, "is confirmed");
        let rooms = [
            "Room 1: Double, Deposit",
            "ages: 1 ·",
            "€338.58",
            "Room 2: Twin, Deposit",
            "Byron Lovelace",
            "€282.15",
        ];
        let money = ["Total: €710.73", "Deposit paid: €213.22", "Card charge: €497.51 on", "•••• 4242"];
        let fees = ["After that, the cancellation fee is €206.91.", "it is €620.73."];
        check(&confirmed.text, &[&rooms[..], &money, &fees].concat(), &["To pay"]);
        check(&confirmed.html, &["#8a2432", "320.jpg", "Byron Lovelace", "€497.51"], &[]);
        let pdf = test_support::pdf_text(&confirmed.pdf().unwrap().bytes);
        check(&pdf, &["Room 2", "Byron", "€282.15", "Deposit paid", "€497.51"], &["To pay at the hotel"]);
        let calendar =
            confirmed.attachments.iter().find(|file| file.content_type.starts_with("text/calendar"));
        check(
            &String::from_utf8_lossy(&calendar.unwrap().bytes).replace("\r\n ", ""),
            &["Room 2: Twin (Deposit)"],
            &[],
        );
        check(
            &mail(&gallery, HOTEL, "New booking").text,
            &["Room 2:", "Breakfast", "€497.51"],
            &["paid in full", "To pay"],
        );

        let changed = mail(&gallery, GUEST, "One room of your booking");
        let present =
            ["Room 2: Twin", "There is no cancellation fee.", "Total: €428.58", "Card charge: €215.36"];
        check(&changed.text, &present, &["refund", "Please pay"]);
        check(&mail(&gallery, HOTEL, "One room cancelled").text, &["Room 2:", "Fee: €0.00"], &["Refund"]);
    }
}
