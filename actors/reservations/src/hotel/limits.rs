//! Limits on a hotel's details.

/// How many room types a hotel's record keeps, including those off sale. Beyond this, those that have been
/// off sale longest are removed, unless they have rooms held or sold.
pub(crate) const ROOM_TYPES_KEPT: usize = 2 * domain::Hotel::ROOM_TYPES_MAX;
/// The same for the rate plans of a room type.
pub(crate) const RATE_PLANS_KEPT: usize = 2 * domain::RoomType::RATE_PLANS_MAX;
/// The highest price of a rate plan or an extra, in minor units.
pub(crate) const AMOUNT_MAX: i64 = 1_000_000_000_000;
/// The maximum quantity of an extra in one reservation, in items or persons.
pub(crate) const QUANTITY_MAX: u32 = 1_000;

/// The greatest age of a value date. An older one is a typing error.
pub(crate) const VALUE_DATE_YEARS_MAX: u16 = 10;

/// Whether money can have arrived on a date.
pub(crate) fn is_value_date(date: domain::Date, today: domain::Date) -> bool {
    (today.plus_days(-366 * i32::from(VALUE_DATE_YEARS_MAX))..=today).contains(&date)
}
