//! The frame of the pages, forms and buttons of a booking. A handler takes an [`Opened`] or a [`Posted`], sends its command, and
//! answers from the reply.

use std::fmt::Debug;

use contracts::reservations::{GetReservation, Payer, Refusal, Reservation, Status, Stay};
use contracts::{Explain, scope};
use group::Failure;
use input::{Input, Record};
use poem::{FromRequest, Request, RequestBody, Response};
use protocol::{Contract, Variant};
use serde::Serialize;

use super::{StayNumber, Version};
use crate::desk::frame::{Desk, Section};
use crate::desk::words;
use crate::kit::form::FormState;
use crate::kit::{Fields, Form, Locale, PageContext, PageError, View, format, or_refusal, text};

type Refused<M> = Failure<<<M as Variant>::Contract as Contract>::Refusal>;

/// A request for the booking in the URL. The amounts in its forms are in the booking's currency.
///
/// A response is made with a copy of the context, so that its view can borrow from the booking.
pub(in crate::desk) struct Opened {
    pub context: PageContext,
    pub fields: Fields,
    pub desk: Desk,
    pub reservation: Reservation,
}

/// The same for a button: the form is checked first, and the call is [keyed](PageContext::keyed).
pub(in crate::desk) struct Posted(pub Opened);

/// The parameters of a link to one of the booking's forms, which `desk/booking/form.html` passes on.
#[derive(Clone, Input, Serialize)]
pub(super) struct Link {
    #[input(Option<StayNumber>)]
    pub stay: Option<u16>,
    #[input(skip)]
    booking: String,
}

impl<'a> FromRequest<'a> for Opened {
    async fn from_request(request: &'a Request, body: &mut RequestBody) -> poem::Result<Self> {
        let context = PageContext::from_request(request, body).await?;
        Ok(Self::read(context, Fields::from_request(request, body).await?).await?)
    }
}

impl<'a> FromRequest<'a> for Posted {
    async fn from_request(request: &'a Request, body: &mut RequestBody) -> poem::Result<Self> {
        let context = PageContext::from_request(request, body).await?;
        let fields = Fields::from_request(request, body).await?;
        context.check_form(&fields)?;
        Ok(Self(Opened::read(context, fields).await?.keyed()))
    }
}

/// The request and its booking.
impl Opened {
    async fn read(mut context: PageContext, fields: Fields) -> Result<Self, PageError> {
        let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
        let request = GetReservation { reservation: context.param("reservation")? };
        let reservation = context.find(&desk.call, request).await?;
        context.currency = reservation.currency;
        let is_of_hotel = reservation.hotel == desk.hotel.id;
        is_of_hotel.then_some(Self { context, fields, desk, reservation }).ok_or(PageError::NotFound)
    }

    pub(super) fn keyed(mut self) -> Self {
        self.desk.call = self.context.keyed(&self.desk.call, &self.fields);
        self
    }

    pub fn locale(&self) -> Locale {
        self.context.locale
    }

    pub fn href(&self) -> String {
        self.desk.href(&format!("/bookings/{}", self.reservation.id))
    }

    /// The address that shows the tab of the mails. A redirect with a message has no fragment.
    pub(super) fn mails_href(&self) -> String {
        self.href() + "?mails=1"
    }

    /// The address of a payer's tab.
    pub fn tab_href(&self, payer: Payer) -> String {
        self.href() + &super::bill::query(payer)
    }

    /// Formats an amount in the booking's currency.
    pub fn price(&self, minor: i64) -> String {
        format::amount(self.locale(), minor, self.reservation.currency)
    }

    pub fn is_erased(&self) -> bool {
        self.reservation.booker.erased_at.is_some()
    }

    pub(super) fn can_change(&self) -> bool {
        matches!(self.reservation.status(), Status::Held | Status::Confirmed | Status::CheckedIn)
            && !self.is_erased()
    }

    /// Whether it has a bill that can change, which outlasts the stay.
    pub(super) fn can_bill(&self) -> bool {
        self.reservation.was_confirmed() && !self.is_erased()
    }

    pub(super) fn link(&self) -> Result<Link, PageError> {
        let link = Form::<Link>::new(&self.context).read(&self.fields).ok_or(PageError::BadRequest)?;
        Ok(Link { booking: self.href(), ..link })
    }

    /// The stay that a link names, if it names one.
    pub(super) fn stay(&self, link: &Link) -> Result<Option<&Stay>, PageError> {
        link.stay.map(|number| self.reservation.stay(number).ok_or(PageError::NotFound)).transpose()
    }

    /// As [`Form::submitted`].
    pub fn submitted<T: Record + Clone>(&self, form: &mut Form<T>) -> Result<Option<T>, PageError> {
        form.submitted(&self.context, &self.fields)
    }

    /// The same for a form with a [preview](super::preview). It has its value also if it asks for that, and none if it was edited since.
    pub fn entered<T: Record + Clone>(&self, form: &mut Form<T>) -> Result<Option<T>, PageError> {
        let submitted = self.submitted(form)?;
        if self.is_refresh() {
            return Ok(form.read(&self.fields));
        }
        Ok(submitted.filter(|_| self.was_shown(form, &self.typed())))
    }

    /// The fields that a preview depends on, in an order that is the same for htmx and for the browser.
    pub(super) fn typed(&self) -> Vec<(String, String)> {
        let mut fields = self.fields.0.clone();
        fields.retain(|(name, _)| !["refresh", "reviewed", "version"].contains(&name.as_str()));
        fields.sort_by(|one, other| one.0.cmp(&other.0));
        fields
    }

    /// Fails the form if its preview was one of other values.
    pub(super) fn was_shown(&self, form: &mut FormState, values: &impl Serialize) -> bool {
        let is_edited = self.fields.reviewed(values).is_edited;
        if is_edited {
            form.fail(
                text!(self.locale(), "desk-nothing-saved"),
                text!(self.locale(), "desk-result-differs"),
            );
        }
        !is_edited
    }

    pub fn is_refresh(&self) -> bool {
        self.context.is_posted() && self.fields.has("refresh")
    }

    /// The version of the booking whose preview the form has shown.
    pub(super) fn shown_version(&self) -> Option<u32> {
        self.fields.one::<Version, u32>("version")
    }

    /// As [`Form::of_button`].
    pub fn button<T: Record + Clone>(&self) -> Result<T, PageError> {
        Form::of_button(&self.context, &self.fields)
    }
}

/// Calls.
impl Opened {
    pub async fn call<M: Variant>(&self, request: M) -> Result<M::Reply, Refused<M>> {
        self.context.client().call(&self.desk.call, request).await
    }

    /// The reply that a command would have.
    pub async fn preview<M: Variant>(&self, command: M) -> Result<M::Reply, Refused<M>> {
        Ok(self.context.client().preview(&self.desk.call, command).await?.reply)
    }

    /// Under the key of a form.
    pub async fn call_once<M: Variant>(&self, form: &FormState, command: M) -> Result<M::Reply, Refused<M>> {
        self.context.client().call(&form.keyed(&self.context, &self.desk.call), command).await
    }

    /// As [`Form::send`], with the words for staff.
    pub async fn send<M>(&self, form: &mut FormState, command: M) -> Result<Option<M::Reply>, PageError>
    where
        M: Variant<Contract: Contract<Refusal = Refusal>>,
    {
        let result = self.call_once(form, command).await;
        self.outcome(form, result)
    }

    /// As [`FormState::outcome`], with the words for staff.
    pub fn outcome<T>(
        &self,
        form: &mut FormState,
        result: Result<T, Failure<Refusal>>,
    ) -> Result<Option<T>, PageError> {
        let locale = self.locale();
        match result {
            Err(Failure::Refused(Refusal::Changed)) => {
                form.conflict();
                // A second post adds to the other change, and does not replace it.
                form.fail(text!(locale, "form-conflict"), text!(locale, "desk-result-differs"));
            }
            Err(Failure::Refused(refusal)) => {
                form.fail(text!(locale, "form-failed"), words::refusal(&self.context, &refusal));
            }
            result => return form.outcome(result),
        }
        Ok(None)
    }
}

/// Responses.
impl Opened {
    pub fn show<V: View>(&self, title: &str, view: &V) -> Result<Response, PageError> {
        self.desk.show(&mut self.context.clone(), Section::Other, title, view)
    }

    /// The title of a form for one room or for the booking: `Move · Room 12`. `action` is the key of a message.
    pub async fn title(&self, action: &str, stay: Option<u16>) -> Result<String, PageError> {
        let doors = match stay {
            Some(_) => self.desk.rooms_of(&self.context, &self.reservation).await?.rooms,
            None => Vec::new(),
        };
        let subject = words::subject(self.locale(), &self.reservation, stay, &doors);
        Ok(format!("{} · {subject}", text!(self.locale(), action)))
    }

    pub fn redirect(&self, path: &str) -> Response {
        self.context.clone().redirect(path)
    }

    pub fn redirect_with(&self, path: &str, tone: &str, notice: String) -> Response {
        self.context.clone().redirect_with(path, tone, notice)
    }

    /// Returns to the booking, which shows the notice.
    pub fn back(&self, tone: &str, notice: String) -> Response {
        self.redirect_with(&self.href(), tone, notice)
    }

    /// Redirects to `back`, which shows the notice of a success or the reason for a refusal.
    pub fn report_at<R: Explain + Debug>(
        &self,
        result: Result<String, Failure<R>>,
        back: &str,
    ) -> Result<Response, PageError> {
        Ok(match or_refusal(result)? {
            Ok(done) if done.is_empty() => self.redirect(back),
            Ok(done) => self.redirect_with(back, "", done),
            Err(refusal) => self.redirect_with(back, "failed", wording::for_staff(self.locale(), &refusal)),
        })
    }

    /// The same on the booking's page.
    pub fn report(&self, result: Result<String, Failure<Refusal>>) -> Result<Response, PageError> {
        self.report_at(result, &self.href())
    }

    /// The same for an action that mails the guest.
    pub fn report_mail(&self, result: Result<String, Failure<Refusal>>) -> Result<Response, PageError> {
        let Ok(sent) = result else { return self.report(result) };
        let (tone, notice) = words::mailed(&self.context, words::email(&self.reservation), sent);
        Ok(self.redirect_with(&self.mails_href(), tone, notice))
    }
}
