//! Operations on the guest register.

use api_types::{Body, Id, Schema, Scoped, id, scope};
use contracts::reservations::{
    BookingNumber, GetRegistrationForms, GetRegistrations, GetReservation, ListRegister, Register,
    RegisterEntry, RegisteredPerson, Registration, Reservation,
};
use domain::{HotelId, ReservationId, StayId};
use edge::{ApiError, Csv, Cursor, Expected, Json, Limit, Page, SignedIn, WithETag};
use group::{Call, Failure};
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};

use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// A stay in the guest register.
#[derive(Object, edge::WriteJson)]
#[oai(rename = "RegisterEntry", skip_serializing_if_is_none)]
struct Entry {
    /// The reservation.
    reservation_id: Id<ReservationId>,
    /// Its booking number.
    booking_number: String,
    /// The stay.
    stay_id: Id<StayId>,
    /// The date of arrival.
    check_in: edge::Date,
    /// The day on which its guests leave, or have left.
    check_out: edge::Date,
    /// The number on the door of its first night. Absent if the stay has no room.
    room_number: Option<String>,
    /// The people in the room.
    people: Vec<Schema<RegisteredPerson>>,
}

impl From<RegisterEntry> for Entry {
    fn from(entry: RegisterEntry) -> Self {
        Self {
            reservation_id: Id(entry.reservation),
            booking_number: BookingNumber::from(entry.reservation).to_string(),
            stay_id: Id(StayId::new(entry.reservation, entry.stay)),
            check_in: api_types::date(entry.check_in),
            check_out: api_types::date(entry.check_out),
            room_number: entry.room_number,
            people: entry.registration.people.into_iter().map(Into::into).collect(),
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Guests")]
impl Api {
    /// Get the registration form of a stay
    ///
    /// 404 until the guest has checked in online or staff has entered it, and after its retention. The `ETag` is the version of the
    /// reservation. Without a recent sign-in, a person gets masked numbers of documents.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/registration",
        method = "get",
        operation_id = "getRegistration"
    )]
    async fn registration(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        #[oai(name = "stay_id")] id::Path(stay): id::Path<StayId>,
    ) -> Result<WithETag<Schema<Registration>>, ApiError> {
        let stay = api_types::stay_in_path(reservation, stay)?;
        let call = caller.call();
        let reservation = self.0.call(&call, GetReservation { reservation }).await?;
        self.stored(&call, &reservation, stay).await
    }

    /// Fill in the registration form of a stay
    ///
    /// Enters the people of one room into the guest register, in place of earlier ones. The guest can from the confirmation until the
    /// room is checked in, and staff also later.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/registration",
        method = "put",
        operation_id = "setRegistration"
    )]
    async fn register(
        &self,
        #[oai(scope = "Register::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        #[oai(name = "stay_id")] id::Path(stay): id::Path<StayId>,
        form: Body<Registration>,
    ) -> Result<WithETag<Schema<Registration>>, ApiError> {
        let stay = api_types::stay_in_path(reservation, stay)?;
        let call = caller.call();
        let request = Register { reservation, stay, registration: form.0, arrival: None, expect };
        let saved = self.0.call(&call, request).await?;
        self.stored(&call, &saved, stay).await
    }

    /// List the guest register
    ///
    /// The registered stays that begin in a period of at most two years, by their date of arrival. Stays that were cancelled or did not
    /// come have no entry. Numbers of
    /// documents, and the addresses of many people, need a recent sign-in and are in the security log.
    #[oai(path = "/hotels/:hotel_id/register", method = "get", operation_id = "listRegister")]
    async fn list(
        &self,
        #[oai(scope = "ListRegister::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first date of arrival
        from: Parameter<edge::Date>,
        /// The last date of arrival, included
        to: Parameter<edge::Date>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<Entry>>, ApiError> {
        let call = caller.call();
        let arrivals = crate::nights(from.0, to.0);
        let list = self.0.cursors.list_for(&caller, &("listRegister", hotel, arrivals));
        let after = list.decode(cursor.0)?;
        let request = ListRegister { hotel, arrivals, after, limit: limit.0.with_next() };
        let entries = self.0.call(&call, request).await?;
        Ok(Json(list.page(entries, limit.0, RegisterEntry::position).map(Entry::from)))
    }

    /// Get the guest register as CSV
    ///
    /// One file with the entries of `listRegister`, and a row for each person.
    #[oai(path = "/hotels/:hotel_id/register.csv", method = "get", operation_id = "getRegisterCsv")]
    async fn file(
        &self,
        #[oai(scope = "scope::DESK_WRITE", scope = "scope::EXPORTS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first date of arrival
        from: Parameter<edge::Date>,
        /// The last date of arrival, included
        to: Parameter<edge::Date>,
    ) -> Result<Csv, ApiError> {
        let arrivals = crate::nights(from.0, to.0);
        let file = spreadsheets::register::csv(&self.0.client, &caller.call(), hotel, arrivals, None).await;
        let (name, text) = file.map_err(api_types::failed)?;
        Ok(Csv { name, bytes: text.into() })
    }
}

impl Api {
    async fn stored(
        &self,
        call: &Call,
        reservation: &Reservation,
        stay: u16,
    ) -> Result<WithETag<Schema<Registration>>, ApiError> {
        let entries = match self.0.client.call(call, GetRegistrations { reservation: reservation.id }).await {
            Err(Failure::StaleSignIn) => {
                self.0.call(call, GetRegistrationForms { reservation: reservation.id }).await?.entries
            }
            whole => whole.map_err(api_types::failed)?,
        };
        let missing = || ApiError::not_found("The register has no entry for this stay.");
        let entry = entries.into_iter().find(|entry| entry.stay == stay).ok_or_else(missing)?;
        Ok(WithETag::new(reservation.version.into(), entry.registration.into()))
    }
}
