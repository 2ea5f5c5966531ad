//! Staff posts lines to a folio, and reverses them.

use api_types::scope;
use contracts::reservations::{NewLine, PostLine, ReverseLine};
use domain::Percent;
use edge::{ApiError, Created, Json, SignedIn, WithETag};
use poem_openapi::param::Path;
use poem_openapi::{Object, OpenApi};

use crate::rest::reservation::folio::Folio;
use crate::rest::reservation::operations::line;
use crate::rest::{Shared, Tag};

pub(in crate::rest) struct Api(pub Shared);

/// A line to post: a charge with `description`, `amount` and `tax_percent`; an extra with `extra_id`; or a `discount`.
#[derive(Debug, Object)]
struct FolioLineCreate {
    /// The text on the folio and on receipts.
    #[oai(validator(min_length = 1, max_length = 100))]
    description: Option<String>,
    /// With its tax, in minor units.
    #[oai(validator(minimum(value = "1"), maximum(value = "1000000000000")))]
    amount: Option<i64>,
    /// The rate of the tax in `amount`; 0 for none.
    #[oai(validator(minimum(value = "0"), maximum(value = "100")))]
    tax_percent: Option<f64>,
    /// One of the property's extras, at its present price and with its tax.
    #[oai(validator(max_length = 40))]
    extra_id: Option<String>,
    /// How many of the extra; 1 by default.
    #[oai(validator(minimum(value = "1"), maximum(value = "1000")))]
    quantity: Option<u32>,
    /// An amount to take off the stay, in minor units. It lowers the taxes in proportion. If it was paid, the balance becomes
    /// negative until staff refunds it.
    #[oai(validator(minimum(value = "1"), maximum(value = "1000000000000")))]
    discount: Option<i64>,
}

impl FolioLineCreate {
    fn into_contract(self) -> Result<NewLine, ApiError> {
        let missing = |pointer| ApiError::invalid(pointer, "required without `extra_id` and `discount`");
        let is_charge = self.description.is_some() || self.amount.is_some() || self.tax_percent.is_some();
        match (self.extra_id, self.quantity, self.discount) {
            (None, None, None) => Ok(NewLine::Charge {
                description: line(self.description, "/description")?
                    .ok_or_else(|| missing("/description"))?,
                amount: self.amount.ok_or_else(|| missing("/amount"))?,
                tax: Percent::from_f64(self.tax_percent.ok_or_else(|| missing("/tax_percent"))?)
                    .ok_or_else(|| ApiError::invalid("/tax_percent", "at most four decimals"))?,
            }),
            (Some(extra), quantity, None) if !is_charge => Ok(NewLine::Extra {
                extra: api_types::id_in_body(&extra, "/extra_id")?,
                quantity: quantity.unwrap_or(1),
            }),
            (None, None, Some(amount)) if !is_charge => Ok(NewLine::Discount { amount }),
            (_, _, Some(_)) => Err(ApiError::invalid("/discount", "not together with other members")),
            (Some(_), ..) => Err(ApiError::invalid(
                "/extra_id",
                "not together with `description`, `amount` or `tax_percent`",
            )),
            (None, ..) => Err(ApiError::invalid("/quantity", "only with `extra_id`")),
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Properties")]
impl Api {
    /// Post a line to a folio
    ///
    /// A charge or an extra becomes an `incidental`: it is due at the hotel, and is no part of the reservation's `total`. The response
    /// is the folio, whose last line is the new one.
    #[oai(
        path = "/reservations/:reservation_id/folio/lines",
        method = "post",
        operation_id = "createFolioLine"
    )]
    async fn post(
        &self,
        #[oai(scope = "scope::FOLIO_WRITE")] caller: SignedIn,
        /// The reservation
        reservation_id: Path<String>,
        new: Json<FolioLineCreate>,
    ) -> Result<Created<Folio>, ApiError> {
        let reservation = api_types::id_in_path(&reservation_id)?;
        let call = caller.call();
        let found = self.0.call(&call, PostLine { reservation, line: new.0.into_contract()? }).await?;
        Ok(Created::new(format!("/v1/reservations/{reservation}/folio"), found.version.into(), found.into()))
    }

    /// Reverse a line of a folio
    ///
    /// Appends the opposite of a line that staff has posted; other lines get 409 `not-reversible`. Repeating it changes nothing.
    #[oai(
        path = "/reservations/:reservation_id/folio/lines/:line_number/reverse",
        method = "post",
        operation_id = "reverseFolioLine"
    )]
    async fn reverse(
        &self,
        #[oai(scope = "scope::FOLIO_WRITE")] caller: SignedIn,
        /// The reservation
        reservation_id: Path<String>,
        /// The `number` of the line
        line_number: Path<u32>,
    ) -> Result<WithETag<Folio>, ApiError> {
        let reservation = api_types::id_in_path(&reservation_id)?;
        let found = self.0.call(&caller.call(), ReverseLine { reservation, line: line_number.0 }).await?;
        Ok(WithETag::new(found.version.into(), found.into()))
    }
}
