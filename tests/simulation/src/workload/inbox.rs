//! A channel manager delivers bookings over the API, and staff resolves those that wait. The services' own invariants check them.

use channels::Channels;
use contracts::channels::{
    ChannelBooking, ChannelPayment, ChannelStay, ChannelTouristTax, DeliverBooking, ListMessages,
    MessageStatus, Resolution, ResolveMessage, Side,
};
use contracts::reservations::Reservation;
use domain::Money;

use crate::Violation;
use crate::workload::fixtures::staff;
use crate::world::World;

impl World {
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
        let booking = ChannelBooking {
            channel: "portal".into(),
            id: self.rng.below(2).to_string(),
            revision: self.rng.below(9) as u64,
            is_cancelled: self.rng.chance(40),
            guest: found.booker.guest.clone(),
            country: None,
            requests: None,
            stays: vec![stay],
            cancellation_fee: None,
            commission: None,
            payment: ChannelPayment::AtHotel,
            tourist_tax: ChannelTouristTax::AsConfigured,
        };
        self.send::<Channels>(&manager, DeliverBooking { hotel, booking, expect: None }.into()).map(drop)
    }
}
