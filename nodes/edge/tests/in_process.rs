//! Calls of operations in the process, by an endpoint that offers them in another protocol.

use crate::support::{ask, server};
use edge::{InProcess, OwnErrorFormat, Problem};
use poem::http::StatusCode;
use poem::{Endpoint, IntoResponse, Request, Response};
use serde_json::{Value, json};

/// Reads the note that the query names, and returns what the operation returned.
struct Reader;

impl Endpoint for Reader {
    type Output = Response;

    async fn call(&self, request: Request) -> poem::Result<Response> {
        let api = InProcess::of(&request).expect("the route gets the operations");
        let id = request.uri().query().unwrap_or_default().to_owned();
        // As a protocol with tasks of its own does.
        let read = tokio::spawn(async move {
            let note: Result<Value, Problem> = match id.as_str() {
                "list" => api.get(&["v1", "notes"], &[("limit", "2".to_owned())]).await,
                "wrong" => api.get(&["v1", "notes"], &[("limt", "2".to_owned())]).await,
                "new" => api.post(&["v1", "notes"], &json!({ "title": "free" })).await,
                id => api.get(&["v1", "notes", id], &[]).await,
            };
            note
        });
        let mut response = match read.await.unwrap() {
            Ok(value) => value.to_string().into_response(),
            Err(problem) => (StatusCode::BAD_GATEWAY, problem.kind().slug).into_response(),
        };
        response.set_data(OwnErrorFormat);
        Ok(response)
    }
}

#[tokio::test]
async fn an_endpoint_calls_operations_for_its_caller() {
    let server = server().route("/reader", edge::get(Reader)).endpoint();
    let read = async |query: &str, headers: &[(&str, &str)]| {
        ask(&server, &format!("GET /reader?{query}"), headers, "").await
    };
    let sent = [("x-request-id", "mine"), ("authorization", "Bearer good")];
    assert_eq!(read("request-id", &sent).await.json()["id"], "mine");
    let trace =
        read("trace", &[("traceparent", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01")]).await;
    assert!(trace.json()["id"].as_str().unwrap().contains("4bf92f3577b34da6a3ce929d0e0e4736"));
    assert_eq!(read("list", &[]).await.json()["items"].as_array().unwrap().len(), 2);
    // The response keeps its own error format, and the operation has checked the request as any other.
    for (query, headers, slug) in [
        ("wrong", &[][..], "invalid-request"),
        ("busy", &[], "unavailable"),
        ("new", &[], "unauthenticated"),
        ("new", &sent, "invalid-request"),
    ] {
        let refused = read(query, headers).await;
        assert_eq!((refused.status, refused.text.as_str()), (502, slug), "{query}");
    }
}
