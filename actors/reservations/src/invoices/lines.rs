//! An invoice's lines: the revenue and taxes of its charges, split as in the journal. EN 16931 supports no
//! tax but VAT, with one rate per line, so every other tax becomes a separate line.

use std::collections::BTreeMap;

use contracts::reservations::{
    FolioItem, FolioLine, InvoiceLine, LineTax, Reservation, RevenueKind, VatAmount,
};
use domain::pricing::{allocate, round};
use domain::{Currency, Percent, TaxAmount, TaxKind};

/// An invoice's lines and VAT. Until the draft is [fitted](Self::fit), `vat` holds only the names and the VAT
/// totals of the charges, and its `net` is the part of their net amounts that is on no line.
#[derive(Default)]
pub(super) struct Draft {
    pub lines: Vec<InvoiceLine>,
    pub vat: Vec<VatAmount>,
}

/// For each line index, how much its charges' rounded VAT exceeds the exact VAT, times [`Percent::WHOLE`].
type Excess = BTreeMap<usize, i128>;

/// The invoice lines for some of a folio's charges. Identical charges share a line. Service charges come
/// next, and taxes last.
pub(super) fn of_charges(reservation: &Reservation, charges: &[&FolioLine]) -> Draft {
    let mut draft = Draft::default();
    let mut excess = Excess::new();
    let departure = reservation.last_day();
    for &charge in charges {
        for (part, reduction) in reservation.folio.parts_of(charge) {
            let is_discount = reduction.is_some() && !charge.item.is_share();
            // A night ends on the next morning, so that its line has the same dates as the stay.
            let is_night = part.item.is_of_night() && !is_discount && part.date < departure;
            let dates = (part.date, part.date.plus_days(is_night.into()));
            let whole = InvoiceLine { dates, is_discount, ..empty_line(&part) };
            draft.add_charge(&part, &whole, charge.item == FolioItem::TaxWaiver, &mut excess);
        }
    }
    draft.derive_net_from_gross(excess);
    draft.lines.retain(|line| line.net != 0);
    // A change can leave a rounding difference of VAT as the only charge at its rate.
    for vat in draft.vat.iter().filter(|vat| vat.amount != 0) {
        if let Some(charge) = charges.first()
            && draft.lines.iter().all(|line| line.rate != vat.rate)
        {
            let item = FolioItem::Tax { name: vat.name.clone(), at_hotel: false };
            draft.lines.push(InvoiceLine { item, quantity: 1, rate: vat.rate, ..empty_line(charge) });
        }
    }
    draft.lines.sort_by_key(|line| (line.is_tax(), line.tax.is_some()));
    draft
}

/// Whether a tax belongs in the invoice's VAT breakdown.
pub(super) fn is_vat(tax: &TaxAmount) -> bool {
    tax.kind == TaxKind::Vat && tax.rate.is_some()
}

impl Draft {
    /// Appends the lines of another reservation.
    pub fn append(&mut self, other: Self) {
        self.lines.extend(other.lines);
        for vat in other.vat {
            let sum = sum_at(&mut self.vat, vat.rate, &vat.name);
            (sum.net, sum.amount) = (sum.net + vat.net, sum.amount + vat.amount);
        }
    }

    /// Rounds the VAT of each rate once, and adjusts the lines to add up to that rate's gross amount less
    /// VAT. Net amounts and VAT then add up to the charges. All amounts are rounded to the currency's
    /// increment, so they have at most the two decimals that EN 16931 allows.
    ///
    /// For example, three nights at 100.00 including 7% VAT each have 6.54 of VAT on the folio, or 19.62 in
    /// all. The VAT in 300.00 is 19.63, so the invoice shows 280.37 net and 19.63 VAT, with a `difference` of
    /// 0.01.
    pub fn fit(&mut self, currency: Currency) {
        let mut sums = Vec::new();
        for line in &mut self.lines {
            let charged = self.vat.iter().find(|vat| vat.rate == line.rate);
            let sum = sum_at(&mut sums, line.rate, charged.map_or("", |vat| vat.name.as_str()));
            (sum.net, sum.amount) = (sum.net + line.net, charged.map_or(0, |vat| vat.amount));
            line.net = round(line.net.into(), 1, currency);
            line.gross = round(line.gross.into(), 1, currency);
        }
        let mut carried = 0;
        for sum in &mut sums {
            sum.net += self.vat.iter().find(|vat| vat.rate == sum.rate).map_or(0, |vat| vat.net);
            let exact = sum.net + sum.amount + carried;
            let rate = sum.rate.map_or(0, Percent::millionths);
            let gross = round(exact.into(), 1, currency);
            let amount =
                gross.signum() * round(i128::from(gross.abs()) * rate, Percent::WHOLE + rate, currency);
            carried = exact - gross;
            (sum.net, sum.amount, sum.difference) = (gross - amount, amount, amount - sum.amount);
            fit_lines(&mut self.lines, sum.rate, sum.net, currency, |line| &mut line.net);
            fit_lines(&mut self.lines, sum.rate, gross, currency, |line| &mut line.gross);
        }
        self.vat = sums;
    }

    /// Derives each line's net amount from its own gross amount. Otherwise the rounding of many small charges
    /// would all end up on the largest line.
    fn derive_net_from_gross(&mut self, excess: Excess) {
        for (index, excess) in excess {
            let line = &mut self.lines[index];
            let whole = Percent::WHOLE + line.rate.map_or(0, Percent::millionths);
            let change = (excess.signum() * ((2 * excess.abs() + whole) / (2 * whole))) as i64;
            if change.abs() < line.net.abs() {
                line.net += change;
                sum_at(&mut self.vat, line.rate, "").net -= change;
            }
        }
    }

    /// Adds a charge, or a discount's share for one charge. `whole` is its invoice line without an amount.
    fn add_charge(&mut self, charge: &FolioLine, whole: &InvoiceLine, is_waiver: bool, excess: &mut Excess) {
        // The charge's totals by VAT rate, and the rate, amount and line index of each part: its revenue, and then its other taxes.
        let mut sums = Vec::<VatAmount>::new();
        let mut parts = Vec::new();
        for revenue in charge.revenue().into_iter().filter(|one| one.kind != RevenueKind::ServiceCharges) {
            let is_meals = revenue.kind == RevenueKind::Meals && charge.item.is_of_night();
            let net = revenue.net;
            let rate = revenue.vat;
            sum_at(&mut sums, rate, "").net += net;
            if let Some(index) = self.add(InvoiceLine { is_meals, net, rate, ..whole.clone() }) {
                parts.push((rate, net.abs(), index));
            }
        }
        let of_revenue = parts.len();
        for tax in &charge.taxes {
            if is_vat(tax) {
                sum_at(&mut self.vat, tax.rate, &tax.name).amount += tax.amount;
                sum_at(&mut sums, tax.rate, "").amount += tax.amount;
                continue;
            }
            for (rate, net) in charge.shares_by_vat(tax) {
                sum_at(&mut sums, rate, "").net += net;
                let index = self.add(InvoiceLine {
                    item: FolioItem::Tax { name: tax.name.clone(), at_hotel: false },
                    tax: Some(LineTax { kind: tax.kind, rate: tax.rate }),
                    is_discount: whole.is_discount && tax.rate.is_none(),
                    is_exemption: is_waiver && tax.rate.is_none(),
                    quantity: if tax.rate.is_some() {
                        1
                    } else {
                        tax.base.unsigned_abs().clamp(1, 1_000) as u32
                    },
                    net,
                    rate,
                    ..whole.clone()
                });
                parts.extend(index.map(|index| (rate, net.abs(), index)));
            }
        }
        for sum in sums {
            let own = parts.iter().filter(|part| part.0 == sum.rate);
            let (weights, indexes): (Vec<i64>, Vec<usize>) = own.map(|part| (part.1, part.2)).unzip();
            for (index, vat) in indexes.into_iter().zip(allocate(sum.amount, &weights, 1)) {
                self.lines[index].gross += vat;
            }
            let largest =
                parts[..of_revenue].iter().filter(|part| part.0 == sum.rate).max_by_key(|part| part.1);
            if let (Some(rate), Some(&(_, _, index))) = (sum.rate, largest) {
                *excess.entry(index).or_default() +=
                    i128::from(sum.amount) * Percent::WHOLE - i128::from(sum.net) * rate.millionths();
            }
        }
    }

    /// Adds an amount to the matching line or a new one, and returns that line's index. A percentage tax has
    /// one line for all its charges, discounts and reversals.
    fn add(&mut self, mut new: InvoiceLine) -> Option<usize> {
        if new.net == 0 {
            return None;
        }
        let is_percentage = new.tax.is_some_and(|tax| tax.rate.is_some());
        let is_counted = !is_percentage && !new.is_discount && !new.item.is_discount();
        let is_same = |line: &InvoiceLine| {
            (&line.item, line.tax, line.is_meals, line.is_discount, line.rate)
                == (&new.item, new.tax, new.is_meals, new.is_discount, new.rate)
                && line.is_exemption == new.is_exemption
                && (is_percentage || (line.net < 0) == (new.net < 0))
        };
        if let Some(index) = self.lines.iter().position(is_same) {
            let line = &mut self.lines[index];
            line.dates = (line.dates.0.min(new.dates.0), line.dates.1.max(new.dates.1));
            line.quantity += if is_counted { new.quantity } else { 0 };
            line.net += new.net;
            line.gross += new.net;
            Some(index)
        } else {
            new.quantity = if is_counted { new.quantity } else { 1 };
            new.gross = new.net;
            self.lines.push(new);
            Some(self.lines.len() - 1)
        }
    }
}

/// A line with the item, the date and the quantity of a charge, and without an amount.
fn empty_line(charge: &FolioLine) -> InvoiceLine {
    let mut item = charge.item.clone();
    let quantity = match &mut item {
        FolioItem::Extra { quantity, .. } | FolioItem::Incidental { quantity, .. } => {
            std::mem::replace(quantity, 1)
        }
        _ => 1,
    };
    let dates = (charge.date, charge.date);
    InvoiceLine {
        item,
        is_meals: false,
        dates,
        quantity,
        net: 0,
        gross: 0,
        rate: None,
        is_discount: false,
        tax: None,
        is_exemption: false,
    }
}

/// The totals for a rate, added if missing. They keep the first name given.
fn sum_at<'a>(sums: &'a mut Vec<VatAmount>, rate: Option<Percent>, name: &str) -> &'a mut VatAmount {
    let index = sums.iter().position(|sum| sum.rate == rate).unwrap_or_else(|| {
        sums.push(VatAmount { rate, net: 0, amount: 0, name: name.to_owned(), difference: 0 });
        sums.len() - 1
    });
    &mut sums[index]
}

/// Adjusts a rate's lines to add up to its net or gross `sum`. Lines for other taxes are adjusted only if there is no
/// other line.
fn fit_lines(
    lines: &mut [InvoiceLine],
    rate: Option<Percent>,
    sum: i64,
    currency: Currency,
    amount: fn(&mut InvoiceLine) -> &mut i64,
) {
    let mut own: Vec<&mut InvoiceLine> = lines.iter_mut().filter(|line| line.rate == rate).collect();
    let difference = sum - own.iter_mut().map(|line| *amount(line)).sum::<i64>();
    if own.iter().any(|line| line.tax.is_none()) {
        own.retain(|line| line.tax.is_none());
    }
    let weights: Vec<i64> = own.iter().map(|line| line.net.abs()).collect();
    for (line, share) in own.into_iter().zip(allocate(difference, &weights, currency.rounding_increment())) {
        *amount(line) += share;
    }
}
