//! The problem of a refusal.

use contracts::{Explain, Variable};
use edge::{ApiError, FieldError, Problem, ProblemType, problem_types};
use group::Failure;
use wording::{Worded, for_developers};

/// The error of a failed call, with the problem that its refusal declares.
pub fn failed(failure: Failure<impl Explain>) -> ApiError {
    edge::api_error(failure, problem)
}

/// The problem that a refusal declares.
pub fn problem(refusal: impl Explain) -> Problem {
    let explanation = refusal.explain();
    let mut problem = refused(explanation.problem.unwrap_or(&problem_types::UNPROCESSABLE), &refusal);
    for (name, value) in explanation.members {
        problem = match value {
            Variable::Plain(value) => problem.with(name, &value),
            Variable::Date(date) => problem.with(name, &date.to_string()),
            Variable::Money(money) => problem.with(name, &crate::Money::new(money.amount, money.currency)),
            Variable::Instant(at) => problem.with(name, &edge::Instant::from(at)),
            Variable::LocalTime(local) => problem.with(name, &local.to_string()),
            Variable::Percents(rates) => {
                problem.with(name, &Vec::from_iter(rates.iter().map(|rate| rate.to_f64())))
            }
        };
    }
    explanation.retry_after_secs.into_iter().fold(problem, Problem::retry_after)
}

/// A problem of this type with the English words of a refusal, and with its field if it has one.
pub fn refused(kind: &'static ProblemType, refusal: &impl Explain) -> Problem {
    let field = refusal.path().map(|pointer| refused_field(pointer, refusal));
    Problem::new(kind).detail(for_developers(refusal)).fields(field)
}

/// A refusal as the error of the field at `pointer`.
pub fn refused_field(pointer: impl Into<String>, refusal: &impl Explain) -> FieldError {
    FieldError { pointer: pointer.into(), code: refusal.explain().code, detail: for_developers(refusal) }
}
