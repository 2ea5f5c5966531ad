//! Where the law asks for a certified system, a hotel records cash or issues invoices only after it has acknowledged that Auberge is none.
//!
//! [`HotelInput::resolve`](crate::input::HotelInput::resolve) refuses anything else, for pages, REST and imports alike. Both features are
//! on by default, so these first call [`Hotel::follow_country`]: a request is refused only if it asks for the feature.

use input::{Code, Faults, Input, Value};
use serde::{Deserialize, Serialize};

use super::{Certification, Country};
use crate::{CashPayments, Hotel};

const MEMBER: &str = "acknowledged_uncertified";

/// A feature for which some countries require a certified system: recording `cash`, or issuing `invoices`.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
pub enum FiscalFeature {
    Cash,
    Invoices,
}

impl Hotel {
    /// The rule of its country for a feature.
    pub fn certification(&self, feature: FiscalFeature) -> Certification {
        Country::of_code(&self.country).map_or(Certification::NotExamined, |country| match feature {
            FiscalFeature::Cash => country.cash.value,
            FiscalFeature::Invoices => country.invoices.value,
        })
    }

    /// Whether a feature is on, although its country requires a certified system.
    pub fn uses_uncertified(&self, feature: FiscalFeature) -> bool {
        let is_on = match feature {
            FiscalFeature::Cash => self.takes_cash(),
            FiscalFeature::Invoices => !self.invoicing.disabled,
        };
        is_on && matches!(self.certification(feature), Certification::Required(_))
    }

    /// Turns off the features that lack an acknowledgement, unless `request`, the JSON of the change, asks for them.
    pub fn follow_country(&mut self, stored: Option<&Self>, request: &Value) {
        // An acknowledgement is about the law of one country.
        if stored.is_some_and(|stored| stored.country != self.country) && request[MEMBER].is_null() {
            self.acknowledged_uncertified.clear();
        }
        if self.lacks_acknowledgement(FiscalFeature::Cash, stored) && request["cash_payments"].is_null() {
            self.cash_payments = CashPayments::Off;
        }
        if self.lacks_acknowledgement(FiscalFeature::Invoices, stored)
            && request["invoicing"]["disabled"].is_null()
        {
            self.invoicing.disabled = true;
        }
    }

    /// Adds a fault if a feature is on without the acknowledgement that it needs.
    pub fn check_acknowledgements(&self, stored: Option<&Self>, faults: &mut Faults) {
        let is_allowed = |feature| !self.lacks_acknowledgement(feature, stored);
        faults.require(MEMBER, is_allowed(FiscalFeature::Cash), Code::new("uncertified-cash"));
        faults.require(MEMBER, is_allowed(FiscalFeature::Invoices), Code::new("uncertified-invoices"));
    }

    /// A feature that was on before the table had its rule stays on: saving a price must not stop a hotel's invoices.
    fn lacks_acknowledgement(&self, feature: FiscalFeature, stored: Option<&Self>) -> bool {
        let lacks = |hotel: &Self| {
            hotel.uses_uncertified(feature) && !hotel.acknowledged_uncertified.contains(&feature)
        };
        lacks(self) && !stored.is_some_and(|stored| stored.country == self.country && lacks(stored))
    }
}
