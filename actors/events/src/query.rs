//! Queries.

use contracts::events::{
    Delivery, DeliveryPage, Endpoint, Event, EventList, EventType, FollowFeed, FollowedFeed, GetEndpoint,
    ListDeliveries, ListEndpoints, ListEvents, OpenFeed, OpenedFeed, Refusal, Viewer,
};
use domain::{EndpointId, EventId};
use group::{View, merged};
use protocol::Principal;

use crate::state::{
    AUDIENCES, DELIVERIES, DELIVERIES_BY_STATUS, ENDPOINTS, EVENTS, EndpointRow, FEED, LISTS,
};

#[group::handler]
fn list_events(view: &View<'_>, caller: &Principal, request: ListEvents) -> Result<EventList, Refusal> {
    request.filter.check(caller)?;
    let viewer = &Viewer::of(caller);
    let ListEvents { after, limit, filter } = request;
    let feed = view.get(&FEED, &0).unwrap_or_default();
    if after.is_some_and(|after| after < feed.removed) {
        return Err(Refusal::Removed);
    }
    let start = after.unwrap_or(feed.removed);
    let limit = usize::from(limit);
    let is_wanted = |event: &Event| viewer.may_see(&event.change.object) && filter.matches(&event.change);
    let events: Vec<Event> = match viewer.lists(&filter) {
        None => {
            view.all_after(&EVENTS, &start).map(|(_, event)| event).filter(is_wanted).take(limit).collect()
        }
        Some(lists) => {
            let rows = merged(lists.into_iter().map(|list| {
                let rows = view.scan_after(&LISTS, &(list,), &(list, start), false);
                rows.flat_map(|((_, last), row)| row.events(last)).filter(move |(id, _)| *id > start)
            }));
            let types = &filter.types;
            rows.filter(|(_, kind)| types.is_empty() || types.contains(kind) || *kind == EventType::FeedGap)
                .filter_map(|(id, _)| view.get(&EVENTS, &id))
                .filter(is_wanted)
                .take(limit)
                .collect()
        }
    };
    let until = if events.len() < limit {
        feed.latest.max(start)
    } else {
        events.last().map_or(start, |event| event.id)
    };
    Ok(EventList { events, until, more: until < feed.latest })
}

fn find_own(view: &View<'_>, viewer: &Viewer, endpoint: EndpointId) -> Result<EndpointRow, Refusal> {
    let row = view.get(&ENDPOINTS, &endpoint).filter(|row| row.viewer.subject == viewer.subject);
    row.ok_or(Refusal::NoSuchEndpoint)
}

#[group::handler]
fn list_endpoints(view: &View<'_>, caller: &Principal, request: &ListEndpoints) -> Vec<Endpoint> {
    let viewer = &Viewer::of(caller);
    let Some(audience) = viewer.audiences().into_iter().next() else { return Vec::new() };
    let prefix = (audience,);
    let after = (audience, request.after.unwrap_or(EndpointId(0)));
    let keys = view.scan_after(&AUDIENCES, &prefix, &after, false);
    let rows = keys.filter_map(|((_, id), ())| find_own(view, viewer, id).ok());
    rows.take(request.limit.into()).map(|row| row.endpoint).collect()
}

#[group::handler]
fn list_deliveries(
    view: &View<'_>,
    caller: &Principal,
    request: &ListDeliveries,
) -> Result<DeliveryPage, Refusal> {
    let viewer = &Viewer::of(caller);
    let endpoint = find_own(view, viewer, request.endpoint)?.endpoint.id;
    let before = request.before.unwrap_or(EventId(u128::MAX));
    let limit = usize::from(request.limit);
    let mut deliveries: Vec<Delivery> = match request.status.map(|status| status as u8) {
        Some(status) => view
            .scan_after(&DELIVERIES_BY_STATUS, &(endpoint, status), &(endpoint, status, before), true)
            .take(limit + 1)
            .filter_map(|((.., event), ())| Some(view.get(&DELIVERIES, &(endpoint, event))?.delivery))
            .collect(),
        None => view
            .scan_after(&DELIVERIES, &(endpoint,), &(endpoint, before), true)
            .take(limit + 1)
            .map(|(_, row)| row.delivery)
            .collect(),
    };
    let has_more = deliveries.len() > limit;
    deliveries.truncate(limit);
    Ok(DeliveryPage { next: deliveries.last().map(|last| last.event).filter(|_| has_more), deliveries })
}

#[group::handler]
fn open_feed(view: &View<'_>, caller: &Principal, _: OpenFeed) -> OpenedFeed {
    OpenedFeed { viewer: Viewer::of(caller), latest: view.get(&FEED, &0).unwrap_or_default().latest }
}

#[group::handler]
fn read_for_streams(view: &View<'_>, request: FollowFeed) -> FollowedFeed {
    let events = view.scan_after(&EVENTS, &(), &request.after, false).take(request.limit.into());
    FollowedFeed { events: events.map(|(_, event)| event).collect() }
}

#[group::handler]
fn get_endpoint(view: &View<'_>, caller: &Principal, request: GetEndpoint) -> Result<Box<Endpoint>, Refusal> {
    Ok(Box::new(find_own(view, &Viewer::of(caller), request.endpoint)?.endpoint))
}
