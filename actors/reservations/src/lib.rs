//! Reservations: hotels with their rooms, rates and nightly inventory; offers; and guests' reservations from
//! the hold to check-out.
//!
//! Invariants (each is a function in [`invariants`]):
//! - for each room type and night, the rooms held and sold never exceed the inventory plus the overbooking
//!   allowance, unless another system or an outage has overbooked it, or the allowance was lowered;
//! - the rooms taken in the calendar equal the sum of active reservations, out-of-order rooms and blocked
//!   rooms;
//! - a numbered room has at most one stay a night, and its vacancies lie between its stays, outages and
//!   closures;
//! - a folio has the nights of its quote and the accepted payments; a hold has no folio, and has an expiry
//!   time;
//! - a charge is on at most one valid invoice, and a hotel's invoices form a hash chain and are numbered
//!   without gaps;
//! - if a payer's valid invoices exceed their charges, the night audit lists the reservation;
//! - each journal entry balances, a reservation's entries add up to its folio, and a closed day keeps its
//!   hash;
//! - the cash book's balance equals that of the journal's cash account;
//! - a company's account adds up to its open items, and has the same invoices as its reservations;
//! - until it is erased, a confirmed reservation refers to a guest record, as does each room with a named
//!   guest;
//! - at each hotel, an unpaid hold is counted once for its owner and once for its IP address;
//! - a hotel's enquiries are bounded, and have a timer that deletes them;
//! - the quoted price is charged to the cent; a client can only choose to pay part of a folio.
//!
//! Layers, of which each imports only earlier ones: `records`, `frame`, `chart`, `events`, `inventory`, `books`,
//! `hotel`, `folio`, `rooms`, `guests`, `companies`, `blocks`, `documents`, `booking`, `invoices`, `statements`,
//! `feeds`, `test_clock`, `lifecycle`, `reports`, `mails`, `transfer`, `service`.
//!
//! Deliberately absent: removal of past calendar rows (they are small, and serve as history); the bank;
//! search.

mod blocks;
mod booking;
mod books;
mod chart;
mod companies;
pub mod documents;
mod events;
mod feeds;
mod folio;
mod frame;
mod guests;
mod hotel;
mod inventory;
mod invoices;
mod lifecycle;
mod mails;
mod records;
mod reports;
mod rooms;
mod service;
mod statements;
mod test_clock;
mod transfer;

pub use documents::booking_links::BookingLinks;
pub use documents::ics::calendar_file;
pub use documents::{calendar_name, confirmation_name, confirmation_pdf, link_for};
pub use feeds::outgoing::file as feed_file;
pub use frame::zone;
pub use invoices::bill::Bill;
pub use invoices::document::{Described, described, invoice_file_name, invoice_pdf, invoice_xml};
pub use mails::{Mails, preview_mail};
pub use records::timer::Timer;
pub use service::effects::ReservationEffects;
pub use service::invariants;

use contracts::reservations::{Answer, Command, Query, Refusal, Reply};
use group::{Distribution, IsFinal, RowKey, Service, View};
use protocol::Contract;
use protocol::Principal;
use serde::{Deserialize, Serialize};
use token::MacKey;

use crate::lifecycle::{going_live, lost_period};

/// The service of each [`group::handler`] in this crate.
type ThisService = Reservations;
type Turn<'a> = group::Turn<'a, Reservations>;

/// The state machine.
#[derive(Debug, Clone)]
pub struct Reservations {
    links: MacKey,
}

impl Reservations {
    /// Takes the key for the secret links in guests' mails: `cluster_key.booking_link_mac("booking-link")`.
    /// Only queries use it, so that turns are the same on every replica.
    pub fn new(links: MacKey) -> Self {
        Self { links }
    }
}

/// A side effect that the leader performs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// Sends a mail about a reservation.
    Mail { reservation: domain::ReservationId, occasion: Occasion, to: Recipient },
    /// Sends an invoice or a credit note to its payer.
    MailInvoice { invoice: domain::InvoiceId },
    /// Sends the staff message with this index.
    MailMessage { reservation: domain::ReservationId, index: u16, invoice: Option<domain::InvoiceId> },
    /// Sends the hotel its emergency list, as of the time of sending.
    MailEmergencyList { hotel: domain::HotelId, ordered_at: protocol::Timestamp },
    /// Tells the hotel of a surge of bookings since this time.
    MailSurge { hotel: domain::HotelId, since: protocol::Timestamp },
    /// Tells the hotel that it has new enquiries.
    MailEnquiries { hotel: domain::HotelId, ordered_at: protocol::Timestamp },
}

/// The reason for a mail.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Occasion {
    Confirmed,
    Cancelled,
    /// The secret link was replaced by the one with this number.
    LinkReplaced {
        number: u32,
    },
    /// The stay was changed. `number` counts the reservation's changes.
    StayChanged {
        number: u8,
    },
    /// Someone requested the link by entering the booking number.
    LinkRequested {
        at: protocol::Timestamp,
    },
    /// The stay has been over for a day. It has no review, or the hotel has a text for this mail.
    ReviewInvited,
    /// The guest's address was replaced. The mail goes to the former address with this index.
    EmailReplaced {
        index: u8,
    },
    /// The code that confirms an unpaid booking. `number` counts the mails with a code.
    EmailCode {
        number: u8,
    },
    /// The guest was asked to pay, at this time.
    PaymentRequested {
        at: protocol::Timestamp,
    },
    /// A portal has overbooked the hotel with this version of the reservation.
    Overbooked {
        version: u32,
    },
    /// The stay begins soon. Its registration form is not filled in, or the hotel has a text for this mail.
    RegistrationInvited,
    /// An option was created or changed. `version` is the version before the change.
    Offered {
        version: u32,
    },
    /// A payment dispute has reached this state. `version` is the version before the change.
    Dispute {
        version: u32,
        state: contracts::payments::DisputeState,
    },
    /// A refund that was made in the bank's dashboard has succeeded.
    RefundAtBank {
        refund: domain::RefundId,
        amount: domain::Money,
    },
    /// Staff took the cancellation back. `number` counts the reinstatements.
    Reinstated {
        number: u32,
    },
    /// The hotel's text on keys was released at this time.
    Keys {
        at: protocol::Timestamp,
    },
    /// The bank could not pay out a refund, possibly after the guest was told that it had.
    RefundFailed {
        refund: domain::RefundId,
        amount: domain::Money,
    },
}

impl Occasion {
    /// The guest's email address for this mail.
    pub(crate) fn guest_email(self, reservation: &contracts::reservations::Reservation) -> Option<&str> {
        match self {
            Self::EmailReplaced { index } => {
                reservation.booker.former_emails.get(usize::from(index))?.as_deref()
            }
            _ => reservation.booker.guest.email.as_deref(),
        }
    }
}

/// The recipient of a mail. Each has a separate effect, so that a hotel's broken mailbox does not delay
/// guests' mails.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Recipient {
    Guest,
    /// The hotel, if it has a mail address.
    Hotel,
}

impl Service for Reservations {
    type Contract = contracts::reservations::Reservations;
    type Effect = Effect;
    type Timer = Timer;
    type Note = contracts::search::TakenRooms;

    const RULES: u32 = 2;
    const MIGRATIONS: &[group::Migration] = service::migrations::ALL;
    const TIME_ZONES: bool = true;
    const NEEDS_CERTAIN_TIME: bool = true;
    const TREES: &[&[group::Declaration]] = &[
        blocks::trees::TREES,
        booking::indexes::TREES,
        booking::trees::TREES,
        books::trees::TREES,
        chart::trees::TREES,
        companies::trees::TREES,
        guests::trees::TREES,
        hotel::trees::TREES,
        inventory::trees::TREES,
        invoices::trees::TREES,
        records::indexes::TREES,
        records::TREES,
        reports::trees::TREES,
        rooms::trees::TREES,
        statements::fingerprints::TREES,
        statements::transfers::TREES,
        transfer::trees::TREES,
        books::state::TREES,
    ];

    fn distribution() -> Option<Distribution> {
        Some(service::shards::distribution())
    }

    fn apply(&self, turn: &mut Turn<'_>, command: Command) -> Result<Reply, Refusal> {
        lost_period::notice_gap(turn);
        let access = Self::Contract::command_access(&command);
        frame::admit(turn.caller(), Self::Contract::command_resource(&command), access)?;
        let mut reply = command.dispatch(self, &mut *turn)?;
        booking::partner::limit_reply(turn.caller(), &mut reply);
        Ok(reply)
    }

    fn is_temporary(refusal: &Refusal) -> bool {
        matches!(
            refusal,
            Refusal::TooManyHolds { .. }
                | Refusal::AddressLimitReached { .. }
                | Refusal::SalesPaused
                | Refusal::NumbersInDoubt
                | Refusal::MailLimitReached { .. }
                | Refusal::Enquiry(contracts::reservations::EnquiryRefusal::TooMany)
        )
    }

    fn fire(&self, turn: &mut Turn<'_>, timer: Timer) {
        lost_period::notice_gap(turn);
        match timer {
            Timer::ExpireHold(id) | Timer::ExpireOption(id) => booking::expire::expire(turn, id),
            Timer::ForgetHold(id, until) => booking::sale::hold_limits::forget(turn, id, until),
            Timer::SendRefund(reservation) => booking::stay::arrival::send_refund(turn, reservation),
            Timer::Collect(reservation) => booking::dues::collect::wake(turn, reservation),
            Timer::InviteToRegister(reservation) => booking::register::invite(turn, reservation),
            Timer::CancelTestBookings(first) => going_live::cancel_test_bookings(turn, first),
            Timer::CloseDemoHotels(first) => going_live::close_demo_hotels(turn, first),
            Timer::Midnight(hotel) => inventory::ari_watch::time_changed(turn, hotel),
            Timer::MailEmergencyList(hotel, version) => hotel::emergency_mail::wake(turn, hotel, version),
            Timer::WatchEnquiries(hotel) => booking::sale::enquiries::wake(turn, hotel),
            Timer::Retax(hotel, version) => booking::tax_change::retax_next(turn, hotel, version),
            Timer::AskPortals(after, since) => booking::portal_pause::ask_after(turn, after, since),
            Timer::Reindex(after) => hotel::reindex::send_next(turn, after),
            Timer::ExpireRegister(hotel) => booking::register::entries::expire(turn, hotel),
            Timer::CloseDay(hotel) => {
                books::close::wake(turn, hotel);
                invoices::automatic::issue_due(turn, hotel);
            }
            Timer::CreditInvoices(reservation) => invoices::automatic::credit_outdated(turn, reservation),
            Timer::AnnounceMoves(reservation, date) => events::stays::announce_moves(turn, reservation, date),
            Timer::MailConfirmation(id) => booking::lost_booking::mail_confirmation(turn, id),
            Timer::EndLostPeriod => lost_period::end(turn),
            Timer::CloseQuietGaps(after) => lost_period::close_quiet_gaps(turn, after),
            Timer::FollowBank(after) => books::restart::restart_for_bank(turn, after),
            Timer::TestClock(hotel) => test_clock::wake(turn, hotel),
            Timer::CutOffBlock(block) => blocks::edit::cut_off(turn, block),
            Timer::InviteToReview(reservation) => {
                booking::stay::invite_to_review::invite_to_review(turn, reservation);
            }
        }
    }

    fn catch_up(&self, turn: &mut Turn<'_>, lost: protocol::LostPeriod) {
        lost_period::notice_gap(turn);
        lost_period::catch_up(turn, lost);
    }

    fn timer_secs_max(&self, turn: &Turn<'_>, timer: &Timer) -> Option<i64> {
        service::timers::secs_max(turn, timer)
    }

    fn summarise(notes: &[Self::Note]) -> Vec<group::Outgoing> {
        inventory::calendar::events_to_search(notes)
    }

    fn redact(&self, turn: &Turn<'_>, reply: &mut Reply) {
        booking::privacy::erase::redact(turn, reply);
    }

    fn query(&self, view: &View<'_>, caller: &Principal, query: Query) -> Result<Answer, Refusal> {
        frame::admit(caller, Self::Contract::query_resource(&query), Self::Contract::query_access(&query))?;
        let mut answer = query.dispatch(self, (view, caller))?;
        booking::partner::limit_answer(view, caller, &mut answer)?;
        Ok(answer)
    }

    fn is_heavy(command: &Command) -> bool {
        matches!(command, Command::UndoCalendarChange(_))
            || matches!(command, Command::SetCalendar(request) if inventory::set_calendar::is_large(request))
    }

    fn long_poll(query: &Query) -> Option<IsFinal<Self>> {
        let is_final: IsFinal<Self> = |_, answer| *answer != Answer::PaymentApplied(false);
        matches!(query, Query::AwaitPaymentApplied(_)).then_some(is_final)
    }

    fn polled_row(query: &Query) -> Option<RowKey> {
        let Query::AwaitPaymentApplied(request) = query else { return None };
        Some(crate::records::RESERVATIONS.key(&request.reservation))
    }

    fn violations(&self, view: &View<'_>) -> Vec<String> {
        invariants::all(view)
    }
}
