//! The bodies that create, update and cancel a reservation.

use api_types::Changed;
use contracts::reservations::{
    self as contract, DetailsChange, ExtraChoice, GuestName, InvoiceAddress, Requests, is_web_url,
};
use contracts::users::LanguageTag;
use domain::input::{Country, Email, Phone, Reference};
use domain::{Money, StayId, TimeOfDay};
use input::{Code, Input, List, Shape};

use super::stays::{ChosenOffers, Extras};

/// The address of a page to which a guest returns.
struct ReturnUrl;

input::text_form!(
    ReturnUrl,
    String,
    Shape::matching("^https?://[!-~]+$", 8, 2048),
    Code::new("invalid-return-url"),
    String::new(),
    |text| (is_web_url(text) && !text.ends_with("://")).then(|| text.to_owned())
);

/// A reservation to create.
#[derive(Input)]
pub(super) struct ReservationCreate {
    #[input(flatten)]
    pub offers: ChosenOffers,
    /// Extras to book, in place of those in the offer. They are added to its total at the hotel's current prices.
    #[input(Option<Extras>)]
    pub extras: Option<Vec<ExtraChoice>>,
    /// The guest.
    pub guest: api_types::Guest,
    /// Special requests of the guest.
    #[input(Option<Requests>)]
    pub requests: Option<String>,
    /// Your own reference.
    #[input(Option<Reference>)]
    pub reference: Option<String>,
    /// When the guest plans to arrive, in the hotel's time: `22:30`. A time before noon is that of the next day.
    pub arrival_time: Option<TimeOfDay>,
    /// Who receives the invoice.
    pub invoice_address: Option<InvoiceAddress>,
    /// Your page to which the guest returns from the payment page at `payment.url`.
    #[input(Option<ReturnUrl>)]
    pub return_url: Option<String>,
}

/// Changes to a reservation.
#[derive(Input)]
#[input(name = "Reservation")]
pub(super) struct ReservationUpdate {
    /// Changes to the guest's details.
    pub guest: Changed<GuestUpdate>,
    /// Special requests; null removes them.
    #[input(Option<Requests>)]
    pub requests: Option<String>,
    /// When the guest plans to arrive, in the hotel's time; null removes it.
    pub arrival_time: Option<TimeOfDay>,
    /// Who receives the invoice; null removes it. Once a payment has started it can only be added: alone, that is possible
    /// after the stay too, and a simplified invoice is then replaced when the day closes.
    pub invoice_address: Option<InvoiceAddress>,
    /// The names of the guests in these rooms. Other rooms are unchanged.
    #[input(List<Changed<StayUpdate>, 0, 50>)]
    pub stays: Vec<Changed<StayUpdate>>,
}

/// Changes to the guest's details. Absent members are unchanged.
#[derive(Input)]
pub(super) struct GuestUpdate {
    /// First and last name.
    #[input(GuestName, sparse)]
    name: String,
    /// The mail address.
    #[input(Email, sparse)]
    email: String,
    /// The phone number, for the hotel; null removes it.
    #[input(Option<Phone>)]
    phone: Option<String>,
    /// The language of mails and documents, a tag of BCP 47 such as `ja`.
    #[input(LanguageTag, sparse)]
    language: String,
    /// The country of residence (ISO 3166-1 alpha-2), for statistics; null removes it.
    #[input(Option<Country>)]
    country: Option<String>,
}

/// A change to one room.
#[derive(Input)]
pub(super) struct StayUpdate {
    /// The id of the stay.
    pub id: StayId,
    /// Who sleeps there; null removes the name.
    #[input(Option<GuestName>)]
    pub guest_name: Option<String>,
}

/// How to cancel a reservation.
#[derive(Input)]
pub(super) struct ReservationCancel {
    /// The cancellation fee that the hotel keeps, at most the amount paid, or the price if the guest may pay later. Only for the hotel,
    /// which by default keeps nothing; guests and partners pay the fee that the policy sets.
    pub fee: Option<Money>,
    /// For the hotel: the refund to a card waits for the end of the business day, so that a mistake can be reinstated without it.
    #[input(sparse)]
    pub refund_at_day_end: bool,
}

/// Applies changes to a guest, and adds those of the details to `details`.
pub(super) fn change_guest(
    change: &Changed<GuestUpdate>,
    guest: contract::Guest,
    details: &mut DetailsChange,
) -> contract::Guest {
    let GuestUpdate { name, email, phone, language, country } = &change.values;
    details.language = change.has("language").then(|| language.clone());
    details.country = change.has("country").then(|| country.clone());
    contract::Guest {
        name: if change.has("name") { name.clone() } else { guest.name },
        email: if change.has("email") { Some(email.clone()) } else { guest.email },
        phone: if change.has("phone") { phone.clone() } else { guest.phone },
    }
}
