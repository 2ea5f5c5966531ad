//! Adds and changes companies.

use std::collections::BTreeSet;

use contracts::events::{Change, EventObject, EventType};
use contracts::reservations::{
    COMPANIES_MAX, Company, CompanyDetails, CompanyKind, CompanyPays, CompanyRefusal, CreateCompany, Refusal,
    Reservation, UpdateCompany,
};
use contracts::scope;
use domain::{CompanyId, Hotel, HotelId, RatePlanId};
use protocol::Urgency;

use crate::frame::{access, clock};
use crate::records::{COMPANIES, COMPANY_CODES, HOTELS};
use crate::{Turn, events};

/// DATEV's debtors have the numbers 10000 to 69999. The first is often a collective account.
const FIRST_DEBTOR: u32 = 10_001;

#[group::handler]
pub(crate) fn create(turn: &mut Turn<'_>, request: CreateCompany) -> Result<Company, Refusal> {
    access::require(turn.caller(), request.hotel, scope::BILLING_WRITE)?;
    add(turn, request.hotel, request.details)
}

/// Adds a company. The caller's rights must already be checked.
pub(crate) fn add(turn: &mut Turn<'_>, hotel: HotelId, details: CompanyDetails) -> Result<Company, Refusal> {
    check(turn, hotel, &details, None)?;
    check_count(turn, hotel)?;
    // No writes above this line, no refusals below it.
    let id = CompanyId(turn.fresh_id(hotel.slot()));
    let now = clock::now(turn, hotel);
    Ok(write(turn, Company { id, hotel, version: 1, details, created_at: now, updated_at: now }))
}

/// Adds the portal of a reservation, unless the hotel has it. A booking is never refused, so the limit on companies does not apply.
pub(crate) fn add_portal(turn: &mut Turn<'_>, hotel: &Hotel, reservation: &Reservation) {
    let Some(id) = reservation.portal().filter(|id| !turn.has(&COMPANIES, &(hotel.id, *id))) else { return };
    let details = CompanyDetails {
        name: reservation.origin.source.name().to_owned(),
        kind: CompanyKind::Portal,
        country: hotel.country.clone(),
        pays: CompanyPays::Nothing,
        ..CompanyDetails::default()
    };
    let now = clock::now(turn, hotel.id);
    write(turn, Company { id, hotel: hotel.id, version: 1, details, created_at: now, updated_at: now });
}

/// Imports a company from another server. Its id must be new here.
pub(crate) fn import(turn: &mut Turn<'_>, company: Company) -> Result<(), Refusal> {
    // Its list can include rate plans that were removed on that server.
    let before = CompanyDetails { code: None, ..company.details.clone() };
    check(turn, company.hotel, &company.details, Some(&before))?;
    if company.details.kind != CompanyKind::Portal {
        check_count(turn, company.hotel)?;
    }
    let updated_at = clock::now(turn, company.hotel);
    write(turn, Company { version: 1, updated_at, ..company });
    Ok(())
}

fn check_count(turn: &Turn<'_>, hotel: HotelId) -> Result<(), Refusal> {
    if turn.scan(&COMPANIES, &(hotel,), COMPANIES_MAX).len() == COMPANIES_MAX {
        return Err(CompanyRefusal::TooMany { max: COMPANIES_MAX as u32 }.into());
    }
    Ok(())
}

#[group::handler]
fn update(turn: &mut Turn<'_>, request: UpdateCompany) -> Result<Company, Refusal> {
    let UpdateCompany { hotel, company, mut details, expect } = request;
    let before = super::find(turn, hotel, company)?;
    access::require_version(before.version, expect)?;
    details.debtor_number = details.debtor_number.or(before.details.debtor_number);
    if before.details == details {
        return Ok(before);
    }
    check(turn, hotel, &details, Some(&before.details))?;
    // No writes above this line, no refusals below it.
    // A company can be a person, whose name staff erase by renaming it.
    if before.details.name != details.name {
        turn.request_vacuum(Urgency::Request);
    }
    let updated_at = clock::now(turn, hotel);
    Ok(write(turn, Company { version: before.version + 1, details, updated_at, ..before }))
}

/// Checks the rules that depend on the hotel. The `CompanyDetails` type has already validated each value.
fn check(
    turn: &Turn<'_>,
    hotel: HotelId,
    details: &CompanyDetails,
    before: Option<&CompanyDetails>,
) -> Result<(), Refusal> {
    let hotel = turn.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    // A rate plan that was removed since can stay in the list.
    let is_known = |plan: &RatePlanId| {
        hotel.room_types.iter().any(|room_type| room_type.rate_plan(*plan).is_some())
            || before.is_some_and(|before| before.rate_plans.contains(plan))
    };
    if !details.rate_plans.iter().all(is_known) {
        return Err(CompanyRefusal::UnknownRatePlan.into());
    }
    let is_taken = |code: &String| {
        turn.has(&COMPANY_CODES, &(hotel.id, code.clone()))
            || hotel.promotions.iter().any(|promotion| promotion.code == *code)
    };
    let is_new = before.is_none_or(|before| before.code != details.code);
    if is_new && details.code.as_ref().is_some_and(is_taken) {
        return Err(CompanyRefusal::CodeTaken.into());
    }
    Ok(())
}

fn write(turn: &mut Turn<'_>, mut company: Company) -> Company {
    let Company { id, hotel, version, updated_at, .. } = company;
    if company.details.debtor_number.is_none() {
        let others = turn.scan(&COMPANIES, &(hotel,), usize::MAX);
        let taken: BTreeSet<u32> =
            others.iter().filter_map(|(_, other)| other.details.debtor_number).collect();
        company.details.debtor_number = (FIRST_DEBTOR..u32::MAX).find(|number| !taken.contains(number));
    }
    turn.put(&COMPANIES, &(hotel, id), &company);
    let kind = if version == 1 { EventType::CompanyCreated } else { EventType::CompanyUpdated };
    let object = EventObject::Company { hotel, company: id, version, active: company.details.active };
    events::publish(turn, hotel, updated_at, vec![Change { kind, object }]);
    company
}
