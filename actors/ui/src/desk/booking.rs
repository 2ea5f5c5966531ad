//! One booking for staff, on one screen: its rooms, its bill, and its history. Forms that need more than a line have pages of their own.

pub(super) mod bill;
pub(super) mod cancel;
pub(super) mod card;
pub(super) mod changes;
mod collection;
pub(super) mod company;
pub(super) mod corrections;
pub(super) mod credit;
pub(super) mod departure;
pub(super) mod final_invoice;
mod guest;
mod history;
pub(super) mod invoice;
pub(super) mod mails;
mod money;
pub(super) mod moves;
pub(super) mod next;
pub(super) mod portal;
pub(super) mod postings;
pub(super) mod price;
pub(super) mod printed_bill;
pub(super) mod refunds;
pub(super) mod registration;
pub(super) mod rooms;
pub(super) mod stay;
pub(super) mod void;

pub(super) use collection::{change_deadline, charge_again, send_link, waive};
pub(super) use money::take_payment;

use contracts::channels::{ChannelPayment, ChannelTouristTax};
use contracts::reservations::{
    BookingNumber, GetReservation, Payer, Refusal, Reservation, Source, Status, Stay,
};
use contracts::scope;
use group::Failure;
use input::{Input, Int};
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::words;
use crate::kit::form::FormState;
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, format, template, text};
use crate::parts::prose::invoice_text;
use crate::parts::view::{HotelView, StaySummary};

/// The number of a stay in a form. Pages never show it: see [`words::room_name`].
pub(super) type StayNumber = Int<1, 65_535>;
/// An amount that a page has shown, and that its form passes on without formatting.
pub(super) type MinorUnits = Int<0, { i64::MAX }>;

#[derive(Serialize)]
struct BookingPage<'a> {
    href: String,
    head: Head,
    /// The name and the page of its block.
    of_block: Option<(String, String)>,
    next: next::NextActions,
    reinstate: Option<FormView>,
    cancelled_rooms: Vec<(u16, String)>,
    invoice_notes: final_invoice::InvoiceNotes,
    rooms: Vec<rooms::RoomRow>,
    requests: Option<&'a str>,
    /// Who collects the price and the tourist tax, if that is not the guest at the desk, and a cancellation that the portal lacks.
    portal_notes: Vec<String>,
    missing: Option<super::closures::MissingDetails>,
    details: Details<'a>,
    history: history::History,
    mails: mails::Mails,
    bill: bill::BillView,
    terms: collection::TermsView,
    guest: guest::GuestView,
    company: company::CompanyView,
}

template!(BookingPage<'_>, "desk/booking.html");

#[derive(Serialize)]
struct Head {
    status: (String, &'static str),
    dates: String,
    party: String,
    number: String,
    /// With the number at its portal.
    source: String,
    /// The label of the link that sets the portal.
    set_portal: Option<String>,
    balance_label: String,
    balance: String,
    is_settled: bool,
    can_change: bool,
    can_change_stay: bool,
    can_change_price: bool,
    can_add: bool,
    can_leave_early: bool,
    can_cancel: bool,
}

/// The tab with the price, the cancellation terms and the origin.
#[derive(Serialize)]
struct Details<'a> {
    /// A day use has no price of nights.
    stay: Option<StaySummary>,
    has_terms: bool,
    lines: Vec<String>,
    reference: Option<&'a str>,
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let opened = Opened::of(&mut context).await?;
    let Opened { desk, reservation } = &opened;
    // The lists of Today know that something is due, but not from whom.
    let owes = |payer: &Payer| reservation.due_from(*payer) > 0;
    if fields.has("owing")
        && !owes(&Payer::Booker)
        && let Some(payer) = reservation.totals_by_payer().into_keys().find(owes)
    {
        return Ok(context.redirect(&opened.tab_href(payer)));
    }
    let (doors, history, bill, terms, guest, company) = futures::join!(
        desk.rooms_of(&context, reservation),
        history::read(&context, &opened),
        bill::view(&context, desk, reservation),
        collection::view(&context, desk, reservation),
        guest::view(&context, desk, reservation),
        company::view(&context, desk, reservation),
    );
    let doors = doors?;
    let invoice_notes = final_invoice::notes(&context, &opened).await?;
    let actions = next::Actions { context: &context, opened: &opened, doors: &doors };
    let page = BookingPage {
        href: opened.href(),
        head: head(&context, &opened),
        of_block: super::blocks::link(&context, desk, reservation).await?,
        next: actions.of_booking(fields.has("done").then_some(opened.link(&context, &fields)?.stay)),
        reinstate: corrections::reinstate_form(&context, &opened),
        cancelled_rooms: corrections::cancelled_rooms(&opened),
        invoice_notes,
        rooms: rooms::rows(&actions),
        requests: reservation.booker.requests.as_deref(),
        portal_notes: portal_notes(context.locale, reservation),
        missing: super::closures::missing(reservation).filter(|_| opened.can_change()),
        details: details(&context, &opened),
        history: history::view(&context, &opened, &doors.rooms, &history.0),
        mails: mails::view(&context, &opened, &history),
        bill: bill?,
        terms: terms?,
        guest: guest?,
        company: company?,
    };
    let title = guest_texts::guest_name(context.locale, &reservation.booker.guest.name);
    desk.show(&mut context, Section::Other, &title, &page)
}

fn head(context: &PageContext, opened: &Opened) -> Head {
    let Opened { desk, reservation } = opened;
    let locale = context.locale;
    let status = reservation.status();
    let check_in = reservation.dates().check_in();
    let (label, balance) = match (reservation.due_from_guest(), reservation.owed_to_guest()) {
        (0, 0) => ("desk-balance", 0),
        (0, owed) => ("desk-owed-to-guest", owed),
        (due, _) => ("desk-balance-due", due),
    };
    let from = format::day(locale, check_in);
    let to = format::day(locale, reservation.departure());
    let dates = if reservation.terms.is_day_use {
        text!(locale, "desk-day-use-date", arrive = from)
    } else {
        let nights = text!(locale, "nights", nights = reservation.departure().0 - check_in.0);
        text!(locale, "desk-date-range-with-nights", from = from, to = to, nights = nights)
    };
    let can_change_stay = opened.can_change() && !reservation.terms.is_day_use;
    let booked_on = format::business_date(&desk.hotel, reservation.created_at());
    let is_cancellable = desk.today <= reservation.dates().check_out()
        || reservation
            .late_entry_cancellable_until(booked_on)
            .is_some_and(|until| context.hotel_now <= until);
    let source = &reservation.origin.source;
    let is_named = words::portal_of(source).is_some();
    let at_portal = portal::number(source).filter(|_| is_named);
    let may_set_portal =
        reservation.may_set_portal() && reservation.was_confirmed() && reservation.booker.erased_at.is_none();
    let set_portal = if at_portal.is_some() { "desk-portal-correct" } else { "desk-portal-enter" };
    Head {
        source: format!("{} {}", words::source(locale, source), at_portal.unwrap_or(""))
            .trim_end()
            .to_owned(),
        set_portal: may_set_portal.then(|| text!(locale, set_portal)),
        status: words::status_of(locale, reservation),
        dates,
        party: text!(locale, "party", guests = reservation.guests(), rooms = reservation.rooms()),
        number: BookingNumber::from(reservation.id).to_string(),
        balance_label: text!(locale, label),
        balance: format::amount(locale, balance, reservation.currency),
        is_settled: balance == 0,
        can_change: opened.can_change(),
        can_change_stay,
        can_change_price: can_change_stay && desk.today < reservation.departure(),
        can_add: can_change_stay && status != Status::Held,
        can_leave_early: departure::is_early(context, reservation, None),
        can_cancel: status == Status::Held || (status == Status::Confirmed && is_cancellable),
    }
}

fn details<'a>(context: &PageContext, Opened { desk, reservation }: &'a Opened) -> Details<'a> {
    let locale = context.locale;
    let details = &reservation.booker.details;
    let hotel = HotelView {
        locale,
        profile: desk.hotel.clone(),
        population: 0,
        city: desk.hotel.city.clone(),
        city_search: desk.hotel.city.clone(),
        country: desk.hotel.country.clone(),
        distance_metres: None,
        logo: None,
    };
    let stay = StaySummary::booked(reservation, &hotel, locale, context.hotel_now);
    let arrival =
        details.arrival.map(|time| text!(locale, "desk-arrival-time", time = format::time(locale, time)));
    let name = language::Language::of_tag(&details.language).map(|known| words::language(locale, known));
    let language = Some(name.unwrap_or(&details.language)).filter(|language| !language.is_empty());
    let language = language.map(|language| text!(locale, "desk-guest-language", language = language));
    let invoice = details.invoice.as_ref().map(invoice_text);
    let invoice = invoice.map(|invoice| text!(locale, "desk-invoice-recipient", invoice_text = invoice));
    Details {
        stay: (!reservation.terms.is_day_use).then(|| stay.without_paid_taxes(reservation)),
        has_terms: matches!(reservation.status(), Status::Held | Status::Confirmed),
        lines: [arrival, invoice, language, Some(booked(locale, reservation))]
            .into_iter()
            .flatten()
            .collect(),
        reference: reservation.booker.reference.as_deref(),
    }
}

fn portal_notes(locale: Locale, reservation: &Reservation) -> Vec<String> {
    let Some(portal) = &reservation.origin.portal else { return Vec::new() };
    let is_still_sold = |stay: &Stay| portal.stays.iter().any(|sold| sold.number == stay.number);
    let notes = [
        (reservation.cancelled_portal_stays().any(is_still_sold), "desk-cancel-at-portal-too"),
        (portal.payment == ChannelPayment::VirtualCard, "desk-virtual-card"),
        (portal.tourist_tax == ChannelTouristTax::RemittedByChannel, "desk-tourist-tax-remitted"),
    ];
    let mut notes: Vec<String> =
        notes.into_iter().filter(|(applies, _)| *applies).map(|(_, note)| text!(locale, note)).collect();
    let due = reservation.due_from_virtual_card();
    if due > 0 {
        let amount = format::amount(locale, due, reservation.currency);
        let day = format::day(locale, reservation.virtual_card_from());
        notes.push(text!(locale, "desk-virtual-card-due", amount = amount, day = day));
    }
    for charge in &portal.included {
        let amount = format::money(locale, charge.amount);
        notes.push(text!(locale, "desk-portal-price-includes", amount = amount, name = &charge.name));
    }
    notes
}

/// When and how it was booked.
fn booked(locale: Locale, reservation: &Reservation) -> String {
    let at = format::instant(locale, reservation.created_at(), &reservation.time_zone);
    match &reservation.origin.source {
        Source::FrontDesk => text!(locale, "desk-booked-at-front-desk", at = &at),
        Source::Website => text!(locale, "desk-booked-online", at = &at),
        Source::Partner => text!(locale, "desk-booked-through-partner", at = &at),
        Source::Import { .. } => text!(locale, "desk-imported-on", at = &at),
        Source::Channel { name, .. } => {
            let commission =
                format::amount(locale, reservation.portal_money().commission, reservation.currency);
            text!(locale, "desk-booked-at-portal", name = name, at = &at, commission = &commission)
        }
    }
}

/// A booking of the hotel in the URL.
pub(super) struct Opened {
    pub desk: Desk,
    pub reservation: Reservation,
}

/// The parameters of a link to one of the booking's forms, which `desk/booking/form.html` passes on.
#[derive(Clone, Input, Serialize)]
struct Link {
    #[input(Option<StayNumber>)]
    stay: Option<u16>,
    /// Whether the dialog of the tape chart shows the form.
    #[input(default)]
    in_dialog: bool,
    #[input(skip)]
    booking: String,
}

impl Opened {
    /// Opens the booking of the route. The amounts in forms are then in its currency.
    pub async fn of(context: &mut PageContext) -> Result<Self, PageError> {
        let (hotel, reservation): (String, String) = (context.param("hotel")?, context.param("reservation")?);
        Self::read(context, &hotel, &reservation).await
    }

    /// As [`Self::of`], for a posted form, with a [keyed](PageContext::keyed) call.
    pub async fn for_form(context: &mut PageContext, fields: &Fields) -> Result<Self, PageError> {
        context.check_form(fields)?;
        let mut opened = Self::of(context).await?;
        opened.desk.call = context.keyed(&opened.desk.call, fields);
        Ok(opened)
    }

    async fn read(context: &mut PageContext, hotel: &str, reservation: &str) -> Result<Self, PageError> {
        let desk = Desk::open(context, hotel, scope::DESK_WRITE).await?;
        let reservation = reservation.parse().map_err(|_| PageError::NotFound)?;
        let reservation = context.find(&desk.call, GetReservation { reservation }).await?;
        context.currency = reservation.currency;
        (reservation.hotel == desk.hotel.id).then_some(Self { desk, reservation }).ok_or(PageError::NotFound)
    }

    /// Returns to the booking, which shows the result, or the reason for a refusal. `section` follows its path.
    fn show_result<R: contracts::Explain + std::fmt::Debug>(
        &self,
        mut context: PageContext,
        result: Result<String, Failure<R>>,
        section: &str,
    ) -> Result<Response, PageError> {
        match result {
            Ok(done) if done.is_empty() => {}
            Ok(done) => context.flash("", done),
            Err(Failure::Refused(refusal)) => {
                let why = wording::for_staff(context.locale, &refusal);
                context.flash("failed", why);
            }
            Err(failure) => return Err(failure.into()),
        }
        Ok(context.redirect(&format!("{}{section}", self.href())))
    }

    /// The same for an action that mails the guest.
    fn show_mailed<R: contracts::Explain + std::fmt::Debug>(
        &self,
        mut context: PageContext,
        result: Result<String, Failure<R>>,
    ) -> Result<Response, PageError> {
        let Ok(sent) = result else { return self.show_result(context, result, "") };
        let (tone, text) = super::words::mailed(
            &context,
            self.reservation.booker.guest.email.as_deref().unwrap_or_default(),
            sent,
        );
        Ok(context.redirect_with(&self.href(), tone, text))
    }

    pub fn href(&self) -> String {
        self.desk.href(&format!("/bookings/{}", self.reservation.id))
    }

    fn link(&self, context: &PageContext, fields: &Fields) -> Result<Link, PageError> {
        let link = Form::<Link>::new(context).read(fields).ok_or(PageError::BadRequest)?;
        Ok(Link { booking: self.href(), ..link })
    }

    /// The stay that a link names, if it names one.
    fn stay(&self, link: &Link) -> Result<Option<&Stay>, PageError> {
        link.stay.map(|number| self.reservation.stay(number).ok_or(PageError::NotFound)).transpose()
    }

    /// The title of a form for one room or for the booking: `Move · Room 12`. `action` is the key of a message.
    async fn title(
        &self,
        context: &PageContext,
        action: &str,
        stay: Option<u16>,
    ) -> Result<String, PageError> {
        let doors = match stay {
            Some(_) => self.desk.rooms_of(context, &self.reservation).await?.rooms,
            None => Vec::new(),
        };
        let subject = words::subject(context.locale, &self.reservation, stay, &doors);
        Ok(format!("{} · {subject}", text!(context.locale, action)))
    }

    fn can_change(&self) -> bool {
        let is_open =
            matches!(self.reservation.status(), Status::Held | Status::Confirmed | Status::CheckedIn);
        is_open && self.reservation.booker.erased_at.is_none()
    }
}

/// As [`FormState::outcome`], with the words for staff.
fn outcome<T>(
    context: &PageContext,
    form: &mut FormState,
    result: Result<T, Failure<Refusal>>,
) -> Result<Option<T>, PageError> {
    match result {
        Err(Failure::Refused(refusal)) if refusal != Refusal::Changed => {
            form.fail(text!(context.locale, "form-failed"), words::refusal(context, &refusal));
            Ok(None)
        }
        result => form.outcome(result),
    }
}
