//! Counts unpaid holds by owner and by address, over all shards.
//!
//! An owner is limited in the number of holds that are unpaid at a time. Visitors, with or without an account, are also
//! limited in the rooms that their address holds, in all and of each property. Beyond that an address has to wait, twice as
//! long after each refusal. Those with an account are counted apart from those without, so that nobody without an account can
//! use up their limit.

use contracts::reservations::{
    Admission, AdmissionEnd, AdmissionId, AdmitHold, EndAdmission, EndRoomsAdmission, PartyError, ROOMS_MAX,
    Refusal, Settings, VisitorAddress,
};
use domain::HotelId;
use group::Turn;
use protocol::{Principal, Slot, Timestamp, codec};

use crate::state::{ADMISSIONS, AdmissionRow, COUNTERS, CounterRow, SETTINGS, Timer};
use crate::{Reservations, access};

/// How many times the limit of an address all addresses of its IPv6 /48 have together. A /48 is one site, or some customers of
/// a small provider.
const NETWORK_FACTOR: u32 = 4;

/// The waiting time after the first refusal, in seconds. It doubles with each further one.
const DELAY_SECS: u32 = 60;

/// The longest waiting time, in seconds.
const DELAY_SECS_MAX: u32 = 3600;

/// Refusals are forgotten this long after the last waiting time, in seconds.
const FORGET_SECS: i64 = 24 * 3600;

/// The longest day, when daylight saving time ends, in seconds.
const DAY_SECS_MAX: i64 = 25 * 3600;

/// A limit that a hold counts against.
struct Limit {
    key: u128,
    max: u32,
}

/// The longest lifetime of a hold, in seconds.
pub(crate) fn hold_secs_max(settings: &Settings) -> i64 {
    i64::from(settings.hold_secs) + i64::from(settings.hold_extension_secs)
}

/// The longest time for which a timer is set, in seconds.
pub(crate) fn timer_secs_max(turn: &Turn<'_, Reservations>, timer: &Timer) -> Option<i64> {
    Some(match timer {
        Timer::ExpireHold(_) | Timer::ForgetAdmission(_) => {
            hold_secs_max(&turn.get(&SETTINGS, &0).unwrap_or_default())
        }
        Timer::ForgetRefusals(_) => i64::from(DELAY_SECS_MAX) + FORGET_SECS,
        // The end of the day, in the hotel's time zone.
        Timer::CancelTestBookings(_)
        | Timer::CloseDemoHotels(_)
        | Timer::CreditInvoices(_)
        | Timer::Reindex(_)
        | Timer::FollowBank(_) => 1,
        Timer::SendRefund(_) => DAY_SECS_MAX,
        Timer::TestClock(_) => DAY_SECS_MAX.max(hold_secs_max(&turn.get(&SETTINGS, &0).unwrap_or_default())),
        Timer::ExpireRegister(_) | Timer::Midnight(_) => DAY_SECS_MAX,
        // The dates of the stay decide, not the time at which the timer was set.
        Timer::CutOffBlock(_)
        | Timer::CloseDay(_)
        | Timer::ExpireOption(_)
        | Timer::InviteToRegister(_)
        | Timer::InviteToReview(_)
        | Timer::Collect(_) => return None,
    })
}

pub(crate) fn admit_hold(
    turn: &mut Turn<'_, Reservations>,
    request: &AdmitHold,
) -> Result<Admission, Refusal> {
    let AdmitHold { admission, hotel, rooms, address } = *request;
    if access::is_desk(turn.caller(), hotel) {
        return Ok(Admission::Exempt);
    }
    if rooms == 0 || rooms > ROOMS_MAX {
        return Err(Refusal::Invalid(PartyError::Rooms.into()));
    }
    let owner = turn.caller().effective_subject();
    let (key, at_address) = (owner_key(owner, admission), address_key(owner, request));
    let reply = |row: &AdmissionRow| {
        if row.at_address == Some(at_address) { Admission::AskAddress } else { Admission::Counted }
    };
    // A retry, because the first reply was lost, or under the same idempotency key.
    if let Some(row) = turn.get(&ADMISSIONS, &key) {
        return Ok(reply(&row));
    }
    let settings = turn.get(&SETTINGS, &0).unwrap_or_default();
    let own = own_limit(turn.caller(), admission.slot(), &settings);
    if counter(turn, own.key).amount >= own.max {
        return Err(Refusal::TooManyHolds { limit: own.max });
    }
    let limits = address_limits(turn.caller(), address, hotel, &settings);
    if let Some(limit) = limits.iter().find(|limit| rooms > limit.max) {
        return Err(Refusal::TooManyRooms { limit: limit.max });
    }
    // No writes above this line, no refusals below it.
    let at_address = (!limits.is_empty()).then_some(at_address);
    let row = AdmissionRow { counters: vec![own.key], amount: 1, at_address };
    count(turn, key, &row, &settings);
    Ok(reply(&row))
}

pub(crate) fn admit_rooms(turn: &mut Turn<'_, Reservations>, request: &AdmitHold) -> Admission {
    let AdmitHold { hotel, rooms, address, .. } = *request;
    // The owner's shard has refused more. Here they could overflow a counter without a limit.
    let rooms = rooms.min(ROOMS_MAX);
    let (key, now) = (address_key(turn.caller().effective_subject(), request), turn.now());
    if turn.has(&ADMISSIONS, &key) {
        return Admission::Counted;
    }
    let settings = turn.get(&SETTINGS, &0).unwrap_or_default();
    let limits = address_limits(turn.caller(), address, hotel, &settings);
    let waiting = limits.iter().map(|limit| counter(turn, limit.key).not_before).max();
    let until = waiting.filter(|until| *until > now).or_else(|| {
        let is_exceeded = |limit: &&Limit| counter(turn, limit.key).amount.saturating_add(rooms) > limit.max;
        let exceeded: Vec<_> = limits.iter().filter(is_exceeded).collect();
        exceeded.into_iter().map(|limit| delay(turn, limit.key)).max()
    });
    if let Some(until) = until {
        return Admission::Later { retry_after_secs: seconds_until(until, now) };
    }
    let counters = limits.iter().map(|limit| limit.key).collect();
    count(turn, key, &AdmissionRow { counters, amount: rooms, at_address: None }, &settings);
    Admission::Counted
}

/// The row stays until its timer fires, so that a repeated [`AdmitHold`] counts nothing.
pub(crate) fn end_admission(
    turn: &mut Turn<'_, Reservations>,
    request: &EndAdmission,
) -> Result<(), Refusal> {
    let EndAdmission { ref owner, admission, end } = *request;
    let owner = match owner {
        Some(owner) if turn.caller().as_service() == Some("reservations") => owner.as_str(),
        None if matches!(end, AdmissionEnd::Refused | AdmissionEnd::Withdrawn) => {
            turn.caller().effective_subject()
        }
        Some(_) | None => return Err(Refusal::NoSuchReservation),
    };
    // No writes above this line, no refusals below it.
    let key = owner_key(owner, admission);
    match (end, uncount(turn, key).and_then(|row| row.at_address)) {
        (AdmissionEnd::Withdrawn, _) => turn.remove(&ADMISSIONS, &key),
        (AdmissionEnd::Paid | AdmissionEnd::Refused, Some(key)) => {
            turn.emit(key, EndRoomsAdmission { key, is_paid: end == AdmissionEnd::Paid });
        }
        (AdmissionEnd::Released, _) | (_, None) => {}
    }
    Ok(())
}

pub(crate) fn end_rooms_admission(turn: &mut Turn<'_, Reservations>, request: &EndRoomsAdmission) {
    if let Some(row) = uncount(turn, request.key).filter(|_| request.is_paid) {
        for key in row.counters {
            forgive(turn, key);
        }
    }
}

/// The longest lifetime of a hold is over.
pub(crate) fn forget_admission(turn: &mut Turn<'_, Reservations>, key: u128) {
    if uncount(turn, key).is_some() {
        turn.remove(&ADMISSIONS, &key);
    }
}

fn count(turn: &mut Turn<'_, Reservations>, key: u128, row: &AdmissionRow, settings: &Settings) {
    for counter in &row.counters {
        add(turn, *counter, row.amount);
    }
    turn.put(&ADMISSIONS, &key, row);
    turn.schedule(turn.now().plus_secs(hold_secs_max(settings)), Timer::ForgetAdmission(key));
}

/// Takes an admission off its counters, and returns it as it was.
fn uncount(turn: &mut Turn<'_, Reservations>, key: u128) -> Option<AdmissionRow> {
    let row = turn.get(&ADMISSIONS, &key)?;
    for counter in &row.counters {
        subtract(turn, *counter, row.amount);
    }
    turn.put(&ADMISSIONS, &key, &AdmissionRow { counters: Vec::new(), ..row });
    Some(row)
}

/// Removes the refusals of a counter, if there was none since the timer was set.
pub(crate) fn forget_refusals(turn: &mut Turn<'_, Reservations>, key: u128) {
    if is_forgotten(&counter(turn, key), turn.now()) {
        forgive(turn, key);
    }
}

/// The key of an admission: another owner cannot use or end it.
fn owner_key(owner: &str, admission: AdmissionId) -> u128 {
    admission.slot().prefix(codec::hash128(&[b"admission", owner.as_bytes(), &admission.0.to_be_bytes()]))
}

/// The key of an admission in the shard of its address.
fn address_key(owner: &str, request: &AdmitHold) -> u128 {
    let (admission, address) = (request.admission.0.to_be_bytes(), request.address.address.to_be_bytes());
    request.address.slot().prefix(codec::hash128(&[b"rooms", owner.as_bytes(), &admission, &address]))
}

/// The holds of one owner.
fn own_limit(caller: &Principal, slot: Slot, settings: &Settings) -> Limit {
    let owner = caller.effective_subject();
    let max = if is_visitor(owner) {
        settings.unpaid_holds_max
    } else {
        settings.client_unpaid_holds_max.get(owner).copied().unwrap_or(settings.client_unpaid_holds_default)
    };
    Limit { key: slot.prefix(codec::hash128(&[b"owner", owner.as_bytes()])), max }
}

/// The rooms of a visitor's address. Clients are not limited by address, and neither are users of clients that the settings
/// name: their requests come from the client's servers.
fn address_limits(
    caller: &Principal,
    address: VisitorAddress,
    hotel: HotelId,
    settings: &Settings,
) -> Vec<Limit> {
    let owner = caller.effective_subject();
    if !is_visitor(owner) || settings.client_unpaid_holds_max.contains_key(&caller.client_id) {
        return Vec::new();
    }
    let class: &[u8] = if owner.starts_with("usr_") { b"accounts" } else { b"guests" };
    let networks = [(Some(address.address), 1), (address.network, NETWORK_FACTOR)];
    let mut limits = Vec::with_capacity(4);
    for (place, factor) in networks.into_iter().filter_map(|(place, factor)| Some((place?, factor))) {
        let place = place.to_be_bytes();
        let limit =
            |key, max: u32| Limit { key: address.slot().prefix(key), max: max.saturating_mul(factor) };
        limits.push(limit(codec::hash128(&[class, &place]), settings.address_rooms_max));
        let at_property = codec::hash128(&[class, &place, &hotel.0.to_be_bytes()]);
        limits.push(limit(at_property, settings.address_property_rooms_max));
    }
    limits
}

/// Whether this is an account, a session without an account, or the bearer of a booking's link who changes the stay, rather than an
/// OAuth client.
fn is_visitor(owner: &str) -> bool {
    ["usr_", "gst_", "lnk_"].iter().any(|prefix| owner.starts_with(prefix))
}

fn counter(turn: &Turn<'_, Reservations>, key: u128) -> CounterRow {
    turn.get(&COUNTERS, &key).unwrap_or_default()
}

fn store(turn: &mut Turn<'_, Reservations>, key: u128, row: CounterRow) {
    if row == CounterRow::default() {
        turn.remove(&COUNTERS, &key);
    } else {
        turn.put(&COUNTERS, &key, &row);
    }
}

fn add(turn: &mut Turn<'_, Reservations>, key: u128, amount: u32) {
    let row = counter(turn, key);
    store(turn, key, CounterRow { amount: row.amount + amount, ..row });
}

fn subtract(turn: &mut Turn<'_, Reservations>, key: u128, amount: u32) {
    let row = counter(turn, key);
    let amount = row.amount.checked_sub(amount).expect("an admission is counted once");
    store(turn, key, CounterRow { amount, ..row });
}

/// Removes the refusals of a counter: someone at the address has paid, or they are forgotten.
fn forgive(turn: &mut Turn<'_, Reservations>, key: u128) {
    let amount = counter(turn, key).amount;
    store(turn, key, CounterRow { amount, ..CounterRow::default() });
}

/// Counts a refusal, and returns until when further holds are refused.
fn delay(turn: &mut Turn<'_, Reservations>, key: u128) -> Timestamp {
    let (now, row) = (turn.now(), counter(turn, key));
    let refusals = if is_forgotten(&row, now) { 0 } else { row.refusals };
    let secs =
        DELAY_SECS.checked_shl(refusals.into()).map_or(DELAY_SECS_MAX, |secs| secs.min(DELAY_SECS_MAX));
    let not_before = now.plus_secs(secs.into());
    let refusals = refusals.saturating_add(1).min(16);
    store(turn, key, CounterRow { refusals, not_before, ..row });
    turn.schedule(not_before.plus_secs(FORGET_SECS), Timer::ForgetRefusals(key));
    not_before
}

fn is_forgotten(row: &CounterRow, now: Timestamp) -> bool {
    now >= row.not_before.plus_secs(FORGET_SECS)
}

fn seconds_until(until: Timestamp, now: Timestamp) -> u32 {
    let millis = u64::try_from(until.millis() - now.millis()).unwrap_or(0);
    u32::try_from(millis.div_ceil(1000)).unwrap_or(u32::MAX).max(1)
}
