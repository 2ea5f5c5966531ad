//! Divides a line among the debts of its accounts.

use contracts::reservations::{
    ALLOCATIONS_MAX, BankLine, BookingItem, Debtor, Owner, SuggestedShare, TransferShare,
};
use domain::ReservationId;

use super::accounts::{Account, AccountReader, OpenInvoice};
use super::clues::Clues;
use super::guess::Guess;
use crate::booking::indexes::BY_REFERENCE;
use crate::records::short_hash;

/// Shorter codes are not looked up as a portal's numbers.
const PORTAL_NUMBER_CHARS_MIN: usize = 6;

/// The shares of a line, each with the position of its account, and whether their references and amounts leave no doubt.
///
/// For example, 500 are for two bookings with deposits of 200 and 300, and totals of 600 and 900. The deposits add up to the line, so
/// each gets its own. Of 490, the second would get 290 and be 10 short. Of 1,500, each would get its total.
pub(super) fn divide(
    reader: &AccountReader<'_>,
    accounts: &[Account],
    (line, clues, guess): (&BankLine, &Clues, &Guess),
) -> (Vec<(usize, SuggestedShare)>, bool) {
    if let [at] = guess.paid[..]
        && let Some((share, is_named)) = payout(reader, &accounts[at], line, clues)
    {
        return (vec![(at, share)], is_named);
    }
    let expected = |pick: fn(&[i64]) -> Option<&i64>| -> Vec<i64> {
        let amount = |at: &usize| {
            let named: i64 = named_invoices(&accounts[*at], guess).iter().map(|one| one.open).sum();
            if named > 0 { named } else { pick(&accounts[*at].debts).map_or(0, |debt| *debt) }
        };
        guess.paid.iter().map(amount).collect()
    };
    let distance = |amounts: &Vec<i64>| amounts.iter().sum::<i64>().abs_diff(line.amount);
    let amounts = std::cmp::min_by_key(expected(<[i64]>::first), expected(<[i64]>::last), distance);
    let (mut left, mut shares) = (line.amount, Vec::new());
    for (nth, (&at, expected)) in guess.paid.iter().zip(amounts).enumerate() {
        let amount = if nth + 1 == guess.paid.len() { left } else { expected.min(left) };
        left -= amount;
        shares.extend((amount > 0).then(|| (at, share(&accounts[at], amount, guess))));
    }
    let is_exact = shares.iter().all(|(_, one)| one.share.amount == one.open);
    let is_certain = guess.is_sure && is_exact && shares.len() == guess.paid.len();
    (shares, is_certain)
}

fn named_invoices<'a>(account: &'a Account, guess: &Guess) -> Vec<&'a OpenInvoice> {
    let named = account.invoices.iter().filter(|one| guess.invoices.contains(&one.reference.id));
    named.take(ALLOCATIONS_MAX).collect()
}

fn share(account: &Account, amount: i64, guess: &Guess) -> SuggestedShare {
    let mut invoices = named_invoices(account, guess);
    if invoices.is_empty() {
        let oldest = || account.invoices.iter().take(ALLOCATIONS_MAX);
        let count = count_adding_up(oldest().map(|one| one.open), amount);
        let equal = account.invoices.iter().find(|one| one.open == amount);
        invoices = equal.map_or_else(|| oldest().take(count.unwrap_or(0)).collect(), |one| vec![one]);
    }
    let nearest = || account.debts.iter().copied().min_by_key(|debt| debt.abs_diff(amount)).unwrap_or(0);
    let open = if invoices.is_empty() { nearest() } else { invoices.iter().map(|one| one.open).sum() };
    let invoice_numbers = invoices.iter().map(|one| one.reference.number.clone()).collect();
    // A booking's payment names one invoice. Without any, it settles them in their order.
    if matches!(account.debtor, Debtor::Booking(_)) && invoices.len() > 1 {
        invoices.clear();
    }
    let share = TransferShare {
        invoices: invoices.iter().map(|one| one.reference.id).collect(),
        payer: invoices.first().and_then(|one| one.payer),
        ..plain_share(account, amount)
    };
    SuggestedShare { share, name: account.name.clone(), open, invoice_numbers }
}

const fn plain_share(account: &Account, amount: i64) -> TransferShare {
    let debtor = account.debtor;
    TransferShare { debtor, amount, invoices: Vec::new(), payer: None, bookings: Vec::new(), others: 0 }
}

/// A portal's payout, and whether it names bookings that add up to it. Otherwise it can be for the oldest bookings, or for one.
fn payout(
    reader: &AccountReader<'_>,
    account: &Account,
    line: &BankLine,
    clues: &Clues,
) -> Option<(SuggestedShare, bool)> {
    let company = account.unsettled.first()?.company;
    let owner = short_hash(&Owner::Hotel(reader.hotel.id).subject());
    let mut named: Vec<BookingItem> = Vec::new();
    for code in clues.codes.iter().filter(|code| code.len() >= PORTAL_NUMBER_CHARS_MIN) {
        let ids = reader.view.scan(&BY_REFERENCE, &(owner, short_hash(code))).map(|((.., id), ())| id);
        let items = ids.filter_map(|id| reader.reservation(id)).flat_map(|one| one.open_booking_items());
        named.extend(items.filter(|item| item.company == company));
    }
    let is_named = !named.is_empty();
    let items = if is_named {
        &named[..]
    } else if let Some(count) = count_adding_up(account.unsettled.iter().map(BookingItem::net), line.amount) {
        &account.unsettled[..count]
    } else {
        std::slice::from_ref(account.unsettled.iter().find(|item| item.net() == line.amount)?)
    };
    let open = items.iter().map(BookingItem::net).sum();
    let bookings: Vec<ReservationId> = items.iter().map(|item| item.reservation).collect();
    let share = TransferShare { bookings, ..plain_share(account, line.amount) };
    let suggested = SuggestedShare { share, name: account.name.clone(), open, invoice_numbers: Vec::new() };
    Some((suggested, is_named && open == line.amount))
}

/// How many of the first amounts add up to `total`.
fn count_adding_up(mut amounts: impl Iterator<Item = i64>, total: i64) -> Option<usize> {
    let mut sum = 0;
    let last = amounts.position(|amount| {
        sum += amount;
        sum == total
    });
    last.map(|last| last + 1)
}
