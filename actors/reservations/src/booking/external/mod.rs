//! Records reservations from portals and imports. They are already sold, so they are never refused for lack
//! of rooms: such nights are marked as overbooked, and the hotel is notified of a portal's overbooking.
//! Guests get no mail, because the other system has confirmed their booking.

pub(crate) mod channel;
mod details;
pub(crate) mod doubles;
pub(crate) mod entered;
pub(crate) mod matching;
pub(crate) mod provisional;
mod quote;
pub(crate) mod transferred;

use contracts::channels::{ChannelPayment, booking_key};
use contracts::reservations::{
    BookingNumber, CancelledBy, CompanyRefusal, ExternalReservation, ExternalStatus, FeeKind, FolioItem,
    Hold, InvalidField, InvoicedBy, Owner, PortalMoney, PortalRecord, PreviewRecording, RECORDED_MAX,
    ROOM_NUMBER_CHARS_MAX, RecordOutcome, RecordReservations, Recorded, Refusal, Reservation, Settlement,
    Source, State, Status, Stay, StayState, TimelineEntry, TimelineEvent,
};
use contracts::scope;
use domain::text::lower_case;
use domain::{Date, Hotel, HotelId, ReservationId, StayDates};
use group::View;
use jiff::tz::TimeZone;
use protocol::Principal;

use self::doubles::{Search, is_stranger};
use self::matching::{Likeness, Profile};
use self::provisional::Arrived;
use self::quote::Priced;
use super::{author, find, mail_hotel, record, save};
use crate::booking::indexes::{BY_EXTERNAL_ID, BY_NUMBER};
use crate::folio::Posting;
use crate::folio::portal::keep_fee;
use crate::folio::portal::transfers_max;
use crate::frame::{access, clock, zone};
use crate::inventory::room_nights;
use crate::inventory::room_nights::Rooms;
use crate::records::{COMPANIES, RESERVATIONS, ROOMS};
use crate::rooms::trees::ROOM_NUMBERS;
use crate::{Occasion, Turn, companies, frame, hotel};

#[group::handler]
fn record_reservations(turn: &mut Turn<'_>, request: RecordReservations) -> Result<Vec<Recorded>, Refusal> {
    check(turn.caller(), &request)?;
    record_all(turn, request)
}

/// Records reservations without checking the caller's rights.
pub(crate) fn record_all(turn: &mut Turn<'_>, request: RecordReservations) -> Result<Vec<Recorded>, Refusal> {
    let hotel = frame::hotel(turn, request.hotel)?;
    let recorder = Recorder::new(turn, &hotel);
    let today = zone::today(&recorder.zone, recorder.posting.now);
    let mut quotes = Vec::new();
    for (index, external) in (0..).zip(&request.reservations) {
        let quote = quote::checked(external, &hotel, &recorder.zone, today);
        quotes.push(quote.map_err(|why| Refusal::InvalidItem { index, why })?);
    }
    let mut companies = request.reservations.iter().filter_map(|external| external.details.company);
    if !companies.all(|company| turn.has(&COMPANIES, &(hotel.id, company))) {
        return Err(CompanyRefusal::Unknown.into());
    }
    // No writes above this line, no refusals below it.
    let priced = request.reservations.iter().zip(&quotes);
    Ok(priced.map(|(external, quote)| recorder.record(turn, external, quote)).collect())
}

#[group::handler]
fn preview(
    view: &View<'_>,
    caller: &Principal,
    PreviewRecording { record: request, numbers }: &PreviewRecording,
) -> Result<Vec<Result<RecordOutcome, InvalidField>>, Refusal> {
    check(caller, request)?;
    let hotel = hotel::queries::hotel(view, request.hotel)?.hotel;
    let zone = zone::named(&hotel.time_zone);
    let today = zone::today(&zone, clock::now_in(view, hotel.id));
    let mut search = Search::new(view, hotel.id);
    let outcome = |(nth, external): (usize, &ExternalReservation)| {
        quote::checked(external, &hotel, &zone, today)?;
        let numbers = numbers.get(nth).map_or(&[][..], Vec::as_slice);
        Ok(look_for(view, &hotel, &mut search, external, numbers).unwrap_or(RecordOutcome::Created))
    };
    Ok(request.reservations.iter().enumerate().map(outcome).collect())
}

/// The booking that a row is or may be, by the strongest evidence.
fn look_for(
    view: &View<'_>,
    hotel: &Hotel,
    search: &mut Search<'_, '_>,
    external: &ExternalReservation,
    numbers: &[BookingNumber],
) -> Option<RecordOutcome> {
    let known = |known: &Reservation| {
        let is_different = compare(known, external) == RecordOutcome::Differs;
        Some(RecordOutcome::Known { reservation: known.id, is_different })
    };
    let (row, (channel, id)) = (Profile::of_row(external)?, external.source.external_id()?);
    let stored = |key| view.get(&RESERVATIONS, &view.get(&BY_EXTERNAL_ID, &key)?);
    let renumbered = (hotel.id, booking_key(channel, &Source::renumbered(id, row.span.0)));
    let holders: Vec<_> = keys(hotel.id, &external.source).chain([renumbered]).filter_map(stored).collect();
    if let Some(holder) = holders.iter().find(|holder| !is_stranger(&row, holder)) {
        return known(holder);
    }
    let numbers = numbers.iter().map(|number| (number.0,)).chain(own_number(&external.source));
    let own = numbers.filter_map(|number| view.scan(&BY_NUMBER, &number).next().map(|(key, ())| key.1));
    if let Some(own) = own.filter_map(|id| view.get(&RESERVATIONS, &id)).find(|own| own.hotel == hotel.id) {
        return known(&own);
    }
    let (likeliest, is_cut_short) = search.likeliest(&row, id);
    match (likeliest, holders.first(), arrived(external).and_then(|arrived| arrived.find(hotel, stored))) {
        (Some((Likeness::Number, same)), ..) => known(&view.get(&RESERVATIONS, &same)?),
        (_, Some(holder), _) => {
            Some(RecordOutcome::NumberTaken { by: holder.id, resembles: likeliest.map(|(_, other)| other) })
        }
        (.., Some(_)) => Some(RecordOutcome::Completed),
        (Some((likeness, reservation)), ..) => {
            Some(RecordOutcome::Resembles { reservation, is_certain: likeness == Likeness::Details })
        }
        (None, None, None) => is_cut_short.then_some(RecordOutcome::Unsearched),
    }
}

fn check(caller: &Principal, request: &RecordReservations) -> Result<(), Refusal> {
    access::require(caller, request.hotel, scope::IMPORTS_WRITE)?;
    if request.reservations.len() > RECORDED_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyReservations { max: RECORDED_MAX as u32 }));
    }
    Ok(())
}

/// The details by which to match an imported row to a stay that was already created from a calendar feed.
fn arrived(external: &ExternalReservation) -> Option<Arrived<'_>> {
    let (Source::Import { name: Some(channel), .. }, [stay]) = (&external.source, &external.stays[..]) else {
        return None;
    };
    let arrived =
        Arrived { channel, name: &external.guest.name, room_type: stay.room_type, dates: stay.dates };
    (external.status != ExternalStatus::Cancelled && !external.details.is_day_use).then_some(arrived)
}

fn compare(known: &Reservation, external: &ExternalReservation) -> RecordOutcome {
    let has = |dates: StayDates| {
        let is_same = |own: &Stay| (own.check_in(), own.check_out()) == (dates.check_in(), dates.check_out());
        known.stays.iter().any(is_same)
    };
    let is_same = match (known.status(), external.status) {
        (Status::Cancelled, ExternalStatus::Cancelled) | (Status::CheckedOut | Status::NoShow, _) => true,
        (Status::Cancelled, _) | (_, ExternalStatus::Cancelled) => false,
        _ => external.stays.iter().all(|stay| has(stay.dates)),
    };
    let has_payment = external.paid <= known.totals().paid;
    if is_same && has_payment { RecordOutcome::Unchanged } else { RecordOutcome::Differs }
}

/// Who collects the price of an imported booking, unless that is the hotel.
fn imported_payment(external: &ExternalReservation) -> Option<ChannelPayment> {
    let price: i64 = external.stays.iter().map(|stay| stay.total).sum();
    let collects_all = price > 0 && external.details.collected >= price;
    let card = external.details.has_virtual_card.then_some(ChannelPayment::VirtualCard);
    card.or(collects_all.then_some(ChannelPayment::AtChannel))
}

/// The key in [`BY_EXTERNAL_ID`].
pub(crate) fn key(hotel: HotelId, source: &Source) -> (HotelId, u128) {
    let (channel, id) = source.external_id().unwrap_or_default();
    (hotel, booking_key(channel, id))
}

/// The reservation with this [`key`].
fn find_by_key(turn: &Turn<'_>, key: (HotelId, u128)) -> Option<Reservation> {
    find(turn, turn.get(&BY_EXTERNAL_ID, &key)?)
}

/// The keys under which a reservation may be stored. The same file may have been imported before without
/// channel names.
fn keys(hotel: HotelId, source: &Source) -> impl Iterator<Item = (HotelId, u128)> {
    let unnamed = match source {
        Source::Import { id, name: Some(_) } => Some((hotel, booking_key("", id))),
        _ => None,
    };
    std::iter::once(key(hotel, source)).chain(unnamed)
}

/// The key prefix in [`BY_NUMBER`] if an imported id is one of our booking numbers, as when this store's own
/// export is imported. Rows for additional rooms have a suffix after a slash.
fn own_number(source: &Source) -> Option<(u64,)> {
    let Source::Import { id, .. } = source else { return None };
    Some((id.split('/').next()?.parse::<BookingNumber>().ok()?.0,))
}

/// The context shared by all reservations of a request.
struct Recorder<'a> {
    hotel: &'a Hotel,
    zone: TimeZone,
    posting: Posting,
    /// The business date by the server's clock. A hotel with a test clock can return to this date.
    server_date: Date,
}

impl<'a> Recorder<'a> {
    fn new(turn: &Turn<'_>, hotel: &'a Hotel) -> Self {
        let zone = zone::in_turn(turn, &hotel.time_zone);
        let now = clock::now(turn, hotel.id);
        let posting =
            Posting { now, today: hotel.times.business_date(&zone, now), vat_on_fees: hotel.vat_on_fees };
        Self { hotel, posting, server_date: hotel.times.business_date(&zone, turn.now()), zone }
    }

    fn record(&self, turn: &mut Turn<'_>, external: &ExternalReservation, priced: &Priced) -> Recorded {
        let own = || Some(turn.scan(&BY_NUMBER, &own_number(&external.source)?, 1).first()?.0.1);
        let known = keys(self.hotel.id, &external.source)
            .find_map(|key| turn.get(&BY_EXTERNAL_ID, &key))
            .or_else(own);
        let known = known.and_then(|id| find(turn, id)).filter(|known| known.hotel == self.hotel.id);
        let known = known.or_else(|| Profile::of_row(external)?.by_number(turn, self.hotel.id));
        if let Some(known) = known {
            let outcome = compare(&known, external);
            return Recorded { reservation: known.id, outcome, overbooked: Vec::new() };
        }
        let stored = |key| find_by_key(turn, key);
        if let Some(stay) = arrived(external).and_then(|arrived| arrived.find(self.hotel, stored)) {
            let reservation = stay.id;
            let outcome = channel::imported::complete(turn, self.hotel, stay, external);
            return Recorded { reservation, outcome, overbooked: Vec::new() };
        }
        let mut reservation = self.create(turn, external, priced);
        // Staff entered it, so it gets the hotel's language, like a front desk booking.
        if external.source.is_provisional() {
            reservation.booker.details.language = self.hotel.language.clone().unwrap_or_default();
        }
        let goes_on = self.goes_on(external);
        if !goes_on && reservation.was_imported() {
            reservation.billing.invoiced_by = InvoicedBy::OtherSystem;
        }
        // Keep a merge base: the portal may revise the booking after the front desk has changed it.
        let commission = match &external.source {
            Source::Channel { commission, .. } => Some(*commission),
            Source::Import { name: Some(_), .. } if goes_on => Some(external.details.commission),
            _ => None,
        };
        if let Some(commission) = commission {
            let mut record = channel::base::record(&reservation);
            record.money.commission = commission;
            let collected = self.collected(external);
            if collected > 0 {
                (record.money.stated, record.money.collected) = (collected, collected);
                record.money.was_listed_apart = true;
            }
            record.payment = imported_payment(external).unwrap_or(record.payment);
            reservation.origin.portal = Some(Box::new(record));
        }
        let (saved, overbooked) = self.save(turn, reservation);
        Recorded { reservation: saved.id, outcome: RecordOutcome::Created, overbooked }
    }

    /// Whether its guests are still to come or to leave.
    fn goes_on(&self, external: &ExternalReservation) -> bool {
        matches!(external.status, ExternalStatus::Confirmed | ExternalStatus::CheckedIn)
            && external.stays.iter().any(|stay| stay.dates.check_out() >= self.posting.today)
    }

    /// The part of an imported booking's payment that goes to its portal's account.
    fn collected(&self, external: &ExternalReservation) -> i64 {
        let is_open =
            matches!(external.source, Source::Import { name: Some(_), .. }) && self.goes_on(external);
        if is_open { external.details.collected.min(external.paid).max(0) } else { 0 }
    }

    /// Saves a reservation that has taken its rooms, and returns it with its overbooked nights.
    fn save(&self, turn: &mut Turn<'_>, reservation: Reservation) -> (Reservation, Vec<Date>) {
        companies::edit::add_portal(turn, self.hotel, &reservation);
        // Save first: the stay may be assigned to a room that a feed has closed for it, and the two then
        // count once.
        let saved = save(turn, reservation, self.posting.now);
        let mut overbooked =
            room_nights::mark_overbooked(turn, &room_nights::of_reservation(&saved).taken, self.server_date);
        overbooked.retain(|night| *night >= self.posting.today);
        if !overbooked.is_empty() && matches!(saved.origin.source, Source::Channel { .. }) {
            mail_hotel(turn, Occasion::Overbooked { version: saved.version }, &saved);
        }
        (saved, overbooked)
    }

    /// Creates a reservation and takes its rooms. The caller saves it.
    fn create(&self, turn: &mut Turn<'_>, external: &ExternalReservation, priced: &Priced) -> Reservation {
        let dates = priced.quote.stay;
        let details = &external.details;
        let now = self.posting.now;
        let booked_at = details.booked_at.map_or(now, |at| at.min(now));
        let hold = Hold {
            quote: priced.quote.clone(),
            guest: external.guest.clone(),
            requests: details.requests.clone(),
            reference: external.source.external_id().map(|(_, id)| id.to_owned()),
            address: None,
            details: details::guest_details(external),
            guest_names: external.stays.iter().map(|stay| stay.guest_name.clone()).collect(),
            has_verified_account: false,
            return_url: None,
        };
        let id = ReservationId(turn.fresh_id(self.hotel.id.slot()));
        let entry = TimelineEntry { at: booked_at, event: TimelineEvent::Held, by: None, stay: None };
        let mut held = Reservation::held(id, Owner::Hotel(self.hotel.id), hold, entry, now);
        held.origin.is_demo = self.hotel.demo;
        // Saving increments the version to 1.
        let mut reservation = Reservation { version: 0, state: State::Confirmed, ..held };
        reservation.origin.source = external.source.clone();
        reservation.origin.nights_before = external.details.nights_before;
        reservation.terms.is_day_use = details.is_day_use;
        for (stay, wanted) in reservation.stays.iter_mut().zip(&external.stays) {
            // A longer text names no room, and may be too long for a key.
            let number =
                wanted.room.as_deref().filter(|number| number.chars().count() <= ROOM_NUMBER_CHARS_MAX);
            let room = number
                .and_then(|number| turn.get(&ROOM_NUMBERS, &(self.hotel.id, lower_case(number))))
                .and_then(|room| turn.get(&ROOMS, &(self.hotel.id, room)))
                .filter(|room| room.room_type == wanted.room_type)
                .map(|room| room.id);
            stay.nights.iter_mut().for_each(|night| night.room = room);
            (stay.is_room_locked, stay.is_external) = (room.is_some(), true);
        }
        if let Some(company) = details.company.and_then(|id| turn.get(&COMPANIES, &(self.hotel.id, id))) {
            reservation.billing.company = Some(company.id);
            reservation.billing.commission = company.details.commission_percent;
            if external.paid == 0 {
                reservation.folio.routing = company.details.pays.routing(company.id);
            }
        }
        record(&mut reservation, booked_at, TimelineEvent::PayAtHotel);
        record(&mut reservation, booked_at, TimelineEvent::Confirmed);
        // A past stay is posted on its check-out date, so that it appears in the reports for that period.
        let posting = Posting { today: self.posting.today.min(dates.check_out()), ..self.posting };
        let mut paid = external.paid - self.collected(external);
        let fee = if details.charges.is_none() { external.paid } else { 0 };
        match external.status {
            ExternalStatus::Confirmed => posting.open(&mut reservation),
            ExternalStatus::CheckedIn => {
                posting.open(&mut reservation);
                let last_arrival = self.posting.today.max(dates.check_in());
                let arrived = reservation.stays.iter_mut().filter(|stay| stay.check_in() <= last_arrival);
                arrived.for_each(|stay| stay.state = StayState::InHouse);
            }
            ExternalStatus::CheckedOut => {
                if !details.is_day_use {
                    posting.open(&mut reservation);
                }
                for stay in &mut reservation.stays {
                    let on = if details.is_day_use { stay.check_in() } else { stay.check_out() };
                    stay.state = StayState::Departed { on, settlement: None };
                }
                if details.charges.is_none() && paid == reservation.booked_total() {
                    paid += reservation.folio.sum(FolioItem::is_tax_at_hotel);
                }
            }
            ExternalStatus::Cancelled => {
                reservation.state =
                    State::Cancelled { by: Some(CancelledBy::Partner), refund: 0, charges: None };
                record(&mut reservation, booked_at, TimelineEvent::Cancelled);
                keep_fee(posting, &mut reservation, FeeKind::Cancellation, fee);
            }
            ExternalStatus::NoShow => {
                keep_fee(posting, &mut reservation, FeeKind::NoShow, fee);
                let state = StayState::NoShow { final_at: now, settlement: Settlement::default() };
                reservation.stays.iter_mut().for_each(|stay| stay.state = state);
            }
        }
        for charge in &priced.charges {
            let by = author(turn).filter(|_| charge.item.is_incidental());
            posting.charge(&mut reservation.folio, charge.clone(), by);
        }
        if paid > 0 && matches!(external.source, Source::Channel { .. }) {
            let covered: i64 = transfers_max(&reservation).values().sum();
            let payment = if paid < covered { ChannelPayment::AtHotel } else { ChannelPayment::AtChannel };
            let money = PortalMoney { stated: paid, collected: paid, ..PortalMoney::default() };
            reservation.origin.portal =
                Some(Box::new(PortalRecord { money, payment, ..channel::base::record(&reservation) }));
            // The portal owes only the part that it can cover.
            paid = (paid - covered).max(0);
        }
        posting.paid_elsewhere(&mut reservation.folio, paid);
        room_nights::update(turn, &reservation, &Rooms::default(), now);
        reservation
    }
}
