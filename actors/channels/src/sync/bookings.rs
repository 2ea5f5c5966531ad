//! Reads one page of bookings, and joins the parts of those that have changed.

use std::collections::{BTreeMap, BTreeSet};

use contracts::channels::{
    BookingFilter, BookingPoll, BookingScan, ChannelBooking, ChannelStatus, ChannelStay, RemoteProperty,
    RoomMapping, SeenBooking, SeenPart, booking_key,
};
use contracts::reservations::Nights;
use domain::{HotelId, RatePlanId};
use group::EffectContext;
use protocol::Timestamp;

use super::adapter::{Adapter, Fault, Part, internal};
use super::calendar::digest;
use super::merge::merged;
use crate::link::{Link, Steps, utc_date};
use crate::state::{SEEN, SEEN_PARTS};

/// How far polls reach back before the cursor: times have whole seconds, and a change may become visible after a later one.
const OVERLAP_SECS: i64 = 5;
pub(super) const ROUTINE_OVERLAP_SECS: i64 = 120;

/// The list to continue or to begin.
pub(super) fn scan(link: &Link, steps: Steps, now: Timestamp) -> BookingScan {
    let filter = match link.reading.cursor {
        Some(cursor) if steps.is_routine => {
            BookingFilter::ModifiedAfter(cursor.plus_secs(-ROUTINE_OVERLAP_SECS))
        }
        Some(cursor) if !link.comparison.lists_bookings => {
            BookingFilter::ModifiedAfter(cursor.plus_secs(-OVERLAP_SECS))
        }
        _ => BookingFilter::DepartingAfter(link.today(now).min(utc_date(now)).plus_days(-1)),
    };
    link.reading.scan.unwrap_or(BookingScan {
        filter,
        pages_read: 0,
        began_at: now,
        remote_time: None,
        is_disturbed: false,
    })
}

pub(super) async fn poll(
    context: &EffectContext,
    adapter: &mut impl Adapter,
    hotel: HotelId,
    property: &RemoteProperty,
    mapped: &[RoomMapping],
    mut scan: BookingScan,
) -> Result<BookingPoll, Fault> {
    scan.pages_read += 1;
    let page = adapter.bookings(property, scan.filter, scan.pages_read).await?;
    if scan.pages_read == 1 {
        scan.remote_time = page.remote_time.or(page.parts.iter().map(|part| part.modified_at).max());
    }
    let listed = by_booking(with_first_numbers(context, hotel, page.parts).await?);
    let seen =
        context.read(|view| listed.keys().map(|key| view.get(&SEEN, &(hotel, *key))).collect::<Vec<_>>());
    let seen = seen.await.map_err(internal)?;

    let mut poll = BookingPoll { scan, has_more: page.has_more, changed: Vec::new(), unchanged: Vec::new() };
    let mut bookings = Vec::new();
    let mut wanted = BTreeSet::new();
    for ((key, parts), seen) in listed.into_iter().zip(seen) {
        let known = seen.as_ref().map_or(&[][..], |seen| &seen.parts);
        let newest = parts.iter().filter(|part| is_new(part, known)).map(|part| part.modified_at).max();
        if newest.is_none() && matches!(scan.filter, BookingFilter::ModifiedAfter(_)) {
            continue;
        }
        poll.scan.is_disturbed |= scan.pages_read > 1 && newest.is_some() && newest >= scan.remote_time;
        let ids = parts.iter().flat_map(|part| part.siblings.iter().chain([&part.id]));
        let ids: BTreeSet<_> = ids.chain(known.iter().map(|part| &part.id)).cloned().collect();
        // A room that a revision lacks would be cancelled.
        if ids.len() > parts.len() {
            wanted.extend(ids);
        }
        bookings.push((key, parts, seen));
    }
    let whole = adapter.parts(property, &Vec::from_iter(wanted)).await?;
    let mut whole = by_booking(with_first_numbers(context, hotel, whole).await?);
    for (key, parts, earlier) in bookings {
        let parts = whole.remove(&key).filter(|whole| whole.len() >= parts.len()).unwrap_or(parts);
        let (seen, booking) = join(&parts, earlier.as_ref(), property, mapped);
        let is_older = |known: &SeenPart| {
            parts.iter().any(|part| part.id == known.id && part.modified_at < known.modified_at)
        };
        match earlier {
            Some(earlier) if earlier.parts == seen.parts => poll.unchanged.push((key, booking)),
            Some(earlier) if earlier.parts.iter().any(is_older) => poll.unchanged.push((key, None)),
            _ => poll.changed.push((key, seen, booking)),
        }
    }
    Ok(poll)
}

/// Gives known parts the portal and the number that they had at first. One that is corrected later would make a second booking.
async fn with_first_numbers(
    context: &EffectContext,
    hotel: HotelId,
    mut parts: Vec<Part>,
) -> Result<Vec<Part>, Fault> {
    if parts.is_empty() {
        return Ok(parts);
    }
    let read = context.read(move |view| {
        for part in &mut parts {
            let entry = view.scan(&SEEN_PARTS, &(hotel, part.id.clone())).next();
            if let Some(seen) = entry.and_then(|((_, _, key), ())| view.get(&SEEN, &(hotel, key))) {
                (part.booking.channel, part.booking.id) = (seen.channel, seen.id);
            }
        }
        parts
    });
    read.await.map_err(internal)
}

/// The parts of each booking, the oldest first.
fn by_booking(mut parts: Vec<Part>) -> BTreeMap<u128, Vec<Part>> {
    parts.sort_by(|one, other| (one.id.len(), &one.id).cmp(&(other.id.len(), &other.id)));
    parts.dedup_by(|one, other| one.id == other.id);
    let mut bookings = BTreeMap::<_, Vec<_>>::new();
    for part in parts {
        bookings.entry(booking_key(&part.booking.channel, &part.booking.id)).or_default().push(part);
    }
    bookings
}

fn is_new(part: &Part, known: &[SeenPart]) -> bool {
    known
        .iter()
        .find(|one| one.id == part.id)
        .is_none_or(|one| one.modified_at <= part.modified_at && one.digest != content(part))
}

fn content(part: &Part) -> u64 {
    digest(&(&part.booking, &part.offer, part.modified_at, part.is_block))
}

fn summary(part: &Part, known: &[SeenPart], property: &RemoteProperty, mapped: &[RoomMapping]) -> SeenPart {
    let mapping = mapped.iter().find(|one| one.room == part.room);
    let earlier = known.iter().find(|one| {
        one.id == part.id && one.room == part.room && one.offer == part.offer && one.room_type.is_some()
    });
    let nights = part
        .booking
        .stays
        .iter()
        .map(|stay| Nights { from: stay.check_in, to: stay.check_out.plus_days(-1) });
    SeenPart {
        id: part.id.clone(),
        room: part.room.clone(),
        nights: nights.reduce(Nights::span),
        units: if part.booking.is_cancelled() && !part.is_block {
            0
        } else {
            part.booking.stays.len() as u32
        },
        modified_at: part.modified_at,
        digest: content(part),
        offer: part.offer.clone(),
        room_type: earlier.map_or(mapping.map(|one| one.room_type), |earlier| earlier.room_type),
        rate_plan: earlier.map_or_else(|| rate_plan(part, property, mapping?), |earlier| earlier.rate_plan),
    }
}

/// `parts` is not empty.
fn join(
    parts: &[Part],
    earlier: Option<&SeenBooking>,
    property: &RemoteProperty,
    mapped: &[RoomMapping],
) -> (SeenBooking, Option<ChannelBooking>) {
    let live: Vec<_> = parts.iter().filter(|part| !part.booking.has_ended()).collect();
    let is_active = !live.is_empty();
    let is_readable = live.iter().all(|part| !part.booking.stays.is_empty());
    let no_shows: Vec<_> = parts.iter().filter(|part| part.booking.status == ChannelStatus::NoShow).collect();
    let counted = [live, no_shows].into_iter().find(|some| !some.is_empty());
    let counted = counted.unwrap_or_else(|| parts.iter().collect());
    let times = parts.iter().map(|part| u64::try_from(part.modified_at.seconds()).unwrap_or(0));
    let mut requests: Vec<_> = counted.iter().filter_map(|part| part.booking.requests.as_deref()).collect();
    requests.dedup();
    let mut booking = ChannelBooking {
        revision: times.chain(earlier.map(|earlier| earlier.revision)).max().unwrap_or(0),
        requests: (!requests.is_empty()).then(|| requests.join("\n")),
        stays: Vec::new(),
        ..merged(parts, &counted)
    };
    let summary = |part| summary(part, earlier.map_or(&[], |earlier| &earlier.parts), property, mapped);
    for part in counted {
        let SeenPart { room_type, rate_plan, .. } = summary(part);
        let name = &part.booking.guest.name;
        booking.stays.extend(part.booking.stays.iter().map(|stay| {
            ChannelStay {
                room: property
                    .room(&part.room)
                    .map_or_else(|| part.room.clone(), |room| format!("{} ({})", room.name, room.id)),
                room_type,
                rate_plan,
                guest_name: (!name.is_empty() && *name != booking.guest.name).then(|| name.clone()),
                ..stay.clone()
            }
        }));
    }
    if !is_readable {
        // The inbox leaves a booking without rooms to staff. One that lacks a single room would cancel it.
        booking.stays.clear();
    }
    let was_delivered = earlier.is_some_and(|earlier| earlier.is_delivered);
    // An inquiry or a block that is cancelled has never been a sale, whatever price it keeps.
    let is_sale = |part: &Part| part.is_sale && (earlier.is_none() || !part.booking.is_cancelled());
    let delivers = was_delivered || parts.iter().any(is_sale);
    let seen = SeenBooking {
        channel: booking.channel.clone(),
        id: booking.id.clone(),
        revision: booking.revision,
        parts: parts.iter().map(summary).collect(),
        is_active,
        is_delivered: delivers,
        listed_at: Timestamp(0),
    };
    (seen, delivers.then(|| booking.cleaned()))
}

/// That of the booked offer, else the first that is mapped.
fn rate_plan(part: &Part, property: &RemoteProperty, mapping: &RoomMapping) -> Option<RatePlanId> {
    let mut booked = property.room(&part.room)?.prices.iter().filter(|price| price.offer == part.offer);
    let rate = booked.find_map(|price| mapping.rates.iter().find(|rate| rate.price == price.id));
    rate.or(mapping.rates.first()).map(|rate| rate.rate_plan)
}
