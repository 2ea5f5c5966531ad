//! Operations on guests: the registration form, and the profile.

use api_types::{Registration, scope};
use contracts::reservations::{GetGuestProfile, GetReservation, Note, Register, RemoveNote, Reservation};
use domain::ReservationId;
use edge::{ApiError, IfMatch, Json, NoContent, Problem, SignedIn, WithETag, problem_types};
use poem_openapi::param::{Header, Path};
use poem_openapi::{Object, OpenApi};
use protocol::Timestamp;

use crate::rest::{ReservationStatus, Shared, Tag, expected_version};

pub(in crate::rest) struct Api(pub Shared);

/// A guest at one property: the reservations with the same email address, or without one, with the same name and phone number.
#[derive(Object)]
struct GuestProfile {
    /// The latest 100, by check-in date.
    stays: Vec<GuestStay>,
    /// The notes about the guest, the newest first.
    notes: Vec<GuestNote>,
    /// Whether earlier stays, and their notes, are left out.
    has_more: bool,
}

/// A reservation in a guest's profile.
#[derive(Object)]
struct GuestStay {
    /// The reservation.
    reservation_id: String,
    /// Its status.
    status: ReservationStatus,
    /// The date of arrival.
    check_in: edge::Date,
    /// The date of departure.
    check_out: edge::Date,
    /// The sum of its charges.
    total: api_types::Money,
}

/// A note about a guest.
#[derive(Object)]
struct GuestNote {
    /// The reservation that it was added to.
    reservation_id: String,
    /// Identifies it there.
    note_id: String,
    /// When it was written.
    at: edge::Instant,
    /// The user or client that wrote it.
    by: String,
    /// The note.
    text: String,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Properties")]
impl Api {
    /// Get the registration form
    ///
    /// 404 until the guest has checked in online, or staff has entered it.
    #[oai(
        path = "/reservations/:reservation_id/registration",
        method = "get",
        operation_id = "getRegistration"
    )]
    async fn registration(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The reservation
        reservation_id: Path<String>,
    ) -> Result<WithETag<Registration>, ApiError> {
        registration_of(
            self.0
                .call(&caller.call(), GetReservation { reservation: api_types::id_in_path(&reservation_id)? })
                .await?,
        )
    }

    /// Fill in the registration form
    ///
    /// Replaces the earlier one. Possible from the confirmation until check-out.
    #[oai(
        path = "/reservations/:reservation_id/registration",
        method = "put",
        operation_id = "setRegistration"
    )]
    async fn register(
        &self,
        #[oai(scope = "scope::RESERVATIONS_WRITE", scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
        form: Json<Registration>,
    ) -> Result<WithETag<Registration>, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        let (reservation, (guests, address)) =
            (api_types::id_in_path(&reservation_id)?, form.0.into_contract("")?);
        registration_of(
            self.0
                .call(&caller.call(), Register { reservation, guests, address, arrival: None, expect })
                .await?,
        )
    }

    /// Get the profile of a reservation's guest
    ///
    /// The guest's stays at this property, and the notes that were added with `about_guest`.
    #[oai(
        path = "/reservations/:reservation_id/guest-profile",
        method = "get",
        operation_id = "getGuestProfile"
    )]
    async fn profile(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The reservation
        reservation_id: Path<String>,
    ) -> Result<Json<GuestProfile>, ApiError> {
        let profile = self
            .0
            .call(&caller.call(), GetGuestProfile { reservation: api_types::id_in_path(&reservation_id)? })
            .await?;
        let stay = |found: &Reservation| GuestStay {
            reservation_id: found.id.to_string(),
            status: found.status().into(),
            check_in: api_types::date(found.dates().check_in()),
            check_out: api_types::date(found.last_day()),
            total: api_types::Money::new(found.totals().charges.max(0), found.currency),
        };
        let note = |(reservation, note): (ReservationId, &Note)| GuestNote {
            reservation_id: reservation.to_string(),
            note_id: note.at.millis().to_string(),
            at: note.at.into(),
            by: note.by.clone(),
            text: note.text.clone(),
        };
        Ok(Json(GuestProfile {
            stays: profile.reservations.iter().map(stay).collect(),
            notes: profile.notes().into_iter().map(note).collect(),
            has_more: profile.has_more,
        }))
    }

    /// Remove a note about a guest
    ///
    /// Repeating it changes nothing.
    #[oai(
        path = "/reservations/:reservation_id/notes/:note_id",
        method = "delete",
        operation_id = "deleteGuestNote"
    )]
    async fn remove_note(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
        /// From the guest's profile
        note_id: Path<String>,
    ) -> Result<NoContent, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        let at = Timestamp(note_id.parse().map_err(|_| Problem::new(&problem_types::NOT_FOUND))?);
        self.0
            .call(
                &caller.call(),
                RemoveNote { reservation: api_types::id_in_path(&reservation_id)?, at, expect },
            )
            .await?;
        Ok(NoContent)
    }
}

fn registration_of(reservation: Reservation) -> Result<WithETag<Registration>, ApiError> {
    let missing =
        || Problem::new(&problem_types::NOT_FOUND).detail("The registration form has not been filled in.");
    Ok(WithETag::new(reservation.version.into(), reservation.registration.ok_or_else(missing)?.into()))
}
