//! The shards of timers, effects and replies. The ids of a hotel's records contain the hotel's slot.

use contracts::reservations::Reply;
use group::Distribution;
use protocol::Slot;

use crate::records::timer::Timer;
use crate::{Effect, Reservations};

pub(crate) fn distribution() -> Distribution {
    Distribution::new::<Reservations>(timer_slot, effect_slot).replies::<Reservations>(reply_slot)
}

fn effect_slot(effect: &Effect) -> Slot {
    match effect {
        Effect::Mail { reservation, .. } | Effect::MailMessage { reservation, .. } => reservation.slot(),
        Effect::MailInvoice { invoice } => invoice.slot(),
        Effect::MailEnquiries { hotel, .. }
        | Effect::MailSurge { hotel, .. }
        | Effect::MailEmergencyList { hotel, .. } => hotel.slot(),
    }
}

fn timer_slot(timer: &Timer) -> Slot {
    match timer {
        Timer::ExpireHold(reservation)
        | Timer::ExpireOption(reservation)
        | Timer::SendRefund(reservation)
        | Timer::Collect(reservation)
        | Timer::AnnounceMoves(reservation, _)
        | Timer::CreditInvoices(reservation)
        | Timer::MailConfirmation(reservation)
        | Timer::CancelTestBookings(reservation)
        | Timer::InviteToRegister(reservation)
        | Timer::InviteToReview(reservation) => reservation.slot(),
        Timer::TestClock(hotel)
        | Timer::CloseDemoHotels(hotel)
        | Timer::Reindex(hotel)
        | Timer::Retax(hotel, _)
        | Timer::AskPortals(hotel, _)
        | Timer::Midnight(hotel)
        | Timer::MailEmergencyList(hotel, _)
        | Timer::WatchEnquiries(hotel)
        | Timer::CloseDay(hotel)
        | Timer::FollowBank(hotel)
        | Timer::CloseQuietGaps(hotel)
        | Timer::ExpireRegister(hotel) => hotel.slot(),
        Timer::CutOffBlock(block) => block.slot(),
        Timer::ForgetHold(id, _) => id.slot(),
        // Each new shard sets its own.
        Timer::EndLostPeriod => Slot::default(),
    }
}

fn reply_slot(reply: &Reply) -> Option<Slot> {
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
        Reply::SentEnquiry(sent) => Some(sent.id.slot()),
        Reply::Sale(sale) => Some(sale.hotel.slot()),
        Reply::OpenedPayments(opened) => opened.first().map(|(reservation, _)| reservation.slot()),
        Reply::Done(())
        | Reply::CalendarOutcome(_)
        | Reply::NoteIndex(_)
        | Reply::Kept(_)
        | Reply::Amount(_)
        | Reply::PreparedRefund(_)
        | Reply::PaymentOpening(_)
        | Reply::Imported(_)
        | Reply::TestClock(_)
        | Reply::Deleted(_) => None,
    }
}
