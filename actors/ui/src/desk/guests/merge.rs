//! Merging two records of one guest: staff finds the duplicate, compares both, and confirms.

use contracts::reservations::{GetGuest, MergeGuests};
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
    found: Vec<GuestRow>,
    duplicate: Option<GuestRow>,
}

template!(MergePage, "desk/guests/merge.html");

#[handler]
pub(in crate::desk) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let (desk, record) = super::open(&mut context).await?;
    let hotel = record.hotel;
    let guest = record.id;
    let locale = context.locale;
    let mut form = Form::<Merge>::new(&context);
    if !context.is_posted() {
        form.read(&fields);
    } else if let Some(Merge { duplicate: Some(duplicate), .. }) = form.submitted(&context, &fields)?
        && form
            .send(&context, &desk.call, MergeGuests { hotel, guest, duplicate, expect: None })
            .await?
            .is_some()
    {
        return Ok(context.redirect_with(
            &super::href(&desk, guest),
            "",
            text!(locale, "desk-guests-merged"),
        ));
    }
    let Merge { q, duplicate } = form.value.clone();
    let duplicate = match duplicate {
        Some(other) => Some(context.find(&desk.call, GetGuest { hotel, guest: other }).await?),
        None => None,
    };
    let mut found = if q.is_empty() && duplicate.is_none() {
        super::duplicates(&context, &desk, &record).await?
    } else {
        super::search(&context, &desk, &[q.as_str()], FOUND_MAX).await?
    };
    found.retain(|other| other.id != guest);
    let page = MergePage {
        guest: GuestRow::new(locale, &desk, &record),
        form: form.view(),
        found: found.iter().map(|other| GuestRow::new(locale, &desk, other)).collect(),
        duplicate: duplicate
            .filter(|other| other.id != guest)
            .map(|other| GuestRow::new(locale, &desk, &other)),
    };
    let title = text!(locale, "desk-merge-title", name = &record.details.name);
    desk.show(&mut context, Section::Guests, &title, &page)
}
