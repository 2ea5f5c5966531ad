//! Staff and tills post lines to a folio, and reverse them. Replies have the one line, because a till may not read the folio.

use api_types::{Body, OptionalBody, Payer, Scoped, id, scope};
use contracts::reservations::{
    ChargeInput, DiscountInput, GetFolioLine, InvalidField, LINE_REFERENCE_CHARS_MAX, LineNumbers,
    ListedItemInput, NewLine, PostLine, PostedLine, ReasonInput, Refusal, ReverseLine, TaxWaiverInput,
};
use domain::{ReservationId, StayId};
use edge::{ApiError, Created, Expected, Json, Problem, SignedIn, WithETag, problem_types};
use input::{Faults, Input, Text};
use poem_openapi::OpenApi;
use poem_openapi::param::Path;

use crate::reservation::folio::FolioLine;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// The members of every posting.
#[derive(Input)]
struct Placement {
    /// Your own name for the line, such as the number of a check. If you have posted it to this folio before, nothing is posted, and
    /// the response is the first line: also after its reversal, and after the guest has left.
    #[input(Option<Text<1, LINE_REFERENCE_CHARS_MAX>>)]
    reference: Option<String>,
    /// The stay that it is for. By default the only one, or else the whole booking.
    stay_id: Option<StayId>,
    /// By default that of the folio's `routing`; for a discount, that of its lines. Naming one needs `billing:write`.
    payer: Option<Payer>,
}

/// A charge that is not on the price list.
#[derive(Input)]
struct FolioLineCreate {
    #[input(flatten)]
    charge: ChargeInput,
    #[input(flatten)]
    placement: Placement,
}

/// An extra or an article to post.
#[derive(Input)]
#[input(check = Self::check_amount)]
struct FolioExtraCreate {
    #[input(flatten)]
    item: ListedItemInput,
    #[input(flatten)]
    placement: Placement,
}

/// A discount of an `amount` or a `percent`.
#[derive(Input)]
struct FolioDiscountCreate {
    #[input(flatten)]
    discount: DiscountInput,
    /// Standing charges of one payer. By default one payer's nights with their percentage tourist taxes, or their fees if they have no
    /// nights. Among several payers that is the booker, unless `payer` names another.
    #[input(Option<LineNumbers>)]
    line_numbers: Option<Vec<u32>>,
    #[input(flatten)]
    placement: Placement,
}

/// An exemption from tourist tax.
#[derive(Input)]
struct FolioTaxWaiverCreate {
    #[input(flatten)]
    waiver: TaxWaiverInput,
    #[input(flatten)]
    placement: Placement,
}

impl FolioExtraCreate {
    fn check_amount(&self, faults: &mut Faults) {
        faults.forbid_with(("quantity", self.item.quantity > 1), ("amount", self.item.amount.is_some()));
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// Post a charge to a folio
    ///
    /// It becomes an `incidental`: it is due at the hotel, and is no part of the reservation's `total`. With `folio:write` alone, only
    /// guests who are checked in can be charged. With `desk:write`, so can one that is `confirmed` or `checked_out`. Any other gets 409
    /// `wrong-status`. A `reference` that you have used with other content gets 409 `line-reference-taken`. `If-Match` and `ETag` have
    /// the version of the reservation.
    #[oai(
        path = "/reservations/:reservation_id/folio/lines",
        method = "post",
        operation_id = "createFolioLine"
    )]
    async fn charge(
        &self,
        #[oai(scope = "scope::FOLIO_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<FolioLineCreate>,
    ) -> Result<Created<FolioLine>, ApiError> {
        let request = new.0.placement.request(reservation, expect, new.0.charge.into())?;
        self.post(&caller, request, "/amount").await
    }

    /// Post an extra or an article to a folio
    ///
    /// As `createFolioLine`, with the name, the price and the tax from the hotel's price list.
    #[oai(
        path = "/reservations/:reservation_id/folio/extras",
        method = "post",
        operation_id = "createFolioExtra"
    )]
    async fn extra(
        &self,
        #[oai(scope = "scope::FOLIO_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<FolioExtraCreate>,
    ) -> Result<Created<FolioLine>, ApiError> {
        let request = new.0.placement.request(reservation, expect, new.0.item.into())?;
        self.post(&caller, request, "/amount").await
    }

    /// Give a discount
    ///
    /// It lowers its lines and their taxes in proportion, follows them to another payer, and lapses with them. If they were paid, the
    /// balance becomes negative until staff refunds it. `If-Match` and `ETag` have the version of the reservation.
    #[oai(
        path = "/reservations/:reservation_id/folio/discounts",
        method = "post",
        operation_id = "createFolioDiscount"
    )]
    async fn discount(
        &self,
        #[oai(scope = "scope::REFUNDS_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<FolioDiscountCreate>,
    ) -> Result<Created<FolioLine>, ApiError> {
        let FolioDiscountCreate { discount, line_numbers, placement } = new.0;
        let pointer = if discount.percent.is_some() { "/percent" } else { "/amount" };
        let line = discount.on(line_numbers.unwrap_or_default());
        self.post(&caller, placement.request(reservation, expect, line)?, pointer).await
    }

    /// Waive tourist tax
    ///
    /// It covers the nights that the stay has now: post it again after an extension. Each payer of the taxes gets a `discount` line, and
    /// the response is the first. `If-Match` and `ETag` have the version of the reservation.
    #[oai(
        path = "/reservations/:reservation_id/folio/tax-waivers",
        method = "post",
        operation_id = "createFolioTaxWaiver"
    )]
    async fn waive_tax(
        &self,
        #[oai(scope = "scope::REFUNDS_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<FolioTaxWaiverCreate>,
    ) -> Result<Created<FolioLine>, ApiError> {
        let request = new.0.placement.request(reservation, expect, new.0.waiver.into())?;
        self.post(&caller, request, "/exempt_persons").await
    }

    /// Get a line of a folio
    ///
    /// Without `reservations:read`, only your own lines are found.
    #[oai(
        path = "/reservations/:reservation_id/folio/lines/:line_number",
        method = "get",
        operation_id = "getFolioLine"
    )]
    async fn get(
        &self,
        #[oai(scope = "GetFolioLine::SCOPE")] caller: SignedIn,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The line
        line_number: Path<u32>,
    ) -> Result<Json<FolioLine>, ApiError> {
        let listed = self.0.call(&caller.call(), GetFolioLine { reservation, line: line_number.0 }).await?;
        let reason = listed.line.reason.clone();
        Ok(Json(FolioLine { reason, ..listed.into() }))
    }

    /// Reverse a line of a folio
    ///
    /// Appends the opposite of an incidental, a discount, a waiver or a write-off, and returns the new line; other lines get 409
    /// `not-reversible`. Without `desk:write`, only your own lines can be reversed, and a write-off needs `refunds:write`.
    /// Repeating it changes nothing. `If-Match` and `ETag` have the version of the reservation.
    #[oai(
        path = "/reservations/:reservation_id/folio/lines/:line_number/reverse",
        method = "post",
        operation_id = "reverseFolioLine"
    )]
    async fn reverse(
        &self,
        #[oai(scope = "ReverseLine::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// The line
        line_number: Path<u32>,
        why: OptionalBody<ReasonInput>,
    ) -> Result<WithETag<FolioLine>, ApiError> {
        let request = ReverseLine { reservation, line: line_number.0, reason: why.0.reason, expect };
        let Created { etag, value, .. } = created(self.0.call(&caller.call(), request).await?);
        Ok(WithETag { etag, value })
    }
}

impl Api {
    /// `pointer` is the member that decides the amount.
    async fn post(
        &self,
        caller: &SignedIn,
        request: PostLine,
        pointer: &str,
    ) -> Result<Created<FolioLine>, ApiError> {
        let reply = self.0.client.call(&caller.call(), request).await;
        reply.map(created).map_err(|failure| edge::api_error(failure, |refusal| problem_at(pointer, refusal)))
    }
}

impl Placement {
    fn request(
        self,
        reservation: ReservationId,
        expect: Option<u32>,
        line: NewLine,
    ) -> Result<PostLine, ApiError> {
        let stay = self.stay_id.map(|id| api_types::stay_in_body(reservation, id, "/stay_id")).transpose()?;
        let payer = self.payer.map(|payer| payer.into_contract(reservation)).transpose()?;
        Ok(PostLine { reservation, line, stay, reference: self.reference, expect, payer })
    }
}

/// A refusal, whose amount is the member at `pointer`.
pub(super) fn problem_at(pointer: &str, refusal: Refusal) -> Problem {
    if !matches!(refusal, Refusal::Invalid(InvalidField::Amount { .. })) {
        return crate::problem(refusal);
    }
    let field = api_types::refused_field(pointer, &refusal);
    Problem::new(&problem_types::UNPROCESSABLE).detail(field.detail.clone()).fields([field])
}

/// The line as the folio shows it, with the version of the reservation.
pub(super) fn created(PostedLine { reservation, number }: PostedLine) -> Created<FolioLine> {
    let location = format!("/v1/reservations/{}/folio/lines/{number}", reservation.id);
    let line = FolioLine::of(&reservation, number, true);
    let WithETag { etag, value } = WithETag::new(reservation.version.into(), line);
    Created { location, etag, value }
}
