//! A company's terms in offers: its private rate plans, and the charges billed to its account.

use contracts::reservations::{Company, GetOffers, Offer, Refusal, Reservation, Routing};
use contracts::scope;
use domain::{CompanyId, RatePlanId};
use group::View;
use protocol::Principal;

use crate::blocks::pick_up;
use crate::companies;
use crate::frame::access;
use crate::records::{BLOCKS, COMPANIES, COMPANY_CODES};

/// The terms that a company adds to offers. By default there are none.
#[derive(Default)]
pub(super) struct CompanyTerms {
    /// Set only for a new booking, so that an offer for a change cannot be used to book on the company's
    /// account.
    pub company: Option<CompanyId>,
    /// The company's code, if the request has it as `promo_code`.
    pub code: Option<String>,
    pub routing: Routing,
    /// The private rate plans that are offered.
    pub rate_plans: Vec<RatePlanId>,
    /// The maximum that the company may be charged after a guest's change, in minor units.
    total_max: Option<i64>,
}

impl CompanyTerms {
    /// `code` is the entered code in upper case, and `reservation` is the reservation being changed.
    pub fn new(
        view: &View<'_>,
        caller: &Principal,
        request: &GetOffers,
        code: &str,
        reservation: Option<&Reservation>,
    ) -> Result<Self, Refusal> {
        let hotel = request.hotel;
        let read = |id: CompanyId| view.get(&COMPANIES, &(hotel, id));
        let is_active = |company: &Company| company.details.active;
        if let Some(reservation) = reservation {
            let company = reservation.billing.company.and_then(read).filter(is_active);
            let block = reservation.origin.block.and_then(|id| view.get(&BLOCKS, &id));
            let is_exempt = access::is_desk(caller, hotel)
                || block.is_some_and(|block| pick_up::may_grow(&block, reservation));
            return Ok(Self::for_change(reservation, company, is_exempt));
        }
        let by_code =
            (!code.is_empty()).then(|| view.get(&COMPANY_CODES, &(hotel, code.to_owned()))).flatten();
        let company = match request.company {
            Some(id) => {
                access::require(caller, hotel, scope::DESK_WRITE)?;
                Some(companies::bookable(read(id))?)
            }
            None => by_code.and_then(read).filter(is_active),
        };
        let Some(Company { id, details, .. }) = company else { return Ok(Self::default()) };
        let is_billed = details.code_bills_account || access::is_desk(caller, hotel);
        Ok(Self {
            company: Some(id),
            code: (by_code == Some(id)).then(|| code.to_owned()),
            routing: if is_billed { details.pays.routing(id) } else { Routing::default() },
            rate_plans: details.rate_plans,
            total_max: None,
        })
    }

    /// A booking keeps its rate plans, even if its company no longer has access to them.
    fn for_change(reservation: &Reservation, company: Option<Company>, is_exempt: bool) -> Self {
        let routing = reservation.folio.routing;
        let may_charge =
            is_exempt || company.as_ref().is_some_and(|company| company.details.code_bills_account);
        let mut rate_plans = company.map(|company| company.details.rate_plans).unwrap_or_default();
        rate_plans.extend(reservation.nights().map(|night| night.rate_plan));
        let is_limited = !may_charge && routing != Routing::default();
        let total_max = is_limited.then(|| reservation.as_quote().company_total());
        Self { company: None, code: None, routing, rate_plans, total_max }
    }

    /// Removes offers that would raise the company's charges, if only staff may bill its account.
    pub fn limit(&self, offers: &mut Vec<Offer>) -> Result<(), Refusal> {
        let Some(max) = self.total_max.filter(|_| !offers.is_empty()) else { return Ok(()) };
        offers.retain(|offer| offer.quote.company_total() <= max);
        if offers.is_empty() { Err(Refusal::UnpaidGrowsTooMuch) } else { Ok(()) }
    }
}
