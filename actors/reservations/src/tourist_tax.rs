//! Hotels' per-person, per-night taxes, in queries.

use contracts::reservations::{ListTouristTaxes, TOURIST_TAX_HOTELS_MAX};
use domain::{HotelId, TouristTax};
use group::View;

use crate::state::TOURIST_TAXES;

pub(crate) fn of(view: &View<'_>, hotel: HotelId) -> Vec<TouristTax> {
    view.get(&TOURIST_TAXES, &hotel).map(Vec::from).unwrap_or_default()
}

pub(crate) fn list(view: &View<'_>, request: &ListTouristTaxes) -> Vec<(HotelId, Vec<TouristTax>)> {
    let hotels = request.hotels.iter().take(TOURIST_TAX_HOTELS_MAX);
    hotels.map(|hotel| (*hotel, of(view, *hotel))).filter(|(_, taxes)| !taxes.is_empty()).collect()
}
