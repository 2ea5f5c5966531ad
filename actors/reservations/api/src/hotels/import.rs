//! Bulk import: each item of the request is a hotel as JSON, and gets a result of its own.

use std::collections::BTreeSet;

use api_types::Id;
use domain::HotelId;
use domain::input::ImportLine;
use edge::{ApiError, Problem, problem_types};
use futures::StreamExt as _;
use group::Call;
use poem_openapi::{Enum, Object};
use protocol::Slot;
use use_cases::hotels::{self, Imported};

use super::operations::rejection;
use super::warnings::{HotelWarning, location_warnings};
use crate::Shared;

/// The most items of a request.
pub(super) const ITEMS_MAX: usize = 200;
/// The longest request, in bytes.
pub(super) const BYTES_MAX: usize = 1 << 20;
/// How many hotels are written concurrently.
const CONCURRENCY: usize = 16;
/// The longest item, in bytes.
const ITEM_BYTES_MAX: usize = 256 * 1024;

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
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct ImportResult {
    /// The number of the item, from 1: its position in the array, or its line.
    pub line: u32,
    /// The hotel's reference, if the item could be read.
    pub reference: Option<String>,
    /// The hotel's id, if the item could be read.
    pub hotel_id: Option<Id<HotelId>>,
    /// The outcome.
    pub status: ImportStatus,
    /// Why it failed.
    pub problem: Option<ImportProblem>,
    /// Values of the location that do not fit the coordinates. They do not make the item fail. Omitted if there are none.
    pub warnings: Option<Vec<HotelWarning>>,
}

/// Why an item failed: the problem that a request for it alone would have returned.
#[derive(Debug, Clone, Object, edge::WriteJson)]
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
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct ImportFault {
    /// A JSON pointer into the item.
    pub pointer: String,
    /// The name of the fault, for programs: `missing`, `too-long`.
    pub code: String,
    /// Why the value is invalid.
    pub detail: String,
}

impl From<Problem> for ImportProblem {
    fn from(problem: Problem) -> Self {
        let fault = |error: &edge::FieldError| ImportFault {
            pointer: error.pointer.clone(),
            code: error.code.to_owned(),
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
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct ImportResults {
    /// In the order of the request, without empty lines.
    pub items: Vec<ImportResult>,
    /// How many hotels were created.
    pub created: u32,
    /// How many hotels were updated.
    pub updated: u32,
    /// How many hotels were already as described.
    pub unchanged: u32,
    /// How many items failed.
    pub failed: u32,
}

pub(crate) async fn import(
    shared: &Shared,
    call: &Call,
    items: Vec<(u32, String)>,
) -> Result<ImportResults, ApiError> {
    if items.len() > ITEMS_MAX {
        return Err(Problem::new(&problem_types::TOO_LARGE)
            .detail("A request takes at most 200 hotels.")
            .into());
    }
    api_types::claim_key(&shared.client, call, Slot::default()).await?;
    let mut seen = BTreeSet::new();
    let read: Vec<_> = items.into_iter().map(|(number, item)| (number, read(&item, &mut seen))).collect();
    let written = futures::stream::iter(read).map(|(line, hotel)| write(shared, call, line, hotel));
    let mut items: Vec<ImportResult> = written.buffered(CONCURRENCY).collect().await;
    // A retry finds its own hotels, and would report them as unchanged. It may also complete items that have failed.
    let statuses: Vec<_> = items.iter().map(|item| item.status).collect();
    let statuses = api_types::first_value(&shared.client, call, Slot::default(), statuses).await?;
    for (item, first) in items.iter_mut().zip(statuses) {
        if ![item.status, first].contains(&ImportStatus::Failed) {
            item.status = first;
        }
    }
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
fn read(item: &str, seen: &mut BTreeSet<HotelId>) -> Result<Box<ImportLine>, ApiError> {
    if item.len() > ITEM_BYTES_MAX {
        return Err(ApiError::invalid("", "too-long", format!("a line has at most {ITEM_BYTES_MAX} bytes")));
    }
    let (json, repeated) = edge::parse_json(item.trim().as_bytes()).map_err(|error| {
        ApiError::invalid("", "not-json", format!("invalid JSON at column {}", error.column()))
    })?;
    if !repeated.is_empty() {
        return Err(Problem::new(&problem_types::INVALID).fields(repeated).into());
    }
    let line = ImportLine::read(json).map_err(api_types::invalid)?;
    let taken = || ApiError::unprocessable("/reference", "repeated", "an item above has the same reference");
    seen.insert(line.input.hotel.id).then(|| Box::new(line)).ok_or_else(taken)
}

async fn write(
    shared: &Shared,
    call: &Call,
    line: u32,
    read: Result<Box<ImportLine>, ApiError>,
) -> ImportResult {
    let hotel = read.as_ref().ok().map(|read| &read.input.hotel);
    let (reference, hotel_id) = hotel.map(|hotel| (hotel.reference.clone(), Id(hotel.id))).unzip();
    let call = &call.part(&line.to_string());
    let warnings = hotel.and_then(location_warnings);
    let imported =
        async { hotels::import(&shared.client, call, &*read?).await.map_err(|why| rejection(why, "")) };
    let (status, problem) = match imported.await {
        Ok(Imported::Created) => (ImportStatus::Created, None),
        Ok(Imported::Updated) => (ImportStatus::Updated, None),
        Ok(Imported::Unchanged) => (ImportStatus::Unchanged, None),
        Err(error) => (ImportStatus::Failed, Some(Problem::from(error).into())),
    };
    ImportResult { line, reference, hotel_id, status, problem, warnings }
}
