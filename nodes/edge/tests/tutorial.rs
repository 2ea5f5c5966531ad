//! How to write an API: operations that list, read, create and update resources.
//!
//! - `caller: edge::Caller` (token optional) or `edge::SignedIn` (401 without) is the **first** argument; name the scope with
//!   `#[oai(scope = "api_types::scope::RESERVATIONS_READ")]`. The group that receives the call checks it, by its contract.
//! - An operation returns `Result<R, edge::ApiError>`, where `R` is `Json`,
//!   `WithETag`, `Created`, `Accepted`,
//!   `NoContent`, `Pdf` or `Calendar`.
//! - `problems!` declares the problem types of a service; refusals are converted in the closure of
//!   `api_error`.
//! - 400 (`ApiError::invalid`): a field is invalid, whatever the state. 422 (`ApiError::unprocessable`): the fields are
//!   invalid in combination. 409: the request conflicts with the state.
//! - Every parameter has a doc comment, unless its type describes it
//!   (`Limit`, `Cursor`,
//!   `IfMatch`). The `operation_id` is unique over all services.
//! - A POST honours `Idempotency-Key` through `caller.call()`: each command gets a key of its own, and a retry gets the stored
//!   replies. So build the response from replies, and let no read before a command fail because the first attempt has succeeded.
//!   Commands in any order use `call.part(name)`, and those that only count something `call.preliminary()`. For a result that is
//!   read from the state, or an operation without a command, see `api_types::first_value`. Return a secret as `Secret`.
//! - A write to something with a version takes `If-Match`, and its command has the expected version. Other writes refuse the
//!   header; what they create is `CreatedUnversioned`.
//! - All methods of one path are in one `#[OpenApi] impl`.
//! - A list that is not the same for everybody uses `self.cursors.of(&caller)`. A short list that is read whole uses `Paging`.
//! - Within `/v1` the API only grows. An operation that has a successor is marked `deprecated`.
//! - Every field of a request has a bound: `#[oai(validator(min_length = 1, max_length = 120))]`.

use edge::{
    ApiError, Created, Cursor, Cursors, IfMatch, Json, Limit, MergePatch, Page, Problem, WithETag,
    problem_types,
};
use poem_openapi::param::{Header, Path, Query};
use poem_openapi::types::MaybeUndefined;
use poem_openapi::{Object, OpenApi, Tags};

edge::problems! {
    /// The title is taken.
    TITLE_TAKEN = "title-taken", "The title is taken", 409;
}

#[derive(Tags)]
enum Tag {
    /// Notes
    Notes,
}

/// A note.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct Note {
    /// Its id.
    pub id: String,
    /// Its title.
    pub title: String,
}

/// The content of a note.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct NoteCreate {
    /// Its title.
    #[oai(validator(min_length = 1, max_length = 80))]
    pub title: String,
}

/// Changes to a note. Absent fields are unchanged; `null` clears those that are nullable, and is refused for others.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct NoteUpdate {
    /// Its title.
    #[oai(validator(min_length = 1, max_length = 80))]
    pub title: Option<String>,
    /// Its colour.
    #[oai(nullable, validator(max_length = 20))]
    pub colour: MaybeUndefined<String>,
}

/// The refusals of the service.
#[derive(Debug, Clone, thiserror::Error, serde::Serialize, serde::Deserialize)]
pub enum Refusal {
    #[error("taken")]
    Taken,
    #[error("none")]
    NoSuchNote,
}

/// The API.
pub struct Api {
    cursors: Cursors,
}

const PROFILE: edge::Scope = edge::Scope("profile");

fn problem(refusal: Refusal) -> Problem {
    match refusal {
        Refusal::Taken => {
            Problem::new(&TITLE_TAKEN).detail("Choose another title.").field("/title", "taken", "taken")
        }
        Refusal::NoSuchNote => Problem::new(&problem_types::NOT_FOUND).detail("There is no such note."),
    }
}

impl Api {
    /// Stands in for `self.client.call(…)`.
    async fn send(&self, _call: &group::Call, _what: &str) -> Result<(u64, Note), group::Failure<Refusal>> {
        Err(group::Failure::Refused(Refusal::NoSuchNote))
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Notes")]
impl Api {
    /// Notes
    ///
    /// Newest first.
    #[oai(path = "/notes", method = "get", operation_id = "listNotes")]
    async fn list(
        &self,
        _caller: edge::Caller,
        /// Only notes whose title begins with this text
        #[oai(validator(max_length = 80))]
        title: Query<Option<String>>,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
    ) -> Result<Json<Page<Note>>, ApiError> {
        let list = ("listNotes", &title.0);
        let _after: Option<String> = self.cursors.decode(&list, cursor.0)?;
        // Query `limit + 1` notes after `_after`:
        let found: Vec<Note> = Vec::new();
        Ok(Json(self.cursors.page(found, limit.0, &list, |last| last.id.clone())))
    }

    /// Create a note
    #[oai(path = "/notes", method = "post", operation_id = "createNote")]
    async fn create(
        &self,
        #[oai(scope = "PROFILE")] caller: edge::SignedIn,
        note: Json<NoteCreate>,
    ) -> Result<Created<Note>, ApiError> {
        let call = caller.call();
        // self.client.call(&call, CreateNote { … }).await
        let created = self.send(&call, &note.0.title).await;
        let (version, note) = created.map_err(|failure| edge::api_error(failure, problem))?;
        Ok(Created::new(format!("/v1/notes/{}", note.id), version, note))
    }

    /// One note
    #[oai(path = "/notes/:note_id", method = "get", operation_id = "getNote")]
    async fn get(
        &self,
        caller: edge::Caller,
        /// The note's id
        note_id: Path<String>,
    ) -> Result<WithETag<Note>, ApiError> {
        let (version, note) =
            self.send(&caller.call(), &note_id).await.map_err(|failure| edge::api_error(failure, problem))?;
        Ok(WithETag::new(version, note))
    }

    /// Change a note
    #[oai(path = "/notes/:note_id", method = "patch", operation_id = "updateNote")]
    async fn update(
        &self,
        #[oai(scope = "PROFILE")] caller: edge::SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The note's id
        note_id: Path<String>,
        change: MergePatch<NoteUpdate>,
    ) -> Result<WithETag<Note>, ApiError> {
        // The command contains the version, and the state machine compares it: Refusal::Stale becomes PRECONDITION_FAILED.
        let _expected: Option<u64> = edge::expected_version(if_match.0.as_ref())?;
        let _ = (&note_id, &change);
        let (version, note) =
            self.send(&caller.call(), "update").await.map_err(|failure| edge::api_error(failure, problem))?;
        Ok(WithETag::new(version, note))
    }
}
