//! The status of the connection, and its buttons.

use contracts::channels::{
    CloseConnection, CompareConnection, Connection, ConnectionState, Difference, Disconnect, FailureKind,
    GetConnection, ListFeeds, ReplaceWebhookKey, UpdateConnection,
};
use contracts::scope;
use input::{Input, Int};
use poem::{Response, handler};
use protocol::Timestamp;
use serde::Serialize;
use use_cases::connection;

use super::words;
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, Form, PageContext, PageError, template, text};

#[derive(Serialize)]
struct ConnectionPage<'a> {
    stored: &'a Connection,
    /// The real time, also at a hotel with a test clock.
    now: Timestamp,
    /// The name of the mapped property.
    property: Option<&'a str>,
    is_connecting: bool,
    is_on: bool,
    /// This server is not the live one.
    is_paused: bool,
    has_feeds: bool,
    is_comparing: bool,
    credits: Option<String>,
    failure: Option<ShownFailure<'a>>,
    /// Each with the name of its room, and its words.
    differences: Vec<(&'a Difference, &'a str, String)>,
    webhook_url: String,
}

template!(ConnectionPage<'_>, "desk/channels/manager.html");

#[derive(Serialize)]
struct ShownFailure<'a> {
    text: String,
    detail: &'a str,
    needs_code: bool,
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
    let differences = stored.differences.iter().map(|difference| {
        let room = property.and_then(|property| property.room(&difference.room));
        let name = room.map_or(&difference.room, |room| &room.name).as_str();
        (difference, name, words::difference(locale, hotel.currency, room, &difference.kind))
    });
    let dependencies = &context.site.dependencies;
    let page = ConnectionPage {
        stored: &stored,
        now,
        property: property.map(|property| property.name.as_str()),
        is_connecting: stored.state == ConnectionState::Connecting,
        is_on: stored.state == ConnectionState::On,
        is_paused: context.site.installation.as_ref().is_some_and(|server| server.is_paused()),
        has_feeds,
        is_comparing: stored.is_reading || stored.is_comparing,
        credits: stored.credits.filter(|credits| credits.resets_at > now).map(|credits| {
            let minutes = credits.period_secs / 60;
            text!(locale, "desk-connection-credits-left", left = credits.remaining, minutes = minutes)
        }),
        failure: stored.failure.as_ref().map(|failure| ShownFailure {
            text: words::failure(locale, failure),
            // The words for missing scopes contain the detail.
            detail: if failure.kind == FailureKind::MissingScopes { "" } else { &failure.detail },
            needs_code: words::needs_code(failure.kind),
        }),
        differences: differences.collect(),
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
    let hotel = desk.hotel.id;
    let expect = Some(version);
    let switch = |is_on| UpdateConnection { hotel, mapping: None, is_on: Some(is_on), expect };
    let context = &mut context;
    let back = &desk.href("/channels/manager");
    match action {
        ConnectionAction::Compare => {
            desk.act(context, CompareConnection { hotel }, "desk-connection-reading", back).await
        }
        ConnectionAction::On => desk.act(context, switch(true), "desk-connection-switched-on", back).await,
        ConnectionAction::Off => desk.act(context, switch(false), "desk-connection-switched-off", back).await,
        ConnectionAction::Close => {
            desk.act(context, CloseConnection { hotel, expect }, "desk-connection-closing", back).await
        }
        ConnectionAction::Rekey => {
            desk.act(context, ReplaceWebhookKey { hotel, expect }, "desk-connection-key-replaced", back).await
        }
        ConnectionAction::Disconnect => {
            desk.act(context, Disconnect { hotel, expect }, "desk-connection-removed", back).await
        }
    }
}
