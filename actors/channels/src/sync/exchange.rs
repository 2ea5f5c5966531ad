//! The effect of an exchange: close nights, read back, poll, and send the rest.
//!
//! Failures of the channel manager are reported and not retried here, so that staff sees them and the schedule counts their credits.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use contracts::channels::{
    AnnounceWrite, Command, ExchangeReport, Exchanged, FailureKind, RemoteProperty, RemoteRoom, SeenPart,
};
use contracts::reservations::{GetAri, Nights};
use domain::HotelId;
use group::{EffectContext, Failure, Outcome};
use protocol::Timestamp;
use token::Seal;
use use_cases::channel_rates::{self, ChannelNight, Doors, project};

use super::adapter::{Adapter, Fault, RemoteCalendar, internal};
use super::calendar::{Calendar, Selection, Written};
use super::vault::Vault;
use super::{bookings, preview};
use crate::inbox;
use crate::link::{Link, Steps, within_horizon};
use crate::state::{LINKS, PROPERTIES, SEEN, SENT};

/// Below the kernel's limit for an effect, so that the completed steps are reported.
const EXCHANGE_TIMEOUT: Duration = Duration::from_secs(50);
const CALL_TIMEOUT: Duration = Duration::from_secs(5);
/// A list of bookings that began longer ago does not allow a write of availability.
const SCAN_AGE_SECS_MAX: i64 = 10;
/// The longest detail of a failure.
const DETAIL_CHARS_MAX: usize = 200;
/// Unused tokens expire by themselves.
const REVOKE_RETRIES: u32 = 2;

pub(crate) async fn perform(
    context: &EffectContext,
    secrets: &Seal,
    mut adapter: impl Adapter,
    hotel: HotelId,
    id: u128,
) -> Outcome<Command> {
    let state = context.read(|view| {
        let link = view.get(&LINKS, &hotel).filter(|link| link.generation == view.generation())?;
        let steps = link.running.as_ref().filter(|running| running.id == id)?.steps;
        let properties = view.get(&PROPERTIES, &hotel).unwrap_or_default();
        Some((link, steps, properties, inbox::is_settled(view, hotel), view.now()))
    });
    let reported =
        |report| Outcome::Report(Exchanged { hotel, exchange: id, report: Box::new(report) }.into());
    let (link, steps, properties, is_settled, now) = match state.await {
        Ok(Some(state)) => state,
        Ok(None) => return reported(ExchangeReport::default()),
        Err(why) => return Outcome::Retry(why.to_string()),
    };
    let open = |sealed: &String| secrets.open::<String>(sealed, now).ok();
    adapter.open(link.access.credential.as_ref().and_then(open).as_deref(), now);
    if let Some(replaced) = link.access.credential.clone() {
        adapter.store_in(Vault { context: context.clone(), secrets: secrets.clone(), hotel, replaced });
    }
    let code = link.access.code.as_ref().map(|sealed| open(sealed).unwrap_or_default());
    let mut exchange = Exchange {
        context,
        adapter,
        hotel,
        id,
        link,
        steps,
        now,
        is_settled,
        knows_bookings: false,
        is_outdated: false,
        calendars: BTreeMap::new(),
        parts: None,
        report: ExchangeReport::default(),
    };
    let result = tokio::time::timeout(EXCHANGE_TIMEOUT, Box::pin(exchange.run(code, &properties))).await;
    exchange.note(result.unwrap_or_else(|_| Err((FailureKind::Unreachable, "timed out".to_owned()))));
    if exchange.is_outdated && steps.is_routine {
        exchange.note(Err((FailureKind::MappingOutdated, String::new())));
    }
    let Exchange { adapter, link, calendars, knows_bookings, report, .. } = exchange;
    reported(ExchangeReport {
        credential: adapter.new_credential().map(|credential| secrets.seal(&credential, None)),
        credits: adapter.credits(),
        today: link.today,
        rooms: calendars.into_iter().map(|(room, calendar)| calendar.report(room, knows_bookings)).collect(),
        ..report
    })
}

pub(crate) async fn revoke(
    context: &EffectContext,
    secrets: &Seal,
    mut adapter: impl Adapter,
    sealed: &str,
) -> Outcome<Command> {
    // Neither the seal nor the revocation depends on the time.
    adapter.open(secrets.open::<String>(sealed, Timestamp(0)).ok().as_deref(), Timestamp(0));
    match adapter.revoke().await {
        Err((FailureKind::Unreachable, why)) if context.attempt < REVOKE_RETRIES => Outcome::Retry(why),
        Ok(()) | Err(_) => Outcome::Done,
    }
}

struct Exchange<'a, A> {
    context: &'a EffectContext,
    adapter: A,
    hotel: HotelId,
    id: u128,
    link: Link,
    steps: Steps,
    now: Timestamp,
    /// Whether `reservations` had all bookings of the inbox before any ARI was read.
    is_settled: bool,
    /// Whether a poll has then found no others.
    knows_bookings: bool,
    is_outdated: bool,
    calendars: BTreeMap<String, Calendar>,
    /// Those of all known bookings, once they were needed.
    parts: Option<Vec<SeenPart>>,
    report: ExchangeReport,
}

impl<A: Adapter> Exchange<'_, A> {
    async fn run(&mut self, code: Option<String>, properties: &[RemoteProperty]) -> Result<(), Fault> {
        if let Some(code) = code {
            // The code works once, so its tokens are stored before anything else can fail.
            return self.adapter.redeem(&code).await;
        }
        if self.link.comparison.reads_properties && self.steps.is_routine {
            match self.adapter.properties().await {
                Ok((account, properties)) => {
                    self.report.account = account;
                    let properties = self.report.properties.insert(properties);
                    self.report.preview = preview::read(
                        self.context,
                        &mut self.adapter,
                        self.hotel,
                        &self.link,
                        properties,
                        self.now,
                    )
                    .await?;
                    return Ok(());
                }
                Err(fault) => self.note(Err(fault)),
            }
        }
        let Some(mapping) =
            self.link.mapping.as_ref().filter(|_| self.link.is_on && self.link.access.is_verified)
        else {
            return Ok(());
        };
        let property = properties.iter().find(|one| one.id == mapping.property);
        let property = property.ok_or_else(|| {
            (FailureKind::Unauthorized, format!("no access to property {}", mapping.property))
        })?;
        self.is_outdated = self.link.currency.is_some_and(|ours| Some(ours) != property.currency)
            || !mapping.rooms.iter().all(|one| {
                let has_prices = |room: &RemoteRoom| one.rates.iter().all(|rate| room.can_map(&rate.price));
                property.room(&one.room).is_some_and(has_prices)
            });

        // Bookings are read even if the calendar fails.
        let prepared = self.prepare(property).await;
        let sends = self.steps.sends && prepared.is_ok();
        self.note(prepared);
        if self.steps.polls
            || (sends && self.is_settled && self.calendars.values().any(Calendar::needs_availability))
        {
            self.poll(property).await?;
        }
        if sends && self.report.poll.as_ref().is_none_or(|poll| !poll.has_more) {
            self.load(property, self.link.sending.backlog.0.keys().cloned().collect()).await?;
            self.write(property, if self.knows_bookings { Selection::All } else { Selection::Prices })
                .await?;
        }
        Ok(())
    }

    /// All slow work comes before the poll, since the write overwrites the effect of a booking that arrives between the two.
    async fn prepare(&mut self, property: &RemoteProperty) -> Result<(), Fault> {
        self.load(property, self.link.sending.urgent.clone()).await?;
        self.write(property, Selection::Closings).await?;
        if self.steps.sends && self.link.reading.scan.is_none() {
            self.load(property, self.link.sending.backlog.0.keys().cloned().collect()).await?;
        }
        if self.steps.verifies {
            self.load(property, self.link.sending.unverified.0.keys().cloned().collect()).await?;
            self.verify(property).await?;
        }
        Ok(())
    }

    async fn load(&mut self, property: &RemoteProperty, rooms: BTreeSet<String>) -> Result<(), Fault> {
        let managed = self.link.rooms();
        for id in rooms {
            if self.calendars.contains_key(&id) {
                continue;
            }
            let unverified = self.link.sending.unverified.get(&id).filter(|_| self.steps.verifies);
            let nights =
                self.link.sending.backlog.get(&id).into_iter().chain(unverified).reduce(Nights::span);
            let mut calendar = Calendar::default();
            if let Some((room, nights)) = property.room(&id).zip(nights).filter(|_| managed.contains(&id)) {
                let wanted = self.wanted(property, room, nights).await?;
                let key = (self.hotel, id.clone());
                let sent = self.context.read(|view| view.get(&SENT, &key)).await.map_err(internal)?;
                calendar = Calendar::new(wanted, &sent.unwrap_or_default(), self.now);
                if self.link.comparison.uncompared.contains(&id) {
                    calendar.end_pauses();
                }
            }
            self.calendars.insert(id, calendar);
        }
        Ok(())
    }

    async fn wanted(
        &mut self,
        property: &RemoteProperty,
        room: &RemoteRoom,
        span: Nights,
    ) -> Result<Vec<ChannelNight>, Fault> {
        loop {
            let today = self.link.today(self.now);
            let Some(nights) = within_horizon(span, today) else { return Ok(Vec::new()) };
            let Some(mapping) = self.link.mapped().iter().find(|one| one.room == room.id) else {
                return Ok(closed(room, nights));
            };
            let mut doors = Doors::new(property, self.link.mapped(), mapping.room_type);
            if doors.are_several() && self.parts.is_none() {
                let hotel = self.hotel;
                let parts = self.context.read(move |view| {
                    view.scan(&SEEN, &hotel).flat_map(|(_, seen)| seen.parts).collect::<Vec<_>>()
                });
                self.parts = Some(parts.await.map_err(internal)?);
            }
            for part in self.parts.iter().flatten() {
                if let Some(booked) = part.nights.and_then(|booked| within_horizon(booked, today)) {
                    doors.book(&part.room, booked, part.units);
                }
            }
            let with_departure = Nights { to: nights.to.plus_days(1), ..nights };
            let request = GetAri { hotel: self.hotel, room_type: mapping.room_type, nights: with_departure };
            let call = self.context.call(CALL_TIMEOUT).await.map_err(internal)?;
            let ari = match self.context.client.call(&call, request).await {
                Ok(ari) => ari,
                // The hotel has no such room type.
                Err(Failure::Refused(_)) => return Ok(closed(room, nights)),
                Err(failure) => return Err(internal(failure)),
            };
            // `reservations` has lost turns, so it may lack bookings that the inbox has delivered.
            self.report.is_paused |= ari.is_paused;
            self.is_settled &= !ari.is_paused;
            self.knows_bookings &= !ari.is_paused;
            let projection =
                (ari.today == today).then(|| project(&ari, property.currency, room, mapping, &doors));
            self.link.today = Some(ari.today);
            self.report.currency = Some(ari.currency);
            if let Some(projection) = projection {
                return Ok(if self.link.is_closing { closed(room, nights) } else { projection.nights });
            }
        }
    }

    async fn verify(&mut self, property: &RemoteProperty) -> Result<(), Fault> {
        let unverified = &self.link.sending.unverified.0;
        let spans =
            unverified.keys().filter_map(|room| Some((room.clone(), self.calendars.get(room)?.span()?)));
        let (rooms, spans): (Vec<_>, Vec<_>) = spans.unzip();
        let mut remote = BTreeMap::<String, RemoteCalendar>::new();
        if let Some(nights) = spans.into_iter().reduce(Nights::span) {
            remote = self.adapter.read(property, &rooms, nights).await?;
        }
        for (room, calendar) in &mut self.calendars {
            if let Some(asked) = unverified.get(room) {
                calendar.compare(*asked, &remote.remove(room).unwrap_or_default());
            }
        }
        Ok(())
    }

    async fn poll(&mut self, property: &RemoteProperty) -> Result<(), Fault> {
        let scan = bookings::scan(&self.link, self.steps, self.now);
        let poll =
            bookings::poll(self.context, &mut self.adapter, self.hotel, property, self.link.mapped(), scan)
                .await?;
        let is_complete = !poll.has_more
            && !poll.scan.is_disturbed
            && scan.began_at.plus_secs(SCAN_AGE_SECS_MAX) >= self.now;
        self.knows_bookings = self.is_settled && is_complete && poll.changed.is_empty();
        self.report.poll = Some(poll);
        Ok(())
    }

    /// Sends one batch. The rest is left to the next exchange, so that a sale never waits for more.
    async fn write(&mut self, property: &RemoteProperty, selection: Selection) -> Result<(), Fault> {
        let mut batch: Vec<_> =
            self.calendars.iter().map(|(room, one)| (room.clone(), one.changes(selection))).collect();
        // A room with many changes that are always rejected must not keep the others waiting.
        batch.sort_by_key(|(_, changes)| changes.len());
        let mut space = A::CHANGES_MAX;
        batch.retain_mut(|(_, changes)| {
            changes.truncate(space);
            changes.iter_mut().for_each(|change| change.removes_twice |= !self.link.sending.removes_once);
            space -= changes.len();
            !changes.is_empty()
        });
        if batch.is_empty() || self.adapter.credits().is_some_and(|credits| credits.remaining == 0) {
            return Ok(());
        }
        let rooms = batch
            .iter()
            .map(|(room, changes)| (room.clone(), changes[0].nights.span(changes[changes.len() - 1].nights)));
        let announcement = AnnounceWrite { hotel: self.hotel, exchange: self.id, rooms: rooms.collect() };
        let call = self.context.call(CALL_TIMEOUT).await.map_err(internal)?;
        self.context.client.call(&call, announcement).await.map_err(internal)?;

        for (room, changes) in &batch {
            self.calendars.entry(room.clone()).or_default().written(changes, Written::Unanswered);
        }
        let results = self.adapter.write(property, &batch).await;
        self.report.writes_ended += u32::from(!matches!(results, Err((FailureKind::Unreachable, _))));
        for ((room, changes), result) in batch.into_iter().zip(results?) {
            let outcome = if result.is_ok() { Written::Confirmed } else { Written::Rejected };
            self.calendars.entry(room).or_default().written(&changes, outcome);
            self.note(result);
        }
        Ok(())
    }

    fn note(&mut self, result: Result<(), Fault>) {
        if let Err((kind, detail)) = result {
            self.report
                .failure
                .get_or_insert_with(|| (kind, detail.chars().take(DETAIL_CHARS_MAX).collect()));
        }
    }
}

fn closed(room: &RemoteRoom, nights: Nights) -> Vec<ChannelNight> {
    nights.each().map(|date| channel_rates::closed(room, date)).collect()
}
