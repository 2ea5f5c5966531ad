//! Tool failures in a form that an assistant can use: the problem from the REST API, and the next step.

use edge::Problem;
use rmcp::model::{CallToolResult, ContentBlock};
use serde_json::{Value, json};

/// Why a tool did nothing.
#[derive(Debug)]
pub(crate) enum Failed {
    /// An operation of the REST API refused.
    Problem(Box<Problem>),
    /// The tool refused, and what to do.
    Advice { detail: String, what_to_do: &'static str },
}

impl From<Problem> for Failed {
    fn from(problem: Problem) -> Self {
        Self::Problem(Box::new(problem))
    }
}

impl Failed {
    pub fn new(detail: impl Into<String>, what_to_do: &'static str) -> Self {
        Self::Advice { detail: detail.into(), what_to_do }
    }

    /// The result of the tool: text, since structured content has to be that of a success.
    pub fn to_result(&self) -> CallToolResult {
        let value = match self {
            Self::Advice { detail, what_to_do } => json!({ "detail": detail, "what_to_do": what_to_do }),
            Self::Problem(problem) => described(problem),
        };
        CallToolResult::error(vec![ContentBlock::text(value.to_string())])
    }
}

fn described(problem: &Problem) -> Value {
    let kind = problem.kind();
    let mut value = json!({
        "type": format!("/problems/{}", kind.slug),
        "detail": problem.detail_text().unwrap_or(kind.title),
    });
    if !problem.errors().is_empty() {
        value["errors"] = json!(problem.errors());
    }
    if let Some(what_to_do) = what_to_do(kind.slug) {
        value["what_to_do"] = json!(what_to_do);
    }
    if let Some(secs) = problem.retry_after_secs() {
        value["retry_after_seconds"] = json!(secs);
    }
    value
}

/// The assistant's next step. `None` where the detail is sufficient.
fn what_to_do(slug: &str) -> Option<&'static str> {
    Some(match slug {
        "invalid-request" | "unprocessable" | "stay-in-the-past" => {
            "Correct the arguments that `errors` names, and call the tool again."
        }
        "no-such-city" => {
            "Call search_destinations, and pass the `id` of the right place. If it is not listed, pass its coordinates as `near`."
        }
        "not-found" => {
            "Copy the id from the result of another tool. A reservation can only be read by whoever made it."
        }
        "bad-cursor" => "Call the tool again without `cursor`.",
        "sold-out" | "stop-sell" | "stay-restricted" | "inactive" => {
            "Call list_offers again for another room, or search for other dates or hotels."
        }
        "too-many-holds" => {
            "Pay for a held reservation or cancel it first: list_reservations with the status `held` finds them. \
             Or tell the guest to send the hotel an enquiry, on this server's page /enquire/HOTEL_ID."
        }
        "already-paid" | "not-payable" | "wrong-status" | "payment-open" => {
            "Read the reservation with get_reservation to see its status."
        }
        "cancellation-closed" => "Tell the guest to contact the hotel.",
        "too-many-attempts" => "Reserve the room again to try another card.",
        "rate-limited" | "unavailable" | "request-timeout" => {
            "Wait for `retry_after_seconds`, and call the tool again."
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use edge::problem_types;

    use super::*;

    fn text(failed: &Failed) -> Value {
        let result = serde_json::to_value(failed.to_result()).unwrap();
        assert_eq!(result["isError"], true);
        assert!(result.get("structuredContent").is_none());
        serde_json::from_str(result["content"][0]["text"].as_str().unwrap()).unwrap()
    }

    #[test]
    fn a_problem_says_what_to_do() {
        let problem = Problem::new(&problem_types::INVALID).field("/check_in", "not-a-date", "not a date");
        assert_eq!(
            text(&problem.into()),
            json!({
                "type": "/problems/invalid-request", "detail": "Some fields of the request are invalid",
                "errors": [{ "pointer": "/check_in", "code": "not-a-date", "detail": "not a date" }],
                "what_to_do": "Correct the arguments that `errors` names, and call the tool again.",
            })
        );
        let busy = text(&Problem::new(&problem_types::UNAVAILABLE).retry_after(3).into());
        assert_eq!(busy["retry_after_seconds"], 3);
        assert_eq!(text(&Failed::new("a", "b")), json!({ "detail": "a", "what_to_do": "b" }));
    }
}
