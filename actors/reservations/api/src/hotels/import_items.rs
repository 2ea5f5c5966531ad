//! The body of an import: a JSON array of hotels, or a hotel on each line (NDJSON), as exports and log tools
//! write. The client's content type is ignored.

use edge::{ApiError, Problem, array_items, problem_types};
use poem::{Request, RequestBody, Result};
use poem_openapi::registry::{MetaRequest, MetaSchema, MetaSchemaRef};
use poem_openapi::types::Type;
use poem_openapi::{ApiExtractor, ExtractParamOptions};

use super::import::{BYTES_MAX, ITEMS_MAX};

type HotelCreate = api_types::Creation<domain::input::HotelInput>;

/// The JSON text of each hotel with its number from 1: its position in the array, or its line.
pub(crate) struct ImportItems(pub Vec<(u32, String)>);

impl<'a> ApiExtractor<'a> for ImportItems {
    edge::request_body!(HotelCreate);

    /// NDJSON is not in the document: some generators refuse a document with a media type that they do not know.
    fn request_meta() -> Option<MetaRequest> {
        let schema = MetaSchema {
            description: Some("The hotels to create or to update."),
            items: Some(Box::new(HotelCreate::schema_ref())),
            min_items: Some(1),
            max_items: Some(ITEMS_MAX),
            ..MetaSchema::new("array")
        };
        Some(edge::request_meta("application/json", MetaSchemaRef::Inline(Box::new(schema))))
    }

    async fn from_request(
        _: &'a Request,
        body: &mut RequestBody,
        _: ExtractParamOptions<()>,
    ) -> Result<Self> {
        let bytes = body.take()?.into_bytes_limit(BYTES_MAX).await;
        let large = |_| {
            ApiError::from(Problem::new(&problem_types::TOO_LARGE).detail("A request takes at most 1 MiB."))
        };
        let text = edge::text_file::decode(&bytes.map_err(large)?);
        let text = text.map_err(|_| ApiError::bad_request("The body is not UTF-8."))?;
        let items = match text.trim_start().strip_prefix('[') {
            Some(rest) => array_items(rest).ok_or_else(|| {
                ApiError::bad_request(
                    "The body is neither an array of JSON objects nor one JSON object on each line.",
                )
            })?,
            None => text.lines().collect(),
        };
        let numbered = (1u32..).zip(items).filter(|(_, item)| !item.trim().is_empty());
        let items: Vec<_> = numbered.map(|(number, item)| (number, item.to_owned())).collect();
        if items.is_empty() {
            return Err(ApiError::bad_request("The body contains no hotel.").into());
        }
        Ok(Self(items))
    }
}
