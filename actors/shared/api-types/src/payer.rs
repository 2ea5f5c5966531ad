//! The payer of folio lines, of a payment or of an invoice.

use contracts::reservations::{self, PaidBy};
use edge::ApiError;
use poem_openapi::{Enum, Object};

/// The kind of a payer: the person who has booked, the guest of a room, or a company.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case")]
pub enum PayerKind {
    Booker,
    Guest,
    Company,
}

/// Who pays.
#[derive(Debug, Clone, PartialEq, Eq, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct Payer {
    /// The lines of a `company` go to its account, and are no part of the reservation's balance.
    pub kind: PayerKind,
    /// Of a `guest`: the stay. A routing has none, because it applies to the guest of each stay.
    #[oai(validator(min_length = 1, max_length = 5))]
    pub stay_id: Option<String>,
    /// Of a `company`.
    #[oai(validator(max_length = 40))]
    pub company_id: Option<String>,
}

impl Payer {
    /// The payer in the member `payer` of a request.
    ///
    /// # Errors
    /// If its ids do not fit its kind.
    pub fn into_contract(mut self) -> Result<reservations::Payer, ApiError> {
        let stay = self.stay_id.take_if(|_| self.kind == PayerKind::Guest).and_then(|id| id.parse().ok());
        Ok(match self.into_paid_by("/payer")? {
            PaidBy::Booker => reservations::Payer::Booker,
            PaidBy::Guests => reservations::Payer::Guest(
                stay.ok_or_else(|| ApiError::invalid("/payer/stay_id", "a `guest` needs the id of a stay"))?,
            ),
            PaidBy::Company(company) => reservations::Payer::Company(company),
        })
    }

    /// The payer of a routing, in the member at a JSON pointer.
    ///
    /// # Errors
    /// If its ids do not fit its kind.
    pub fn into_paid_by(self, at: &str) -> Result<PaidBy, ApiError> {
        if self.stay_id.is_some() {
            return Err(ApiError::invalid(
                format!("{at}/stay_id"),
                "only for a `guest`, and not in a routing",
            ));
        }
        let pointer = format!("{at}/company_id");
        match (self.kind, self.company_id) {
            (PayerKind::Booker, None) => Ok(PaidBy::Booker),
            (PayerKind::Guest, None) => Ok(PaidBy::Guests),
            (PayerKind::Company, Some(id)) => crate::id_in_body(&id, &pointer).map(PaidBy::Company),
            _ => Err(ApiError::invalid(pointer, "required for a `company`, and not allowed for others")),
        }
    }
}

impl From<PaidBy> for Payer {
    fn from(paid_by: PaidBy) -> Self {
        let (kind, company_id) = match paid_by {
            PaidBy::Booker => (PayerKind::Booker, None),
            PaidBy::Guests => (PayerKind::Guest, None),
            PaidBy::Company(company) => (PayerKind::Company, Some(company.to_string())),
        };
        Self { kind, stay_id: None, company_id }
    }
}

impl From<reservations::Payer> for Payer {
    fn from(payer: reservations::Payer) -> Self {
        match payer {
            reservations::Payer::Booker => PaidBy::Booker.into(),
            reservations::Payer::Guest(stay) => {
                Self { stay_id: Some(stay.to_string()), ..Self::from(PaidBy::Guests) }
            }
            reservations::Payer::Company(company) => PaidBy::Company(company).into(),
        }
    }
}
