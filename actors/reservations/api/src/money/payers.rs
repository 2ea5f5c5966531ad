//! Staff decides who pays the charges of a folio.

use api_types::{Body, Payer, RoutingPayer, Scoped, id};
use contracts::reservations::{LineNumbers, MoveLines, Routing, SetRouting};
use domain::ReservationId;
use edge::{ApiError, Expected, SignedIn, WithETag};
use input::Input;
use poem_openapi::OpenApi;

use crate::reservation::folio::Folio;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// Charges to move to another payer.
#[derive(Input)]
struct FolioLinesMove {
    /// A charge that has moved before can be named by any number that it has had.
    #[input(LineNumbers)]
    line_numbers: Vec<u32>,
    /// The new payer.
    payer: Payer,
}

/// The payers of new charges.
#[derive(Input)]
struct FolioRoutingCreate {
    /// Nights with the taxes in their price, and compulsory charges. Fees and discounts go to the payer of the nights that they concern.
    room_charges: RoutingPayer,
    /// Chosen extras, incidentals, and taxes that are paid at the hotel.
    other_charges: RoutingPayer,
    /// Whether the charges that are on no valid invoice move to these payers too.
    #[input(default)]
    move_lines: bool,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// Move charges to another payer
    ///
    /// Each gets a reversal and a copy with `moved_from_line_number`. Payments, and charges on a valid invoice, cannot move. Discounts go
    /// with their charges. A payer who has paid for the charges is then owed that money: it is refunded only when staff refunds the
    /// payment. 409 `not-payable` while a payment is open. Repeating it changes nothing. `If-Match` and `ETag` have the version of the
    /// reservation.
    #[oai(
        path = "/reservations/:reservation_id/folio/move-lines",
        method = "post",
        operation_id = "moveFolioLines"
    )]
    async fn move_lines(
        &self,
        #[oai(scope = "MoveLines::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        moved: Body<FolioLinesMove>,
    ) -> Result<WithETag<Folio>, ApiError> {
        let payer = moved.0.payer.into_contract(reservation)?;
        let request = MoveLines { reservation, lines: moved.0.line_numbers, payer, expect };
        self.0.call(&caller.call(), request).await.map(Folio::with_etag)
    }

    /// Set the payers of new charges
    ///
    /// For example, the booker pays the rooms, and each guest their own minibar. With `move_lines`, the charges so far are moved as by
    /// `moveFolioLines`. `If-Match` and `ETag` have the version of the reservation.
    #[oai(
        path = "/reservations/:reservation_id/folio/routing",
        method = "put",
        operation_id = "setFolioRouting"
    )]
    async fn set_routing(
        &self,
        #[oai(scope = "SetRouting::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<FolioRoutingCreate>,
    ) -> Result<WithETag<Folio>, ApiError> {
        let FolioRoutingCreate { room_charges, other_charges, move_lines } = new.0;
        let routing = Routing { rooms: room_charges.into(), others: other_charges.into() };
        let request = SetRouting { reservation, routing, moves_lines: move_lines, expect };
        self.0.call(&caller.call(), request).await.map(Folio::with_etag)
    }
}
