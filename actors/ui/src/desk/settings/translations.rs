//! The hotel's texts in the languages of the pages, one language at a time.

use contracts::HotelTask;
use domain::Translation;
use language::Language;
use poem::http::Method;
use poem::web::Path;
use poem::{Request, Response, handler};
use serde_json::json;

use super::{Property, outcome, reasons};
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, PageContext, PageError};

/// Shows the texts in the language `to`, or saves them.
#[handler]
pub(in crate::desk) async fn show(
    request: &Request,
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let (hotel, is_posted) = (&desk.hotel, request.method() == Method::POST);
    let own = if is_posted { fields.get("language") } else { hotel.language.as_deref().unwrap_or_default() };
    let mut codes = Language::ALL.into_iter().map(Language::code);
    let to = codes
        .clone()
        .find(|code| *code == fields.get("to"))
        .or_else(|| codes.find(|code| *code != own))
        .unwrap_or("en");
    let current = hotel.translatable_texts();
    let stored = |original: &str| {
        hotel.translations.iter().find(|known| known.language == to && known.original == original)
    };
    // Translations whose original has changed stay in the form, so that staff can copy from them.
    let outdated = hotel
        .translations
        .iter()
        .filter(|known| known.language == to && !current.contains(&known.original.as_str()));
    let originals = current.iter().copied().chain(outdated.map(|known| known.original.as_str()));
    let line = |(index, original): (usize, &str)| {
        let text = if is_posted {
            fields.get(&format!("text-{index}"))
        } else {
            stored(original).map_or("", |known| &known.text)
        };
        Translation { language: to.to_owned(), original: original.to_owned(), text: text.to_owned() }
    };
    let lines: Vec<_> = originals.enumerate().map(line).collect();
    let mut errors = Vec::new();
    if is_posted {
        context.check_form(&fields)?;
        let all = lines
            .iter()
            .filter(|line| !line.text.is_empty())
            .chain(hotel.translations.iter().filter(|known| known.language != to));
        let body = json!({ "language": Some(own).filter(|code| !code.is_empty()), "translations": all.collect::<Vec<_>>() });
        let saved = Property::read(request, &desk).await?.patch(&[], &body, &fields).await?;
        match outcome(&mut context, &desk, saved, &format!("/hotel/translations?to={to}"))? {
            Ok(response) => return Ok(response),
            Err(problem) => errors = reasons(context.locale, &problem),
        }
    }
    let language = |language: Language| {
        let is_done = |original: &&&str| {
            hotel
                .translations
                .iter()
                .any(|known| known.language == language.code() && known.original == **original)
        };
        json!({ "code": language.code(), "name": language.name(), "done": current.iter().filter(is_done).count() })
    };
    let view = json!({
        "version": desk.version, "errors": errors, "own": own, "to": to, "languages": Language::ALL.map(language),
        "lines": lines, "current": current.len(),
    });
    desk.page(&mut context, "desk/translations.html", Section::Hotel, "desk-translations", view)
}
