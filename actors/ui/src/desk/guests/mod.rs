//! The page of a guest, with the details, the notes, the stays and likely duplicates.

pub(super) mod merge;
pub(super) mod rows;

use std::collections::BTreeSet;

use contracts::reservations::{
    AddGuestNote, ContactDetails, CreateGuest, GetGuest, Guest, GuestNote, GuestRecord,
    ListGuestReservations, ListGuests, NoteText, RemoveGuestNote, UpdateGuest,
};
use contracts::scope;
use domain::GuestId;
use futures::future::try_join_all;
use input::{Input, Int};
use language::Language;
use poem::{Response, handler};
use serde::Serialize;

use self::rows::{BookingRow, GuestRow};
use super::frame::{Desk, Section};
use super::words;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};
use crate::parts::registration::countries;

/// The stays on a page.
const STAYS_MAX: u32 = 30;
/// The guests that are read for each detail in which a duplicate can be alike.
const ALIKE_MAX: u32 = 10;

/// A new note, or the number of one to remove.
#[derive(Clone, Input)]
struct NoteChange {
    #[input(NoteText, default)]
    note: String,
    #[input(Option<Int<1, 1_000_000>>)]
    remove: Option<u32>,
}

#[derive(Serialize)]
struct GuestPage {
    guest: GuestRow,
    form: FormView,
    /// The other contact details with which the guest has booked.
    aliases: Vec<String>,
    notes: Vec<GuestNote>,
    stays: Vec<BookingRow>,
    /// The query of the page with earlier stays.
    next: Option<String>,
    duplicates: Vec<GuestRow>,
}

template!(GuestPage, "desk/guests/guest.html");

#[derive(Serialize)]
struct NewGuestPage {
    form: FormView,
}

template!(NewGuestPage, "desk/guests/new.html");

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let (desk, record) = open(&mut context).await?;
    let hotel = record.hotel;
    let guest = record.id;
    let locale = context.locale;
    let mut form = details_form(&context, record.details.clone());
    // The version of the record would also change with each note.
    let stored = form.snapshot();
    if let Some(details) = form.submitted(&context, &fields)?
        && form.is_based_on(&stored)
        && form
            .send(&context, &desk.call, UpdateGuest { hotel, guest, details, expect: None })
            .await?
            .is_some()
    {
        return Ok(context.redirect_with(&href(&desk, guest), "", text!(locale, "desk-guest-details-saved")));
    }
    let request = ListGuestReservations { hotel, guest, after: rows::start(&context), limit: STAYS_MAX };
    let masked = desk.call.masked();
    let (stays, duplicates) =
        futures::join!(context.find(&masked, request), duplicates(&context, &desk, &record));
    let stays = stays?;
    let page = GuestPage {
        guest: GuestRow::new(locale, &desk, &record),
        form: form.view(),
        aliases: record.aliases.iter().rev().map(|alias| in_one_line(&alias.guest)).collect(),
        notes: record.notes.iter().rev().cloned().collect(),
        stays: stays.items.iter().map(|(_, stay)| BookingRow::new(&context, &desk, stay)).collect(),
        next: stays.scanned_to.map(rows::after),
        duplicates: duplicates?.iter().map(|other| GuestRow::new(locale, &desk, other)).collect(),
    };
    desk.show(&mut context, Section::Guests, &record.details.name, &page)
}

#[handler]
pub(super) async fn create(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let mut form = details_form(&context, ContactDetails::default());
    if let Some(details) = form.submitted(&context, &fields)?
        && let Some(record) = form.send(&context, &desk.call, CreateGuest { hotel, details }).await?
    {
        return Ok(context.redirect_with(&href(&desk, record.id), "", text!(locale, "desk-guest-added")));
    }
    let page = NewGuestPage { form: form.view() };
    desk.show(&mut context, Section::Guests, &text!(locale, "desk-add-guest"), &page)
}

#[handler]
pub(super) async fn change_notes(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let hotel = desk.hotel.id;
    let guest = context.param("guest")?;
    let NoteChange { note, remove } = Form::<NoteChange>::of_button(&context, &fields)?;
    let back = href(&desk, guest);
    if let Some(number) = remove {
        let command = RemoveGuestNote { hotel, guest, number, expect: None };
        return desk.act(&mut context, command, "desk-saved", &back).await;
    }
    desk.act(&mut context, AddGuestNote { hotel, guest, text: note, expect: None }, "desk-saved", &back).await
}

pub(super) fn href(desk: &Desk, guest: GuestId) -> String {
    desk.href(&format!("/guests/{guest}"))
}

/// The first guests for each of several texts, each guest once, with masked contact details.
pub(super) async fn search(
    context: &PageContext,
    desk: &Desk,
    texts: &[&str],
    limit: u32,
) -> Result<Vec<GuestRecord>, PageError> {
    let hotel = desk.hotel.id;
    let masked = desk.call.masked();
    let mut reads = Vec::new();
    for text in texts.iter().filter(|text| !text.is_empty()) {
        let request =
            ListGuests { hotel, text: (*text).to_owned(), after: None, limit, with_reservations: false };
        reads.push(context.find(&masked, request));
    }
    let pages = try_join_all(reads).await?;
    let mut seen = BTreeSet::new();
    Ok(pages.into_iter().flat_map(|page| page.items).filter(|record| seen.insert(record.id)).collect())
}

/// The hotel and the guest of the route.
async fn open(context: &mut PageContext) -> Result<(Desk, GuestRecord), PageError> {
    let desk = Desk::of(context, scope::DESK_WRITE).await?;
    let request = GetGuest { hotel: desk.hotel.id, guest: context.param("guest")? };
    let record = context.find(&desk.call, request).await?;
    Ok((desk, record))
}

/// The other records with a name, an email address or a phone number of this one.
async fn duplicates(
    context: &PageContext,
    desk: &Desk,
    record: &GuestRecord,
) -> Result<Vec<GuestRecord>, PageError> {
    let Guest { name, email, phone } = record.details.guest();
    // The results are masked, so the search itself has to compare addresses and numbers.
    let contacts = [email.as_deref().unwrap_or_default(), phone.as_deref().unwrap_or_default()];
    let mut alike = search(context, desk, &contacts, ALIKE_MAX).await?;
    for other in search(context, desk, &[name.as_str()], ALIKE_MAX).await? {
        let is_namesake = other.contacts().any(|one| record.has_name(&one.name));
        if is_namesake && alike.iter().all(|known| known.id != other.id) {
            alike.push(other);
        }
    }
    alike.retain(|other| other.id != record.id);
    Ok(alike)
}

fn details_form(context: &PageContext, details: ContactDetails) -> Form<ContactDetails> {
    let locale = context.locale;
    let mut form = Form::showing(context, details);
    form.offer("/country", countries(locale).into_iter().map(|(code, name)| Choice::new(code, name)));
    form.offer("/language", Language::ALL.map(|one| Choice::new(one.code(), words::language(locale, one))));
    form
}

fn in_one_line(guest: &Guest) -> String {
    let parts = [Some(guest.name.as_str()), guest.phone.as_deref(), guest.email.as_deref()];
    parts.into_iter().flatten().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ")
}
