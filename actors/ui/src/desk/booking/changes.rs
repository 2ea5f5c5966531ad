//! Changes by staff: the guest's details, notes and emails.

use contracts::reservations::{
    AddNote, DetailsChange, Guest, NoteText, Requests, SendLink, UpdateReservation,
};
use domain::input::Country;
use edge::{get_and_post, post};
use input::Input;
use poem::{Response, Route, handler};
use serde::Serialize;

use super::{Link, Opened, Posted};
use crate::desk::words;
use crate::kit::form::Choice;
use crate::kit::{Form, FormView, PageError, template, text};
use crate::parts::registration::countries;

pub(super) fn add_to(routes: Route) -> Route {
    routes
        .at("/desk/:hotel/bookings/:reservation/guest", get_and_post(change_guest))
        .at("/desk/:hotel/bookings/:reservation/notes", post(add_note))
        .at("/desk/:hotel/bookings/:reservation/mail", post(send_mail))
}

#[derive(Clone, Input)]
struct Contact {
    #[input(flatten)]
    guest: Guest,
    #[input(Option<Country>)]
    country: Option<String>,
    #[input(Option<Requests>)]
    requests: Option<String>,
}

#[derive(Serialize)]
struct ContactPage {
    link: Link,
    form: FormView,
}

template!(ContactPage, "desk/booking/contact.html");

#[handler]
async fn change_guest(opened: Opened) -> Result<Response, PageError> {
    let Opened { context, reservation, .. } = &opened;
    let link = opened.link()?;
    let guest = reservation.booker.guest.clone();
    let country = reservation.booker.details.country.clone();
    let requests = reservation.booker.requests.clone();
    let mut form = Form::showing(context, Contact { guest, country, requests });
    form.offer("/country", countries(context.locale).into_iter().map(|(code, name)| Choice::new(code, name)));
    // The version of the reservation would also change with each payment.
    let stored = form.snapshot();
    if let Some(Contact { guest, country, requests }) = opened.submitted(&mut form)?
        && form.is_based_on(&stored)
    {
        let email = guest.email.as_deref().map(domain::email::readable);
        let command = UpdateReservation {
            guest: Some(Guest { email, ..guest }),
            requests: Some(requests),
            details: DetailsChange { country: Some(country), ..DetailsChange::default() },
            ..UpdateReservation::new(reservation.id)
        };
        if opened.send(&mut form, command).await?.is_some() {
            return Ok(opened.back("", text!(context.locale, "desk-guest-details-saved")));
        }
    }
    let title = opened.title("desk-edit-details", None).await?;
    opened.show(&title, &ContactPage { link, form: form.view() })
}

#[derive(Clone, Input)]
struct NewNote {
    #[input(NoteText, default)]
    note: String,
}

#[handler]
async fn add_note(Posted(opened): Posted) -> Result<Response, PageError> {
    let NewNote { note } = opened.button()?;
    let added = opened.call(AddNote { reservation: opened.reservation.id, text: note, expect: None }).await;
    opened.report(added.map(|_| String::new()))
}

/// Mails the confirmation again, with a new link.
#[handler]
async fn send_mail(Posted(opened): Posted) -> Result<Response, PageError> {
    let sent = opened.call(SendLink { reservation: opened.reservation.id, expect: None }).await;
    let done = sent.map(|sent| text!(opened.locale(), "desk-confirmation-sent", email = words::email(&sent)));
    opened.report_mail(done)
}
