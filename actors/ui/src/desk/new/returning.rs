//! Picking a returning guest in a new booking. Its buttons are named `refresh`, so they keep all that was typed and book nothing.

use contracts::reservations::{ContactDetails, GetGuest};
use contracts::scope;
use domain::GuestId;
use language::Language;
use poem::{Response, handler};
use serde::Serialize;

use super::Booking;
use crate::desk::frame::Desk;
use crate::desk::guests;
use crate::desk::guests::rows::GuestRow;
use crate::kit::form::FormState;
use crate::kit::{Fields, Form, PageContext, PageError, View, download, template};

/// The guests that are suggested.
const FOUND_MAX: u32 = 5;
/// The values of the buttons that search, and that drop the picked guest. Those that pick one have its id.
const SEARCH: &str = "guests";
const DROP: &str = "other-guest";

#[derive(Default, Serialize)]
pub(super) struct Returning {
    picked: Option<GuestRow>,
    /// About the picked guest, the newest first.
    notes: Vec<String>,
    found: Vec<GuestRow>,
    /// Whether the button has searched.
    is_searched: bool,
}

#[derive(Serialize)]
struct Suggestions {
    returning: Returning,
}

template!(Suggestions, "desk/guests/returning.html");

/// Fills the form with the guest that a button or the address of the page picks.
pub(super) async fn read(
    context: &PageContext,
    desk: &Desk,
    form: &mut FormState,
    fields: &Fields,
) -> Result<Returning, PageError> {
    let name = if context.is_posted() { "refresh" } else { "guest_id" };
    let pressed = fields.one::<input::Text<1, 64>, _>(name).unwrap_or_default();
    let new = pressed.parse::<GuestId>().ok();
    let record = match new.or(form.typed("/guest_id").parse().ok()).filter(|_| pressed != DROP) {
        Some(guest) => context.attempt(&desk.call, GetGuest { hotel: desk.hotel.id, guest }).await?.ok(),
        None => None,
    };
    form.fill("/guest_id", record.as_ref().map(|record| record.id.to_string()).unwrap_or_default());
    let Some(record) = record else {
        if pressed == DROP {
            fill(form, &ContactDetails::default());
        }
        let is_searched = pressed == SEARCH;
        let found = if is_searched { search(context, desk, form).await? } else { Vec::new() };
        return Ok(Returning { found, is_searched, ..Returning::default() });
    };
    if new.is_some() {
        fill(form, &record.details);
    }
    let picked = Some(GuestRow::new(context.locale, desk, &record));
    let notes = record.notes.into_iter().rev().map(|note| note.text).collect();
    Ok(Returning { picked, notes, ..Returning::default() })
}

/// The suggestions while staff types. It is no whole page, whose cookie could arrive late and remove the message of the booking.
#[handler]
pub(in crate::desk) async fn suggest(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let mut form = Form::<Booking>::new(&context);
    form.submitted(&context, &fields)?;
    let returning = Returning { found: search(&context, &desk, &form).await?, ..Returning::default() };
    let html =
        context.site.renderer(context.locale).render(Suggestions::TEMPLATE, &Suggestions { returning })?;
    Ok(context.with_session(download::content("text/html; charset=utf-8", download::PRIVATE, html)))
}

async fn search(context: &PageContext, desk: &Desk, form: &FormState) -> Result<Vec<GuestRow>, PageError> {
    // One Latin letter would find any guest.
    let texts =
        ["/email", "/phone", "/name"].map(|path| Some(form.typed(path)).filter(|text| text.len() > 1));
    let records = guests::search(context, desk, &texts.map(Option::unwrap_or_default), FOUND_MAX).await?;
    let records = records.iter().take(FOUND_MAX as usize);
    Ok(records.map(|record| GuestRow::new(context.locale, desk, record)).collect())
}

fn fill(form: &mut FormState, details: &ContactDetails) {
    form.fill("/name", &details.name);
    form.fill("/phone", details.phone.clone().unwrap_or_default());
    form.fill("/email", details.email.clone().unwrap_or_default());
    if let Some(language) = details.language.as_deref().and_then(Language::of_tag) {
        form.fill("/language", language.code());
    }
}
