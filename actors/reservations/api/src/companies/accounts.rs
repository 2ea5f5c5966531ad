//! Operations on the account of a company.

use api_types::{Body, PaymentMethodCode, Scoped, id, scope};
use contracts::reservations::{
    ALLOCATIONS_MAX, AccountEntry, AllocateCompanyPayment, CompanyInvoiceCreate, CompanyPaymentCreate,
    CompanyTransfer, CompanyWriteOffCreate, GetAccount, GetAccountEntry, GetCommission, GetReceivables,
    GetStatement, INVOICED_BOOKINGS_MAX, InvoiceCompany, Payout, Reason, RecordCompanyPayment,
    ReverseCompanyPayment, SettleBookings,
};
use domain::{CompanyId, HotelId, InvoiceId, ReservationId};
use edge::scope::AllScopes;
use edge::{ApiError, Created, CreatedUnversioned, Json, SignedIn};
use group::Call;
use input::{Input, List};
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query as Parameter};

use super::shapes::{CompanyAccount, CompanyCommission, CompanyEntry, CompanyStatement, ReceivablesReport};
use crate::money::invoices::{Invoice, created};
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// Credit that the hotel has paid back to a company.
#[derive(Input)]
struct CompanyRefundCreate {
    #[input(flatten)]
    transfer: CompanyTransfer,
}

/// The reservations to settle with a portal or an agent.
#[derive(Input)]
struct CompanySettlementCreate {
    /// Some of the account's `unsettled_reservations`.
    #[input(List<ReservationId, 1, INVOICED_BOOKINGS_MAX>)]
    reservation_ids: Vec<ReservationId>,
    /// The money that has moved for them, if any.
    payout: Option<CompanyPayoutCreate>,
}

/// A portal's payout, a payment net of commission, or commission that the hotel has paid.
#[derive(Input)]
struct CompanyPayoutCreate {
    #[input(flatten)]
    transfer: CompanyTransfer,
    /// The hotel has paid it to the company. That also needs `refunds:write`, and people need a recent sign-in.
    #[input(default)]
    pay_out: bool,
}

/// Why an entry is reversed.
#[derive(Input)]
struct CompanyEntryReverse {
    /// An erasure keeps it, so it must not name a guest.
    #[input(Reason)]
    reason: String,
}

/// The invoices to settle.
#[derive(Input)]
struct CompanyPaymentAllocate {
    /// In this order; by default all that are open, the oldest first.
    #[input(List<InvoiceId, 0, ALLOCATIONS_MAX>, sparse)]
    invoice_ids: Vec<InvoiceId>,
}

impl Api {
    /// Records a payment, or a refund if its amount is negative.
    async fn record(
        &self,
        call: &Call,
        (hotel, company): (HotelId, CompanyId),
        transfer: CompanyTransfer,
        invoices: Vec<InvoiceId>,
    ) -> Result<CreatedUnversioned<CompanyEntry>, ApiError> {
        let CompanyTransfer { amount, payment_method, reference, value_date } = transfer;
        let method =
            PaymentMethodCode(payment_method).of(&self.0.hotel(call, hotel).await?, "/payment_method")?;
        let request = RecordCompanyPayment {
            hotel,
            company,
            amount,
            method,
            reference,
            value_date,
            invoices,
            refuses_excess: false,
        };
        Ok(posted(hotel, self.0.call(call, request).await?))
    }
}

const BILLING_AND_REFUNDS: AllScopes = AllScopes(&[scope::BILLING_WRITE, scope::REFUNDS_WRITE]);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Companies")]
impl Api {
    /// Invoice a company
    ///
    /// One invoice for all its charges until a date that are on none, in the hotel's series of invoices. It is due after the company's
    /// `payment_days`, and takes the company's credit as paid. It holds up to 1,000 reservations, the earliest first;
    /// if it is `incomplete`, ask again.
    #[oai(
        path = "/hotels/:hotel_id/companies/:company_id/invoices",
        method = "post",
        operation_id = "createCompanyInvoice"
    )]
    async fn invoice(
        &self,
        #[oai(scope = "InvoiceCompany::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
        new: Body<CompanyInvoiceCreate>,
    ) -> Result<Created<Invoice>, ApiError> {
        let CompanyInvoiceCreate { until, reservation_id } = new.0;
        let request = InvoiceCompany {
            hotel,
            company,
            until,
            reservation: reservation_id,
            is_test: self.0.links.sandbox,
            letterhead: guest_texts::brand(&self.0.client, &caller.call(), hotel).await.to_string(),
        };
        Ok(created(self.0.call(&caller.call(), request).await?))
    }

    /// Record a payment of a company
    ///
    /// It belongs to no reservation, and settles up to 200 invoices: those that it names, or else the oldest. An excess first reverses
    /// the write-offs of the invoices that it names, or else the company's bad debts. The rest stays as credit.
    #[oai(
        path = "/hotels/:hotel_id/companies/:company_id/payments",
        method = "post",
        operation_id = "createCompanyPayment"
    )]
    async fn pay(
        &self,
        #[oai(scope = "scope::BILLING_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
        new: Body<CompanyPaymentCreate>,
    ) -> Result<CreatedUnversioned<CompanyEntry>, ApiError> {
        let CompanyPaymentCreate { transfer, invoice_ids } = new.0;
        self.record(&caller.call(), (hotel, company), transfer, invoice_ids).await
    }

    /// Record a refund to a company
    ///
    /// The hotel has paid a part of the company's credit back to it; 422 for more than that credit. People need a recent sign-in.
    #[oai(
        path = "/hotels/:hotel_id/companies/:company_id/refunds",
        method = "post",
        operation_id = "createCompanyRefund"
    )]
    async fn refund(
        &self,
        #[oai(scope = "BILLING_AND_REFUNDS")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
        new: Body<CompanyRefundCreate>,
    ) -> Result<CreatedUnversioned<CompanyEntry>, ApiError> {
        let transfer = CompanyTransfer { amount: -new.0.transfer.amount, ..new.0.transfer };
        self.record(&caller.call(), (hotel, company), transfer, Vec::new()).await
    }

    /// Settle reservations with a portal or an agent
    ///
    /// Posts one entry with the amounts that a portal has collected for these reservations, less their commission. It is offset against
    /// the account's other open items, and then against the `payout`. A difference stays open until it is paid or written off.
    /// `reverseCompanyPayment` takes the entry back. If a reservation changes later, the difference is unsettled again.
    #[oai(
        path = "/hotels/:hotel_id/companies/:company_id/settlements",
        method = "post",
        operation_id = "createCompanySettlement"
    )]
    async fn settle(
        &self,
        #[oai(scope = "SettleBookings::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
        new: Body<CompanySettlementCreate>,
    ) -> Result<CreatedUnversioned<CompanyEntry>, ApiError> {
        let CompanySettlementCreate { reservation_ids, payout } = new.0;
        let mut request = SettleBookings { hotel, company, reservations: reservation_ids, payout: None };
        if let Some(CompanyPayoutCreate { transfer, pay_out }) = payout {
            let CompanyTransfer { amount, payment_method, reference, value_date } = transfer;
            let settings = self.0.hotel(&caller.call(), hotel).await?;
            let method = PaymentMethodCode(payment_method).of(&settings, "/payout/payment_method")?;
            let amount = if pay_out { -amount } else { amount };
            request.payout = Some(Payout { amount, method, reference, value_date });
        }
        Ok(posted(hotel, self.0.call(&caller.call(), request).await?))
    }

    /// Write off an open item of a company
    ///
    /// A part or the rest of an invoice, or a small credit. Revenue, VAT and the invoice stay as they are, and the journal has the expense
    /// by the invoice's VAT rates. A credit note reverses it, and so does a later payment as far as it covers it. People need a recent
    /// sign-in.
    #[oai(
        path = "/hotels/:hotel_id/companies/:company_id/write-offs",
        method = "post",
        operation_id = "createCompanyWriteOff"
    )]
    async fn write_off(
        &self,
        #[oai(scope = "scope::REFUNDS_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
        new: Body<CompanyWriteOffCreate>,
    ) -> Result<CreatedUnversioned<CompanyEntry>, ApiError> {
        let request = new.0.command(hotel, company, self.0.hotel(&caller.call(), hotel).await?.currency);
        Ok(posted(hotel, self.0.call(&caller.call(), request).await?))
    }

    /// Get an entry of an account
    ///
    /// An invoice, a credit note, a payment, a refund, a write-off or a reversal, with its open amount and its allocations.
    #[oai(
        path = "/hotels/:hotel_id/companies/:company_id/entries/:entry_number",
        method = "get",
        operation_id = "getCompanyEntry"
    )]
    async fn entry(
        &self,
        #[oai(scope = "GetAccountEntry::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
        /// The number of the entry
        entry_number: Path<u32>,
    ) -> Result<Json<CompanyEntry>, ApiError> {
        let request = GetAccountEntry { hotel, company, entry: entry_number.0 };
        Ok(Json(self.0.call(&caller.call(), request).await?.into()))
    }

    /// Reverse a payment or a write-off of a company
    ///
    /// For a payment, a refund or a write-off that was recorded by mistake: no money moves, and the entries that it has settled are open
    /// again. Returns the reversal. Repeating it changes nothing. People need a recent sign-in, except for a write-off.
    #[oai(
        path = "/hotels/:hotel_id/companies/:company_id/entries/:entry_number/reverse",
        method = "post",
        operation_id = "reverseCompanyPayment"
    )]
    async fn reverse(
        &self,
        #[oai(scope = "ReverseCompanyPayment::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
        /// The number of the entry
        entry_number: Path<u32>,
        why: Body<CompanyEntryReverse>,
    ) -> Result<Json<CompanyEntry>, ApiError> {
        let request = ReverseCompanyPayment { hotel, company, entry: entry_number.0, reason: why.0.reason };
        Ok(Json(self.0.call(&caller.call(), request).await?.into()))
    }

    /// Settle invoices with the credit of a payment
    ///
    /// Up to 200 at a time. Returns the payment; 409 if it has no credit, or no invoice is open. A new invoice takes credit by itself.
    #[oai(
        path = "/hotels/:hotel_id/companies/:company_id/entries/:entry_number/allocate",
        method = "post",
        operation_id = "allocateCompanyPayment"
    )]
    async fn allocate(
        &self,
        #[oai(scope = "AllocateCompanyPayment::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
        /// The number of the entry
        entry_number: Path<u32>,
        wanted: Body<CompanyPaymentAllocate>,
    ) -> Result<Json<CompanyEntry>, ApiError> {
        let invoices = wanted.0.invoice_ids;
        let request = AllocateCompanyPayment { hotel, company, entry: entry_number.0, invoices };
        Ok(Json(self.0.call(&caller.call(), request).await?.into()))
    }

    /// Get the account of a company
    ///
    /// Its open items by age, and the reservations with charges that are on no invoice.
    #[oai(
        path = "/hotels/:hotel_id/companies/:company_id/account",
        method = "get",
        operation_id = "getCompanyAccount"
    )]
    async fn account(
        &self,
        #[oai(scope = "GetAccount::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
    ) -> Result<Json<CompanyAccount>, ApiError> {
        Ok(Json(self.0.call(&caller.call(), GetAccount { hotel, company }).await?.into()))
    }

    /// Get the statement of a company
    ///
    /// The opening balance, the entries of a period, and the closing balance; 422 for more than 5,000 entries.
    #[oai(
        path = "/hotels/:hotel_id/companies/:company_id/statement",
        method = "get",
        operation_id = "getCompanyStatement"
    )]
    async fn statement(
        &self,
        #[oai(scope = "GetStatement::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
        /// The first date
        from: Parameter<edge::Date>,
        /// The last date, included; at most 731 days later
        to: Parameter<edge::Date>,
    ) -> Result<Json<CompanyStatement>, ApiError> {
        let period = crate::nights(from.0, to.0);
        let statement = self.0.call(&caller.call(), GetStatement { hotel, company, period }).await?;
        Ok(Json(CompanyStatement::new(period, statement)))
    }

    /// Get the commission of a company
    ///
    /// It is earned on the nights of a period that are over, in rooms that were checked in, whoever pays them. It is not posted to the
    /// account. 422 for more than 5,000 reservations.
    #[oai(
        path = "/hotels/:hotel_id/companies/:company_id/commission",
        method = "get",
        operation_id = "getCompanyCommission"
    )]
    async fn commission(
        &self,
        #[oai(scope = "GetCommission::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "company_id")] id::Path(company): id::Path<CompanyId>,
        /// The first date
        from: Parameter<edge::Date>,
        /// The last date, included; at most 731 days later
        to: Parameter<edge::Date>,
    ) -> Result<Json<CompanyCommission>, ApiError> {
        let period = crate::nights(from.0, to.0);
        let commission = self.0.call(&caller.call(), GetCommission { hotel, company, period }).await?;
        Ok(Json(CompanyCommission::new(period, &commission)))
    }

    /// Get the open items of all companies
    ///
    /// By the days since their invoices were due, for each company and in total.
    #[oai(
        path = "/hotels/:hotel_id/reports/receivables",
        method = "get",
        operation_id = "getReceivablesReport"
    )]
    async fn receivables(
        &self,
        #[oai(scope = "GetReceivables::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<Json<ReceivablesReport>, ApiError> {
        Ok(Json(self.0.call(&caller.call(), GetReceivables { hotel }).await?.into()))
    }
}

fn posted(hotel: HotelId, entry: AccountEntry) -> CreatedUnversioned<CompanyEntry> {
    let location = format!("/v1/hotels/{hotel}/companies/{}/entries/{}", entry.company, entry.number);
    CreatedUnversioned { location, value: entry.into() }
}
