//! A new hotel. Administrators and the staff of all hotels create it, and then invite its manager. It goes on sale later, on its
//! own page, when it has rooms and prices.

use contracts::users::GetOwnAccount;
use domain::input::HotelInput;
use group::Call;
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::frame::staff;
use crate::kit::{Fields, PageContext, PageError, template, text};
use crate::parts::hotel::{Editor, Outcome, Sheet, location};

#[derive(Serialize)]
struct CreatePage {
    sheet: Sheet,
    /// The frame has no hotel yet.
    desk: Option<()>,
}

template!(CreatePage, "desk/create.html");

/// Whether the user may create hotels.
pub(super) async fn may_create(context: &PageContext, call: &Call) -> bool {
    let account = context.client().call(call, GetOwnAccount).await;
    account.is_ok_and(|account| account.roles.administrator || account.roles.all_hotels)
}

#[handler]
pub(super) async fn create(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let call = staff(&mut context).await?;
    if !may_create(&context, &call).await {
        return Err(PageError::NotFound);
    }
    let call = context.keyed(&call, &fields);
    let editor =
        Editor { context: &context, call: &call, fields: &fields, stored: None, input: HotelInput::blank() };
    match location::create(editor).await? {
        Outcome::Saved(new) => {
            context.flash("", text!(context.locale, "settings-hotel-created"));
            let is_restricted = !new.hotel.takes_cash() || new.hotel.invoicing.disabled;
            let next = if is_restricted { "country" } else { "room-types" };
            Ok(context.redirect(&format!("/desk/{}/hotel/{next}", new.hotel.id)))
        }
        Outcome::Shown(sheet) => {
            context.show_form(&text!(context.locale, "settings-new-hotel"), &CreatePage { sheet, desk: None })
        }
    }
}
