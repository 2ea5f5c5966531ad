//! The steps for payments, mail and backups, and the last one, which hands out the recovery file.

use contracts::reservations::GetManagedHotel;
use poem::{Response, handler};
use serde::Serialize;

use super::{show, step_after};
use crate::installation::Table;
use crate::kit::{Fields, PageContext, PageError, template, text};
use crate::parts::operator::{Operator, unavailable};
use crate::parts::readiness::Readiness;
use crate::parts::settings::{Outcome, Settings, SettingsRequest};

#[derive(Serialize)]
struct SettingsStep<'a> {
    settings: &'a Settings,
}
template!(SettingsStep<'_>, "setup/installation.html");

#[derive(Serialize)]
struct DoneStep {
    /// The address of the hotel's front desk.
    front_desk: String,
    is_off_site: bool,
    awaits_restart: bool,
    /// `None` without a hotel, or while it cannot be checked.
    readiness: Option<Readiness>,
    dns_records: Vec<(String, String)>,
}
template!(DoneStep, "setup/done.html");

#[handler]
pub(super) async fn settings(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let name = context.path().rsplit('/').next().unwrap_or_default();
    let table: Table = name.parse().map_err(|_| PageError::NotFound)?;
    let operator = &Operator::signed_in(&mut context).await?;
    let defaults = &[("transport", "smtp"), ("bank", "stripe")];
    match (SettingsRequest { context: &context, operator, table, defaults }).answer(fields).await? {
        Outcome::Shown(shown) => {
            show(&mut context, table.into_str(), &shown.title, &SettingsStep { settings: &shown })
        }
        Outcome::Saved(message) => Ok(context.redirect_with(&step_after(table.into_str()), "", message)),
    }
}

#[handler]
pub(super) async fn done(mut context: PageContext) -> Result<Response, PageError> {
    let Operator { installation, call, .. } = Operator::signed_in(&mut context).await?;
    let states = futures::try_join!(installation.state(Table::Mail), installation.state(Table::Backups));
    let (mail, backups) = states.map_err(unavailable)?;
    // The recovery file must not depend on the hotel's shard.
    let hotel = super::account::own_hotel(&mut context).await.ok().flatten();
    let mut readiness = None;
    if let Some(hotel) = hotel
        && let Ok(stored) = context.client().call(&call, GetManagedHotel { hotel }).await
    {
        readiness = Readiness::of(&context, &call, &stored.hotel).await.ok();
    }
    let title = text!(context.locale, readiness.as_ref().map_or("setup-check-not-ready", Readiness::verdict));
    let view = DoneStep {
        front_desk: hotel.map_or_else(|| "/desk".to_owned(), |hotel| format!("/desk/{hotel}")),
        is_off_site: backups.is_off_site,
        awaits_restart: backups.is_pending && backups.closes_to_restart,
        readiness,
        dns_records: mail.dns_records,
    };
    show(&mut context, "done", &title, &view)
}
