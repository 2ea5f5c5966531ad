//! Operations on the cash book.

use api_types::{Balance, Body, Id, Schema, Scoped, contract_date, date, id, scope};
use contracts::reservations::{
    self as contract, CashEntryCreate, CashKind, CashOfPerson, GetCashDay, Origin, PaymentFigures,
    ReverseCashEntry,
};
use domain::{CompanyId, HotelId, ReservationId};
use edge::{ApiError, CreatedUnversioned, Cursor, Json, Limit, Page, SignedIn};
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::{Object, OpenApi};
use use_cases::authors::Authors;

use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// An entry of the cash book.
#[derive(Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct CashEntry {
    /// From 1, without gaps.
    entry_number: u32,
    /// When it was made.
    at: edge::Instant,
    /// The business date.
    date: edge::Date,
    /// Its kind.
    kind: Schema<CashKind>,
    /// In minor units; negative if cash has left the drawer. For a `count` it is the difference.
    amount: i64,
    /// The cash in the drawer after it. For a `count` it is the cash that was counted.
    balance: Balance,
    /// For a `count`: the cash that the drawer should have had, in minor units.
    expected_amount: Option<i64>,
    /// The user or client that has handled the cash, if that is known.
    by: Option<String>,
    /// The name that the hotel keeps for that user.
    by_name: Option<String>,
    /// The text that staff has given.
    reason: Option<String>,
    /// The reservation of a payment or a refund.
    reservation_id: Option<Id<ReservationId>>,
    /// The company of a payment or a refund.
    company_id: Option<Id<CompanyId>>,
    /// The sale of a payment.
    sale_number: Option<u32>,
    /// The entry that it reverses.
    reverses_entry_number: Option<u32>,
    /// Its reversal.
    reversed_by_entry_number: Option<u32>,
}

/// The sums of a business day.
#[derive(Object, edge::WriteJson)]
struct CashDay {
    /// The business date.
    date: edge::Date,
    /// The cash in the drawer before the day's first entry.
    opening_balance: Balance,
    /// The cash in the drawer after the day's last entry so far.
    closing_balance: Balance,
    /// The payments and refunds by each method that has any.
    takings: Vec<CashDayMethod>,
    /// The cash that each person has handled. A reversal counts for the person whose entry it reverses.
    cashiers: Vec<CashDayPerson>,
}

/// The takings of a day by one method.
#[derive(Clone, Object, edge::WriteJson)]
struct CashDayMethod {
    /// The method, as in reports.
    payment_method: String,
    /// The payments, in minor units.
    received_amount: i64,
    /// The refunds, in minor units.
    refunded_amount: i64,
}

/// The cash that one person has handled on a day.
#[derive(Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct CashDayPerson {
    /// The user or client, if that is known.
    by: Option<String>,
    /// The name that the hotel keeps for that user.
    by_name: Option<String>,
    /// The payments, in minor units.
    received_amount: i64,
    /// The refunds, in minor units.
    refunded_amount: i64,
    /// The payouts, in minor units.
    payout_amount: i64,
    /// The differences of counts, in minor units; negative if cash was short.
    difference_amount: i64,
}

impl CashEntry {
    fn new(entry: contract::CashEntry, authors: &Authors) -> Self {
        Self {
            entry_number: entry.number,
            at: entry.at.into(),
            date: date(entry.date),
            kind: entry.kind.into(),
            amount: entry.amount,
            balance: Balance::new(entry.balance, entry.currency),
            expected_amount: entry.expected(),
            by_name: entry.by.as_ref().and_then(|by| authors.name(by)),
            by: entry.by,
            reason: entry.reason,
            reservation_id: entry.origin.and_then(Origin::reservation).map(Id),
            company_id: match entry.origin {
                Some(Origin::CompanyPayment(company, _)) => Some(Id(company)),
                _ => None,
            },
            sale_number: entry.origin.and_then(Origin::sale),
            reverses_entry_number: entry.reverses,
            reversed_by_entry_number: entry.reversed_by,
        }
    }
}

impl Api {
    async fn named(&self, caller: &SignedIn, entry: contract::CashEntry) -> CashEntry {
        let authors = self.0.authors(&caller.call(), entry.hotel, Vec::from_iter(entry.by.as_deref())).await;
        CashEntry::new(entry, &authors)
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::CashBook")]
impl Api {
    /// Get a day of the cash book
    ///
    /// The cash in the drawer, the takings by method, and the cash that each person has handled.
    #[oai(path = "/hotels/:hotel_id/cash-book", method = "get", operation_id = "getCashDay")]
    async fn day(
        &self,
        #[oai(scope = "GetCashDay::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The business date; by default the present one
        #[oai(name = "date")]
        day: Parameter<Option<edge::Date>>,
    ) -> Result<Json<CashDay>, ApiError> {
        let request = GetCashDay { hotel, date: day.0.map(contract_date), after: 0, limit: 0 };
        let cash_day = self.0.call(&caller.call(), request).await?;
        let subjects: Vec<&str> = cash_day.people.iter().filter_map(|sums| sums.by.as_deref()).collect();
        let authors = self.0.authors(&caller.call(), hotel, subjects).await;
        let method = |sums: PaymentFigures| CashDayMethod {
            payment_method: sums.method.as_str().to_owned(),
            received_amount: sums.received,
            refunded_amount: sums.refunded,
        };
        let person = |sums: CashOfPerson| CashDayPerson {
            by_name: sums.by.as_ref().and_then(|by| authors.name(by)),
            by: sums.by,
            received_amount: sums.received,
            refunded_amount: sums.refunded,
            payout_amount: sums.paid_out,
            difference_amount: sums.difference,
        };
        Ok(Json(CashDay {
            date: date(cash_day.date),
            opening_balance: Balance::new(cash_day.opening, cash_day.currency),
            closing_balance: Balance::new(cash_day.closing, cash_day.currency),
            takings: cash_day.takings.into_iter().map(method).collect(),
            cashiers: cash_day.people.into_iter().map(person).collect(),
        }))
    }

    /// List the entries of the cash book
    ///
    /// Those of one business day, the oldest first. Payments and refunds in cash are entered automatically.
    #[oai(path = "/hotels/:hotel_id/cash-book/entries", method = "get", operation_id = "listCashEntries")]
    async fn list(
        &self,
        #[oai(scope = "GetCashDay::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The business date; by default the present one
        #[oai(name = "date")]
        day: Parameter<Option<edge::Date>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<CashEntry>>, ApiError> {
        let wanted = day.0.map(contract_date);
        let list = self.0.cursors.list_for(&caller, &("listCashEntries", hotel, wanted));
        // The cursor has the date, because the day can end between two pages.
        let position: Option<(domain::Date, u32)> = list.decode(cursor.0)?;
        let (date, after) = position.map_or((wanted, 0), |(date, number)| (Some(date), number));
        let request = GetCashDay { hotel, date, after, limit: limit.0.with_next() };
        let entries = self.0.call(&caller.call(), request).await?.entries;
        let subjects: Vec<&str> = entries.iter().filter_map(|entry| entry.by.as_deref()).collect();
        let authors = self.0.authors(&caller.call(), hotel, subjects).await;
        let page = list.page(entries, limit.0, |entry| (entry.date, entry.number));
        Ok(Json(page.map(|entry| CashEntry::new(entry, &authors))))
    }

    /// Add an entry to the cash book
    ///
    /// It counts on the present business day, and goes into the journal without its reason. A `count` enters its difference, so that the
    /// balance is the cash that was counted. 422 if more would leave the drawer than it has.
    #[oai(path = "/hotels/:hotel_id/cash-book/entries", method = "post", operation_id = "createCashEntry")]
    async fn create(
        &self,
        #[oai(scope = "scope::BILLING_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Body<CashEntryCreate>,
    ) -> Result<CreatedUnversioned<CashEntry>, ApiError> {
        let entry = self.0.call(&caller.call(), new.0.command(hotel)).await?;
        let location = format!("/v1/hotels/{hotel}/cash-book/entries/{}", entry.number);
        Ok(CreatedUnversioned { location, value: self.named(&caller, entry).await })
    }

    /// Get an entry of the cash book
    ///
    /// With the number of its reversal, if it has one.
    #[oai(
        path = "/hotels/:hotel_id/cash-book/entries/:entry_number",
        method = "get",
        operation_id = "getCashEntry"
    )]
    async fn entry(
        &self,
        #[oai(scope = "GetCashDay::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The number of the entry
        entry_number: Path<u32>,
    ) -> Result<Json<CashEntry>, ApiError> {
        let number = entry_number.0;
        let request = GetCashDay { hotel, date: None, after: number, limit: 0 };
        let day = self.0.call(&caller.call(), request).await?.date;
        let request = GetCashDay { hotel, date: Some(day), after: number.saturating_sub(1), limit: 1 };
        let entry = self.0.call(&caller.call(), request).await?.entries.pop();
        let entry = entry.filter(|entry| entry.number == number);
        let entry = entry.ok_or_else(|| ApiError::not_found("The cash book has no such entry."))?;
        Ok(Json(self.named(&caller, entry).await))
    }

    /// Reverse an entry of the cash book
    ///
    /// For one that staff has made by mistake. Returns the reversal, which counts on the present business day. Repeating it changes
    /// nothing. A payment or a refund is corrected on its reservation or company.
    #[oai(
        path = "/hotels/:hotel_id/cash-book/entries/:entry_number/reverse",
        method = "post",
        operation_id = "reverseCashEntry"
    )]
    async fn reverse(
        &self,
        #[oai(scope = "ReverseCashEntry::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The number of the entry
        entry_number: Path<u32>,
    ) -> Result<Json<CashEntry>, ApiError> {
        let request = ReverseCashEntry { hotel, entry: entry_number.0 };
        let entry = self.0.call(&caller.call(), request).await?;
        Ok(Json(self.named(&caller, entry).await))
    }
}
