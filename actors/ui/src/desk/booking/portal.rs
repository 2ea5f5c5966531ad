//! The portal of a booking and its number there: fields of the form for a new booking, and a page that sets or corrects them.

use contracts::reservations::{
    EXTERNAL_ID_CHARS_MAX, InvalidField, PortalEntry, Refusal, Reservation, SetPortal, Source,
};
use domain::Money;
use domain::input::Amount;
use group::Failure;
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::{Link, Opened};
use crate::desk::words;
use crate::kit::{Form, FormView, PageContext, PageError, template, text};

#[derive(Clone, Input)]
pub(in crate::desk) struct Entry {
    #[input(Option<Text<1, EXTERNAL_ID_CHARS_MAX>>)]
    pub portal: Option<String>,
    #[input(Option<Text<1, EXTERNAL_ID_CHARS_MAX>>)]
    portal_number: Option<String>,
    #[input(Option<Amount>)]
    commission: Option<i64>,
    #[input(Option<Amount>)]
    collected: Option<i64>,
}

/// The variable `portal` of `desk/booking/portal-fields.html`.
#[derive(Serialize)]
pub(in crate::desk) struct PortalView {
    form: FormView,
    /// The names to suggest.
    known: [&'static str; 5],
}

impl PortalView {
    pub fn new(form: &Form<Entry>) -> Self {
        Self { form: form.view(), known: words::PORTALS }
    }
}

#[derive(Serialize)]
struct PortalPage {
    link: Link,
    form: FormView,
    portal: PortalView,
    may_remove: bool,
}

template!(PortalPage, "desk/booking/portal.html");

/// `None` if the fields name no portal. If only some of them are filled in, the form gets an error.
pub(in crate::desk) fn entry(context: &PageContext, form: &mut Form<Entry>) -> Option<PortalEntry> {
    let Entry { portal, portal_number, commission, collected } = form.value.clone();
    let money = |amount: Option<i64>| Some(Money::new(amount.unwrap_or(0), context.currency));
    let missing = match (portal, portal_number) {
        (Some(channel), Some(id)) => {
            return Some(PortalEntry {
                channel,
                id,
                commission: money(commission),
                collected: money(collected),
            });
        }
        (None, None) if commission.is_none() && collected.is_none() => return None,
        (None, _) => "/portal",
        (Some(_), None) => "/portal_number",
    };
    form.reject(missing, text!(context.locale, "desk-portal-and-number"));
    None
}

/// Shows a refusal beside the field that it concerns, if that is one of these.
pub(in crate::desk) fn reject(context: &PageContext, form: &mut Form<Entry>, refusal: &Refusal) {
    let path = match refusal {
        Refusal::Invalid(InvalidField::PortalNumberTaken { .. }) => "/portal_number",
        Refusal::Invalid(InvalidField::CollectedAboveCharges { .. }) => "/collected",
        _ => return,
    };
    form.reject(path, words::refusal(context, refusal));
}

/// The number of a stay that was made of a closure is not the portal's.
pub(super) fn number(source: &Source) -> Option<&str> {
    source.external_id().filter(|_| !source.is_provisional()).map(|(_, id)| id)
}

fn shown(reservation: &Reservation) -> Entry {
    let source = &reservation.origin.source;
    let portal = words::portal_of(source);
    Entry {
        portal: portal.map(str::to_owned),
        portal_number: portal.and(number(source)).map(str::to_owned),
        commission: Some(reservation.portal_money().commission).filter(|amount| *amount > 0),
        collected: Some(reservation.folio.collected()).filter(|amount| *amount > 0),
    }
}

#[handler]
pub(super) async fn edit(opened: Opened) -> Result<Response, PageError> {
    let Opened { context, fields, reservation, .. } = &opened;
    let link = opened.link()?;
    let mut form = Form::<Entry>::showing(context, shown(reservation));
    form.set_version(reservation.version);
    let is_submitted = opened.submitted(&mut form)?.is_some();
    let portal = if is_submitted && !fields.has("remove") { entry(context, &mut form) } else { None };
    if is_submitted && form.is_valid() {
        let command = SetPortal { reservation: reservation.id, portal, expect: form.opened_with() };
        let result = opened.call_once(&form, command).await;
        if let Err(Failure::Refused(refusal)) = &result {
            reject(context, &mut form, refusal);
        }
        if form.is_valid() && opened.outcome(&mut form, result)?.is_some() {
            return Ok(opened.back("", text!(context.locale, "desk-source-saved")));
        }
    }
    let title = opened.title("desk-portal", None).await?;
    let page = PortalPage {
        link,
        form: form.view(),
        portal: PortalView::new(&form),
        may_remove: reservation.may_remove_portal(),
    };
    opened.show(&title, &page)
}
