//! Problem types: the meaning of each, its remedy, and the operations that return it. The texts are in `openapi/problems.toml`.

use std::collections::BTreeMap;

use edge::ProblemType;
use serde::{Deserialize, Serialize};

use crate::markdown::Text;
use crate::model::{Api, Operation};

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
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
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

    fn includes(self, operation: &Operation) -> bool {
        match self {
            Self::Operation => true,
            Self::AccessToken => operation.access.token,
            Self::Scope => !operation.access.scopes.is_empty(),
            Self::IdInPath => operation.path.contains('{'),
            Self::Body => operation.body.is_some(),
            Self::Cursor => operation.takes("cursor"),
            Self::IdempotencyKey => operation.takes("Idempotency-Key"),
            Self::IfMatch => operation.takes("If-Match"),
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
    pub operations: Vec<String>,
    #[serde(skip)]
    rule: Option<Every>,
}

/// The problem types that an operation answers.
#[derive(Debug, Serialize)]
pub(crate) struct Answered<'a> {
    /// Those of this operation.
    pub own: Vec<&'a Problem>,
    /// Those of all operations that take the same. Without those of any operation.
    pub common: Vec<&'a Problem>,
}

/// Explains problem types, in the order of their statuses and names.
///
/// # Errors
/// The types that have no entry in `openapi/problems.toml`, and operations in it that do not exist.
pub(crate) fn explain(kinds: &[&'static ProblemType], api: &Api) -> (Vec<Problem>, Vec<String>) {
    let mut complaints = Vec::new();
    let explanations: BTreeMap<String, Explanation> = toml::from_str(SOURCE).unwrap_or_else(|error| {
        complaints.push(format!("openapi/problems.toml: {error}"));
        BTreeMap::new()
    });
    let exists = |id: &String| api.operations().any(|(_, operation)| operation.id == *id);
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
        problems.push(Problem {
            slug: kind.slug,
            title: kind.title,
            status: kind.status,
            means: Text::new(&explanation.means),
            advice: Text::new(&explanation.advice),
            every: explanation.every.map(|every| Text::new(every.words())),
            operations: explanation.operations.iter().filter(|id| exists(id)).cloned().collect(),
            rule: explanation.every,
        });
    }
    problems.sort_by_key(|problem| (problem.status, problem.slug));
    (problems, complaints)
}

/// The problem types that an operation answers.
pub(crate) fn answered<'a>(problems: &'a [Problem], operation: &Operation) -> Answered<'a> {
    let (own, others): (Vec<_>, Vec<_>) =
        problems.iter().partition(|problem| problem.operations.contains(&operation.id));
    let common = others.into_iter().filter(|problem| {
        let documented = operation.errors.contains(&problem.status);
        let rule = problem.rule.filter(|rule| *rule != Every::Operation);
        documented && rule.is_some_and(|rule| rule.includes(operation))
    });
    Answered { own, common: common.collect() }
}
