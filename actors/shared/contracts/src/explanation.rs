//! The one declaration of a refusal: its code, which names its words in `wording`, its problem in REST, and its field.

use domain::party::{PartyError, ROOMS_MAX};
use domain::{Currency, Date, Money, Percent, StayDates, StayError};
use input::{Code, Value};
use protocol::{ProblemType, Timestamp};

use crate::reservations::LocalTime;

/// A refusal. Derive it, with an attribute on each variant:
///
/// ```text
/// #[refusal("refused-sold-out", date = night, problem = problems::SOLD_OUT, pub night)]
/// SoldOut { night: Date },
/// ```
///
/// The attribute begins with the code, or with an inner refusal whose explanation it takes over. It can go on with:
///
/// - `name` or `name = expression`: a variable of the message. The variant's fields are in scope, and that of a tuple is `value`;
/// - `pub name` or `pub name = expression`: a member of the problem;
/// - `problem = …`, unless the inner refusal has one; `field = …`; `retry_after = …`.
///
/// A variant can have several attributes. All but the last begin with `if condition,`.
pub trait Explain {
    fn explain(&self) -> Explanation;

    /// See [`Explanation::field`]. Empty if there is none.
    fn field(&self) -> &'static str {
        self.explain().field.unwrap_or_default()
    }
}

#[derive(Debug, Clone, Default)]
pub struct Explanation {
    pub code: &'static str,
    pub variables: Vec<(&'static str, Variable)>,
    /// The JSON pointer of the value in the request that has caused it, without the first slash.
    pub field: Option<&'static str>,
    /// `None`: the request cannot be processed.
    pub problem: Option<&'static ProblemType>,
    pub members: Vec<(&'static str, Variable)>,
    pub retry_after_secs: Option<u32>,
}

/// A value that pages and REST each format in their own way.
#[derive(Debug, Clone, derive_more::From)]
pub enum Variable {
    Plain(Value),
    Date(Date),
    Money(Money),
    Instant(Timestamp),
    LocalTime(LocalTime),
    Percents(Vec<Percent>),
}

impl Explanation {
    pub(crate) fn new(code: &'static str) -> Self {
        Self { code, ..Self::default() }
    }

    pub(crate) fn variable(mut self, name: &'static str, value: Variable) -> Self {
        self.variables.push((name, value));
        self
    }

    pub(crate) fn member(mut self, name: &'static str, value: Variable) -> Self {
        self.members.push((name, value));
        self
    }

    pub(crate) fn field(self, field: &'static str) -> Self {
        Self { field: Some(field), ..self }
    }

    pub(crate) fn or_problem(self, problem: &'static ProblemType) -> Self {
        Self { problem: self.problem.or(Some(problem)), ..self }
    }

    pub(crate) fn retry_after(self, secs: u32) -> Self {
        Self { retry_after_secs: Some(secs), ..self }
    }
}

impl From<Code> for Explanation {
    fn from(code: Code) -> Self {
        Self {
            variables: code.values.into_iter().map(|(name, value)| (name, value.into())).collect(),
            ..Self::new(code.name)
        }
    }
}

pub(crate) trait ToVariable {
    fn to_variable(&self) -> Variable;
}

macro_rules! variables {
    ($Through:ty: $($Type:ty),+) => {$(
        impl ToVariable for $Type {
            fn to_variable(&self) -> Variable {
                <$Through>::from(self.to_owned()).into()
            }
        }
    )+};
}

variables!(Value: u8, u16, u32, usize, i32, i64, str, Vec<String>, Option<String>);
variables!(Variable: Date, Money, Timestamp, LocalTime, [Percent]);

impl ToVariable for Currency {
    fn to_variable(&self) -> Variable {
        self.code().to_variable()
    }
}

impl Explain for PartyError {
    fn explain(&self) -> Explanation {
        let code = match self {
            Self::Rooms => Code::new("invalid-party-rooms").with("max", ROOMS_MAX),
            Self::Guests => Code::new("invalid-party-guests"),
            Self::Children => Code::new("invalid-party-children"),
        };
        Explanation::from(code).field(Self::field(*self))
    }
}

impl Explain for StayError {
    fn explain(&self) -> Explanation {
        Explanation::from(match self {
            Self::Backwards => Code::new("invalid-stay-backwards"),
            Self::TooLong => Code::new("invalid-stay-too-long").with("nights", StayDates::NIGHTS_MAX),
        })
    }
}
