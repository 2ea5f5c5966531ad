//! Merging two records of one guest: staff finds the duplicate, compares both, and confirms.

use contracts::reservations::{GetGuest, GuestRecord, MergeGuests};
use domain::GuestId;
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::rows::GuestRow;
use crate::desk::frame::Section;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};

/// The guests that the search for the duplicate shows.
const FOUND_MAX: u32 = 20;

#[derive(Clone, Input)]
struct Merge {
    #[input(Text<0, 254>, default)]
    q: String,
    duplicate: Option<GuestId>,
}

#[derive(Serialize)]
struct MergePage {
    guest: GuestRow,
    form: FormView,
    candidates: Vec<GuestRow>,
    duplicate: Option<GuestRow>,
}

template!(MergePage, "desk/guests/merge.html");

#[handler]
pub(in crate::desk) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let (desk, record) = super::open(&mut context).await?;
    let GuestRecord { hotel, id: guest, .. } = record;
    let locale = context.locale;
    let mut form = Form::<Merge>::new(&context);
    if !context.is_posted() {
        form.read(&fields);
    } else if let Some(Merge { duplicate: Some(duplicate), .. }) = form.submitted(&context, &fields)? {
        let command = MergeGuests { hotel, guest, duplicate, expect: None };
        if form.send(&context, &desk.call, command).await?.is_some() {
            let done = text!(locale, "desk-guests-merged");
            return Ok(context.redirect_with(&super::href(&desk, guest), "", done));
        }
    }
    let Merge { q, duplicate } = form.value.clone();
    let duplicate = match duplicate {
        Some(other) => Some(context.find(&desk.call, GetGuest { hotel, guest: other }).await?),
        None => None,
    };
    let mut candidates = if q.is_empty() && duplicate.is_none() {
        super::duplicates(&context, &desk, &record).await?
    } else {
        super::search(&context, &desk, &[q.as_str()], FOUND_MAX).await?
    };
    candidates.retain(|other| other.id != guest);
    let row = |record: &GuestRecord| GuestRow::new(locale, &desk, record);
    let page = MergePage {
        guest: row(&record),
        form: form.view(),
        candidates: candidates.iter().map(row).collect(),
        duplicate: duplicate.as_ref().filter(|other| other.id != guest).map(row),
    };
    let title = text!(locale, "desk-merge-title", name = &record.details.name);
    desk.show(&mut context, Section::Guests, &title, &page)
}
