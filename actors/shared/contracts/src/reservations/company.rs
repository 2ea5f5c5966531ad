//! Companies: corporate clients, travel agents and tour operators that have negotiated rates, are billed on
//! account, or earn commission.

use domain::input::{Country, Email, Language, PaymentDays, PromotionCode, VatId};
use domain::{CompanyId, HotelId, Percent, RatePlanId, ReservationId};
use input::{Input, Int, List, Text};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Buyer, FolioItem, PaidBy, PostalAddress, Quote, Reservation, Routing, Status};
use crate::Explain;
use crate::reservations::problems;

/// The most companies of a hotel.
pub const COMPANIES_MAX: usize = 2_000;

/// The front desk selects companies, and accountants need their names.
const READERS: Access = crate::any_of!(RESERVATIONS_READ, INVOICES_READ);

/// A company of a hotel. It is never removed, because reservations and invoices refer to it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Company {
    /// Contains the hotel's slot.
    pub id: CompanyId,
    pub hotel: HotelId,
    /// Grows with each change of the details: the entity tag.
    pub version: u32,
    pub details: CompanyDetails,
    pub created_at: Timestamp,
    pub updated_at: Timestamp,
}

/// A firm, travel agent or tour operator.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Input, derive_more::Debug)]
// Omits all details, because a company can be a person, such as the organiser of a wedding.
#[debug("CompanyDetails")]
pub struct CompanyDetails {
    /// The name on its invoices.
    #[input(Text<1, 200>)]
    pub name: String,
    /// The kind of its business.
    #[input(default)]
    pub kind: CompanyKind,
    /// Street and number.
    #[input(Text<1, 200>)]
    pub address: String,
    /// Absent in places that have none.
    #[input(Option<Text<0, 20>>)]
    pub postcode: Option<String>,
    /// The city, town or village.
    #[input(Text<1, 120>)]
    pub city: String,
    /// ISO 3166-1 alpha-2.
    #[input(Country)]
    pub country: String,
    /// The VAT id with its country prefix, or another tax number.
    #[input(Option<VatId>)]
    pub vat_id: Option<String>,
    /// The address of its accounts department. Its invoices and credit notes are mailed to it.
    #[input(Option<Email>)]
    pub email: Option<String>,
    /// The language of its invoices (such as `de` or `pt-PT`); by default the hotel's.
    #[input(Option<Language>)]
    pub language: Option<String>,
    /// Its order number or cost centre, which its invoices state.
    #[input(Option<Text<1, 100>>)]
    pub buyer_reference: Option<String>,
    /// The days from an invoice until it is due.
    #[input(PaymentDays, default = 30)]
    pub payment_days: u8,
    /// Its commission on room nights that were stayed, without taxes. A reservation keeps the rate that it was booked with.
    #[input(default)]
    pub commission_percent: Percent,
    /// The charges of new reservations that go to its account; by default `room`.
    #[input(default = CompanyPays::Room)]
    pub pays: CompanyPays,
    /// The private rate plans that it can book, besides the public ones.
    #[input(List<RatePlanId, 0, 200>, name = "rate_plan_ids", default)]
    pub rate_plans: Vec<RatePlanId>,
    /// The code with which guests book its rate plans. No promotion and no other company of the hotel has it.
    #[input(Option<PromotionCode>, name = "promo_code")]
    pub code: Option<String>,
    /// Whether bookings by its code are billed as `pays` states. Then whoever knows the code can charge its account.
    #[input(name = "promo_code_bills_account", default)]
    pub code_bills_account: bool,
    /// Its account in DATEV batches. Absent: it keeps its number, and a new company gets the first free one from 10001.
    #[input(Option<Int<10_000, 999_999_999>>)]
    pub debtor_number: Option<u32>,
    /// Whether it can get new reservations.
    #[input(default = true)]
    pub active: bool,
}

/// An empty name and address, and the default terms.
impl Default for CompanyDetails {
    fn default() -> Self {
        <Self as Input>::blank()
    }
}

/// The kind of a company. It is a label: all kinds have the same terms. A `portal` is made with its first booking.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
pub enum CompanyKind {
    Company,
    Agent,
    TourOperator,
    Portal,
}

/// The charges that a company pays: `all`; the `room` with its fees, its compulsory charges and the taxes in its price; or `nothing`.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
pub enum CompanyPays {
    All,
    Room,
    Nothing,
}

impl CompanyPays {
    /// The routing that sends these charges to `company`, and the rest to the booker.
    pub const fn routing(self, company: CompanyId) -> Routing {
        let company = PaidBy::Company(company);
        let booker = PaidBy::Booker;
        match self {
            Self::All => Routing { rooms: company, others: company },
            Self::Room => Routing { rooms: company, others: booker },
            Self::Nothing => Routing { rooms: booker, others: booker },
        }
    }
}

impl Routing {
    /// Which new charges are routed to a company's account.
    pub const fn company_pays(self) -> CompanyPays {
        match (self.rooms, self.others) {
            (PaidBy::Company(_), PaidBy::Company(_)) => CompanyPays::All,
            (PaidBy::Company(_), _) => CompanyPays::Room,
            _ => CompanyPays::Nothing,
        }
    }

    /// Whether a company pays the nights and the fees.
    pub const fn bills_rooms(self) -> bool {
        matches!(self.rooms, PaidBy::Company(_))
    }
}

impl CompanyDetails {
    /// The company as the buyer on an invoice.
    pub fn buyer(&self) -> Buyer {
        Buyer {
            name: self.name.clone(),
            address: PostalAddress {
                street: self.address.clone(),
                postcode: self.postcode.clone().unwrap_or_default(),
                city: self.city.clone(),
                country: self.country.clone(),
            },
            vat_id: self.vat_id.clone(),
            reference: self.buyer_reference.clone(),
        }
    }
}

impl Quote {
    /// The part of the total that a company pays, in minor units.
    pub fn company_total(&self) -> i64 {
        let share = |paid_by, amount| if matches!(paid_by, PaidBy::Company(_)) { amount } else { 0 };
        let chosen = self.extras.iter().filter(|one| !one.is_compulsory());
        let extras = chosen.map(|one| one.total(self.currency)).fold(0, i64::saturating_add);
        share(self.routing.rooms, self.total - extras) + share(self.routing.others, extras)
    }
}

impl Reservation {
    /// The part of [`Self::total`] that companies pay, in minor units.
    pub fn company_total(&self) -> i64 {
        match self.status() {
            Status::Held if self.folio.routing != Routing::default() => self.as_quote().company_total(),
            _ => self.folio.sum(FolioItem::is_in_total) - self.folio.sum_of_guests(FolioItem::is_in_total),
        }
    }
}

/// Why a request about a company or its account is refused. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Explain)]
#[rustfmt::skip] // One line for each variant.
pub enum CompanyRefusal {
    #[refusal("refused-no-such-company", problem = NOT_FOUND)]
    NotFound,
    /// The company given in a booking or a search does not exist.
    #[refusal("refused-no-such-company", field = "company_id")]
    Unknown,
    #[refusal("refused-company-inactive", field = "company_id")]
    Inactive,
    #[refusal("refused-too-many-companies", max, field = "name")]
    TooMany { max: u32 },
    /// A promotion or another company already uses the code.
    #[refusal("refused-company-code-taken", field = "promo_code")]
    CodeTaken,
    #[refusal("refused-no-such-rate-plan", field = "rate_plan_ids")]
    UnknownRatePlan,
    /// The offers of one booking are for different companies.
    #[refusal("refused-offers-of-several-companies", field = "stays")]
    MixedOffers,
    /// The reversals of invoiced charges exceed the new charges.
    #[refusal("refused-only-reversals", problem = problems::NOT_INVOICEABLE)]
    OnlyReversals,
    #[refusal("refused-no-such-account-entry", problem = NOT_FOUND)]
    NoSuchEntry,
    #[refusal("refused-entry-is-no-payment", problem = CONFLICT)]
    NotAPayment,
    #[refusal("invalid-line", max = chars_max, field = "reference")]
    PaymentReference { chars_max: u32 },
    /// The invoice is paid, cancelled, or not the company's.
    #[refusal("refused-company-invoice-not-open", field = "invoice_ids")]
    InvoiceNotOpen,
    /// The payment has no credit, or no invoice is open.
    #[refusal("refused-nothing-to-allocate", problem = CONFLICT)]
    NothingToAllocate,
    /// The entry is in a currency that the hotel no longer uses, or is a test entry from a bank that has been
    /// replaced.
    #[refusal("refused-entry-closed", problem = CONFLICT)]
    EntryClosed,
    #[refusal("refused-statement-too-long", max = rows_max, field = "to")]
    PeriodTooLong { rows_max: u32 },
    /// An invoice needs an address, but a block's organiser can be created with only a name.
    #[refusal("refused-company-without-address", problem = problems::NOT_INVOICEABLE)]
    NoAddress,
    /// The reservation's company cannot be changed or removed while it has a valid invoice for charges of the reservation.
    #[refusal("refused-company-has-invoice", problem = CONFLICT)]
    HasInvoice,
    /// A payment lists too many invoices, or a refund needs credit from too many payments.
    #[refusal("refused-too-many-allocations", max)]
    TooManyAllocations { max: u32 },
    #[refusal("refused-refund-exceeds-credit", field = "amount")]
    RefundExceedsCredit,
    #[refusal("refused-refund-names-invoices", field = "invoice_ids")]
    RefundNamesInvoices,
    /// The value date is in the future, or too long ago.
    #[refusal("invalid-value-date", max = years_max, field = "value_date")]
    ValueDate { years_max: u32 },
    /// See [`RecordCompanyPayment::refuses_excess`](super::RecordCompanyPayment::refuses_excess).
    #[refusal("refused-company-payment-excess", field = "amount")]
    Excess,
    /// A write-off is not positive, or exceeds the open amount of its item.
    #[refusal("refused-company-write-off-amount", field = "amount")]
    WriteOffAmount,
    /// Credit is only written off as rounding.
    #[refusal("refused-company-write-off-of-credit", field = "kind")]
    WriteOffOfCredit,
    /// A settlement names no booking, too many, or one without an open item.
    #[refusal("refused-nothing-to-settle", max, field = "reservation_ids")]
    NothingToSettle { max: u32 },
    /// The credit is needed for charges that are due, and have not been billed.
    #[refusal("refused-credit-covers-charges", problem = problems::NOT_INVOICEABLE)]
    CreditCoversCharges,
}

/// Adds a company to a hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Company, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(BILLING_WRITE))]
pub struct CreateCompany {
    pub hotel: HotelId,
    pub details: CompanyDetails,
}

/// Replaces the details of a company. Its reservations and invoices keep their terms.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Company, at = self.hotel, access = crate::any_of!(BILLING_WRITE))]
pub struct UpdateCompany {
    pub hotel: HotelId,
    pub company: CompanyId,
    pub details: CompanyDetails,
    /// Refused if the company has another version.
    pub expect: Option<u32>,
}

/// Reads a company.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Company, route = Route::Slot(self.hotel.slot()), access = READERS)]
pub struct GetCompany {
    pub hotel: HotelId,
    pub company: CompanyId,
}

/// Lists a hotel's companies by name, including those that are not [active](CompanyDetails::active).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Company>, route = Route::Slot(self.hotel.slot()), access = READERS, heavy)]
pub struct ListCompanies {
    pub hotel: HotelId,
}

/// Sets, changes or removes the company of a reservation that has been confirmed. Prices do not change.
///
/// Uninvoiced and future charges move to or from the company's account, and a new company's current
/// commission rate applies. Once a company has been invoiced for the reservation, it cannot be replaced until
/// that invoice is cancelled, although `pays` can still change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(DESK_WRITE), preview)]
pub struct SetCompany {
    pub reservation: ReservationId,
    pub company: Option<CompanyId>,
    /// `None`: [`CompanyDetails::pays`].
    pub pays: Option<CompanyPays>,
    /// Refused if the reservation has another version.
    pub expect: Option<u32>,
}
