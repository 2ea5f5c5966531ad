//! The commands of staff.

use std::collections::BTreeSet;

use contracts::channels::{
    CloseConnection, CompareConnection, Connect, Connection, Difference, Disconnect, MAPPED_ROOMS_MAX,
    Mapping, MissCause, Refusal, ReplaceWebhookKey, UpdateConnection,
};
use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::reservations::WatchAri;
use contracts::scope::CONNECTIONS_WRITE;
use domain::HotelId;

use super::{misses, schedule, status};
use crate::link::Link;
use crate::state::{DIFFERENCES, LINKS, PROPERTIES, PROPERTY_HOTELS, SEEN, SENT};
use crate::{Effect, Turn, access};

#[group::handler]
fn connect(turn: &mut Turn<'_>, request: Connect) -> Result<Box<Connection>, Refusal> {
    let Connect { hotel, provider, sealed_code } = request;
    access::require(turn.caller(), hotel, CONNECTIONS_WRITE)?;
    let mut link = turn.get(&LINKS, &hotel).unwrap_or_default();
    if link.version == 0 {
        // Random, so that no key of an earlier connection works again.
        link.webhook_serial = turn.fresh_random() as u32;
    }
    schedule::end(&mut link, 0, turn.now());
    (link.provider, link.access.code, link.share.credits) = (provider, Some(sealed_code), None);
    // The code may be that of another account.
    link.share.account = None;
    link.version += 1;
    audit(turn, hotel);
    Ok(restart(turn, hotel, link))
}

pub(crate) fn update(turn: &mut Turn<'_>, request: UpdateConnection) -> Result<Box<Connection>, Refusal> {
    let UpdateConnection { hotel, mapping, is_on, expect } = request;
    let mut link = find(turn, hotel, expect)?;
    if let Some(mapping) = &mapping {
        check(turn, hotel, &link, mapping)?;
    }
    let ends_closing = link.is_closing && is_on.is_some();
    link.is_closing &= !ends_closing;
    let is_on = is_on.unwrap_or(link.is_on);
    if is_on && !link.is_on && mapping.as_ref().map_or(link.mapped(), |mapping| &mapping.rooms).is_empty() {
        return Err(Refusal::NothingMapped);
    }
    if is_on == link.is_on && !ends_closing && (mapping.is_none() || mapping == link.mapping) {
        return Ok(reply(turn, hotel, link));
    }

    if let Some(mapping) = mapping {
        remap(turn, hotel, &mut link, mapping);
    }
    if link.is_on && !is_on {
        turn.emit(hotel.0, WatchAri { hotel, is_on });
    }
    link.is_on = is_on;
    link.version += 1;
    link.reading.preview = None;
    // A new connection reads the bookings for its preview.
    if is_on || link.is_new() {
        return Ok(restart(turn, hotel, link));
    }
    interrupt(turn, &mut link);
    Ok(reply(turn, hotel, link))
}

#[group::handler]
fn close(turn: &mut Turn<'_>, request: CloseConnection) -> Result<Box<Connection>, Refusal> {
    let CloseConnection { hotel, expect } = request;
    update(turn, UpdateConnection { hotel, mapping: None, is_on: Some(true), expect })?;
    let mut link = find(turn, hotel, None)?;
    link.is_closing = true;
    link.version += 1;
    Ok(restart(turn, hotel, link))
}

/// Switches off once all nights were read back as closed, and no earlier write can arrive late.
pub(super) fn end_closing(turn: &mut Turn<'_>, hotel: HotelId, link: &mut Link, differences: &[Difference]) {
    let is_compared =
        link.comparison.next_at > turn.now() && !link.is_comparing() && link.health.failures == 0;
    let is_sent = link.sending.backlog.is_empty()
        && link.sending.unverified.is_empty()
        && link.sending.doubted.is_empty();
    let sells = differences.iter().any(|one| misses::open_cause(one) == Some(MissCause::MoreRooms));
    if link.is_closing && is_compared && is_sent && !sells {
        turn.emit(hotel.0, WatchAri { hotel, is_on: false });
        link.is_on = false;
        link.is_closing = false;
        link.version += 1;
    }
}

#[group::handler]
fn replace_webhook_key(
    turn: &mut Turn<'_>,
    ReplaceWebhookKey { hotel, expect }: ReplaceWebhookKey,
) -> Result<Box<Connection>, Refusal> {
    let mut link = find(turn, hotel, expect)?;
    link.webhook_serial = turn.fresh_random() as u32;
    link.share.has_webhook = false;
    link.version += 1;
    audit(turn, hotel);
    Ok(reply(turn, hotel, link))
}

#[group::handler]
fn compare(turn: &mut Turn<'_>, request: CompareConnection) -> Result<Box<Connection>, Refusal> {
    let link = find(turn, request.hotel, None)?;
    Ok(restart(turn, request.hotel, link))
}

pub(crate) fn disconnect(
    turn: &mut Turn<'_>,
    Disconnect { hotel, expect }: Disconnect,
) -> Result<(), Refusal> {
    let mut link = find(turn, hotel, expect)?;
    forget_property(turn, hotel, &mut link);
    turn.remove(&LINKS, &hotel);
    turn.remove(&PROPERTIES, &hotel);
    if link.is_on {
        turn.emit(hotel.0, WatchAri { hotel, is_on: false });
    }
    if let Some(credential) = link.access.credential {
        turn.effect(schedule::effect_key(hotel), &Effect::Revoke { provider: link.provider, credential });
    }
    audit(turn, hotel);
    Ok(())
}

fn find(turn: &Turn<'_>, hotel: HotelId, expect: Option<u32>) -> Result<Link, Refusal> {
    access::require(turn.caller(), hotel, CONNECTIONS_WRITE)?;
    let link = turn.get(&LINKS, &hotel).ok_or(Refusal::NoConnection)?;
    if expect.is_some_and(|version| version != link.version) { Err(Refusal::Changed) } else { Ok(link) }
}

fn check(turn: &Turn<'_>, hotel: HotelId, link: &Link, mapping: &Mapping) -> Result<(), Refusal> {
    let properties = turn.get(&PROPERTIES, &hotel).unwrap_or_default();
    let property =
        properties.iter().find(|one| one.id == mapping.property).ok_or(Refusal::UnknownAtProvider)?;
    if link.is_on && link.mapping.as_ref().is_some_and(|old| old.property != mapping.property) {
        return Err(Refusal::ConnectionIsOn);
    }
    if turn
        .get(&PROPERTY_HOTELS, &(link.provider as u8, property.id.clone()))
        .is_some_and(|other| other != hotel)
    {
        return Err(Refusal::PropertyTaken);
    }
    let mut rooms = BTreeSet::new();
    let mut prices = BTreeSet::new();
    for one in &mapping.rooms {
        let room = property.room(&one.room).ok_or(Refusal::UnknownAtProvider)?;
        if !rooms.insert(&one.room) || rooms.len() > MAPPED_ROOMS_MAX {
            return Err(Refusal::MappedTwice);
        }
        for rate in &one.rates {
            if !room.can_map(&rate.price) {
                return Err(Refusal::UnknownAtProvider);
            }
            if !prices.insert((&one.room, &rate.price)) {
                return Err(Refusal::MappedTwice);
            }
        }
    }
    Ok(())
}

fn remap(turn: &mut Turn<'_>, hotel: HotelId, link: &mut Link, mapping: Mapping) {
    if link.mapping.as_ref().is_some_and(|old| old.property != mapping.property) {
        forget_property(turn, hotel, link);
    }
    link.retired = link.rooms();
    link.retired.retain(|room| {
        mapping.rooms.iter().all(|one| one.room != *room)
            && (link.is_on || turn.has(&SENT, &(hotel, room.clone())))
    });
    link.mapping = Some(mapping);
}

fn forget_property(turn: &mut Turn<'_>, hotel: HotelId, link: &mut Link) {
    link.rooms().into_iter().for_each(|room| turn.remove(&SENT, &(hotel, room)));
    for (key, _) in turn.scan(&SEEN, &hotel, usize::MAX) {
        turn.remove(&SEEN, &key);
    }
    turn.remove(&DIFFERENCES, &hotel);
    link.mapping = None;
    link.retired.clear();
    (link.reading.cursor, link.reading.scan, link.comparison.ended_at) = (None, None, None);
    link.reading.first_day = None;
}

/// Makes the running exchange obsolete, unless it redeems an invite code, which works only once.
fn interrupt(turn: &Turn<'_>, link: &mut Link) {
    if link.access.code.is_none() {
        schedule::end(link, 0, turn.now());
    }
    (link.health.failure, link.health.failures, link.routine_at) = (None, 0, turn.now());
    link.health.has_persistent_difference = false;
}

fn restart(turn: &mut Turn<'_>, hotel: HotelId, mut link: Link) -> Box<Connection> {
    interrupt(turn, &mut link);
    link.comparison.next_at = turn.now();
    reply(turn, hotel, link)
}

fn reply(turn: &mut Turn<'_>, hotel: HotelId, mut link: Link) -> Box<Connection> {
    schedule::advance(turn, hotel, &mut link);
    status::describe(hotel, link, turn.get(&PROPERTIES, &hotel), turn.get(&DIFFERENCES, &hotel), turn.now())
}

fn audit(turn: &mut Turn<'_>, hotel: HotelId) {
    let entry = RecordSecurityEntry::new(SecurityKind::ConnectionChanged, turn.caller(), turn.now());
    turn.audit(hotel.0, RecordSecurityEntry { hotel: Some(hotel), ..entry });
}
