//! The document with a person's data (GDPR, articles 15 and 20).

use std::collections::BTreeMap;

use api_types::channel_message::ChannelMessage;
use api_types::{Money, ReservationGuest, Review, date};
use contracts::payments::{GuestPayment, RefundReason};
use contracts::reservations::{
    BookingNumber, ContactDetails, GuestRecord, GuestReservation, RecordPart, Registration, Stay,
};
use contracts::users::RecordExport;
use edge::{Date, Instant};
use group::Call;
use poem_openapi::Object;
use poem_openapi::types::ToJSON;
use protocol::Personal;

use crate::enquiries::ExportedEnquiry;
use crate::people::own_registrations;
use crate::{PersonalData, Records, Result};

/// The personal data of one person.
#[derive(Object, edge::WriteJson)]
#[oai(rename = "PrivacyExport", skip_serializing_if_is_none)]
pub struct Export {
    /// The account with this address. Absent for the managers of hotels
    user: Option<ExportedAccount>,
    /// The hotels to whose staff the address is invited
    invited_hotel_ids: Vec<String>,
    /// Whether an account has requested the address as its new one
    is_pending_address: bool,
    /// The person's records at hotels
    guest_records: Vec<ExportedGuest>,
    /// The reservations with this address, and those that the account or the guest has made, the oldest first
    reservations: Vec<ExportedReservation>,
    /// The guest's rooms in the reservations of other people. For a person in the guest register, their entries
    other_reservations: Vec<ExportedRooms>,
    /// The reservations in which another address has replaced this one
    former_reservation_ids: Vec<String>,
    /// The payments of the reservations, and all others that were made under this address
    payments: Vec<ExportedPayment>,
    /// The reviews of the stays
    reviews: Vec<Review>,
    /// The bookings from portals that wait for a hotel's staff
    channel_messages: Vec<ExportedMessage>,
    /// The enquiries that hotels have not answered
    enquiries: Vec<ExportedEnquiry>,
}

/// A message from a portal in an export.
#[derive(Object, edge::WriteJson)]
struct ExportedMessage {
    /// The hotel
    hotel_id: String,
    /// The message
    channel_message: ChannelMessage,
    /// Its other personal texts, such as the address and the requests
    other_texts: Vec<String>,
}

/// An account in an export.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct ExportedAccount {
    /// `usr_…`
    id: String,
    /// The email address
    email: String,
    /// The address that is to replace it
    pending_email: Option<String>,
    /// The user's name
    name: String,
    /// The name that the account had before
    former_name: Option<String>,
    /// The language of mails; empty if it is not known
    language: String,
    /// Whether two-step verification is on
    two_step: bool,
    /// The names of its passkeys
    passkeys: Vec<String>,
    /// The names that hotels keep for it as a member of staff. An erasure leaves them for as long as invoices are kept
    staff_names: Vec<String>,
    /// When it was created
    created_at: Instant,
}

/// A guest record in an export.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct ExportedGuest {
    /// `gst_…`
    id: String,
    /// The hotel
    hotel_id: String,
    /// The name, and the ways to reach the guest
    contact_details: api_types::Schema<ContactDetails>,
    /// Notes of the hotel's staff
    note_texts: Vec<String>,
    /// Other names, addresses and phone numbers with which the guest has booked
    other_texts: Vec<String>,
    /// When it was made
    created_at: Instant,
}

/// A guest's part of another person's reservation in an export.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct ExportedRooms {
    /// `rsv_…`
    reservation_id: String,
    /// The hotel's name
    hotel_name: String,
    /// The guest's rooms
    stays: Vec<ExportedStay>,
    /// Their entries in the guest register. A user's own export has the numbers of documents masked
    registrations: Vec<api_types::Schema<Registration>>,
    /// The descriptions of their charges, and the texts on the guest's invoices
    other_texts: Vec<String>,
}

/// A reservation in an export.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct ExportedReservation {
    /// `rsv_…`
    id: String,
    /// The booking number
    booking_number: String,
    /// The hotel's name
    hotel_name: String,
    /// As that of a reservation
    status: String,
    /// The date of arrival
    check_in: Date,
    /// The date of departure
    check_out: Date,
    /// The names of the room types
    room_type_name: String,
    /// The number of rooms
    rooms: u32,
    /// The number of people, with the children
    guests: u32,
    /// The ages of the children
    children: Vec<u32>,
    /// Its rooms
    stays: Vec<ExportedStay>,
    /// The rooms that were cancelled alone
    cancelled_stays: Vec<ExportedStay>,
    /// The masked card that the bank has saved for later charges
    saved_card: Option<String>,
    /// The price of the stay
    total: Money,
    /// The guest
    guest: ReservationGuest,
    /// The guest's earlier addresses
    former_emails: Vec<String>,
    /// The country of residence
    country: Option<String>,
    /// Special requests
    requests: Option<String>,
    /// The planned time of arrival
    arrival_time: Option<String>,
    /// The buyer on receipts
    invoice_address: Option<api_types::Schema<contracts::reservations::InvoiceAddress>>,
    /// The guest's entries in the guest register, without companions. A user's own export has the numbers of documents masked
    registrations: Vec<api_types::Schema<Registration>>,
    /// The numbers of its invoices
    invoice_numbers: Vec<String>,
    /// The buyers on its invoices
    invoice_buyers: Vec<api_types::Schema<contracts::reservations::Buyer>>,
    /// The booker's own reference
    reference: Option<String>,
    /// Notes of the hotel's staff
    note_texts: Vec<String>,
    /// All its other personal texts, such as the descriptions of charges
    other_texts: Vec<String>,
    /// When it was made
    created_at: Instant,
}

/// A room of a reservation in an export.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct ExportedStay {
    /// The name of the room type
    room_type_name: String,
    /// The date of arrival
    check_in: Date,
    /// The date of departure
    check_out: Date,
    /// The number of adults
    adults: u32,
    /// The ages of the children
    children: Vec<u32>,
    /// The name of its guest, if that is not the guest who has booked
    guest_name: Option<String>,
}

/// A payment in an export.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct ExportedPayment {
    /// `pay_…`
    id: String,
    /// `rsv_…`
    reservation_id: String,
    /// The guest's name on the receipt
    name: String,
    /// The guest's address at the time
    email: Option<String>,
    /// In minor units
    amount: Option<i64>,
    /// The currency of the amount and the refunds
    currency: Option<String>,
    /// How it was paid
    payment_method: api_types::PaymentMethodCode,
    /// The masked card, or the method at the hotel
    payment_method_name: Option<String>,
    /// The invoice that it was recorded for
    invoice_id: Option<String>,
    /// The bank's id of a payment by card
    bank_reference: Option<String>,
    /// Present if the payment has succeeded
    receipt_number: Option<String>,
    /// The amounts of its refunds, in minor units
    refund_amounts: Vec<i64>,
    /// The words of staff about its refunds
    note_texts: Vec<String>,
    /// When it was started
    created_at: Instant,
}

impl PersonalData {
    /// The document with the records. The security log gets an entry first.
    ///
    /// # Errors
    /// If the caller's sign-in is not recent, or `users` is unavailable.
    pub async fn export(&self, caller: &Call, records: Records) -> Result<Export> {
        let caller = Call { deadline: Call::anonymous(crate::TIMEOUT).deadline, ..caller.clone() };
        let mut hotels = BTreeMap::new();
        hotels.extend(records.guests.iter().map(|guest| (guest.record.hotel, None)));
        hotels.extend(records.enquiries.iter().map(|enquiry| (enquiry.hotel, None)));
        for GuestReservation { reservation, .. } in &records.reservations {
            hotels.insert(reservation.hotel, Some(reservation.id));
        }
        let hotels = hotels.into_iter().filter(|_| !records.is_own).collect();
        self.client.call(&caller, RecordExport { account: records.user(), hotels }).await?;
        let Records {
            subject,
            is_own,
            leaves_others: _,
            mut guests,
            mut reservations,
            made_for_others,
            mut payments,
            stray_payments,
            reviews,
            messages,
            enquiries,
        } = records;
        // A record with other reservations may be another person's, whom only staff can tell apart.
        guests.retain(|guest| {
            guest.part == RecordPart::Whole || (guest.part == RecordPart::Address && !is_own)
        });
        reservations.extend(made_for_others.into_iter().map(as_booker_sees_it));
        let (former, own): (Vec<_>, Vec<_>) = reservations.into_iter().partition(|booking| booking.is_former);
        let (own, others): (Vec<_>, Vec<_>) = own.into_iter().partition(GuestReservation::is_own);
        payments.extend(stray_payments);
        // The payment of a room's guest has the booker's address, and is not the booker's data.
        payments.retain(|one| {
            one.payment.payer.is_none_or(|payer| payer.stay().is_none())
                || others.iter().any(|booking| booking.reservation.id == one.payment.reservation)
        });
        Ok(Export {
            user: subject.account.map(|account| ExportedAccount {
                id: account.id.to_string(),
                email: account.email,
                pending_email: account.pending_email,
                name: account.name,
                former_name: subject.former_name,
                language: account.language,
                two_step: subject.has_second_factor,
                passkeys: subject.passkeys,
                staff_names: subject.staff_names,
                created_at: account.created_at.into(),
            }),
            invited_hotel_ids: subject.invitations.iter().map(|(hotel, _)| hotel.to_string()).collect(),
            is_pending_address: subject.is_pending_address,
            guest_records: guests.into_iter().map(|guest| guest_record(guest.record)).collect(),
            reservations: own.into_iter().map(reservation).collect(),
            other_reservations: others.into_iter().map(rooms).collect(),
            former_reservation_ids: former.iter().map(|booking| booking.reservation.id.to_string()).collect(),
            payments: payments.into_iter().map(payment).collect(),
            reviews: reviews.into_iter().map(Review::from).collect(),
            channel_messages: messages.into_iter().map(message).collect(),
            enquiries: enquiries.into_iter().map(ExportedEnquiry::from).collect(),
        })
    }
}

impl Export {
    /// The document as a file.
    pub fn to_json_file(&self) -> String {
        format!("{:#}\n", self.to_json().unwrap_or_default())
    }
}

/// Without the guest's entries in the register, and without staff's words.
fn as_booker_sees_it(mut booking: GuestReservation) -> GuestReservation {
    booking.register.clear();
    booking.reservation.correspondence.notes.clear();
    booking.reservation.correspondence.messages.clear();
    booking.reservation.folio.lines.iter_mut().for_each(|line| line.reason = None);
    booking.invoices.clear();
    booking
}

/// The texts that no member of `shown` has, each once. So a new personal field is exported before it has a member of its own.
fn other_texts(mut texts: Vec<String>, shown: &impl ToJSON) -> Vec<String> {
    let shown = shown.to_json_string();
    texts.sort_unstable();
    texts.dedup();
    texts.retain(|text| !shown.contains(&text.to_json_string()));
    texts
}

fn message(mut message: contracts::channels::ChannelMessage) -> ExportedMessage {
    // Not the desk's side of a clash, which may be about another person.
    let texts = message.booking.texts();
    let hotel_id = message.hotel.to_string();
    let channel_message = ChannelMessage::from(message);
    ExportedMessage { hotel_id, other_texts: other_texts(texts, &channel_message), channel_message }
}

fn guest_record(mut record: GuestRecord) -> ExportedGuest {
    let texts = record.texts();
    let exported = ExportedGuest {
        id: record.id.to_string(),
        hotel_id: record.hotel.to_string(),
        contact_details: record.details.into(),
        note_texts: record.notes.into_iter().map(|note| note.text).collect(),
        other_texts: Vec::new(),
        created_at: record.created_at.into(),
    };
    ExportedGuest { other_texts: other_texts(texts, &exported), ..exported }
}

fn rooms(booking: GuestReservation) -> ExportedRooms {
    let registrations = own_registrations(&booking).into_iter().map(Into::into).collect();
    let GuestReservation { mut reservation, hotel_name, mut invoices, register, rooms, .. } = booking;
    let is_own = |stay: Option<u16>| stay.is_some_and(|stay| rooms.contains(&stay));
    reservation.folio.lines.retain(|line| is_own(line.stay) || is_own(line.payer.stay()));
    reservation.correspondence.messages.retain(|message| is_own(message.payer.stay()));
    let texts =
        [reservation.folio.texts(), reservation.correspondence.messages.texts(), invoices.texts()].concat();
    let stays = reservation.all_stays().map(|(one, _)| one).filter(|one| is_own(Some(one.number)));
    // A companion has no room of their own, and the name on the room is another person's.
    let shared =
        register.iter().filter(|_| rooms.is_empty()).filter_map(|entry| reservation.stay(entry.stay));
    let shared = shared.map(|one| ExportedStay { guest_name: None, ..stay(one) });
    let exported = ExportedRooms {
        reservation_id: reservation.id.to_string(),
        hotel_name,
        stays: stays.map(stay).chain(shared).collect(),
        registrations,
        other_texts: Vec::new(),
    };
    ExportedRooms { other_texts: other_texts(texts, &exported), ..exported }
}

fn reservation(booking: GuestReservation) -> ExportedReservation {
    let registrations = own_registrations(&booking).into_iter().map(Into::into).collect();
    let GuestReservation { reservation: whole, hotel_name, mut invoices, .. } = booking;
    let mut reservation = whole.without_paying_guests();
    reservation.correspondence.messages.retain(|message| message.payer == domain::Payer::Booker);
    invoices.retain(|invoice| {
        reservation.billing.invoices.iter().any(|own| own.invoice.id == invoice.content.id)
    });
    let texts = [reservation.texts(), invoices.texts()].concat();
    let language = Some(reservation.booker.details.language.clone()).filter(|tag| !tag.is_empty());
    let created_at = reservation.created_at();
    let exported = ExportedReservation {
        id: reservation.id.to_string(),
        booking_number: BookingNumber::from(reservation.id).to_string(),
        hotel_name,
        status: reservation.status().as_str().to_owned(),
        check_in: date(reservation.dates().check_in()),
        check_out: date(reservation.departure()),
        room_type_name: reservation.as_quote().room_name,
        rooms: reservation.rooms(),
        guests: reservation.guests(),
        children: reservation.as_quote().children.into_iter().map(u32::from).collect(),
        stays: reservation.stays.iter().map(stay).collect(),
        cancelled_stays: reservation.cancelled_stays.iter().map(stay).collect(),
        saved_card: reservation.dues.card.as_ref().map(|card| card.label.clone()),
        total: whole.total().into(),
        guest: ReservationGuest { language, ..reservation.booker.guest.into() },
        former_emails: reservation.booker.former_emails.into_iter().flatten().collect(),
        country: reservation.booker.details.country,
        requests: reservation.booker.requests,
        arrival_time: reservation.booker.details.arrival.map(|time| time.to_string()),
        invoice_address: reservation.booker.details.invoice.map(Into::into),
        registrations,
        invoice_numbers: reservation.billing.invoices.into_iter().map(|one| one.invoice.number).collect(),
        invoice_buyers: invoices
            .into_iter()
            .filter_map(|invoice| invoice.buyer().cloned().map(Into::into))
            .collect(),
        reference: reservation.booker.reference,
        note_texts: reservation.correspondence.notes.into_iter().map(|note| note.text).collect(),
        other_texts: Vec::new(),
        created_at: created_at.into(),
    };
    ExportedReservation { other_texts: other_texts(texts, &exported), ..exported }
}

fn stay(stay: &Stay) -> ExportedStay {
    ExportedStay {
        room_type_name: stay.room_name.clone(),
        check_in: date(stay.check_in()),
        check_out: date(stay.leaves_on()),
        adults: stay.adults,
        children: stay.children.iter().copied().map(u32::from).collect(),
        guest_name: stay.guest_name.clone(),
    }
}

fn payment(GuestPayment { payment, name, email, .. }: GuestPayment) -> ExportedPayment {
    let notes = payment.refunds.iter().flat_map(|refund| {
        let reason = if let RefundReason::Requested(words) = &refund.reason { Some(words) } else { None };
        reason.into_iter().chain(&refund.settled_otherwise)
    });
    let notes = notes.chain(&payment.void_reason);
    ExportedPayment {
        id: payment.id.to_string(),
        reservation_id: payment.reservation.to_string(),
        name,
        email,
        amount: payment.amount.map(|money| money.amount),
        currency: payment.amount.map(|money| money.currency.to_string()),
        refund_amounts: payment.refunds.iter().map(|refund| refund.amount.amount).collect(),
        note_texts: notes.filter(|words| !words.is_empty()).cloned().collect(),
        payment_method: payment.hotel_method.into(),
        payment_method_name: payment.method,
        invoice_id: payment.invoice.map(|invoice| invoice.to_string()),
        bank_reference: payment.bank_reference,
        receipt_number: payment.receipt_number,
        created_at: payment.created_at.into(),
    }
}
