//! Which of a folio's charges are invoiced, and which payments settle those invoices.

use std::collections::{BTreeMap, BTreeSet};

use domain::PaymentId;
use protocol::{Personal, Timestamp};
use serde::{Deserialize, Serialize};

use super::{FolioItem, FolioLine, InvoiceReference, Payer, PaymentOutcome, ReceivedPayment, Reservation};
use crate::payments::HotelMethod;

/// A reservation's record of an invoice. Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct Invoiced {
    pub invoice: InvoiceReference,
    /// The numbers of its lines on the folio, ascending.
    pub lines: Vec<u32>,
    pub total: i64,
    /// The amount that was unpaid when it was issued.
    pub due: i64,
    /// The payments that it lists, each by its index among the reservation's, with the listed amount. `None` is money that was paid
    /// elsewhere.
    pub paid_by: Vec<(Option<u32>, i64)>,
    /// Whether the buyer has credit terms. If so, the guest is not asked for the open amount.
    pub is_on_account: bool,
    /// The length of [`Billing::payments`](super::Billing::payments) when it was issued.
    pub payments_before: u32,
    pub credit_note: Option<InvoiceReference>,
    #[impersonal]
    pub form: super::InvoiceForm,
    /// Whether its recipient was removed.
    pub is_anonymised: bool,
    /// Whether another server issued it. The document is imported after the reservation, and has a different
    /// id until then.
    pub is_imported: bool,
    /// When it, its credit note or its open amount last changed. Saving the reservation sets it.
    pub updated_at: Timestamp,
    /// When it was emailed to its payer after issue.
    pub mailed_at: Option<Timestamp>,
    /// The same for its credit note.
    pub credit_note_mailed_at: Option<Timestamp>,
    /// See [`InvoiceContent::is_bill`](super::InvoiceContent::is_bill). An invoice replaces it.
    pub is_bill: bool,
}

impl Invoiced {
    /// The invoice, and its credit note.
    pub fn documents(&self) -> impl Iterator<Item = &InvoiceReference> {
        std::iter::once(&self.invoice).chain(&self.credit_note)
    }
}

impl Reservation {
    /// The invoices that no credit note has cancelled.
    pub fn valid_invoices(&self) -> impl Iterator<Item = &Invoiced> {
        self.billing.invoices.iter().filter(|invoiced| invoiced.credit_note.is_none())
    }

    /// The valid invoice that a line of the folio is on.
    pub fn invoice_of_line(&self, number: u32) -> Option<domain::InvoiceId> {
        let invoiced = self.valid_invoices().find(|invoiced| invoiced.lines.binary_search(&number).is_ok());
        let of_company =
            || self.valid_company_invoices().find(|one| one.lines.binary_search(&number).is_ok());
        invoiced.map(|invoiced| invoiced.invoice.id).or_else(|| Some(of_company()?.invoice.id))
    }

    /// The payer of an invoice's lines. An imported invoice without lines belongs to the booker.
    pub fn payer_of_invoice(&self, invoiced: &Invoiced) -> Payer {
        invoiced
            .lines
            .first()
            .and_then(|number| self.folio.line(*number))
            .map_or(Payer::Booker, |line| line.payer)
    }

    /// The charges that are not on a valid invoice, with their line numbers. A charge that was reversed
    /// before being invoiced is omitted, along with its reversal.
    pub fn lines_to_invoice(&self) -> Vec<(u32, &FolioLine)> {
        let invoiced: BTreeSet<u32> =
            self.valid_invoices().flat_map(|one| one.lines.iter().copied()).collect();
        let mut lines: Vec<_> = (1..).zip(&self.folio.lines).collect();
        lines
            .retain(|(number, line)| line.item.is_charge() && line.amount != 0 && !invoiced.contains(number));
        // Companies' charges are invoiced from their accounts: see `lines_on_account`.
        lines.retain(|(_, line)| line.payer.company().is_none());
        let pairs = lines.iter().filter_map(|(number, line)| Some([*number, line.reverses?]));
        let void: BTreeSet<u32> =
            pairs.filter(|[_, reversed]| !invoiced.contains(reversed)).flatten().collect();
        lines.retain(|(number, _)| !void.contains(number));
        lines
    }

    /// The valid invoices with their open amounts.
    ///
    /// A payment settles the invoice that it was allocated to. Otherwise it settles an earlier invoice with
    /// exactly its amount open, or else earlier invoices from the oldest. For example, with 100 and then 60
    /// open, a payment of 60 settles the second invoice, while one of 70 leaves 30 open on the first.
    ///
    /// An invoice on account is matched automatically only by a bank transfer of its exact amount. Any other
    /// money covers the payer's uninvoiced charges first, and invoices on account last. A write-off closes invoices before it covers
    /// uninvoiced charges.
    pub fn open_invoices(&self) -> Vec<(&Invoiced, i64)> {
        let mut open = self.settle_invoices(|_, _, _| ());
        if open.is_empty() {
            return open;
        }
        for (payer, totals) in self.totals_by_payer() {
            let mut own: Vec<_> =
                open.iter_mut().filter(|(one, _)| self.payer_of_invoice(one) == payer).collect();
            let unsettled: i64 = own.iter().map(|(_, amount)| *amount).sum();
            let mut excess = (unsettled - totals.due).max(totals.written_off());
            own.sort_by_key(|(one, _)| one.is_on_account);
            for (_, amount) in own {
                let part = excess.clamp(0, *amount);
                (*amount, excess) = (*amount - part, excess - part);
            }
        }
        open
    }

    /// The valid invoices, each with its amount outstanding after matched payments. `settles` is called for
    /// each allocation of a payment to an invoice.
    pub fn settle_invoices(
        &self,
        mut settles: impl FnMut(PaymentId, &Invoiced, i64),
    ) -> Vec<(&Invoiced, i64)> {
        let mut open: Vec<_> =
            self.valid_invoices().map(|invoiced| (invoiced, self.unpaid_part(invoiced))).collect();
        if open.iter().all(|(_, amount)| *amount == 0) {
            return open;
        }
        // Nobody owes a charge that was reversed after it was invoiced.
        for (_, line) in self.lines_to_invoice() {
            let has_original =
                |one: &Invoiced| line.reverses.is_some_and(|number| one.lines.contains(&number));
            if let Some((_, amount)) = open.iter_mut().find(|(one, _)| has_original(one)) {
                *amount += line.amount;
            }
        }
        open.iter_mut().for_each(|(one, amount)| *amount = (*amount).min(self.unpaid_part(one)).max(0));
        for (index, payment) in
            (0u32..).zip(&self.billing.payments).filter(|(_, payment)| payment.is_accepted())
        {
            let is_transfer = payment.method == Some(HotelMethod::BankTransfer);
            for (payer, mut paid) in self.kept_shares(payment) {
                let is_earlier =
                    |one: &Invoiced| one.payments_before <= index && self.payer_of_invoice(one) == payer;
                let meant = open.iter().position(|(one, amount)| match payment.invoice {
                    Some(named) => one.invoice.id == named,
                    None => is_earlier(one) && *amount == paid && (is_transfer || !one.is_on_account),
                });
                // A payment for a cancelled invoice is reserved for its replacement, and must not settle
                // another invoice.
                let is_replaced = |old: &Invoiced| {
                    self.valid_invoices().any(|new| {
                        is_earlier(new) && old.lines.iter().any(|line| new.lines.binary_search(line).is_ok())
                    })
                };
                let mut cancelled = self.billing.invoices.iter().filter(|one| one.credit_note.is_some());
                if meant.is_none()
                    && (payment.invoice.is_some()
                        || cancelled.any(|one| one.due == paid && is_earlier(one) && !is_replaced(one)))
                {
                    continue;
                }
                // The part that a later invoice lists as paid settles no earlier one.
                let own = self.valid_invoices().filter(|one| self.payer_of_invoice(one) == payer);
                let listed = own.flat_map(|one| &one.paid_by).filter(|(listed, _)| *listed == Some(index));
                paid = listed.fold(paid, |rest, (_, amount)| rest.saturating_sub(*amount));
                for place in meant.into_iter().chain(0..open.len()) {
                    let one = open[place].0;
                    let part = open[place].1.min(paid);
                    if part > 0 && (meant == Some(place) || (is_earlier(one) && !one.is_on_account)) {
                        open[place].1 -= part;
                        paid -= part;
                        settles(payment.id, one, part);
                    }
                }
            }
        }
        open
    }

    /// [`Invoiced::due`], and the listed payments that were voided since.
    pub(super) fn unpaid_part(&self, invoiced: &Invoiced) -> i64 {
        let is_voided = |index: u32| {
            self.billing
                .payments
                .get(index as usize)
                .is_some_and(|payment| payment.outcome == PaymentOutcome::Voided)
        };
        let voided = invoiced.paid_by.iter().filter(|(index, _)| index.is_some_and(is_voided));
        voided.fold(invoiced.due, |sum, (_, amount)| sum.saturating_add(*amount).min(invoiced.total).max(sum))
    }

    /// The part of a payer's write-offs that no valid invoice takes. A new invoice does not ask for it.
    pub fn uninvoiced_write_offs(&self, payer: Payer) -> i64 {
        let invoices = self.settle_invoices(|_, _, _| ());
        let own = invoices.iter().filter(|(one, _)| self.payer_of_invoice(one) == payer);
        (self.totals_of(payer).written_off() - own.map(|(_, amount)| *amount).sum::<i64>()).max(0)
    }

    /// The part of a payment that was not refunded, split by the payers whose charges it covers.
    fn kept_shares(&self, payment: &ReceivedPayment) -> BTreeMap<Payer, i64> {
        let mut shares = BTreeMap::from([(payment.payer, payment.left())]);
        for line in &self.folio.lines {
            if line.payer != payment.payer && line.item == (FolioItem::Payment { payment: payment.id }) {
                *shares.entry(line.payer).or_default() -= line.amount;
                *shares.entry(payment.payer).or_default() += line.amount;
            }
        }
        shares
    }

    /// [`Self::open_invoices`] of one payer.
    pub fn open_invoices_of(&self, payer: Payer) -> Vec<(&Invoiced, i64)> {
        let mut open = self.open_invoices();
        open.retain(|(invoiced, _)| self.payer_of_invoice(invoiced) == payer);
        open
    }

    /// The part of the booker's balance that is invoiced on account.
    pub fn due_on_account(&self) -> i64 {
        on_account(&self.open_invoices_of(Payer::Booker))
    }

    /// The amount that the booker and all guests still have to pay, excluding invoices on account.
    pub fn due_from_guest(&self) -> i64 {
        self.totals().due - on_account(&self.open_invoices())
    }

    /// [`Self::due_from_guest`] of one payer.
    pub fn due_from(&self, payer: Payer) -> i64 {
        self.totals_of(payer).due - on_account(&self.open_invoices_of(payer))
    }

    /// The minimum and maximum that a payer's new invoice for `total` can show as paid.
    pub fn paid_range(&self, payer: Payer, total: i64) -> (i64, i64) {
        let totals = self.totals_of(payer);
        let invoices = self.open_invoices_of(payer);
        let open: i64 = invoices.iter().map(|(_, open)| open).sum();
        let written_off = totals.written_off() - self.uninvoiced_write_offs(payer);
        let settled = invoices.iter().map(|(invoiced, _)| invoiced.total).sum::<i64>() - open - written_off;
        let most = (totals.paid - settled).clamp(0, total.max(0));
        ((total - (totals.due - open)).clamp(0, most), most)
    }

    /// The paid part of `lines`. Charges for the stay and charges due at the hotel are each compared with the
    /// payer's outstanding amount of that kind.
    pub fn paid_of_lines(&self, payer: Payer, lines: &[&FolioLine]) -> i64 {
        let sum = |wanted: fn(&FolioItem) -> bool| -> i64 {
            lines.iter().map(|line| self.folio.amount_for(line, wanted)).sum()
        };
        let total = sum(|_| true);
        let at_hotel = sum(FolioItem::is_due_at_hotel);
        let totals = self.totals_of(payer);
        let due =
            (total - at_hotel).min(totals.due_for_stay) + at_hotel.min(totals.due - totals.due_for_stay);
        let (least, most) = self.paid_range(payer, total);
        (total - due).clamp(least, most)
    }
}

fn on_account(open: &[(&Invoiced, i64)]) -> i64 {
    open.iter().filter(|(invoiced, _)| invoiced.is_on_account).map(|(_, open)| open).sum()
}
