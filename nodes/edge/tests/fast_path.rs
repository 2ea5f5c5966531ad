//! A fast path changes nothing that clients see.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use crate::support::{ask, server};
use edge::{ApiError, Caller, FastAnswer, FastPath, PlainRequest};

/// Answers lists of notes without parameters, or with a title, and counts them.
struct Notes(Arc<AtomicUsize>);

impl FastPath for Notes {
    fn answer<'a>(&'a self, request: &PlainRequest<'_>, caller: Caller) -> Option<FastAnswer<'a>> {
        let mut title = None;
        for (name, value) in request.parameters() {
            match &*name {
                "title" => edge::set_once(&mut title, (value.len() <= 20).then(|| value.into_owned()))?,
                _ => return None,
            }
        }
        self.0.fetch_add(1, Ordering::Relaxed);
        Some(Box::pin(async move {
            assert!(caller.call().trace.is_some(), "every request belongs to a trace");
            match title.as_deref() {
                Some("gone") => Err(ApiError::gone("It was here.")),
                Some("panic") => panic!("a fast path that panics"),
                Some("slow") => {
                    tokio::time::sleep(std::time::Duration::from_millis(50)).await;
                    Ok(b"{\"items\":[],\"next_cursor\":null}".to_vec())
                }
                Some("never") => std::future::pending().await,
                Some(_) | None => Ok(b"{\"items\":[],\"next_cursor\":null}".to_vec()),
            }
        }))
    }
}

/// A request, its headers, the status of the response, and whether the fast path answers.
type Case = (&'static str, &'static [(&'static str, &'static str)], u16, bool);

#[tokio::test]
async fn responses_have_the_same_headers_as_without_it() {
    let taken = Arc::new(AtomicUsize::new(0));
    let fast = server().fast_path("/v1/notes", Notes(Arc::clone(&taken))).endpoint();
    let usual = server().endpoint();
    let table: &[Case] = &[
        ("GET /v1/notes", &[], 200, true),
        ("GET /v1/notes?title=a%20b", &[("accept", "application/json")], 200, true),
        ("GET /v1/notes", &[("origin", "https://app.example"), ("accept-language", "de")], 200, true),
        ("GET /v1/notes", &[("authorization", "Bearer good"), ("x-request-id", "mine")], 200, true),
        ("GET /v1/notes", &[("if-none-match", "*")], 304, true),
        ("GET /v1/notes", &[("x-forwarded-for", "192.0.2.1")], 200, true),
        // All others are answered by the operation.
        ("HEAD /v1/notes", &[], 200, false),
        ("GET /v1/notes?limit=0", &[], 400, false),
        ("GET /v1/notes?title=a&title=b", &[], 400, false),
        ("GET /v1/notes?colour=red", &[], 400, false),
        ("GET /v1/notes", &[("authorization", "Basic eA==")], 401, false),
        ("GET /v1/notes", &[("accept", "text/html")], 406, false),
        ("GET /v1/notes", &[("accept-encoding", "*;q=0")], 406, false),
        ("GET /v1/notes", &[("expect", "magic")], 417, false),
        ("GET /v1/notes", &[("host", "a b")], 400, false),
        ("GET /v1/notes/7", &[], 200, false),
        ("POST /v1/notes", &[], 401, false),
    ];
    for (line, headers, status, is_fast) in table {
        let before = taken.load(Ordering::Relaxed);
        let (answer, expected) = (ask(&fast, line, headers, "").await, ask(&usual, line, headers, "").await);
        assert_eq!((answer.status, expected.status), (*status, *status), "{line} {headers:?}");
        assert_eq!(taken.load(Ordering::Relaxed) > before, *is_fast, "{line} {headers:?}");
        // What differs between two responses, or between these two bodies.
        let own = ["x-request-id", "traceresponse", "etag", "content-length", "ratelimit"];
        let shown = |answer: &crate::support::Answer| {
            let same = answer.headers.iter().filter(|(name, _)| !own.contains(&name.as_str()));
            same.map(|(name, value)| format!("{name}: {value:?}")).collect::<Vec<_>>()
        };
        assert_eq!(shown(&answer), shown(&expected), "{line} {headers:?}");
        for name in own {
            assert_eq!(
                answer.headers.contains_key(name),
                expected.headers.contains_key(name),
                "{line}: {name}"
            );
        }
    }
}

#[tokio::test]
async fn failures_are_problems() {
    let server = server().fast_path("/v1/notes", Notes(Arc::default())).endpoint();
    for (title, status, slug) in
        [("gone", 410, "gone"), ("panic", 500, "internal"), ("never", 503, "unavailable")]
    {
        let answer = ask(&server, &format!("GET /v1/notes?title={title}"), &[], "").await;
        assert_eq!((answer.status, answer.slug().as_str()), (status, slug), "{title}");
    }
    assert_eq!(ask(&server, "GET /v1/notes?title=slow", &[], "").await.status, 200);
}

#[tokio::test]
#[should_panic(expected = "no operation reads /v1/walls")]
async fn a_fast_path_belongs_to_an_operation() {
    let _ = server().fast_path("/v1/walls", Notes(Arc::default())).endpoint();
}
