//! The lines for the nights of a reservation. Each tax is rounded once, and spread over the nights and then over
//! the rooms by largest remainder.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{
    BookedPart, Folio, FolioItem, FolioLine, Quote, Reservation, Stay, vat_due_on,
};
use domain::pricing::allocate;
use domain::{Currency, Date, TaxAmount, TaxKind};

use super::{Posting, post_in_place, shares};

impl Posting {
    /// Makes the folio's nights of a part those of its stays. The `fixed` nights keep their lines, and so do others that stay the same
    /// for all its rooms.
    pub fn nights(self, reservation: &mut Reservation, part: &BookedPart, fixed: &[Date]) {
        let quote = reservation.quote_of(part);
        let currency = reservation.currency;
        let stays: Vec<Stay> = reservation.stays_of(part).cloned().collect();
        let (stays, numbers): (Vec<_>, Vec<_>) = stays.iter().map(|stay| (stay, stay.number)).unzip();
        let folio = &mut reservation.folio;
        let mut new = self.lines_of(&quote, &folio.nights_of(&numbers), fixed);
        let is_open = |line: &FolioLine| {
            line.item.is_of_night() && line.is_for(&numbers) && !fixed.contains(&line.date)
        };
        let mut posted: BTreeMap<Date, Vec<(u32, &FolioLine)>> = BTreeMap::new();
        folio
            .standing()
            .filter(|(_, line)| is_open(line))
            .for_each(|line| posted.entry(line.1.date).or_default().push(line));
        let mut kept = BTreeSet::new();
        new.retain(|wanted| {
            let of_date = posted.get(&wanted.date).into_iter().flatten();
            let (own, lines): (Vec<u32>, Vec<&FolioLine>) =
                of_date.filter(|(_, line)| line.item == wanted.item).copied().unzip();
            let is_posted = are_same(&lines, wanted, &stays, currency);
            kept.extend(own.into_iter().filter(|_| is_posted));
            !is_posted
        });
        let since = folio.lines.len();
        self.reverse(folio, |number, line| is_open(line) && !kept.contains(&number));
        self.round_once(&quote, folio.nights_of(&numbers), &mut new);
        let lines = new.iter().flat_map(|line| shares::of_night(line, &stays, currency));
        let with_meals = |line: FolioLine| {
            let stay = stays.iter().find(|stay| line.item.is_room_night() && Some(stay.number) == line.stay);
            let meals = stay.map_or(0, |stay| {
                quote.meal_amount.saturating_mul(domain::party::diners(stay.guests(), &stay.children))
            });
            FolioLine { meals: meals.min(price(&line)).max(0), ..line }
        };
        post_in_place(folio, since, &[], lines.map(with_meals));
    }

    /// Makes each tax of the `kept` and the `new` lines add up to that of the quote. The difference goes to the last new line with this
    /// tax, or to a line of its own.
    fn round_once(self, quote: &Quote, mut kept: Folio, new: &mut Vec<FolioLine>) {
        kept.lines.extend_from_slice(new);
        for (at_hotel, taxes) in [(false, &quote.taxes), (true, &quote.taxes_at_hotel)] {
            let is_wanted = |item: &FolioItem| item.is_tax_at_hotel() == at_hotel;
            let mut missing = Vec::new();
            taxes.iter().for_each(|tax| tax.clone().add_to(&mut missing, 1));
            kept.taxes(is_wanted).into_iter().for_each(|tax| tax.add_to(&mut missing, -1));
            for tax in missing.into_iter().filter(|tax| (tax.amount, tax.base) != (0, 0)) {
                let has_tax = |line: &&mut FolioLine| {
                    is_wanted(&line.item)
                        && (tax.kind != TaxKind::Vat || line.item.is_room_night())
                        && line.taxes.iter().any(|own| own.is_same_tax(&tax))
                };
                if let Some(line) = new.iter_mut().rfind(has_tax) {
                    add(line, tax);
                } else if !tax.included && tax.amount != 0 {
                    let item = FolioItem::Tax { name: tax.name.clone(), at_hotel };
                    let mut line = FolioLine::new(self.now, quote.stay.check_out(), item, 0);
                    add(&mut line, tax);
                    new.push(line);
                }
            }
        }
    }

    /// A line for all rooms of each night that is not fixed, followed by one for each of its tourist taxes. They share the taxes that the fixed nights
    /// do not have on the folio.
    fn lines_of(self, quote: &Quote, folio: &Folio, fixed: &[Date]) -> Vec<FolioLine> {
        let item = FolioItem::RoomNight { room_name: quote.room_name.clone() };
        let room = |(night, amount)| FolioLine::new(self.now, night, item.clone(), amount);
        let mut lines: Vec<FolioLine> =
            quote.priced_nights().filter(|(night, _)| !fixed.contains(night)).map(room).collect();
        for (at_hotel, taxes) in [(false, &quote.taxes), (true, &quote.taxes_at_hotel)] {
            let mut rest = taxes.clone();
            let charged = folio.taxes_on(
                |date| fixed.contains(&date),
                |item| item.is_of_night() && item.is_tax_at_hotel() == at_hotel,
            );
            charged.into_iter().for_each(|tax| tax.add_to(&mut rest, -1));
            self.spread(&mut lines, quote, fixed, rest, at_hotel);
        }
        lines.sort_by_key(|line| line.date);
        lines
    }

    /// Adds taxes to the nights that are not fixed.
    fn spread(
        self,
        lines: &mut Vec<FolioLine>,
        quote: &Quote,
        fixed: &[Date],
        mut taxes: Vec<TaxAmount>,
        at_hotel: bool,
    ) {
        taxes.retain(|tax| (tax.amount, tax.base) != (0, 0));
        for tax in &taxes {
            let is_taxed = |(night, _): &(Date, i64)| {
                !fixed.contains(night) && tax.nights.contains(*night, quote.stay.check_in())
            };
            let nights: Vec<_> = quote.priced_nights().filter(is_taxed).collect();
            let weight = |night: &(Date, i64)| match tax.rate {
                Some(_) => tax.base_of_night(&taxes, *night, quote.meals(), quote.currency),
                None => 1,
            };
            let weights: Vec<_> = nights.iter().map(weight).collect();
            let increment = if tax.included { 1 } else { quote.currency.rounding_increment() };
            let parts =
                allocate(tax.amount, &weights, increment).into_iter().zip(allocate(tax.base, &weights, 1));
            let own_item = FolioItem::Tax { name: tax.name.clone(), at_hotel };
            let has_own_line = at_hotel || (tax.is_tourist_tax() && !tax.included);
            let fills_price = shares::fills(tax, nights.iter().map(|(_, price)| *price).sum());
            for ((night, price), (amount, base)) in nights.into_iter().zip(parts) {
                let base = if fills_price { price - amount } else { base };
                // The room of a night comes before its taxes.
                let is_its =
                    |line: &FolioLine| line.date == night && (!has_own_line || line.item == own_item);
                let index = lines.iter().position(is_its).unwrap_or_else(|| {
                    lines.push(FolioLine::new(self.now, night, own_item.clone(), 0));
                    lines.len() - 1
                });
                add(&mut lines[index], TaxAmount { amount, base, ..tax.clone() });
            }
        }
        for tax in taxes.iter().filter(|tax| tax.is_tourist_tax() && !tax.included) {
            for vat in vat_due_on(&taxes, tax, quote.currency) {
                move_vat(lines, tax, &vat, quote.currency);
            }
        }
    }
}

/// Moves the VAT on a tourist tax from the rooms to the lines of that tax, so that both are waived, refunded and invoiced together.
fn move_vat(lines: &mut [FolioLine], tax: &TaxAmount, vat: &TaxAmount, currency: Currency) {
    let amount_of = |line: &FolioLine, wanted: &TaxAmount| {
        line.taxes.iter().find(|own| own.is_same_tax(wanted)).map(|own| own.amount)
    };
    let mut pairs = Vec::new();
    let mut weights = Vec::new();
    for (own, line) in lines.iter().enumerate() {
        let is_its = |room: &FolioLine| {
            room.date == line.date && room.item.is_room_night() && amount_of(room, vat).is_some()
        };
        if let Some(amount) = amount_of(line, tax)
            && let Some(room) = lines.iter().position(is_its)
        {
            pairs.push((room, own));
            weights.push(amount.abs());
        }
    }
    let amounts = allocate(vat.amount, &weights, currency.rounding_increment());
    let shares = amounts.into_iter().zip(allocate(vat.base, &weights, 1));
    for ((room, own), (amount, base)) in pairs.into_iter().zip(shares) {
        add(&mut lines[room], TaxAmount { amount: -amount, base: -base, ..vat.clone() });
        add(&mut lines[own], TaxAmount { amount, base, ..vat.clone() });
    }
}

/// Whether the lines of a night's rooms can stand for the one that is wanted for all of them, whose taxes may be rounded differently.
fn are_same(lines: &[&FolioLine], wanted: &FolioLine, stays: &[&Stay], currency: Currency) -> bool {
    let prices = |lines: &mut dyn Iterator<Item = &FolioLine>| {
        lines.map(|line| (line.stay, price(line))).collect::<BTreeSet<_>>()
    };
    let mut taxes = Vec::new();
    lines.iter().flat_map(|line| &line.taxes).for_each(|tax| tax.clone().add_to(&mut taxes, 1));
    let is_close = |(one, other): (&TaxAmount, &TaxAmount)| {
        one.is_same_tax(other) && (one.amount - other.amount).abs() <= currency.rounding_increment()
    };
    prices(&mut lines.iter().copied()) == prices(&mut shares::of_night(wanted, stays, currency).iter())
        && taxes.len() == wanted.taxes.len()
        && taxes.iter().zip(&wanted.taxes).all(is_close)
}

fn add(line: &mut FolioLine, tax: TaxAmount) {
    line.amount += if tax.included { 0 } else { tax.amount };
    tax.add_to(&mut line.taxes, 1);
}

/// The amount of a line as prices are quoted: without the taxes that are added.
pub(crate) fn price(line: &FolioLine) -> i64 {
    line.amount - line.taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount).sum::<i64>()
}
