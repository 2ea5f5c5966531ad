//! The hotel domain: ids, dates, money, hotel profiles, and the price calculation.
//!
//! Invariants:
//! - these types are stored and logged: enum variants and fields are only appended;
//! - there is one price calculation ([`Rates`] and [`pricing`]), so search shows exactly the price that reservations quotes.
//!
//! Deliberately absent: requests between services (see `contracts`), I/O, and HTTP (see `api-types`).

mod accounting;
mod colour;
pub mod combination;
pub mod country;
mod date;
pub mod email;
mod extra;
mod fee_kind;
mod hotel;
mod id;
pub mod identity;
pub mod input;
mod inventory;
mod invoicing;
mod mail_texts;
mod meal_plan;
mod money;
pub mod party;
mod payer;
mod payment_method;
pub mod phone;
mod price_rules;
pub mod pricing;
mod rates;
mod register;
mod restrictions;
mod room_details;
pub mod search_words;
mod tax;
mod tax_kind;
mod tax_list;
mod terms;
pub mod text;
mod time_of_day;
pub mod tourist_tax;
mod translation;

pub use accounting::{AccountNumber, Accounting, ChartOfAccounts, DatevVat};
pub use colour::{Colour, ColourError};
pub use date::{Date, StayDates, StayError};
pub use extra::{Article, BookedExtra, Extra, ExtraTax, ExtraUnit, Liability};
pub use fee_kind::FeeKind;
pub use hotel::{CashPayments, Hotel, HotelTimes, RatePlan, RoomType, SeasonFactors, with_postcode};
pub use id::{
    BlockId, ChannelMessageId, CompanyId, EndpointId, EnquiryId, EventId, ExtraId, FeedId, GuestId, HotelId,
    IdError, InvoiceId, PaymentId, PhotoId, RatePlanId, RefundId, ReservationId, ReviewId, RoomId,
    RoomTypeId, SecurityEntryId, StayId, UserId,
};
pub use inventory::Inventory;
pub use invoicing::{DocumentNumber, Invoicing, iban_in_groups, is_iban};
pub use mail_texts::{MailTexts, StayMail};
pub use meal_plan::{MealPlan, MealPlanError};
pub use money::{Currency, CurrencyError, Money};
pub use payer::Payer;
pub use payment_method::{HotelMethod, MethodKind, MethodText, NamedMethod};
pub use price_rules::{
    ChildAmount, Days, Derivation, Obstacle, PriceChange, PriceRules, Promotion, Season, SeasonalAmount,
    StayRestriction,
};
pub use rates::{DERIVATIONS_MAX, Rates, RoomUse};
pub use register::RegisterSettings;
pub use restrictions::DayRestrictions;
pub use room_details::{Bed, RoomDetails};
pub use tax::{Percent, PricePart, TaxAmount, TaxBase, TaxRule, TaxedNights};
pub use tax_kind::{TaxKey, TaxKind, slug};
pub use terms::{
    Cancellation, CancellationPolicy, CancellationStep, NamedPaymentTerms, PaymentDue, PaymentTerms, Penalty,
    WayToPay,
};
pub use time_of_day::{TimeOfDay, TimeOfDayError};
pub use tourist_tax::{TaxDue, TouristTax};
pub use translation::{Translation, translate};

protocol::without_text!(Currency, Date, DocumentNumber, FeeKind, MealPlan, Money, Payer, Percent, TimeOfDay,);
