//! Bulk import: each item of the request is a hotel as JSON, and gets a result of its own.

use std::collections::BTreeSet;

use contracts::reservations::{GetManagedHotel, Precondition, PutHotel, Refusal};
use domain::HotelId;
use edge::{ApiError, Problem, problem_types};
use futures::StreamExt as _;
use group::{Call, Failure};
use poem_openapi::{Enum, Object};

use super::hotel::invalid;
use super::warnings::{self, PropertyWarning};
use super::{Shared, problem};
use crate::hotel::import::{Description, hotel_of_json};

/// The most items of a request.
pub(super) const ITEMS_MAX: usize = 200;
/// The longest request, in bytes.
pub(super) const BYTES_MAX: usize = 1 << 20;
/// How many hotels are written concurrently.
const CONCURRENCY: usize = 16;
/// How often a hotel is read and written, if others change it in between.
const ATTEMPTS: usize = 5;

/// The outcome of an item.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case")]
pub enum ImportStatus {
    Created,
    Updated,
    Unchanged,
    /// See the problem.
    Failed,
}

/// The result of an item.
#[derive(Debug, Clone, Object)]
pub struct ImportResult {
    /// The number of the item, from 1: its position in the array, or its line.
    pub line: u32,
    /// The property's reference, if the item could be read.
    #[oai(skip_serializing_if_is_none)]
    pub reference: Option<String>,
    /// The property's id, if the item could be read.
    #[oai(skip_serializing_if_is_none)]
    pub property_id: Option<String>,
    /// The outcome.
    pub status: ImportStatus,
    /// Why it failed.
    #[oai(skip_serializing_if_is_none)]
    pub problem: Option<ImportProblem>,
    /// Values of the location that do not fit the coordinates. They do not make the item fail. Omitted if there are none.
    #[oai(skip_serializing_if_is_none)]
    pub warnings: Option<Vec<PropertyWarning>>,
}

/// Why an item failed: the problem that a request for it alone would have returned.
#[derive(Debug, Clone, Object)]
pub struct ImportProblem {
    /// The type of problem, as a relative URI.
    #[oai(rename = "type")]
    pub kind: String,
    /// The type of problem in few words.
    pub title: String,
    /// The HTTP status.
    pub status: u16,
    /// The details of this occurrence.
    #[oai(skip_serializing_if_is_none)]
    pub detail: Option<String>,
    /// The invalid fields.
    pub errors: Vec<ImportFault>,
}

/// An invalid field.
#[derive(Debug, Clone, Object)]
pub struct ImportFault {
    /// A JSON pointer into the item.
    pub pointer: String,
    /// Why the value is invalid.
    pub detail: String,
}

impl From<Problem> for ImportProblem {
    fn from(problem: Problem) -> Self {
        let fault = |error: &edge::FieldError| ImportFault {
            pointer: error.pointer.clone(),
            detail: error.detail.clone(),
        };
        Self {
            kind: format!("/problems/{}", problem.kind().slug),
            title: problem.kind().title.to_owned(),
            status: problem.status().as_u16(),
            detail: problem.detail_text().map(str::to_owned),
            errors: problem.errors().iter().map(fault).collect(),
        }
    }
}

/// The results of all items.
#[derive(Debug, Clone, Object)]
pub struct ImportResults {
    /// In the order of the request, without empty lines.
    pub items: Vec<ImportResult>,
    /// How many properties were created.
    pub created: u32,
    /// How many properties were updated.
    pub updated: u32,
    /// How many properties were already as described.
    pub unchanged: u32,
    /// How many items failed.
    pub failed: u32,
}

pub(super) async fn import(
    shared: &Shared,
    call: &Call,
    items: Vec<(u32, String)>,
) -> Result<ImportResults, ApiError> {
    if items.len() > ITEMS_MAX {
        return Err(Problem::new(&problem_types::TOO_LARGE)
            .detail("A request takes at most 200 properties.")
            .into());
    }
    let mut seen = BTreeSet::new();
    let read: Vec<_> = items.into_iter().map(|(number, item)| (number, read(&item, &mut seen))).collect();
    let written = futures::stream::iter(read).map(|(line, hotel)| write(shared, call, line, hotel));
    let items: Vec<ImportResult> = written.buffered(CONCURRENCY).collect().await;
    let count =
        |status| u32::try_from(items.iter().filter(|item| item.status == status).count()).unwrap_or(u32::MAX);
    Ok(ImportResults {
        created: count(ImportStatus::Created),
        updated: count(ImportStatus::Updated),
        unchanged: count(ImportStatus::Unchanged),
        failed: count(ImportStatus::Failed),
        items,
    })
}

/// Reads an item. The second item about the same hotel fails, because items are written concurrently and the order would be
/// undefined.
fn read(item: &str, seen: &mut BTreeSet<HotelId>) -> Result<Box<Description>, ApiError> {
    let described = hotel_of_json(item.trim()).map_err(invalid)?;
    if seen.insert(described.hotel.id) {
        Ok(Box::new(described))
    } else {
        Err(ApiError::unprocessable("/reference", "an item above has the same reference"))
    }
}

async fn write(
    shared: &Shared,
    call: &Call,
    line: u32,
    described: Result<Box<Description>, ApiError>,
) -> ImportResult {
    let failed = |error: ApiError| (ImportStatus::Failed, Some(ImportProblem::from(Problem::from(error))));
    let warnings = described.as_ref().ok().and_then(|described| warnings::of(&described.hotel));
    let (reference, property_id, (status, problem)) = match described {
        Err(error) => (None, None, failed(error)),
        Ok(described) => {
            let (reference, id) = (described.hotel.reference.clone(), described.hotel.id);
            let result = store(shared, call, &described).await.map_or_else(failed, |status| (status, None));
            (Some(reference), Some(id.to_string()), result)
        }
    };
    ImportResult { line, reference, property_id, status, problem, warnings }
}

/// Creates or updates a hotel with one command. A line keeps some stored settings, so it is written only over the version that
/// they were read from.
async fn store(shared: &Shared, call: &Call, described: &Description) -> Result<ImportStatus, ApiError> {
    let refused = |failure| edge::api_error(failure, problem);
    for _ in 0..ATTEMPTS {
        let (hotel, expect) =
            match shared.client.call(call, GetManagedHotel { hotel: described.hotel.id }).await {
                Ok(stored) => (described.applied_to(&stored.hotel), Precondition::Version(stored.version)),
                Err(Failure::Refused(Refusal::NoSuchHotel)) => {
                    (described.hotel.clone(), Precondition::Absent)
                }
                Err(failure) => return Err(refused(failure)),
            };
        return match shared.client.call(call, PutHotel { hotel, expect }).await {
            Ok(_) if expect == Precondition::Absent => Ok(ImportStatus::Created),
            Ok(stored) if expect == Precondition::Version(stored.version) => Ok(ImportStatus::Unchanged),
            Ok(_) => Ok(ImportStatus::Updated),
            Err(Failure::Refused(Refusal::Changed | Refusal::ReferenceTaken)) => continue,
            Err(failure) => Err(refused(failure)),
        };
    }
    Err(problem(Refusal::Changed).into())
}
