//! Operations on the notes of staff, about a reservation or about a guest.

use api_types::{Body, Id, Scoped, id, id_in_path};
use contracts::reservations::{
    self as contract, AddGuestNote, AddNote, GetGuest, ListNotes, Note, NoteText, RemoveGuestNote,
};
use domain::{GuestId, HotelId, ReservationId};
use edge::{ApiError, CreatedUnversioned, Expected, Json, NoContent, OptionalLimit, Page, Paging, SignedIn};
use input::Input;
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::{Object, OpenApi};

use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// A note for colleagues.
#[derive(Input)]
struct NoteCreate {
    /// The note. The guest does not see it.
    #[input(NoteText)]
    text: String,
}

/// A note for colleagues.
#[derive(Clone, Object, edge::WriteJson)]
struct ReservationNote {
    /// Identifies it within the reservation.
    id: String,
    /// The reservation.
    reservation_id: Id<ReservationId>,
    /// When it was written.
    at: edge::Instant,
    /// The user or client that wrote it.
    by: String,
    /// The note.
    text: String,
}

impl ReservationNote {
    fn new(reservation: ReservationId, (index, note): (usize, Note)) -> Self {
        let Note { at, by, text, .. } = note;
        Self { id: (index + 1).to_string(), reservation_id: Id(reservation), at: at.into(), by, text }
    }
}

/// A note about a guest.
#[derive(Clone, Object, edge::WriteJson)]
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
        #[oai(scope = "AddNote::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<NoteCreate>,
    ) -> Result<CreatedUnversioned<ReservationNote>, ApiError> {
        let index =
            self.0.call(&caller.call(), AddNote { reservation, text: new.0.text, expect }).await? as usize;
        let notes = self.0.call(&caller.call(), ListNotes { reservation }).await?;
        let value =
            ReservationNote::new(reservation, notes.into_iter().enumerate().nth(index).ok_or_else(removed)?);
        Ok(CreatedUnversioned {
            location: format!("/v1/reservations/{reservation}/notes/{}", value.id),
            value,
        })
    }

    /// List the notes of a reservation
    ///
    /// For staff, the oldest first. They include the reasons for overriding restrictions and for reinstating it.
    #[oai(
        path = "/reservations/:reservation_id/notes",
        method = "get",
        operation_id = "listReservationNotes",
        tag = "Tag::FrontDesk"
    )]
    async fn list_of_reservation(
        &self,
        #[oai(scope = "ListNotes::SCOPE")] caller: SignedIn,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<ReservationNote>>, ApiError> {
        let notes = self.0.call(&caller.call(), ListNotes { reservation }).await?;
        let notes =
            notes.into_iter().enumerate().map(|note| ReservationNote::new(reservation, note)).collect();
        paging.page(&self.0.cursors, limit.0, notes, |note: &ReservationNote| note.id.clone()).map(Json)
    }

    /// Get a note of a reservation
    ///
    /// For staff.
    #[oai(
        path = "/reservations/:reservation_id/notes/:note_id",
        method = "get",
        operation_id = "getReservationNote",
        tag = "Tag::FrontDesk"
    )]
    async fn get_of_reservation(
        &self,
        #[oai(scope = "ListNotes::SCOPE")] caller: SignedIn,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The note
        note_id: Path<String>,
    ) -> Result<Json<ReservationNote>, ApiError> {
        let notes = self.0.call(&caller.call(), ListNotes { reservation }).await?;
        Ok(Json(ReservationNote::new(reservation, numbered(notes, &note_id)?)))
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
        #[oai(scope = "GetGuest::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "guest_id")] id::Path(guest): id::Path<GuestId>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<GuestNote>>, ApiError> {
        let request = GetGuest { hotel, guest };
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
        #[oai(scope = "AddGuestNote::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "guest_id")] id::Path(guest): id::Path<GuestId>,
        new: Body<NoteCreate>,
    ) -> Result<CreatedUnversioned<GuestNote>, ApiError> {
        let mut record =
            self.0.call(&caller.call(), AddGuestNote { hotel, guest, text: new.0.text, expect }).await?;
        let note = record.notes.pop().ok_or_else(removed)?;
        let location = format!("/v1/hotels/{}/guests/{}/notes/{}", record.hotel, record.id, note.number);
        Ok(CreatedUnversioned { location, value: note.into() })
    }

    /// Get a note about a guest
    ///
    /// 404 once it is removed.
    #[oai(
        path = "/hotels/:hotel_id/guests/:guest_id/notes/:note_id",
        method = "get",
        operation_id = "getGuestNote",
        tag = "Tag::Guests"
    )]
    async fn get(
        &self,
        #[oai(scope = "GetGuest::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "guest_id")] id::Path(guest): id::Path<GuestId>,
        /// The note
        note_id: Path<String>,
    ) -> Result<Json<GuestNote>, ApiError> {
        let request = GetGuest { hotel, guest };
        let notes = self.0.call(&caller.call(), request).await?.notes;
        let number: u32 = id_in_path(&note_id)?;
        Ok(Json(notes.into_iter().find(|note| note.number == number).ok_or_else(unknown)?.into()))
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
        #[oai(scope = "RemoveGuestNote::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "guest_id")] id::Path(guest): id::Path<GuestId>,
        /// The note
        note_id: Path<String>,
    ) -> Result<NoContent, ApiError> {
        let number = id_in_path(&note_id)?;
        self.0.call(&caller.call(), RemoveGuestNote { hotel, guest, number, expect }).await?;
        Ok(NoContent)
    }
}

/// The item with the id in a path, and its index. Ids count from 1.
pub(super) fn numbered<T>(items: Vec<T>, id: &str) -> Result<(usize, T), ApiError> {
    let number: std::num::NonZeroUsize = id_in_path(id)?;
    items.into_iter().enumerate().nth(number.get() - 1).ok_or_else(unknown)
}

fn unknown() -> ApiError {
    ApiError::not_found("There is no resource with this id.")
}

fn removed() -> ApiError {
    ApiError::not_found("The note has been removed since.")
}
