//! Problem types: the meaning of each, its remedy, and the operations that return it. The texts are in `openapi/problems.toml`.

use std::collections::BTreeMap;

use edge::ProblemType;
use serde::{Deserialize, Serialize};

use crate::markdown::Text;
use crate::operations::Operation;

const SOURCE: &str = include_str!("../../problems.toml");

/// The entry of a problem type.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct Explanation {
    means: String,
    #[serde(rename = "do")]
    advice: String,
    /// The operations that answer it.
    #[serde(default)]
    operations: Vec<String>,
    /// Or all operations of a kind.
    every: Option<Every>,
}

/// Operations that return a problem type because of their inputs.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Every {
    Operation,
    AccessToken,
    Scope,
    IdInPath,
    Body,
    Cursor,
    IdempotencyKey,
    IfMatch,
}

impl Every {
    fn words(self) -> &'static str {
        match self {
            Self::Operation => "Any operation.",
            Self::AccessToken => "Every operation that takes an access token.",
            Self::Scope => "Every operation that requires a scope.",
            Self::IdInPath => "Every operation with an id in its path.",
            Self::Body => "Every operation with a request body.",
            Self::Cursor => "Every list with a `cursor`.",
            Self::IdempotencyKey => "Every operation that takes an `Idempotency-Key`.",
            Self::IfMatch => "Every operation that takes an `If-Match`.",
        }
    }
}

/// A problem type with its explanation.
#[derive(Debug, Serialize)]
pub(crate) struct Problem {
    pub slug: &'static str,
    pub title: &'static str,
    pub status: u16,
    pub means: Text,
    pub advice: Text,
    /// The kind of operations that answer it.
    pub every: Option<Text>,
    /// The operations that answer it.
    pub operations: Vec<Operation>,
}

/// Explains problem types, in the order of their statuses and names.
///
/// # Errors
/// The types that have no entry in `openapi/problems.toml`, and operations in it that do not exist.
pub(crate) fn explain(
    kinds: &[&'static ProblemType],
    operations: &[Operation],
) -> (Vec<Problem>, Vec<String>) {
    let mut complaints = Vec::new();
    let explanations: BTreeMap<String, Explanation> = toml::from_str(SOURCE).unwrap_or_else(|error| {
        complaints.push(format!("openapi/problems.toml: {error}"));
        BTreeMap::new()
    });
    let exists = |id: &String| operations.iter().any(|operation| operation.id == *id);
    let mut problems = Vec::new();
    for kind in kinds {
        let Some(explanation) = explanations.get(kind.slug) else {
            complaints.push(format!("openapi/problems.toml does not explain `{}`", kind.slug));
            continue;
        };
        let unknown = explanation.operations.iter().filter(|id| !exists(id));
        complaints.extend(unknown.map(|id| format!("`{}` names `{id}`, which does not exist", kind.slug)));
        if explanation.operations.is_empty() && explanation.every.is_none() {
            complaints.push(format!("`{}` names no operation that answers it", kind.slug));
        }
        let named = operations.iter().filter(|operation| explanation.operations.contains(&operation.id));
        problems.push(Problem {
            slug: kind.slug,
            title: kind.title,
            status: kind.status,
            means: Text::new(&explanation.means),
            advice: Text::new(&explanation.advice),
            every: explanation.every.map(|every| Text::new(every.words())),
            operations: named.cloned().collect(),
        });
    }
    problems.sort_by_key(|problem| (problem.status, problem.slug));
    (problems, complaints)
}
