//! The details without which an invoice is known to be invalid. Such an invoice is never issued automatically.

use domain::country::Country;
use domain::{Currency, Hotel, Money};
use serde::{Deserialize, Serialize};

use super::{Payer, Reservation};

/// A detail that an invoice lacks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvoiceGap {
    /// The hotel's.
    TaxNumber,
    /// The payer's, because the total is above the limit for simplified invoices.
    Address { limit: Money },
    /// The hotel has not said which tax is due on its nights.
    Taxes,
}

impl InvoiceGap {
    /// The gap of all invoices of a hotel.
    pub fn of_seller(hotel: &Hotel) -> Option<Self> {
        hotel.vat_id.is_none().then_some(Self::TaxNumber)
    }

    /// The gap of an invoice with this total and no buyer.
    pub fn without_buyer(hotel: &Hotel, total: i64, currency: Currency) -> Option<Self> {
        let limit = Country::with_currency(&hotel.country, currency)?.simplified_invoice_max.value?;
        (total > limit).then(|| Self::Address { limit: Money::new(limit, currency) })
    }
}

/// An automatic invoice that had a [gap](InvoiceGap), and is a task for staff instead.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct WithheldInvoice {
    pub payer: Payer,
    /// Otherwise it lacked only the hotel's tax number or taxes.
    pub lacks_address: bool,
}

impl Reservation {
    /// The withheld invoice of a payer. A booker who adds the missing address gets it at the next close, without staff.
    pub fn withheld_invoice(&self, payer: Payer) -> Option<WithheldInvoice> {
        let has_address = payer == Payer::Booker && self.booker.details.invoice.is_some();
        let own = self.billing.withheld_invoices.iter().find(|one| one.payer == payer);
        own.copied().filter(|one| !(one.lacks_address && has_address))
    }

    /// The gap that only the hotel's settings can close.
    pub fn gap_of_hotel(&self, hotel: &Hotel) -> Option<InvoiceGap> {
        let is_decided = self.dates().nights().all(|night| hotel.has_tax_decision(night));
        InvoiceGap::of_seller(hotel).or((!is_decided).then_some(InvoiceGap::Taxes))
    }

    /// The first detail that its [missing invoices](Self::missing_invoices) are known to lack, with the hotel's present settings.
    pub fn invoice_gap(&self, hotel: &Hotel) -> Option<InvoiceGap> {
        let of_payer = |(payer, total): (Payer, i64)| {
            self.withheld_invoice(payer)
                .filter(|one| one.lacks_address && self.booker.erased_at.is_none())?;
            InvoiceGap::without_buyer(hotel, total, self.currency)
        };
        self.gap_of_hotel(hotel).or_else(|| self.uninvoiced_totals().into_iter().find_map(of_payer))
    }
}
