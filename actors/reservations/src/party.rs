//! The party, in queries and documents: the ages of children, and the taxes that are paid at the hotel.

use contracts::reservations::Party;
use domain::ReservationId;
use group::View;
use serde_json::{Value, json};

use crate::state::PARTIES;

pub(crate) fn of(view: &View<'_>, reservation: ReservationId) -> Party {
    view.get(&PARTIES, &reservation).map(Party::from).unwrap_or_default()
}

/// Adds the values to the data of a document.
pub(crate) fn add_to(data: &mut Value, party: &Party) {
    let ages: Vec<_> = party.children.iter().map(u8::to_string).collect();
    // An empty string rather than null, because stored templates concatenate it.
    data["booking"]["children"] = json!(ages.join(", "));
    let taxes = party.taxes_at_hotel.iter().map(|tax| json!({ "name": tax.name, "amount": tax.amount }));
    data["taxes_at_hotel"] = taxes.collect();
}
