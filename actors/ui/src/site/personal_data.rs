//! Users export and erase their own data.

use contracts::reservations::{BookingNumber, ErasureObstacle};
use contracts::users::{CurrentPassword, Person};
use input::Input;
use personal_data::Obstacle;
use poem::{Response, handler};
use serde::Serialize;
use use_cases::accounts::AccountError;

use super::account::{accounts, me, signed_in};
use super::sign_in;
use crate::kit::download::export_file;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};

#[derive(Clone, Input)]
struct Erasure {
    #[input(CurrentPassword)]
    password: String,
}

#[derive(Serialize)]
struct ErasePage {
    form: FormView,
    obstacles: Vec<String>,
    invoices: Vec<KeptInvoice>,
    leaves_others: bool,
}
template!(ErasePage, "site/erase.html");

#[derive(Serialize)]
struct KeptInvoice {
    number: String,
    last_year: Option<String>,
}

#[handler]
pub(super) async fn export(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = signed_in(&mut context).await?;
    let data = use_cases::accounts::export(&context.personal_data(), &call, Person::Caller).await?;
    Ok(export_file(context.locale, &data))
}

#[handler]
pub(super) async fn erase(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<Erasure>::new(&context);
    let locale = context.locale;
    let data = context.personal_data();
    let erasure = form.submitted(&context, &fields)?;
    let (call, account) = me(&mut context).await?;
    let records = data.find(&call, Person::Caller).await?;
    if let Some(Erasure { password }) = erasure {
        match accounts(&context).await?.erase_own(&data, &call, &account, password).await {
            Ok(Ok(_)) => {
                sign_in::end(&mut context).await?;
                let others = records.leaves_others.then(|| text!(locale, "erase-other-names"));
                let done: Vec<_> = [text!(locale, "erase-done")].into_iter().chain(others).collect();
                return Ok(context.redirect_with("/", "", locale.language.join_sentences(&done)));
            }
            // The page lists the obstacles.
            Ok(Err(_)) => {}
            Err(AccountError::WrongPassword) => form.reject("/password", text!(locale, "account-still-open")),
            Err(error) => return Err(error.into()),
        }
    }
    let retention = context.site.dependencies.retention;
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
    let invoiced = records.reservations().map(|record| &record.reservation).filter(|one| one.has_invoice());
    let invoices = invoiced.map(|reservation| KeptInvoice {
        number: BookingNumber::from(reservation.id).to_string(),
        last_year: retention
            .invoice_kept_until(reservation.last_document_date())
            .map(|until| until.civil().year().to_string()),
    });
    let obstacles = records.obstacles().into_iter().map(obstacle).collect();
    let page = ErasePage {
        form: form.view(),
        obstacles,
        invoices: invoices.collect(),
        leaves_others: records.leaves_others,
    };
    context.show_form(&text!(locale, "erase-title"), &page)
}
