//! The mails that staff writes, the hotel's own texts, and the guest's language.

use contracts::reservations::{
    DetailsChange, GetHotel, GetReservation, Guest, GuestMessage, MESSAGES_MAX, MessageHandled,
    MessageRefusal, MessageStatus, Refusal, Register, Registration, SendMessage, UpdateReservation,
};
use domain::{HotelId, MailTexts, ReservationId, StayMail};
use protocol::Principal;
use reservations::{Effect, Occasion};
use serde_json::json;

use crate::collection::go_to;
use crate::common::*;
use crate::erasure::erase_person;
use crate::invoices::{open_inn, to_company, unpaid};
use crate::rooms::clerk;
use crate::transfer::{import, successor};

pub fn letter(reservation: ReservationId) -> SendMessage {
    let (subject, text) = ("Your coat".into(), "We have found it.".into());
    SendMessage { reservation, to: None, subject, text, invoice: None, expect: None }
}

fn messages(bench: &ReservationBench, reservation: ReservationId) -> Vec<GuestMessage> {
    bench.call(&clerk(), GetReservation { reservation }).unwrap().correspondence.messages
}

#[test]
fn a_message_stays_on_record_with_its_result_and_moves_with_the_hotel() {
    let bench = open_inn();
    let booked = unpaid(&bench);
    let content = bench.call(&clerk(), to_company(&booked, None)).unwrap().invoice.content;
    let (reservation, invoice) = (booked.id, Some(content.id));
    bench.effects();
    bench.call(&clerk(), SendMessage { invoice, text: String::new(), ..letter(reservation) }).unwrap();
    assert_eq!(bench.effects(), [Effect::MailMessage { reservation, index: 0, invoice }]);
    let status = MessageStatus::Failed;
    bench
        .call(&Principal::service("reservations"), MessageHandled { reservation, index: 0, status })
        .unwrap();
    let kept = messages(&bench, reservation).remove(0);
    assert_eq!((&kept.to, &kept.invoice, kept.status), (&guest().email, &Some(content.number), status));

    let moved = successor(&bench);
    import(&bench, &moved);
    assert_eq!(messages(&moved, reservation), [kept]);
    assert_eq!(moved.effects(), []);
}

#[test]
fn only_staff_writes_within_the_limits_and_attaches_only_documents_of_the_booking() {
    let bench = open_inn();
    let other = bench.call(&clerk(), to_company(&unpaid(&bench), None)).unwrap().invoice.content.id;
    let id = confirmed(&bench, &user("ann"), nights("2026-11-24", 2)).id;
    let stranger = staff(HotelId::of_reference("other"));
    assert_eq!(bench.call(&stranger, letter(id)), Err(Refusal::NoSuchReservation));
    for (request, refusal) in [
        (SendMessage { invoice: Some(other), ..letter(id) }, Refusal::NoSuchInvoice),
        (SendMessage { to: Some(String::new()), ..letter(id) }, Refusal::Message(MessageRefusal::NoAddress)),
        (SendMessage { text: " ".into(), ..letter(id) }, Refusal::Message(MessageRefusal::Empty)),
        (SendMessage { text: "a".repeat(3_001), ..letter(id) }, Refusal::Message(MessageRefusal::TooLong)),
    ] {
        assert_eq!(bench.call(&clerk(), request), Err(refusal));
    }
    for _ in 0..MESSAGES_MAX {
        bench.call(&clerk(), SendMessage { text: "宿".repeat(3_000), ..letter(id) }).unwrap();
    }
    assert_eq!(bench.call(&clerk(), letter(id)), Err(Refusal::Message(MessageRefusal::TooMany)));
}

#[test]
fn the_erasure_of_a_former_address_empties_only_the_messages_to_it() {
    let bench = open_inn();
    let id = unpaid(&bench).id;
    bench.call(&clerk(), letter(id)).unwrap();
    let moved = Some(Guest { email: Some("new@guest.example".into()), ..guest() });
    bench.call(&clerk(), UpdateReservation { guest: moved, ..UpdateReservation::new(id) }).unwrap();
    bench.call(&clerk(), letter(id)).unwrap();
    go_to(&bench, "2027-01-10T12:00:00Z");
    erase_person(&bench, guest().email.as_deref(), None);
    let left: Vec<_> = messages(&bench, id).into_iter().map(|one| (one.to, one.text)).collect();
    assert_eq!(
        left,
        [(None, String::new()), (Some("new@guest.example".to_owned()), "We have found it.".to_owned())]
    );
    erase_person(&bench, Some("new@guest.example"), None);
    assert_eq!(messages(&bench, id), []);
    assert_eq!(bench.call(&clerk(), letter(id)), Err(Refusal::GuestErased));
}

#[test]
fn a_text_for_the_arrival_is_not_public_and_also_reaches_guests_who_have_checked_in_online() {
    let bench = open();
    let reservation = confirmed(&bench, &user("ann"), nights("2026-12-24", 2)).id;
    let registration = Registration { people: vec![crate::markers::registered()] };
    bench
        .call(&clerk(), Register { reservation, stay: 1, registration, arrival: None, expect: None })
        .unwrap();
    let texts =
        |code: &str| MailTexts { language: code.into(), before_arrival: code.into(), ..MailTexts::default() };
    let changed = change_hotel(&bench, |inn| {
        (inn.language, inn.mail_texts) = (Some("de".into()), ["de", "fr"].map(texts).to_vec());
    });
    let inn = changed.unwrap().hotel;
    assert_eq!(
        ["fr-CA", "ja"].map(|tag| inn.mail_text(StayMail::BeforeArrival, tag)),
        [Some("fr"), Some("de")]
    );
    assert_eq!(bench.call(&user("ann"), GetHotel { hotel: inn.id }).unwrap().mail_texts, []);
    bench.effects();
    go_to(&bench, "2026-12-22T08:01:00Z");
    assert!(matches!(bench.effects()[..], [Effect::Mail { occasion: Occasion::RegistrationInvited, .. }]));
}

#[test]
fn a_booking_at_the_desk_has_the_language_of_the_hotel_which_can_change_after_its_end() {
    let bench = open_inn();
    change_hotel(&bench, |inn| inn.language = Some("de".into())).unwrap();
    let booked = unpaid(&bench);
    assert_eq!(booked.booker.details.language, "de");
    cancel(&bench, &clerk(), booked.id).unwrap();
    let details = DetailsChange { language: Some("fr".into()), ..DetailsChange::default() };
    let change = UpdateReservation { details, ..UpdateReservation::new(booked.id) };
    let more = bench.call(&clerk(), UpdateReservation { guest: Some(guest()), ..change.clone() });
    assert!(matches!(more, Err(Refusal::WrongStatus { .. })));
    assert_eq!(bench.call(&clerk(), change).unwrap().booker.details.language, "fr");
}

#[test]
fn a_hotel_reads_of_disputes_and_refunds_at_the_bank_in_its_language() {
    let sources = [
        ("hotel_layout.txt", include_str!("../templates/hotel_layout.txt")),
        ("dispute.txt", include_str!("../templates/hotel_dispute.txt")),
        ("refund.txt", include_str!("../templates/hotel_refund.txt")),
    ];
    let templates = guest_texts::MailTemplates::new(&sources).unwrap();
    let bench = open_inn();
    let links = reservations::BookingLinks { public_url: String::new(), key: links(), sandbox: false };
    let mut data = reservations::documents::data(&links, &unpaid(&bench), &hotel(), "", bench.now());
    data["bank_refund"] = json!({"amount": 4_200, "currency": "EUR"});
    for (name, status, words) in [
        ("dispute.txt", "needs_response", "Stripe-Dashboard bis Montag"),
        ("dispute.txt", "won", "zu Ihren Gunsten"),
        ("dispute.txt", "lost", "gegen Sie"),
        ("refund.txt", "", "erstattet"),
    ] {
        data["dispute"] = json!({"amount": 4_200, "currency": "EUR", "status": status, "is_inquiry": false, "respond_by": "Montag"});
        let mail = templates.of_mail(guest_texts::locale("de"), &data).render(name).unwrap();
        assert!(mail.contains(words) && mail.contains("42,00"), "{mail}");
    }
}
