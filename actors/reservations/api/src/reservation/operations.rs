//! Operations on reservations: create, read, change, cancel, and their documents.

use api_types::{Body, OptionalBody, Scoped, Update, id, scope};
use contracts::reservations::{
    Cancel, DetailsChange, GetReservation, GetReservationByLink, Guest, GuestDetails, ListBy,
    ListReservations, Position, Quote, Refusal, Reservation, RevokeLinks, SendLink, UpdateReservation,
    merge_pages,
};
use domain::{HotelId, ReservationId};
use edge::{
    ApiError, Caller, ClientAddress, Created, Cursor, Expected, Json, Limit, NoContent, Page, SignedIn,
    Unchecked, WithETag,
};
use group::{Call, Failure};
use poem_openapi::OpenApi;
use poem_openapi::param::Query as Parameter;
use protocol::Timestamp;
use use_cases::booking::{self, NewBooking};
use use_cases::congestion::Channel;

use super::bodies::{ReservationCancel, ReservationCreate, ReservationUpdate, change_guest};
use super::folio::Folio;
use super::response::ReservationResponse;
use crate::{ReservationStatus, Shared, Tag};
use reservations::documents;
use reservations::documents::ics;

pub(crate) struct Api(pub Shared);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Reservations")]
impl Api {
    /// Create a reservation
    ///
    /// Holds the rooms for 15 minutes at the price of the offer. `payment.awaits` names the step that confirms it. A
    /// reservation with a total of 0 is `confirmed` at once, unless a user has to prove an address first.
    /// 409 `sold-out`, `stop-sell`, `stay-restricted` or `inactive`, with alternatives; 409
    /// `too-many-holds` with the `limit`; 410 `offer-expired`, with a fresh offer. 429 when too many unpaid rooms are held from
    /// a visitor's network; holds that were released count for up to 25 minutes.
    #[oai(path = "/reservations", method = "post", operation_id = "createReservation")]
    async fn create(
        &self,
        #[oai(scope = "scope::RESERVATIONS_WRITE")] caller: SignedIn,
        request: &poem::Request,
        new: Body<ReservationCreate>,
    ) -> Result<Created<ReservationResponse>, ApiError> {
        let new = new.0;
        let api_types::Guest { name, email, phone, language } = new.guest;
        let details = GuestDetails {
            language: language.unwrap_or_default(),
            arrival: new.arrival_time,
            invoice: new.invoice_address,
            country: None,
        };
        let (quote, guest_names) = self.0.open_offers(new.offers)?;
        let quote = self.0.with_extras(&caller.call(), quote, new.extras).await?;
        let call = caller.call().part(&quote.hotel.to_string());
        let address = (&self.0.visitor_limits, ClientAddress::of(request));
        let booking = NewBooking {
            quote: &quote,
            guest: Guest { name, email: Some(email), phone },
            requests: new.requests,
            reference: new.reference,
            details,
            guest_names,
            return_url: new.return_url,
        };
        let held = match booking::hold(&self.0.client, &call, Channel::Api, address, booking).await {
            Ok(held) => held,
            // Boxed, so that the future of each successful hold is not as large as this one.
            Err(failure) => {
                let accepted = request.header("accept-language");
                return Err(Box::pin(self.hold_error(&caller.call(), &quote, failure, accepted)).await);
            }
        };
        Ok(self.0.created(&caller.call(), held).await)
    }

    /// List reservations
    ///
    /// Your own reservations, newest first. With `hotel_id`, for staff of the hotel: its confirmed reservations by check-in
    /// date. A client of one hotel that lacks `reservations:write` can omit `hotel_id`.
    #[oai(path = "/reservations", method = "get", operation_id = "listReservations")]
    #[allow(clippy::too_many_arguments)]
    async fn list(
        &self,
        #[oai(scope = "ListReservations::SCOPE")] caller: SignedIn,
        /// Only reservations of this hotel, for its staff
        #[oai(validator(max_length = 64))]
        hotel_id: Parameter<Option<String>>,
        /// Only with this status
        status: Parameter<Option<ReservationStatus>>,
        /// Only with a check-in on or after this date
        check_in_from: Parameter<Option<edge::Date>>,
        /// Only with a check-in on or before this date
        check_in_to: Parameter<Option<edge::Date>>,
        /// Only with this reference of yours
        #[oai(validator(max_length = 100))]
        reference: Parameter<Option<String>>,
        /// Only if changed at or after this instant. The list is then in the order of the last changes: with `hotel_id` the latest
        /// comes last, and without it first. Your own list with a `reference` keeps its order
        updated_since: Parameter<Option<edge::Instant>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        let hotel = match hotel_id.0 {
            Some(id) => Some(api_types::id_in_body::<HotelId>(&id, "/hotel_id")?),
            None => only_hotel(&caller)?,
        };
        if hotel.is_some() && matches!(status.0, Some(ReservationStatus::Held | ReservationStatus::Expired)) {
            return Err(ApiError::invalid(
                "/status",
                "not-a-choice",
                "with `hotel_id`, only reservations that were confirmed are listed",
            ));
        }
        if updated_since.0.is_some() && is_guest_token(&caller) {
            return Err(ApiError::invalid(
                "/updated_since",
                "only-with",
                "only with the token of a user or a client",
            ));
        }
        let mut listing = ListReservations {
            by: hotel.map_or(ListBy::Owner, ListBy::Hotel),
            status: status.0.map(Into::into),
            check_in_from: check_in_from.0.map(api_types::contract_date),
            check_in_to: check_in_to.0.map(api_types::contract_date),
            reference: reference.0,
            updated_since: updated_since.0.map(Timestamp::from),
            after: None,
            limit: limit.0.count(),
        };
        let filters = ListReservations { limit: 0, ..listing.clone() };
        let list = self.0.cursors.list_for(&caller, &("listReservations", filters));
        listing.after = list.decode::<Position>(cursor.0)?;
        let pages = self.0.client.call_available_shards(&caller.call(), listing).await;
        let pages = pages.map_err(api_types::failed)?;
        let (reservations, next) = merge_pages(pages.replies, limit.0.get());
        let page = list.page_until(self.0.responses(&caller.call(), reservations).await, next);
        Ok(Json(Page { unreachable: pages.missing, ..page }))
    }

    /// Get a reservation
    ///
    /// The bearer of the secret link in a guest's mail needs no token: the link's `key` is enough.
    #[oai(path = "/reservations/:reservation_id", method = "get", operation_id = "getReservation")]
    async fn get(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: Caller,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The key of the secret link in the guest's mail, for callers without an access token
        #[oai(validator(max_length = 64))]
        key: Parameter<Option<String>>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let reservation = self.find(&caller, reservation, key.0).await?;
        Ok(self.0.with_etag(&caller.call(), reservation).await)
    }

    /// Get the folio of a reservation
    ///
    /// Its charges, payments and refunds. The folio is empty until the reservation is confirmed. The bearer of the secret link in a
    /// guest's mail needs no token: the link's `key` is enough. Only staff gets the lines whose payer is the guest of a room.
    #[oai(path = "/reservations/:reservation_id/folio", method = "get", operation_id = "getFolio")]
    async fn folio(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: Caller,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The key of the secret link in the guest's mail, for callers without an access token
        #[oai(validator(max_length = 64))]
        key: Parameter<Option<String>>,
    ) -> Result<WithETag<Folio>, ApiError> {
        let reader = caller.unverified_principal().filter(|_| key.0.is_none());
        let reservation = self.find(&caller, reservation, key.0).await?;
        let is_staff = crate::is_staff(reader.as_deref(), reservation.hotel);
        Ok(WithETag::new(reservation.version.into(), Folio::new(&reservation, is_staff)))
    }

    /// Change guest details or special requests
    ///
    /// A new mail address gets a new secret link by mail, and the link that the old mailbox has stops working.
    #[oai(path = "/reservations/:reservation_id", method = "patch", operation_id = "updateReservation")]
    async fn update(
        &self,
        #[oai(scope = "UpdateReservation::SCOPE")] caller: SignedIn,
        http: &poem::Request,
        #[oai(name = "If-Match")] Expected(expected): Expected,
        #[oai(name = "reservation_id")] id::Path(id): id::Path<ReservationId>,
        body: Unchecked<Update<ReservationUpdate>, true>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let call = caller.call();
        // Nested objects are merged with the booker as read here, so no other change may happen in between.
        let stored = if body.0["guest"].is_object() || body.0["invoice_address"].is_object() {
            Some(self.0.call(&call, GetReservation { reservation: id }).await?)
        } else {
            None
        };
        let expect = expected.or(stored.as_ref().map(|stored| stored.version));
        let invoice_address = stored.as_ref().and_then(|stored| stored.booker.details.invoice.clone());
        let change = ReservationUpdate { invoice_address, ..<ReservationUpdate as input::Input>::blank() };
        let change = api_types::patched(change, &body)?;
        let requests = body.sent("requests", change.requests);
        let mut details = DetailsChange {
            arrival: body.sent("arrival_time", change.arrival_time),
            invoice: body.sent("invoice_address", change.invoice_address),
            ..DetailsChange::default()
        };
        let mut guest_names = Vec::new();
        for (nth, stay) in change.stays.into_iter().enumerate() {
            let number = api_types::stay_in_body(id, stay.values.id, &format!("/stays/{nth}/id"))?;
            if stay.has("guest_name") {
                guest_names.push((number, stay.values.guest_name));
            }
        }
        let mailed_to = stored
            .as_ref()
            .filter(|stored| stored.was_confirmed())
            .map(|stored| stored.booker.guest.email.clone());
        let guest = body.sent("guest", change.guest).zip(stored);
        let guest = guest.map(|(guest, stored)| change_guest(&guest, stored.booker.guest, &mut details));
        // A new address is mailed a link, which counts as on the website.
        if guest.as_ref().zip(mailed_to).is_some_and(|(new, old)| new.email != old) && is_guest_token(&caller)
        {
            self.0.attempts.mail(ClientAddress::of(http)).await?;
        }
        let request = UpdateReservation { reservation: id, expect, guest, requests, details, guest_names };
        self.0.change(&call, request).await
    }

    /// Cancel a reservation
    ///
    /// A hold is released free of charge. A guest or partner who cancels a confirmed reservation gets
    /// `refund_if_cancelled_now` back, until `cancellation.cancellable_until`. When the hotel cancels, with `hotel:manage`,
    /// everything is refunded unless it sets a `fee`; it can cancel until check-out. 409 `cancellation-closed` afterwards,
    /// `wrong-status` after check-in or a no-show. Cancelling again returns the same reservation. Staff who sign in as
    /// people need a recent sign-in if money is refunded.
    #[oai(path = "/reservations/:reservation_id/cancel", method = "post", operation_id = "cancelReservation")]
    async fn cancel(
        &self,
        #[oai(scope = "Cancel::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        cancellation: OptionalBody<ReservationCancel>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let ReservationCancel { fee: penalty, refund_at_day_end: refunds_at_day_end } = cancellation.0;
        self.0.change(&caller.call(), Cancel { reservation, expect, penalty, refunds_at_day_end }).await
    }

    /// Get the confirmation as PDF
    ///
    /// It contains the guest's secret link only for whoever has the guest's rights: the user who has booked, with the scope
    /// `reservations:write`, or a caller with the link's `key`. A partner does not get it.
    #[oai(
        path = "/reservations/:reservation_id/confirmation.pdf",
        method = "get",
        operation_id = "getConfirmation"
    )]
    async fn confirmation(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: Caller,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The key of the secret link in the guest's mail, for callers without an access token
        #[oai(validator(max_length = 64))]
        key: Parameter<Option<String>>,
    ) -> Result<edge::Pdf, ApiError> {
        let by_link = key.0.is_some();
        let reservation = self.find(&caller, reservation, key.0).await?;
        let link = if by_link {
            self.0.links.secret_link(reservation.link())
        } else {
            let link =
                documents::link_for(&self.0.client, &caller.call(), &self.0.links, reservation.id).await;
            link.map_err(|unavailable| ApiError::unavailable(unavailable.retry_after_secs))?
        };
        let call = self.0.service_call(&caller.call()).await?;
        let hotel = self.0.hotel(&call, reservation.hotel).await?;
        let rendered =
            documents::confirmation_pdf(&self.0.client, &call, &self.0.links, &reservation, &hotel, &link)
                .await;
        let bytes = rendered.map_err(|failure| {
            edge::api_error(failure, |_| {
                edge::Problem::new(&edge::problem_types::INTERNAL)
                    .detail("The template of the confirmation does not fit its data.")
            })
        })?;
        Ok(edge::Pdf { name: format!("{}.pdf", reservation.id), bytes })
    }

    /// Get the stay as a calendar file
    ///
    /// iCalendar (RFC 5545), for the guest's calendar.
    #[oai(
        path = "/reservations/:reservation_id/calendar.ics",
        method = "get",
        operation_id = "getReservationCalendar"
    )]
    async fn calendar(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: Caller,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The key of the secret link in the guest's mail, for callers without an access token
        #[oai(validator(max_length = 64))]
        key: Parameter<Option<String>>,
    ) -> Result<edge::Calendar, ApiError> {
        let reservation = self.find(&caller, reservation, key.0).await?;
        let call = self.0.service_call(&caller.call()).await?;
        let hotel = self.0.hotel(&call, reservation.hotel).await?;
        let text = ics::calendar_file(&self.0.links, &reservation, &hotel);
        Ok(edge::Calendar { name: format!("{}.ics", reservation.id), bytes: text.into_bytes() })
    }

    /// Mail the guest a new link
    ///
    /// Links and QR codes from earlier mails and documents stop working. The response does not contain the link. For the
    /// owner and staff, once the reservation was confirmed; at most once a minute.
    #[oai(
        path = "/reservations/:reservation_id/links",
        method = "post",
        operation_id = "sendReservationLink"
    )]
    async fn send_link(
        &self,
        #[oai(scope = "SendLink::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.0.change(&caller.call(), SendLink { reservation, expect }).await
    }

    /// Turn off the guest's links
    ///
    /// Links and QR codes from all earlier mails and documents stop working. The next mail to the guest contains a new
    /// link. For the owner and staff.
    #[oai(
        path = "/reservations/:reservation_id/links",
        method = "delete",
        operation_id = "revokeReservationLinks"
    )]
    async fn revoke_links(
        &self,
        #[oai(scope = "RevokeLinks::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), RevokeLinks { reservation, expect }).await?;
        Ok(NoContent)
    }
}

impl Api {
    async fn find(
        &self,
        caller: &Caller,
        reservation: ReservationId,
        key: Option<String>,
    ) -> Result<Reservation, ApiError> {
        match key {
            Some(tag) => self.0.call(&caller.call(), GetReservationByLink { reservation, tag }).await,
            None => self.0.call(&caller.call(), GetReservation { reservation }).await,
        }
    }

    /// The problem of a failed hold, with alternatives if the offer is not available any more.
    async fn hold_error(
        &self,
        call: &Call,
        quote: &Quote,
        failure: Failure<Refusal>,
        accepted: Option<&str>,
    ) -> ApiError {
        let expired = matches!(failure, Failure::Refused(Refusal::OfferExpired));
        let unavailable = matches!(
            failure,
            Failure::Refused(
                Refusal::SoldOut { .. }
                    | Refusal::StopSell { .. }
                    | Refusal::Restricted { .. }
                    | Refusal::Inactive
            )
        );
        let invites_enquiry = matches!(&failure, Failure::Refused(refusal) if refusal.invites_enquiry());
        let mut error = api_types::failed(failure);
        if invites_enquiry {
            error = crate::reservation::enquiries::with_enquiry_url(error, quote.hotel);
        }
        if !expired && !unavailable {
            return error;
        }
        let alternatives = self.0.alternatives(call, quote, accepted).await;
        let problem = edge::Problem::from(error);
        if unavailable {
            return problem.with("alternatives", &alternatives).into();
        }
        let is_same = |offer: &&super::response::OfferItem| {
            (offer.room_type_id.0, offer.rate_plan_id.0, offer.parts.is_none())
                == (quote.room_type, quote.rate_plan, quote.combined.is_empty())
        };
        match alternatives.iter().find(is_same) {
            Some(fresh) => problem.with("offer", &fresh.offer).with("fresh_offer", fresh).into(),
            None => problem.with("alternatives", &alternatives).into(),
        }
    }
}

fn is_guest_token(caller: &Caller) -> bool {
    caller.unverified_principal().is_some_and(|token| token.is_guest_token())
}

/// The hotel of a client that works for hotels rather than as a partner: its own list would be empty, or nearly so.
fn only_hotel(caller: &Caller) -> Result<Option<HotelId>, ApiError> {
    let is_of_hotels = |token: &protocol::Principal| {
        token.subject == token.client_id
            && !token.resources.is_empty()
            && !token.has_scope(scope::RESERVATIONS_WRITE.0)
    };
    let Some(token) = caller.unverified_principal().filter(|token| is_of_hotels(token)) else {
        return Ok(None);
    };
    match contracts::hotels_of(&token, scope::RESERVATIONS_READ.0)[..] {
        [hotel] => Ok(Some(hotel)),
        _ => Err(ApiError::invalid(
            "/hotel_id",
            "missing",
            "required, because the access token names several hotels",
        )),
    }
}
