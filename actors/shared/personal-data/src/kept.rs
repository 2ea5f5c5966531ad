//! The data that an erasure leaves.

use contracts::privacy::Retention;
use contracts::reservations::{BookingNumber, GuestReservation, RecordPart};
use poem_openapi::{Enum, Object};

use crate::Records;

/// Data that an erasure leaves.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "PrivacyKept", skip_serializing_if_is_none)]
pub struct Kept {
    /// Its kind
    pub kind: KeptKind,
    /// The data, and why it stays
    pub description: String,
    /// The reservation that it belongs to
    pub reservation_id: Option<String>,
    /// The guest record that stays
    pub guest_id: Option<String>,
    /// The last day on which it is kept. Absent if there is none
    pub until: Option<edge::Date>,
}

/// The kind of data that an erasure leaves.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename = "PrivacyKeptKind", rename_all = "snake_case")]
pub enum KeptKind {
    Documents,
    Register,
    OtherBooking,
    Company,
    GuestRecord,
    References,
    Amounts,
    Backups,
}

impl Kept {
    fn new(kind: KeptKind, description: impl Into<String>) -> Self {
        Self { kind, description: description.into(), reservation_id: None, guest_id: None, until: None }
    }
}

pub(crate) fn all(records: &Records, retention: Retention) -> Vec<Kept> {
    let mut kept: Vec<_> =
        records.reservations.iter().flat_map(|booking| of_booking(booking, retention)).collect();
    for guest in records.guests().filter(|guest| guest.part == RecordPart::Address) {
        let id = guest.record.id;
        let text = format!(
            "The guest record {id} without the address, because it has other bookings; erase it by its id"
        );
        kept.push(Kept { guest_id: Some(id.to_string()), ..Kept::new(KeptKind::GuestRecord, text) });
    }
    if records.reservations().any(|own| own.reservation.booker.reference.is_some()) {
        kept.push(Kept::new(
            KeptKind::References,
            "The ids that the bookings have at portals or in former systems, so that they are not recorded again, and their references in the events of the last 30 days",
        ));
    }
    if !records.reservations.is_empty() || !records.stray_payments.is_empty() {
        kept.push(Kept::new(
            KeptKind::Amounts,
            "Dates, rooms, amounts and document numbers, without the guest",
        ));
    }
    if !records.is_empty() {
        kept.push(Kept::new(KeptKind::Backups, "Copies in earlier backups, and in any damaged files that `auberge doctor` names, until these are deleted"));
    }
    kept
}

fn of_booking(booking: &GuestReservation, retention: Retention) -> Vec<Kept> {
    let reservation = &booking.reservation;
    let number = BookingNumber::from(reservation.id);
    let mut kept = Vec::new();
    let mut add = |kind: KeptKind, text: String, until: Option<domain::Date>| {
        let reservation_id = Some(reservation.id.to_string());
        let until = until.map(api_types::date);
        kept.push(Kept { reservation_id, until, ..Kept::new(kind, text) });
    };
    // The booking of another person has to reach the end of its own period first.
    let ends = (retention.stay_days > 0)
        .then(|| reservation.dates().check_out().plus_days(retention.stay_days.into()));
    if reservation.has_invoice() && !booking.is_only_registered() {
        let text = format!(
            "The invoices, receipts and credit notes of booking {number}, with the guest's name, the buyer's address and the descriptions of charges, as tax law requires"
        );
        let until = retention.invoice_kept_until(reservation.last_document_date());
        let later = until.zip(ends).map(|(until, ends)| until.max(ends));
        add(KeptKind::Documents, text, if booking.is_own() { until } else { later });
    }
    if let Some(until) = booking.register_kept_until {
        let text =
            format!("The entries of booking {number} in the guest register, which the hotel has to keep");
        add(KeptKind::Register, text, Some(until));
    }
    if !booking.is_own() && !booking.is_former {
        let text = format!("The requests and notes of booking {number}, which is another person's");
        add(KeptKind::OtherBooking, text, ends);
    }
    let has_company = reservation.billing.company.is_some()
        || reservation.folio.lines.iter().any(|line| line.payer.company().is_some());
    if !booking.is_former
        && !booking.is_only_registered()
        && (has_company || reservation.origin.block.is_some())
    {
        let text = format!(
            "The company or block of booking {number} with its organiser, and the references of the company's payments, because other bookings and the accounts need them; if one has this person's name, rename it"
        );
        add(KeptKind::Company, text, None);
    }
    kept
}
