//! Finds the accounts that a line is for, by its strongest evidence.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{BankLine, BookingNumber, Debtor, MatchReason, TRANSFER_SHARES_MAX};
use domain::InvoiceId;

use super::accounts::Account;
use super::clues::{Clues, digit_runs, shortened};

/// The accounts of a line. Each is a position in [`Lookup::accounts`].
pub(super) struct Guess {
    pub reason: MatchReason,
    /// Those that it pays for. Empty if several are equally likely.
    pub paid: Vec<usize>,
    /// Those that fit the evidence. One of them may have its payment already.
    pub related: Vec<usize>,
    /// The open invoices that it names.
    pub invoices: BTreeSet<InvoiceId>,
    /// Whether the evidence is enough for a certain match, if the amount is right.
    pub is_sure: bool,
}

impl Guess {
    fn of(reason: MatchReason, mut paid: Vec<usize>, is_sure: bool) -> Option<Self> {
        let mut seen = BTreeSet::new();
        paid.retain(|account| seen.insert(*account));
        let is_usable = (1..=TRANSFER_SHARES_MAX).contains(&paid.len());
        is_usable.then(|| Self { reason, related: paid.clone(), paid, invoices: BTreeSet::new(), is_sure })
    }
}

/// The accounts by everything that a line can have of them, so that no line is compared with each.
#[derive(Default)]
pub(super) struct Lookup<'a> {
    pub accounts: &'a [Account],
    by_debtor: BTreeMap<Debtor, usize>,
    by_number: BTreeMap<BookingNumber, Vec<usize>>,
    by_shortened_number: BTreeMap<Vec<u8>, Vec<usize>>,
    /// By the last digits of an open invoice's number without leading zeros. The value has them with the zeros.
    by_invoice: BTreeMap<&'a str, Vec<(usize, InvoiceId, &'a str)>>,
    by_word: BTreeMap<&'a str, Vec<usize>>,
    by_amount: BTreeMap<i64, BTreeSet<usize>>,
}

impl<'a> Lookup<'a> {
    pub fn new(accounts: &'a [Account]) -> Self {
        let mut lookup = Self { accounts, ..Self::default() };
        for (at, account) in accounts.iter().enumerate() {
            lookup.by_debtor.insert(account.debtor, at);
            if let Debtor::Booking(id) = account.debtor {
                lookup.by_number.entry(id.into()).or_default().push(at);
                for short in shortened(id.into()) {
                    lookup.by_shortened_number.entry(short).or_default().push(at);
                }
            }
            for invoice in &account.invoices {
                let digits = digit_runs(&invoice.reference.number).last().unwrap_or_default();
                let found = (at, invoice.reference.id, digits);
                lookup.by_invoice.entry(digits.trim_start_matches('0')).or_default().push(found);
            }
            account.words.iter().for_each(|word| lookup.by_word.entry(word).or_default().push(at));
            account.amounts().for_each(|amount| _ = lookup.by_amount.entry(amount).or_default().insert(at));
        }
        lookup
    }

    pub fn guess(&self, line: &BankLine, clues: &Clues) -> Option<Guess> {
        let by_number = self.by_booking_number(clues);
        let by_invoice = self.by_invoice_number(line, clues);
        match (by_number, by_invoice) {
            (Some(booking), Some(invoice)) if booking.paid == invoice.paid => {
                Some(Guess { invoices: invoice.invoices, ..booking })
            }
            // The number may be mistyped, and the payer another debtor of this amount.
            (None, Some(invoice)) if !invoice.is_sure => {
                let owes = |at: &usize| self.accounts[*at].amounts().any(|amount| amount == line.amount);
                self.by_name(line, clues).filter(|named| named.paid.iter().any(owes)).or(Some(invoice))
            }
            (booking, invoice) => booking
                .or(invoice)
                .or_else(|| self.by_similar_number(clues))
                .or_else(|| self.by_name(line, clues))
                .or_else(|| self.by_amount_alone(line)),
        }
    }

    fn by_booking_number(&self, clues: &Clues) -> Option<Guess> {
        let named = clues.booking_numbers().filter_map(|number| self.by_number.get(&number)).flatten();
        let named: Vec<usize> = named.copied().collect();
        // A company that pays for its guest quotes her booking.
        let payer = |&at: &usize| {
            let account = &self.accounts[at];
            let company =
                account.paid_by.filter(|_| account.debts.is_empty() && account.transfers.is_empty());
            company.and_then(|company| self.by_debtor.get(&company)).map_or(at, |company| *company)
        };
        // The number does not tell which of a company's invoices is meant.
        let is_sure = named.iter().all(|at| payer(at) == *at);
        Guess::of(MatchReason::BookingNumber, named.iter().map(payer).collect(), is_sure)
    }

    /// Invoices are numbered in a row, so a typing error gives the number of another. `123` can also be anything else, and counts
    /// only with the debtor's name. `000123` counts alone, but is sure only if no other debtor owes this amount.
    fn by_invoice_number(&self, line: &BankLine, clues: &Clues) -> Option<Guess> {
        let mut named = Vec::new();
        for digits in clues.codes.iter().flat_map(|code| digit_runs(code)) {
            for &(at, invoice, own) in
                self.by_invoice.get(digits.trim_start_matches('0')).into_iter().flatten()
            {
                let has_name = self.common_words(at, clues) > 0;
                named.extend((has_name || digits == own).then_some((at, invoice, has_name, digits == own)));
            }
        }
        let has_name = named.iter().any(|(_, _, has_name, _)| *has_name);
        named.retain(|(_, _, own, _)| *own == has_name);
        // Beside a whole number, the others are dates and the like.
        let has_whole = named.iter().any(|(.., is_whole)| *is_whole);
        named.retain(|(.., is_whole)| *is_whole == has_whole);
        let guess = Guess::of(MatchReason::InvoiceNumber, named.iter().map(|found| found.0).collect(), true)?;
        let mut owing = self.by_amount.get(&line.amount).into_iter().flatten();
        let is_sure = has_name || owing.all(|at| guess.paid.contains(at));
        Some(Guess { invoices: named.iter().map(|found| found.1).collect(), is_sure, ..guess })
    }

    fn by_similar_number(&self, clues: &Clues) -> Option<Guess> {
        let similar = clues.shortened_numbers().filter_map(|short| self.by_shortened_number.get(&short));
        let guess = Guess::of(MatchReason::SimilarNumber, similar.flatten().copied().collect(), false)?;
        let is_sure = guess.paid.iter().all(|at| self.common_words(*at, clues) > 0);
        Some(Guess { is_sure, ..guess })
    }

    /// One word in common, such as a surname, counts only with the amount, unless it is the whole name.
    fn by_name(&self, line: &BankLine, clues: &Clues) -> Option<Guess> {
        let amount = line.amount.saturating_abs();
        let found = clues.all_words.iter().filter_map(|word| self.by_word.get(word.as_str())).flatten();
        let mut found: Vec<usize> = found.copied().collect();
        found.sort_unstable();
        found.dedup();
        let score = |at: usize| {
            let (account, common) = (&self.accounts[at], self.common_words(at, clues));
            let mut amounts = account.amounts().chain(account.transfers.iter().map(|one| one.amount));
            let has_amount = amounts.any(|own| own == amount);
            let is_named = common >= account.words.len().min(if has_amount { 1 } else { 2 });
            (is_named && account.since <= line.date).then_some((common, has_amount))
        };
        let scores: Vec<_> = found.into_iter().filter_map(|at| Some((score(at)?, at))).collect();
        let best = scores.iter().map(|(score, _)| *score).max()?;
        let related: Vec<_> = scores.iter().filter(|(score, _)| *score == best).map(|(_, at)| *at).collect();
        let mut paid = related.clone();
        if paid.len() > 1 {
            paid.retain(|at| !self.accounts[*at].debts.is_empty());
        }
        let paid = if paid.len() == 1 { paid } else { Vec::new() };
        Some(Guess { reason: MatchReason::Name, paid, related, invoices: BTreeSet::new(), is_sure: false })
    }

    fn by_amount_alone(&self, line: &BankLine) -> Option<Guess> {
        let owing = self.by_amount.get(&line.amount).filter(|owing| owing.len() == 1)?;
        let paid = owing.iter().copied().filter(|at| self.accounts[*at].since <= line.date).collect();
        Some(Guess { related: Vec::new(), ..Guess::of(MatchReason::Amount, paid, false)? })
    }

    /// Any text can have the word `booking`, so a company is found only by the payer's name.
    fn common_words(&self, at: usize, clues: &Clues) -> usize {
        let account = &self.accounts[at];
        let is_company = matches!(account.debtor, Debtor::Company(_));
        account.words.intersection(if is_company { &clues.payer_words } else { &clues.all_words }).count()
    }
}
