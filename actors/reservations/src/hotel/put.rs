//! Creates or updates hotels, and notifies search.

use std::collections::BTreeSet;

use contracts::events::SecurityKind;
use contracts::reservations::{
    AddRoomType, IMPORT_MAX, ImportHotels, Imported, InvalidField, ManagedHotel, Precondition, Refusal,
};
use contracts::scope;
use contracts::search::UpdateHotel;
use domain::country::FiscalFeature;
use domain::identity::{self, Ids};
use domain::tourist_tax::TOURIST_TAXES_MAX;
use domain::{Cancellation, Hotel, HotelId, PaymentDue, Penalty, RatePlan, RoomType};

use super::discontinue::Removed;
use super::{currency, discontinue};
use crate::frame::{access, clock, zone};
use crate::inventory::ari_watch;
use crate::inventory::calendar::rows_from;
use crate::inventory::chunk::night_at;
use crate::inventory::trees::CALENDAR;
use crate::records::timer::Timer;
use crate::records::{COMPANY_CODES, HOTELS, HotelRow, ROOM_TYPES, RoomTypeFacts, TAX_CHANGES, TaxChange};
use crate::{Turn, events};

#[group::handler]
fn import(turn: &mut Turn<'_>, request: ImportHotels) -> Result<Imported, Refusal> {
    if request.hotels.len() > IMPORT_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyHotels { max: IMPORT_MAX as u32 }));
    }
    let mut imported = Imported { created: 0, updated: 0, unchanged: 0 };
    for mut hotel in request.hotels {
        access::require(turn.caller(), hotel.id, scope::HOTEL_WRITE)?;
        check_ids(turn, &hotel)?;
        if let Some(row) = turn.get(&HOTELS, &hotel.id) {
            identity::adopt_room_types(hotel.id, &mut hotel.room_types, &row.hotel.room_types, Ids::Derived);
        }
        match upsert(turn, hotel)? {
            (_, Upserted::Created) => imported.created += 1,
            (_, Upserted::Updated) => imported.updated += 1,
            (_, Upserted::Unchanged) => imported.unchanged += 1,
        }
    }
    Ok(imported)
}

pub(crate) fn put(turn: &mut Turn<'_>, hotel: Hotel, expect: Precondition) -> Result<ManagedHotel, Refusal> {
    access::require(turn.caller(), hotel.id, scope::HOTEL_WRITE)?;
    match (expect, turn.get(&HOTELS, &hotel.id)) {
        (Precondition::Absent, Some(_)) => return Err(Refusal::ReferenceTaken),
        (Precondition::Version(_), None) => return Err(Refusal::NoSuchHotel),
        (Precondition::Version(version), Some(row)) if version != row.version => {
            return Err(Refusal::Changed);
        }
        (Precondition::Absent, None) | (Precondition::Version(_), Some(_)) | (Precondition::None, _) => {}
    }
    Ok(upsert(turn, hotel)?.0.into())
}

#[group::handler]
fn add_room_type(turn: &mut Turn<'_>, request: AddRoomType) -> Result<ManagedHotel, Refusal> {
    let AddRoomType { hotel, mut room_type, expect } = request;
    let row = turn.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?;
    access::require_version(row.version, expect)?;
    let mut hotel = row.hotel;
    check_unique(&room_type, &hotel)?;
    let used: BTreeSet<_> = hotel.room_types.iter().map(|known| known.id).collect();
    room_type.id = identity::new_room_type_id(hotel.id, &room_type, &used);
    identity::adopt_rate_plans(&mut room_type, &[], Ids::Derived);
    // Entries on sale come first, so the last entries have been off sale longest.
    let at = hotel.room_types.iter().rposition(|known| known.active).map_or(0, |last| last + 1);
    hotel.room_types.insert(at, room_type);
    let (row, _) = upsert(turn, hotel)?;
    Ok(row.into())
}

/// Refuses a room type with the same reference as another, or the same name as another on sale.
fn check_unique(room_type: &RoomType, hotel: &Hotel) -> Result<(), Refusal> {
    let others = || hotel.room_types.iter();
    if room_type.reference.is_some() && others().any(|other| other.reference == room_type.reference) {
        return Err(Refusal::Invalid(InvalidField::ReferenceTaken));
    }
    if room_type.active && others().any(|other| other.active && other.name == room_type.name) {
        return Err(Refusal::Invalid(InvalidField::NameTaken));
    }
    Ok(())
}

/// Guests pay invoices into this account, so setting it is logged, and changing it requires a separate scope.
fn check_bank_details(turn: &mut Turn<'_>, old: Option<&Hotel>, new: &Hotel) -> Result<(), Refusal> {
    let account = |hotel: &Hotel| (hotel.invoicing.iban.clone(), hotel.invoicing.bic.clone());
    if old.map(account).unwrap_or_default() != account(new) {
        if old.is_some() {
            access::require(turn.caller(), new.id, scope::BANK_DETAILS_WRITE)?;
        }
        turn.audit(new.id.0, super::security_entry(turn, SecurityKind::BankDetailsChanged, new.id));
    }
    Ok(())
}

/// Logs who has turned on a feature for which the hotel's country requires a certified system.
fn log_acknowledgements(turn: &mut Turn<'_>, old: Option<&Hotel>, new: &Hotel) {
    // Nobody has decided anything for the demo's hotels.
    if old.is_none() && new.demo {
        return;
    }
    for (feature, kind) in [
        (FiscalFeature::Cash, SecurityKind::UncertifiedCash),
        (FiscalFeature::Invoices, SecurityKind::UncertifiedInvoices),
    ] {
        let applies = |hotel: &Hotel| {
            hotel.uses_uncertified(feature) && hotel.acknowledged_uncertified.contains(&feature)
        };
        if applies(new) && !old.is_some_and(|old| old.country == new.country && applies(old)) {
            turn.emit(new.id.0, super::security_entry(turn, kind, new.id));
        }
    }
}

enum Upserted {
    Created,
    Updated,
    Unchanged,
}

fn upsert(turn: &mut Turn<'_>, mut hotel: Hotel) -> Result<(HotelRow, Upserted), Refusal> {
    access::require(turn.caller(), hotel.id, scope::HOTEL_WRITE)?;
    check_ids(turn, &hotel)?;
    let stored = turn.get(&HOTELS, &hotel.id);
    let before = stored.as_ref().map(|row| &row.hotel);
    let mut removed = Removed::default();
    if let Some(row) = &stored {
        discontinue::discontinue_missing(&mut hotel, &row.hotel);
        removed = discontinue::remove_oldest(turn, &mut hotel);
        if row.hotel == hotel {
            return Ok((row.clone(), Upserted::Unchanged));
        }
        currency::check_change(turn, &row.hotel, &hotel)?;
    }
    check_bank_details(turn, before, &hotel)?;
    super::emergency_mail::check_change(turn, before, &hotel)?;
    check_on_sale(&hotel).map_err(Refusal::Invalid)?;
    check_tourist_taxes(&hotel)?;
    // Guests enter promotion codes and company codes in the same field, so they must not collide.
    if hotel.promotions.iter().any(|one| turn.has(&COMPANY_CODES, &(hotel.id, one.code.clone()))) {
        return Err(contracts::reservations::CompanyRefusal::CodeTaken.into());
    }
    for room_type in &hotel.room_types {
        check_inventory(turn, &hotel, room_type)?;
    }
    // No writes above this line, no refusals below it.
    log_acknowledgements(turn, before, &hotel);
    if let Some(before) = before {
        super::mailed_texts::audit(turn, before, &hotel);
        crate::frame::settings_log::audit_settings(turn, before, &hotel);
        crate::books::restart::before_hotel_changes(turn, before, &hotel);
    }
    for room_type in hotel.room_types.iter().chain(&removed.room_types) {
        keep_oversold_nights(turn, &hotel, room_type);
        turn.put(&ROOM_TYPES, &room_type.id, &facts(&hotel, room_type));
    }
    discontinue::remove_prices(turn, hotel.id, &removed);
    let version = stored.as_ref().map_or(1, |row| row.version + 1);
    if before.is_some_and(|before| hotel.changes_taxes_of(before)) {
        begin_tax_change(turn, &hotel, version);
    }
    let row = write(turn, hotel, version);
    Ok((row, if stored.is_some() { Upserted::Updated } else { Upserted::Created }))
}

/// Starts the timer that applies the new taxes to reservations with open nights. It replaces a change that is still in progress.
fn begin_tax_change(turn: &mut Turn<'_>, hotel: &Hotel, version: u32) {
    let saved_at = clock::now(turn, hotel.id);
    let today = hotel.times.business_date(&zone::in_turn(turn, &hotel.time_zone), saved_at);
    let change = TaxChange { version, saved_at, after: Some(TaxChange::start(today)), changed: 0 };
    turn.put(&TAX_CHANGES, &hotel.id, &change);
    turn.schedule(turn.now(), Timer::Retax(hotel.id, version));
}

#[group::handler]
fn stop_mails(turn: &mut Turn<'_>, request: &contracts::reservations::StopHotelMails) {
    let has_address =
        |row: &HotelRow| row.hotel.email.as_ref().is_some_and(|email| request.address.matches(email));
    if let Some(row) = turn.get(&HOTELS, &request.hotel).filter(has_address) {
        write(turn, Hotel { email: None, emergency_list_time: None, ..row.hotel }, row.version + 1);
    }
}

pub(crate) fn take_off_sale(turn: &mut Turn<'_>, row: HotelRow) {
    let hotel = Hotel { active: false, ..row.hotel };
    for room_type in &hotel.room_types {
        turn.put(&ROOM_TYPES, &room_type.id, &facts(&hotel, room_type));
    }
    write(turn, hotel, row.version + 1);
}

/// Writes a new version of a hotel, and notifies search, the channels and the feed of events.
fn write(turn: &mut Turn<'_>, hotel: Hotel, version: u32) -> HotelRow {
    let keys_changed_at = match turn.get(&HOTELS, &hotel.id) {
        Some(old) if super::mailed_texts::has_keys_of(&hotel, &old.hotel) => old.keys_changed_at,
        _ => clock::now(turn, hotel.id),
    };
    let row = HotelRow { version, updated_at: turn.now(), hotel, keys_changed_at };
    if version == 1 {
        // A new hotel has lost nothing.
        crate::books::losses::close(turn, row.hotel.id);
    }
    turn.put(&HOTELS, &row.hotel.id, &row);
    super::emergency_mail::schedule(turn, &row);
    notify_search(turn, &row.hotel);
    ari_watch::hotel_changed(turn, row.hotel.id);
    events::publish(turn, row.hotel.id, clock::now(turn, row.hotel.id), vec![events::hotel_change(&row)]);
    row
}

pub(super) fn notify_search(turn: &mut Turn<'_>, hotel: &Hotel) {
    let update = UpdateHotel { hotel: hotel.clone().public(), at: turn.now() };
    turn.emit(hotel.id.0, update);
}

fn facts(hotel: &Hotel, room_type: &RoomType) -> RoomTypeFacts {
    RoomTypeFacts {
        hotel: hotel.id,
        active: hotel.active && room_type.active,
        rooms: room_type.rooms,
        time_zone: hotel.time_zone.clone(),
        plans: room_type.rate_plans.iter().filter(|plan| plan.active).map(|plan| plan.id).collect(),
        currency: hotel.currency,
        times: hotel.times,
        overbooking_max: room_type.overbooking_max,
        vat_on_fees: hotel.vat_on_fees,
        is_demo: hotel.demo,
    }
}

/// Checks the state machine's preconditions. The APIs check the bounds of fields and report them with JSON pointers.
fn check_ids(turn: &Turn<'_>, hotel: &Hotel) -> Result<(), Refusal> {
    if hotel.id != HotelId::of_reference(&hotel.reference) {
        return Err(Refusal::Invalid(InvalidField::HotelId));
    }
    if turn.time_zone(&hotel.time_zone).is_none() {
        return Err(Refusal::Invalid(InvalidField::NoSuchTimeZone));
    }
    let room_types: BTreeSet<_> = hotel.room_types.iter().map(|room_type| room_type.id).collect();
    let strays = hotel.room_types.iter().any(|room_type| room_type.id.slot() != hotel.id.slot());
    if strays || room_types.len() != hotel.room_types.len() {
        return Err(Refusal::Invalid(InvalidField::RoomTypeIds));
    }
    for room_type in &hotel.room_types {
        let plans: BTreeSet<_> = room_type.rate_plans.iter().map(|plan| plan.id).collect();
        if plans.len() != room_type.rate_plans.len()
            || room_type.rate_plans.iter().any(|plan| plan.amount < 0 || !has_valid_terms(plan))
        {
            return Err(Refusal::Invalid(InvalidField::RatePlans));
        }
    }
    Ok(())
}

/// Whether no fee or deposit can exceed the price.
fn has_valid_terms(plan: &RatePlan) -> bool {
    let Cancellation { penalty, steps, .. } = &plan.cancellation;
    let mut fees = steps.iter().map(|step| step.penalty).chain([*penalty]);
    let percents = if plan.payment.due == PaymentDue::Deposit { 1..=99 } else { 0..=0 };
    steps.len() <= Cancellation::STEPS_MAX
        && !fees.any(|fee| matches!(fee, Penalty::Percent(101..)))
        && percents.contains(&plan.payment.percent)
}

/// Limits the entries on sale, and keeps their names unique. Entries that are off sale are not limited.
fn check_on_sale(hotel: &Hotel) -> Result<(), InvalidField> {
    let on_sale: Vec<_> = hotel.room_types.iter().filter(|room_type| room_type.active).collect();
    if on_sale.len() > Hotel::ROOM_TYPES_MAX {
        return Err(InvalidField::TooManyRoomTypes { max: Hotel::ROOM_TYPES_MAX as u32 });
    }
    if !unique(on_sale.iter().map(|room_type| &room_type.name)) {
        return Err(InvalidField::RoomTypeNames);
    }
    if !unique(hotel.room_types.iter().filter_map(|room_type| room_type.reference.as_ref())) {
        return Err(InvalidField::RoomTypeReferences);
    }
    for room_type in &hotel.room_types {
        let plans = &room_type.rate_plans;
        let on_sale: Vec<_> = plans.iter().filter(|plan| plan.active).collect();
        if on_sale.len() > RoomType::RATE_PLANS_MAX {
            return Err(InvalidField::TooManyRatePlans { max: RoomType::RATE_PLANS_MAX as u32 });
        }
        if !unique(on_sale.iter().map(|plan| &plan.name)) {
            return Err(InvalidField::RatePlanNames);
        }
        if !unique(plans.iter().filter_map(|plan| plan.reference.as_ref())) {
            return Err(InvalidField::RatePlanReferences);
        }
    }
    Ok(())
}

fn check_tourist_taxes(hotel: &Hotel) -> Result<(), Refusal> {
    let taxes = &hotel.tourist_taxes;
    if taxes.len() > TOURIST_TAXES_MAX || taxes.iter().any(|tax| tax.amount <= 0) {
        return Err(Refusal::Invalid(InvalidField::TouristTaxes { max: TOURIST_TAXES_MAX as u32 }));
    }
    Ok(())
}

fn unique<'a>(mut texts: impl Iterator<Item = &'a String>) -> bool {
    let mut seen = BTreeSet::new();
    texts.all(|text| seen.insert(text))
}

/// Refuses a lower room count if the rooms held and sold on any night from today would exceed it by more than
/// the overbooking allowance. This uses the server's date, because a hotel returns to it when its test clock
/// is deleted.
fn check_inventory(turn: &Turn<'_>, hotel: &Hotel, room_type: &RoomType) -> Result<(), Refusal> {
    let Some(before) = turn.get(&ROOM_TYPES, &room_type.id) else { return Ok(()) };
    if before.hotel != hotel.id {
        return Err(Refusal::Invalid(InvalidField::RoomTypeOfOther));
    }
    if room_type.rooms >= before.rooms {
        return Ok(());
    }
    let today = zone::today(&zone::in_turn(turn, &hotel.time_zone), turn.now());
    for ((_, chunk), row) in rows_from(turn, room_type.id, today) {
        for index in 0..32 {
            let night = night_at(chunk, index);
            let taken = row.taken(index);
            if night >= today && row.rooms(index).is_none() && taken > room_type.inventory().limit(None) {
                let rooms = room_type.rooms;
                let room_type = room_type.name.clone();
                return Err(Refusal::InventoryBelowTaken { room_type, night, taken, rooms });
            }
        }
    }
    Ok(())
}

/// Lowering the overbooking allowance only stops further sales. Nights that already exceed it are recorded as
/// overbooked.
fn keep_oversold_nights(turn: &mut Turn<'_>, hotel: &Hotel, room_type: &RoomType) {
    let before = turn.get(&ROOM_TYPES, &room_type.id).map_or(0, |facts| facts.overbooking_max);
    if room_type.overbooking_max >= before {
        return;
    }
    let today = zone::today(&zone::in_turn(turn, &hotel.time_zone), turn.now());
    for (key, mut row) in rows_from(turn, room_type.id, today) {
        let mut is_oversold = false;
        for index in (0..32).filter(|index| night_at(key.1, *index) >= today) {
            is_oversold |= row.mark_overbooked(index, room_type.inventory());
        }
        if is_oversold {
            turn.put(&CALENDAR, &key, &row);
        }
    }
}
