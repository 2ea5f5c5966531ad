//! Uploaded photos and generated pictures. They can be cached forever: the id of a photo belongs to one file, and all data of a
//! picture is in its URL.

use contracts::search::GetPhotoFile;
use domain::HotelId;
use input::{Input, Int};
use poem::{Response, handler};

use crate::illustration::{self, Scene};
use crate::kit::download::{IMMUTABLE, content};
use crate::kit::{Fields, Form, PageContext, PageError};
use crate::parts::picture::population;

fn svg(drawn: String) -> Response {
    content("image/svg+xml", IMMUTABLE, drawn)
}

#[handler]
pub(super) async fn photo(context: PageContext) -> Result<Response, PageError> {
    let request = GetPhotoFile { photo: context.param("photo")?, width: context.file_param("file", ".jpg")? };
    Ok(content("image/jpeg", IMMUTABLE, context.find(&context.anonymous(), request).await?.jpeg))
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
    wide: bool,
    narrow: bool,
}

fn look(context: &PageContext, fields: &Fields) -> Result<Look, PageError> {
    Form::new(context).read(fields).ok_or(PageError::NotFound)
}

#[handler]
pub(super) async fn hotel(context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let id: HotelId = context.file_param("hotel", ".svg")?;
    let Look { hour, latitude, size, stars, wide, .. } = look(&context, &fields)?;
    let stars = stars.min(5);
    let latitude = latitude.into();
    let population = population(size);
    Ok(svg(Scene { id: id.0, stars, latitude, population, hour, wide }.draw()))
}

#[handler]
pub(super) async fn city(context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let id: u64 = context.file_param("city", ".svg")?;
    let Look { hour, latitude, size, .. } = look(&context, &fields)?;
    Ok(svg(illustration::vignette(id, latitude.into(), population(size), hour)))
}

#[handler]
pub(super) async fn skyline(context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let Look { hour, narrow, .. } = look(&context, &fields)?;
    Ok(svg(illustration::skyline(hour, narrow)))
}

/// Browsers request this path even though pages link another icon.
#[handler]
pub(super) async fn icon(mut context: PageContext) -> Result<Response, PageError> {
    let address = context.site.assets.url("icon.svg");
    Ok(context.redirect(&address))
}
