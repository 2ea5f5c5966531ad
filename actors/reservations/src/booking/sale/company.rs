//! Links a new booking to its company.

use contracts::reservations::{
    Company, CompanyPays, CompanyRefusal, DeskPayment, DeskTerms, Folio, InvalidField, PaidBy, Payer,
    PaymentSchedule, Quote, Refusal, Reservation, Routing,
};
use domain::{CompanyId, Percent};

use crate::frame::access;
use crate::records::COMPANIES;
use crate::{Turn, companies};

/// The company terms stored on a new reservation.
#[derive(Debug, Clone, Copy)]
pub(super) struct Agreement {
    company: CompanyId,
    commission: Percent,
    routing: Routing,
}

impl Agreement {
    /// `None` for a quote without a company. A company's code unlocks its rates, but bills its account only
    /// if the company's settings allow it.
    pub fn from_quote(turn: &Turn<'_>, quote: &Quote) -> Result<Option<Self>, Refusal> {
        if quote.combined.iter().any(|part| (part.company, part.routing) != (quote.company, quote.routing)) {
            return Err(CompanyRefusal::MixedOffers.into());
        }
        let Some(company) = quote.company else { return Ok(None) };
        // A bug in an API must not charge another account.
        if quote.routing != quote.routing.company_pays().routing(company) {
            return Err(Refusal::Invalid(InvalidField::OfferPrices));
        }
        let stored = turn.get(&COMPANIES, &(quote.hotel, company));
        let is_staff = access::is_desk(turn.caller(), quote.hotel);
        // A block's organiser has agreed to its pick-ups, so the company need not be bookable.
        let Company { details, .. } = match stored {
            Some(organiser) if quote.block.is_some() => organiser,
            stored => companies::bookable(stored)
                .map_err(|why| if is_staff { why } else { Refusal::OfferExpired })?,
        };
        let may_bill = is_staff || details.code_bills_account || quote.block.is_some();
        if !may_bill && quote.routing != Routing::default() {
            return Err(Refusal::OfferExpired);
        }
        Ok(Some(Self { company, commission: details.commission_percent, routing: quote.routing }))
    }

    pub fn store_in(self, hold: &mut Reservation) {
        (hold.billing.company, hold.billing.commission, hold.folio.routing) =
            (Some(self.company), self.commission, self.routing);
    }
}

/// Applies the company that staff have named to a quote. If the company pays for the rooms, the guest pays
/// nothing in advance, whatever terms were chosen.
pub(super) fn choose(
    turn: &Turn<'_>,
    quote: &mut Quote,
    company: Option<CompanyId>,
    payment: &mut DeskPayment,
    terms: &mut DeskTerms,
) -> Result<(), Refusal> {
    if let Some(id) = company.filter(|id| quote.company != Some(*id)) {
        // The offer may have a private rate of the other company.
        if quote.company.is_some() {
            return Err(CompanyRefusal::MixedOffers.into());
        }
        let routing = companies::bookable(turn.get(&COMPANIES, &(quote.hotel, id)))?.details.pays.routing(id);
        (quote.company, quote.routing) = (company, routing);
        for part in &mut quote.combined {
            (part.company, part.routing) = (company, routing);
        }
    }
    if quote.routing.bills_rooms() {
        (terms.payment_terms, terms.deposit_due_on, quote.payment) = (None, None, PaymentSchedule::AT_HOTEL);
        for part in &mut quote.combined {
            part.payment = PaymentSchedule::AT_HOTEL;
        }
        if !matches!(payment, DeskPayment::Taken { .. }) {
            *payment = DeskPayment::AtHotel;
        }
    }
    Ok(())
}

/// See [`DeskTerms::guests_pay_incidentals`].
pub(super) fn route_rest_to_guests(hold: &mut Reservation) {
    let is_for_others = hold.stays.len() > 1 || hold.stays[0].guest_name.is_some();
    if is_for_others && hold.folio.routing.company_pays() == CompanyPays::Room {
        hold.folio.routing.others = PaidBy::Guests;
    }
}

/// Bills the day-use charge that was just posted to the company that pays for the room. As an incidental, it
/// would not be routed there.
pub(super) fn bill_day_use(folio: &mut Folio) {
    if let Some((company, line)) = folio.routing.rooms.company().zip(folio.lines.last_mut()) {
        line.payer = Payer::Company(company);
    }
}
