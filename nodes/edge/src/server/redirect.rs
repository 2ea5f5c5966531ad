//! The plain HTTP port of a site with TLS: it answers the challenges of ACME (RFC 8555, 8.3), and redirects everything else.

use std::net::SocketAddr;
use std::sync::Arc;

use futures::future::BoxFuture;
use poem::endpoint::BoxEndpoint;
use poem::http::{StatusCode, header};
use poem::{EndpointExt, Request, Response};

const CHALLENGES: &str = "/.well-known/acme-challenge/";

/// The port, and the answers to challenges.
#[derive(Clone)]
pub struct Redirect {
    pub address: SocketAddr,
    /// The key authorization for a token, if its challenge is open.
    pub challenge: Arc<dyn Fn(String) -> BoxFuture<'static, Option<String>> + Send + Sync>,
}

impl Redirect {
    pub(super) fn endpoint(self, public_url: String) -> BoxEndpoint<'static, Response> {
        let respond = move |request: Request| {
            let answer =
                request.uri().path().strip_prefix(CHALLENGES).map(|token| (self.challenge)(token.to_owned()));
            let path =
                request.uri().path_and_query().map(|path| path.as_str()).filter(|path| path.starts_with('/'));
            let target = format!("{public_url}{}", path.unwrap_or("/"));
            async move {
                match answer {
                    Some(answer) => answer.await.map_or(StatusCode::NOT_FOUND.into(), Response::from),
                    None => Response::builder()
                        .status(StatusCode::PERMANENT_REDIRECT)
                        .header(header::LOCATION, target)
                        .finish(),
                }
            }
        };
        poem::endpoint::make(respond).boxed()
    }
}
