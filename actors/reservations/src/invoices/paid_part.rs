//! The payments that a new invoice lists as already received.

use contracts::payments::HotelMethod;
use contracts::reservations::{
    ALLOCATIONS_MAX, AccountEntry, AccountItem, FolioItem, FolioLine, InvoicePayment, Invoiced, Payer,
    PaymentKind, Reservation,
};
use domain::PaymentId;
use group::Turn;

use crate::Reservations;
use crate::state::INVOICES;

/// A payer's payments that make up the `paid` amount of some charges, net of refunds and of amounts on other
/// valid invoices.
pub(super) fn of_payer(
    turn: &Turn<'_, Reservations>,
    reservation: &Reservation,
    payer: Payer,
    charges: &[&FolioLine],
    paid: i64,
) -> Vec<InvoicePayment> {
    let earlier: Vec<&Invoiced> =
        reservation.valid_invoices().filter(|one| reservation.payer_of_invoice(one) == payer).collect();
    let mut left = received(reservation, payer);
    reservation.settle_invoices(|payment, invoice, part| {
        if reservation.payer_of_invoice(invoice) == payer
            && let Some((_, own)) = left.iter_mut().find(|(id, _)| *id == Some(payment))
        {
            own.amount -= part;
        }
    });
    let documents = earlier.iter().filter_map(|one| turn.get(&INVOICES, &one.invoice.id));
    for InvoicePayment { date, method, mut amount } in documents.flat_map(|one| one.content.payments) {
        for (_, own) in left.iter_mut().filter(|(_, own)| (own.date, own.method) == (date, method)) {
            let part = amount.min(own.amount).max(0);
            (own.amount, amount) = (own.amount - part, amount - part);
        }
    }
    // The charges that are due at the hotel are paid last.
    if charges.iter().all(|charge| charge.item.is_due_at_hotel()) {
        left.reverse();
    }
    left.sort_by_key(|(id, own)| (is_for_one_of(&earlier, reservation, *id), own.amount != paid));
    take(left.into_iter().map(|(_, own)| own).collect(), paid)
}

/// A company's payments whose unallocated credit makes up the `paid` amount of its invoice.
pub(super) fn of_credits(credits: &[AccountEntry], paid: i64) -> Vec<InvoicePayment> {
    let payment = |credit: &AccountEntry| {
        let AccountItem::Payment { method, .. } = credit.item else { return None };
        Some(InvoicePayment {
            date: credit.date,
            method: PaymentKind::AtHotel(method),
            amount: -credit.open(),
        })
    };
    take(credits.iter().filter_map(payment).collect(), paid)
}

/// The payments of a payer less their refunds, the oldest first. Money that was paid elsewhere has no id.
fn received(reservation: &Reservation, payer: Payer) -> Vec<(Option<PaymentId>, InvoicePayment)> {
    let mut sums: Vec<(Option<PaymentId>, InvoicePayment)> = Vec::new();
    for line in reservation.folio.lines.iter().filter(|line| line.payer == payer && !line.item.is_charge()) {
        let id = match line.item {
            FolioItem::Payment(id) | FolioItem::Refund(id) | FolioItem::Chargeback(id) => Some(id),
            _ => None,
        };
        if let Some((_, sum)) = sums.iter_mut().find(|(own, _)| *own == id) {
            sum.amount -= line.amount;
            continue;
        }
        let payment = reservation.payments.iter().find(|payment| Some(payment.id) == id);
        let method = payment.map_or(PaymentKind::Elsewhere, |one| {
            one.method.map_or(PaymentKind::Online, PaymentKind::AtHotel)
        });
        sums.push((id, InvoicePayment { date: line.date, method, amount: -line.amount }));
    }
    sums
}

/// Whether a payment names one of the invoices, or is a bank transfer received after an invoice with payment
/// terms.
fn is_for_one_of(invoices: &[&Invoiced], reservation: &Reservation, id: Option<PaymentId>) -> bool {
    let Some(index) = reservation.payments.iter().position(|payment| Some(payment.id) == id) else {
        return false;
    };
    let payment = &reservation.payments[index];
    let is_transfer = payment.method == Some(HotelMethod::BankTransfer);
    invoices.iter().any(|one| {
        payment.invoice == Some(one.invoice.id)
            || (is_transfer && one.is_on_account && one.payments_before as usize <= index)
    })
}

/// Takes payments from the front until they total `paid`, and sorts them by date.
fn take(mut payments: Vec<InvoicePayment>, mut paid: i64) -> Vec<InvoicePayment> {
    for payment in &mut payments {
        payment.amount = payment.amount.min(paid).max(0);
        paid -= payment.amount;
    }
    payments.retain(|payment| payment.amount > 0);
    payments.truncate(ALLOCATIONS_MAX);
    payments.sort_by_key(|payment| payment.date);
    payments
}
