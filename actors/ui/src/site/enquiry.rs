//! An enquiry, for a visitor who cannot book. Other pages link to it with the stay in the address. The guest's own details are
//! [sealed](crate::kit::form::FormState::address) there.

use contracts::reservations::{BookingNumber, EnquiryDetails, Guest, Quote, Reservation, SendEnquiry};
use domain::HotelId;
use poem::{Response, handler};
use serde::Serialize;

use super::error_page::{Link, MessagePage};
use super::lookup;
use super::search::SearchForm;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};
use crate::parts::party;

#[derive(Serialize)]
struct EnquiryPage<'a> {
    href: String,
    form: FormView,
    hotel: &'a str,
    /// The hotel's number, for a visitor who can send no more enquiries.
    phone: Option<&'a str>,
}
template!(EnquiryPage<'_>, "site/enquiry.html");

/// The address of the form for the stay of a search.
pub(super) fn of_search(hotel: HotelId, search: &SearchForm) -> String {
    let SearchForm { check_in, check_out, adults, rooms, children, .. } = search;
    let children = party::parameter(children);
    format!(
        "/enquire/{hotel}?check_in={check_in}&check_out={check_out}&adults={adults}&rooms={rooms}{children}"
    )
}

/// The same for a change that is refused. Its message names the booking, so that staff does not make a second one.
pub(super) fn of_change(context: &PageContext, booking: &Reservation, search: &SearchForm) -> String {
    let number = BookingNumber::from(booking.id).to_string();
    let message = text!(context.locale, "enquiry-of-change", number = &number);
    format!("{}{}", of_search(booking.hotel, search), crate::kit::parameter("message", &message))
}

/// The address of the form for a booking that the visitor has tried to make.
pub(super) fn of_booking(
    context: &PageContext,
    quote: &Quote,
    guest: &Guest,
    requests: Option<&str>,
) -> String {
    let details = EnquiryDetails {
        check_in: quote.stay.check_in(),
        check_out: quote.stay.check_out(),
        rooms: quote.rooms,
        adults: quote.guests.saturating_sub(quote.children.len() as u32),
        children: quote.children.clone(),
        room_type_id: quote.combined.is_empty().then_some(quote.room_type),
        name: guest.name.clone(),
        email: guest.email.clone().unwrap_or_default(),
        phone: guest.phone.clone(),
        message: requests.map(str::to_owned),
        language: None,
    };
    let EnquiryDetails { check_in, check_out, adults, rooms, .. } = details;
    // The stay is also in the plain part, which outlasts the seal.
    let plain = format!(
        "/enquire/{}?check_in={check_in}&check_out={check_out}&adults={adults}&rooms={rooms}{}",
        quote.hotel,
        party::parameter(&quote.children)
    );
    Form::showing(context, details).address(context, &plain).unwrap_or(plain)
}

/// The same for a hold that was not confirmed.
pub(super) fn of_hold(context: &PageContext, hold: &Reservation) -> String {
    of_booking(context, &hold.as_quote(), &hold.booker.guest, hold.booker.requests.as_deref())
}

#[handler]
pub(super) async fn page(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let id: HotelId = context.param("hotel")?;
    let hotel = lookup::hotel(&mut context, id).await?;
    let profile = &hotel.profile;
    let href = format!("/enquire/{id}");
    let locale = context.locale;
    let mut form = Form::<EnquiryDetails>::new(&context);
    if let Some(details) = form.submitted(&context, &fields)? {
        let details = EnquiryDetails { language: Some(locale.language.code().to_owned()), ..details };
        let address = context.site.dependencies.visitor_limits.hashed(context.address);
        let call = context.as_visitor().await?;
        if form.send(&context, &call, SendEnquiry { hotel: id, details, address }).await?.is_some() {
            return Ok(context.redirect(&format!("{href}/sent")));
        }
    }
    if context.is_posted() {
        if let Some(again) = form.redirect(&mut context, &href) {
            return Ok(again);
        }
    } else if !form.restore(&context, &fields) {
        form.read(&fields);
        form.clear_errors();
        lookup::fill_from_account(&mut context, &mut form).await;
    }
    let on_sale = profile.room_types.iter().filter(|room| room.active);
    let room_types = on_sale.map(|room| Choice::new(room.id, hotel.text(&room.name)));
    let any = Choice::new("", text!(locale, "enquiry-any-room"));
    form.offer("/room_type_id", [any].into_iter().chain(room_types));
    let view = EnquiryPage { href, form: form.view(), hotel: &profile.name, phone: profile.phone.as_deref() };
    context.show_form(&text!(locale, "enquiry-title"), &view)
}

/// The page after an enquiry. Reloading it sends none.
#[handler]
pub(super) async fn sent(mut context: PageContext) -> Result<Response, PageError> {
    let id: HotelId = context.param("hotel")?;
    let hotel = lookup::hotel(&mut context, id).await?;
    let phone = hotel.profile.phone.as_deref();
    let href = format!("/hotels/{id}");
    let links = vec![Link { href: &href, label: "enquiry-back" }];
    let view = MessagePage { phone, ..MessagePage::after_sending("enquiry-sent-text", links) };
    context.show(&text!(context.locale, "enquiry-sent"), &view)
}
