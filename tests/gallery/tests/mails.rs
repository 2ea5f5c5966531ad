//! The mails and documents about different rooms and about money that is paid later.

use gallery::Gallery;
use test_support::Mail;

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
    if let Some(pdf) = test_support::pdf_text(&confirmed.pdf().unwrap().bytes) {
        check(&pdf, &["Room 2", "Byron", "€282.15", "Deposit paid", "€497.51"], &["To pay at the hotel"]);
    }
    let calendar = confirmed.attachments.iter().find(|file| file.content_type.starts_with("text/calendar"));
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
    let present = ["Room 2: Twin", "There is no cancellation fee.", "Total: €428.58", "Card charge: €215.36"];
    check(&changed.text, &present, &["refund", "Please pay"]);
    check(&mail(&gallery, HOTEL, "One room cancelled").text, &["Room 2:", "Fee:        €0.00"], &["Refund"]);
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
