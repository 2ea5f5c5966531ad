//! The booking widget for other sites, and the style sheet of a hotel's colour.

use domain::{Colour, HotelId};
use poem::web::Path;
use poem::{Response, handler};
use serde::Serialize;

use super::lookup;
use crate::kit::format::today_in;
use crate::kit::{PageContext, PageError, download, text};

/// The colour of the button for hotels without their own.
const USUAL_COLOUR: Colour = Colour([0x1f, 0x4d, 0x3a]);

/// The argument of `widget.js`.
#[derive(Serialize)]
struct WidgetSettings<'a> {
    action: String,
    name: &'a str,
    lang: &'a str,
    dir: &'a str,
    today: String,
    colour: String,
    labels: WidgetLabels,
}

#[derive(Serialize)]
struct WidgetLabels {
    check_in: String,
    check_out: String,
    guests: String,
    submit: String,
}

/// A script that puts a form for dates and guests in its own place. The form opens the hotel's page, so the other site never sees a
/// guest's data, and needs neither frames nor cookies.
#[handler]
pub(super) async fn script(context: PageContext) -> Result<Response, PageError> {
    let id: HotelId = context.param("hotel")?;
    let hotel = lookup::listed_hotel(&context, id).await?.profile;
    let locale = context.locale;
    let settings = WidgetSettings {
        action: format!("{}/hotels/{id}#rooms", context.site.dependencies.public_url),
        name: &hotel.name,
        lang: locale.language.code(),
        dir: locale.language.direction(),
        today: today_in(context.now, &hotel.time_zone).to_string(),
        colour: hotel.colour.unwrap_or(USUAL_COLOUR).readable_on(Colour::WHITE).to_string(),
        labels: WidgetLabels {
            check_in: text!(locale, "check-in"),
            check_out: text!(locale, "check-out"),
            guests: text!(locale, "search-adults"),
            submit: text!(locale, "widget-submit"),
        },
    };
    let settings =
        serde_json::to_string(&settings).map_err(|error| PageError::Internal(error.to_string()))?;
    let source = format!("{}({settings});\n", include_str!("widget.js").trim_end());
    Ok(download::content("text/javascript; charset=utf-8", "private, max-age=300", source))
}

#[handler]
pub(super) async fn colour(Path(file): Path<String>) -> Result<Response, PageError> {
    let colour = file.strip_suffix(".css").and_then(|digits| format!("#{digits}").parse().ok());
    let sheet = crate::kit::brand::style_sheet(colour.ok_or(PageError::NotFound)?);
    Ok(download::content("text/css; charset=utf-8", "public, max-age=86400", sheet))
}
