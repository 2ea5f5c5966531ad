//! Random steps with numbered rooms, incidentals, invoices and the bookings of portals. The service's own invariants check them.

use contracts::reservations::{
    AddFeed, AddOutage, AddRooms, AssignRoom, Buyer, Command, EndOutage, ExternalDetails,
    ExternalReservation, ExternalStatus, ExternalStay, FeedError, FeedEvent, FeedFetched, GetManagedHotel,
    IssueCreditNote, IssueInvoice, ListFeeds, ListRooms, NewLine, Nights, PostLine, PostalAddress,
    RecordReservations, RefreshFeed, RemoveFeed, RemoveRoom, Reservation, Source,
};
use domain::{FeedId, HotelId, Percent};
use reservations::Reservations;

use crate::Violation;
use crate::workload::fixtures::staff;
use crate::world::World;

impl World {
    /// A manager does something about the rooms or the bill of some reservation's hotel.
    pub fn manage_rooms(&mut self) -> Result<(), Violation> {
        let Some((reservation, _)) = self.some_reservation() else { return Ok(()) };
        let found = self.reservation(reservation)?;
        let (hotel, manager) = (found.hotel, staff(found.hotel));
        if let Some(command) = self.back_office(&found) {
            return self.send::<Reservations>(&manager, command).map(|_| ());
        }
        let Ok(rooms) = self.call::<Reservations, _>(&manager, ListRooms { hotel })? else { return Ok(()) };
        let room = self.rng.pick(&rooms).map(|status| status.room.clone());
        let night = found.dates().check_in().plus_days(self.rng.below(2) as i32);
        let stay = found.stays[self.rng.below(found.stays.len())].number;
        let command: Command = match (room, self.rng.below(13)) {
            (Some(room), 0..5) => {
                let from = self.rng.chance(30).then_some(night);
                AssignRoom { reservation, expect: None, stay, room: Some(room.id), from }.into()
            }
            (Some(room), 5 | 6) => match room.outages.last() {
                Some(outage) => {
                    EndOutage { hotel, room: room.id, from: outage.nights.from, expect: None }.into()
                }
                None => AddOutage {
                    hotel,
                    room: room.id,
                    nights: Nights { from: night, to: night },
                    reason: "Leak".into(),
                    expect: None,
                }
                .into(),
            },
            (Some(room), 7) => RemoveRoom { hotel, room: room.id, expect: None }.into(),
            (Some(room), 10..) => {
                let feeds = self.call::<Reservations, _>(&manager, ListFeeds { hotel })?.unwrap_or_default();
                match feeds.first() {
                    Some(feed) if self.rng.chance(70) => RefreshFeed { hotel, feed: feed.id }.into(),
                    Some(feed) => RemoveFeed { hotel, feed: feed.id }.into(),
                    None => AddFeed {
                        hotel,
                        room: room.id,
                        channel: "Portal".into(),
                        url: "https://portal.example/room.ics".into(),
                    }
                    .into(),
                }
            }
            (Some(_), _) => {
                let line = NewLine::Charge {
                    description: "Minibar".into(),
                    amount: 500,
                    tax: Percent::from_basis_points(1_900),
                };
                PostLine { stay: self.rng.chance(70).then_some(stay), ..PostLine::new(reservation, line) }
                    .into()
            }
            (None, _) => {
                let Ok(managed) = self.call::<Reservations, _>(&manager, GetManagedHotel { hotel })? else {
                    return Ok(());
                };
                let types =
                    managed.hotel.room_types.iter().flat_map(|one| (0..one.rooms.min(4)).map(|_| one.id));
                AddRooms { hotel, rooms: (1..).map(|number: u32| number.to_string()).zip(types).collect() }
                    .into()
            }
        };
        self.send::<Reservations>(&manager, command).map(|_| ())
    }

    /// Feeds are fetched for ever, and a run has to end.
    pub fn remove_feeds(&mut self) -> Result<(), Violation> {
        for hotel in (0..super::fixtures::PLACES.len()).map(super::fixtures::hotel_id) {
            for feed in self.call::<Reservations, _>(&staff(hotel), ListFeeds { hotel })?.unwrap_or_default()
            {
                let _ = self.call::<Reservations, _>(&staff(hotel), RemoveFeed { hotel, feed: feed.id })?;
            }
        }
        Ok(())
    }

    /// A portal's calendar, whose bookings come, move and go.
    pub fn fetch_feed(&mut self, hotel: HotelId, feed: FeedId) -> Result<(), Violation> {
        let (today, count) = (self.today(0), self.rng.below(3) as u64);
        let event = |uid| {
            let check_in = today.plus_days(self.rng.between(0, 6) as i32);
            FeedEvent { uid, check_in, check_out: check_in.plus_days(2) }
        };
        let events = (0..count).map(event).collect();
        let result = if self.rng.chance(20) { Err(FeedError::Unreachable) } else { Ok(events) };
        let own = protocol::Principal::service("reservations");
        self.send::<Reservations>(&own, FeedFetched { hotel, feed, result }.into()).map(|_| ())
    }

    /// Often an invoice for a reservation, a credit note, or a portal's booking of the same nights.
    fn back_office(&mut self, found: &Reservation) -> Option<Command> {
        let address = PostalAddress {
            street: "Kai 1".into(),
            postcode: String::new(),
            city: "Kiel".into(),
            country: "DE".into(),
        };
        Some(match self.rng.below(8) {
            0 => IssueInvoice {
                reservation: found.id,
                buyer: Buyer { name: "Nordwind AG".into(), address, vat_id: None, reference: None },
                lines: self.rng.chance(50).then(|| vec![1]),
                paid: None,
                payment_days: Some(0),
                language: None,
                is_test: true,
                letterhead: String::new(),
                expect: None,
                payer: self.some_paying_guest(found),
            }
            .into(),
            1 => IssueCreditNote { invoice: found.invoices.last()?.invoice.id, expect: None }.into(),
            2 => {
                let (revision, id) = (self.rng.below(9) as u64, self.rng.below(2).to_string());
                let stay = ExternalStay {
                    room_type: found.room_type(),
                    rate_plan: None,
                    dates: found.dates(),
                    adults: 1,
                    children: Vec::new(),
                    total: 30_000,
                    room: None,
                    nightly: Vec::new(),
                    guest_name: None,
                };
                let external = ExternalReservation {
                    source: Source::Channel { name: "portal".into(), id, revision, commission: 0 },
                    status: if self.rng.chance(40) {
                        ExternalStatus::Cancelled
                    } else {
                        ExternalStatus::Confirmed
                    },
                    guest: found.guest.clone(),
                    country: None,
                    stays: vec![stay],
                    paid: 0,
                    details: ExternalDetails::default(),
                };
                RecordReservations { hotel: found.hotel, reservations: vec![external], expect: None }.into()
            }
            _ => return None,
        })
    }
}
