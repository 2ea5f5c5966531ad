//! The lines of an invoice. EN 16931 gives each line one rate of VAT, while a charge can have several taxes.

use contracts::reservations::{FolioItem, FolioLine, InvoiceLine, VatAmount};
use domain::pricing::{allocate, round};
use domain::{Currency, Percent, PricePart, TaxAmount, TaxBase};

/// Words in the name of a value-added tax, in lower case.
const VAT_NAMES: [&str; 18] = [
    "alv",
    "btw",
    "ddv",
    "dph",
    "gst",
    "hst",
    "igic",
    "iva",
    "kdv",
    "mehrwertsteuer",
    "moms",
    "mva",
    "mwst",
    "pdv",
    "tva",
    "umsatzsteuer",
    "ust",
    "vat",
];

/// The most by which a night's bases and taxes miss its amount, because each is spread over the nights separately.
const SPREAD_ERROR_MAX: i64 = 2;

/// Equal charges share a line. Net amounts can be charged, so they have at most the two decimals that EN 16931 allows.
pub(super) fn of_charges(charges: &[&FolioLine], currency: Currency) -> Vec<InvoiceLine> {
    let mut lines: Vec<InvoiceLine> = Vec::new();
    for part in charges.iter().flat_map(|charge| parts(charge)).filter(|part| part.net != 0) {
        let is_same = |line: &&mut InvoiceLine| {
            (&line.item, line.is_meals, line.rate, line.net < 0)
                == (&part.item, part.is_meals, part.rate, part.net < 0)
        };
        match lines.iter_mut().find(is_same) {
            Some(line) => {
                line.dates = (line.dates.0.min(part.dates.0), line.dates.1.max(part.dates.1));
                (line.quantity, line.net) = (line.quantity + part.quantity, line.net + part.net);
            }
            None => lines.push(part),
        }
    }
    lines.iter_mut().for_each(|line| line.net = round(line.net.into(), 1, currency));
    lines
}

/// Adds charges with their VAT to the sum of each rate.
pub(super) fn add_gross(sums: &mut Vec<(Option<Percent>, i64)>, charges: &[&FolioLine]) {
    for charge in charges {
        let nets = parts(charge).into_iter().map(|part| (part.rate, part.net));
        let taxes = charge.taxes.iter().filter(|tax| is_vat(tax, &charge.taxes));
        for (rate, amount) in nets.chain(taxes.map(|tax| (tax.rate, tax.amount))) {
            match sums.iter_mut().find(|sum| sum.0 == rate) {
                Some(sum) => sum.1 += amount,
                None => sums.push((rate, amount)),
            }
        }
    }
}

/// Makes the lines of each rate add up to the net amount of its `gross` sum. Each reservation has rounded its own VAT, and over many
/// of them the differences would add up.
pub(super) fn fit_nets(lines: &mut [InvoiceLine], gross: &[(Option<Percent>, i64)], currency: Currency) {
    for &(rate, amount) in gross {
        let with_vat = Percent::WHOLE + rate.map_or(0, Percent::millionths);
        let net = round(i128::from(amount) * Percent::WHOLE, with_vat, currency);
        let own: Vec<&mut InvoiceLine> = lines.iter_mut().filter(|line| line.rate == rate).collect();
        let difference = net - own.iter().map(|line| line.net).sum::<i64>();
        let weights: Vec<i64> = own.iter().map(|line| line.net.abs()).collect();
        let shares = allocate(difference, &weights, currency.rounding_increment());
        for (line, share) in own.into_iter().zip(shares) {
            line.net += share;
        }
    }
}

/// The VAT of each rate, rounded once.
pub(super) fn vat(lines: &[InvoiceLine], currency: Currency) -> Vec<VatAmount> {
    let mut sums: Vec<VatAmount> = Vec::new();
    for InvoiceLine { rate, net, .. } in lines {
        match sums.iter_mut().find(|sum| sum.rate == *rate) {
            Some(sum) => sum.net += net,
            None => sums.push(VatAmount { rate: *rate, net: *net, amount: 0 }),
        }
    }
    for sum in &mut sums {
        let rate = sum.rate.map_or(0, Percent::millionths);
        sum.amount = round(i128::from(sum.net) * rate, Percent::WHOLE, currency);
    }
    sums
}

/// A part for each VAT of a charge, and one for the rest: other taxes, or a price without VAT.
fn parts(charge: &FolioLine) -> Vec<InvoiceLine> {
    let mut item = charge.item.clone();
    let quantity = match &mut item {
        FolioItem::Extra { quantity, .. } | FolioItem::Incidental { quantity, .. } => {
            std::mem::replace(quantity, 1)
        }
        _ => 1,
    };
    let whole = InvoiceLine {
        item,
        is_meals: false,
        dates: (charge.date, charge.date),
        quantity,
        net: 0,
        rate: None,
    };
    let (vat, others): (Vec<_>, Vec<_>) = charge.taxes.iter().partition(|tax| is_vat(tax, &charge.taxes));
    let taxed = |tax: &&TaxAmount| InvoiceLine {
        is_meals: tax.applies_to == PricePart::Meals && charge.item.is_of_night(),
        net: tax.base,
        rate: tax.rate,
        ..whole.clone()
    };
    let mut parts: Vec<_> = vat.iter().map(taxed).collect();
    let rest = charge.amount - vat.iter().map(|tax| tax.base + tax.amount).sum::<i64>();
    match parts.first_mut() {
        Some(first) if rest.abs() <= SPREAD_ERROR_MAX => first.net += rest,
        Some(_) if !others.is_empty() => {
            let name = others.iter().map(|tax| tax.name.as_str()).collect::<Vec<_>>().join(", ");
            parts.push(InvoiceLine { item: FolioItem::Tax { name, at_hotel: false }, net: rest, ..whole });
        }
        _ => parts.push(InvoiceLine { net: rest, ..whole }),
    }
    parts
}

/// Whether a tax is the VAT of its part of a charge with `all` these taxes. Hotels do not mark it, so of several percentages it is the one
/// with the name of a VAT, else the compound one, else the one for a part of the price, else the first.
fn is_vat(tax: &TaxAmount, all: &[TaxAmount]) -> bool {
    let rank = |tax: &TaxAmount| {
        let name = tax.name.to_ascii_lowercase();
        let has_name =
            name.split(|letter: char| !letter.is_ascii_alphabetic()).any(|word| VAT_NAMES.contains(&word));
        (has_name, tax.due_on == TaxBase::Compound, tax.applies_to != PricePart::All)
    };
    let is_candidate = |tax: &TaxAmount| tax.rate.is_some() && !tax.is_tourist_tax;
    let overlaps = |other: &TaxAmount| {
        other.applies_to == tax.applies_to || [other.applies_to, tax.applies_to].contains(&PricePart::All)
    };
    // Each rate of a tax that changes during the stay has a base of its own.
    let is_rival = |other: &&TaxAmount| {
        is_candidate(other) && overlaps(other) && (other.name != tax.name || other.rate == tax.rate)
    };
    let best = all.iter().filter(is_rival).rev().max_by_key(|other| rank(other));
    is_candidate(tax) && best.is_some_and(|best| std::ptr::eq(best, tax))
}
