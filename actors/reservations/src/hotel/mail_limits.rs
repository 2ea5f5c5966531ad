//! Daily limits on the recipients of staff's mail. The mails have the hotel's name and come from its server, so whoever finds a
//! browser that is signed in could ask any number of strangers for money.
//!
//! An address counts for 24 hours after the latest mail to it, and further mails to it are free. For example, at an inn of 12 rooms
//! Ann writes to 20 addresses, signs in again, and can write to 80 more. Bob can then write to 24 others, because all staff together
//! may write to 100 + 2 × 12.

use std::collections::BTreeMap;

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::reservations::{Invoice, Refusal, Reservation, Source};
use contracts::role_at;
use contracts::users::{ManagerAlert, NotifyManagers};
use domain::{Hotel, HotelId};
use protocol::{Personal, Timestamp, codec};

use crate::Turn;
use crate::frame::clock;
use crate::hotel::mailed_texts::can_direct;
use crate::hotel::trees::{MAILED, Mailed};
use crate::records::HOTELS;

/// How long a recipient counts.
const WINDOW_SECS: i64 = 24 * 3600;
/// A person who writes to more recipients needs a recent sign-in, and each further one is logged.
const UNLOGGED_RECIPIENTS_MAX: usize = 20;
/// A name with more words may be a message.
const NAME_WORDS_MAX: usize = 5;
/// The most rooms that raise a limit. Managers can enter any number of them.
const COUNTED_ROOMS_MAX: usize = 1_000;

/// Who has worded a mail. Each kind is counted separately.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Wording {
    /// Staff, or a client in its own name.
    Own,
    /// One of our templates, such as a confirmation, at an address that a person of staff can choose.
    Template,
    /// A template with a text that such a person may have typed. It counts as their own.
    Filled,
}

impl Wording {
    /// That of a mail about a reservation. A plain name says nothing, and the request of a guest who has booked online is their own.
    pub fn of_booking(reservation: &Reservation) -> Self {
        let booker = &reservation.booker;
        let is_message = |name: &String| {
            can_direct(name)
                || name.split(domain::text::is_space).count() > NAME_WORDS_MAX
                || name.contains(|one: char| one.is_ascii_digit())
        };
        let mut names =
            reservation.stays.iter().filter_map(|stay| stay.guest_name.as_ref()).chain([&booker.guest.name]);
        let is_from_desk = matches!(reservation.origin.source, Source::FrontDesk | Source::Import { .. });
        let has_request = booker.requests.as_ref().is_some_and(|text| is_from_desk || can_direct(text));
        let has_buyer = booker
            .details
            .invoice
            .as_ref()
            .is_some_and(|buyer| can_direct(&buyer.name) || buyer.address.lines().any(can_direct));
        if has_request || has_buyer || names.any(is_message) { Self::Filled } else { Self::Template }
    }

    /// That of a mail with an invoice, whose buyer and charges are typed.
    pub fn of_invoice(invoice: &Invoice) -> Self {
        let mut invoice = invoice.clone();
        let vat_id = invoice.buyer().and_then(|buyer| buyer.vat_id.clone());
        let mut texts = invoice.recipient.texts();
        texts.extend(invoice.content.lines.texts());
        if texts.iter().any(|text| Some(text) != vat_id.as_ref() && can_direct(text)) {
            Self::Filled
        } else {
            Self::Template
        }
    }

    /// The most recipients of one person, and of the hotel.
    fn recipients_max(self, hotel: &Hotel) -> (usize, usize) {
        let rooms = hotel.room_types.iter().filter(|one| one.active).map(|one| one.rooms as usize);
        let rooms = rooms.sum::<usize>().min(COUNTED_ROOMS_MAX);
        match self {
            Self::Own | Self::Filled => (100, 100 + 2 * rooms),
            Self::Template => (300 + 3 * rooms, 600 + 6 * rooms),
        }
    }
}

/// Counts the recipient of a mail that the caller causes. A refusal writes nothing.
pub(crate) fn count(turn: &mut Turn<'_>, id: HotelId, wording: Wording, email: &str) -> Result<(), Refusal> {
    let subject = turn.caller().effective_subject();
    let is_person = subject.starts_with("usr_");
    // The confirmations of guests and of integrations are not staff's mail.
    if role_at(turn.caller(), id).is_none() || (wording != Wording::Own && !is_person) {
        return Ok(());
    }
    let wording = if wording == Wording::Filled { Wording::Own } else { wording };
    let Some(hotel) = turn.get(&HOTELS, &id).map(|row| row.hotel) else { return Ok(()) };
    let hash = |text: &str| codec::hash128(&[&id.0.to_be_bytes(), text.as_bytes()]) as u64;
    let sender = hash(subject);
    let recipient = hash(&domain::email::key(email));
    // A test clock plays the bookings of many days within minutes.
    let now = if wording == Wording::Template { clock::now(turn, id) } else { turn.now() };
    // A clock that was set back leaves later times, which would count for too long.
    let is_recent = |at: Timestamp| at <= now && now < at.plus_secs(WINDOW_SECS);
    let key = (id, wording as u8);
    let mut row = turn.get(&MAILED, &key).unwrap_or_default();
    row.mails.retain(|mail| is_recent(mail.at));
    let is_same = |mail: &Mailed| (mail.sender, mail.recipient) == (sender, recipient);
    let is_new = !row.mails.iter().any(is_same);
    let of_sender = latest_mails(row.mails.iter().filter(|mail| mail.sender == sender));
    let (person_max, hotel_max) = wording.recipients_max(&hotel);
    let is_logged = is_person && wording == Wording::Own && of_sender.len() >= UNLOGGED_RECIPIENTS_MAX;
    let limits = [
        (of_sender, if is_person { person_max } else { hotel_max }),
        (latest_mails(row.mails.iter()), hotel_max),
    ];
    let mut is_last = false;
    for (counted, max) in limits.iter().filter(|(counted, _)| !counted.contains_key(&recipient)) {
        if counted.len() >= *max {
            let oldest = counted.values().min().copied().unwrap_or(now);
            let retry_after_secs = (oldest.seconds() + WINDOW_SECS + 1 - now.seconds()) as u32;
            return Err(Refusal::MailLimitReached { retry_after_secs });
        }
        is_last |= counted.len() + 1 == *max;
    }
    // No writes above this line, no refusals below it.
    let entry = super::security_entry(turn, SecurityKind::ManyMailsSent, id);
    if is_logged && is_new {
        turn.audit(id.0, entry.clone());
    }
    // The last mail that is allowed tells the managers, because a refused turn leaves nothing.
    if is_last && !row.alerted_at.is_some_and(is_recent) {
        row.alerted_at = Some(now);
        turn.emit(id.0, RecordSecurityEntry { kind: SecurityKind::MailLimitReached, ..entry });
        let alert = ManagerAlert::MailLimitReached;
        turn.emit(id.0, NotifyManagers { hotel: id, alert, email: hotel.email, language: hotel.language });
    }
    row.mails.retain(|mail| !is_same(mail));
    row.mails.push(Mailed { sender, recipient, at: now });
    turn.put(&MAILED, &key, &row);
    Ok(())
}

/// Whether a mail from a template may go. The action that causes it succeeds either way.
pub(crate) fn admits(turn: &mut Turn<'_>, hotel: HotelId, wording: Wording, email: Option<&str>) -> bool {
    email.is_none_or(|email| count(turn, hotel, wording, email).is_ok())
}

/// Whether emails to the guest may include text typed into the booking. A visitor can enter anybody's
/// address, so this needs a verified address or a payment.
pub(crate) fn may_mail_typed_texts(reservation: &Reservation) -> bool {
    !reservation.booker.owner.is_guest()
        || reservation.booker.email_check.is_confirmed
        || reservation.was_paid()
}

/// The time of the latest mail to each recipient. `mails` has the oldest first.
fn latest_mails<'a>(mails: impl Iterator<Item = &'a Mailed>) -> BTreeMap<u64, Timestamp> {
    let mut latest = BTreeMap::new();
    latest.extend(mails.map(|mail| (mail.recipient, mail.at)));
    latest
}
