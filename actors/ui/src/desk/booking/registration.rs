//! The registration forms of a booking: a sheet to print for each room, and the fields to enter the guests of one.

use contracts::reservations::{
    BookingNumber, GetRegistrationForms, GetRegistrations, RegisterEntry, State, Stay, StayStatus,
};
use domain::Date;
use poem::{Response, handler};
use serde::Serialize;

use super::Opened;
use crate::desk::{register, words};
use crate::kit::{PageError, template, text};
use crate::parts::registration::{RegistrationView, RoomForm};

#[derive(Serialize)]
struct RegistrationPage<'a> {
    href: String,
    guest: &'a str,
    hotel_address: [String; 2],
    number: String,
    headings: Vec<String>,
    papers: Vec<Paper>,
    /// Whether it shows one room of several.
    has_others: bool,
    can_edit: bool,
    /// The query that shows the numbers of documents, if the sheets have masked ones.
    unmask: Option<String>,
    registration: Option<RegistrationView>,
}

template!(RegistrationPage<'_>, "desk/registration.html");

/// The sheet of one room.
#[derive(Serialize)]
struct Paper {
    stay: u16,
    room: String,
    arrival: Date,
    departure: Date,
    /// With empty cells for the guests who are not entered.
    people: Vec<Vec<String>>,
}

#[handler]
pub(super) async fn show(opened: Opened) -> Result<Response, PageError> {
    let Opened { context, fields, desk, reservation } = &opened;
    let link = opened.link()?;
    let settings = desk.hotel.guest_register;
    let locale = context.locale;
    let comes =
        |stay: &&Stay| !matches!(reservation.status_of(stay), StayStatus::Cancelled | StayStatus::NoShow);
    let stays: Vec<_> = match opened.stay(&link)? {
        Some(stay) => vec![stay],
        None => reservation.stays.iter().filter(comes).collect(),
    };
    let entries =
        context.find(&desk.call, GetRegistrationForms { reservation: reservation.id }).await?.entries;
    let can_edit = reservation.state == State::Confirmed && !opened.is_erased();
    let mut registration = None;
    if let [stay] = stays[..]
        && can_edit
        && comes(&stay)
    {
        let mut room = RoomForm::new(context, (reservation, stay), &entries, settings);
        if room.save(context, &desk.call, fields).await?.is_some() {
            let own = format!("{}/registration?stay={}", opened.href(), stay.number);
            return Ok(opened.redirect_with(&own, "", text!(locale, "desk-saved")));
        }
        registration = Some(room.view(locale));
    }
    let (entries, is_masked) = to_print(&opened, entries, fields.has("numbers")).await?;
    let own_stay = link.stay.map(|stay| format!("&stay={stay}")).unwrap_or_default();
    let doors = desk.rooms_of(context, reservation).await?.rooms;
    let headings = register::headings(locale, settings);
    let paper = |stay: &&Stay| {
        let entry = entries.iter().find(|entry| entry.stay == stay.number);
        let mut people =
            entry.map(|entry| register::rows(locale, settings, &entry.registration)).unwrap_or_default();
        people.resize(people.len().max(stay.guests() as usize), vec![String::new(); headings.len()]);
        Paper {
            stay: stay.number,
            room: words::room_name(locale, reservation, stay, &doors),
            arrival: stay.check_in(),
            departure: reservation.last_day_of(stay),
            people,
        }
    };
    let papers = stays.iter().map(paper).collect();
    let page = RegistrationPage {
        href: opened.href(),
        guest: &reservation.booker.guest.name,
        hotel_address: [desk.hotel.address.clone(), desk.hotel.with_postcode(&desk.hotel.city)],
        number: BookingNumber::from(reservation.id).to_string(),
        headings,
        papers,
        has_others: link.stay.is_some() && reservation.stays.len() > 1,
        can_edit,
        unmask: is_masked.then(|| format!("?numbers=1{own_stay}")),
        registration,
    };
    opened.show(&text!(locale, "desk-registration-form"), &page)
}

/// The entries for the sheets, and whether they have masked numbers. Full numbers need a recent sign-in and an entry in the security
/// log. A check-in goes on without them, so only a user who `insists` is led to the sign-in.
async fn to_print(
    Opened { context, desk, reservation, .. }: &Opened,
    masked: Vec<RegisterEntry>,
    insists: bool,
) -> Result<(Vec<RegisterEntry>, bool), PageError> {
    let has_documents =
        masked.iter().flat_map(|entry| &entry.registration.people).any(|one| one.identity_document.is_some());
    if !has_documents {
        return Ok((masked, false));
    }
    match context.client().call(&desk.call, GetRegistrations { reservation: reservation.id }).await {
        Ok(whole) => Ok((whole, false)),
        Err(failure) if insists => Err(failure.into()),
        Err(_) => Ok((masked, true)),
    }
}
