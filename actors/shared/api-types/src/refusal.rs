//! The problem of a refusal.

use edge::{FieldError, Problem, ProblemType};
use language::Locale;
use wording::{Coded, Worded, for_developers};

/// A problem of this type with the English words of a refusal, and with its field if it has one.
pub fn refused(kind: &'static ProblemType, refusal: &impl Coded) -> Problem {
    let field = refusal.path().map(|pointer| refused_field(pointer, refusal));
    Problem::new(kind).detail(for_developers(refusal)).fields(field)
}

/// A refusal as the error of the field at `pointer`.
pub fn refused_field(pointer: impl Into<String>, refusal: &impl Coded) -> FieldError {
    FieldError {
        pointer: pointer.into(),
        code: refusal.code(Locale::DEFAULT).name,
        detail: for_developers(refusal),
    }
}
