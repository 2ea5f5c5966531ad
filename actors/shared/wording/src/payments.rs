//! The codes of the refusals of `payments`.

use contracts::payments::{InvalidField, Refusal};
use domain::Money;
use input::Code;
use language::Locale;

use crate::Coded;
use crate::variable::code;

impl Coded for Refusal {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::NotYourHotel => Code::new("refused-not-your-hotel"),
            Self::Changed => Code::new("refused-changed"),
            Self::NoSuchPayment => Code::new("refused-no-such-payment"),
            Self::PaymentOpen(_) => Code::new("refused-payment-open"),
            Self::AlreadyPaid(_) => Code::new("refused-already-paid"),
            Self::Invalid(why) => why.code(locale),
            Self::NotRefundable => Code::new("refused-not-refundable"),
            Self::MoreThanLeft { left: 0 } => Code::new("refused-all-refunded"),
            Self::MoreThanLeft { left: max } => code!(locale, "refused-refund-too-large", max),
            Self::Disputed => Code::new("refused-payment-disputed"),
            Self::NoDisputeToDecide => Code::new("refused-no-dispute-to-decide"),
            Self::AlreadyVoided => Code::new("refused-already-voided"),
            Self::CreditMovedOn => Code::new("refused-credit-moved-on"),
            Self::NotVoidable => Code::new("refused-not-voidable"),
            Self::MoreThanCredit { credit } => code!(locale, "refused-more-than-credit", credit),
            Self::NoReceipt => Code::new("refused-no-receipt"),
            Self::NoSuchRefundReceipt => Code::new("refused-no-such-refund-receipt"),
            Self::NoSuchRefund => Code::new("refused-no-such-refund"),
            Self::RefundNotFailed => Code::new("refused-refund-not-failed"),
            Self::TooManyCards { .. } => Code::new("refused-too-many-cards"),
            Self::TooManyAttempts { limit } => code!(locale, "refused-too-many-payments", limit),
            Self::NoSuchFinding => Code::new("refused-no-such-finding"),
            Self::NothingToMail => Code::new("refused-nothing-to-mail"),
            Self::NoBankAccount => Code::new("refused-no-stripe-account"),
            Self::TooManyBankAccounts { limit } => code!(locale, "refused-too-many-stripe-accounts", limit),
            Self::NoBank => Code::new("refused-server-without-bank"),
            Self::BankUnreachable => Code::new("refused-stripe-unreachable"),
            Self::KeyLacks { scope } => code!(locale, "refused-key-lacks", permission = scope.as_str()),
        }
    }

    fn member(&self) -> Option<&'static str> {
        Some(match self {
            Self::Invalid(why) => why.field(),
            Self::MoreThanLeft { .. } => "amount",
            Self::KeyLacks { .. } => "secret_key",
            _ => return None,
        })
    }
}

impl Coded for InvalidField {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::PaymentMethod => Code::new("invalid-payment-method"),
            Self::CardNumber => Code::new("invalid-card-number"),
            Self::ReturnUrl => Code::new("invalid-return-url"),
            Self::Reason { chars_max: max } => code!(locale, "invalid-refund-reason", max),
            Self::NoAmount => Code::new("invalid-no-amount"),
            Self::AmountIncrement { currency, increment } => {
                code!(locale, "invalid-increment", step = Money::new(*increment, *currency))
            }
            Self::TooManyRefunds { max } => code!(locale, "invalid-too-many-refunds", max),
            Self::Note { chars_max: max } => code!(locale, "invalid-note", max),
            Self::PayoutMethod => Code::new("invalid-payout-method"),
            Self::VoidReason { chars_max: max } => code!(locale, "invalid-void-reason", max),
            Self::SameMethod => Code::new("invalid-same-method"),
            Self::OtherCurrency { currency } => code!(locale, "invalid-payment-currency", currency),
            Self::AmountRange { max } => code!(locale, "invalid-payment-amount", max),
            Self::TooManyPayments { max } => code!(locale, "invalid-payments-limit", max),
            Self::ValueDate { years_max: max } => code!(locale, "invalid-value-date", max),
            Self::SecretKey => Code::new("invalid-secret-key"),
            Self::PublishableKey => Code::new("invalid-publishable-key"),
            Self::WebhookSecret => Code::new("invalid-webhook-secret"),
            Self::KeyMode { server_is_live: true } => Code::new("invalid-test-key"),
            Self::KeyMode { server_is_live: false } => Code::new("invalid-live-key"),
        }
    }

    fn member(&self) -> Option<&'static str> {
        Some(self.field())
    }
}
