//! The hotel's logo and colour, and the link and the widget for its other sites.

use contracts::HotelTask;
use contracts::search::{ListPhotos, PhotoSubject};
use poem::http::Method;
use poem::web::Path;
use poem::{Request, Response, handler};
use serde_json::json;

use super::{Property, outcome, reasons};
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, PageContext, PageError, text};

/// Shows the page, or saves the colour. The logo is uploaded like a photo.
#[handler]
pub(in crate::desk) async fn show(
    request: &Request,
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let mut errors = Vec::new();
    if request.method() == Method::POST {
        context.check_form(&fields)?;
        let colour = Some(fields.get("colour")).filter(|_| fields.get("do") != "reset");
        let saved =
            Property::read(request, &desk).await?.patch(&[], &json!({ "colour": colour }), &fields).await?;
        match outcome(&mut context, &desk, saved, "/hotel/website")? {
            Ok(response) => return Ok(response),
            Err(problem) => errors = reasons(context.locale, &problem),
        }
    }
    let dependencies = &context.site.dependencies;
    let photos = dependencies.client.call(&desk.call, ListPhotos { hotel: desk.hotel.id }).await?;
    let logo = photos.iter().find(|photo| photo.subject == PhotoSubject::Logo);
    let url = format!("{}/hotels/{}", dependencies.public_url, desk.hotel.id);
    let view = json!({
        "version": desk.version, "errors": errors, "colour": desk.hotel.colour.map(|colour| colour.to_string()),
        "logo": logo.map(|logo| json!({ "id": logo.id.to_string(), "src": logo.path(logo.width()) })),
        "link": format!("<a href=\"{url}\">{}</a>", text!(context.locale, "desk-book-now")), "widget": format!("<script src=\"{url}/widget.js\" async></script>"),
        "id": desk.hotel.id.to_string(),
    });
    desk.page(&mut context, "desk/website.html", Section::Hotel, "desk-website", view)
}
