//! The part of each charge that discounts have left. Reductions are rounded cumulatively, so the last one takes exactly the rest of each
//! tax.

use std::collections::BTreeMap;

use contracts::reservations::{FolioItem, FolioLine, Reduction, Reservation};
use domain::pricing::{allocate, round};
use domain::{Currency, Percent, TaxKind};

/// The priority of a charge, by its number and content, when an amount is spread. Lower ranks come first; `None` gets nothing.
pub(crate) type Rank<'a> = &'a dyn Fn(u32, &FolioLine) -> Option<u8>;

/// The rank of a charge that staff has named.
pub(crate) const NAMED: u8 = u8::MAX;

/// A standing charge less its reductions.
pub(super) struct Remainder<'a> {
    number: u32,
    pub line: &'a FolioLine,
    pub amount: i64,
    /// The amount and the base of each tax.
    taxes: Vec<(i64, i64)>,
    /// The persons for whom its tourist tax was charged.
    charged: i64,
    /// Those who still owe it.
    pub persons: i64,
    /// Those for whom staff has waived it.
    pub exempt: i64,
}

impl<'a> Remainder<'a> {
    fn new(reservation: &Reservation, number: u32, line: &'a FolioLine) -> Self {
        // As the books count them.
        let charged = match line.taxes.iter().find(|tax| tax.is_tourist_tax()) {
            None => 0,
            Some(tax) if tax.rate.is_none() => tax.base,
            Some(tax) => {
                let stay = line.stay.and_then(|stay| reservation.stay(stay));
                let stay = stay.filter(|stay| line.item.is_of_night() && stay.night(line.date).is_some());
                stay.map_or(0, |stay| i64::from(stay.guests()) * tax.amount.signum())
            }
        };
        let taxes = line.taxes.iter().map(|tax| (tax.amount, tax.base)).collect();
        Self { number, line, amount: line.amount, taxes, charged, persons: charged, exempt: 0 }
    }

    /// Enters a reduction of this charge or of an equal one, and returns it as this charge's.
    pub fn apply(&mut self, reduction: Reduction, is_waiver: bool) -> Reduction {
        self.amount += reduction.amount;
        add_taxes(&mut self.taxes, &reduction.taxes);
        self.persons += reduction.persons;
        self.exempt -= if is_waiver { reduction.persons } else { 0 };
        Reduction { line: self.number, ..reduction }
    }

    /// Takes up to `amount` off, with its share of each tax. A tax that only falls with the price of its night exempts nobody.
    pub fn cut(&mut self, amount: i64, is_named: bool) -> Option<Reduction> {
        let mut reduction = self.share_of(amount.min(self.amount));
        if !is_named && is_percentage_of_night(self.line) {
            reduction.persons = 0;
        }
        (reduction.amount < 0).then(|| self.apply(reduction, false))
    }

    fn share_of(&self, amount: i64) -> Reduction {
        let change = |whole: i64, rest: i64| {
            // A waiver has changed the proportions.
            let (of, price) = if self.exempt == 0 { (whole, self.line.amount) } else { (rest, self.amount) };
            share(of, self.amount - amount, price).clamp(rest.min(0), rest.max(0)) - rest
        };
        let taxes = self.line.taxes.iter().zip(&self.taxes);
        let taxes = taxes.map(|(tax, rest)| (change(tax.amount, rest.0), change(tax.base, rest.1))).collect();
        // A cheaper night is still a taxable one.
        let is_tax = matches!(self.line.item, FolioItem::Tax { .. });
        let persons = if is_tax { change(self.charged, self.persons) } else { 0 };
        Reduction { line: self.number, amount: -amount, taxes, persons }
    }

    /// Takes off the tourist taxes of up to so many persons, with the VAT that this line has on them.
    pub fn waive(&mut self, persons: i64, currency: Currency) -> Option<Reduction> {
        let persons = persons.min(self.persons);
        let own = &self.line.taxes;
        if persons <= 0 {
            return None;
        }
        let mut taxes = vec![(0_i64, 0_i64); own.len()];
        let mut sum = 0_i64;
        // The line of a tax has no VAT but that on the tax.
        let is_tax = matches!(self.line.item, FolioItem::Tax { .. });
        for (index, tax) in own.iter().enumerate().filter(|(_, tax)| is_tax || tax.is_tourist_tax()) {
            let (amount, base) = self.taxes[index];
            let part = if tax.included || persons == self.persons {
                share(amount, persons, self.persons)
            } else {
                round(i128::from(amount) * i128::from(persons), self.persons.into(), currency)
            };
            taxes[index] = (-part, -share(base, persons, self.persons));
            sum += part;
            if !is_tax
                && let Some(rate) = self.line.vat_on(tax)
                && let Some(vat) =
                    own.iter().position(|vat| vat.kind == TaxKind::Vat && vat.rate == Some(rate))
            {
                let due = share(part, rate.millionths() as i64, Percent::WHOLE as i64);
                taxes[vat] = (taxes[vat].0 - due, taxes[vat].1 - part);
                sum += due;
            }
        }
        let amount = round(sum.into(), 1, currency);
        let reduction = if amount < self.amount {
            Reduction { line: self.number, amount: -amount, taxes, persons: -persons }
        } else {
            Reduction { persons: -self.persons, ..self.share_of(self.amount) }
        };
        (reduction.amount < 0).then(|| self.apply(reduction, true))
    }
}

/// The standing charges of a reservation.
pub(super) struct Remainders<'a> {
    pub by_number: BTreeMap<u32, Remainder<'a>>,
    pub currency: Currency,
}

impl<'a> Remainders<'a> {
    pub fn new(reservation: &'a Reservation) -> Self {
        let mut by_number: BTreeMap<u32, Remainder<'a>> = BTreeMap::new();
        for (number, line) in reservation.folio.standing().filter(|(_, line)| !line.is_taken_over()) {
            if line.is_reducible() {
                by_number.insert(number, Remainder::new(reservation, number, line));
            }
            for reduction in &line.reduces {
                if let Some(rest) = by_number.get_mut(&reduction.line) {
                    rest.apply(reduction.clone(), line.item == FolioItem::TaxWaiver);
                }
            }
        }
        Self { by_number, currency: reservation.currency }
    }

    /// The sum of the charges that have a rank.
    pub fn left(&self, rank: Rank<'_>) -> i64 {
        let ranked = self.by_number.values().filter(|rest| rank(rest.number, rest.line).is_some());
        ranked.map(|rest| rest.amount).sum()
    }

    /// Takes up to `amount` off the charges, rank by rank, and within each in proportion.
    pub fn spread(&mut self, mut amount: i64, rank: Rank<'_>) -> Vec<Reduction> {
        let increment = self.currency.rounding_increment();
        let mut ranks: BTreeMap<u8, Vec<&mut Remainder<'a>>> = BTreeMap::new();
        for rest in self.by_number.values_mut().filter(|rest| rest.amount > 0) {
            if let Some(rank) = rank(rest.number, rest.line) {
                ranks.entry(rank).or_default().push(rest);
            }
        }
        let mut reductions = Vec::new();
        for (rank, remainders) in ranks {
            let weights: Vec<i64> = remainders.iter().map(|rest| rest.amount).collect();
            let taken = amount.clamp(0, weights.iter().sum());
            let shares = allocate(taken, &weights, increment);
            // Rounding to the increment can give a charge more than it has.
            let mut excess: i64 =
                shares.iter().zip(&weights).map(|(share, most)| (share - most).max(0)).sum();
            for (rest, share) in remainders.into_iter().zip(shares) {
                let more = excess.min(rest.amount - share).max(0);
                excess -= more;
                reductions.extend(rest.cut(share + more, rank == NAMED));
            }
            amount -= taken;
        }
        reductions
    }
}

/// Whether a line is a tourist tax charged as a percentage of a night's price, which therefore falls with
/// that price.
pub(super) fn is_percentage_of_night(line: &FolioLine) -> bool {
    matches!(line.item, FolioItem::Tax { at_hotel: false, .. })
        && line.taxes.iter().any(|tax| tax.is_tourist_tax() && tax.rate.is_some())
}

/// Adds the amount and the base of each tax of a line.
pub(super) fn add_taxes(sums: &mut [(i64, i64)], taxes: &[(i64, i64)]) {
    for (sum, (amount, base)) in sums.iter_mut().zip(taxes) {
        *sum = (sum.0 + amount, sum.1 + base);
    }
}

/// `amount` times `part` / `whole`, rounded half up.
fn share(amount: i64, part: i64, whole: i64) -> i64 {
    let whole = i128::from(whole.max(1));
    (2 * i128::from(amount) * i128::from(part) + whole).div_euclid(2 * whole) as i64
}
