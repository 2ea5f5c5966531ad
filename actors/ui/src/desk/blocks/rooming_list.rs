//! The rooming list of a block: it is pasted or uploaded, shown with its rooms and prices, and then booked.

use std::time::Duration;

use contracts::reservations::BookForGuest;
use group::{Call, Failure, KeyedRequest};
use input::Input;
use poem::web::Multipart;
use poem::{Response, handler};
use serde::Serialize;
use spreadsheets::Upload;
use spreadsheets::import::Mode;
use spreadsheets::rooming_list::{Outcome, RoomingList};

use crate::desk::frame::Section;
use crate::desk::import::with_lines;
use crate::desk::words;
use crate::kit::{Form, FormView, PageContext, PageError, Reviewed, download, template, text};

/// How long the bookings of a list may take.
const TIMEOUT: Duration = Duration::from_secs(25);

/// The button that was pressed. The list itself comes as a file, because its tabs are no text of a field.
#[derive(Clone, Input)]
struct Pressed {
    #[input(default)]
    book: bool,
}

#[derive(Serialize)]
struct RoomingListPage<'a> {
    href: String,
    name: &'a str,
    form: FormView,
    list: &'a str,
    reviewed: Reviewed,
    errors: Vec<String>,
    notes: Vec<String>,
    warnings: Vec<String>,
    unread_columns: Vec<String>,
    /// Each booking with its line.
    rows: Vec<(String, BookForGuest)>,
}

template!(RoomingListPage<'_>, "desk/blocks/rooming-list.html");

/// The page has the list in a field, so that nothing is stored before it is booked. An upload replaces that text.
#[handler]
pub(in crate::desk) async fn send(mut context: PageContext, parts: Multipart) -> Result<Response, PageError> {
    let (desk, block) = super::open(&mut context).await?;
    let (fields, mut files) = download::uploads(parts).await?;
    let locale = context.locale;
    let href = super::href(&desk, block.id);
    let mut form = Form::<Pressed>::new(&context);
    let Pressed { book } = form.submitted(&context, &fields)?.ok_or(PageError::BadRequest)?;
    let (_, file) = files.pop().unwrap_or_default();
    let mut upload = Upload::new(file.len(), locale, desk.hotel.id, desk.call.meter.as_ref());
    let table = match spreadsheets::file::read_upload(file, &mut upload).await {
        Ok(table) => table,
        Err(error) => {
            let why = text!(locale, "desk-rooming-list-unreadable", why = &error.detail);
            return Ok(context.redirect_with(&href, "failed", why));
        }
    };
    let list = table.text.as_str();
    // Browsers change the line breaks of a field.
    let reviewed =
        fields.reviewed(&list.split(['\r', '\n']).filter(|line| !line.is_empty()).collect::<Vec<_>>());
    let mode = if book && reviewed.is_same { Mode::Import } else { Mode::DryRun };
    let call = form.keyed(&context, &desk.call);
    // A second post is recognised by its list. Its command differs, because the guests of the first are then in the way.
    let keyed = call.key.map(|_| KeyedRequest::new(protocol::codec::hash128(&[list.as_bytes()]) as u64));
    let call = Call { deadline: tokio::time::Instant::now() + TIMEOUT, keyed, ..call };
    let rooming_list = RoomingList { hotel: &desk.hotel, block: &block, table: &table, locale };
    let result = rooming_list.run(context.client(), &call, mode).await;
    let Outcome { bookings, errors, reservations, notes, warnings, unread_columns, sheet } = match result {
        Err(Failure::Refused(refusal)) => {
            let why = words::refusal(&context, &refusal);
            return Ok(context.redirect_with(&href, "failed", why));
        }
        Err(Failure::KeyReused) => {
            return Ok(context.redirect_with(&href, "heed", text!(locale, "form-sent-before")));
        }
        result => result?,
    };
    if !reservations.is_empty() {
        let done = text!(locale, "desk-rooming-list-booked", rooms = reservations.len() as i64);
        return Ok(context.redirect_with(&href, "", done));
    }
    let errors = errors.iter().map(|error| {
        text!(locale, "desk-rooming-list-error", line = sheet.place(error.line), why = &error.detail)
    });
    let page = RoomingListPage {
        href,
        name: &block.details.name,
        form: form.view(),
        list,
        reviewed,
        errors: errors.collect(),
        notes: with_lines(locale, &sheet, &notes),
        warnings: with_lines(locale, &sheet, &warnings),
        unread_columns,
        rows: bookings.into_iter().map(|(line, booking)| (sheet.place(line), booking)).collect(),
    };
    desk.show(&mut context, Section::Blocks, &text!(locale, "desk-rooming-list"), &page)
}
