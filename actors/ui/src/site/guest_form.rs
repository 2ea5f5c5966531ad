//! The guest's details at checkout.

use contracts::reservations::{
    Guest, GuestDetails, GuestName, INVOICE_ADDRESS_CHARS_MAX, INVOICE_NAME_CHARS_MAX, InvoiceAddress, Quote,
    Requests, VAT_ID_CHARS_MAX,
};
use contracts::users::{NAME_CHARS_MAX, check_name};
use domain::TimeOfDay;
use domain::input::{Email, Phone};
use input::{Input, Lines, Record, Text};
use use_cases::booking::NewBooking;
use wording::Worded;

use crate::kit::{Fields, Form, Locale, PageContext, text};

type RoomGuest = Option<Text<0, NAME_CHARS_MAX>>;

#[derive(Clone, Input)]
pub(super) struct GuestForm {
    #[input(GuestName)]
    name: String,
    #[input(Email)]
    email: String,
    #[input(Option<Phone>)]
    phone: Option<String>,
    #[input(Option<Requests>)]
    requests: Option<String>,
    arrival: Option<TimeOfDay>,
    #[input(Option<Text<0, INVOICE_NAME_CHARS_MAX>>)]
    invoice_name: Option<String>,
    #[input(Option<Lines<0, INVOICE_ADDRESS_CHARS_MAX>>)]
    invoice_address: Option<String>,
    #[input(Option<Text<0, VAT_ID_CHARS_MAX>>)]
    vat_id: Option<String>,
    #[input(Option<Text<0, 200>>)]
    payment_method: Option<String>,
    #[input(RoomGuest)]
    guest1: Option<String>,
    #[input(RoomGuest)]
    guest2: Option<String>,
    #[input(RoomGuest)]
    guest3: Option<String>,
    #[input(RoomGuest)]
    guest4: Option<String>,
    #[input(RoomGuest)]
    guest5: Option<String>,
    #[input(RoomGuest)]
    guest6: Option<String>,
    #[input(RoomGuest)]
    guest7: Option<String>,
    #[input(RoomGuest)]
    guest8: Option<String>,
    #[input(RoomGuest)]
    guest9: Option<String>,
}

/// An empty form, with a field for the guest of each room.
pub(super) fn empty(context: &PageContext, quote: &Quote) -> Form<GuestForm> {
    let is_shown = |name: &&str| {
        name.strip_prefix("guest")
            .and_then(|room| room.parse().ok())
            .is_none_or(|room: u32| room <= quote.rooms)
    };
    let names: Vec<_> = GuestForm::members().iter().map(|member| member.name).filter(is_shown).collect();
    Form::showing_only(context, GuestForm::blank(), &names)
}

/// Reads the form. The booking is as far as it could be read, and its language is that of the page.
pub(super) fn read<'a>(
    form: &mut Form<GuestForm>,
    fields: &Fields,
    quote: &'a Quote,
    locale: Locale,
) -> NewBooking<'a> {
    form.read(fields);
    let typed = form.value.clone();
    if let Err(why) = check_name(&typed.name) {
        form.explain("/name", why.words(locale));
    }
    if form.typed("/email").is_empty() {
        form.explain("/email", text!(locale, "checkout-email-missing"));
    }
    let invoice = match (typed.invoice_name, typed.invoice_address, typed.vat_id) {
        (None, None, None) => None,
        (Some(name), Some(address), vat_id) => Some(InvoiceAddress { name, address, vat_id }),
        (name, address, _) => {
            if name.is_none() {
                form.reject("/invoice_name", text!(locale, "details-name-missing"));
            }
            if address.is_none() {
                form.reject("/invoice_address", text!(locale, "details-address-missing"));
            }
            None
        }
    };
    let GuestForm { guest1, guest2, guest3, guest4, guest5, guest6, guest7, guest8, guest9, .. } = typed;
    let guests = [guest1, guest2, guest3, guest4, guest5, guest6, guest7, guest8, guest9];
    NewBooking {
        quote,
        guest: Guest {
            name: typed.name,
            email: Some(domain::email::readable(&typed.email)),
            phone: typed.phone,
        },
        requests: typed.requests,
        reference: None,
        details: GuestDetails {
            language: locale.tag().to_owned(),
            arrival: typed.arrival,
            invoice,
            country: None,
        },
        guest_names: guests.into_iter().take(quote.rooms as usize).collect(),
        return_url: None,
    }
}
