//! The payments that a new invoice lists as already received.

use contracts::payments::HotelMethod;
use contracts::reservations::{
    ALLOCATIONS_MAX, AccountEntry, AccountItem, FolioItem, FolioLine, InvoicePayment, Invoiced, Payer,
    PaymentKind, Reservation,
};
use domain::PaymentId;

/// A payment with its index among those of its reservation. Money that was paid elsewhere has none.
type Listed = (Option<u32>, InvoicePayment);

/// A payer's payments that make up the `paid` amount of some charges, net of refunds and of amounts on other
/// valid invoices.
pub(super) fn of_payer(
    reservation: &Reservation,
    payer: Payer,
    charges: &[&FolioLine],
    paid: i64,
) -> Vec<Listed> {
    let earlier: Vec<&Invoiced> =
        reservation.valid_invoices().filter(|one| reservation.payer_of_invoice(one) == payer).collect();
    let mut used: Vec<_> = earlier.iter().flat_map(|one| &one.paid_by).copied().collect();
    reservation.settle_invoices(|payment, invoice, part| {
        if reservation.payer_of_invoice(invoice) == payer {
            used.push((index_of(reservation, payment), part));
        }
    });
    let mut left = received(reservation, payer);
    for (index, own) in &mut left {
        let parts = used.iter().filter(|(used, _)| *used == *index);
        own.amount = parts.fold(own.amount, |rest, (_, part)| rest.saturating_sub(*part));
    }
    // The charges that are due at the hotel are paid last.
    if charges.iter().all(|charge| charge.item.is_due_at_hotel()) {
        left.reverse();
    }
    left.sort_by_key(|(index, own)| (is_for_one_of(&earlier, reservation, *index), own.amount != paid));
    take(left, paid)
}

/// A company's payments whose unallocated credit makes up the `paid` amount of its invoice.
pub(super) fn of_credits(credits: &[AccountEntry], paid: i64) -> Vec<InvoicePayment> {
    let payment = |credit: &AccountEntry| {
        let AccountItem::Payment { method, value_date, .. } = credit.item else { return None };
        Some(InvoicePayment {
            date: value_date.unwrap_or(credit.date),
            method: PaymentKind::AtHotel(method),
            amount: -credit.open(),
        })
    };
    let payments = credits.iter().filter_map(payment).map(|payment| (None, payment)).collect();
    take(payments, paid).into_iter().map(|(_, payment)| payment).collect()
}

fn index_of(reservation: &Reservation, id: PaymentId) -> Option<u32> {
    reservation.billing.payments.iter().position(|payment| payment.id == id).map(|index| index as u32)
}

/// The payments of a payer less their refunds and voids, the oldest first.
fn received(reservation: &Reservation, payer: Payer) -> Vec<Listed> {
    let mut sums: Vec<Listed> = Vec::new();
    for line in reservation.folio.lines.iter().filter(|line| line.payer == payer && line.item.is_money()) {
        let index = match line.item {
            FolioItem::Payment { payment }
            | FolioItem::Refund { payment, .. }
            | FolioItem::Chargeback { payment } => index_of(reservation, payment),
            _ => None,
        };
        if let Some((_, sum)) = sums.iter_mut().find(|(own, _)| *own == index) {
            sum.amount -= line.amount;
            continue;
        }
        let payment = index.map(|index| &reservation.billing.payments[index as usize]);
        let method = payment.map_or(PaymentKind::Elsewhere, |one| {
            one.method.map_or(PaymentKind::Online, PaymentKind::AtHotel)
        });
        let date = payment.and_then(|one| one.value_date).unwrap_or(line.date);
        sums.push((index, InvoicePayment { date, method, amount: -line.amount }));
    }
    sums
}

/// Whether a payment names one of the invoices, or is a bank transfer received after an invoice with payment
/// terms.
fn is_for_one_of(invoices: &[&Invoiced], reservation: &Reservation, index: Option<u32>) -> bool {
    let Some(index) = index else { return false };
    let payment = &reservation.billing.payments[index as usize];
    let is_transfer = payment.method == Some(HotelMethod::BankTransfer);
    invoices.iter().any(|one| {
        payment.invoice == Some(one.invoice.id)
            || (is_transfer && one.is_on_account && one.payments_before <= index)
    })
}

/// Takes payments from the front until they total `paid`, and sorts them by date.
fn take(mut payments: Vec<Listed>, mut paid: i64) -> Vec<Listed> {
    for (_, payment) in &mut payments {
        payment.amount = payment.amount.min(paid).max(0);
        paid -= payment.amount;
    }
    payments.retain(|(_, payment)| payment.amount > 0);
    payments.truncate(ALLOCATIONS_MAX);
    payments.sort_by_key(|(_, payment)| payment.date);
    payments
}
