//! The guest details and charges of a reservation from another system.

use contracts::reservations::{
    DESCRIPTION_CHARS_MAX, ExternalCharge, ExternalReservation, FolioItem, GuestDetails, InvalidField,
};

use crate::folio::LINES_MAX;
use crate::hotel::limits::{AMOUNT_MAX, QUANTITY_MAX};

/// The maximum number of taxes on a charge, including tourist taxes.
const TAXES_MAX: usize = 15;

pub(super) fn guest_details(external: &ExternalReservation) -> GuestDetails {
    GuestDetails { country: external.country.clone(), ..GuestDetails::default() }
}

pub(super) fn check(external: &ExternalReservation) -> Result<(), InvalidField> {
    guest_details(external).check()?;
    let charges = external.details.charges.as_deref().unwrap_or_default();
    let are_valid = charges.len() <= LINES_MAX / 2 && charges.iter().all(is_valid);
    are_valid.ok_or(InvalidField::ExternalDetails { charges_max: LINES_MAX as u32 / 2 })
}

fn is_valid(charge: &ExternalCharge) -> bool {
    let is_name = |name: &str| name.chars().count() <= DESCRIPTION_CHARS_MAX;
    let is_amount = |amount: i64| (0..=AMOUNT_MAX).contains(&amount);
    let is_item = match &charge.item {
        FolioItem::Incidental { name, quantity, .. } => {
            is_name(name) && (1..=QUANTITY_MAX).contains(quantity)
        }
        item => item.is_fee(),
    };
    is_item
        && is_amount(charge.amount)
        && charge.taxes.len() <= TAXES_MAX
        && charge.taxes.iter().all(|tax| is_name(&tax.name) && is_amount(tax.amount) && is_amount(tax.base))
}
