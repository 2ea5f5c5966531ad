//! Operations on the notes of staff, about a reservation or about a guest.

use api_types::{id_in_path, scope};
use contracts::reservations::{
    self as contract, AddGuestNote, AddNote, GetGuest, ListNotes, Note, RemoveGuestNote,
};
use edge::{
    ApiError, CreatedUnversioned, IfMatch, Json, NoContent, OptionalLimit, Page, Paging, Problem, SignedIn,
    problem_types,
};
use poem_openapi::param::{Header, Path, Query as Parameter};
use poem_openapi::{Object, OpenApi};

use crate::reservation::operations::prose;
use crate::{Shared, Tag, expected_version};

pub(crate) struct Api(pub Shared);

/// A note for colleagues.
#[derive(Object)]
struct NoteCreate {
    /// The note. The guest does not see it.
    #[oai(validator(min_length = 1, max_length = 1000))]
    text: String,
}

/// A note for colleagues.
#[derive(Object)]
struct ReservationNote {
    /// Identifies it within the reservation.
    id: String,
    /// The reservation.
    reservation_id: String,
    /// When it was written.
    at: edge::Instant,
    /// The user or client that wrote it.
    by: String,
    /// The note.
    text: String,
}

/// A note about a guest.
#[derive(Clone, Object)]
struct GuestNote {
    /// Identifies it among the notes about the guest.
    id: String,
    /// When it was written.
    at: edge::Instant,
    /// The user or client that wrote it.
    by: String,
    /// The note.
    text: String,
}

impl From<contract::GuestNote> for GuestNote {
    fn from(note: contract::GuestNote) -> Self {
        Self { id: note.number.to_string(), at: note.at.into(), by: note.by, text: note.text }
    }
}

#[OpenApi(prefix_path = "/v1")]
impl Api {
    /// Add a note to a reservation
    ///
    /// For colleagues: guests do not see it. A reservation has at most 100 notes.
    #[oai(
        path = "/reservations/:reservation_id/notes",
        method = "post",
        operation_id = "createReservationNote",
        tag = "Tag::FrontDesk"
    )]
    async fn add_to_reservation(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
        new: Json<NoteCreate>,
    ) -> Result<CreatedUnversioned<ReservationNote>, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        let reservation = id_in_path(&reservation_id)?;
        let text = prose(Some(new.0.text), "/text")?.unwrap_or_default();
        self.0.call(&caller.call(), AddNote { reservation, text: text.clone(), expect }).await?;
        let notes = self.0.call(&caller.call(), ListNotes { reservation }).await?;
        let Note { at, by, .. } = notes.into_iter().rfind(|note| note.text == text).ok_or_else(removed)?;
        let id = at.millis().to_string();
        let reservation_id = reservation.to_string();
        let location = format!("/v1/reservations/{reservation_id}/notes/{id}");
        Ok(CreatedUnversioned {
            location,
            value: ReservationNote { id, reservation_id, at: at.into(), by, text },
        })
    }

    /// List the notes about a guest
    ///
    /// The oldest first.
    #[oai(
        path = "/hotels/:hotel_id/guests/:guest_id/notes",
        method = "get",
        operation_id = "listGuestNotes",
        tag = "Tag::Guests"
    )]
    async fn list(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The hotel
        hotel_id: Path<String>,
        /// The guest
        guest_id: Path<String>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<GuestNote>>, ApiError> {
        let request = GetGuest { hotel: id_in_path(&hotel_id)?, guest: id_in_path(&guest_id)? };
        let notes = self.0.call(&caller.call(), request).await?.notes;
        Ok(Json(paging.page(&self.0.cursors, limit.0, notes, |note| note.number)?.map(GuestNote::from)))
    }

    /// Add a note about a guest
    ///
    /// Staff sees it with each of the guest's reservations. A guest has at most 100 notes.
    #[oai(
        path = "/hotels/:hotel_id/guests/:guest_id/notes",
        method = "post",
        operation_id = "createGuestNote",
        tag = "Tag::Guests"
    )]
    async fn add(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The hotel
        hotel_id: Path<String>,
        /// The guest
        guest_id: Path<String>,
        new: Json<NoteCreate>,
    ) -> Result<CreatedUnversioned<GuestNote>, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        let hotel = id_in_path(&hotel_id)?;
        let guest = id_in_path(&guest_id)?;
        let text = prose(Some(new.0.text), "/text")?.unwrap_or_default();
        let record =
            self.0.call(&caller.call(), AddGuestNote { hotel, guest, text: text.clone(), expect }).await?;
        let note = record.notes.into_iter().rfind(|note| note.text == text).ok_or_else(removed)?;
        let location = format!("/v1/hotels/{}/guests/{}/notes/{}", record.hotel, record.id, note.number);
        Ok(CreatedUnversioned { location, value: note.into() })
    }

    /// Remove a note about a guest
    ///
    /// Repeating it changes nothing.
    #[oai(
        path = "/hotels/:hotel_id/guests/:guest_id/notes/:note_id",
        method = "delete",
        operation_id = "deleteGuestNote",
        tag = "Tag::Guests"
    )]
    async fn remove(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The hotel
        hotel_id: Path<String>,
        /// The guest
        guest_id: Path<String>,
        /// The note
        note_id: Path<String>,
    ) -> Result<NoContent, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        let hotel = id_in_path(&hotel_id)?;
        let guest = id_in_path(&guest_id)?;
        let number = note_id.parse().map_err(|_| Problem::new(&problem_types::NOT_FOUND))?;
        self.0.call(&caller.call(), RemoveGuestNote { hotel, guest, number, expect }).await?;
        Ok(NoContent)
    }
}

fn removed() -> ApiError {
    ApiError::not_found("The note has been removed since.")
}
