//! A channel manager delivers bookings over the API, and staff resolves those that wait and settles the portal's account. The
//! services' own invariants check them.

use channels::Channels;
use contracts::channels::{
    ChannelBooking, ChannelPayment, ChannelStatus, ChannelStay, DeliverBooking, ListMessages, MessageStatus,
    Resolution, ResolveMessage, Side,
};
use contracts::reservations::{
    CompanyKind, ListCompanies, Reservation, ReverseCompanyPayment, WriteOffCompanyItem, WriteOffKind,
};
use domain::Money;
use reservations::Reservations;

use crate::Violation;
use crate::workload::fixtures::staff;
use crate::world::World;

impl World {
    /// After a message, staff enters the portal's payout, and then writes off the rest or reverses the settlement.
    pub fn keep_portal_account(&mut self) -> Result<(), Violation> {
        let Some(found) = self.some_confirmed()? else { return Ok(()) };
        self.use_inbox(&found)?;
        self.cluster.wait(200)?;
        let (hotel, manager) = (found.hotel, staff(found.hotel));
        let companies = self.call::<Reservations, _>(&manager, ListCompanies { hotel })?.unwrap_or_default();
        let portal = companies.iter().find(|one| one.details.kind == CompanyKind::Portal);
        let Some(company) = portal.map(|portal| portal.id) else { return Ok(()) };
        let Some(settled) = self.settle_bookings(hotel, company, true)? else { return Ok(()) };
        let (entry, amount) = (settled.number, Money::new(settled.open().abs(), found.currency));
        if self.rng.chance(30) {
            let request = ReverseCompanyPayment { hotel, company, entry, reason: "Wrong month".into() };
            return self.call::<Reservations, _>(&manager, request).map(drop);
        }
        let kind = WriteOffKind::Rounding;
        let request = WriteOffCompanyItem { hotel, company, entry, amount, kind, reason: None };
        self.call::<Reservations, _>(&manager, request).map(drop)
    }

    /// Resolves a message, or delivers one for the nights of a reservation.
    pub fn use_inbox(&mut self, found: &Reservation) -> Result<(), Violation> {
        let (hotel, manager) = (found.hotel, staff(found.hotel));
        let list = ListMessages { hotel, status: Some(MessageStatus::NeedsStaff), after: None, limit: 1 };
        let waiting = self.call::<Channels, _>(&manager, list)?.ok().and_then(|mut page| page.items.pop());
        if let Some(message) = waiting.filter(|_| self.rng.chance(60)) {
            let resolution = match self.rng.below(5) {
                0 => Resolution::Dismiss,
                1 => Resolution::Pick(Side::Desk),
                2 => Resolution::Pick(Side::Portal),
                _ => Resolution::MapRoom { room: "DBL".into(), room_type: found.room_type() },
            };
            let request = ResolveMessage { hotel, message: message.id, resolution };
            return self.send::<Channels>(&manager, request.into()).map(drop);
        }
        let stay = ChannelStay {
            key: None,
            room: "DBL".into(),
            room_type: self.rng.chance(80).then(|| found.room_type()),
            rate_plan: None,
            check_in: found.dates().check_in(),
            check_out: found.dates().check_out(),
            adults: 1,
            children: Vec::new(),
            total: Money::new(30_000, found.currency),
            nights: Vec::new(),
            guest_name: None,
        };
        let others = [ChannelStatus::Cancelled, ChannelStatus::NoShow, ChannelStatus::Requested];
        let status = others.get(self.rng.below(7)).copied().unwrap_or_default();
        let is_cancelled = matches!(status, ChannelStatus::Cancelled | ChannelStatus::NoShow);
        let money = |amount| Money::new(amount, found.currency);
        let payments = [ChannelPayment::AtHotel, ChannelPayment::AtChannel, ChannelPayment::VirtualCard];
        let booking = ChannelBooking {
            channel: "portal".into(),
            id: self.rng.below(2).to_string(),
            revision: self.rng.below(9) as u64,
            status,
            guest: found.booker.guest.clone(),
            stays: vec![stay],
            cancellation_fee: (is_cancelled && self.rng.chance(50)).then(|| money(9_000)),
            commission: self.rng.chance(80).then(|| money(4_500)),
            collected: self.rng.chance(30).then(|| money(10_000)),
            payment: payments[self.rng.below(payments.len())],
            paid: self.rng.chance(20).then(|| money(5_000)),
            ..ChannelBooking::default()
        };
        self.send::<Channels>(&manager, DeliverBooking { hotel, booking, expect: None }.into()).map(drop)
    }
}
