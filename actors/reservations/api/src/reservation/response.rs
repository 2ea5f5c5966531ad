//! Offers and reservations in responses.

use api_types::{
    Balance, BookedExtra, Id, Money, Nightly, ReservationGuest, Schema, Tax, TaxAtHotel, TimelineEntry,
};
use contracts::reservations::{self, BookingNumber, ChangeOffer, InvoiceAddress, Offer, Quote, Reservation};
use domain::{
    BlockId, CompanyId, Date, GuestId, Hotel, HotelId, PaymentId, RatePlanId, ReservationId, RoomTypeId,
    StayId,
};
use edge::WithETag;
use group::Call;
use language::Locale;
use poem_openapi::Object;
use protocol::Timestamp;
use use_cases::offers;

use super::change::StayChangeResponse;
use super::stays::{OfferPart, ReservationStay, stays};
use super::terms::{CancellationTerms, OfferPayment, ReservationPayment};
use crate::{ReservationStatus, Shared, non_empty};

/// A room type at a rate plan that is available for the whole stay, or a combination of different rooms.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "Offer", skip_serializing_if_is_none)]
pub struct OfferItem {
    /// The room type.
    pub room_type_id: Id<RoomTypeId>,
    /// The rate plan.
    pub rate_plan_id: Id<RatePlanId>,
    /// The names of the room type and the rate plan.
    pub name: String,
    /// The name of the room type.
    pub room_type_name: String,
    /// The name of the rate plan.
    pub rate_plan_name: String,
    /// The most guests in one room.
    pub sleeps: u32,
    /// The least number of available rooms on any night of the stay.
    pub rooms_left: u32,
    /// The check-in date.
    pub check_in: edge::Date,
    /// The check-out date.
    pub check_out: edge::Date,
    /// The number of rooms.
    pub rooms: u32,
    /// The number of guests, with the children.
    pub guests: u32,
    /// The age of each child. Omitted if there are none.
    pub children: Option<Vec<u8>>,
    /// The price of each night for all rooms, in minor units.
    pub nightly: Vec<Nightly>,
    /// The discounts for the length of the stay and the promotion code, which `nightly` is without. Omitted if there are none.
    pub savings: Option<Money>,
    /// The promotion code. Omitted if there is none, or if the rate plan excludes it.
    pub promo_code: Option<String>,
    /// The part of the total that goes to a company's account. Omitted if there is none.
    pub company_total: Option<Money>,
    /// The extras in the total. Omitted if there are none.
    pub extras: Option<Vec<BookedExtra>>,
    /// Mandatory taxes and fees, of the nights and the extras.
    pub taxes: Vec<Tax>,
    /// The total price, with all taxes and fees except `taxes_at_hotel`.
    pub total: Money,
    /// The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
    pub taxes_at_hotel: Option<Vec<TaxAtHotel>>,
    /// The cancellation terms.
    pub cancellation: CancellationTerms,
    /// When it is paid.
    pub payment: OfferPayment,
    /// The different rooms of a combination. Its own room type and rate plan are those of the first, or of the room that changes, and
    /// its names list all. Omitted for equal rooms.
    pub parts: Option<Vec<OfferPart>>,
    /// The meals in the price, if the hotel states them.
    pub meal_plan: Option<api_types::MealPlan>,
    /// The hotel's time zone.
    pub time_zone: String,
    /// The sealed quote: pass it to `POST /v1/reservations`.
    pub offer: String,
    /// The page on which a guest books this offer, without any further request of yours. Omitted for the change of a reservation.
    pub checkout_url: Option<String>,
    /// The quote is valid until this instant.
    pub offer_expires_at: edge::Instant,
}

impl OfferItem {
    /// An offer for the change of a reservation is valid for it only. The sealed quote keeps the hotel's own names, whatever the
    /// `translation` is.
    pub(crate) fn seal(
        offer: &Offer,
        shared: &Shared,
        change_of: Option<ReservationId>,
        translation: Option<&(Hotel, Locale)>,
    ) -> Self {
        let quote = &offer.quote;
        let sealed = match change_of {
            None => shared.offers.pack(&offers::NEW, quote),
            Some(change_of) => {
                shared.offers.pack(&offers::CHANGE, &ChangeOffer { change_of, new_stay: quote.clone() })
            }
        };
        let checkout_url =
            change_of.is_none().then(|| shared.links.root().to_owned() + &offers::checkout_path(&sealed));
        let translated = translation.map(|(hotel, locale)| quote.translated(hotel, locale.language.code()));
        let quote = translated.as_ref().unwrap_or(quote);
        Self {
            room_type_id: Id(quote.room_type),
            rate_plan_id: Id(quote.rate_plan),
            name: format!("{}, {}", quote.room_name, quote.plan_name),
            room_type_name: quote.room_name.clone(),
            rate_plan_name: quote.plan_name.clone(),
            sleeps: offer.sleeps.into(),
            rooms_left: offer.rooms_left,
            check_in: api_types::date(quote.stay.check_in()),
            check_out: api_types::date(quote.stay.check_out()),
            rooms: quote.rooms,
            guests: quote.guests,
            children: non_empty(quote.children.clone()),
            nightly: nightly(quote, |_| None),
            savings: (quote.savings > 0).then(|| Money::new(quote.savings, quote.currency)),
            company_total: (quote.company_total() > 0)
                .then(|| Money::new(quote.company_total(), quote.currency)),
            promo_code: quote.promo_code.clone(),
            extras: BookedExtra::of(quote),
            taxes: quote.all_taxes().into_iter().map(Tax::from).collect(),
            total: Money::new(quote.total, quote.currency),
            taxes_at_hotel: taxes_at_hotel(quote),
            cancellation: quote.into(),
            payment: quote.into(),
            parts: non_empty(quote.combined.iter().map(OfferPart::from)),
            meal_plan: quote.meal_plan.map(Into::into),
            time_zone: quote.time_zone.clone(),
            offer: sealed,
            checkout_url,
            offer_expires_at: quote.expires_at.into(),
        }
    }
}

fn nightly(quote: &Quote, room_type_on: impl Fn(Date) -> Option<RoomTypeId>) -> Vec<Nightly> {
    let nightly = |(night, amount)| {
        let other = room_type_on(night).filter(|room_type| *room_type != quote.room_type);
        Nightly { date: api_types::date(night), amount, room_type_id: other.map(Id) }
    };
    quote.priced_nights().map(nightly).collect()
}

fn taxes_at_hotel(quote: &Quote) -> Option<Vec<TaxAtHotel>> {
    non_empty(quote.taxes_at_hotel.iter().cloned().map(TaxAtHotel::from))
}

/// The state of the refunds.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "ReservationRefund")]
pub struct RefundResponse {
    /// The sum of the refunds with this `status`, in minor units.
    pub amount: i64,
    /// The currency code (ISO 4217).
    pub currency: String,
    /// The first of `failed`, `due_at_hotel`, `pending` and `succeeded` that a refund has. `due_at_hotel` is credit from
    /// payments that the hotel has taken itself, until staff refunds it. After a failure, see `attention` of the payment.
    pub status: String,
    /// The sum of all refunds, whatever their status is.
    pub total: Money,
}

/// The part of a payment's refunds for which staff has not yet chosen between a discount and a debt.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct UnexplainedRefund {
    /// The payment.
    pub payment_id: Id<PaymentId>,
    /// The part, in minor units.
    pub amount: i64,
    /// The currency code (ISO 4217).
    pub currency: String,
}

/// A reservation.
#[derive(Clone, Object, edge::WriteJson)]
#[oai(rename = "Reservation", skip_serializing_if_is_none)]
pub struct ReservationResponse {
    /// Its id.
    pub id: Id<ReservationId>,
    /// The booking number that the guest has, short enough to be said over the phone.
    pub booking_number: String,
    /// Whether it was made with a test bank, or at a demo hotel.
    pub test: bool,
    /// The status.
    pub status: ReservationStatus,
    /// The hotel.
    pub hotel_id: Id<HotelId>,
    /// The room type; for different rooms, of the first. See `stays`.
    pub room_type_id: Id<RoomTypeId>,
    /// The rate plan; for different rooms, of the first.
    pub rate_plan_id: Id<RatePlanId>,
    /// The name of the room type at the time of booking.
    pub room_type_name: String,
    /// The name of the rate plan at the time of booking.
    pub rate_plan_name: String,
    /// The check-in date.
    pub check_in: edge::Date,
    /// The check-out date.
    pub check_out: edge::Date,
    /// The number of rooms.
    pub rooms: u32,
    /// The number of guests, with the children.
    pub guests: u32,
    /// The age of each child. Omitted if there are none.
    pub children: Option<Vec<u8>>,
    /// The guest.
    pub guest: ReservationGuest,
    /// The guest's record at the hotel, once the reservation is confirmed. Only for its staff with `reservations:read`.
    pub guest_id: Option<Id<GuestId>>,
    /// Special requests.
    pub requests: Option<String>,
    /// The booker's own reference.
    pub reference: Option<String>,
    /// When the guest plans to arrive, in the hotel's time. A time before noon is that of the next day.
    pub arrival_time: Option<String>,
    /// Who receives the invoice.
    pub invoice_address: Option<Schema<InvoiceAddress>>,
    /// The meals in the price, as they were offered. Absent if the hotel did not state them.
    pub meal_plan: Option<api_types::MealPlan>,
    /// One for each room, and for each that was cancelled alone.
    pub stays: Vec<ReservationStay>,
    /// The price of each night for all rooms, in minor units.
    pub nightly: Vec<Nightly>,
    /// The promotion code whose discount the prices have.
    pub promo_code: Option<String>,
    /// The extras in the total. Omitted if there are none.
    pub extras: Option<Vec<BookedExtra>>,
    /// Mandatory taxes and fees, of the nights and the extras.
    pub taxes: Vec<Tax>,
    /// The total price.
    pub total: Money,
    /// The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
    pub taxes_at_hotel: Option<Vec<TaxAtHotel>>,
    /// The cancellation terms as quoted.
    pub cancellation: CancellationTerms,
    /// When it is paid, and what a hold waits for.
    pub payment: ReservationPayment,
    /// All payments, less the refunds that were made or ordered.
    pub paid: Money,
    /// The sum of the folio, with the taxes that are paid at the hotel; for a hold, its total. A refund counts from when it is on its
    /// way.
    pub balance: Balance,
    /// The credit that staff has to pay out, because it came from payments that the bank cannot refund. Only for staff, and omitted if
    /// there is none.
    pub payout_due: Option<Money>,
    /// The refunds in the bank's dashboard that exceeded the payer's credit, until staff calls `explainRefund`. Only for staff, and
    /// omitted if there are none.
    pub unexplained_refunds: Option<Vec<UnexplainedRefund>>,
    /// The open payment, or the first that succeeded.
    pub payment_id: Option<Id<PaymentId>>,
    /// When the hold ends; only while held.
    pub hold_expires_at: Option<edge::Instant>,
    /// The last day of an option, in the hotel's time zone. It stays when the option is accepted or has ended.
    pub option_until: Option<edge::Date>,
    /// The company that has booked, or whose rate it has.
    pub company_id: Option<Id<CompanyId>>,
    /// The part of the total that goes to the accounts of companies, and is no part of `balance`. Omitted if there is none.
    pub company_total: Option<Money>,
    /// The block that it is a pick-up of.
    pub block_id: Option<Id<BlockId>>,
    /// The refund if the guest or partner cancelled it now.
    pub refund_if_cancelled_now: Money,
    /// The fee if the guest or partner cancelled it now. It can exceed `paid`: then the saved card is charged the rest.
    pub fee_if_cancelled_now: Money,
    /// Who cancelled it: `guest`, `hotel` or `partner` (the OAuth client that made it).
    pub cancelled_by: Option<Schema<reservations::CancelledBy>>,
    /// The fee of a cancellation, a no-show or an early departure.
    pub fee: Option<Money>,
    /// The hotel's local date of check-out; only after check-out. Before the booked date it is an early departure, which
    /// releases the nights that are left: `nightly`, the taxes and `total` are then those of the nights stayed.
    pub departed_on: Option<edge::Date>,
    /// The state of the refunds; absent if there are none. The refund of a no-show or an early departure is sent at the end of
    /// the hotel's day, because until then these can be undone.
    pub refund: Option<RefundResponse>,
    /// The change of the stay that waits for its payment, else the latest one.
    pub change: Option<StayChangeResponse>,
    /// The history.
    pub timeline: Vec<TimelineEntry>,
    /// The hotel's time zone.
    pub time_zone: String,
    /// When it was created.
    pub created_at: edge::Instant,
    /// When it was last changed.
    pub updated_at: edge::Instant,
    /// Where it was made: `website`, `front_desk`, `partner`, `import`, or the name of a channel.
    pub source: String,
    /// Present and true if the guests leave on the day of their arrival. The price is then on the folio, and `check_out` is the next day.
    pub day_use: Option<bool>,
    /// Only in the response to a check-in, a check-out or a portal's delivery that staff should look into.
    pub warnings: Option<Vec<ReservationWarning>>,
}

/// A circumstance that did not prevent a request.
#[derive(Debug, Clone, Copy, Object, edge::WriteJson)]
pub struct ReservationWarning {
    /// Its kind.
    pub code: Warning,
}

/// The kind of a warning.
#[derive(Debug, Clone, Copy, PartialEq, Eq, poem_openapi::Enum)]
#[oai(rename_all = "snake_case", rename = "ReservationWarningCode")]
pub enum Warning {
    NoRoom,
    RoomOccupied,
    RoomDirty,
    OpenBalance,
    Overbooked,
    OldRevision,
    NotApplied,
}

impl Shared {
    /// A reservation in a response, with its version and its warnings.
    pub(crate) async fn with_warnings(
        &self,
        call: &Call,
        reservation: Reservation,
        warnings: Vec<Warning>,
    ) -> WithETag<ReservationResponse> {
        let mut response = self.with_etag(call, reservation).await;
        response.value.warnings = non_empty(warnings.into_iter().map(|code| ReservationWarning { code }));
        response
    }
}

impl ReservationResponse {
    pub(crate) fn new(reservation: Reservation, now: Timestamp, is_staff: bool) -> Self {
        let refund_if_cancelled_now = reservation.refund_at(now).into();
        let payment = ReservationPayment::new(&reservation, now);
        let fee_now = match reservation.status() {
            reservations::Status::Confirmed => reservation.penalty_at(now),
            _ => 0,
        };
        let totals = reservation.totals();
        let fee = reservation.penalty();
        let refund = reservation.refund();
        let payment_id = reservation.dues.open_payment.or(reservation.first_payment()).map(Id);
        let change = reservation.change().cloned().map(Into::into);
        let quote = reservation.price();
        let departed_on = reservation.departed_on().map(api_types::date);
        // The terms are those of all nights that were booked.
        let cancellation = (&reservation.fee_quote()).into();
        let dates = reservation.dates();
        let hold_expires_at = reservation.hold_expires_at().map(Into::into);
        let status = reservation.status();
        let cancelled_by = reservation.cancelled_by().map(Into::into);
        let stays = stays(&reservation);
        let refund_total = reservation.refunds().map(|refund| refund.amount).sum();
        let nightly = nightly(&quote, |date| Some(reservation.nights_on(date).next()?.room_type));
        let company_total = reservation.company_total();
        let payout_due = if is_staff { reservation.credit_returns().by_staff } else { 0 };
        let unexplained = |payment: &reservations::ReceivedPayment| UnexplainedRefund {
            payment_id: Id(payment.id),
            amount: payment.unexplained,
            currency: quote.currency.to_string(),
        };
        let waiting = reservation.accepted_payments().filter(|payment| is_staff && payment.unexplained > 0);
        let unexplained_refunds = non_empty(waiting.map(unexplained));
        let (id, created_at) = (reservation.id, reservation.created_at());
        let test = reservation.origin.is_test();
        let contracts::reservations::Booker { guest, details, .. } = reservation.booker;
        let money = |amount| Money::new(amount, quote.currency);
        let event = |entry: &reservations::TimelineEntry| TimelineEntry {
            stay_id: entry.stay.map(|stay| Id(StayId::new(id, stay))),
            ..TimelineEntry::new(entry.at, entry.event.into_str())
        };
        let refund = refund.map(|refund| RefundResponse {
            amount: refund.amount,
            currency: quote.currency.to_string(),
            status: refund.status.into_str().to_owned(),
            total: money(refund_total),
        });
        Self {
            id: Id(id),
            booking_number: BookingNumber::from(id).to_string(),
            test,
            status: status.into(),
            hotel_id: Id(quote.hotel),
            room_type_id: Id(quote.room_type),
            rate_plan_id: Id(quote.rate_plan),
            check_in: api_types::date(dates.check_in()),
            check_out: api_types::date(dates.check_out()),
            rooms: quote.rooms,
            guests: quote.guests,
            children: non_empty(quote.children.clone()),
            guest: ReservationGuest {
                name: guest.name,
                email: guest.email,
                phone: guest.phone,
                language: Some(details.language).filter(|tag| !tag.is_empty()),
                country: details.country,
            },
            source: reservation.origin.source.name().to_owned(),
            day_use: reservation.terms.is_day_use.then_some(true),
            warnings: None,
            requests: reservation.booker.requests,
            reference: reservation.booker.reference,
            arrival_time: details.arrival.map(|time| time.to_string()),
            invoice_address: details.invoice.map(Into::into),
            meal_plan: quote.meal_plan.map(Into::into),
            stays,
            nightly,
            promo_code: quote.promo_code.clone(),
            extras: BookedExtra::of(&quote),
            taxes: quote.all_taxes().into_iter().map(Tax::from).collect(),
            total: money(quote.total),
            taxes_at_hotel: taxes_at_hotel(&quote),
            cancellation,
            payment,
            paid: money(totals.paid),
            balance: Balance::new(totals.balance, quote.currency),
            payout_due: (payout_due > 0).then(|| money(payout_due)),
            unexplained_refunds,
            payment_id,
            hold_expires_at,
            option_until: reservation.terms.option_until.map(api_types::date),
            guest_id: reservation.booker.guest_id.map(Id),
            company_id: reservation.billing.company.map(Id),
            company_total: (company_total > 0).then(|| money(company_total)),
            block_id: reservation.origin.block.map(Id),
            refund_if_cancelled_now,
            fee_if_cancelled_now: money(fee_now),
            cancelled_by,
            fee: (fee > 0).then(|| money(fee)),
            departed_on,
            refund,
            change,
            timeline: reservation.timeline.iter().map(event).collect(),
            time_zone: quote.time_zone.clone(),
            created_at: created_at.into(),
            updated_at: reservation.updated_at.into(),
            room_type_name: quote.room_name,
            rate_plan_name: quote.plan_name,
        }
    }
}
