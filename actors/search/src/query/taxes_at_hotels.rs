//! Charges that guests pay at the hotel in addition to the total.

use contracts::search::ListTaxesAtHotels;
use domain::HotelId;
use domain::pricing::TaxAmount;
use domain::tourist_tax::Occupancy;

use super::LIMIT_MAX;
use crate::index::Index;

pub(super) fn list(index: &Index, request: &ListTaxesAtHotels) -> Vec<(HotelId, Vec<TaxAmount>)> {
    let ListTaxesAtHotels { hotels, nights, guests, children } = request;
    let stay = Occupancy { nights: *nights, guests: (*guests).into(), children };
    let known = hotels.iter().take(LIMIT_MAX.into()).filter_map(|id| index.hotel(*id));
    let due = known.map(|hotel| (hotel.id, hotel.taxes_at_hotel(stay)));
    due.filter(|(_, taxes)| !taxes.is_empty()).collect()
}
