//! Generated pictures. All their data is in the URL, so they can be cached forever.

use domain::HotelId;
use input::{Input, Int, Text};
use poem::http::header;
use poem::web::Path;
use poem::{Response, handler};

use crate::illustration::{self, Scene};
use crate::kit::{Fields, Form, PageContext, PageError};
use crate::parts::picture::population;

const IMMUTABLE: &str = "public, max-age=31536000, immutable";

fn svg(drawn: String) -> Response {
    Response::builder().content_type("image/svg+xml").header(header::CACHE_CONTROL, IMMUTABLE).body(drawn)
}

/// The parameters of a picture.
#[derive(Clone, Input)]
struct Look {
    #[input(Int<0, 23>)]
    hour: u8,
    #[input(Int<-90, 90>, default)]
    latitude: i8,
    #[input(Int<0, 4_294_967_295>, default)]
    size: u32,
    #[input(Int<0, 255>, default)]
    stars: u8,
    #[input(Text<0, 5>, default)]
    wide: String,
    #[input(Text<0, 5>, default)]
    narrow: String,
}

fn look(context: &PageContext, fields: &Fields) -> Result<Look, PageError> {
    Form::new(context).read(fields).ok_or(PageError::NotFound)
}

#[handler]
pub(super) async fn hotel(
    context: PageContext,
    Path(name): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let id: HotelId = name.strip_suffix(".svg").and_then(|id| id.parse().ok()).ok_or(PageError::NotFound)?;
    let Look { hour, latitude, size, stars, wide, .. } = look(&context, &fields)?;
    let (stars, latitude, population) = (stars.min(5), latitude.into(), population(size));
    Ok(svg(Scene { id: id.0, stars, latitude, population, hour, wide: wide == "true" }.draw()))
}

#[handler]
pub(super) async fn city(
    context: PageContext,
    Path(name): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let id: u64 = name.strip_suffix(".svg").and_then(|id| id.parse().ok()).ok_or(PageError::NotFound)?;
    let Look { hour, latitude, size, .. } = look(&context, &fields)?;
    Ok(svg(illustration::vignette(id, latitude.into(), population(size), hour)))
}

#[handler]
pub(super) async fn skyline(context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let Look { hour, narrow, .. } = look(&context, &fields)?;
    Ok(svg(illustration::skyline(hour, narrow == "true")))
}

/// Browsers request this path even though pages link another icon.
#[handler]
pub(super) async fn icon(mut context: PageContext) -> Result<Response, PageError> {
    let address = context.site.assets.url("icon.svg");
    Ok(context.redirect(&address))
}
