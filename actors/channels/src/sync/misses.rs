//! Values that the channel manager does not keep: the pauses between attempts, and the one difference that reports them.
//!
//! A write can be lost, so a value that reads back differently is written again at once, three times. After the fourth miss it counts
//! as refused. The next attempts follow after 1, 4, 16, 64 and 256 minutes, and then every six hours. A new value, another value at
//! the channel manager, or a comparison ends the pause.

use std::collections::{BTreeMap, BTreeSet};

use contracts::channels::{Difference, DifferenceKind, Miss, MissCause};
use contracts::reservations::Nights;
use domain::HotelId;
use protocol::Timestamp;

use crate::Turn;
use crate::link::{Link, overlaps};
use crate::state::SENT;

const REFUSED_TIMES: u32 = 4;
const FIRST_PAUSE_SECS: i64 = 60;
const PAUSE_SECS_MAX: i64 = 6 * 3600;
/// The same while rooms are on sale that the hotel does not have.
const OVERSOLD_PAUSE_SECS_MAX: i64 = 300;

/// The miss that follows `earlier`.
pub(super) fn next(
    earlier: Option<Miss>,
    cause: MissCause,
    expected: u64,
    read: Option<u64>,
    now: Timestamp,
) -> Miss {
    let times = earlier.filter(|miss| miss.cause == cause).map_or(1, |miss| miss.times.saturating_add(1));
    let longest = if cause == MissCause::MoreRooms { OVERSOLD_PAUSE_SECS_MAX } else { PAUSE_SECS_MAX };
    let pause = times.checked_sub(REFUSED_TIMES).map_or(0, |step| FIRST_PAUSE_SECS * 4_i64.pow(step.min(5)));
    Miss { cause, expected, read, times, retry_at: now.plus_secs(pause.min(longest)) }
}

pub(super) const fn is_refused(miss: &Miss) -> bool {
    miss.times >= REFUSED_TIMES
}

/// The cause, if the difference is a refusal that lasts.
pub(super) const fn open_cause(difference: &Difference) -> Option<MissCause> {
    match &difference.kind {
        DifferenceKind::Refused(cause) if !difference.is_corrected => Some(*cause),
        _ => None,
    }
}

/// Keeps one difference for each room and cause, and has the nights read again whose pause is over. The stored nights of `rooms` have
/// changed.
pub(super) fn review(
    turn: &Turn<'_>,
    hotel: HotelId,
    link: &mut Link,
    differences: &mut Vec<Difference>,
    mut rooms: BTreeSet<String>,
) {
    let now = turn.now();
    rooms.extend(differences.iter().filter(|one| open_cause(one).is_some()).map(|one| one.room.clone()));
    for room in rooms {
        let sent = turn.get(&SENT, &(hotel, room.clone())).unwrap_or_default();
        let mut refused = BTreeMap::<MissCause, (Nights, u32)>::new();
        for (date, night) in sent.range(link.today(now)..) {
            let alone = Nights { from: *date, to: *date };
            link.sending.removes_once &=
                night.misses.iter().flatten().all(|miss| miss.cause != MissCause::PriceKept);
            for (miss, value) in night.misses.into_iter().zip(night.values()) {
                let Some(miss) = miss.filter(is_refused) else { continue };
                let (nights, times) = refused.entry(miss.cause).or_insert((alone, 0));
                *nights = nights.span(alone);
                *times = miss.times.max(*times);
                if miss.retry_at <= now && miss.read == value {
                    link.sending.unverified.add(&room, alone);
                }
            }
        }
        for one in differences.iter_mut().filter(|one| one.room == room) {
            let Some(cause) = open_cause(one) else { continue };
            match refused.get(&cause) {
                Some(&(nights, times)) if times > one.times => {
                    (one.nights, one.times, one.at) = (nights, times, now);
                }
                Some(&(nights, _)) => one.nights = nights,
                None => one.is_corrected = true,
            }
        }
        for (cause, (nights, times)) in refused {
            differences.retain(|one| {
                !(one.room == room && overlaps(one.nights, nights) && explains(cause, &one.kind))
            });
            if !differences.iter().any(|one| one.room == room && open_cause(one) == Some(cause)) {
                let kind = DifferenceKind::Refused(cause);
                let room = room.clone();
                differences.push(Difference { at: now, room, nights, kind, times, is_corrected: false });
            }
        }
    }
}

/// Whether the first misses of a refused value are reported as this kind.
const fn explains(cause: MissCause, kind: &DifferenceKind) -> bool {
    match cause {
        MissCause::FewerRooms | MissCause::MoreRooms => matches!(kind, DifferenceKind::Availability { .. }),
        MissCause::Restrictions => matches!(kind, DifferenceKind::Restrictions),
        MissCause::OtherPrice | MissCause::PriceKept => matches!(kind, DifferenceKind::Price { .. }),
    }
}
