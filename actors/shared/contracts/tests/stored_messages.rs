//! The commands and replies of `reservations` and `payments` keep the bytes that logs and idempotency rows hold. The enums in
//! [`before`] are the first stored form.

use std::fmt::Debug;

use contracts::payments::{
    self, BankEvent, BankMode, BankReport, BankReported, CancelPayment, GuestReturned, NotPayable, Quoted,
    RefundPayment, RefundReason, RequestRefund, RetryRefund, SettleRefund, StartPayment,
};
use contracts::reservations::{
    self, AdmissionId, CalendarChange, Cancel, CheckIn, CheckOut, Configure, Guest, Hold, ImportHotels,
    Imported, Modify, Nights, NoShow, OpenPayment, PaymentAccepted, PaymentFailed, PaymentSucceeded, Policy,
    Precondition, PutHotel, Quote, RefundChanged, SetCalendar, Settings,
};
use contracts::search;
use domain::{
    Currency, Date, HotelId, HotelProfile, Money, PaymentId, RatePlanId, RefundId, ReservationId, RoomTypeId,
    Stay,
};
use protocol::{Slot, Timestamp, codec};
use serde::Serialize;
use serde::de::DeserializeOwned;

mod before {
    use super::*;

    #[derive(Serialize)]
    pub enum Reservations {
        ImportHotels {
            hotels: Vec<HotelProfile>,
        },
        OpenPayment {
            reservation: ReservationId,
            payment: PaymentId,
        },
        PaymentSucceeded {
            reservation: ReservationId,
            payment: PaymentId,
            amount: Money,
        },
        PaymentFailed {
            reservation: ReservationId,
            payment: PaymentId,
        },
        RefundChanged {
            reservation: ReservationId,
            payment: PaymentId,
            refund: RefundId,
            amount: Money,
            status: payments::RefundStatus,
            refunded: i64,
            pending: i64,
            failed: i64,
        },
        Hold {
            quote: Box<Quote>,
            guest: Guest,
            requests: Option<String>,
            reference: Option<String>,
            admission: Option<u128>,
        },
        Modify {
            reservation: ReservationId,
            expect: Option<u32>,
            guest: Option<Guest>,
            requests: Option<Option<String>>,
        },
        Cancel {
            reservation: ReservationId,
            expect: Option<u32>,
            penalty: Option<Money>,
        },
        PutHotel {
            hotel: Box<HotelProfile>,
            expect: Precondition,
        },
        SetCalendar {
            hotel: HotelId,
            room_type: RoomTypeId,
            nights: Nights,
            change: CalendarChange,
        },
        CheckIn(ReservationId),
        CheckOut(ReservationId),
        NoShow(ReservationId),
        Configure {
            slot: Slot,
            settings: Settings,
        },
        Undo {
            reservation: ReservationId,
            expect: Option<u32>,
            action: reservations::DeskAction,
        },
        PaymentAccepted {
            reservation: ReservationId,
            payment: PaymentId,
        },
    }

    #[derive(Serialize)]
    pub enum ReservationsReply {
        Done,
        Imported { created: u32, updated: u32, unchanged: u32 },
    }

    #[derive(Serialize)]
    pub enum Payments {
        Quoted { payment: PaymentId, answer: Box<Result<payments::Payable, NotPayable>> },
        Refund { payment: PaymentId, reservation: ReservationId, amount: Money, reason: RefundReason },
        Start { reservation: ReservationId, payment_method: String, return_url: String, shown: Option<Money> },
        RequestRefund { payment: PaymentId, amount: Option<i64>, reason: String },
        BankEvent { event: String, kind: String, payment: Option<PaymentId>, intent: Option<String> },
        BankReported { payment: PaymentId, report: Box<BankReport> },
        Returned { payment: PaymentId },
        CancelPayment { payment: PaymentId },
        RetryRefund { payment: PaymentId, refund: RefundId },
        SettleRefund { payment: PaymentId, refund: RefundId, note: String },
        CountCardAttempt { address: Option<u128>, visitor_max: u32, address_max: u32 },
    }

    #[derive(Serialize)]
    pub enum PaymentsReply {
        Done,
        Started(PaymentId),
        RefundStarted(RefundId),
        Parked,
    }
}

fn assert_same<T: Serialize + DeserializeOwned + PartialEq + Debug>(before: &impl Serialize, now: T) {
    let bytes = codec::encode(before);
    assert_eq!(codec::encode(&now), bytes, "{now:?}");
    assert_eq!(codec::decode::<T>(&bytes), Ok(now));
}

const RESERVATION: ReservationId = ReservationId(1 << 100 | 7);
const PAYMENT: PaymentId = PaymentId(8);
const REFUND: RefundId = RefundId(9);

fn amount() -> Money {
    Money::new(12_345, Currency::EUR)
}

fn hotel() -> HotelProfile {
    HotelProfile {
        id: HotelId::of_reference("grand"),
        reference: "grand".into(),
        name: "Grand Hotel".into(),
        city: "München".into(),
        country: "DE".into(),
        address: "Am Fluss 1".into(),
        latitude: 48.1,
        longitude: 11.6,
        time_zone: "Europe/Berlin".into(),
        stars: 4,
        rating_tenths: 87,
        description: "By the river.".into(),
        amenities: vec!["wifi".into()],
        currency: Currency::EUR,
        taxes: Vec::new(),
        email: Some("desk@grand.example".into()),
        photos: Vec::new(),
        room_types: Vec::new(),
        active: true,
        demo: false,
    }
}

fn quote() -> Quote {
    Quote {
        hotel: HotelId(1),
        room_type: RoomTypeId(2),
        rate_plan: RatePlanId(3),
        room_name: "Double".into(),
        plan_name: "Flexible".into(),
        time_zone: "Europe/Berlin".into(),
        stay: Stay::new(Date(20_000), Date(20_002)).unwrap(),
        rooms: 1,
        guests: 2,
        currency: Currency::EUR,
        nightly: vec![10_000, 11_000],
        taxes: Vec::new(),
        total: 21_000,
        policy: Policy { free_until: Some(Timestamp(5)), penalty_percent: 80, guest_until: Timestamp(7) },
        expires_at: Timestamp(6),
    }
}

#[test]
fn commands_of_reservations_keep_their_bytes() {
    use before::Reservations as Before;
    use reservations::Command;
    let same = |before: Before, now: Command| assert_same(&before, now);
    let (reservation, payment, refund, amount) = (RESERVATION, PAYMENT, REFUND, amount());
    let guest = Guest { name: "Ann".into(), email: "ann@example.org".into(), phone: Some("+1".into()) };
    let (requests, reference) = (Some("Quiet".to_owned()), Some("R-1".to_owned()));
    let (room_type, nights) = (RoomTypeId(2), Nights { from: Date(1), to: Date(2) });
    let change = CalendarChange { rooms: Some(None), stop_sell: Some(true), ..CalendarChange::default() };
    let (slot, settings) = (Slot::of(1), Settings::default());
    same(Before::ImportHotels { hotels: vec![hotel()] }, ImportHotels { hotels: vec![hotel()] }.into());
    same(Before::OpenPayment { reservation, payment }, OpenPayment { reservation, payment }.into());
    same(
        Before::PaymentSucceeded { reservation, payment, amount },
        PaymentSucceeded { reservation, payment, amount }.into(),
    );
    let (status, refunded, pending, failed) = (payments::RefundStatus::Failed, 1, 2, 3);
    let action = reservations::DeskAction::CheckOut;
    same(
        Before::Undo { reservation, expect: Some(2), action },
        reservations::Undo { reservation, expect: Some(2), action }.into(),
    );
    same(Before::PaymentAccepted { reservation, payment }, PaymentAccepted { reservation, payment }.into());
    same(Before::PaymentFailed { reservation, payment }, PaymentFailed { reservation, payment }.into());
    same(
        Before::RefundChanged { reservation, payment, refund, amount, status, refunded, pending, failed },
        RefundChanged { reservation, payment, refund, amount, status, refunded, pending, failed }.into(),
    );
    same(
        Before::Hold {
            quote: Box::new(quote()),
            guest: guest.clone(),
            requests: requests.clone(),
            reference: reference.clone(),
            admission: Some(7),
        },
        Hold {
            quote: quote(),
            guest: guest.clone(),
            requests: requests.clone(),
            reference,
            admission: Some(AdmissionId(7)),
        }
        .into(),
    );
    same(
        Before::Modify {
            reservation,
            expect: Some(2),
            guest: Some(guest.clone()),
            requests: Some(requests.clone()),
        },
        Modify { reservation, expect: Some(2), guest: Some(guest), requests: Some(requests) }.into(),
    );
    let penalty = Some(amount);
    same(
        Before::Cancel { reservation, expect: None, penalty },
        Cancel { reservation, expect: None, penalty }.into(),
    );
    for expect in [Precondition::Absent, Precondition::None, Precondition::Version(3)] {
        same(
            Before::PutHotel { hotel: Box::new(hotel()), expect },
            PutHotel { hotel: hotel(), expect }.into(),
        );
    }
    same(
        Before::SetCalendar { hotel: HotelId(1), room_type, nights, change: change.clone() },
        SetCalendar { hotel: HotelId(1), room_type, nights, change }.into(),
    );
    same(Before::CheckIn(reservation), CheckIn { reservation }.into());
    same(Before::CheckOut(reservation), CheckOut { reservation }.into());
    same(Before::NoShow(reservation), NoShow { reservation }.into());
    same(Before::Configure { slot, settings: settings.clone() }, Configure { slot, settings }.into());
    // Variants are stored by position.
    assert_eq!(codec::encode(&Before::CheckIn(ReservationId(7))), [1, 10, 7]);
    assert_eq!(codec::encode(&Command::from(CheckIn { reservation: ReservationId(7) })), [1, 10, 7]);
}

#[test]
fn replies_of_reservations_keep_their_bytes() {
    use reservations::Reply;
    assert_same(&before::ReservationsReply::Done, Reply::from(()));
    let (created, updated, unchanged) = (1, 2, 300);
    assert_same(
        &before::ReservationsReply::Imported { created, updated, unchanged },
        Reply::from(Imported { created, updated, unchanged }),
    );
}

#[test]
fn commands_of_payments_keep_their_bytes() {
    use before::Payments as Before;
    use payments::Command;
    let same = |before: Before, now: Command| assert_same(&before, now);
    let (payment, reservation, amount) = (PAYMENT, RESERVATION, amount());
    let answer = Err(NotPayable::NotHeld);
    same(Before::Quoted { payment, answer: Box::new(answer.clone()) }, Quoted { payment, answer }.into());
    for reason in [
        RefundReason::Cancelled,
        RefundReason::TooLate,
        RefundReason::Requested("Noise".into()),
        RefundReason::BankMismatch,
    ] {
        same(
            Before::Refund { payment, reservation, amount, reason: reason.clone() },
            RefundPayment { payment, reservation, amount, reason }.into(),
        );
    }
    let (payment_method, return_url) = ("pm_card_visa".to_owned(), "https://hotel.example".to_owned());
    same(
        Before::Start {
            reservation,
            payment_method: payment_method.clone(),
            return_url: return_url.clone(),
            shown: Some(amount),
        },
        StartPayment { reservation, payment_method, return_url, expected_amount: Some(amount) }.into(),
    );
    same(
        Before::RequestRefund { payment, amount: Some(5), reason: "Noise".into() },
        RequestRefund { payment, amount: Some(5), reason: "Noise".into() }.into(),
    );
    let (event, kind, intent) = ("evt_1".to_owned(), "refund.failed".to_owned(), Some("pi_1".to_owned()));
    same(
        Before::BankEvent {
            event: event.clone(),
            kind: kind.clone(),
            payment: Some(payment),
            intent: intent.clone(),
        },
        BankEvent { event, kind, payment: Some(payment), intent }.into(),
    );
    let report = BankReport::IntentCreated { intent: "pi_1".into(), mode: BankMode::Test };
    same(
        Before::BankReported { payment, report: Box::new(report.clone()) },
        BankReported { payment, report }.into(),
    );
    same(Before::Returned { payment }, GuestReturned { payment }.into());
    same(Before::CancelPayment { payment }, CancelPayment { payment }.into());
    let (refund, note) = (REFUND, "Bank transfer".to_owned());
    same(Before::RetryRefund { payment, refund }, RetryRefund { payment, refund }.into());
    same(
        Before::SettleRefund { payment, refund, note: note.clone() },
        SettleRefund { payment, refund, note }.into(),
    );
    let (address, visitor_max, address_max) = (Some(7), 20, 60);
    same(
        Before::CountCardAttempt { address, visitor_max, address_max },
        payments::CountCardAttempt { address, visitor_max, address_max }.into(),
    );
    assert_eq!(codec::encode(&Command::from(GuestReturned { payment: PaymentId(7) })), [1, 6, 7]);
}

#[test]
fn replies_of_payments_keep_their_bytes() {
    use before::PaymentsReply as Before;
    use payments::{BankEventReply, Reply};
    assert_same(&Before::Done, Reply::from(()));
    assert_same(&Before::Started(PAYMENT), Reply::from(PAYMENT));
    assert_same(&Before::RefundStarted(REFUND), Reply::from(REFUND));
    assert_same(&Before::Parked, Reply::from(BankEventReply::Parked));
    assert_eq!(Reply::from(BankEventReply::Accepted), Reply::from(()));
    assert_eq!(Reply::from(Some(REFUND)), Reply::from(REFUND));
    assert_eq!(Reply::from(None::<RefundId>), Reply::from(()));
}

/// The positions of the commands of the reconciliation, which logs hold.
#[test]
fn commands_of_the_reconciliation_keep_their_positions() {
    let position = |bytes: Vec<u8>| bytes[1];
    let (payment, reservation, hotel) = (PAYMENT, RESERVATION, HotelId(1));
    let (slot, from, until) = (Slot::of(0), Timestamp(3), Timestamp(5));
    let captured = payments::CapturedPayment {
        payment,
        reservation,
        captured: amount(),
        refunded: 1,
        pending: 2,
        failed: 3,
        cancelled: true,
        changed_at: until,
        version: 4,
    };
    let billing: [(payments::Command, u8); 8] = [
        (payments::StartReconciliation.into(), 11),
        (payments::PassAdvanced { pass: None, pause_secs: 1 }.into(), 12),
        (payments::MarkReconciled { slot, until }.into(), 13),
        (payments::PaymentDiffers { payment, version: 1 }.into(), 15),
        (payments::PaymentMissing { pass: until, payment, reservation, hotel }.into(), 16),
        (payments::PaymentReconciled { payment, outcome: payments::FindingOutcome::Agreed }.into(), 17),
        (payments::ResolveFinding { payment, note: "Refunded".into() }.into(), 18),
        (payments::BeginPass { slot, from, until }.into(), 19),
    ];
    for (command, expect) in billing {
        assert_eq!(position(codec::encode(&command)), expect, "{command:?}");
    }
    let desk: [(reservations::Command, u8); 3] = [
        (reservations::ReconcilePayment { payment: captured }.into(), 21),
        (reservations::MarkReconciled { slot, until }.into(), 22),
        (reservations::BeginPass { slot, from, until }.into(), 23),
    ];
    for (command, expect) in desk {
        assert_eq!(position(codec::encode(&command)), expect, "{command:?}");
    }
    assert_eq!(
        codec::encode(&payments::Command::from(payments::BeginPass { slot, from, until })),
        [1, 19, 0, 6, 10]
    );
}

#[test]
fn messages_of_test_clocks_keep_their_bytes() {
    use reservations::{AdvanceTestClock, Command, CreateTestClock, DeleteTestClock, Reply, TestClock};
    let (hotel, to) = (HotelId(1), Timestamp(3));
    let commands: [(Command, &[u8]); 4] = [
        (CreateTestClock { hotel, to: None }.into(), &[1, 24, 1, 0]),
        (CreateTestClock { hotel, to: Some(to) }.into(), &[1, 24, 1, 1, 6]),
        (AdvanceTestClock { hotel, to }.into(), &[1, 25, 1, 6]),
        (DeleteTestClock { hotel }.into(), &[1, 26, 1]),
    ];
    for (command, bytes) in commands {
        assert_eq!(codec::encode(&command), bytes, "{command:?}");
        assert_eq!(codec::decode::<Command>(bytes), Ok(command));
    }
    let replies: [(Reply, &[u8]); 2] = [
        (TestClock { hotel, now: Timestamp(5), created_at: to }.into(), &[1, 5, 1, 10, 6]),
        (true.into(), &[1, 6, 1]),
    ];
    for (reply, bytes) in replies {
        assert_eq!(codec::encode(&reply), bytes, "{reply:?}");
        assert_eq!(codec::decode::<Reply>(bytes), Ok(reply));
    }
}

/// The positions of the front desk's messages, which logs hold.
#[test]
fn messages_of_the_front_desk_keep_their_positions() {
    use contracts::users::{
        self, AcceptInvitations, InviteStaff, InviteWithRole, RemoveStaff, RevokeInvitation, SetStaffRole,
    };
    use reservations::{AddNote, BookForGuest, DeskPayment, UndoCalendarChange};
    let (hotel, email) = (HotelId(1), "e".to_owned());
    let guest = Guest { name: "n".into(), email: String::new(), phone: None };
    let (quote, payment) = (quote(), DeskPayment::AtHotel);
    let book = BookForGuest { quote, guest, requests: None, reference: None, payment };
    let desk: [(reservations::Command, u8); 3] = [
        (book.into(), 30),
        (AddNote { reservation: RESERVATION, text: "t".into() }.into(), 31),
        (UndoCalendarChange { hotel, number: 3 }.into(), 32),
    ];
    for (command, position) in desk {
        assert_eq!(codec::encode(&command)[1], position, "{command:?}");
    }
    let (method, mode) = (payments::HotelMethod::CardTerminal, BankMode::Live);
    let record =
        payments::RecordPayment { hotel, reservation: ReservationId(2), method, expected_amount: None, mode };
    assert_eq!(codec::encode(&payments::Command::from(record)), [1, 21, 1, 2, 1, 0, 2]);
    let role = contracts::HotelRole::Receptionist;
    let staff: [(users::Command, &[u8]); 6] = [
        (InviteWithRole { hotel, email: email.clone(), role }.into(), b"\x01\x16\x01\x01e\x01"),
        (SetStaffRole { hotel, user: domain::UserId(7), role }.into(), &[1, 23, 1, 7, 1]),
        (AcceptInvitations.into(), &[1, 21]),
        (InviteStaff { hotel, email: email.clone() }.into(), b"\x01\x12\x01\x01e"),
        (RemoveStaff { hotel, user: domain::UserId(7) }.into(), &[1, 19, 1, 7]),
        (RevokeInvitation { hotel, email }.into(), b"\x01\x14\x01\x01e"),
    ];
    for (command, bytes) in staff {
        assert_eq!(codec::encode(&command), bytes, "{command:?}");
    }
}

#[test]
fn messages_of_changed_stays_keep_their_bytes() {
    use reservations::{Command, MailLink, WithdrawChange};
    let reservation = ReservationId(1);
    let commands: [(Command, &[u8]); 2] = [
        (WithdrawChange { reservation }.into(), &[1, 28, 1]),
        (MailLink { reservation }.into(), &[1, 29, 1]),
    ];
    for (command, bytes) in commands {
        assert_eq!(codec::encode(&command), bytes, "{command:?}");
        assert_eq!(codec::decode::<Command>(bytes), Ok(command));
    }
}

/// Guests say more about themselves, and hotels too.
#[test]
fn messages_of_guests_and_hotels_keep_their_bytes() {
    use contracts::users::{self, Register, RegisterWithLanguage, SetLanguage};
    use reservations::{
        BookForGuest, BookForGuestWithDetails, DeskPayment, DetailsChange, GuestDetails, HoldWithDetails,
        HotelInfo, InvoiceAddress, ModifyWithDetails, ReviewStay, SetHotelInfo,
    };
    let (hotel, reservation) = (HotelId(1), RESERVATION);
    let invoice = InvoiceAddress { name: "n".into(), address: "a".into(), vat_id: Some("v".into()) };
    let details =
        GuestDetails { language: "ja".into(), arrival: "01:30".parse().ok(), invoice: Some(invoice) };
    assert_eq!(codec::encode(&details), b"\x01\x02ja\x01\x5a\x01\x01n\x01a\x01\x01v");

    let guest = Guest { name: "n".into(), email: String::new(), phone: None };
    let hold =
        Hold { quote: quote(), guest: guest.clone(), requests: None, reference: None, admission: None };
    let payment = DeskPayment::AtHotel;
    let booking = BookForGuest { quote: quote(), guest, requests: None, reference: None, payment };
    let content = search::ReviewText { rating: 9, title: "t".into(), text: "x".into(), author: "a".into() };
    let modify = Modify { reservation, expect: None, guest: None, requests: None };
    let modify = ModifyWithDetails { modify, details: DetailsChange::default() };
    let positions: [(reservations::Command, u8); 5] = [
        (ReviewStay { reservation, content }.into(), 33),
        (SetHotelInfo { hotels: vec![(hotel, HotelInfo::default())] }.into(), 34),
        (HoldWithDetails { hold, details: details.clone() }.into(), 35),
        (BookForGuestWithDetails { booking, details }.into(), 36),
        (modify.into(), 37),
    ];
    for (command, position) in positions {
        assert_eq!(codec::encode(&command)[1], position, "{command:?}");
    }
    let vat_id = payments::SetVatId { hotel, vat_id: "v".into() };
    assert_eq!(codec::encode(&payments::Command::from(vat_id)), b"\x01\x16\x01\x01v");
    let register = Register { email: "e".into(), name: "n".into(), password_hash: "p".into() };
    let language = "ja".to_owned();
    let accounts: [(users::Command, &[u8]); 2] = [
        (
            RegisterWithLanguage { register, language: language.clone() }.into(),
            b"\x01\x18\x01e\x01n\x01p\x02ja",
        ),
        (SetLanguage { language }.into(), b"\x01\x19\x02ja"),
    ];
    for (command, bytes) in accounts {
        assert_eq!(codec::encode(&command), bytes, "{command:?}");
    }
}

#[test]
fn messages_of_terms_and_roles_keep_their_bytes() {
    use contracts::HotelRole;
    use contracts::users::{self, SetRoles, SetRolesAtHotels};
    use domain::{MealPlan, RatePlanId, TimeOfDay};
    let (hotel, meal_plans) = (HotelId(1), vec![(RatePlanId(2), MealPlan::HalfBoard)]);
    let set = reservations::SetMealPlans { hotels: vec![(hotel, meal_plans.clone())] };
    assert_eq!(codec::encode(&reservations::Command::from(set)), [1, 38, 1, 1, 1, 2, 2]);
    let update = search::UpdateTerms { hotel, check_in: TimeOfDay::hour(2), meal_plans, at: Timestamp(3) };
    assert_eq!(codec::encode(&search::Command::from(update)), [1, 9, 1, 120, 1, 2, 2, 6]);
    let roles = SetRoles { email: "e".into(), roles: users::Roles::default() };
    let set = SetRolesAtHotels { roles, role: HotelRole::Receptionist };
    assert_eq!(codec::encode(&users::Command::from(set)), b"\x01\x1a\x01e\x00\x00\x00\x01");
}

#[test]
fn messages_of_tourist_taxes_and_children_keep_their_bytes() {
    use domain::pricing::TaxAmount;
    use domain::{TaxDue, TouristTax};
    use reservations::{
        BookForGuest, BookForParty, ChangeStayOfParty, Command, DeskPayment, GuestDetails, HoldForParty,
        HoldStay, Party, SetTouristTaxes,
    };
    let (hotel, children) = (HotelId(1), vec![4]);
    let (name, due) = ("t".to_owned(), TaxDue::AtHotel);
    let tax = TouristTax { name, amount: 3, exempt_below_age: Some(9), nights_max: None, due };
    let taxes = b"\x01\x01t\x06\x01\x09\x00\x01";
    let set = Command::from(SetTouristTaxes { hotels: vec![(hotel, vec![tax.clone()])] });
    assert_eq!(codec::encode(&set), [b"\x01\x27\x01\x01", &taxes[..]].concat());
    let update = search::UpdateTouristTaxes { hotel, taxes: vec![tax], at: Timestamp(3) };
    let update = search::Command::from(update);
    assert_eq!(codec::encode(&update), [b"\x01\x0a\x01", &taxes[..], b"\x06"].concat());
    let at_hotel = TaxAmount { name: "t".into(), amount: 3, included: false };
    let party = Party { children: children.clone(), taxes_at_hotel: vec![at_hotel] };
    assert_eq!(codec::encode(&party), b"\x01\x01\x04\x01\x01t\x06\x00");

    let guest = Guest { name: "n".into(), email: String::new(), phone: None };
    let (requests, reference, admission) = (None, None, None);
    let hold = Hold { quote: quote(), guest: guest.clone(), requests, reference, admission };
    let booking = BookForGuest {
        quote: quote(),
        guest,
        requests: None,
        reference: None,
        payment: DeskPayment::AtHotel,
    };
    let change = reservations::ChangeStay {
        reservation: RESERVATION,
        expect: None,
        quote: quote(),
        penalty: None,
        admission,
    };
    let details = GuestDetails::default();
    let positions: [(Command, u8); 4] = [
        (
            HoldForParty { hold: hold.clone(), details: details.clone(), children: children.clone() }.into(),
            40,
        ),
        (HoldStay { hold, guest: details.clone(), children: children.clone() }.into(), 43),
        (BookForParty { booking, details, children: children.clone() }.into(), 41),
        (ChangeStayOfParty { change, children }.into(), 42),
    ];
    for (command, position) in positions {
        let bytes = codec::encode(&command);
        assert_eq!((bytes[1], bytes.last_chunk()), (position, Some(&[1, 4])), "{command:?}");
    }
}

#[test]
fn commands_of_reviews_and_photos_keep_their_bytes() {
    use domain::{PhotoId, ReviewId};
    use search::{
        AddPhoto, AddReview, AnswerReview, Command, ModerateReview, Photo, PhotoFile, RemovePhoto,
        UpdatePhoto,
    };
    let (hotel, id, review) = (HotelId(1), PhotoId(2), ReviewId(3));
    let content = search::ReviewText { rating: 9, title: "t".into(), text: "x".into(), author: "a".into() };
    let add =
        AddReview { reservation: ReservationId(4), hotel, stayed_until: Date(5), content, at: Timestamp(6) };
    let photo = Photo { id, alt_text: "p".into(), widths: vec![480], height: 7, version: 1 };
    let files = vec![PhotoFile { width: 480, jpeg: vec![8] }];
    let commands: [(Command, &[u8]); 6] = [
        (add.into(), b"\x01\x03\x04\x01\x0a\x09\x01t\x01x\x01a\x0c"),
        (ModerateReview { review, rejected_because: None }.into(), &[1, 4, 3, 0]),
        (AnswerReview { review, text: Some("y".into()) }.into(), b"\x01\x05\x03\x01\x01y"),
        (
            AddPhoto { hotel, photo, files }.into(),
            b"\x01\x06\x01\x02\x01p\x01\xfb\xe0\x01\x07\x01\x01\xfb\xe0\x01\x01\x08",
        ),
        (
            UpdatePhoto { hotel, photo: id, alt_text: None, position: Some(2), expect: Some(1) }.into(),
            &[1, 7, 1, 2, 0, 1, 2, 1, 1],
        ),
        (RemovePhoto { hotel, photo: id }.into(), &[1, 8, 1, 2]),
    ];
    for (command, bytes) in commands {
        assert_eq!(codec::encode(&command), bytes, "{command:?}");
    }
}
