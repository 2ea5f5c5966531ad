//! The problem types of the API.

use contracts::payments::{Failure, NotPayable, Refusal};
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
    match refusal {
        Refusal::NoSuchPayment => Problem::new(&problem_types::NOT_FOUND).detail("There is no such payment."),
        Refusal::PaymentOpen(payment) => Problem::new(&PAYMENT_OPEN)
            .detail("Complete the action that it requires, wait for its outcome, or cancel it to use another card.")
            .with("payment_id", &payment.to_string()),
        Refusal::AlreadyPaid(payment) => Problem::new(&ALREADY_PAID).with("payment_id", &payment.to_string()),
        Refusal::Invalid(why) => {
            Problem::new(&problem_types::INVALID).field(format!("/{}", why.field()), why.to_string())
        }
        Refusal::NotRefundable => Problem::new(&NOT_REFUNDABLE),
        Refusal::MoreThanLeft { left } => Problem::new(&REFUND_TOO_LARGE)
            .detail(format!("{left} minor units are left."))
            .field("/amount", "exceeds the refundable amount"),
        Refusal::NoReceipt => Problem::new(&NO_RECEIPT),
        Refusal::NoSuchCreditNote => {
            Problem::new(&problem_types::NOT_FOUND).detail("This payment has no credit note with this number.")
        }
        Refusal::TooManyCards { retry_after_secs } => Problem::new(&problem_types::RATE_LIMITED)
            .detail("Too many cards were tried by this guest or from this network. Wait for the time given in `Retry-After`.")
            .retry_after(retry_after_secs),
        Refusal::TooManyAttempts { limit } => Problem::new(&TOO_MANY_ATTEMPTS)
            .detail(format!("{limit} payments have failed. Cancel this reservation, and make another one.")),
        Refusal::NoSuchRefund => Problem::new(&problem_types::NOT_FOUND).detail("There is no such refund."),
        Refusal::NoSuchFinding => Problem::new(&problem_types::NOT_FOUND)
            .detail("This payment has no finding, or none that staff can resolve."),
        Refusal::NothingToMail => Problem::new(&problem_types::CONFLICT).detail(
            "No email was sent: the guest is not affected, the finding is still being repaired, or staff has resolved it.",
        ),
        Refusal::RefundNotFailed => Problem::new(&REFUND_NOT_FAILED)
            .detail("Only a refund that failed, and that no other refund replaces, can be retried or settled."),
    }
}

/// Converts a refusal of [`reservations::GetPayable`].
pub(super) fn reservation_problem(refusal: reservations::Refusal) -> Problem {
    match refusal {
        reservations::Refusal::NotPayable(why) => not_payable(&why),
        reservations::Refusal::NoSuchReservation => not_payable(&NotPayable::NoSuchReservation),
        // The query has no other refusals.
        other => Problem::new(&NOT_PAYABLE).detail(other.to_string()),
    }
}

/// The problem of a payment that failed because its reservation cannot be paid: an error of the request, not of the card.
pub(super) fn payment_failure_problem(failure: &Failure) -> Option<Problem> {
    match failure.code.as_str() {
        "reservation_not_found" => Some(not_payable(&NotPayable::NoSuchReservation)),
        "reservation_not_held" => Some(not_payable(&NotPayable::NotHeld)),
        "reservation_payment_open" => Some(not_payable(&NotPayable::PaymentOpen)),
        "reservation_nothing_due" => Some(not_payable(&NotPayable::NothingDue)),
        "reservation_paid" => Some(not_payable(&NotPayable::Paid)),
        "amount_beyond_bank_limits" => Some(
            Problem::new(&NOT_PAYABLE).detail("No card can be charged this amount: pay it at the hotel."),
        ),
        "amount_changed" => Some(
            Problem::new(&NOT_PAYABLE).detail("This amount is not due any more: read the reservation again."),
        ),
        _ => None,
    }
}

fn not_payable(why: &NotPayable) -> Problem {
    match why {
        NotPayable::NoSuchReservation => {
            Problem::new(&problem_types::NOT_FOUND).detail("There is no such reservation.")
        }
        NotPayable::NotHeld => {
            Problem::new(&NOT_PAYABLE).detail("The reservation is no longer held, or was cancelled.")
        }
        NotPayable::PaymentOpen => Problem::new(&PAYMENT_OPEN),
        NotPayable::Paid => Problem::new(&ALREADY_PAID),
        NotPayable::WrongAmount { due, in_full } => {
            let (amount, currency, increment) = (due.amount, due.currency, due.currency.rounding_increment());
            let why = match (in_full, increment) {
                (true, _) => format!("must be {amount} minor units of {currency}: this is paid in full"),
                (false, 1) => format!("must be from 1 to {amount} minor units of {currency}, the amount due"),
                (false, _) => format!(
                    "must be a multiple of {increment} up to {amount} minor units of {currency}, the amount due"
                ),
            };
            Problem::new(&problem_types::UNPROCESSABLE).field("/amount", why)
        }
        NotPayable::BeyondBankLimits { amount } => {
            let (currency, (min, max)) = (amount.currency, amount.currency.charge_limits().into_inner());
            Problem::new(&problem_types::UNPROCESSABLE)
                .detail("No card can be charged this amount. It can be paid at the hotel.")
                .field("/amount", format!("a card is charged from {min} to {max} minor units of {currency}"))
        }
        NotPayable::NothingDue => Problem::new(&NOT_PAYABLE)
            .detail("Its total is 0: the reservation was confirmed without a payment."),
    }
}
