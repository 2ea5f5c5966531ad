//! A room's minibar and faults.

use contracts::reservations::{
    CloseFault, FaultInput, GetMinibar, LineNumber, MINIBAR_QUANTITY_MAX, MinibarStay, PostMinibar, Refusal,
    ReportFault, UndoMinibar,
};
use contracts::scope;
use domain::{Date, ExtraId, Hotel, Money, RoomId};
use group::Failure;
use input::{Input, Int, List};
use poem::{Response, handler};
use serde::Serialize;

use crate::desk::frame::{Desk, Section, principal};
use crate::desk::outcome;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, or_refusal, template, text};

#[derive(Clone, Input)]
struct Consumption {
    first_night: Date,
    #[input(List<ConsumedArticle, 0, { Hotel::ARTICLES_MAX }>, default)]
    articles: Vec<ConsumedArticle>,
}

#[derive(Clone, Input)]
struct ConsumedArticle {
    article: ExtraId,
    #[input(Int<0, { MINIBAR_QUANTITY_MAX as i64 }>, default)]
    quantity: u32,
}

#[derive(Clone, Input)]
struct LineToUndo {
    first_night: Date,
    #[input(LineNumber)]
    line: u32,
}

#[derive(Serialize)]
struct MinibarPage<'a> {
    href: String,
    /// The id, the name and the price of each.
    articles: Vec<(String, &'a str, Money)>,
    quantities: Vec<u32>,
    stays: Vec<MinibarStay>,
    /// Its key serves all forms of the page, since each leads to a new page.
    form: FormView,
    /// Each description, and whether this user has reported it.
    faults: Vec<(&'a str, bool)>,
}
template!(MinibarPage<'_>, "desk/housekeeping-room.html");

/// The name of the button selects the form that was posted.
#[handler]
pub(in crate::desk) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::ROOMS_WRITE).await?;
    let room = context.param("room").ok();
    let stored = desk.room(&context, room).await?.ok_or(PageError::NotFound)?;
    let hotel = desk.hotel.id;
    let room = stored.id;
    let locale = context.locale;
    let client = context.client().clone();
    let href = desk.href(&format!("/housekeeping/{room}"));
    let mut form = Form::<FaultInput>::new(&context);
    if fields.has("post") {
        let mut form = Form::<Consumption>::new(&context);
        let Consumption { first_night, articles } =
            form.submitted(&context, &fields)?.ok_or(PageError::BadRequest)?;
        let articles: Vec<_> =
            articles.iter().filter(|one| one.quantity > 0).map(|one| (one.article, one.quantity)).collect();
        if articles.is_empty() {
            return Ok(context.redirect_with(&href, "heed", text!(locale, "housekeeping-choose-quantity")));
        }
        let call = form.keyed(&context, &desk.call);
        let result = client.call(&call, PostMinibar { hotel, room, first_night, articles }).await;
        return finish(&mut context, result, "housekeeping-posted", &href);
    } else if fields.has("undo") {
        let mut form = Form::<LineToUndo>::new(&context);
        let LineToUndo { first_night, line } =
            form.submitted(&context, &fields)?.ok_or(PageError::BadRequest)?;
        let call = form.keyed(&context, &desk.call);
        let result = client.call(&call, UndoMinibar { hotel, room, first_night, line }).await;
        return finish(&mut context, result, "housekeeping-undone", &href);
    } else if let Some(FaultInput { description }) = form.submitted(&context, &fields)? {
        if fields.has("withdraw") {
            let result = client.call(&desk.call, CloseFault { hotel, room, description }).await;
            return finish(&mut context, result, "housekeeping-withdrawn", &href);
        }
        let result = client.call(&desk.call, ReportFault { hotel, room, description }).await;
        return finish(&mut context, result, "housekeeping-reported", &href);
    }
    let stays = context.find(&desk.call, GetMinibar { hotel, room }).await?;
    let articles = desk
        .hotel
        .minibar_articles()
        .map(|one| (one.id.to_string(), one.name.as_str(), Money::new(one.amount, desk.hotel.currency)));
    let user = principal(&desk.call).ok_or(PageError::NotFound)?;
    let faults = stored
        .faults
        .iter()
        .map(|one| (one.description.as_str(), one.signature.by == user.effective_subject()));
    let page = MinibarPage {
        href,
        articles: articles.collect(),
        quantities: (0..=MINIBAR_QUANTITY_MAX).collect(),
        stays,
        form: form.view(),
        faults: faults.collect(),
    };
    let title = text!(locale, "desk-room-number", number = &stored.number);
    desk.show(&mut context, Section::Housekeeping, &title, &page)
}

/// All refusals have one text: their reasons are about the guests' bill, and only the front desk can act on them.
fn finish(
    context: &mut PageContext,
    result: Result<(), Failure<Refusal>>,
    done: &str,
    back: &str,
) -> Result<Response, PageError> {
    Ok(match or_refusal(result)? {
        Ok(()) => context.redirect_with(back, "", text!(context.locale, done)),
        Err(_) => context.redirect_failed(back, "housekeeping-refused"),
    })
}

#[derive(Clone, Input)]
struct FaultToClose {
    room: RoomId,
    #[input(flatten)]
    fault: FaultInput,
}

/// The button of a fault on Today.
#[handler]
pub(in crate::desk) async fn close_fault(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let FaultToClose { room, fault: FaultInput { description } } = Form::of_button(&context, &fields)?;
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let done = text!(context.locale, "desk-fault-closed", description = &description);
    let closed =
        context.client().call(&desk.call, CloseFault { hotel: desk.hotel.id, room, description }).await;
    let stored = desk.room(&context, Some(room)).await?;
    // The outage may have another reason, so staff ends it.
    if closed.is_ok() && stored.is_some_and(|stored| stored.outage_on(desk.today).is_some()) {
        let notice = text!(context.locale, "desk-fault-closed-out-of-order");
        return Ok(context.redirect_with(&desk.href(&format!("/rooms/{room}")), "heed", notice));
    }
    outcome::redirect(&mut context, closed.map(|()| done), &desk.href(""))
}
