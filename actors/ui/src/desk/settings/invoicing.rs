//! The seller's details and terms on invoices.

use contracts::HotelTask;
use domain::Invoicing;
use poem::http::Method;
use poem::web::Path;
use poem::{Request, Response, handler};
use serde_json::{Value, json};

use super::{Property, outcome, reasons};
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, PageContext, PageError};
use crate::parts::view::Form;

/// The members of `invoicing` in the REST API, and the hotel's `vat_id`.
const FIELDS: [&str; 8] =
    ["legal_name", "prefix", "first_number", "iban", "bic", "payment_days", "footer", "vat_id"];

/// Shows the page, or saves it.
#[handler]
pub(in crate::desk) async fn show(
    request: &Request,
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let (mut form, mut errors) = (Form::typed(&FIELDS, &fields), Vec::new());
    if request.method() == Method::POST {
        context.check_form(&fields)?;
        let value = |name: &str| match (name, fields.get(name)) {
            (_, "") => None,
            ("first_number" | "payment_days", text) => {
                Some(text.parse::<u32>().map_or_else(|_| text.into(), Value::from))
            }
            (_, text) => Some(text.into()),
        };
        let invoicing: Value = FIELDS[..7].iter().filter_map(|name| Some((*name, value(name)?))).collect();
        let body = json!({ "invoicing": invoicing, "vat_id": value("vat_id") });
        let saved = Property::read(request, &desk).await?.patch(&[], &body, &fields).await?;
        match outcome(&mut context, &desk, saved, "/hotel/invoicing")? {
            Ok(response) => return Ok(response),
            Err(problem) => errors = reasons(context.locale, &problem),
        }
    } else {
        let Invoicing { legal_name, prefix, first_number, iban, bic, payment_days, footer } =
            desk.hotel.invoicing.clone();
        let (first_number, payment_days) =
            (first_number.map(|number| number.to_string()), payment_days.map(|days| days.to_string()));
        let stored =
            [legal_name, prefix, first_number, iban, bic, payment_days, footer, desk.hotel.vat_id.clone()];
        form.values.extend(FIELDS.into_iter().zip(stored.map(Option::unwrap_or_default)));
    }
    let view = json!({ "version": desk.version, "errors": errors, "form": form });
    desk.page(&mut context, "desk/invoicing.html", Section::Invoices, "desk-invoice-settings", view)
}
