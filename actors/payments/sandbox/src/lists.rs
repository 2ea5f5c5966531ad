//! Pages of objects, newest first: `limit`, `starting_after`, `ending_before` and `created`, as
//! <https://docs.stripe.com/api/pagination> documents them.

use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::database::Transaction;
use crate::form::Form;
use crate::response::{ApiResponse, ApiResult, invalid_param, not_found};

/// The rows that are read at a time.
const CHUNK: usize = 100;

/// An object that is listed. It is stored under `KIND/ID`, and its id under `LIST-list/SEQUENCE`.
pub(crate) trait Listed: DeserializeOwned {
    /// The first part of its keys.
    const KIND: &str;
    /// The path of the list.
    const URL: &str;
    /// The number of its creation.
    fn sequence(&self) -> u64;
    /// Seconds since 1970; never less than those of earlier objects, unless the clock was set back.
    fn created(&self) -> u64;
}

/// Adds a new object to a list. Each filter has a list of its own, so that a page costs the same in a large bank.
pub(crate) fn append<T: Listed>(tx: &mut Transaction<'_>, list: &str, id: &str, object: &T) {
    tx.put(&row(list, object.sequence()), &id);
}

fn row(list: &str, sequence: u64) -> String {
    format!("{list}-list/{sequence:020}")
}

/// One page of a list.
pub(crate) fn page<T: Listed>(
    tx: &Transaction<'_>,
    list: &str,
    form: &Form,
    to_json: impl Fn(&T) -> Value,
) -> ApiResult {
    let limit = match form.integer("limit") {
        None => 10,
        Some(Ok(limit @ 1..=100)) => limit as usize,
        Some(_) => return Ok(invalid_param("limit", "This value must be between 1 and 100.")),
    };
    let Some(created) = Period::from_form(form) else {
        return Ok(invalid_param("created", "Invalid timestamp: must be an integer."));
    };
    let after = form.get("starting_after");
    let before = form.get("ending_before");
    if after.is_some() && before.is_some() {
        return Ok(invalid_param("ending_before", "You may only specify one of these parameters."));
    }
    // Towards newer objects only for the page before another one.
    let newer = before.is_some();
    let mut last = None;
    if let Some(id) = after.or(before) {
        let Some(object) = tx.get::<T>(&format!("{}/{id}", T::KIND))? else {
            return Ok(not_found(400, T::KIND, if newer { "ending_before" } else { "starting_after" }));
        };
        last = Some(row(list, object.sequence()));
    }
    let mut objects = Vec::new();
    'chunks: while objects.len() <= limit {
        let rows = tx.neighbours::<String>(&format!("{list}-list/"), last.as_deref(), newer, CHUNK)?;
        let Some((key, _)) = rows.last() else { break };
        last = Some(key.clone());
        for (_, id) in rows {
            let Some(object) = tx.get::<T>(&format!("{}/{id}", T::KIND))? else { continue };
            if !newer && object.created() < created.from {
                break 'chunks;
            }
            if (created.from..=created.to).contains(&object.created()) {
                objects.push(object);
            }
        }
    }
    let has_more = objects.len() > limit;
    objects.truncate(limit);
    if newer {
        objects.reverse();
    }
    let data: Vec<Value> = objects.iter().map(to_json).collect();
    Ok(ApiResponse::ok(json!({"object": "list", "url": T::URL, "has_more": has_more, "data": data})))
}

/// The bounds of `created`, both included, in seconds since 1970.
struct Period {
    from: u64,
    to: u64,
}

impl Period {
    /// `None` if a bound is not a time.
    fn from_form(form: &Form) -> Option<Self> {
        let bound = |name: &str| match form.integer(name) {
            None => Some(None),
            Some(Ok(secs)) => u64::try_from(secs).ok().map(Some),
            Some(Err(())) => None,
        };
        let exact = bound("created")?;
        let from = [exact, bound("created[gte]")?, bound("created[gt]")?.map(|secs| secs.saturating_add(1))];
        let to = [exact, bound("created[lte]")?, bound("created[lt]")?.map(|secs| secs.saturating_sub(1))];
        Some(Self {
            from: from.into_iter().flatten().max().unwrap_or(0),
            to: to.into_iter().flatten().min().unwrap_or(u64::MAX),
        })
    }
}
