//! Operations on companies, and on the company of a reservation.

use api_types::{Body, Schema, Scoped, Update, id, scope};
use contracts::reservations::{
    Company, CompanyDetails, CompanyPays, CreateCompany, GetCompany, ListCompanies, SetCompany, UpdateCompany,
};
use domain::{CompanyId, HotelId, ReservationId};
use edge::{
    ApiError, Created, Expected, Json, NoContent, OptionalLimit, Page, Paging, SignedIn, Unchecked, WithETag,
};
use input::Input;
use poem_openapi::OpenApi;
use poem_openapi::param::Query as Parameter;

use crate::reservation::response::ReservationResponse;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// A firm, travel agent or tour operator that a hotel has rates for, bills, or pays commission.
#[derive(Input)]
#[input(name = "Company")]
struct CompanyBody {
    /// `com_…`
    #[input(read_only)]
    id: CompanyId,
    /// The hotel.
    #[input(read_only)]
    hotel_id: HotelId,
    #[input(flatten)]
    details: CompanyDetails,
    /// When its details were last changed.
    #[input(domain::input::Instant, read_only)]
    updated_at: protocol::Timestamp,
}

/// The company of a reservation.
#[derive(Input)]
struct ReservationCompanyCreate {
    /// The company.
    company_id: CompanyId,
    /// The charges that go to its account; by default as for its other reservations.
    pays: Option<CompanyPays>,
}

fn body(company: Company) -> Schema<CompanyBody> {
    Schema(CompanyBody {
        id: company.id,
        hotel_id: company.hotel,
        details: company.details,
        updated_at: company.updated_at,
    })
}

fn with_etag(company: Company) -> WithETag<Schema<CompanyBody>> {
    WithETag::new(company.version.into(), body(company))
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Companies")]
impl Api {
    /// Add a company
    ///
    /// By default it pays the rooms of its reservations, within 30 days of an invoice, and gets no commission.
    #[oai(path = "/hotels/:hotel_id/companies", method = "post", operation_id = "createCompany")]
    async fn create(
        &self,
        #[oai(scope = "CreateCompany::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Body<CompanyBody>,
    ) -> Result<Created<Schema<CompanyBody>>, ApiError> {
        let details = new.0.details;
        let company = self.0.call(&caller.call(), CreateCompany { hotel, details }).await?;
        let location = format!("/v1/hotels/{}/companies/{}", company.hotel, company.id);
        Ok(Created::new(location, company.version.into(), body(company)))
    }

    /// List the companies
    ///
    /// By name, including those that are not active.
    #[oai(path = "/hotels/:hotel_id/companies", method = "get", operation_id = "listCompanies")]
    async fn list(
        &self,
        #[oai(scope = "scope::INVOICES_READ", scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// Only if changed at or after this instant
        updated_since: Parameter<Option<edge::Instant>>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<Schema<CompanyBody>>>, ApiError> {
        let mut companies = self.0.call(&caller.call(), ListCompanies { hotel }).await?;
        companies.retain(|company| updated_since.0.is_none_or(|since| company.updated_at >= since.into()));
        Ok(Json(paging.page(&self.0.cursors, limit.0, companies, |company| company.id)?.map(body)))
    }

    /// Get a company
    ///
    /// Its details and its terms. Its account is a resource of its own.
    #[oai(path = "/hotels/:hotel_id/companies/:company_id", method = "get", operation_id = "getCompany")]
    async fn get(
        &self,
        #[oai(scope = "scope::INVOICES_READ", scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
    ) -> Result<WithETag<Schema<CompanyBody>>, ApiError> {
        let request = GetCompany { hotel, company };
        self.0.call(&caller.call(), request).await.map(with_etag)
    }

    /// Change a company
    ///
    /// Its reservations keep their prices, payers and commission, and its invoices their address. A company cannot be deleted: set
    /// `active` to false.
    #[oai(path = "/hotels/:hotel_id/companies/:company_id", method = "patch", operation_id = "updateCompany")]
    async fn update(
        &self,
        #[oai(scope = "UpdateCompany::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
        change: Unchecked<Update<CompanyBody>, true>,
    ) -> Result<WithETag<Schema<CompanyBody>>, ApiError> {
        let call = caller.call();
        let stored = self.0.call(&call, GetCompany { hotel, company }).await?;
        let details = api_types::patched_part(stored.details, &change)?;
        let request = UpdateCompany { hotel, company, details, expect: expect.or(Some(stored.version)) };
        self.0.call(&call, request).await.map(with_etag)
    }

    /// Set the company of a reservation
    ///
    /// For a reservation that was confirmed. Its prices stay. Its charges that are on no invoice move to the company's account or back,
    /// as `pays` states, and so do later ones. Nothing is refunded. A new company brings its present commission. 409 if it would
    /// replace a company that has a valid invoice for the reservation.
    #[oai(
        path = "/reservations/:reservation_id/company",
        method = "put",
        operation_id = "setReservationCompany"
    )]
    async fn set(
        &self,
        #[oai(scope = "SetCompany::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<ReservationCompanyCreate>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let ReservationCompanyCreate { company_id, pays } = new.0;
        let request = SetCompany { reservation, company: Some(company_id), pays, expect };
        self.0.change(&caller.call(), request).await
    }

    /// Remove the company of a reservation
    ///
    /// The company's charges that are on no invoice move to the booker. Repeating it changes nothing. 409 if the company has a valid
    /// invoice for the reservation: cancel that first, or set `pays` to `nothing`.
    #[oai(
        path = "/reservations/:reservation_id/company",
        method = "delete",
        operation_id = "removeReservationCompany"
    )]
    async fn remove(
        &self,
        #[oai(scope = "SetCompany::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), SetCompany { reservation, company: None, pays: None, expect }).await?;
        Ok(NoContent)
    }
}
