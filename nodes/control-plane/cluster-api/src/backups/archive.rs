//! The file of a backup, as a response that is read from its node while it is sent.

use std::io;

use futures::stream::{self, BoxStream, StreamExt};
use poem::http::header;
use poem::{Body, IntoResponse, Response};
use poem_openapi::ApiResponse;
use poem_openapi::registry::{MetaResponses, MetaSchema, Registry};

use super::files::file_name;
use crate::context::Context;

/// An archive.
pub struct Archive {
    id: String,
    bytes: u64,
    parts: BoxStream<'static, io::Result<Vec<u8>>>,
}

impl Archive {
    /// The archive of a backup that has this many bytes.
    pub fn new(context: Context, id: String, bytes: u64) -> Self {
        let of = id.clone();
        let parts = stream::try_unfold(0, move |at| {
            let context = context.clone();
            let id = of.clone();
            async move {
                let part = context.read_backup(&id, at).await?;
                let next = at + part.len() as u64;
                Ok(if part.is_empty() { None } else { Some((part, next)) })
            }
        });
        Self { id, bytes, parts: parts.boxed() }
    }
}

impl IntoResponse for Archive {
    fn into_response(self) -> Response {
        Response::builder()
            .content_type("application/octet-stream")
            .header(header::CONTENT_LENGTH, self.bytes)
            .header(header::CONTENT_DISPOSITION, format!("attachment; filename=\"{}\"", file_name(&self.id)))
            .header(header::CACHE_CONTROL, "no-store")
            .body(Body::from_bytes_stream(self.parts))
    }
}

impl ApiResponse for Archive {
    fn meta() -> MetaResponses {
        let schema = MetaSchema {
            description: Some("The archive, which only the cluster key opens."),
            ..MetaSchema::new_with_format("string", "binary")
        };
        crate::streamed("application/octet-stream", schema, "The file")
    }

    fn register(_registry: &mut Registry) {}
}
