//! Changes by staff: the guest's details, notes and emails.

use contracts::reservations::{
    AddNote, DetailsChange, Guest, NoteText, Requests, Reservation, SendLink, UpdateReservation,
};
use domain::input::Country;
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::{Link, Opened, outcome};
use crate::desk::frame::Section;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};
use crate::parts::registration::countries;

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
pub(in crate::desk) async fn change_guest(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of(&mut context).await?;
    let Opened { desk, reservation } = &opened;
    let link = opened.link(&context, &fields)?;
    let guest = reservation.booker.guest.clone();
    let country = reservation.booker.details.country.clone();
    let requests = reservation.booker.requests.clone();
    let mut form = Form::showing(&context, Contact { guest, country, requests });
    form.offer("/country", countries(context.locale).into_iter().map(|(code, name)| Choice::new(code, name)));
    // The version of the reservation would also change with each payment.
    let stored = form.snapshot();
    if let Some(Contact { guest, country, requests }) = form.submitted(&context, &fields)?
        && form.is_based_on(&stored)
    {
        let email = guest.email.as_deref().map(domain::email::readable);
        let command = UpdateReservation {
            guest: Some(Guest { email, ..guest }),
            requests: Some(requests),
            details: DetailsChange { country: Some(country), ..DetailsChange::default() },
            ..UpdateReservation::new(reservation.id)
        };
        let result = context.client().call(&desk.call, command).await;
        if outcome(&context, &mut form, result)?.is_some() {
            let done = text!(context.locale, "desk-guest-details-saved");
            return Ok(context.redirect_with(&link.booking, "", done));
        }
    }
    let title = opened.title(&context, "desk-edit-details", None).await?;
    desk.show(&mut context, Section::Other, &title, &ContactPage { link, form: form.view() })
}

#[derive(Clone, Input)]
struct NewNote {
    #[input(NoteText, default)]
    note: String,
}

#[handler]
pub(in crate::desk) async fn add_note(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let NewNote { note } = Form::<NewNote>::of_button(&context, &fields)?;
    let opened = Opened::of(&mut context).await?;
    let command = AddNote { reservation: opened.reservation.id, text: note, expect: None };
    let added = context.client().call(&opened.desk.call, command).await;
    opened.show_result(context, added.map(|_| String::new()), "")
}

/// Mails the confirmation again, with a new link.
#[handler]
pub(in crate::desk) async fn send_mail(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::for_form(&mut context, &fields).await?;
    let command = SendLink { reservation: opened.reservation.id, expect: None };
    let sent = context.client().call(&opened.desk.call, command).await;
    let text = |sent: Reservation| {
        text!(
            context.locale,
            "desk-confirmation-sent",
            email = sent.booker.guest.email.as_deref().unwrap_or_default()
        )
    };
    let result = sent.map(text);
    opened.show_mailed(context, result)
}
