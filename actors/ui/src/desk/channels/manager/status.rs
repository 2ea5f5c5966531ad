//! The status of the connection, and its buttons.

use contracts::channels::{
    CloseConnection, CompareConnection, ConnectionState, Difference, Disconnect, FailureKind, GetConnection,
    ListFeeds, ReplaceWebhookKey, UpdateConnection,
};
use contracts::scope;
use input::{Input, Int};
use poem::{Response, handler};
use serde::Serialize;
use use_cases::connection;

use super::words;
use crate::desk::frame::{Desk, Section};
use crate::desk::outcome;
use crate::kit::{Fields, Form, PageContext, PageError, format, template, text};

#[derive(Serialize)]
struct ConnectionPage<'a> {
    /// The name of the mapped property.
    property: Option<&'a str>,
    has_properties: bool,
    is_connecting: bool,
    is_on: bool,
    is_closing: bool,
    /// This server is not the live one.
    is_paused: bool,
    has_feeds: bool,
    is_comparing: bool,
    version: u32,
    exchanged: Option<String>,
    compared: Option<String>,
    backlog_nights: u32,
    credits: Option<String>,
    failure: Option<ShownFailure<'a>>,
    differences: Vec<ShownDifference>,
    omitted: u32,
    webhook_url: String,
}

template!(ConnectionPage<'_>, "desk/channels/manager.html");

#[derive(Serialize)]
struct ShownFailure<'a> {
    since: String,
    text: String,
    detail: &'a str,
    needs_code: bool,
}

#[derive(Serialize)]
struct ShownDifference {
    room: String,
    nights: String,
    text: String,
    found: String,
    times: u32,
    is_corrected: bool,
}

#[derive(Clone, Input)]
struct ConnectionButton {
    action: ConnectionAction,
    #[input(Int<0, 4_294_967_295>)]
    version: u32,
}

#[derive(Clone, Copy, Input)]
enum ConnectionAction {
    Compare,
    On,
    Off,
    Close,
    Rekey,
    Disconnect,
}

#[handler]
pub(in crate::desk::channels) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::CONNECTIONS_WRITE).await?;
    let hotel = &desk.hotel;
    let locale = context.locale;
    let now = context.now;
    let stored = context.attempt(&desk.call, GetConnection { hotel: hotel.id, waits: false }).await?.ok();
    let Some(stored) =
        stored.filter(|stored| stored.state != ConnectionState::NeedsCode || stored.mapping.is_some())
    else {
        return Ok(context.redirect(&desk.href("/channels/manager/code")));
    };
    let has_feeds = !context.client().call(&desk.call, ListFeeds { hotel: hotel.id }).await?.is_empty();
    let property = connection::mapped(&stored).map(|(property, _)| property);
    let time = |at| format::deadline(locale, at, &hotel.time_zone, now);
    let difference = |found: &Difference| {
        let room = property.and_then(|property| property.room(&found.room));
        let [first, last] = [found.nights.from, found.nights.to].map(|night| format::day(locale, night));
        ShownDifference {
            room: room.map_or(&found.room, |room| &room.name).clone(),
            nights: if first == last { first } else { format!("{first} – {last}") },
            text: words::difference(locale, hotel.currency, room, &found.kind),
            found: time(found.at),
            times: found.times,
            is_corrected: found.is_corrected,
        }
    };
    let dependencies = &context.site.dependencies;
    let page = ConnectionPage {
        property: property.map(|property| property.name.as_str()),
        has_properties: !stored.properties.is_empty(),
        is_connecting: stored.state == ConnectionState::Connecting,
        is_on: stored.state == ConnectionState::On,
        is_closing: stored.is_closing,
        is_paused: context.site.installation.as_ref().is_some_and(|server| server.is_paused()),
        has_feeds,
        is_comparing: stored.is_reading || stored.is_comparing,
        version: stored.version,
        exchanged: stored.exchanged_at.map(time),
        compared: stored.compared_at.map(time),
        backlog_nights: stored.backlog_nights,
        credits: stored.credits.filter(|credits| credits.resets_at > now).map(|credits| {
            let minutes = credits.period_secs / 60;
            text!(locale, "desk-connection-credits-left", left = credits.remaining, minutes = minutes)
        }),
        failure: stored.failure.as_ref().map(|failure| ShownFailure {
            since: time(failure.since),
            text: words::failure(locale, failure),
            // The words for missing scopes contain the detail.
            detail: if failure.kind == FailureKind::MissingScopes { "" } else { &failure.detail },
            needs_code: words::needs_code(failure.kind),
        }),
        differences: stored.differences.iter().map(difference).collect(),
        omitted: stored.differences_omitted,
        webhook_url: connection::webhook_url(
            &dependencies.public_url,
            &dependencies.channel_webhooks,
            &stored,
        ),
    };
    desk.show(&mut context, Section::Channels, &text!(locale, "desk-channels-manager"), &page)
}

#[handler]
pub(in crate::desk::channels) async fn act(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::CONNECTIONS_WRITE).await?;
    let ConnectionButton { action, version } = Form::<ConnectionButton>::of_button(&context, &fields)?;
    let client = context.client();
    let call = &desk.call;
    let hotel = desk.hotel.id;
    let expect = Some(version);
    let switch = |is_on| UpdateConnection { hotel, mapping: None, is_on: Some(is_on), expect };
    let done = match action {
        ConnectionAction::Compare => {
            client.call(call, CompareConnection { hotel }).await.map(|_| "desk-connection-reading")
        }
        ConnectionAction::On => client.call(call, switch(true)).await.map(|_| "desk-connection-switched-on"),
        ConnectionAction::Off => {
            client.call(call, switch(false)).await.map(|_| "desk-connection-switched-off")
        }
        ConnectionAction::Close => {
            client.call(call, CloseConnection { hotel, expect }).await.map(|_| "desk-connection-closing")
        }
        ConnectionAction::Rekey => client
            .call(call, ReplaceWebhookKey { hotel, expect })
            .await
            .map(|_| "desk-connection-key-replaced"),
        ConnectionAction::Disconnect => {
            client.call(call, Disconnect { hotel, expect }).await.map(|()| "desk-connection-removed")
        }
    };
    let done = done.map(|key| text!(context.locale, key));
    outcome::redirect(&mut context, done, &desk.href("/channels/manager"))
}
