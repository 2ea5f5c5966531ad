//! The entries in the history of a reservation.

use api_types::{Balance, Id};
use contracts::reservations::{FolioLine, Note, Reservation, TimelineEntry};
use domain::StayId;
use poem_openapi::Object;
use protocol::Timestamp;

use super::messages::ReservationMessage;

/// An entry in the history of a reservation.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct HistoryEntry {
    /// When it happened.
    pub at: edge::Instant,
    /// The event, as in `timeline` of the reservation; `note` for a note; `message` for an email of staff;
    /// `restrictions_overridden`, `price_agreed`, `line_posted`, `line_moved` and `line_split`.
    pub what: String,
    /// Who did it: a user, a client, a guest's session or the bearer of the secret link. Absent if a service or a timer did it.
    pub by: Option<String>,
    /// The name that the hotel keeps for that user.
    pub by_name: Option<String>,
    /// The total that staff has agreed.
    total: Option<Balance>,
    /// The total that the reservation would have had without that agreement.
    list_total: Option<Balance>,
    /// The text of a note, the reason for an override, or the description of a line.
    text: Option<String>,
    /// The room, if it happened to one of several, or if a line was posted to one.
    stay_id: Option<Id<StayId>>,
    /// The email that staff has written.
    sent_message: Option<ReservationMessage>,
}

impl HistoryEntry {
    fn new(at: Timestamp, what: &str, by: Option<String>) -> Self {
        Self {
            at: at.into(),
            what: what.to_owned(),
            by,
            by_name: None,
            total: None,
            list_total: None,
            text: None,
            stay_id: None,
            sent_message: None,
        }
    }
}

pub(super) fn entries(reservation: Reservation, notes: Vec<Note>) -> Vec<HistoryEntry> {
    let (id, currency) = (reservation.id, reservation.currency);
    let stay_id = |stay| Id(StayId::new(id, stay));
    let prices = reservation.terms.agreed_prices.into_iter().map(|price| HistoryEntry {
        total: Some(Balance::new(price.total, currency)),
        list_total: Some(Balance::new(price.list_total, currency)),
        ..HistoryEntry::new(price.at, "price_agreed", Some(price.by))
    });
    let events = reservation.timeline.into_iter().map(|TimelineEntry { at, event, by, stay }| HistoryEntry {
        stay_id: stay.map(stay_id),
        ..HistoryEntry::new(at, event.into_str(), by)
    });
    let notes = notes.into_iter().map(|Note { at, by, text, is_override, .. }| HistoryEntry {
        text: Some(text),
        ..HistoryEntry::new(at, if is_override { "restrictions_overridden" } else { "note" }, Some(by))
    });
    let messages = reservation.correspondence.messages.into_iter().enumerate().map(|(index, message)| {
        let entry = HistoryEntry::new(message.at, "message", Some(message.by.clone()));
        HistoryEntry { sent_message: Some(ReservationMessage::new(index, message)), ..entry }
    });
    // The copy of a line that has moved, and the parts of one that was split, have the author of the first posting.
    let is_copy = |line: &FolioLine| line.reverses.is_none() && line.moved_from.or(line.split_from).is_some();
    let lines = reservation.folio.lines.into_iter().filter(|line| !is_copy(line) && !line.is_taken_over());
    let lines = lines.filter(|line| line.by.is_some() && line.replaces.is_none()).map(|line| {
        let what = if line.is_moved_away() {
            "line_moved"
        } else if line.is_split_away() || (line.item.is_share() && line.reverses.is_none()) {
            "line_split"
        } else {
            "line_posted"
        };
        HistoryEntry {
            text: Some(guest_texts::folio_text(guest_texts::Locale::DEFAULT, &line.item, line.amount)),
            stay_id: line.stay.map(stay_id),
            ..HistoryEntry::new(line.posted_at, what, line.by)
        }
    });
    let mut entries: Vec<_> = events.chain(prices).chain(notes).chain(messages).chain(lines).collect();
    // Stable: events of one instant keep their order.
    entries.sort_by_key(|entry| entry.at);
    entries
}
