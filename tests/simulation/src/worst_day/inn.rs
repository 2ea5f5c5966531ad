//! An inn that sells out two nights, and the checks of its worst day. Their expected values come from the bank, from Beds24, from the
//! documents that guests have received, and from the true time.

use std::collections::BTreeMap;

use channels::Channels;
use contracts::channels::PokeConnection;
use contracts::reservations::{
    Buyer, CloseLostPeriod, GetCalendar, ImportHotels, IssueInvoice, ListClosedDays, ListHotelReservations,
    Nights, PaymentOpening, PostalAddress, RecordPayment, ReportMissingData,
};
use domain::{
    Date, Hotel, HotelId, HotelMethod, Money, PaymentId, RatePlan, RatePlanId, ReservationId, RoomTypeId,
};
use protocol::Principal;
use reservations::Reservations;
use serde_json::json;

use crate::cluster::NODES;
use crate::lost_period::{BOOKER, refused};
use crate::outside::channel_manager::Remote;
use crate::workload::fixtures::{administrator, hotel_named, partner};
use crate::workload::portals::ROOM;
use crate::world::World;
use crate::{Violation, machine, trace};

const ROOMS: u32 = 4;
/// The price of a night with a deposit, in cents.
const NIGHT_AMOUNT: i64 = 10_000;
const DAY_SECS: i64 = 86_400;
/// Less than the five minutes after which sales resume without the bank.
const SALES_RESUME_MILLIS: i64 = 240_000;

pub struct Inn {
    pub hotel: HotelId,
    pub room_type: RoomTypeId,
    /// The plan that is paid at once.
    plan: RatePlanId,
    /// The first of the two nights that sell out.
    full: Date,
    /// The booking with a deposit, and its arrival. The rest is due on the day before.
    deposit: (ReservationId, Date),
    /// The bookings of the full nights that were paid by card.
    paid: Vec<ReservationId>,
    /// The id of each document that a guest has received, by its kind and number.
    documents: BTreeMap<String, String>,
}

impl Inn {
    /// Opens it in an idle cluster, with a deposit and one booking of the nights that will sell out.
    pub fn open(world: &mut World) -> Result<Self, Violation> {
        trace::note("an inn opens");
        let mut profile = Hotel { active: true, ..hotel_named("worst-day".to_owned(), 0, &mut world.rng) };
        // Only the VAT, which prices include.
        profile.taxes.truncate(1);
        (profile.tourist_taxes, profile.extras) = Default::default();
        profile.room_types.truncate(1);
        let double = &mut profile.room_types[0];
        (double.active, double.rooms, double.overbooking_max) = (true, ROOMS, 0);
        let later = RatePlan { active: true, amount: NIGHT_AMOUNT, ..double.rate_plans[2].clone() };
        let (room_type, plan, with_deposit) = (double.id, double.rate_plans[0].id, later.id);
        double.rate_plans.truncate(1);
        double.rate_plans.push(later);
        let hotel = profile.id;
        world
            .call::<Reservations, _>(&administrator(), ImportHotels { hotels: vec![profile] })?
            .map_err(refused)?;

        let beds24 = world.cluster.program.beds24.clone();
        *beds24.lock() = Remote::default();
        // A store that has lost the present refresh token cannot read Beds24 until staff connects it again.
        beds24.control("settings", json!({ "rotation": "never", "creditLimit": 1_000 }))?;
        world.connect_to_beds24(hotel, room_type, ROOMS)?;

        let (arrival, full) = (world.today(0).plus_days(6), world.today(0).plus_days(20));
        let deposit = (world.book_by_card(hotel, with_deposit, arrival)?, arrival);
        let paid = vec![world.book_by_card(hotel, plan, full)?];
        let mut inn = Self { hotel, room_type, plan, full, deposit, paid, documents: BTreeMap::new() };
        inn.await_portal(world)?;
        inn.keep_receipts(world)?;
        world.settle()?;
        world.calm_down()?;
        Ok(inn)
    }

    /// A second guest pays by card and gets an invoice, and a third books at a portal.
    pub fn sell_all_but_one(&mut self, world: &mut World) -> Result<(), Violation> {
        let booking = world.book_by_card(self.hotel, self.plan, self.full)?;
        self.paid.push(booking);
        self.keep_receipts(world)?;
        self.ask_for_invoice(world, booking)?;
        self.await_portal(world)?;
        self.book_at_portal(world)?;
        self.await_portal(world)
    }

    /// No time passes, so the hotel does not know of it yet.
    pub fn book_at_portal(&self, world: &World) -> Result<(), Violation> {
        let beds24 = &world.cluster.program.beds24;
        let reference = format!("W{}", self.booked_at_portals(world));
        let (arrival, departure) = (self.full.to_string(), self.full.plus_days(2).to_string());
        let room = json!({ "roomId": ROOM, "arrival": arrival, "departure": departure, "price": 200 });
        beds24
            .control("book", json!({ "channel": "booking", "reference": reference, "rooms": [room] }))
            .map(drop)
    }

    /// Waits until the hotel and Beds24 know of each other's bookings.
    pub fn await_portal(&self, world: &mut World) -> Result<(), Violation> {
        let (hotel, room_type) = (self.hotel, self.room_type);
        world
            .call::<Channels, _>(&Principal::service("channels"), PokeConnection { hotel })?
            .map_err(refused)?;
        let taken = self.paid.len() as i64 + self.booked_at_portals(world);
        let nights = Nights { from: self.full, to: self.full };
        let until = machine::elapsed() + SALES_RESUME_MILLIS;
        loop {
            let calendar =
                world.call::<Reservations, _>(&administrator(), GetCalendar { hotel, room_type, nights })?;
            let found = (i64::from(calendar.map_err(refused)?[0].1.taken), self.free_at_portals(world));
            if found == (taken, i64::from(ROOMS) - taken) {
                return Ok(());
            }
            if machine::elapsed() > until {
                return Err(format!(
                    "{taken} rooms are booked, but taken here and free at Beds24 are {found:?}"
                ));
            }
            while world.perform_some()? {}
            world.cluster.wait(500)?;
        }
    }

    /// Lets the days pass until the rest of the deposit is charged.
    pub fn await_rest(&mut self, world: &mut World) -> Result<(), Violation> {
        self.check_cards(world)?;
        let (booking, arrival) = self.deposit;
        world.cluster.jump((i64::from(arrival.0) * DAY_SECS - machine::now().seconds()).max(0))?;
        world.perform_until("the charge of the rest", |world| Ok(world.kept_of(booking).0 > 1))?;
        world.settle()?;
        self.keep_receipts(world)?;
        self.check_cards(world)
    }

    /// For some time, and at least once, a guest tries to book the full nights.
    pub fn watch(&self, world: &mut World, millis: i64) -> Result<(), Violation> {
        let until = machine::elapsed() + millis;
        loop {
            let known = self.paid.len() as i64 + self.booked_at_portals(world);
            assert_eq!(known, i64::from(ROOMS), "the nights are full");
            if self.sells(world, self.full)? {
                return Err("a room that the bank or a portal knows as booked is sold again".to_owned());
            }
            for _ in 0..5 {
                while world.perform_some()? {}
                world.cluster.wait(100)?;
                if self.free_at_portals(world) > 0 {
                    return Err("a room that is booked is sold again at Beds24".to_owned());
                }
            }
            self.check_cards(world)?;
            if machine::elapsed() >= until {
                return Ok(());
            }
        }
    }

    pub fn sells_other_nights(&self, world: &mut World) -> Result<bool, Violation> {
        self.sells(world, self.full.plus_days(5))
    }

    pub fn await_sales(&self, world: &mut World) -> Result<(), Violation> {
        let until = machine::elapsed() + SALES_RESUME_MILLIS;
        while !self.sells_other_nights(world)? {
            if machine::elapsed() > until {
                return Err("sales do not resume".to_owned());
            }
            self.watch(world, 0)?;
        }
        Ok(())
    }

    /// Sales resume, a new guest gets a receipt and an invoice, and everything that was postponed happens.
    pub fn carry_on(mut self, world: &mut World) -> Result<(), Violation> {
        self.await_sales(world)?;
        // Beds24 gets the availability that has waited.
        self.watch(world, 6_000)?;
        self.check_open_days(world)?;
        let booking = world.book_by_card(self.hotel, self.plan, self.full.plus_days(10))?;
        self.keep_receipts_of(world, booking)?;
        self.ask_for_invoice(world, booking)?;
        world.calm_down()?;
        self.await_rest(world)?;
        // A postponed charge is tried again after a quarter of an hour.
        world.cluster.jump(20 * 60)?;
        world.settle()?;
        self.watch(world, 1_000)?;
        self.keep_receipts(world)?;
        match world.kept_of(self.deposit.0) {
            (2, kept) if kept == 2 * NIGHT_AMOUNT => {}
            (charges, kept) => return Err(format!("{} has {charges} charges of {kept}", self.deposit.0)),
        }
        self.check_portal_bookings(world)?;
        world.check()
    }

    /// The first guest gets an invoice, and a receipt for some cash.
    pub fn issue_documents(&mut self, world: &mut World) -> Result<(), Violation> {
        self.ask_for_invoice(world, self.paid[0])?;
        let tip = Money::new(500, world.reservation(self.paid[0])?.currency);
        let payment = take_cash(world, self.paid[0], Some(tip))?;
        self.keep_receipt_of_cash(world, payment)?;
        world.settle().map(drop)
    }

    /// After an outage, staff enters the rest of the deposit, compares the last numbers with its own, and answers.
    pub fn enter_paper_work(mut self, world: &mut World, is_disk_old: bool) -> Result<(), Violation> {
        let (booking, hotel) = (self.deposit.0, self.hotel);
        for _ in 0..50 {
            while world.perform_some()? {}
            world.cluster.wait(200)?;
        }
        let cash = take_cash(world, booking, None)?;
        world.perform_until("the cash on the folio", |world| {
            Ok(world.reservation(booking)?.totals().due == 0)
        })?;
        if is_disk_old {
            world.call::<Reservations, _>(&administrator(), ReportMissingData { hotel })?.map_err(refused)?;
        }
        world.call::<Reservations, _>(&administrator(), CloseLostPeriod { hotel })?.map_err(refused)?;
        self.keep_receipt_of_cash(world, cash)?;
        self.ask_for_invoice(world, booking)?;
        world.cluster.jump(20 * 60)?;
        world.settle()?;
        match world.kept_of(booking) {
            (1, _) => world.check(),
            (charges, kept) => {
                Err(format!("{booking} was paid in cash, and has {charges} charges of {kept}"))
            }
        }
    }

    fn keep_receipt_of_cash(&mut self, world: &mut World, payment: PaymentId) -> Result<(), Violation> {
        let number = |world: &mut World| {
            Ok::<_, Violation>(world.begun_payment(payment)?.and_then(|found| found.receipt_number))
        };
        world.perform_until("a receipt for the cash", |world| Ok(number(world)?.is_some()))?;
        self.keep(format!("receipt {}", number(world)?.unwrap_or_default()), payment.to_string())
    }

    /// Whether a guest gets a hold at the first attempt.
    fn sells(&self, world: &mut World, check_in: Date) -> Result<bool, Violation> {
        let Some(hold) = world.two_nights(self.hotel, self.plan, check_in)? else { return Ok(false) };
        let (key, node) = (world.rng.wide(), world.rng.below(NODES));
        let call = world.call_by(&partner(BOOKER), Some(key))();
        let attempt = async move |node: std::sync::Arc<replica::Node>| {
            let client = node.client();
            client.call(&call, hold).await.is_ok()
        };
        Ok(world.cluster.run(node, 2_000, attempt)? == Some(true))
    }

    fn booked_at_portals(&self, world: &World) -> i64 {
        world.cluster.program.beds24.lock().account.booked(ROOM, self.full.civil())
    }

    /// The most rooms that Beds24 has for one of the two nights.
    fn free_at_portals(&self, world: &World) -> i64 {
        let remote = world.cluster.program.beds24.lock();
        let free = |night: Date| remote.account.available(ROOM, night.civil());
        free(self.full).max(free(self.full.plus_days(1)))
    }

    fn check_cards(&self, world: &World) -> Result<(), Violation> {
        let (booking, arrival) = self.deposit;
        // The hotel is at most two hours ahead of UTC.
        let is_due = machine::now().seconds() >= i64::from(arrival.0 - 1) * DAY_SECS - 7_200;
        match world.kept_of(booking) {
            (2.., _) if !is_due => return Err(format!("{booking} is charged early")),
            (charges, kept) if charges > 2 || kept > 2 * NIGHT_AMOUNT => {
                return Err(format!("{booking} is charged twice: {charges} charges of {kept}"));
            }
            _ => {}
        }
        match self.paid.iter().find(|paid| world.kept_of(**paid).0 > 1) {
            None => Ok(()),
            Some(paid) => Err(format!("{paid} is charged twice")),
        }
    }

    fn check_open_days(&self, world: &mut World) -> Result<(), Violation> {
        let from = world.today(0);
        let request = ListClosedDays { hotel: self.hotel, days: Nights { from, to: from.plus_days(30) } };
        match world.call::<Reservations, _>(&administrator(), request)?.map_err(refused)?.items.first() {
            None => Ok(()),
            Some(seal) => Err(format!("{} is closed before its end", seal.date)),
        }
    }

    fn check_portal_bookings(&self, world: &mut World) -> Result<(), Violation> {
        let list =
            ListHotelReservations { hotel: self.hotel, filter: Default::default(), after: None, limit: 100 };
        let listed = world.call::<Reservations, _>(&administrator(), list)?.map_err(refused)?.items;
        let external = listed.iter().filter_map(|(_, reservation)| reservation.origin.source.external_id());
        let mut found: Vec<String> = external.map(|id| id.1.to_owned()).collect();
        found.sort();
        let booked: Vec<String> = world.cluster.program.beds24.lock().account.stays().into_keys().collect();
        if found == booked { Ok(()) } else { Err(format!("the portals have {booked:?}, the inn {found:?}")) }
    }

    fn ask_for_invoice(&mut self, world: &mut World, reservation: ReservationId) -> Result<(), Violation> {
        let address = PostalAddress {
            street: "Kai 1".into(),
            postcode: "24103".into(),
            city: "Kiel".into(),
            country: "DE".into(),
        };
        let request = IssueInvoice {
            reservation,
            buyer: Buyer { name: "Nordwind AG".into(), address, vat_id: None, reference: None },
            payer: None,
            lines: None,
            paid: None,
            payment_days: Some(0),
            language: None,
            is_test: true,
            letterhead: String::new(),
            expect: None,
            as_bill: false,
        };
        let content =
            world.call::<Reservations, _>(&administrator(), request)?.map_err(refused)?.invoice.content;
        self.keep(format!("invoice {}", content.number), content.id.to_string())
    }

    fn keep_receipts(&mut self, world: &mut World) -> Result<(), Violation> {
        let bookings = [vec![self.deposit.0], self.paid.clone()].concat();
        bookings.into_iter().try_for_each(|booking| self.keep_receipts_of(world, booking))
    }

    /// The payment of a lost booking has no receipt.
    fn keep_receipts_of(&mut self, world: &mut World, booking: ReservationId) -> Result<(), Violation> {
        for intent in world.bank.succeeded().into_iter().filter(|intent| intent.reservation == booking) {
            if let Some(number) = world.begun_payment(intent.payment)?.and_then(|found| found.receipt_number)
            {
                self.keep(format!("receipt {number}"), intent.payment.to_string())?;
            }
        }
        Ok(())
    }

    fn keep(&mut self, number: String, id: String) -> Result<(), Violation> {
        match self.documents.insert(number.clone(), id.clone()) {
            Some(other) if other != id => Err(format!("{number} is issued twice: for {other} and for {id}")),
            _ => Ok(()),
        }
    }
}

fn take_cash(
    world: &mut World,
    reservation: ReservationId,
    amount: Option<Money>,
) -> Result<PaymentId, Violation> {
    let (method, mode) = (HotelMethod::Cash, contracts::payments::BankMode::Sandbox);
    let request =
        RecordPayment { reservation, method, amount, value_date: None, mode, invoice: None, payer: None };
    match world.call::<Reservations, _>(&administrator(), request)?.map_err(refused)? {
        PaymentOpening::Opened(payment) => Ok(payment),
        other => Err(format!("cash is not recorded: {other:?}")),
    }
}
