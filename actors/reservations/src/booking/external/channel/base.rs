//! The merge base: a reservation in the form that is compared with its portal's messages.

use contracts::reservations::{PortalRecord, PortalStay, Reservation, Source, State, Stay};
use domain::StayDates;
use protocol::codec;

/// The reservation's portal record. If it has none, the portal is assumed to have the reservation's current
/// state.
pub(crate) fn record(reservation: &Reservation) -> PortalRecord {
    if let Some(record) = reservation.origin.portal.as_deref() {
        return record.clone();
    }
    let stays =
        reservation.stays.iter().filter(|own| own.is_external && reservation.state == State::Confirmed);
    PortalRecord {
        texts: texts(reservation).into(),
        stays: stays.map(|own| stay(reservation, own)).collect(),
        ..PortalRecord::default()
    }
}

/// See [`PortalRecord::texts`].
pub(super) fn texts(reservation: &Reservation) -> [String; 5] {
    let contracts::reservations::Booker { guest, details, requests, .. } = &reservation.booker;
    let [email, phone, country, requests] =
        [&guest.email, &guest.phone, &details.country, requests].map(|text| text.clone().unwrap_or_default());
    [guest.name.clone(), email, phone, country, requests]
}

pub(super) fn stay(reservation: &Reservation, stay: &Stay) -> PortalStay {
    let mut gross = vec![0; stay.nights.len()];
    for (_, line) in reservation.folio.standing() {
        if line.stay == Some(stay.number) && line.item.is_in_room_price() {
            // A tax rounding line can be dated on the day of departure.
            let night = (line.date.0.abs_diff(stay.check_in().0) as usize).min(gross.len() - 1);
            gross[night] += line.amount;
        }
    }
    PortalStay {
        number: stay.number,
        key: None,
        room_type: stay.last_night().room_type,
        rate_plan: stay.last_night().rate_plan,
        dates: StayDates::new(stay.check_in(), stay.check_out())
            .expect("stays lie within the dates of a quote"),
        adults: stay.adults,
        children: stay.children.clone(),
        gross,
        tourist_tax: 0,
        prices: stay.nights.iter().map(|night| night.price).collect(),
        name_check: name_check(stay.guest_name.as_deref()),
    }
}

/// Prepares a reservation that was entered by hand for the first message of its portal, which has the `wanted` rooms.
pub(super) fn adopt(reservation: &mut Reservation, channel: &str, wanted: &[&PortalStay]) {
    let mut record = record(reservation);
    // Staff may have added a room because the portal has. It must not be booked a second time.
    for index in 0..reservation.stays.len() {
        let own = stay(reservation, &reservation.stays[index]);
        let is_alike = |one: &&PortalStay| (one.room_type, one.dates) == (own.room_type, own.dates);
        let is_missing = record.stays.len() < wanted.len()
            && record.stays.iter().filter(is_alike).count() < wanted.iter().copied().filter(is_alike).count();
        if is_missing && !reservation.stays[index].is_external && reservation.state == State::Confirmed {
            reservation.stays[index].is_external = true;
            record.stays.push(own);
        }
    }
    reservation.origin.portal = Some(Box::new(record));
    // Reports list each spelling of a portal separately.
    if let Source::Channel { name, .. } = &mut reservation.origin.source {
        channel.clone_into(name);
    }
    // The booking is real, so going live must not cancel it, unless it has a test's money.
    let has_money = !(reservation.billing.payments.is_empty() && reservation.billing.settled.is_empty())
        || reservation.dues.open_payment.is_some()
        || reservation.valid_invoices().next().is_some()
        || reservation.valid_company_invoices().next().is_some();
    if !has_money && !reservation.origin.is_discarded {
        reservation.origin.test_bank = None;
    }
}

pub(super) fn name_check(name: Option<&str>) -> u16 {
    name.map_or(0, |name| codec::hash128(&[name.as_bytes()]) as u16)
}
