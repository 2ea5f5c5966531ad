//! Users export and erase their own data.

use contracts::reservations::{BookingNumber, ErasureObstacle};
use personal_data::{Obstacle, Records};
use poem::{Response, handler};
use serde_json::json;

use super::account::{is_password, me, signed_in};
use super::sign_in;
use crate::kit::download::export_file;
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::view::Form;

const FIELDS: [&str; 1] = ["password"];

#[handler]
pub(super) async fn export(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let (call, data) = (signed_in(&mut context).await?, context.personal_data());
    Ok(export_file(&data.export(&call, data.find(&call, None).await?).await?))
}

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let call = signed_in(&mut context).await?;
    let records = context.personal_data().find(&call, None).await?;
    page(&mut context, &records, Form::of(&FIELDS))
}

#[handler]
pub(super) async fn erase(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let (call, data) = (signed_in(&mut context).await?, context.personal_data());
    let account = me(&context, &call).await?;
    sign_in::require_factor(&context, account.id).await?;
    let records = data.find(&call, None).await?;
    let mut form = Form::of(&FIELDS);
    if !is_password(&context, &account, fields.raw("password")).await? {
        form.field_error("password", text!(context.locale, "account-still-open"));
    } else if data.erase(&context.as_ui().await?, &records).await?.is_ok() {
        sign_in::end(&mut context).await?;
        context.flash("", text!(context.locale, "erase-done"));
        return Ok(context.redirect("/"));
    }
    page(&mut context, &records, form)
}

fn page(context: &mut PageContext, records: &Records, form: Form) -> Result<Response, PageError> {
    let (locale, retention) = (context.locale, context.site.dependencies.retention);
    let obstacle = |obstacle| {
        let Obstacle::Booking(id, obstacle) = obstacle else { return text!(locale, "erase-has-roles") };
        let number = BookingNumber::from(id).to_string();
        match obstacle {
            ErasureObstacle::Stay { .. } => text!(locale, "erase-has-stay", number = number),
            ErasureObstacle::PaymentInProgress | ErasureObstacle::RefundOwed => {
                text!(locale, "erase-has-payment", number = number)
            }
        }
    };
    let invoices =
        records.reservations().map(|found| &found.reservation).filter(|found| found.has_invoice()).map(
            |found| {
                let number = BookingNumber::from(found.id).to_string();
                match retention.invoice_kept_until(found.last_document_date()) {
                    Some(until) => text!(
                        locale,
                        "erase-invoice-until",
                        number = number,
                        year = until.civil().year().to_string()
                    ),
                    None => text!(locale, "erase-invoice", number = number),
                }
            },
        );
    let obstacles: Vec<_> = records.obstacles().into_iter().map(obstacle).collect();
    let view = json!({ "form": form, "obstacles": obstacles, "invoices": invoices.collect::<Vec<_>>() });
    context.form_page("site/erase.html", &text!(locale, "erase-title"), view)
}
