//! Extras in requests and responses.

use contracts::reservations;
use domain::ExtraId;
use edge::ApiError;
use poem_openapi::Object;

use crate::Id;

/// Reads the query parameter `extras`: ids between commas, each with an optional quantity after a colon, or `none`.
///
/// # Errors
/// 400 if it contains anything else.
pub fn extra_choices(text: &str) -> Result<Vec<reservations::ExtraChoice>, ApiError> {
    let choice = |part: &str| {
        let (id, quantity) = part.split_once(':').map_or((part, None), |(id, number)| (id, Some(number)));
        let quantity = quantity.map(str::parse).transpose().ok()?;
        Some(reservations::ExtraChoice { extra: id.parse().ok()?, quantity })
    };
    let parts = text.split(',').map(str::trim).filter(|part| !["", "none"].contains(part));
    let why =
        "ids of extras separated by commas, each with an optional quantity, such as `ext_…:2`; or `none`";
    parts.map(choice).collect::<Option<_>>().ok_or_else(|| ApiError::invalid("/extras", "wrong-format", why))
}

/// An extra of an offer or a reservation. One whose quantity has changed during the stay is listed once for each period.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct BookedExtra {
    /// The extra.
    pub extra_id: Id<ExtraId>,
    /// Its name at the time of booking.
    pub name: String,
    /// The number of items or persons.
    pub quantity: u32,
    /// The date of its first charge.
    pub date: edge::Date,
    /// The number of nights. Absent if it is charged once.
    pub night_count: Option<u32>,
    /// Its price for all of these, in minor units, without a tax that is added.
    pub amount: i64,
    /// True for a compulsory charge, which cannot be removed. Absent for an extra that was chosen.
    pub compulsory: Option<bool>,
}

impl BookedExtra {
    /// The extras of a quote; `None` if it has none.
    pub fn of(quote: &reservations::Quote) -> Option<Vec<Self>> {
        let convert = |booked: &domain::BookedExtra| Self {
            extra_id: Id(booked.extra.id),
            name: booked.extra.name.clone(),
            quantity: booked.quantity,
            date: crate::date(booked.from),
            night_count: booked.extra.per.is_nightly().then_some(booked.charges.into()),
            amount: booked.price(quote.currency),
            compulsory: booked.is_compulsory().then_some(true),
        };
        (!quote.extras.is_empty()).then(|| quote.extras.iter().map(convert).collect())
    }
}
