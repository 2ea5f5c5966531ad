//! The status of connections, for staff and for operators.

use contracts::channels::{
    Answer, Connection, ConnectionState, Difference, FailureKind, GetConnection, GetWebhookSerial,
    HasConnections, Query, Refusal, RemoteProperty,
};
use contracts::scope::CONNECTIONS_WRITE;
use domain::HotelId;
use group::View;
use protocol::{Principal, Timestamp};

use crate::access;
use crate::link::{Access, Link, within_horizon};
use crate::state::{DIFFERENCES, FAILING, LINKS, PROPERTIES, SENT};

/// The most hotels that the cluster's status names.
const NOTICES_MAX: usize = 5;

#[group::handler]
fn get(
    view: &View<'_>,
    caller: &Principal,
    GetConnection { hotel, .. }: GetConnection,
) -> Result<Box<Connection>, Refusal> {
    access::require(caller, hotel, CONNECTIONS_WRITE)?;
    let link = view.get(&LINKS, &hotel).ok_or(Refusal::NoConnection)?;
    Ok(describe(hotel, link, view.get(&PROPERTIES, &hotel), view.get(&DIFFERENCES, &hotel), view.now()))
}

#[group::handler]
fn webhook_serial(view: &View<'_>, GetWebhookSerial { hotel, .. }: GetWebhookSerial) -> Result<u32, Refusal> {
    view.get(&LINKS, &hotel).map(|link| link.webhook_serial).ok_or(Refusal::NoConnection)
}

pub(crate) fn is_final(_: &Query, answer: &Answer) -> bool {
    !matches!(answer, Answer::Connection(one) if one.is_reading && one.failure.is_none())
}

pub(crate) fn attention(view: &View<'_>) -> Vec<String> {
    let notice = |(at, (hotel, kind)): (usize, (HotelId, Option<FailureKind>))| {
        let what = match kind {
            _ if at == NOTICES_MAX => {
                return "the channel managers of further hotels have failures".to_owned();
            }
            Some(FailureKind::CodeRefused | FailureKind::Unauthorized | FailureKind::MissingScopes) => {
                "needs a new invite code"
            }
            Some(FailureKind::Unreachable) => "is unreachable",
            Some(FailureKind::OutOfCredits) => "has no credits left",
            Some(FailureKind::Rejected) => "rejects requests",
            Some(FailureKind::MappingOutdated) => "no longer matches its mapping",
            Some(FailureKind::Internal) => "is not updated, because a service is unavailable",
            None => "does not keep the values that are sent",
        };
        format!("the channel manager of {hotel} {what}: see /desk/{hotel}/channels/manager")
    };
    view.all(&FAILING).take(NOTICES_MAX + 1).enumerate().map(notice).collect()
}

pub(crate) fn violations(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    for (hotel, link) in view.all(&LINKS) {
        if link.is_on && link.running.is_none() && link.timer_at.is_none() {
            violations.push(format!("the connection of {hotel} has neither an exchange nor a timer"));
        }
    }
    for ((hotel, room), _) in view.all(&SENT) {
        if !view.get(&LINKS, &hotel).is_some_and(|link| link.rooms().contains(&room)) {
            violations.push(format!("{hotel} has sent nights of the unmapped room {room}"));
        }
    }
    violations
}

pub(super) fn describe(
    hotel: HotelId,
    mut link: Link,
    properties: Option<Vec<RemoteProperty>>,
    differences: Option<Vec<Difference>>,
    now: Timestamp,
) -> Box<Connection> {
    let lacks_rights = link
        .health
        .failure
        .as_ref()
        .is_some_and(|one| matches!(one.kind, FailureKind::MissingScopes | FailureKind::Unauthorized));
    let state = match &link.access {
        Access { code: Some(_), .. } => ConnectionState::Connecting,
        Access { credential: None, .. } => ConnectionState::NeedsCode,
        Access { is_verified: false, .. } if lacks_rights => ConnectionState::NeedsCode,
        Access { is_verified: false, .. } => ConnectionState::Connecting,
        _ if link.is_on => ConnectionState::On,
        _ => ConnectionState::Off,
    };
    link.sending.backlog.add_all(&link.sending.changed);
    let backlog =
        link.sending.backlog.0.values().filter_map(|nights| within_horizon(*nights, link.today(now)));
    let backlog_nights = backlog.map(|nights| nights.to.0.abs_diff(nights.from.0) + 1).sum();
    Box::new(Connection {
        hotel,
        provider: link.provider,
        version: link.version,
        state,
        is_closing: link.is_closing,
        webhook_serial: link.webhook_serial,
        properties: properties.unwrap_or_default(),
        exchanged_at: link.health.exchanged_at,
        compared_at: link.comparison.ended_at,
        is_reading: link.comparison.reads_properties && state != ConnectionState::NeedsCode,
        is_comparing: link.is_comparing(),
        backlog_nights: if link.is_on { backlog_nights } else { 0 },
        credits: link.share.credits.filter(|credits| credits.resets_at > now),
        preview: link.reading.preview.filter(|_| state == ConnectionState::Off),
        mapping: link.mapping,
        failure: link.health.failure,
        differences: differences.unwrap_or_default(),
        differences_omitted: link.comparison.differences_omitted,
    })
}

#[group::handler]
fn has_connections(view: &View<'_>, _: HasConnections) -> bool {
    view.all(&LINKS).next().is_some()
}
