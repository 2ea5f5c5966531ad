//! Completes a stay that was created from a closure, using an imported row. The row is applied like the
//! portal's first message.

use contracts::channels::{ChannelBooking, ChannelPayment, ChannelStay, Decisions, Origin, Side};
use contracts::reservations::{
    ApplyChannelBooking, ExternalReservation, ExternalStay, IMPORTED_NAME, PortalStay, RecordOutcome,
    Reservation,
};
use domain::{ChannelMessageId, Hotel, Money};

use super::{Revision, base};
use crate::Turn;
use crate::booking::external::imported_payment;
use crate::booking::{find, save};

/// The reservation gets no owner, so that any sender may revise it later, as after an import.
pub(crate) fn complete(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    mut reservation: Reservation,
    row: &ExternalReservation,
) -> RecordOutcome {
    let Some(stay) = reservation.stays.iter().find(|stay| stay.is_external) else {
        return RecordOutcome::Differs;
    };
    let id = reservation.id;
    let desk = base::stay(&reservation, stay);
    let mut record = base::record(&reservation);
    let request = ApplyChannelBooking {
        hotel: hotel.id,
        message: ChannelMessageId(0),
        origin: Origin::Connection,
        booking: booking(hotel, row, &desk),
        decisions: Decisions { side: Some(Side::Desk), ..Decisions::default() },
        resolved_by: None,
    };
    // The message repeats the front desk's values. Making them the base avoids a conflict.
    record.stays = vec![desk];
    reservation.origin.portal = Some(Box::new(record));
    let mut revision = Revision::new(turn, &request, hotel);
    let Some(part) = revision.parts(true, Vec::new()).into_iter().flatten().next() else {
        return RecordOutcome::Differs;
    };
    if revision.revise(turn, reservation, request.booking.id.clone(), part).is_err() {
        return RecordOutcome::Differs;
    }
    let Some(mut reservation) =
        find(turn, id).filter(|reservation| !reservation.origin.source.is_provisional())
    else {
        return RecordOutcome::Differs;
    };
    // The desk may have recorded the same payment.
    let paid = (row.paid - reservation.paid()).min(reservation.due_from_guest());
    let posting = revision.recorder.posting;
    if let Some(record) = reservation.origin.portal.as_mut().filter(|_| paid > 0) {
        posting.paid_elsewhere(&mut reservation.folio, paid);
        (record.was_imported, record.money.was_listed_apart) = (true, row.details.collected > 0);
        save(turn, reservation, posting.now);
    }
    RecordOutcome::Completed
}

fn booking(hotel: &Hotel, row: &ExternalReservation, desk: &PortalStay) -> ChannelBooking {
    let (channel, id) = row.source.external_id().unwrap_or_default();
    let collected = row.details.collected.min(row.paid);
    let mut guest = row.guest.clone();
    if guest.name == IMPORTED_NAME {
        guest.name.clear();
    }
    ChannelBooking {
        channel: channel.to_owned(),
        id: id.to_owned(),
        revision: 1,
        guest,
        country: row.country.clone(),
        requests: row.details.requests.clone(),
        stays: row.stays.iter().map(|stay| room(hotel, stay, desk)).collect(),
        commission: Some(Money::new(row.details.commission, hotel.currency)),
        collected: (collected > 0).then(|| Money::new(collected, hotel.currency)),
        payment: imported_payment(row).unwrap_or(ChannelPayment::AtHotel),
        ..ChannelBooking::default()
    }
}

/// A stay created from a closure starts with one adult and no price. Any other value was entered at the front
/// desk, and is kept.
fn room(hotel: &Hotel, row: &ExternalStay, desk: &PortalStay) -> ChannelStay {
    let has_party = desk.adults != 1 || !desk.children.is_empty();
    let (adults, children) =
        if has_party { (desk.adults, &desk.children) } else { (row.adults, &row.children) };
    let has_price = desk.prices.iter().any(|price| *price > 0);
    let (total, nights) =
        if has_price { (desk.gross.iter().sum(), &desk.gross) } else { (row.total, &row.nightly) };
    ChannelStay {
        key: None,
        room: String::new(),
        room_type: Some(row.room_type),
        rate_plan: row.rate_plan,
        check_in: row.dates.check_in(),
        check_out: row.dates.check_out(),
        adults,
        children: children.clone(),
        total: Money::new(total, hotel.currency),
        nights: nights.clone(),
        guest_name: row.guest_name.clone(),
    }
}
