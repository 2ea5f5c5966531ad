//! Two managers have changed the hotel at the same time. The form keeps the later one's values, and lists those that are stored.

use crate::kit::{Locale, text};
use edge::{Problem, problem_types};
use serde_json::Value;

/// The most differences that are listed.
const SHOWN_MAX: usize = 12;

pub(super) fn is_conflict(problem: &Problem) -> bool {
    problem.kind().slug == problem_types::PRECONDITION_FAILED.slug
}

/// Gives a conflict an error for each value of `body` that differs from the stored `property`. `path` is empty or names a room type.
pub(super) fn with_both_versions(problem: Problem, property: &Value, path: &[&str], body: &Value) -> Problem {
    if !is_conflict(&problem) {
        return problem;
    }
    let mut room_types = property["room_types"].as_array().into_iter().flatten();
    let stored = path.get(1).map_or(Some(property), |id| room_types.find(|room_type| room_type["id"] == *id));
    let mut found = Vec::new();
    differences("", stored.unwrap_or(&Value::Null), body, &mut found);
    found.into_iter().take(SHOWN_MAX).fold(problem, |problem, (pointer, both)| problem.field(pointer, both))
}

pub(super) fn reasons(locale: Locale, problem: &Problem) -> Vec<String> {
    let first = text!(locale, "desk-someone-else-changed-hotel");
    let difference = |error: &edge::FieldError| {
        let (theirs, yours) = error.detail.split_once('\n').unwrap_or_default();
        text!(
            locale,
            "desk-label-theirs-stored",
            label = super::fields::label(locale, &error.pointer),
            theirs = theirs,
            yours = yours
        )
    };
    std::iter::once(first).chain(problem.errors().iter().map(difference)).collect()
}

/// Adds the pointer of each value that differs, with both values on a line each.
fn differences(pointer: &str, stored: &Value, typed: &Value, found: &mut Vec<(String, String)>) {
    let text = |value: &Value| match value {
        Value::Null => String::new(),
        Value::String(text) => text.replace('\n', " "),
        other => other.as_f64().map_or_else(|| other.to_string(), |number| number.to_string()),
    };
    match typed {
        Value::Object(members) => members
            .iter()
            .for_each(|(name, value)| differences(&format!("{pointer}/{name}"), &stored[name], value, found)),
        Value::Array(items) => {
            for index in 0..items.len().max(stored.as_array().map_or(0, Vec::len)) {
                differences(&format!("{pointer}/{index}"), &stored[index], &typed[index], found);
            }
        }
        _ if text(stored) != text(typed) && !(stored.is_null() && *typed == false) => {
            found.push((pointer.to_owned(), format!("{}\n{}", text(stored), text(typed))));
        }
        _ => {}
    }
}
