//! Messages from portals, as the inbox sends them.

use contracts::channels::{
    BookingOutcome, ChannelBooking, ChannelStatus, ChannelStay, Channels, Command, Decisions, Origin,
};
use contracts::reservations::{ApplyChannelBooking, GetNightAudit, NightAudit, Reservation};
use domain::{ChannelMessageId, Currency, Money, StayDates};
use protocol::Principal;

use super::{ReservationBench, guest, hotel, read, staff};

/// A double for one adult.
pub fn room(dates: StayDates, total: i64) -> ChannelStay {
    ChannelStay {
        key: None,
        room: "DBL".into(),
        room_type: Some(hotel().room_types[0].id),
        rate_plan: None,
        check_in: dates.check_in(),
        check_out: dates.check_out(),
        adults: 1,
        children: Vec::new(),
        total: Money::new(total, Currency::EUR),
        nights: Vec::new(),
        guest_name: None,
    }
}

pub fn booking(revision: u64, stays: impl IntoIterator<Item = ChannelStay>) -> ChannelBooking {
    ChannelBooking {
        channel: "booking.com".into(),
        id: "4001".into(),
        revision,
        guest: guest(),
        stays: stays.into_iter().collect(),
        ..ChannelBooking::default()
    }
}

pub fn cancelled_if(is_cancelled: bool) -> ChannelStatus {
    if is_cancelled { ChannelStatus::Cancelled } else { ChannelStatus::Confirmed }
}

pub fn cancellation(revision: u64, fee: Option<i64>) -> ChannelBooking {
    let cancellation_fee = fee.map(|fee| Money::new(fee, Currency::EUR));
    ChannelBooking { status: ChannelStatus::Cancelled, cancellation_fee, ..booking(revision, []) }
}

pub fn send(bench: &ReservationBench, booking: ChannelBooking) -> BookingOutcome {
    decide(bench, booking, Decisions::default())
}

pub fn request(booking: ChannelBooking) -> ApplyChannelBooking {
    ApplyChannelBooking {
        hotel: hotel().id,
        message: ChannelMessageId(1),
        origin: Origin::Client { subject: "manager".into(), is_desk: false },
        booking: booking.cleaned(),
        decisions: Decisions::default(),
        resolved_by: None,
    }
}

pub fn decide(bench: &ReservationBench, booking: ChannelBooking, decisions: Decisions) -> BookingOutcome {
    deliver(bench, ApplyChannelBooking { decisions, ..request(booking) })
}

pub fn deliver(bench: &ReservationBench, request: ApplyChannelBooking) -> BookingOutcome {
    bench.call(&Principal::service("channels"), request).unwrap();
    assert_eq!(bench.violations(), [] as [String; 0]);
    let outcome = |sent| if let Command::BookingApplied(event) = sent { Some(event.outcome) } else { None };
    bench.sent::<Channels>().into_iter().find_map(outcome).unwrap()
}

pub fn reservation(bench: &ReservationBench, outcome: &BookingOutcome) -> Reservation {
    read(bench, &staff(hotel().id), outcome.reservation.unwrap()).unwrap()
}

/// The reservation after a message that has no problem.
pub fn applied(bench: &ReservationBench, booking: ChannelBooking) -> Reservation {
    let outcome = send(bench, booking);
    assert_eq!(outcome.problems, []);
    reservation(bench, &outcome)
}

pub fn audit(bench: &ReservationBench) -> NightAudit {
    bench.call(&staff(hotel().id), GetNightAudit { hotel: hotel().id }).unwrap()
}

/// The number of doubles that are taken.
pub fn doubles(bench: &ReservationBench, night: &str) -> u32 {
    super::taken(bench, hotel().room_types[0].id, super::date(night))
}
