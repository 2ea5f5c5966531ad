//! Photos that hotels have uploaded. An id belongs to one file permanently, so they can be cached indefinitely.

use contracts::search::GetPhotoFile;
use domain::PhotoId;
use group::Failure;
use poem::http::header;
use poem::web::Path;
use poem::{Response, handler};

use crate::kit::{PageContext, PageError};

const IMMUTABLE: &str = "public, max-age=31536000, immutable";

#[handler]
pub(super) async fn photo(
    context: PageContext,
    Path((photo, file)): Path<(String, String)>,
) -> Result<Response, PageError> {
    let photo: PhotoId = photo.parse().map_err(|_| PageError::NotFound)?;
    let width = file.strip_suffix(".jpg").and_then(|width| width.parse().ok()).ok_or(PageError::NotFound)?;
    let client = &context.site.dependencies.client;
    match client.call(&context.anonymous(), GetPhotoFile { photo, width }).await {
        Ok(file) => Ok(Response::builder()
            .content_type("image/jpeg")
            .header(header::CACHE_CONTROL, IMMUTABLE)
            .body(file.jpeg)),
        Err(Failure::Refused(_)) => Err(PageError::NotFound),
        Err(failure) => Err(failure.into()),
    }
}
