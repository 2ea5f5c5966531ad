//! Assigns each row to its hotel's shard. The ids of a hotel's reservations contain the hotel's slot. Every
//! tree in [`crate::state`] is listed here.

use contracts::reservations::Reply;
use group::Distribution;
use protocol::Slot;

use crate::books::state as books;
use crate::state::{
    BANK, BOOKING_LIST, BY_CHANGE, BY_EXTERNAL_ID, BY_HOTEL, BY_NUMBER, BY_OWNER, BY_REFERENCE, CALENDAR,
    CALENDAR_CHANGES, CARD_GENERATIONS, CHART_REVISIONS, COUNTED_HOLDS, DEADLINES, FEEDS, FOLIO_DATES,
    GUEST_RESERVATIONS, GUEST_TERMS, GUESTS, HOLD_COUNTERS, HOTEL_TIMERS, HOTELS, INVOICE_SEQUENCE, INVOICES,
    INVOICES_BY_CHANGE, INVOICES_BY_DATE, LAST_CALENDAR_CHANGE, LAST_INVOICE, LETTERHEADS, MERGED_GUESTS,
    NO_SHOWS, OCCUPIED_ROOMS, OPEN_BALANCES, OWED_TO_GUESTS, PAID, PAYMENT_REQUESTED, POSTPONED,
    PROMOTION_USES, RECONCILED, REPLACED_NIGHTS, RESERVATIONS, ROOM_TYPES, ROOMS, SEGMENTS, SETTINGS, STAYS,
    TEST_CLOCKS, Timer, UNPAID,
};
use crate::{Effect, Reservations};

pub(crate) fn distribution() -> Distribution {
    Distribution::new::<Reservations>(of_timer, of_effect)
        .replies::<Reservations>(of_reply)
        .by_slot(HOTELS, |hotel| hotel.slot())
        .by_slot(ROOM_TYPES, |room_type| room_type.slot())
        .by_slot(CALENDAR, |(room_type, _)| room_type.slot())
        .by_slot(crate::state::ARI_WATCHES, |hotel| hotel.slot())
        .by_slot(RESERVATIONS, |reservation| reservation.slot())
        .by_slot(BY_OWNER, |(_, _, reservation)| reservation.slot())
        .by_slot(BY_REFERENCE, |(_, _, _, reservation)| reservation.slot())
        .by_slot(BY_HOTEL, |(hotel, _, _)| hotel.slot())
        .in_every_shard(SETTINGS, |settings, _| settings)
        .in_every_shard(BANK, |mode, _| mode)
        .by_slot(COUNTED_HOLDS, |id| id.slot())
        .by_slot(HOLD_COUNTERS, |key| Slot::of(*key))
        .by_slot(PAID, |(_, reservation)| reservation.slot())
        .in_every_shard(RECONCILED, |one, other| one.common(other))
        .by_slot(POSTPONED, |reservation| reservation.slot())
        .by_slot(CARD_GENERATIONS, |payment| payment.slot())
        .by_slot(TEST_CLOCKS, |hotel| hotel.slot())
        .by_slot(HOTEL_TIMERS, |(hotel, _, _)| hotel.slot())
        .by_slot(BY_NUMBER, |(_, reservation)| reservation.slot())
        .by_slot(REPLACED_NIGHTS, |(hotel, ..)| hotel.slot())
        .by_slot(CALENDAR_CHANGES, |(hotel, _)| hotel.slot())
        .by_slot(LAST_CALENDAR_CHANGE, |hotel| hotel.slot())
        .by_slot(UNPAID, |(hotel, _, _)| hotel.slot())
        .by_slot(PAYMENT_REQUESTED, |(hotel, _)| hotel.slot())
        .by_slot(DEADLINES, |(hotel, ..)| hotel.slot())
        .by_slot(ROOMS, |(hotel, _)| hotel.slot())
        .by_slot(SEGMENTS, |(room_type, ..)| room_type.slot())
        .by_slot(CHART_REVISIONS, |hotel| hotel.slot())
        .by_slot(OPEN_BALANCES, |(hotel, _)| hotel.slot())
        .by_slot(crate::state::WAITING_MESSAGES, |(hotel, _)| hotel.slot())
        .by_slot(BY_EXTERNAL_ID, |(hotel, _)| hotel.slot())
        .by_slot(INVOICES, |invoice| invoice.slot())
        .by_slot(INVOICE_SEQUENCE, |(hotel, _)| hotel.slot())
        .by_slot(INVOICES_BY_DATE, |(hotel, ..)| hotel.slot())
        .by_slot(crate::state::OPEN_INVOICES, |(hotel, _)| hotel.slot())
        .by_slot(INVOICES_BY_CHANGE, |(hotel, ..)| hotel.slot())
        .by_slot(BY_CHANGE, |(hotel, ..)| hotel.slot())
        .by_slot(FOLIO_DATES, |(hotel, ..)| hotel.slot())
        .by_slot(LAST_INVOICE, |hotel| hotel.slot())
        .by_slot(crate::state::INVOICES_DUE, |(hotel, ..)| hotel.slot())
        .by_slot(crate::state::OUTDATED_INVOICES, |(hotel, _)| hotel.slot())
        .by_slot(LETTERHEADS, |(hotel, _)| hotel.slot())
        .by_slot(NO_SHOWS, |(hotel, ..)| hotel.slot())
        .by_slot(PROMOTION_USES, |(hotel, _)| hotel.slot())
        .by_slot(GUESTS, |(hotel, _)| hotel.slot())
        .by_slot(GUEST_TERMS, |(hotel, ..)| hotel.slot())
        .by_slot(MERGED_GUESTS, |(hotel, _)| hotel.slot())
        .by_slot(GUEST_RESERVATIONS, |(guest, ..)| guest.slot())
        .by_slot(BOOKING_LIST, |(hotel, ..)| hotel.slot())
        .by_slot(STAYS, |(hotel, ..)| hotel.slot())
        .by_slot(OCCUPIED_ROOMS, |(room, ..)| room.slot())
        .by_slot(OWED_TO_GUESTS, |(hotel, _)| hotel.slot())
        .by_slot(crate::state::PAID_TOO_LATE, |(hotel, _)| hotel.slot())
        .by_slot(crate::state::DISPUTED, |(hotel, _)| hotel.slot())
        .by_slot(FEEDS, |(hotel, _)| hotel.slot())
        .by_slot(crate::state::BY_PERSON, |(_, reservation)| reservation.slot())
        .by_slot(crate::state::GUESTS_BY_PERSON, |(_, hotel, _)| hotel.slot())
        .by_slot(crate::state::RETENTION, |(.., id)| Slot::of(*id))
        .by_slot(crate::state::REGISTER, |(hotel, ..)| hotel.slot())
        .by_slot(crate::state::REGISTER_PASSES, |hotel| hotel.slot())
        .by_slot(crate::state::BLOCKS, |block| block.slot())
        .by_slot(crate::state::BLOCKS_BY_END, |(hotel, ..)| hotel.slot())
        .by_slot(crate::state::BLOCK_CODES, |(hotel, _)| hotel.slot())
        .by_slot(crate::state::BY_BLOCK, |(block, _)| block.slot())
        .by_slot(crate::state::COMPANIES, |(hotel, _)| hotel.slot())
        .by_slot(crate::state::COMPANY_CODES, |(hotel, _)| hotel.slot())
        .by_slot(crate::state::BY_COMPANY, |(company, ..)| company.slot())
        .by_slot(crate::state::UNINVOICED, |(company, ..)| company.slot())
        .by_slot(crate::state::ACCOUNT_ENTRIES, |(company, _)| company.slot())
        .by_slot(crate::state::LAST_ACCOUNT_ENTRY, |company| company.slot())
        .by_slot(crate::state::OPEN_ITEMS, |(hotel, ..)| hotel.slot())
        .by_slot(crate::state::ENTRIES_BY_INVOICE, |invoice| invoice.slot())
        .by_slot(crate::state::COMPANY_PAYMENTS, |(hotel, ..)| hotel.slot())
        .by_slot(books::CASH_ENTRIES, |(hotel, ..)| hotel.slot())
        .by_slot(books::CASH_DAYS, |(hotel, ..)| hotel.slot())
        .by_slot(books::DRAWERS, |(hotel, _)| hotel.slot())
        .by_slot(books::BOOKS, |hotel| hotel.slot())
        .by_slot(books::JOURNAL, |(hotel, ..)| hotel.slot())
        .by_slot(books::OPEN_DAYS, |(hotel, ..)| hotel.slot())
        .by_slot(books::CLOSED_DAYS, |(hotel, ..)| hotel.slot())
        .by_slot(books::PAST_DAYS, |(hotel, ..)| hotel.slot())
        .by_slot(books::BALANCES, |(hotel, ..)| hotel.slot())
        .by_slot(books::CARRIED, |(hotel, ..)| hotel.slot())
}

fn of_effect(effect: &Effect) -> Slot {
    match effect {
        Effect::Mail { reservation, .. } | Effect::MailMessage { reservation, .. } => reservation.slot(),
        Effect::MailInvoice { invoice } => invoice.slot(),
    }
}

fn of_timer(timer: &Timer) -> Slot {
    match timer {
        Timer::ExpireHold(reservation)
        | Timer::ExpireOption(reservation)
        | Timer::SendRefund(reservation)
        | Timer::Collect(reservation)
        | Timer::CreditInvoices(reservation)
        | Timer::CancelTestBookings(reservation)
        | Timer::InviteToRegister(reservation)
        | Timer::InviteToReview(reservation) => reservation.slot(),
        Timer::TestClock(hotel)
        | Timer::CloseDemoHotels(hotel)
        | Timer::Reindex(hotel)
        | Timer::Midnight(hotel)
        | Timer::CloseDay(hotel)
        | Timer::FollowBank(hotel)
        | Timer::ExpireRegister(hotel) => hotel.slot(),
        Timer::CutOffBlock(block) => block.slot(),
        Timer::ForgetHold(id, _) => id.slot(),
    }
}

fn of_reply(reply: &Reply) -> Option<Slot> {
    match reply {
        Reply::Reservation(reservation) => Some(reservation.id.slot()),
        Reply::Posted(posted) => Some(posted.reservation.id.slot()),
        Reply::Changed(changed) => Some(changed.reservation.id.slot()),
        Reply::ManagedHotel(managed) => Some(managed.hotel.id.slot()),
        Reply::Room(room) => Some(room.id.slot()),
        Reply::Rooms(rooms) => rooms.first().map(|room| room.id.slot()),
        Reply::Recorded(recorded) => recorded.first().map(|recorded| recorded.reservation.slot()),
        Reply::Invoice(status) => Some(status.invoice.content.id.slot()),
        Reply::Guest(guest) => Some(guest.id.slot()),
        Reply::Block(block) => Some(block.id.slot()),
        Reply::RoomingList(booked) => booked.reservations.first().map(|reservation| reservation.slot()),
        Reply::Company(company) => Some(company.id.slot()),
        Reply::AccountEntry(entry) => Some(entry.company.slot()),
        Reply::CashEntry(entry) => Some(entry.hotel.slot()),
        Reply::Done(())
        | Reply::Kept(_)
        | Reply::PaymentOpening(_)
        | Reply::Imported(_)
        | Reply::TestClock(_)
        | Reply::Deleted(_) => None,
    }
}
