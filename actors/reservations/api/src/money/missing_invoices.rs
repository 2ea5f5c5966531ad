//! Revenue without an invoice.

use api_types::{Balance, Money, Payer, Schema, Scoped, id, scope};
use contracts::reservations::{self, GetReservation, InvoiceGap, ListMissingInvoices, Position};
use domain::{HotelId, ReservationId};
use edge::{ApiError, Cursor, Json, Limit, Page, SignedIn};
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Enum, Object, OpenApi};

use crate::reservation::response::ReservationResponse;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// The charges of a reservation that are on no valid invoice.
#[derive(Object, edge::WriteJson)]
struct UninvoicedCharges {
    /// The booker and the guests who have any. The charges of a company are invoiced on its account.
    payers: Vec<UninvoicedPayer>,
}

/// The charges of one payer that are on no valid invoice.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct UninvoicedPayer {
    /// The payer.
    payer: Schema<Payer>,
    /// Their sum.
    total: Balance,
    /// Whether the automatic invoice was withheld, because it would have been invalid.
    withheld: bool,
    /// The first detail that an invoice without a `buyer` would lack.
    missing_detail: Option<InvoiceDetail>,
    /// With `buyer_address`: the greatest total of a simplified invoice in the hotel's country.
    simplified_total_max: Option<Money>,
}

/// A detail that an invoice needs: the hotel's `vat_id`, the address of its buyer, or the hotel's `taxes` or `without_vat`.
#[derive(Clone, Copy, Enum)]
#[oai(rename_all = "snake_case")]
enum InvoiceDetail {
    HotelVatId,
    BuyerAddress,
    HotelTaxes,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Invoices")]
impl Api {
    /// List reservations without an invoice
    ///
    /// Reservations that are over, and whose guests have charges that are not invoiced automatically: imported ones, those that ended
    /// before the hotel was moved to this server, those of erased guests, and those whose invoice would have lacked the
    /// hotel's `vat_id` or a required address. The oldest come first. `getUninvoicedCharges` names the detail.
    /// Call `createInvoice` for each payer; after an erasure, without a `buyer`. The list is empty while invoices are turned off.
    #[oai(
        path = "/hotels/:hotel_id/uninvoiced-reservations",
        method = "get",
        operation_id = "listUninvoicedReservations"
    )]
    async fn uninvoiced_reservations(
        &self,
        #[oai(scope = "ListMissingInvoices::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        let list = self.0.cursors.list_for(&caller, &("listUninvoicedReservations", hotel));
        let after = list.decode::<Position>(cursor.0)?;
        let limit = limit.0.count();
        let page = self.0.call(&caller.call(), ListMissingInvoices { hotel, after, limit }).await?;
        Ok(Json(self.0.page(&caller.call(), &list, page).await))
    }

    /// Get the charges without an invoice
    ///
    /// For staff: each payer's sum, and the detail without which its invoice is withheld. Set the hotel's `vat_id`, or call
    /// `createInvoice` with a `buyer`.
    #[oai(
        path = "/reservations/:reservation_id/uninvoiced-charges",
        method = "get",
        operation_id = "getUninvoicedCharges"
    )]
    async fn uninvoiced_charges(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<Json<UninvoicedCharges>, ApiError> {
        let call = caller.call().masked();
        let booking = self.0.call(&call, GetReservation { reservation }).await?;
        // The service has just verified the token.
        let is_staff = crate::is_staff(caller.unverified_principal().as_deref(), booking.hotel);
        if !is_staff {
            return Err(crate::problem(reservations::Refusal::NotYourHotel).into());
        }
        let hotel = self.0.hotel(&call, booking.hotel).await?;
        let shown = |(payer, total): (reservations::Payer, i64)| {
            let gap = booking
                .gap_of_hotel(&hotel)
                .or_else(|| InvoiceGap::without_buyer(&hotel, total, booking.currency));
            let (missing_detail, simplified_total_max) = match gap {
                Some(InvoiceGap::TaxNumber) => (Some(InvoiceDetail::HotelVatId), None),
                Some(InvoiceGap::Address { limit }) => {
                    (Some(InvoiceDetail::BuyerAddress), Some(limit.into()))
                }
                Some(InvoiceGap::Taxes) => (Some(InvoiceDetail::HotelTaxes), None),
                None => (None, None),
            };
            UninvoicedPayer {
                payer: Payer::shown(reservation, payer),
                total: Balance::new(total, booking.currency),
                withheld: booking.withheld_invoice(payer).is_some(),
                missing_detail,
                simplified_total_max,
            }
        };
        let of_guests =
            booking.uninvoiced_totals().into_iter().filter(|(payer, _)| payer.company().is_none());
        Ok(Json(UninvoicedCharges { payers: of_guests.map(shown).collect() }))
    }
}
