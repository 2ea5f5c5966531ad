//! The bill to hand over.

use api_types::{id, scope};
use contracts::reservations::{GetCompany, GetReservation, Payer, Refusal};
use domain::ReservationId;
use edge::{ApiError, Pdf, SignedIn};
use poem_openapi::OpenApi;
use poem_openapi::param::Query as Parameter;
use reservations::Bill;

use crate::{Shared, Tag, problem};

pub(crate) struct Api(pub Shared);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Invoices")]
impl Api {
    /// Get the bill as PDF
    ///
    /// One payer's charges with gross prices, the payments and the balance so far, in the guest's language. It is marked as no tax
    /// document, takes no invoice number, and is also available while invoices are turned off. A hold has none.
    #[oai(path = "/reservations/:reservation_id/bill.pdf", method = "get", operation_id = "getBill")]
    async fn bill(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// `booker`, which is the default. For staff also the id of a stay, for its guest, or the id of a company
        #[oai(validator(min_length = 1, max_length = 64))]
        payer: Parameter<Option<String>>,
    ) -> Result<Pdf, ApiError> {
        let booking = self.0.call(&caller.call(), GetReservation { reservation }).await?;
        if !booking.was_confirmed() {
            return Err(problem(Refusal::WrongStatus { status: booking.status() }).into());
        }
        // The service has just verified the token.
        let is_staff = crate::is_staff(caller.unverified_principal().as_deref(), booking.hotel);
        let wanted = payer.0.unwrap_or_else(|| Payer::Booker.to_string());
        let name = |one: &Payer| match one.stay() {
            Some(stay) => domain::StayId::new(reservation, stay).to_string(),
            None => one.to_string(),
        };
        let named = booking.folio.balances().into_keys().find(|one| name(one) == wanted);
        let Some(payer) = named.filter(|one| is_staff || *one == Payer::Booker) else {
            return Err(ApiError::not_found("The folio has no such payer."));
        };
        let company = match payer.company() {
            Some(company) => Some(
                self.0.call(&caller.call(), GetCompany { hotel: booking.hotel, company }).await?.details.name,
            ),
            None => None,
        };
        let call = self.0.service_call(&caller.call()).await?;
        let hotel = self.0.hotel(&call, booking.hotel).await?;
        let bill = Bill { reservation: &booking, hotel: &hotel, payer, company };
        let bytes = bill.pdf(&self.0.client, &call, &self.0.links).await.map_err(crate::rendering_error)?;
        Ok(Pdf { name: bill.file_name(), bytes })
    }
}
