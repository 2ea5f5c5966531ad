//! The settings of the bank, mail, backups and legal texts.

use poem::{Response, handler};
use serde::Serialize;

use crate::installation::Table;
use crate::kit::{Fields, PageContext, PageError, template, text};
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
    let name: String = context.param("table")?;
    let table = Table::ALL.into_iter().find(|table| table.into_str() == name).ok_or(PageError::NotFound)?;
    let operator = &super::operator(&mut context).await?;
    let defaults = &[("transport", "files"), ("bank", context.site.dependencies.bank.mode.into_str())];
    match (SettingsRequest { context: &context, operator, table, defaults }).answer(fields).await? {
        Outcome::Shown(settings) => {
            let has_mail_server = context.site.has_mail_server();
            context.show_form(
                &settings.title,
                &SettingsPage { here: &name, settings: &settings, has_mail_server },
            )
        }
        Outcome::Saved(mut message) => {
            if table == Table::Backups {
                message = text!(context.locale, "setup-saved-target", saved = message);
            }
            Ok(context.redirect_with(&format!("/operate/settings/{name}"), "", message))
        }
    }
}
