//! The problem types of the API.

use contracts::payments::{Failure, InvalidField, NotPayable, Refusal};
use contracts::reservations;
use edge::{Problem, problem_types};

edge::problems! {
    /// A payment of the reservation is open.
    PAYMENT_OPEN = "payment-open", "Another payment for this reservation is open", 409;
    /// The reservation is paid.
    ALREADY_PAID = "already-paid", "The reservation is already paid", 409;
    /// The reservation has expired, was cancelled, or is not held for another reason.
    NOT_PAYABLE = "not-payable", "The reservation cannot be paid now", 409;
    /// Only a captured payment can be refunded.
    NOT_REFUNDABLE = "not-refundable", "Only a payment that succeeded can be refunded", 409;
    /// The payment is at the bank, has a refund, or is voided already.
    NOT_VOIDABLE = "not-voidable", "The payment cannot be voided", 409;
    /// A chargeback of the payment is open.
    PAYMENT_DISPUTED = "payment-disputed", "The payment is disputed", 409;
    /// The refund exceeds the refundable amount of the payment.
    REFUND_TOO_LARGE = "refund-too-large", "The refund exceeds the refundable amount", 409;
    /// Only a refund that failed can be retried or settled in another way.
    REFUND_NOT_FAILED = "refund-not-failed", "The refund has not failed", 409;
    /// Too many payments of the reservation have failed.
    TOO_MANY_ATTEMPTS = "too-many-attempts", "Too many payments for this reservation have failed", 409;
    /// The payment has not succeeded.
    NO_RECEIPT = "no-receipt", "There is no receipt until the payment succeeds", 409;
    /// The signature of a webhook is invalid.
    BAD_SIGNATURE = "bad-signature", "The signature is not from the bank", 400;
    /// The signature of a webhook is too old: a replay, or a wrong clock.
    STALE_SIGNATURE = "stale-signature", "The signature is too old", 400;
}

/// Converts a refusal of payments.
pub(super) fn payment_problem(refusal: Refusal) -> Problem {
    let of = |kind| api_types::refused(kind, &refusal);
    match refusal {
        Refusal::NoSuchPayment
        | Refusal::NoSuchRefundReceipt
        | Refusal::NoSuchRefund
        | Refusal::NoBankAccount
        | Refusal::NoSuchFinding => of(&problem_types::NOT_FOUND),
        Refusal::PaymentOpen(payment) => of(&PAYMENT_OPEN).with("payment_id", &payment.to_string()),
        Refusal::AlreadyPaid(payment) => of(&ALREADY_PAID).with("payment_id", &payment.to_string()),
        Refusal::MoreThanCredit { .. }
        | Refusal::Invalid(
            InvalidField::PayoutMethod
            | InvalidField::SameMethod
            | InvalidField::OtherCurrency { .. }
            | InvalidField::AmountRange { .. }
            | InvalidField::TooManyPayments { .. }
            | InvalidField::ValueDate { .. },
        ) => of(&problem_types::UNPROCESSABLE),
        Refusal::NotVoidable | Refusal::CreditMovedOn | Refusal::AlreadyVoided => of(&NOT_VOIDABLE),
        Refusal::Invalid(_) | Refusal::KeyLacks { .. } => of(&problem_types::INVALID),
        Refusal::NotYourHotel => of(&problem_types::FORBIDDEN),
        Refusal::Changed => of(&problem_types::PRECONDITION_FAILED),
        Refusal::NotRefundable => of(&NOT_REFUNDABLE),
        Refusal::MoreThanLeft { .. } => of(&REFUND_TOO_LARGE),
        Refusal::Disputed => of(&PAYMENT_DISPUTED),
        Refusal::NoReceipt => of(&NO_RECEIPT),
        Refusal::TooManyCards { retry_after_secs } => {
            of(&problem_types::RATE_LIMITED).retry_after(retry_after_secs)
        }
        Refusal::TooManyAttempts { .. } => of(&TOO_MANY_ATTEMPTS),
        Refusal::NothingToMail
        | Refusal::NoBank
        | Refusal::NoDisputeToDecide
        | Refusal::TooManyBankAccounts { .. } => of(&problem_types::CONFLICT),
        Refusal::BankUnreachable => of(&problem_types::UNAVAILABLE).retry_after(30),
        Refusal::RefundNotFailed => of(&REFUND_NOT_FAILED),
    }
}

/// Converts a refusal of [`reservations::StartPayment`], or of [`reservations::PrepareRefund`].
pub(super) fn reservation_problem(refusal: reservations::Refusal) -> Problem {
    let kind = match &refusal {
        reservations::Refusal::NotPayable(why) => match why {
            NotPayable::NoSuchReservation => &problem_types::NOT_FOUND,
            NotPayable::NotHeld
            | NotPayable::NothingDue
            | NotPayable::CashTurnedOff
            | NotPayable::NoSuchMethod
            | NotPayable::NotForCredit => &NOT_PAYABLE,
            NotPayable::PaymentOpen => &PAYMENT_OPEN,
            NotPayable::Paid => &ALREADY_PAID,
            NotPayable::InvalidAmount { .. }
            | NotPayable::WrongAmount { .. }
            | NotPayable::BeyondBankLimits { .. } => &problem_types::UNPROCESSABLE,
        },
        reservations::Refusal::NoSuchReservation | reservations::Refusal::NoSuchPayment => {
            &problem_types::NOT_FOUND
        }
        reservations::Refusal::NotYourHotel | reservations::Refusal::MissingScope { .. } => {
            &problem_types::FORBIDDEN
        }
        reservations::Refusal::Invalid(_)
        | reservations::Refusal::Cash(_)
        | reservations::Refusal::BeyondCredit { .. } => &problem_types::UNPROCESSABLE,
        // The request has no other refusals.
        _ => &NOT_PAYABLE,
    };
    api_types::refused(kind, &refusal)
}

/// The problem for a payment that failed because its reservation cannot be paid. That is a fault in the
/// request, not a declined card.
pub(super) fn payment_failure_problem(failure: &Failure) -> Option<Problem> {
    let not_payable = |why| Some(reservation_problem(reservations::Refusal::NotPayable(why)));
    match failure.code.as_str() {
        "reservation_not_held" => not_payable(NotPayable::NotHeld),
        "reservation_payment_open" => not_payable(NotPayable::PaymentOpen),
        _ => None,
    }
}
