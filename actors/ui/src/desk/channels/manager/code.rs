//! The first step: the invite code. A connection that has lost its access gets a new one here too.

use contracts::channels::{FailureKind, GetConnection};
use contracts::scope;
use poem::{Response, handler};
use serde::Serialize;
use use_cases::connection::{self, ChannelConnectionCreate};

use super::words;
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};

#[derive(Serialize)]
struct InviteCodePage {
    form: FormView,
    is_mapped: bool,
}

template!(InviteCodePage, "desk/channels/code.html");

#[handler]
pub(in crate::desk::channels) async fn show(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::CONNECTIONS_WRITE).await?;
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let mut form = Form::<ChannelConnectionCreate>::new(&context);
    if let Some(access) = form.submitted(&context, &fields)? {
        let secrets = &context.site.dependencies.channel_secrets;
        let connected = connection::connect(context.client(), &desk.call, secrets, hotel, &access).await;
        if let Some(stored) = form.outcome(connected)? {
            let next = match &stored.failure {
                Some(failure) if words::needs_code(failure.kind) => "/channels/manager/code",
                None if stored.mapping.is_none() => "/channels/manager/mapping",
                _ => "/channels/manager",
            };
            return Ok(context.redirect(&desk.href(next)));
        }
    }
    let stored = context.attempt(&desk.call, GetConnection { hotel, waits: false }).await?.ok();
    if let Some(failure) = stored.as_ref().and_then(|stored| stored.failure.as_ref())
        && matches!(failure.kind, FailureKind::CodeRefused | FailureKind::MissingScopes)
    {
        form.reject("/invite_code", words::failure(locale, failure));
    }
    let page = InviteCodePage {
        form: form.view(),
        is_mapped: stored.is_some_and(|stored| stored.mapping.is_some()),
    };
    desk.show(&mut context, Section::Channels, &text!(locale, "desk-channels-manager"), &page)
}
