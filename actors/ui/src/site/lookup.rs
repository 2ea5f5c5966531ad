//! Lookups that several pages share: hotels, cities and bookings.

use contracts::privacy::AddressHash;
use contracts::reservations::{
    BookingLink, GetHotel, GetReservation, GetReservationByAddress, GetReservationByLink, ListBy,
    ListReservations, Position, Refusal, Reservation,
};
use contracts::search::{self, PlaceKind};
use contracts::ui::{GetOpenedBooking, RememberBooking};
use contracts::users::{Account, GetOwnAccount};
use domain::{Date, HotelId, ReservationId};
use group::{Call, Failure};

use super::places;
use crate::kit::form::FormState;
use crate::kit::{Fields, PageContext, PageError};
pub(super) use crate::parts::hotel_time::set_time;
use crate::parts::view::HotelView;

/// The hotel that a page is about. The page gets its brand.
pub(super) async fn hotel(context: &mut PageContext, id: HotelId) -> Result<HotelView, PageError> {
    let hotel = listed_hotel(context, id).await?;
    context.currency = hotel.profile.currency;
    context.set_brand(&hotel.profile, hotel.logo.as_ref());
    Ok(hotel)
}

/// A hotel by its id. `search` also returns its city. When `search` has no entry yet or is unavailable, the hotel comes
/// from `reservations`.
pub(super) async fn listed_hotel(context: &PageContext, id: HotelId) -> Result<HotelView, PageError> {
    if let Ok(details) = context.client().call(&context.anonymous(), search::GetHotel { hotel: id }).await {
        return Ok(view_of(context, *details));
    }
    let profile = context.find(&context.anonymous(), GetHotel { hotel: id }).await?;
    Ok(HotelView {
        locale: context.locale,
        city: profile.city.clone(),
        country: language::country(context.locale, &profile.country).unwrap_or(&profile.country).to_owned(),
        city_search: format!("{}, {}", profile.city, profile.country),
        population: 100_000,
        distance_metres: None,
        logo: None,
        profile,
    })
}

/// A hotel as `search` returns it.
pub(super) fn view_of(context: &PageContext, details: search::HotelDetails) -> HotelView {
    let is_town = details.city.kind == PlaceKind::Town;
    HotelView {
        locale: context.locale,
        city: places::city(context.locale, &details.city),
        country: places::country(context.locale, &details.city),
        city_search: if is_town && details.city.hotels == 0 {
            // The town has no id while none of its hotels is on sale.
            format!("{},{}", details.city.latitude, details.city.longitude)
        } else {
            details.city.id.to_string()
        },
        population: details.city.population,
        // The centre of a town that only hotels name is not known.
        distance_metres: (!is_town && !details.profile.approximate_position)
            .then_some(details.distance_metres),
        profile: details.profile,
        logo: details.logo,
    }
}

/// A page of the visitor's own bookings.
pub(super) const fn own_bookings(
    after: Option<Position>,
    check_in: Option<Date>,
    limit: u32,
) -> ListReservations {
    ListReservations {
        by: ListBy::Owner,
        status: None,
        check_in_from: check_in,
        check_in_to: check_in,
        reference: None,
        updated_since: None,
        after,
        limit,
    }
}

/// The account of the signed-in user.
pub(super) async fn account(context: &mut PageContext) -> Option<Account> {
    let call = context.as_user().await.ok()??;
    context.client().call(&call, GetOwnAccount).await.ok()
}

/// The address of an account, if its user has proved that it is theirs.
pub(super) fn verified_address(account: &Account) -> Option<AddressHash> {
    account.verified.then(|| AddressHash::of(&account.email))
}

/// Gives a form the name and the email address of the signed-in user.
pub(super) async fn fill_from_account(context: &mut PageContext, form: &mut FormState) {
    if let Some(account) = account(context).await {
        form.fill("/name", account.name);
        form.fill("/email", account.email);
    }
}

/// A visitor's relationship to a booking.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
pub(super) enum Visitor {
    /// The owner: the account or the browser that made the booking.
    Owner,
    /// Whoever opened it with its secret link, or has verified the address to which that is mailed.
    Bearer,
    /// Staff of the hotel, or an administrator.
    Staff,
}

/// A booking, and the call with which it can be changed.
pub(super) struct OpenedBooking {
    pub reservation: Reservation,
    pub call: Call,
    pub visitor: Visitor,
    /// The path of the [hosted payment page](super::hosted), if it was opened there.
    pub hosted_at: Option<String>,
}

impl OpenedBooking {
    /// The path of the booking's page.
    pub fn href(&self) -> String {
        self.hosted_at.clone().unwrap_or_else(|| format!("/bookings/{}", self.reservation.id))
    }

    /// Whether it was opened on the hosted payment page, which takes no card for it any more.
    pub fn is_hosted_and_over(&self) -> bool {
        self.hosted_at.is_some() && !self.reservation.awaits_card()
    }

    /// The secret link, for visitors who have the guest's rights.
    pub fn link(&self) -> Option<BookingLink> {
        match self.visitor {
            Visitor::Owner | Visitor::Bearer => Some(self.reservation.link()),
            Visitor::Staff => None,
        }
    }
}

/// The tag of a secret link, from the parameter `key`; empty without one.
pub(super) fn key(fields: &Fields) -> String {
    fields.one::<input::Text<1, 200>, String>("key").unwrap_or_default()
}

/// Opens the booking of the route for this visitor, and sets the page's time to that of the hotel.
pub(super) async fn booking(context: &mut PageContext, fields: &Fields) -> Result<OpenedBooking, PageError> {
    let opened = open(context, &key(fields)).await?;
    set_time(context, opened.reservation.hotel).await;
    Ok(opened)
}

/// With the secret link, given now or earlier in this browser; as its owner; as staff; or as the account of its address.
pub(super) async fn open(context: &mut PageContext, key: &str) -> Result<OpenedBooking, PageError> {
    let id: ReservationId = context.param("reservation")?;
    let mut replaced = false;
    if !key.is_empty() {
        let request = GetReservationByLink { reservation: id, tag: key.to_owned() };
        match context.attempt(&context.anonymous(), request).await? {
            Ok(reservation) => return with_link(context, reservation).await,
            // The owner and staff can open the booking without the link.
            Err(refusal) => replaced = refusal == Refusal::LinkReplaced,
        }
    }
    if let Some(opened) = without_link(context, id).await? {
        return Ok(opened);
    }
    let remembered = GetOpenedBooking { guest: context.session.guest.clone(), reservation: id };
    if let Ok(Some(link)) = context.attempt(&context.as_ui().await?, remembered).await? {
        let call = context.on_behalf_of(&link.subject()).await?;
        if let Some(reservation) = read(context, &call, id).await? {
            return Ok(OpenedBooking { reservation, call, visitor: Visitor::Bearer, hosted_at: None });
        }
        replaced = true;
    }
    if let Some(address) = account(context).await.as_ref().and_then(verified_address) {
        let request = GetReservationByAddress { reservation: id, address };
        // The link is not remembered, so that the access ends with the sign-in, or with another address.
        if let Ok(reservation) = context.attempt(&context.as_ui().await?, request).await? {
            let call = context.on_behalf_of(&reservation.link().subject()).await?;
            return Ok(OpenedBooking { reservation, call, visitor: Visitor::Bearer, hosted_at: None });
        }
    }
    Err(if replaced { PageError::LinkReplaced } else { PageError::NoSuchBooking(id) })
}

/// Opens a booking as the signed-in user, or as the guest session of this browser.
async fn without_link(
    context: &mut PageContext,
    id: ReservationId,
) -> Result<Option<OpenedBooking>, PageError> {
    let mut calls = Vec::new();
    if let Some(call) = context.as_user().await? {
        let user = context.session.user.as_ref().map(|user| user.user.clone());
        calls.push((call, user.unwrap_or_default()));
    }
    // A signed-in visitor can also open the bookings that this browser made before the sign-in.
    let guest = context.session.guest.clone();
    calls.push((context.on_behalf_of(&guest).await?, guest));
    for (call, subject) in calls {
        if let Some(reservation) = read(context, &call, id).await? {
            let visitor = if reservation.booker.owner.is(&subject) { Visitor::Owner } else { Visitor::Staff };
            return Ok(Some(OpenedBooking { reservation, call, visitor, hosted_at: None }));
        }
    }
    Ok(None)
}

/// `None` if the caller may not see it.
async fn read(
    context: &PageContext,
    call: &Call,
    id: ReservationId,
) -> Result<Option<Reservation>, PageError> {
    match context.client().call(call, GetReservation { reservation: id }).await {
        Err(Failure::Refused(_) | Failure::Forbidden(_)) => Ok(None),
        result => Ok(Some(result?)),
    }
}

/// Opens a booking whose valid link was given. The link itself is the credential: calls are made for its bearer, who has
/// rights to this booking only. The browser's session remembers it, so that further URLs need no secret.
async fn with_link(context: &mut PageContext, reservation: Reservation) -> Result<OpenedBooking, PageError> {
    if reservation.booker.owner.is(&context.session.guest) {
        let call = context.on_behalf_of(&reservation.booker.owner.subject()).await?;
        return Ok(OpenedBooking { reservation, call, visitor: Visitor::Owner, hosted_at: None });
    }
    let link = reservation.link();
    let call = context.on_behalf_of(&link.subject()).await?;
    let remember = RememberBooking { guest: context.session.guest.clone(), link };
    let ours = context.as_ui().await?;
    // The booking is shown even if it cannot be remembered.
    if context.client().call(&ours, remember).await.is_ok() {
        context.save_session();
    }
    let owns = context.session.user.as_ref().is_some_and(|user| reservation.booker.owner.is(&user.user));
    let visitor = if owns { Visitor::Owner } else { Visitor::Bearer };
    Ok(OpenedBooking { reservation, call, visitor, hosted_at: None })
}
