//! Reads a reservation of an export.

use contracts::reservations::{
    ExternalCharge, ExternalDetails, ExternalInvoice, ExternalReservation, ExternalReview, ExternalStatus,
    ExternalStay, FeeKind, FolioItem, Note, PaymentKind, Source,
};
use contracts::search::ReviewText;
use domain::{BookedExtra, Extra, Hotel, Percent, StayDates, TaxAmount};
use edge::ApiError;

use super::{
    RecordCharge, RecordChargeKind, RecordExtra, RecordGuest, RecordInvoice, RecordNote, RecordPayment,
    RecordReview, RecordStay, RecordTax, ReservationRecord,
};
use crate::rest::ReservationStatus;
use crate::rest::front_desk::staff_bookings::checked_guest;

impl ReservationRecord {
    /// `at` is its JSON pointer.
    pub(in crate::rest) fn into_contract(
        self,
        at: &str,
        hotel: &Hotel,
    ) -> Result<ExternalReservation, ApiError> {
        let invalid = |member: &str, why: &str| ApiError::invalid(format!("{at}/{member}"), why);
        let status = match self.status {
            ReservationStatus::Confirmed => ExternalStatus::Confirmed,
            ReservationStatus::CheckedIn => ExternalStatus::CheckedIn,
            ReservationStatus::CheckedOut => ExternalStatus::CheckedOut,
            ReservationStatus::Cancelled => ExternalStatus::Cancelled,
            ReservationStatus::NoShow => ExternalStatus::NoShow,
            ReservationStatus::Held | ReservationStatus::Expired => {
                return Err(invalid("status", "a hold cannot be imported"));
            }
        };
        let (id, name) = (self.reference, self.source);
        let commission = self
            .commission
            .map_or(Ok(0), |money| money.amount_in(hotel.currency, &format!("{at}/commission")))?;
        let source = match self.revision {
            Some(revision) => Source::Channel { name, id, revision, commission },
            None => Source::Import { id, name: Some(name) },
        };
        let RecordGuest { name, email, phone, language, country } = self.guest;
        let note = |RecordNote { at, by, text }| Note { at: at.into(), by, text, is_override: false };
        let payment = |(nth, RecordPayment { date, method, amount }): (usize, &RecordPayment)| {
            let kind = PaymentKind::named(method)
                .ok_or_else(|| invalid(&format!("payments/{nth}/method"), "not a payment method"))?;
            let (date, item) = (api_types::contract_date(*date), FolioItem::PaidElsewhere(kind));
            Ok::<_, ApiError>(ExternalCharge {
                date,
                item,
                amount: -amount,
                taxes: Vec::new(),
                reference: None,
            })
        };
        let room_types = |(nth, stay): (usize, &RecordStay)| {
            let id = |name: &String| {
                hotel.room_types.iter().find(|known| known.name == *name).map(|known| known.id)
            };
            let ids: Option<Vec<_>> = stay.night_room_type_names.iter().flatten().map(id).collect();
            ids.ok_or_else(|| {
                invalid(&format!("stays/{nth}/night_room_type_names"), "not a room type of this property")
            })
        };
        let invoices = self.invoices.into_iter().flatten().enumerate();
        let invoices = invoices.map(|(nth, one)| invoice(one, &format!("{at}/invoices/{nth}"), hotel));
        let details = ExternalDetails {
            id: self
                .id
                .map(|id| id.parse())
                .transpose()
                .map_err(|_| invalid("id", "not the id of a reservation"))?,
            night_room_types: self.stays.iter().enumerate().map(room_types).collect::<Result<_, _>>()?,
            extras: self.extras.into_iter().flatten().filter_map(|one| extra(one, hotel)).collect(),
            payments: self.payments.iter().enumerate().map(payment).collect::<Result<_, _>>()?,
            review: self.review.map(review),
            booked_at: Some(self.created_at.into()),
            language: language.unwrap_or_default(),
            arrival: self
                .arrival_time
                .map(|time| time.parse())
                .transpose()
                .map_err(|_| invalid("arrival_time", "a time such as 18:30"))?,
            requests: self.requests,
            notes: self.notes.into_iter().map(note).collect(),
            registrations: self
                .stays
                .iter()
                .map(|stay| stay.registration.clone().map(|form| form.0))
                .collect(),
            charges: Some(self.charges.into_iter().map(charge).collect()),
            night_rooms: self
                .stays
                .iter()
                .map(|stay| stay.night_room_numbers.clone().unwrap_or_default())
                .collect(),
            invoices: invoices.collect::<Result<_, _>>()?,
            is_day_use: self.stays.iter().all(|stay| stay.check_in == stay.check_out),
        };
        let stays = self
            .stays
            .into_iter()
            .enumerate()
            .map(|(nth, one)| stay(one, &format!("{at}/stays/{nth}"), hotel, details.is_day_use));
        Ok(ExternalReservation {
            source,
            status,
            guest: checked_guest(name, email, phone, &format!("{at}/guest"))?,
            country,
            stays: stays.collect::<Result<_, _>>()?,
            paid: self.payments.iter().map(|payment| payment.amount).sum(),
            details,
        })
    }
}

fn stay(stay: RecordStay, at: &str, hotel: &Hotel, is_day_use: bool) -> Result<ExternalStay, ApiError> {
    let invalid = |member: &str, why: String| ApiError::invalid(format!("{at}/{member}"), why);
    let room_type = hotel.room_types.iter().find(|known| known.name == stay.room_type_name);
    let room_type =
        room_type.ok_or_else(|| invalid("room_type_name", "not a room type of this property".to_owned()))?;
    let plan = room_type.rate_plans.iter().find(|known| Some(&known.name) == stay.rate_plan_name.as_ref());
    let check_out = api_types::contract_date(stay.check_out).plus_days(is_day_use.into());
    Ok(ExternalStay {
        room_type: room_type.id,
        rate_plan: plan.map(|plan| plan.id),
        dates: StayDates::new(api_types::contract_date(stay.check_in), check_out)
            .map_err(|why| invalid("check_out", why.to_string()))?,
        adults: stay.adults,
        children: stay.children,
        total: stay.total.amount_in(hotel.currency, &format!("{at}/total"))?,
        room: stay.room_number,
        nightly: stay.night_amounts,
        guest_name: stay.guest_name,
    })
}

/// `None` if the price list no longer has it.
fn extra(
    RecordExtra { name, amount, quantity, from, charge_count: charges, stay_index }: RecordExtra,
    hotel: &Hotel,
) -> Option<BookedExtra> {
    let listed = hotel.extras.iter().find(|listed| listed.name == name)?;
    let extra = Extra { amount, is_compulsory: stay_index.is_some(), ..listed.clone() };
    let stays = stay_index.map(|index| (index.saturating_add(1), quantity)).into_iter().collect();
    Some(BookedExtra { extra, quantity, from: api_types::contract_date(from), charges, stays })
}

fn review(RecordReview { rating, title, text, author, written_at }: RecordReview) -> ExternalReview {
    ExternalReview { content: ReviewText { rating, title, text, author }, written_at: written_at.into() }
}

fn invoice(invoice: RecordInvoice, at: &str, hotel: &Hotel) -> Result<ExternalInvoice, ApiError> {
    let dates = |dates: Vec<_>| dates.into_iter().map(api_types::contract_date).collect();
    Ok(ExternalInvoice {
        number: invoice.number,
        issued_on: api_types::contract_date(invoice.issued_on),
        nights: dates(invoice.room_nights),
        tax_nights: dates(invoice.tax_nights),
        charges: invoice.charge_indexes,
        open: invoice.open.amount_in(hotel.currency, &format!("{at}/open"))?,
        is_on_account: invoice.on_account,
    })
}

fn charge(charge: RecordCharge) -> ExternalCharge {
    let item = match charge.kind {
        RecordChargeKind::Item => {
            FolioItem::Incidental { name: charge.description, quantity: charge.quantity }
        }
        RecordChargeKind::Extra => FolioItem::Extra { name: charge.description, quantity: charge.quantity },
        RecordChargeKind::Discount => FolioItem::Discount,
        RecordChargeKind::ChangeFee => FolioItem::Fee(FeeKind::Change),
        RecordChargeKind::CancellationFee => FolioItem::Fee(FeeKind::Cancellation),
        RecordChargeKind::NoShowFee => FolioItem::Fee(FeeKind::NoShow),
        RecordChargeKind::EarlyDepartureFee => FolioItem::Fee(FeeKind::EarlyDeparture),
    };
    let tax = |RecordTax { name, percent, taxable_amount: base, amount, included }| {
        let rate = percent.and_then(Percent::from_f64);
        TaxAmount {
            name,
            amount,
            included,
            rate,
            base,
            is_tourist_tax: rate.is_none(),
            ..TaxAmount::default()
        }
    };
    let taxes = charge.taxes.into_iter().map(tax).collect();
    ExternalCharge {
        date: api_types::contract_date(charge.date),
        item,
        amount: charge.amount,
        taxes,
        reference: charge.reference,
    }
}
