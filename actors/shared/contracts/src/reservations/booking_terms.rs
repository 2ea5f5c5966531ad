//! The terms that apply to a whole reservation.

use domain::Date;
use protocol::{Personal, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Deposit, PriceAgreement, UnpaidLimit};

/// The terms beside those of each [part](super::BookedPart).
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, Personal)]
pub struct BookingTerms {
    /// The deposit's due date and bank account, if the reservation is confirmed before the deposit is paid.
    pub deposit: Option<Box<Deposit>>,
    /// The last day of an option, also after it has ended. See [`super::Reservation::open_option`].
    pub option_until: Option<Date>,
    /// Whether staff chose the cancellation policy. If so, changes of stay keep it.
    pub has_own_policy: bool,
    pub unpaid_limit: Option<UnpaidLimit>,
    /// Whether the guests leave on the day that they arrive. The price is posted as an incidental, and each
    /// stay has one unpriced night that holds its room until check-out.
    pub is_day_use: bool,
    /// Whether it has been confirmed without the money that its present rooms ask for: a company was to pay, earlier rooms were paid
    /// later, or its payment was voided. See [`super::Reservation::is_on_credit`].
    pub was_on_credit: bool,
    /// When it last got other rates of tax, by the hotel's clock. Earlier offers for a change have the former ones.
    pub retaxed_at: Option<Timestamp>,
    /// The prices that staff has set, the oldest first.
    #[impersonal]
    pub agreed_prices: Vec<PriceAgreement>,
}
