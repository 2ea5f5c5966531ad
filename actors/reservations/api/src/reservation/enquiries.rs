//! Enquiries: a guest who cannot book asks for rooms, and staff answers.

use api_types::{Body, Id, Members, Scoped, id, scope};
use contracts::reservations::{
    self as contract, DismissEnquiries, ENQUIRIES_MAX, EnquiryDetails, GetEnquiry, ListEnquiries,
    SendEnquiry, SentEnquiry,
};
use domain::{EnquiryId, HotelId};
use edge::{
    ApiError, ClientAddress, CreatedUnversioned, Cursor, Json, Limit, NoContent, Page, Problem, SignedIn,
};
use input::{Input, List};
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};

use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// A guest's request for rooms. It reserves nothing, and its email address is not proven.
#[derive(Clone, Object, edge::WriteJson)]
struct Enquiry {
    /// `enq_…`
    id: Id<EnquiryId>,
    /// The hotel.
    hotel_id: Id<HotelId>,
    #[oai(flatten)]
    details: Members<EnquiryDetails>,
    /// When it was sent.
    created_at: edge::Instant,
    /// When it is deleted without an answer: after 14 days, or at the end of its day of arrival.
    expires_at: edge::Instant,
}

impl From<contract::Enquiry> for Enquiry {
    fn from(enquiry: contract::Enquiry) -> Self {
        Self {
            id: Id(enquiry.id),
            hotel_id: Id(enquiry.hotel),
            details: enquiry.details.into(),
            created_at: enquiry.created_at.into(),
            expires_at: enquiry.expires_at.into(),
        }
    }
}

/// The enquiries to dismiss.
#[derive(Input)]
struct EnquiryDismiss {
    /// Those that are gone already are ignored.
    #[input(List<EnquiryId, 1, ENQUIRIES_MAX>)]
    enquiry_ids: Vec<EnquiryId>,
}

/// The problem of a refused booking, with the address to which the guest can send an enquiry instead.
pub(crate) fn with_enquiry_url(error: ApiError, hotel: HotelId) -> ApiError {
    Problem::from(error).with("enquiry_url", &format!("/v1/hotels/{hotel}/enquiries")).into()
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Reservations")]
impl Api {
    /// Send an enquiry
    ///
    /// Asks the hotel for rooms that cannot be booked: because of a limit of unpaid bookings, or because they are sold out. It holds no
    /// rooms, and the guest gets no mail until staff makes an offer. Only staff can read it afterwards. 409 `too-many-enquiries` while
    /// the hotel has 10 from the IP address, 20 from the partner, 5 of those with this mailbox, or 20 from the network and no
    /// address there has two more than this one.
    #[oai(path = "/hotels/:hotel_id/enquiries", method = "post", operation_id = "createEnquiry")]
    async fn create(
        &self,
        #[oai(scope = "scope::RESERVATIONS_WRITE")] caller: SignedIn,
        request: &poem::Request,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Body<EnquiryDetails>,
    ) -> Result<CreatedUnversioned<Enquiry>, ApiError> {
        let details = new.0;
        let address = self.0.visitor_limits.hashed(ClientAddress::of(request));
        let send = SendEnquiry { hotel, details: details.clone(), address };
        let SentEnquiry { id, created_at, expires_at } = self.0.call(&caller.call(), send).await?;
        let value = contract::Enquiry { id, hotel, details, created_at, expires_at }.into();
        Ok(CreatedUnversioned { location: format!("/v1/hotels/{hotel}/enquiries/{id}"), value })
    }

    /// List the enquiries
    ///
    /// For staff: those that wait for an answer, the oldest first. Answer one with `POST /v1/hotels/{hotel_id}/reservations`, its
    /// `enquiry_id` and `option_until`. A hotel keeps 200; beyond that, the network with the most loses its oldest.
    #[oai(path = "/hotels/:hotel_id/enquiries", method = "get", operation_id = "listEnquiries")]
    async fn list(
        &self,
        #[oai(scope = "ListEnquiries::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<Enquiry>>, ApiError> {
        let list = self.0.cursors.list_for(&caller, &("listEnquiries", hotel));
        let after: Option<EnquiryId> = list.decode(cursor.0)?;
        let request = ListEnquiries { hotel, after, limit: limit.0.with_next() };
        let enquiries = self.0.call(&caller.call(), request).await?;
        Ok(Json(list.page(enquiries, limit.0, |enquiry| enquiry.id).map(Enquiry::from)))
    }

    /// Get an enquiry
    ///
    /// For staff. 404 once it is answered, dismissed or expired.
    #[oai(path = "/hotels/:hotel_id/enquiries/:enquiry_id", method = "get", operation_id = "getEnquiry")]
    async fn enquiry(
        &self,
        #[oai(scope = "GetEnquiry::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "enquiry_id")] id::Path(enquiry): id::Path<EnquiryId>,
    ) -> Result<Json<Enquiry>, ApiError> {
        let request = GetEnquiry { hotel, enquiry };
        Ok(Json(self.0.call(&caller.call(), request).await?.into()))
    }

    /// Dismiss enquiries
    ///
    /// For staff. Deletes them, and sends their guests no mail.
    #[oai(path = "/hotels/:hotel_id/enquiries/dismiss", method = "post", operation_id = "dismissEnquiries")]
    async fn dismiss(
        &self,
        #[oai(scope = "DismissEnquiries::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        chosen: Body<EnquiryDismiss>,
    ) -> Result<NoContent, ApiError> {
        let enquiries = chosen.0.enquiry_ids;
        self.0.call(&caller.call(), DismissEnquiries { hotel, enquiries }).await?;
        Ok(NoContent)
    }
}
