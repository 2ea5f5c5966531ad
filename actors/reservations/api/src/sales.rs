//! Operations on sales without a booking.

use api_types::{Body, Id, Money, PaymentMethodCode, Schema, Scoped, date, id};
use contracts::reservations::{
    self as contract, GetSale, ListChangedSales, ListSales, NewSaleLine, RecordSale, ReverseSale,
    SALE_LINES_MAX, SaleReverse,
};
use domain::{ExtraId, HotelId, Liability};
use edge::{ApiError, CreatedUnversioned, Cursor, Json, Limit, Page, SignedIn};
use input::{Code, Faults, Input, List};
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::{Object, OpenApi};

use crate::reservation::folio::FolioTax;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// A sale without a booking, with its payment.
#[derive(Input)]
struct SaleCreate {
    /// The items that are sold.
    #[input(List<SaleLineCreate, 1, SALE_LINES_MAX>)]
    lines: Vec<SaleLineCreate>,
    /// `cash`, `card_terminal`, `bank_transfer`, or the `id` of one of the hotel's `payment_methods`.
    payment_method: PaymentMethodCode,
}

/// An article or an extra with `extra_id`, or else a line with `description`, `unit_amount` and `tax_percent`.
#[derive(Input)]
#[input(check = Self::check_kind)]
struct SaleLineCreate {
    #[input(flatten)]
    line: NewSaleLine,
}

/// A sale without a booking. It was charged and paid in one step.
#[derive(Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct Sale {
    /// From 1, without gaps.
    sale_number: u32,
    /// When it was made.
    created_at: edge::Instant,
    /// When it was made, or reversed.
    updated_at: edge::Instant,
    /// The business date.
    date: edge::Date,
    /// The items that were sold.
    lines: Vec<SaleLine>,
    /// The taxes in its lines, by rate.
    taxes: Vec<FolioTax>,
    /// The sum of its lines.
    total: Money,
    /// The money that was taken. It differs from `total` if cash was rounded.
    paid: Money,
    /// The code of its payment method.
    payment_method: PaymentMethodCode,
    /// The user or client that has made it.
    by: String,
    /// Whether the server's bank was one for tests.
    test: bool,
    /// Present once it is reversed.
    reversal: Option<SaleReversal>,
}

/// A line of a sale.
#[derive(Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct SaleLine {
    /// The text on the receipt.
    description: String,
    /// The article or extra, if it is from the price list.
    extra_id: Option<Id<ExtraId>>,
    /// Of a gift voucher or a tip, which is no revenue.
    liability: Option<Schema<Liability>>,
    /// How many.
    quantity: u32,
    /// The price of all of them with their tax, in minor units.
    amount: i64,
    /// The taxes in `amount`.
    taxes: Vec<FolioTax>,
}

/// The reversal of a sale and its payment.
#[derive(Clone, Object, edge::WriteJson)]
struct SaleReversal {
    /// When it was made.
    created_at: edge::Instant,
    /// The business date.
    date: edge::Date,
    /// The user or client that has made it.
    by: String,
    /// The text that staff has given.
    reason: String,
}

impl SaleLineCreate {
    fn check_kind(&self, faults: &mut Faults) {
        let NewSaleLine { extra, description, unit_amount, tax, .. } = &self.line;
        faults.require_one_of(&[("extra_id", extra.is_some()), ("description", description.is_some())]);
        faults.forbid_with(("tax_percent", tax.is_some()), ("extra_id", extra.is_some()));
        if extra.is_none() && description.is_some() {
            faults.require("unit_amount", unit_amount.is_some(), Code::new("missing"));
            faults.require("tax_percent", tax.is_some(), Code::new("missing"));
        }
    }
}

impl From<contract::Sale> for Sale {
    fn from(sale: contract::Sale) -> Self {
        let updated_at = sale.updated_at().into();
        let line = |line: contract::SaleLine| SaleLine {
            description: line.name,
            extra_id: line.extra.map(Id),
            liability: line.liability.map(Schema),
            quantity: line.quantity,
            amount: line.amount,
            taxes: line.tax.into_iter().map(FolioTax::from).collect(),
        };
        let reversal = |reversal: contract::SaleReversal| SaleReversal {
            created_at: reversal.at.into(),
            date: date(reversal.date),
            by: reversal.by,
            reason: reversal.reason,
        };
        Self {
            sale_number: sale.number,
            updated_at,
            created_at: sale.at.into(),
            date: date(sale.date),
            taxes: sale.taxes().into_iter().map(FolioTax::from).collect(),
            total: Money::new(sale.total(), sale.currency),
            paid: Money::new(sale.paid(), sale.currency),
            lines: sale.lines.into_iter().map(line).collect(),
            payment_method: Some(sale.method).into(),
            by: sale.by,
            test: sale.is_test,
            reversal: sale.reversal.map(reversal),
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::CashBook")]
impl Api {
    /// List the sales without a booking
    ///
    /// The latest first, including those that were reversed.
    #[oai(path = "/hotels/:hotel_id/sales", method = "get", operation_id = "listSales")]
    async fn list(
        &self,
        #[oai(scope = "ListSales::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// Only if made or reversed at or after this instant, in the order of the changes
        updated_since: Parameter<Option<edge::Instant>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<Sale>>, ApiError> {
        if let Some(edge::Instant(since)) = updated_since.0 {
            let list = self.0.cursors.list_for(&caller, &("listSales by change", hotel, since));
            let after = list.decode(cursor.0)?.unwrap_or((since, 0));
            let request = ListChangedSales { hotel, after, limit: limit.0.with_next() };
            let sales = self.0.call(&caller.call(), request).await?;
            let page = list.page(sales, limit.0, |sale| (sale.updated_at(), sale.number));
            return Ok(Json(page.map(Sale::from)));
        }
        let list = self.0.cursors.list_for(&caller, &("listSales", hotel));
        let before: Option<u32> = list.decode(cursor.0)?;
        let request = ListSales { hotel, before, limit: limit.0.with_next() };
        let sales = self.0.call(&caller.call(), request).await?;
        Ok(Json(list.page(sales, limit.0, |sale| sale.number).map(Sale::from)))
    }

    /// Record a sale without a booking
    ///
    /// It is charged and paid in one step, and counts on the present business day. Cash is rounded to the hotel's `cash_step_amount`, and
    /// goes into the cash book. Send an `Idempotency-Key`, so that a retry makes no second sale.
    #[oai(path = "/hotels/:hotel_id/sales", method = "post", operation_id = "createSale")]
    async fn create(
        &self,
        #[oai(scope = "RecordSale::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Body<SaleCreate>,
    ) -> Result<CreatedUnversioned<Sale>, ApiError> {
        let SaleCreate { lines, payment_method } = new.0;
        let lines = lines.into_iter().map(|one| one.line).collect();
        let method = payment_method.of(&self.0.hotel(&caller.call(), hotel).await?, "/payment_method")?;
        let sale = self.0.call(&caller.call(), RecordSale { hotel, lines, method }).await?;
        let location = format!("/v1/hotels/{hotel}/sales/{}", sale.number);
        Ok(CreatedUnversioned { location, value: sale.into() })
    }

    /// Get a sale without a booking
    ///
    /// With its lines and taxes, from which a till can print a receipt.
    #[oai(path = "/hotels/:hotel_id/sales/:sale_number", method = "get", operation_id = "getSale")]
    async fn sale(
        &self,
        #[oai(scope = "GetSale::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The number of the sale
        sale_number: Path<u32>,
    ) -> Result<Json<Sale>, ApiError> {
        let request = GetSale { hotel, number: sale_number.0 };
        Ok(Json(self.0.call(&caller.call(), request).await?.into()))
    }

    /// Reverse a sale without a booking
    ///
    /// Takes back all its lines and its payment on the present business day. Staff returns any money by hand. Repeating it changes
    /// nothing.
    #[oai(
        path = "/hotels/:hotel_id/sales/:sale_number/reverse",
        method = "post",
        operation_id = "reverseSale"
    )]
    async fn reverse(
        &self,
        #[oai(scope = "ReverseSale::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The number of the sale
        sale_number: Path<u32>,
        why: Body<SaleReverse>,
    ) -> Result<Json<Sale>, ApiError> {
        let request = ReverseSale { hotel, number: sale_number.0, reason: why.0.reason };
        Ok(Json(self.0.call(&caller.call(), request).await?.into()))
    }
}
