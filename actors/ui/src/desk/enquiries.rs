//! The enquiries that wait for an answer. Each leads to a new booking, or is dismissed.

use contracts::reservations::{
    DismissEnquiries, ENQUIRIES_MAX, Enquiry, EnquiryDetails, GetEnquiry, ListEnquiries,
};
use contracts::scope;
use domain::{Date, EnquiryId};
use input::{Input, List};
use language::Language;
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use crate::kit::form::FormState;
use crate::kit::{Fields, Form, PageContext, PageError, format, template, text};
use crate::parts::prose;

/// The rows of a page.
const ROWS_MAX: usize = 50;
/// The days for which the option of an enquiry is suggested.
const OPTION_DAYS: i32 = 3;

#[derive(Clone, Input)]
struct Dismissal {
    #[input(List<EnquiryId, 0, ENQUIRIES_MAX>, default)]
    enquiry_ids: Vec<EnquiryId>,
}

#[derive(Serialize)]
struct EnquiriesPage<'a> {
    rows: Vec<EnquiryRow<'a>>,
    next: Option<String>,
}

template!(EnquiriesPage<'_>, "desk/enquiries.html");

#[derive(Serialize)]
struct EnquiryRow<'a> {
    id: String,
    /// Its email address is masked. The new booking has the whole one.
    details: &'a EnquiryDetails,
    guests: u32,
    room_type: Option<&'a str>,
    paragraphs: Vec<&'a str>,
    sent_on: Date,
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let locale = context.locale;
    let after = fields.one::<EnquiryId, EnquiryId>("after");
    let request = ListEnquiries { hotel: desk.hotel.id, after, limit: ROWS_MAX as u32 + 1 };
    let enquiries = context.find(&desk.call.masked(), request).await?;
    let rows = enquiries.iter().take(ROWS_MAX).map(|Enquiry { id, details, created_at, .. }| EnquiryRow {
        id: id.to_string(),
        details,
        guests: details.guests(),
        room_type: details.room_type_id.map(|id| desk.room_type_name(id)),
        paragraphs: prose::paragraphs(details.message.as_deref().unwrap_or_default()),
        sent_on: format::today_in(*created_at, &desk.hotel.time_zone),
    });
    let next = (enquiries.len() > ROWS_MAX).then(|| enquiries[ROWS_MAX - 1].id.to_string());
    let page = EnquiriesPage { rows: rows.collect(), next };
    desk.show(&mut context, Section::Enquiries, &text!(locale, "desk-enquiries"), &page)
}

#[handler]
pub(super) async fn dismiss(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let enquiries = Form::<Dismissal>::of_button(&context, &fields)?.enquiry_ids;
    let count = enquiries.len();
    context.find(&desk.call, DismissEnquiries { hotel: desk.hotel.id, enquiries }).await?;
    let done = text!(context.locale, "desk-enquiries-dismissed", count = count);
    Ok(context.redirect_with(&desk.href("/enquiries"), if count == 0 { "heed" } else { "" }, done))
}

/// Fills an empty new booking with the enquiry in its address, if there is one: the guest into `form`, and the stay into `fields`.
pub(super) async fn fill(
    context: &PageContext,
    desk: &Desk,
    form: &mut FormState,
    fields: &mut Fields,
) -> Result<(), PageError> {
    let Some(enquiry) = fields.one::<EnquiryId, EnquiryId>("enquiry") else { return Ok(()) };
    let stored = context.client().call(&desk.call, GetEnquiry { hotel: desk.hotel.id, enquiry }).await;
    let Some(Enquiry { details, .. }) = form.outcome(stored)? else {
        return Ok(());
    };
    let ages: Vec<_> = details.children.iter().map(u8::to_string).collect();
    let stay = [
        ("check_in", details.check_in.to_string()),
        ("check_out", details.check_out.to_string()),
        ("guests", details.guests().to_string()),
        ("children", ages.join(", ")),
        ("rooms", details.rooms.to_string()),
        ("room_type", details.room_type_id.map(|id| id.to_string()).unwrap_or_default()),
    ];
    fields.0.splice(..0, stay.map(|(name, value)| (name.to_owned(), value)));
    form.fill("/enquiry", enquiry.to_string());
    form.fill("/option_until", details.check_in.min(desk.today.plus_days(OPTION_DAYS)).to_string());
    form.fill("/name", details.name);
    form.fill("/email", details.email);
    form.fill("/phone", details.phone.unwrap_or_default());
    form.fill("/requests", details.message.unwrap_or_default());
    if let Some(language) = details.language.as_deref().and_then(Language::of_tag) {
        form.fill("/language", language.code());
    }
    Ok(())
}
