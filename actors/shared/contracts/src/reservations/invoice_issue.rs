//! Works out which documents a reservation still needs: invoices for uninvoiced charges, and credit notes for
//! invoices whose charges have changed.

use std::collections::{BTreeMap, BTreeSet};

use domain::text::is_space;
use domain::{CompanyId, Date, HotelId};
use protocol::Request;
use serde::{Deserialize, Serialize};

use super::{
    Buyer, FolioItem, FolioLine, INVOICES_MAX, InvoiceAddress, InvoiceForm, Invoiced, InvoicedBy, Payer,
    Position, PostalAddress, Reservation, ReservationPage, State, Status, Stay, StayState,
};

/// The countries whose VAT ids begin with their code. Turns read this list, so it never changes.
const VAT_ID_COUNTRIES: &str =
    "AT BE BG CH CY CZ DE DK EE ES FI FR GB HR HU IE IT LT LU LV MT NL NO PL PT RO SE SI SK";

/// Stands in for the last day of a stay that is over, so that its invoice is issued when the current day
/// closes.
const ENDED: Date = Date(i32::MIN);

/// Reads one page of a hotel's reservations that [lack an invoice](Reservation::missing_invoices) for a day that is over, the oldest
/// first. It is empty while the hotel's invoices are off.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ReservationPage, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ))]
pub struct ListMissingInvoices {
    pub hotel: HotelId,
    pub after: Option<Position>,
    /// 1 to 100.
    pub limit: u32,
}

/// A payer's charges that only staff can invoice.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MissingInvoice {
    pub payer: Payer,
    /// The day at whose end it is due: that of the departure, or of a later charge.
    pub date: Date,
    /// In minor units, without gift vouchers and tips.
    pub total: i64,
}

impl Reservation {
    /// Guests' valid invoices with a charge that has since been reversed or reduced, unless a later invoice
    /// includes the correction. Also those that list a payment which has been voided.
    pub fn outdated_invoices(&self) -> Vec<&Invoiced> {
        let changed = self.invoices_with_changed_charges();
        self.valid_invoices().filter(|one| changed.contains(one) || self.unpaid_part(one) > one.due).collect()
    }

    fn invoices_with_changed_charges(&self) -> Vec<&Invoiced> {
        let mut valid: Vec<_> = self.valid_invoices().collect();
        if !valid.is_empty() {
            let open = self.lines_to_invoice();
            valid.retain(|one| {
                let payer = self.payer_of_invoice(one);
                self.is_outdated(
                    &one.lines,
                    open.iter().map(|(_, line)| *line).filter(|line| line.payer == payer),
                )
            });
        }
        valid
    }

    /// A company that has an outdated invoice.
    pub fn company_with_outdated_invoice(&self) -> Option<CompanyId> {
        self.outdated_company_invoice(None).map(|one| one.company)
    }

    /// The first outdated invoice of this company, or else of any.
    pub fn outdated_company_invoice(&self, of: Option<CompanyId>) -> Option<&super::CompanyInvoiced> {
        self.valid_company_invoices().next()?;
        let open = self.lines_on_account();
        self.valid_company_invoices().filter(|one| of.is_none_or(|company| company == one.company)).find(
            |one| {
                let own = open.iter().filter(|(company, ..)| *company == one.company);
                self.is_outdated(&one.lines, own.map(|(.., line)| *line))
            },
        )
    }

    /// Whether an invoice of a guest or a company has to be corrected.
    pub fn has_outdated_invoice(&self) -> bool {
        !self.origin.is_discarded
            && (!self.outdated_invoices().is_empty() || self.company_with_outdated_invoice().is_some())
    }

    /// Whether the payer's uninvoiced (`open`) charges make an invoice outdated: either one of them corrects
    /// an `invoiced` line, or those that correct no invoice have a negative total.
    fn is_outdated<'a>(&self, invoiced: &[u32], open: impl Iterator<Item = &'a FolioLine>) -> bool {
        let mut others = 0;
        for line in open {
            let corrected = || line.reverses.into_iter().chain(line.reduces.iter().map(|share| share.line));
            if corrected().any(|number| invoiced.binary_search(&number).is_ok()) {
                return true;
            }
            let is_on_other_invoice = |number: u32| {
                self.invoice_of_line(number).is_some()
                    && self.folio.line(number).is_some_and(|own| own.payer == line.payer)
            };
            if !corrected().any(is_on_other_invoice) {
                others += line.amount;
            }
        }
        others < 0
    }

    /// Whether its documents are issued automatically.
    pub fn has_automatic_invoices(&self) -> bool {
        !self.folio.lines.is_empty()
            && self.billing.invoiced_by == InvoicedBy::Server
            && !self.origin.is_discarded
            && self.booker.erased_at.is_none()
            && self.billing.invoices.len() < INVOICES_MAX
            && !self.was_imported()
    }

    /// An outdated invoice that can be credited without asking staff: it was issued automatically, or a
    /// cancellation has left its payer with no charges.
    pub fn invoice_to_credit(&self) -> Option<&Invoiced> {
        let is_free = |one: &Invoiced| {
            matches!(self.state, State::Cancelled { .. })
                && self.folio.sum_of(self.payer_of_invoice(one), FolioItem::is_charge) == 0
        };
        let mut outdated =
            self.invoices_with_changed_charges().into_iter().filter(|_| self.has_automatic_invoices());
        outdated.find(|one| one.form != InvoiceForm::Written || is_free(one))
    }

    /// The valid invoices of a payer that have no buyer.
    pub fn simplified_invoices(&self, payer: Payer) -> impl Iterator<Item = &Invoiced> {
        self.valid_invoices()
            .filter(move |one| one.form == InvoiceForm::Simplified && self.payer_of_invoice(one) == payer)
    }

    /// A payer's [`Self::lines_to_invoice`], plus the charges on the simplified invoices and bills that a new invoice
    /// would replace.
    pub fn lines_for_new_invoice(&self, payer: Payer) -> Vec<(u32, &FolioLine)> {
        let mut without = self.clone();
        without.billing.invoices.retain(|one| one.form != InvoiceForm::Simplified && !one.is_bill);
        let numbers: BTreeSet<u32> =
            without.lines_to_invoice().into_iter().map(|(number, _)| number).collect();
        (1..)
            .zip(&self.folio.lines)
            .filter(|(number, line)| line.payer == payer && numbers.contains(number))
            .collect()
    }

    /// The stays that were neither checked in nor paid in full, so that nothing shows that their guests have come. Charges that are due
    /// at the hotel need not be paid, and nights on a company's account count as unpaid.
    pub fn stays_in_doubt(&self) -> Vec<&Stay> {
        let is_expected = |stay: &&Stay| self.state == State::Confirmed && stay.state == StayState::Expected;
        let expected: Vec<_> = self.stays.iter().filter(is_expected).collect();
        let is_paid = || {
            let of_nights = FolioItem::is_in_room_price;
            self.totals_by_payer().values().all(|totals| totals.due_for_stay == 0)
                && self.folio.sum(of_nights) == self.folio.sum_of_guests(of_nights)
        };
        if expected.is_empty() || is_paid() { Vec::new() } else { expected }
    }

    /// Whether no guest has checked in, and the stays are [in doubt](Self::stays_in_doubt).
    pub fn is_in_doubt(&self) -> bool {
        self.status() == Status::Confirmed && !self.stays_in_doubt().is_empty()
    }

    /// The sum of each payer's [`Self::lines_to_invoice`].
    pub fn uninvoiced_totals(&self) -> BTreeMap<Payer, i64> {
        let mut sums = BTreeMap::<Payer, i64>::new();
        for (_, line) in self.lines_to_invoice() {
            *sums.entry(line.payer).or_default() += line.amount;
        }
        sums
    }

    /// The payers who need an invoice, with their uninvoiced charges. Gift vouchers and tips are no revenue: an invoice lists them, but
    /// none is needed for them alone.
    pub fn uninvoiced_revenue(&self) -> BTreeMap<Payer, i64> {
        let mut sums = BTreeMap::<Payer, i64>::new();
        for (_, line) in self.lines_to_invoice().into_iter().filter(|(_, line)| line.liability.is_none()) {
            *sums.entry(line.payer).or_default() += line.amount;
        }
        sums.retain(|_, sum| *sum > 0);
        sums
    }

    /// The payers whose next invoice waits for a decision by staff: about an outdated invoice, or about a stay that is in doubt.
    fn waiting_payers(&self, payers: impl Iterator<Item = Payer>) -> BTreeSet<Payer> {
        let in_doubt = self.stays_in_doubt();
        let has_doubt =
            |payer: &Payer| in_doubt.iter().any(|stay| payer.stay().is_none_or(|own| own == stay.number));
        let outdated = self.outdated_invoices().into_iter().map(|one| self.payer_of_invoice(one));
        payers.filter(has_doubt).chain(outdated).collect()
    }

    /// The invoices that were [withheld](Self::withheld_invoice), or are issued neither [automatically](Self::has_automatic_invoices)
    /// nor by another system.
    pub fn missing_invoices(&self) -> Vec<MissingInvoice> {
        let is_automatic = self.has_automatic_invoices();
        if self.folio.lines.is_empty()
            || (is_automatic && self.billing.withheld_invoices.is_empty())
            || self.origin.is_discarded
            || self.billing.invoiced_by == InvoicedBy::OtherSystem
        {
            return Vec::new();
        }
        let lines = self.lines_to_invoice();
        let mut totals = self.uninvoiced_revenue();
        totals.retain(|payer, _| !is_automatic || self.withheld_invoice(*payer).is_some());
        let waiting = self.waiting_payers(totals.keys().copied());
        let missing = |(payer, total): (Payer, i64)| {
            let charged = lines.iter().filter(|(_, line)| line.payer == payer && line.liability.is_none());
            let dates = charged.map(|(_, line)| line.date);
            let date = dates.chain(self.departed_on()).fold(self.last_day_of_payer(payer), Ord::max);
            MissingInvoice { payer, date, total }
        };
        totals.into_iter().filter(|(payer, _)| !waiting.contains(payer)).map(missing).collect()
    }

    /// The payers who are due an automatic document, each with the day at whose end it is issued.
    pub fn payers_to_invoice(&self) -> Vec<(Date, Payer)> {
        if !self.has_automatic_invoices() {
            return Vec::new();
        }
        let mut payers: BTreeSet<_> = self.uninvoiced_revenue().into_keys().collect();
        if self.booker.details.invoice.is_some() && self.simplified_invoices(Payer::Booker).next().is_some() {
            payers.insert(Payer::Booker);
        }
        let waiting = self.waiting_payers(payers.iter().copied());
        payers.retain(|payer| !waiting.contains(payer) && self.withheld_invoice(*payer).is_none());
        let to_credit = self.invoice_to_credit().map(|one| (ENDED, self.payer_of_invoice(one)));
        payers.into_iter().map(|payer| (self.last_day_of_payer(payer), payer)).chain(to_credit).collect()
    }

    /// The first day of [`Self::payers_to_invoice`].
    pub fn next_invoice_day(&self) -> Option<Date> {
        self.payers_to_invoice().into_iter().map(|(day, _)| day).min()
    }

    /// The last day of a payer's stays. The booked departure counts too, because not every hotel records
    /// check-outs.
    fn last_day_of_payer(&self, payer: Payer) -> Date {
        let stays = self.stays.iter().filter(|stay| payer.stay().is_none_or(|own| own == stay.number));
        let open = stays.filter(|stay| self.state == State::Confirmed && !stay.state.has_ended());
        open.map(|stay| self.last_day_of(stay)).max().unwrap_or(ENDED)
    }
}

impl InvoiceAddress {
    /// Parses the free-text address that a guest entered.
    ///
    /// The town starts at the last part that begins with a postcode, or else is the last part. For example,
    /// `Am Markt 1, 23552 Lübeck` has the street `Am Markt 1`, the postcode `23552` and the city `Lübeck`.
    /// The country comes from the VAT id's prefix, or else is `usual_country`.
    pub fn to_buyer(&self, usual_country: &str) -> Buyer {
        let parts = self.address.split(['\n', ',']).map(|part| part.trim_matches(is_space));
        let parts: Vec<&str> = parts.filter(|part| !part.is_empty()).collect();
        let has_postcode = |part: &str| {
            part.split_once(' ').is_some_and(|(code, _)| code.bytes().filter(u8::is_ascii_digit).count() >= 4)
        };
        let coded = (1..parts.len()).rfind(|index| has_postcode(parts[*index]));
        let (street, town) =
            parts.split_at(coded.unwrap_or(parts.len().saturating_sub(1).max(1)).min(parts.len()));
        let town = town.join(", ");
        let (postcode, city) =
            town.split_once(' ').filter(|_| coded.is_some()).unwrap_or(("", town.as_str()));
        let country = match self.vat_id.as_deref().and_then(|id| id.get(..2)) {
            Some("EL") => "GR",
            Some("XI") => "GB",
            Some(code) if VAT_ID_COUNTRIES.split(' ').any(|known| known == code) => code,
            _ => usual_country,
        };
        Buyer {
            name: self.name.clone(),
            address: PostalAddress {
                street: street.join(", "),
                postcode: postcode.to_owned(),
                city: city.to_owned(),
                country: country.to_ascii_uppercase(),
            },
            vat_id: self.vat_id.clone(),
            reference: None,
        }
    }
}
