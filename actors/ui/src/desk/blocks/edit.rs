//! The form of a block: a new one, or changes.

use contracts::reservations::{
    Block, BlockDetails, BlockStatus, CompanyDetails, CompanyPays, ListCompanies, PutBlock,
};
use contracts::scope;
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;

use crate::desk::frame::{Desk, Section};
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};

/// An organiser that is not among the companies yet.
#[derive(Clone, Input)]
struct NewOrganiser {
    #[input(Option<Text<0, 200>>)]
    new_organiser: Option<String>,
}

#[derive(Serialize)]
struct BlockFormPage {
    back: String,
    form: FormView,
    organiser: FormView,
}

template!(BlockFormPage, "desk/blocks/form.html");

#[handler]
pub(in crate::desk) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = &Desk::of(&mut context, scope::DESK_WRITE).await?;
    let is_new = context.path().ends_with("/new");
    let stored = if is_new { None } else { Some(super::of_route(&context, desk).await?) };
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let mut form = form(&context, desk, stored.as_ref()).await?;
    let mut organiser = Form::<NewOrganiser>::new(&context);
    let details = form.submitted(&context, &fields)?;
    let new = organiser.submitted(&context, &fields)?;
    if let (Some(details), Some(NewOrganiser { new_organiser })) = (details, new) {
        let company =
            |name| CompanyDetails { name, country: desk.hotel.country.clone(), ..CompanyDetails::default() };
        let block = stored.as_ref().map(|block| block.id);
        let new_company = new_organiser.map(company);
        let command = PutBlock { hotel, block, expect: form.opened_with(), details, new_company };
        if let Some(saved) = form.send(&context, &desk.call, command).await? {
            return Ok(context.redirect_with(&super::href(desk, saved.id), "", text!(locale, "desk-saved")));
        }
    }
    let (title, back) = match &stored {
        Some(block) => {
            (text!(locale, "desk-change-name", name = &block.details.name), super::href(desk, block.id))
        }
        None => (text!(locale, "desk-new-block"), desk.href("/blocks")),
    };
    let page = BlockFormPage { back, form: form.view(), organiser: organiser.view() };
    desk.show(&mut context, Section::Blocks, &title, &page)
}

/// The form with its choices.
async fn form(
    context: &PageContext,
    desk: &Desk,
    stored: Option<&Block>,
) -> Result<Form<BlockDetails>, PageError> {
    let companies = context.find(&desk.call, ListCompanies { hotel: desk.hotel.id }).await?;
    let locale = context.locale;
    let details = stored.map(|block| &block.details);
    let mut form =
        details.map_or_else(|| Form::new(context), |details| Form::showing(context, details.clone()));
    form.set_scope("desk-block-form");
    match stored {
        Some(block) => form.set_version(block.version),
        None => form.fill("/status", BlockStatus::Definite.as_str()),
    }
    // Nobody becomes the payer by a default.
    if details.is_none_or(|details| details.company_pays.is_none()) {
        form.fill("/company_pays", CompanyPays::Nothing.as_str());
    }
    let cancelled = stored.map(|_| BlockStatus::Cancelled);
    let statuses = [BlockStatus::Tentative, BlockStatus::Definite].into_iter().chain(cancelled);
    form.offer("/status", statuses.map(|status| Choice::new(status.as_str(), super::status(locale, status))));
    let own = details.and_then(|details| details.company);
    let companies = companies.iter().filter(|company| company.details.active || Some(company.id) == own);
    let companies = companies.map(|company| Choice::new(company.id, &company.details.name));
    form.offer("/company_id", [Choice::new("", text!(locale, "desk-none"))].into_iter().chain(companies));
    let payers =
        CompanyPays::ALL.into_iter().rev().map(|pays| Choice::new(pays.as_str(), super::pays(locale, pays)));
    form.offer("/company_pays", payers.chain([Choice::new("", text!(locale, "desk-block-pays-as-usual"))]));
    let is_used = |id| details.is_some_and(|details| details.rooms.iter().any(|rooms| rooms.rate_plan == id));
    let rates = desk.rate_choices(|room, plan| is_used(plan.id) || (room.active && plan.active));
    form.offer("/allotments/rate_plan_id", rates);
    Ok(form)
}
