//! The problem types of the API.

use contracts::payments::{Failure, NotPayable, problems};
use contracts::reservations;
use edge::{Problem, problem_types};

/// Converts a refusal of [`reservations::StartPayment`], or of [`reservations::PrepareRefund`].
pub(super) fn reservation_problem(refusal: reservations::Refusal) -> Problem {
    let kind = match &refusal {
        reservations::Refusal::NotPayable(why) => match why {
            NotPayable::NoSuchReservation => &problem_types::NOT_FOUND,
            NotPayable::NotHeld
            | NotPayable::NothingDue
            | NotPayable::CashTurnedOff
            | NotPayable::NoSuchMethod
            | NotPayable::NotForCredit => &problems::NOT_PAYABLE,
            NotPayable::PaymentOpen => &problems::PAYMENT_OPEN,
            NotPayable::Paid => &problems::ALREADY_PAID,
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
        _ => &problems::NOT_PAYABLE,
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
