//! Limits the unpaid holds at a hotel, by owner and by IP address. A change that is awaiting payment counts
//! as a hold.
//!
//! An owner is limited to a number of holds, and a visitor's address to a number of rooms. Rooms that are
//! released unpaid count against the address until the hold's maximum lifetime has passed, so holding and
//! releasing in a loop is limited too. The edge limits each address across hotels.

use contracts::reservations::{Quote, Refusal, Settings, VisitorAddress, is_visitor};
use domain::ReservationId;
use group::Turn;
use protocol::{Timestamp, codec};

use crate::state::{COUNTED_HOLDS, HOLD_COUNTERS, HoldCount, HoldCounter, SETTINGS, Timer};
use crate::{Reservations, access};

/// The minimum retry delay for an address, in seconds. A hold can outlast its usual lifetime, for example
/// under a test clock.
const WAIT_SECS_MIN: i64 = 60;

/// How a hold ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::booking) enum End {
    /// It was paid, or replaced by a changed stay. It no longer counts.
    Settled,
    /// It expired, or was cancelled or confirmed without a payment. Its rooms still count against the
    /// address.
    Unpaid,
    /// It has a total of 0, so it will never be paid. It still counts against both the address and the owner.
    Free,
}

impl End {
    /// Whether this ending releases the count immediately.
    fn frees(self, count: &HoldCount) -> bool {
        !count.has_ended && (self == Self::Settled || (self == Self::Unpaid && count.is_of_owner))
    }
}

/// The longest lifetime of a hold, in seconds.
pub(crate) fn hold_secs_max(settings: &Settings) -> i64 {
    i64::from(settings.hold_secs) + i64::from(settings.hold_extension_secs)
}

/// Checks that the caller may hold these rooms, and returns the counts for [`begin`]. `replaced` is a hold that ends in the same turn.
pub(in crate::booking) fn check(
    turn: &Turn<'_, Reservations>,
    quote: &Quote,
    address: Option<VisitorAddress>,
    replaced: Option<(ReservationId, End)>,
) -> Result<Vec<HoldCount>, Refusal> {
    let caller = turn.caller();
    let now = turn.now();
    // Staff are exempt: they could close the hotel's nights anyway.
    if access::is_desk(caller, quote.hotel) {
        return Ok(Vec::new());
    }
    let owner = caller.effective_subject();
    let settings = turn.get(&SETTINGS, &0).unwrap_or_default();
    let freed: Vec<HoldCount> = replaced.map_or_else(Vec::new, |(id, how)| {
        turn.get(&COUNTED_HOLDS, &id).into_iter().flatten().filter(|count| how.frees(count)).collect()
    });
    // Returns the new count, and the counter with that count added.
    let add = |name: &[u8], amount: u32, is_of_owner| {
        let counter = quote.hotel.slot().prefix(codec::hash128(&[&quote.hotel.0.to_be_bytes(), name]));
        let mut sum = turn.get(&HOLD_COUNTERS, &counter).unwrap_or_default();
        let less: u32 = freed.iter().filter(|count| count.counter == counter).map(|count| count.amount).sum();
        sum.amount = sum.amount.saturating_sub(less).saturating_add(amount);
        let until = now.plus_secs(hold_secs_max(&settings));
        (HoldCount { counter, amount, is_of_owner, until, has_ended: false }, sum)
    };
    let limit = if is_visitor(owner) {
        settings.unpaid_holds_max
    } else {
        settings.client_unpaid_holds_max.get(owner).copied().unwrap_or(settings.client_unpaid_holds_default)
    };
    let (of_owner, holds) = add(owner.as_bytes(), 1, true);
    if holds.amount > limit {
        return Err(Refusal::TooManyHolds { limit });
    }
    let mut counts = vec![of_owner];
    // A listed client's users all share the IP addresses of its servers.
    if !is_visitor(owner) || settings.client_unpaid_holds_max.contains_key(&caller.client_id) {
        return Ok(counts);
    }
    for (key, limit) in address.unwrap_or_default().limits(owner, settings.address_property_rooms_max) {
        if quote.rooms > limit {
            return Err(Refusal::TooManyRooms { limit });
        }
        let (count, rooms) = add(&key.to_be_bytes(), quote.rooms, false);
        if rooms.amount > limit {
            let secs = (rooms.until.min(count.until).seconds() - now.seconds()).max(WAIT_SECS_MIN);
            return Err(Refusal::AddressLimitReached {
                retry_after_secs: u32::try_from(secs).unwrap_or(u32::MAX),
            });
        }
        counts.push(count);
    }
    Ok(counts)
}

/// Counts a hold until its [`end`].
pub(in crate::booking) fn begin(
    turn: &mut Turn<'_, Reservations>,
    id: ReservationId,
    mut counts: Vec<HoldCount>,
) {
    if counts.is_empty() {
        return;
    }
    for count in &counts {
        let amount = turn.get(&HOLD_COUNTERS, &count.counter).unwrap_or_default().amount + count.amount;
        turn.put(&HOLD_COUNTERS, &count.counter, &HoldCounter { amount, until: count.until });
    }
    counts.extend(turn.get(&COUNTED_HOLDS, &id).unwrap_or_default());
    turn.put(&COUNTED_HOLDS, &id, &counts);
}

/// Ends the counts of a reservation's hold or pending change, if it has any.
pub(in crate::booking) fn end(turn: &mut Turn<'_, Reservations>, id: ReservationId, how: End) {
    let now = turn.now();
    let mut remains_until = None;
    retain(turn, id, |count| {
        let remains = !how.frees(count) && count.until > now;
        if remains && !count.has_ended {
            (count.has_ended, remains_until) = (true, Some(count.until));
        }
        remains
    });
    if let Some(until) = remains_until {
        turn.schedule(until, Timer::ForgetHold(id, until));
    }
}

/// Releases the counts of an ended hold once its maximum lifetime has passed.
pub(crate) fn forget(turn: &mut Turn<'_, Reservations>, id: ReservationId, until: Timestamp) {
    retain(turn, id, |count| !count.has_ended || count.until != until);
}

/// Keeps a reservation's counts for which `keep` is true, and subtracts the others from their counters.
fn retain(
    turn: &mut Turn<'_, Reservations>,
    id: ReservationId,
    mut keep: impl FnMut(&mut HoldCount) -> bool,
) {
    let Some(mut counts) = turn.get(&COUNTED_HOLDS, &id) else { return };
    for count in counts.extract_if(.., |count| !keep(count)) {
        let sum = turn.get(&HOLD_COUNTERS, &count.counter).unwrap_or_default();
        match sum.amount.saturating_sub(count.amount) {
            0 => turn.remove(&HOLD_COUNTERS, &count.counter),
            amount => turn.put(&HOLD_COUNTERS, &count.counter, &HoldCounter { amount, ..sum }),
        }
    }
    if counts.is_empty() {
        turn.remove(&COUNTED_HOLDS, &id);
    } else {
        turn.put(&COUNTED_HOLDS, &id, &counts);
    }
}
