//! Staff and tills post lines to a folio, and reverse them. Replies have the one line, because a till may not read the folio. Staff also
//! moves lines to other payers.

use api_types::{Payer, scope};
use contracts::reservations::{
    DiscountSize, InvalidField, MoveLines, NewLine, PostLine, PostedLine, Refusal, ReverseLine, Routing,
    SetRouting,
};
use domain::Percent;
use edge::{ApiError, Created, IfMatch, Json, OptionalJson, Problem, SignedIn, WithETag, problem_types};
use poem_openapi::param::{Header, Path};
use poem_openapi::{Object, OpenApi};

use crate::reservation::folio::{Folio, FolioLine};
use crate::reservation::operations::line;
use crate::reservation::stays;
use crate::{Shared, Tag, expected_version};

pub(crate) struct Api(pub Shared);

/// A line to post: a charge with `description`, `amount` and `tax_percent`; an extra with `extra_id`; a `discount` or a
/// `discount_percent`; or a waiver of tourist tax with `exempt_persons` and `reason`.
#[derive(Debug, Object)]
struct FolioLineCreate {
    /// The text on the folio and on receipts.
    #[oai(validator(min_length = 1, max_length = 100))]
    description: Option<String>,
    /// With its tax, in minor units. With `extra_id`, only for an article that is a `liability`, such as a tip.
    #[oai(validator(minimum(value = "1"), maximum(value = "1000000000000")))]
    amount: Option<i64>,
    /// The rate of the tax in `amount`; 0 for none. Otherwise it must be that of a VAT or sales tax in the hotel's `taxes`; one
    /// that is due on no night has `"applies_to": "other"`.
    #[oai(validator(minimum(value = "0"), maximum(value = "100")))]
    tax_percent: Option<f64>,
    /// One of the hotel's extras or articles, at its present price and with its tax.
    #[oai(validator(max_length = 40))]
    extra_id: Option<String>,
    /// How many of the extra; 1 by default.
    #[oai(validator(minimum(value = "1"), maximum(value = "1000")))]
    quantity: Option<u32>,
    /// An amount to take off `lines`, in minor units and at most their rest. It lowers them and their taxes in proportion, follows them
    /// to another payer, and lapses with them. If it was paid, the balance becomes negative until staff refunds it.
    #[oai(validator(minimum(value = "1"), maximum(value = "1000000000000")))]
    discount: Option<i64>,
    /// Instead of `discount`: a percentage of `lines` after earlier discounts.
    #[oai(validator(minimum(value = "0"), maximum(value = "100")))]
    discount_percent: Option<f64>,
    /// For a discount: the numbers of standing charges of one payer. By default one payer's nights with their percentage tourist taxes,
    /// or their fees if they have no nights. Among several payers that is the booker, unless `payer` names another.
    #[oai(validator(min_items = 1, max_items = 4000))]
    lines: Option<Vec<u32>>,
    /// So many guests of the stay owe no tourist tax, with those of earlier waivers. It covers the nights that the stay has now: post it
    /// again after an extension. Each payer of the taxes gets a `discount` line, and the response is the first.
    #[oai(validator(minimum(value = "1"), maximum(value = "1000")))]
    exempt_persons: Option<u32>,
    /// Why a discount is given, or the guests are exempt. Only staff reads it, and it is erased with the guest.
    #[oai(validator(min_length = 1, max_length = 200))]
    reason: Option<String>,
    /// Your own name for the line, such as the number of a check. If you have posted it to this folio before, nothing is posted, and
    /// the response is the first line: also after its reversal, and after the guest has left.
    #[oai(validator(min_length = 1, max_length = 100))]
    reference: Option<String>,
    /// The stay that it is for. By default the only one, or else the whole booking.
    #[oai(validator(min_length = 1, max_length = 5))]
    stay_id: Option<String>,
    /// By default that of the folio's `routing`. Naming one needs `billing:write`.
    payer: Option<Payer>,
}

/// Charges to move to another payer.
#[derive(Debug, Object)]
struct FolioLinesMove {
    /// Their numbers. A charge that has moved before can be named by any number that it has had.
    #[oai(validator(min_items = 1, max_items = 4000))]
    lines: Vec<u32>,
    /// The new payer.
    payer: Payer,
}

/// The payers of new charges. A `guest`, without `stay_id`, is the guest of each charge's stay.
#[derive(Debug, Object)]
struct FolioRoutingCreate {
    /// Nights with the taxes in their price, and compulsory charges. Fees and discounts go to the payer of the nights that they concern.
    room_charges: Payer,
    /// Chosen extras, incidentals, and taxes that are paid at the hotel.
    other_charges: Payer,
    /// Whether the charges that are on no valid invoice move to these payers too.
    #[oai(default)]
    move_lines: bool,
}

/// Why a line is reversed.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
struct FolioLineReverse {
    /// Only staff reads it, and it is erased with the guest.
    #[oai(validator(min_length = 1, max_length = 200))]
    reason: Option<String>,
}

impl FolioLineCreate {
    fn discount_size(&self) -> Result<Option<DiscountSize>, ApiError> {
        match (self.discount, self.discount_percent) {
            (None, None) => Ok(None),
            (Some(amount), None) => Ok(Some(DiscountSize::Amount { amount })),
            (None, Some(value)) if value <= 0.0 => {
                Err(ApiError::unprocessable("/discount_percent", "must be a percentage above 0"))
            }
            (None, Some(value)) => {
                Ok(Some(DiscountSize::Percent { percent: percent(value, "/discount_percent")? }))
            }
            (Some(_), Some(_)) => Err(ApiError::invalid("/discount_percent", "not together with `discount`")),
        }
    }

    fn into_contract(self) -> Result<NewLine, ApiError> {
        let missing = |pointer| ApiError::invalid(pointer, "required without `extra_id` and `discount`");
        let is_charge = self.description.is_some() || self.amount.is_some() || self.tax_percent.is_some();
        let discount = self.discount_size()?;
        let reason = line(self.reason, "/reason")?;
        if self.lines.is_some() && discount.is_none() {
            return Err(ApiError::invalid("/lines", "only with a discount"));
        }
        if let Some(persons) = self.exempt_persons {
            if is_charge || self.extra_id.is_some() || self.quantity.is_some() || discount.is_some() {
                return Err(ApiError::invalid(
                    "/exempt_persons",
                    "not together with a charge, an extra or a discount",
                ));
            }
            let reason =
                reason.ok_or_else(|| ApiError::invalid("/reason", "required with `exempt_persons`"))?;
            return Ok(NewLine::TaxWaiver { persons, reason });
        }
        if reason.is_some() && discount.is_none() {
            return Err(ApiError::invalid("/reason", "only with a discount or `exempt_persons`"));
        }
        let is_plain = self.description.is_none() && self.tax_percent.is_none() && self.quantity.is_none();
        if let (Some(article), Some(amount), true) =
            (&self.extra_id, self.amount, is_plain && discount.is_none())
        {
            return Ok(NewLine::Liability { article: api_types::id_in_body(article, "/extra_id")?, amount });
        }
        match (self.extra_id, self.quantity, discount) {
            (None, None, None) => Ok(NewLine::Charge {
                description: line(self.description, "/description")?
                    .ok_or_else(|| missing("/description"))?,
                amount: self.amount.ok_or_else(|| missing("/amount"))?,
                tax: percent(self.tax_percent.ok_or_else(|| missing("/tax_percent"))?, "/tax_percent")?,
            }),
            (Some(extra), quantity, None) if !is_charge => Ok(NewLine::Extra {
                extra: api_types::id_in_body(&extra, "/extra_id")?,
                quantity: quantity.unwrap_or(1),
            }),
            (None, None, Some(size)) if !is_charge => {
                Ok(NewLine::Discount { size, lines: self.lines.unwrap_or_default(), reason })
            }
            (extra, _, Some(_)) => {
                let members = [
                    ("/description", self.description.is_some()),
                    ("/amount", self.amount.is_some()),
                    ("/tax_percent", self.tax_percent.is_some()),
                    ("/extra_id", extra.is_some()),
                ];
                let other =
                    members.into_iter().find(|member| member.1).map_or("/quantity", |member| member.0);
                Err(ApiError::invalid(other, "not together with a discount"))
            }
            (Some(_), ..) => Err(ApiError::invalid(
                "/extra_id",
                "not together with `description` or `tax_percent`, nor with both `amount` and `quantity`",
            )),
            (None, ..) => Err(ApiError::invalid("/quantity", "only with `extra_id`")),
        }
    }
}

fn percent(value: f64, pointer: &str) -> Result<Percent, ApiError> {
    Percent::from_f64(value).ok_or_else(|| ApiError::invalid(pointer, "at most four decimals"))
}

/// A refusal, whose amount is the member at `pointer`.
pub(super) fn problem_at(pointer: &str, refusal: Refusal) -> Problem {
    if !matches!(refusal, Refusal::Invalid(InvalidField::Amount { .. })) {
        return crate::problem(refusal);
    }
    let field = api_types::refused_field(pointer, &refusal);
    Problem::new(&problem_types::UNPROCESSABLE).detail(field.detail.clone()).fields([field])
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// Post a line to a folio
    ///
    /// A charge or an extra becomes an `incidental`: it is due at the hotel, and is no part of the reservation's `total`. With
    /// `folio:write` alone, only guests who are checked in can be charged. With `desk:write`, so can one that is `confirmed` or
    /// `checked_out`. Any other gets 409 `wrong-status`. A discount or a waiver needs `refunds:write`. A `reference` that you have used with other
    /// content gets 409 `line-reference-taken`. `If-Match` and `ETag` have the version of the reservation.
    #[oai(
        path = "/reservations/:reservation_id/folio/lines",
        method = "post",
        operation_id = "createFolioLine"
    )]
    async fn post(
        &self,
        #[oai(scope = "scope::FOLIO_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
        new: Json<FolioLineCreate>,
    ) -> Result<Created<FolioLine>, ApiError> {
        let reservation = api_types::id_in_path(&reservation_id)?;
        let mut new = new.0;
        let reference = line(new.reference.take(), "/reference")?;
        let expect = expected_version(if_match.0.as_ref())?;
        let stay = new.stay_id.take().map(|id| stays::number(&id, "/stay_id")).transpose()?;
        let payer = new.payer.take().map(Payer::into_contract).transpose()?;
        let request = PostLine { reservation, stay, line: new.into_contract()?, reference, expect, payer };
        let pointer = match request.line {
            NewLine::Discount { size: DiscountSize::Amount { .. }, .. } => "/discount",
            NewLine::Discount { size: DiscountSize::Percent { .. }, .. } => "/discount_percent",
            _ => "/amount",
        };
        let refused = |refusal| problem_at(pointer, refusal);
        let reply = self.0.client.call(&caller.call(), request).await;
        let (version, posted) = versioned(reply.map_err(|failure| edge::api_error(failure, refused))?);
        Ok(Created::new(format!("/v1/reservations/{reservation}/folio"), version, posted))
    }

    /// Reverse a line of a folio
    ///
    /// Appends the opposite of an incidental, a discount, a waiver or a write-off, and returns the new line; other lines get 409
    /// `not-reversible`. Without `desk:write`, only your own lines can be reversed, and a write-off needs `refunds:write`.
    /// Repeating it changes nothing. `If-Match` and `ETag` have the version
    /// of the reservation.
    #[oai(
        path = "/reservations/:reservation_id/folio/lines/:line_number/reverse",
        method = "post",
        operation_id = "reverseFolioLine"
    )]
    async fn reverse(
        &self,
        #[oai(scope = "scope::FOLIO_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
        /// The `number` of the line
        line_number: Path<u32>,
        why: OptionalJson<FolioLineReverse>,
    ) -> Result<WithETag<FolioLine>, ApiError> {
        let reservation = api_types::id_in_path(&reservation_id)?;
        let expect = expected_version(if_match.0.as_ref())?;
        let reason = line(why.0.and_then(|why| why.reason), "/reason")?;
        let request = ReverseLine { reservation, line: line_number.0, reason, expect };
        let (version, reversal) = versioned(self.0.call(&caller.call(), request).await?);
        Ok(WithETag::new(version, reversal))
    }

    /// Move charges to another payer
    ///
    /// Each gets a reversal and a copy with `moved_from`. Payments, and charges on a valid invoice, cannot move. Discounts go with
    /// their charges. A payer who has paid
    /// for the charges is then owed that money: it is refunded only when staff refunds the payment. 409 `not-payable` while a payment
    /// is open. Repeating it changes nothing. `If-Match` and `ETag` have the version of the reservation.
    #[oai(
        path = "/reservations/:reservation_id/folio/move-lines",
        method = "post",
        operation_id = "moveFolioLines"
    )]
    async fn move_lines(
        &self,
        #[oai(scope = "scope::BILLING_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
        moved: Json<FolioLinesMove>,
    ) -> Result<WithETag<Folio>, ApiError> {
        let reservation = api_types::id_in_path(&reservation_id)?;
        let FolioLinesMove { lines, payer } = moved.0;
        let expect = expected_version(if_match.0.as_ref())?;
        let request = MoveLines { reservation, lines, payer: payer.into_contract()?, expect };
        let changed = self.0.call(&caller.call(), request).await?;
        Ok(WithETag::new(changed.version.into(), changed.into()))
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
        #[oai(scope = "scope::BILLING_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
        new: Json<FolioRoutingCreate>,
    ) -> Result<WithETag<Folio>, ApiError> {
        let reservation = api_types::id_in_path(&reservation_id)?;
        let new = new.0;
        let expect = expected_version(if_match.0.as_ref())?;
        let routing = Routing {
            rooms: new.room_charges.into_paid_by("/room_charges")?,
            others: new.other_charges.into_paid_by("/other_charges")?,
        };
        let request = SetRouting { reservation, routing, moves_lines: new.move_lines, expect };
        let changed = self.0.call(&caller.call(), request).await?;
        Ok(WithETag::new(changed.version.into(), changed.into()))
    }
}

/// The version of the reservation, and the line as the folio shows it.
pub(super) fn versioned(PostedLine { reservation, number }: PostedLine) -> (u64, FolioLine) {
    (reservation.version.into(), Folio::from(reservation).lines.swap_remove(number as usize - 1))
}
