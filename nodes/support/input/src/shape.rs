//! The form and the limits of a value.

use serde_json::Value;

/// The form and the limits of a value, for schemas and forms.
#[derive(Debug, Clone, PartialEq)]
pub enum Shape {
    /// Lengths are in characters. `pattern` is a regular expression that every valid text matches.
    Text {
        min: usize,
        max: usize,
        kind: TextKind,
        pattern: Option<&'static str>,
    },
    Integer {
        min: i64,
        max: i64,
        unit: Unit,
    },
    Decimal {
        min: i64,
        max: i64,
    },
    Flag,
    Choice {
        name: &'static str,
        doc: &'static str,
        values: &'static [&'static str],
    },
    List {
        min: usize,
        max: usize,
        item: Box<Shape>,
    },
    /// Any JSON, such as the data of a template.
    Any,
    /// An object with any names.
    Map(Box<Shape>),
    Record {
        name: &'static str,
        doc: &'static str,
        members: &'static [Member],
    },
}

/// The kind of a text, by which a form chooses its field.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TextKind {
    Line,
    Lines,
    /// Not trimmed, and never shown again.
    Secret,
    Email,
    Phone,
    Url,
    Date,
    /// A date and a time with an offset (RFC 3339).
    Instant,
    Time,
    Colour,
}

/// The unit of a whole number. Forms show amounts in whole units, hours in days, and thousandths in percent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unit {
    Count,
    /// Minor units of a currency.
    Money,
    Hours,
    Thousandths,
}

/// A member of a record.
#[derive(Debug, Clone, PartialEq)]
pub struct Member {
    pub name: &'static str,
    pub doc: &'static str,
    pub shape: Shape,
    pub presence: Presence,
    /// An import that lacks it keeps the stored value.
    pub is_kept: bool,
    /// It is set at creation, and cannot be changed.
    pub is_fixed: bool,
    /// Although an input can lack it, a response always has it.
    pub is_shown: bool,
    /// It is written, and never read.
    pub is_read_only: bool,
}

/// Whether a member can be absent.
#[derive(Debug, Clone, PartialEq)]
pub enum Presence {
    Required,
    /// It is always written, and has this value if an input lacks it.
    Default(Value),
    /// It is not written while it has this value, which is null for an `Option`.
    Optional(Value),
}

impl Shape {
    /// A text of one line.
    pub const fn line(min: usize, max: usize) -> Self {
        Self::text(TextKind::Line, min, max)
    }

    pub const fn text(kind: TextKind, min: usize, max: usize) -> Self {
        Self::Text { min, max, kind, pattern: None }
    }

    /// A text that matches a regular expression.
    pub const fn matching(pattern: &'static str, min: usize, max: usize) -> Self {
        Self::Text { min, max, kind: TextKind::Line, pattern: Some(pattern) }
    }
}
