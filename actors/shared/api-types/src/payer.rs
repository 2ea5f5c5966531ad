//! The payer of folio lines, of a payment or of an invoice.

use contracts::reservations::{self, PaidBy};
use domain::{CompanyId, ReservationId, StayId};
use edge::ApiError;
use input::{Code, Faults, Input};

use crate::Schema;

/// The kind of a payer: the person who has booked, the guest of a room, or a company.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Input)]
pub enum PayerKind {
    Booker,
    Guest,
    Company,
}

/// Who pays.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Input)]
#[input(check = Self::check_stay)]
pub struct Payer {
    #[input(flatten)]
    party: RoutingPayer,
    /// Of a `guest`: the stay.
    stay_id: Option<StayId>,
}

/// Who pays new charges. A `guest` is the guest of each charge's stay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Input)]
#[input(check = Self::check_company)]
pub struct RoutingPayer {
    /// The lines of a `company` go to its account, and are no part of the reservation's balance.
    kind: PayerKind,
    /// Of a `company`.
    company_id: Option<CompanyId>,
}

impl Payer {
    /// A payer of a reservation, in a response.
    pub fn shown(reservation: ReservationId, payer: reservations::Payer) -> Schema<Self> {
        let paid_by = match payer {
            reservations::Payer::Booker => PaidBy::Booker,
            reservations::Payer::Guest(_) => PaidBy::Guests,
            reservations::Payer::Company(company) => PaidBy::Company(company),
        };
        let stay_id = payer.stay().map(|number| StayId::new(reservation, number));
        Schema(Self { party: paid_by.into(), stay_id })
    }

    /// The payer in the member `payer` of a request about a reservation.
    ///
    /// # Errors
    /// 422 for a stay of another reservation.
    pub fn into_contract(self, reservation: ReservationId) -> Result<reservations::Payer, ApiError> {
        match (self.stay_id, self.party.company_id) {
            (Some(stay), _) => {
                crate::stay_in_body(reservation, stay, "/payer/stay_id").map(reservations::Payer::Guest)
            }
            (None, Some(company)) => Ok(reservations::Payer::Company(company)),
            (None, None) => Ok(reservations::Payer::Booker),
        }
    }

    pub fn is_company(&self) -> bool {
        self.party.kind == PayerKind::Company
    }

    fn check_stay(&self, faults: &mut Faults) {
        let is_guest = self.party.kind == PayerKind::Guest;
        faults.require("stay_id", !is_guest || self.stay_id.is_some(), Code::new("missing"));
        faults.allow_only_with(("stay_id", self.stay_id.is_some()), ("kind: guest", is_guest));
    }
}

impl RoutingPayer {
    fn check_company(&self, faults: &mut Faults) {
        let is_company = self.kind == PayerKind::Company;
        faults.require("company_id", !is_company || self.company_id.is_some(), Code::new("missing"));
        faults.allow_only_with(("company_id", self.company_id.is_some()), ("kind: company", is_company));
    }
}

impl From<PaidBy> for RoutingPayer {
    fn from(paid_by: PaidBy) -> Self {
        let kind = match paid_by {
            PaidBy::Booker => PayerKind::Booker,
            PaidBy::Guests => PayerKind::Guest,
            PaidBy::Company(_) => PayerKind::Company,
        };
        Self { kind, company_id: paid_by.company() }
    }
}

impl From<RoutingPayer> for PaidBy {
    fn from(payer: RoutingPayer) -> Self {
        match (payer.kind, payer.company_id) {
            (_, Some(company)) => Self::Company(company),
            (PayerKind::Guest, None) => Self::Guests,
            (_, None) => Self::Booker,
        }
    }
}
