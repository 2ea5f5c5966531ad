//! The settings of the bank, mail, backups and legal texts.

use poem::{Response, handler};
use serde::Serialize;

use crate::installation::Table;
use crate::kit::{Fields, PageContext, PageError, template, text};
use crate::parts::operator::Operator;
use crate::parts::settings::{Outcome, Settings, SettingsRequest};

#[derive(Serialize)]
struct SettingsPage<'a> {
    here: &'a str,
    settings: &'a Settings,
    has_mail_server: bool,
}
template!(SettingsPage<'_>, "operate/settings.html");

#[handler]
pub(super) async fn page(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let table: Table = context.param("table")?;
    let name = table.into_str();
    let operator = &Operator::signed_in(&mut context).await?;
    let defaults = &[("transport", "files"), ("bank", context.site.dependencies.bank.mode.into_str())];
    match (SettingsRequest { context: &context, operator, table, defaults }).answer(fields).await? {
        Outcome::Shown(settings) => {
            let has_mail_server = context.site.has_mail_server();
            let view = SettingsPage { here: name, settings: &settings, has_mail_server };
            context.show_form(&settings.title, &view)
        }
        Outcome::Saved(mut message) => {
            if table == Table::Backups {
                message = text!(context.locale, "setup-saved-target", saved = message);
            }
            Ok(context.redirect_with(&format!("/operate/settings/{name}"), "", message))
        }
    }
}
