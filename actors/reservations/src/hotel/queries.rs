//! Reads hotels.

use contracts::reservations::{
    Deadline, DeskHotel, FeaturesInUse, GetDeskHotel, GetHotel, GetManagedHotel, HotelSummary,
    ListHotelSummaries, ListManagedHotels, ManagedHotel, Refusal,
};
use contracts::{hotels_of, may_at_all_hotels, scope, staff_may};
use domain::{Date, Hotel, HotelId};
use group::View;
use protocol::Principal;

use crate::frame::{access, clock, zone};
use crate::inventory::trees::ARI_WATCHES;
use crate::records::indexes::DEADLINES;
use crate::records::{BLOCKS_BY_END, COMPANIES, ENQUIRIES, FEEDS, HOTELS, HotelRow};

pub(crate) fn hotel(view: &View<'_>, id: HotelId) -> Result<HotelRow, Refusal> {
    view.get(&HOTELS, &id).ok_or(Refusal::NoSuchHotel)
}

/// The present business date of a hotel.
pub(crate) fn business_date(view: &View<'_>, hotel: &Hotel) -> Date {
    hotel.times.business_date(&zone::named(&hotel.time_zone), clock::now_in(view, hotel.id))
}

#[group::handler]
fn get_hotel(view: &View<'_>, request: &GetHotel) -> Result<Hotel, Refusal> {
    Ok(Hotel { email: None, ..hotel(view, request.hotel)?.hotel.public() })
}

#[group::handler]
fn get_managed_hotel(
    view: &View<'_>,
    caller: &Principal,
    request: &GetManagedHotel,
) -> Result<ManagedHotel, Refusal> {
    let row = hotel(view, request.hotel)?;
    if !matches!(caller.as_service(), Some("reservations" | "channels")) {
        access::require_staff(caller, request.hotel)?;
    }
    Ok(shown_to(caller, row))
}

#[group::handler]
fn get_desk_hotel(
    view: &View<'_>,
    caller: &Principal,
    GetDeskHotel { hotel, .. }: GetDeskHotel,
) -> Result<DeskHotel, Refusal> {
    let managed = get_managed_hotel(view, caller, &GetManagedHotel { hotel })?;
    let has_deadline = |kind: Deadline| view.scan(&DEADLINES, &(hotel, kind as u8)).next().is_some();
    let uses = FeaturesInUse {
        blocks: view.scan(&BLOCKS_BY_END, &(hotel,)).next().is_some(),
        companies: view.scan(&COMPANIES, &(hotel,)).next().is_some(),
        channels: view.has(&ARI_WATCHES, &hotel) || view.scan(&FEEDS, &(hotel,)).next().is_some(),
        enquiries: view.scan(&ENQUIRIES, &(hotel,)).next().is_some(),
        open_options: has_deadline(Deadline::OfOption),
        unpaid_deposits: has_deadline(Deadline::OfDeposit),
    };
    Ok(DeskHotel { managed, uses })
}

fn shown_to(caller: &Principal, mut row: HotelRow) -> ManagedHotel {
    if !staff_may(caller, row.hotel.id, scope::PROMOTIONS_READ) {
        row.hotel.promotions.clear();
    }
    row.into()
}

/// The hotels that the caller's token names, whatever its scopes and roles there.
#[group::handler]
fn list_summaries(view: &View<'_>, caller: &Principal, request: &ListHotelSummaries) -> Vec<HotelSummary> {
    let limit = request.limit.clamp(1, 101) as usize;
    let after = request.after.unwrap_or(HotelId(0));
    let summary = |row: HotelRow| {
        let ManagedHotel { hotel, updated_at, .. } = row.into();
        let Hotel { id, reference, name, city, country, time_zone, currency, active, .. } = hotel;
        let summary =
            HotelSummary { id, reference, name, city, country, time_zone, currency, active, updated_at };
        request.updated_since.is_none_or(|since| updated_at >= since).then_some(summary)
    };
    if contracts::names_all_hotels(caller) {
        let rows = view.scan_after(&HOTELS, &(), &after, false);
        return rows.filter_map(|(_, row)| summary(row)).take(limit).collect();
    }
    let own: std::collections::BTreeSet<HotelId> =
        contracts::staff_roles(caller).map(|(hotel, _)| hotel).filter(|hotel| *hotel > after).collect();
    own.iter().filter_map(|hotel| summary(view.get(&HOTELS, hotel)?)).take(limit).collect()
}

/// All hotels for callers who manage all of them; for others the hotels that their token names.
#[group::handler]
fn list_managed_hotels(
    view: &View<'_>,
    caller: &Principal,
    request: &ListManagedHotels,
) -> Vec<ManagedHotel> {
    let limit = request.limit.clamp(1, 101) as usize;
    if may_at_all_hotels(caller, scope::HOTEL_READ) {
        let after = request.after.unwrap_or(HotelId(0));
        // The empty tuple is a prefix of every key.
        let rows = view.scan_after(&HOTELS, &(), &after, false).take(limit);
        return rows.map(|(_, row)| shown_to(caller, row)).collect();
    }
    let own = hotels_of(caller, scope::HOTEL_READ).into_iter();
    let rest = own.filter(|hotel| request.after.is_none_or(|after| *hotel > after));
    rest.filter_map(|hotel| view.get(&HOTELS, &hotel)).take(limit).map(|row| shown_to(caller, row)).collect()
}
