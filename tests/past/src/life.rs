//! The actions of guests and staff, in order of time. Hours are in UTC, one or two behind the hotel's.

use std::collections::BTreeMap;

use anyhow::{Context, ensure};
use contracts::payments::BankMode;
use contracts::privacy::Retention;
use contracts::reservations::{
    AddRooms, BookForGuest, Cancel, CheckIn, CheckOut, Condition, Confirm, DeskPayment, DeskTerms,
    EraseGuest, EraseGuestRecord, ErasureCause, ExtraChoice, GetNightAudit, GetOffers, GetReservation, Guest,
    GuestDetails, Hold, ImportHotels, InvoiceAddress, IssueInvoice, ListClosedDays, ListPastRetention,
    NewLine, Nights, NoShow, PaymentOpening, PostLine, Quote, RecordPayment, Reservation, Reservations,
    SetBankMode, SetCondition, Status, VisitorAddress,
};
use domain::{Date, Hotel, HotelMethod, ReservationId, RoomId, StayDates};
use protocol::{Principal, Timestamp, Variant};
use serde::Serialize;

use crate::groups::Groups;
use crate::hotel::{self, AT_HOTEL, SAVER};

pub const DAY_SECS: i64 = 86_400;
/// The guests who look for a stay each day, for 100 rooms. 28 of them come, for 2.7 nights: 75 % of the rooms.
const DEMAND: usize = 37;
const NIGHTS: [i32; 10] = [1, 1, 1, 2, 2, 2, 3, 4, 4, 7];
/// A booking is made up to one of these numbers of days ahead.
const LEAD_DAYS_MAX: [usize; 8] = [3, 7, 14, 30, 30, 60, 90, 240];
/// The people who ever book, for each room. In ten years, a third of the bookings are of returning guests.
const PEOPLE_PER_ROOM: usize = 1_500;
const GIVEN_NAMES: [&str; 12] =
    ["Anna", "Ben", "Clara", "David", "Elif", "Felix", "Greta", "Hugo", "Ines", "Jonas", "Keiko", "Luca"];
/// A surname has three of them.
const SYLLABLES: [&str; 16] =
    ["Ba", "Del", "Fi", "Gor", "Ha", "Jan", "Ko", "Lin", "Mar", "Ne", "Pol", "Ri", "Sa", "Tor", "Vi", "Wen"];
const COUNTRIES: [&str; 7] = ["DE", "DE", "DE", "AT", "NL", "GB", "US"];
/// That of a server with the default settings.
const BANK: BankMode = BankMode::Sandbox;

enum Action {
    BeginDay,
    Book,
    Cancel(ReservationId),
    NoShow(ReservationId),
    CheckIn(ReservationId),
    Charge(ReservationId),
    CheckOut(ReservationId),
    Clean(RoomId),
    CountInvoices(ReservationId),
}

/// The totals of the generated past.
#[derive(Default, Serialize)]
pub struct Summary {
    hotel_id: String,
    rooms: u32,
    /// Those that were confirmed.
    reservations: usize,
    abandoned_holds: usize,
    cancellations: usize,
    no_shows: usize,
    check_ins: usize,
    check_outs: usize,
    room_nights: usize,
    /// Until the day before yesterday.
    invoices: usize,
    closed_days: usize,
    /// Reservations and guest records whose retention has ended.
    erased: usize,
    /// The open tasks of the night audit.
    open_tasks: usize,
}

pub struct Life<'a> {
    groups: &'a mut Groups,
    hotel: Hotel,
    staff: Principal,
    agenda: BTreeMap<(Timestamp, u128), Action>,
    summary: Summary,
}

impl<'a> Life<'a> {
    pub fn open(groups: &'a mut Groups, rooms: u32) -> anyhow::Result<Self> {
        let hotel = hotel::hotel(rooms);
        let scopes = contracts::scope::ALL.map(str::to_owned).into();
        let staff =
            Principal { subject: "admin".into(), client_id: "admin".into(), scopes, ..Principal::default() };
        let summary = Summary { hotel_id: hotel.id.to_string(), rooms, ..Summary::default() };
        groups.call(&Principal::service("payments"), SetBankMode { slot: hotel.id.slot(), mode: BANK })??;
        groups.call(&staff, ImportHotels { hotels: vec![hotel.clone()] })??;
        groups.call(&staff, AddRooms { hotel: hotel.id, rooms: hotel::rooms(&hotel) })??;
        let agenda = BTreeMap::from([((groups.now, 0), Action::BeginDay)]);
        Ok(Self { groups, hotel, staff, agenda, summary })
    }

    pub fn live_until_now(mut self) -> anyhow::Result<Summary> {
        while let Some(((at, _), action)) = self.agenda.pop_first()
            && at <= Timestamp::wall_clock()
        {
            self.groups.advance_to(at)?;
            self.act(action).with_context(|| format!("on {}", self.today()))?;
        }
        self.groups.advance_to(Timestamp::wall_clock())?;
        self.groups.keep_up()?;
        self.summary.open_tasks = self.call(GetNightAudit { hotel: self.hotel.id })?.tasks.len();
        Ok(self.summary)
    }

    fn act(&mut self, action: Action) -> anyhow::Result<()> {
        let (hotel, today) = (self.hotel.id, self.today());
        match action {
            Action::BeginDay => {
                let yesterday = today.plus_days(-1);
                let days = Nights { from: yesterday, to: yesterday };
                self.summary.closed_days += self.call(ListClosedDays { hotel, days })?.items.len();
                self.apply_retention()?;
                self.groups.keep_up()?;
                for _ in 0..(DEMAND * self.summary.rooms as usize + self.below(100)) / 100 {
                    self.plan(today, 7..21, Action::Book);
                }
                self.plan(today.plus_days(1), 6..7, Action::BeginDay);
            }
            Action::Book => self.book()?,
            Action::Cancel(reservation) => {
                self.call(Cancel { reservation, expect: None, penalty: None, refunds_at_day_end: false })?;
                self.summary.cancellations += 1;
            }
            Action::NoShow(id) => {
                let reservation = self.call(NoShow::all(id))?;
                self.take_payment(&reservation)?;
                self.summary.no_shows += 1;
            }
            Action::CheckIn(id) => {
                let dates = self.call(CheckIn::all(id))?.dates();
                for night in dates.nights() {
                    if self.chance(30) {
                        self.plan(night, 19..22, Action::Charge(id));
                    }
                }
                self.plan(dates.check_out(), 7..9, Action::CheckOut(id));
                self.summary.check_ins += 1;
            }
            Action::Charge(id) => {
                let article = self.below(self.hotel.articles.len());
                let line =
                    NewLine::Extra { extra: self.hotel.articles[article].id, quantity: self.pick(&[1, 2]) };
                self.call(PostLine::new(id, line))?;
            }
            Action::CheckOut(id) => {
                let reservation = self.call(GetReservation { reservation: id })?;
                self.take_payment(&reservation)?;
                self.call(CheckOut::all(id))?;
                if let Some(room) = reservation.stays[0].last_night().room {
                    self.plan(today, 9..13, Action::Clean(room));
                }
                self.plan(today.plus_days(1), 7..8, Action::CountInvoices(id));
                self.summary.check_outs += 1;
                self.summary.room_nights += reservation.stays[0].nights.len();
            }
            Action::Clean(room) => {
                self.call(SetCondition { hotel, room, condition: Condition::Clean, expect: None })?;
            }
            Action::CountInvoices(reservation) => {
                let found = self.call(GetReservation { reservation })?;
                let missing = found.missing_invoices();
                self.summary.invoices += found.billing.invoices.len() + missing.len();
                if !missing.is_empty() {
                    self.call(with_address(&found))?;
                }
            }
        }
        Ok(())
    }

    /// A guest looks for a room, and books it if there is one.
    fn book(&mut self) -> anyhow::Result<()> {
        let lead_max = self.pick(&LEAD_DAYS_MAX);
        let lead = 1 + self.below(lead_max);
        let arrival = self.today().plus_days(lead as i32);
        let dates = StayDates::new(arrival, arrival.plus_days(self.pick(&NIGHTS)))?;
        let breakfast = ExtraChoice { extra: self.hotel.extras[0].id, quantity: None };
        let extras = Some(Vec::from_iter(self.chance(50).then_some(breakfast)));
        let guests = self.pick(&[1, 1, 2, 2, 2]);
        let offers =
            self.call(GetOffers { extras, ..GetOffers::new(self.hotel.id, dates, guests, 1) })?.offers;
        if offers.is_empty() {
            return Ok(());
        }
        let quote = offers[self.below(offers.len())].quote.clone();
        let is_paid = quote.plan_name == SAVER;
        let Some(id) = self.reserve(quote)? else { return Ok(()) };
        self.summary.reservations += 1;
        // A guest who has paid always comes: a refund would wait for staff.
        if !is_paid && lead > 1 && self.chance(15) {
            let day = arrival.plus_days(-1 - self.below(lead - 1) as i32);
            self.plan(day, 7..21, Action::Cancel(id));
        } else if !is_paid && self.chance(3) {
            self.plan(arrival, 21..22, Action::NoShow(id));
        } else {
            self.plan(arrival, 14..19, Action::CheckIn(id));
        }
        Ok(())
    }

    /// On the website or at the desk, depending on the rate plan. `None` if the guest gives up.
    fn reserve(&mut self, quote: Quote) -> anyhow::Result<Option<ReservationId>> {
        let (guest, details) = person(self.below(PEOPLE_PER_ROOM * self.summary.rooms as usize));
        if quote.plan_name != AT_HOTEL {
            let paid = DeskPayment::Taken { method: HotelMethod::BankTransfer, mode: BANK };
            let request = BookForGuest {
                payment: if quote.plan_name == SAVER { paid } else { DeskPayment::AtHotel },
                quote,
                guest,
                guest_id: None,
                requests: None,
                reference: None,
                terms: DeskTerms::default(),
                details,
                guest_names: Vec::new(),
                agreed_price: None,
                override_reason: None,
                is_day_use: false,
                room: None,
                company: None,
            };
            return Ok(Some(self.call(request)?.id));
        }
        let address = self.groups.random();
        let visitor =
            Principal { on_behalf_of: Some(format!("gst_{address:x}")), ..Principal::service("ui") };
        let hold = Hold {
            quote,
            guest,
            requests: None,
            reference: None,
            address: Some(VisitorAddress { address, network: None }),
            details,
            guest_names: Vec::new(),
            has_verified_account: true,
            return_url: None,
        };
        let reservation = self.groups.call(&visitor, hold)??.id;
        let confirm =
            Confirm { reservation, code: None, has_verified_account: true, by_transfer: false, expect: None };
        // It is refused if too many rooms of a night are unpaid.
        let is_confirmed = self.chance(65)
            && self.groups.call(&visitor, confirm)?.is_ok_and(|found| found.status() == Status::Confirmed);
        self.summary.abandoned_holds += usize::from(!is_confirmed);
        Ok(is_confirmed.then_some(reservation))
    }

    fn take_payment(&mut self, reservation: &Reservation) -> anyhow::Result<()> {
        if reservation.due_from_guest() <= 0 {
            return Ok(());
        }
        let method = if self.chance(80) { HotelMethod::CardTerminal } else { HotelMethod::Cash };
        let opening = self.call(RecordPayment {
            reservation: reservation.id,
            method,
            amount: None,
            value_date: None,
            mode: BANK,
            invoice: None,
            payer: None,
        })?;
        ensure!(matches!(opening, PaymentOpening::Opened(_)), "{opening:?}");
        Ok(())
    }

    /// As the server does, with the default periods.
    fn apply_retention(&mut self) -> anyhow::Result<()> {
        let (users, slot, retention) =
            (Principal::service("users"), self.hotel.id.slot(), Retention::default());
        let cause = ErasureCause::Retention(retention);
        let mut after = None;
        loop {
            let past = self.groups.call(&users, ListPastRetention { slot, retention, after })??;
            self.summary.erased += past.reservations.len() + past.guests.len();
            for reservation in past.reservations {
                self.groups.call(&users, EraseGuest { reservation, cause })??;
            }
            for (hotel, guest) in past.guests {
                self.groups.call(&users, EraseGuestRecord { hotel, guest, cause })??;
            }
            after = past.next;
            if after.is_none() {
                return Ok(());
            }
        }
    }

    /// A request of staff, which must not be refused.
    fn call<M: Variant<Contract = Reservations>>(&mut self, request: M) -> anyhow::Result<M::Reply> {
        self.groups.call(&self.staff, request)?.context(std::any::type_name::<M>())
    }

    /// Plans an action for some time within these hours of a day.
    fn plan(&mut self, day: Date, hours: std::ops::Range<usize>, action: Action) {
        let secs = hours.start * 3_600 + self.below(hours.len() * 3_600);
        let at = Timestamp(0).plus_secs(i64::from(day.0) * DAY_SECS + secs as i64);
        if at >= self.groups.now {
            self.agenda.insert((at, self.groups.random()), action);
        }
    }

    fn today(&self) -> Date {
        Date((self.groups.now.seconds() / DAY_SECS) as i32)
    }

    fn below(&mut self, end: usize) -> usize {
        (self.groups.random() % end as u128) as usize
    }

    fn chance(&mut self, percent: usize) -> bool {
        self.below(100) < percent
    }

    fn pick<T: Copy>(&mut self, of: &[T]) -> T {
        of[self.below(of.len())]
    }
}

/// The invoice that was withheld, once the desk has asked for the address.
fn with_address(of: &Reservation) -> IssueInvoice {
    let name = of.booker.guest.name.clone();
    let address = InvoiceAddress { name, address: "Kai 1, 20457 Hamburg".into(), vat_id: None };
    IssueInvoice {
        reservation: of.id,
        buyer: address.to_buyer("DE"),
        payer: None,
        lines: None,
        paid: None,
        payment_days: None,
        language: None,
        is_test: false,
        letterhead: "{}".into(),
        expect: None,
        as_bill: false,
    }
}

/// Every fifth person travels for a firm, which is on the invoice.
fn person(number: usize) -> (Guest, GuestDetails) {
    let syllable = |nth: usize| SYLLABLES[(number >> (4 * nth)) % SYLLABLES.len()];
    let surname = syllable(0).to_owned() + &[syllable(1), syllable(2)].concat().to_lowercase();
    let given = GIVEN_NAMES[(number >> 12) % GIVEN_NAMES.len()];
    let email = format!("{given}.{surname}.{number}@guest.example").to_lowercase();
    let invoice = number.is_multiple_of(5).then(|| InvoiceAddress {
        name: format!("{surname} GmbH"),
        address: "Am Markt 1, 23552 Lübeck".into(),
        vat_id: None,
    });
    let country = Some(COUNTRIES[number % COUNTRIES.len()].to_owned());
    let guest = Guest { name: format!("{given} {surname}"), email: Some(email), phone: None };
    (guest, GuestDetails { language: "de".into(), invoice, country, ..GuestDetails::default() })
}
