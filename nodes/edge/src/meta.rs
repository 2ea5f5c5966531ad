//! The documentation of responses, as poem-openapi takes it.

use poem_openapi::registry::{
    MetaHeader, MetaMediaType, MetaResponse, MetaResponses, MetaSchema, MetaSchemaRef,
};

/// The documentation of a response with one media type.
pub fn response_meta(
    description: &'static str,
    status: u16,
    content_type: &'static str,
    schema: MetaSchemaRef,
) -> MetaResponses {
    let content = vec![MetaMediaType { content_type, schema }];
    let headers = Vec::new();
    MetaResponses {
        responses: vec![MetaResponse {
            description,
            status: Some(status),
            status_range: None,
            content,
            headers,
        }],
    }
}

/// Adds headers to the documentation of a response. The documents describe each of them once, by its name.
pub(crate) fn with_headers(mut meta: MetaResponses, names: &[&str]) -> MetaResponses {
    let header = |name: &&str| MetaHeader {
        name: (*name).to_owned(),
        description: None,
        required: false,
        deprecated: false,
        schema: MetaSchemaRef::Inline(Box::new(MetaSchema::ANY)),
    };
    meta.responses[0].headers.extend(names.iter().map(header));
    meta
}
