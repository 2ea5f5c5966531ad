//! The lines for the nights of a quote. Each tax is rounded once for the stay, and spread over its nights by largest remainder.

use std::mem::discriminant;

use contracts::reservations::{Folio, FolioItem, FolioLine, Quote};
use domain::pricing::allocate;
use domain::{Date, TaxAmount};

use super::Posting;

impl Posting {
    /// Makes the nights on the folio those of `quote`. Nights that stay the same keep their lines.
    pub fn nights(self, folio: &mut Folio, quote: &Quote) {
        let (mut kept, mut new) = (Vec::new(), self.lines_of(quote));
        for (number, line) in folio.standing().filter(|(_, line)| line.item.is_of_night()) {
            if let Some(index) = new.iter().position(|wanted| self.is_same(line, wanted, quote)) {
                new.remove(index);
                kept.push(number);
            }
        }
        self.reverse(folio, |number, line| line.item.is_of_night() && !kept.contains(&number));
        let first_new = folio.lines.len();
        folio.lines.extend(new);
        self.round_once(folio, quote, first_new);
    }

    /// Whether a line can stand for the wanted one: its taxes may be rounded differently, and a night that is over stays as it was.
    fn is_same(self, line: &FolioLine, wanted: &FolioLine, quote: &Quote) -> bool {
        if line.date != wanted.date || price(line) != price(wanted) {
            return false;
        }
        if line.date < self.today {
            let is_room = matches!(line.item, FolioItem::RoomNight { .. });
            return line.item == wanted.item
                || (is_room && discriminant(&line.item) == discriminant(&wanted.item));
        }
        let increment = quote.currency.rounding_increment();
        let is_close = |(one, other): (&TaxAmount, &TaxAmount)| {
            one.is_same_tax(other) && (one.amount - other.amount).abs() <= increment
        };
        line.item == wanted.item
            && line.taxes.len() == wanted.taxes.len()
            && line.taxes.iter().zip(&wanted.taxes).all(is_close)
    }

    /// Makes each tax add up to that of the quote. The difference goes to the last new line with this tax, or to a line of its own.
    fn round_once(self, folio: &mut Folio, quote: &Quote, first_new: usize) {
        for (at_hotel, taxes) in [(false, &quote.taxes), (true, &quote.taxes_at_hotel)] {
            let is_wanted = |item: &FolioItem| item.is_of_night() && item.is_tax_at_hotel() == at_hotel;
            let mut missing = Vec::new();
            taxes.iter().for_each(|tax| tax.clone().add_to(&mut missing, 1));
            folio.taxes(is_wanted).into_iter().for_each(|tax| tax.add_to(&mut missing, -1));
            for tax in missing.into_iter().filter(|tax| (tax.amount, tax.base) != (0, 0)) {
                let has_tax = |line: &&mut FolioLine| {
                    is_wanted(&line.item) && line.taxes.iter().any(|own| own.is_same_tax(&tax))
                };
                if let Some(line) = folio.lines[first_new..].iter_mut().rfind(has_tax) {
                    add(line, tax);
                } else if !tax.included && tax.amount != 0 {
                    let item = FolioItem::Tax { name: tax.name.clone(), at_hotel };
                    let mut line = self.empty(quote.stay.check_out(), item);
                    add(&mut line, tax);
                    folio.lines.push(line);
                }
            }
        }
    }

    /// A line for each night, followed by one for each of its tourist taxes.
    fn lines_of(self, quote: &Quote) -> Vec<FolioLine> {
        let room = |(night, amount)| {
            let (room_name, rooms) = quote
                .earlier_on(night)
                .map_or((&quote.room_name, quote.rooms), |segment| (&segment.room_name, segment.rooms));
            FolioLine {
                amount,
                ..self.empty(night, FolioItem::RoomNight { room_name: room_name.clone(), rooms })
            }
        };
        let mut lines: Vec<FolioLine> = quote.priced_nights().map(room).collect();
        let (mut from, mut rest) =
            (quote.stay.check_in(), [quote.taxes.clone(), quote.taxes_at_hotel.clone()]);
        for segment in &quote.earlier {
            let taxes = [segment.taxes.clone(), segment.taxes_at_hotel.clone()];
            for (rest, taxes) in rest.iter_mut().zip(&taxes) {
                taxes.iter().for_each(|tax| tax.clone().add_to(rest, -1));
            }
            self.spread(&mut lines, quote, from..segment.until, taxes);
            from = segment.until;
        }
        self.spread(&mut lines, quote, from..quote.stay.check_out(), rest);
        lines.sort_by_key(|line| line.date);
        lines
    }

    /// Adds the taxes of a period to its nights: those in the total, and those that are paid at the hotel.
    fn spread(
        self,
        lines: &mut Vec<FolioLine>,
        quote: &Quote,
        period: std::ops::Range<Date>,
        [in_total, at_hotel]: [Vec<TaxAmount>; 2],
    ) {
        let taxes =
            in_total.into_iter().map(|tax| (tax, false)).chain(at_hotel.into_iter().map(|tax| (tax, true)));
        for (tax, at_hotel) in taxes.filter(|(tax, _)| (tax.amount, tax.base) != (0, 0)) {
            let is_taxed = |(night, _): &(Date, i64)| {
                period.contains(night) && tax.nights.contains(*night, quote.stay.check_in())
            };
            let nights: Vec<_> = quote.priced_nights().filter(is_taxed).collect();
            let weights: Vec<_> =
                nights.iter().map(|(_, price)| if tax.rate.is_some() { *price } else { 1 }).collect();
            let increment = if tax.included { 1 } else { quote.currency.rounding_increment() };
            let parts =
                allocate(tax.amount, &weights, increment).into_iter().zip(allocate(tax.base, &weights, 1));
            let own_item = FolioItem::Tax { name: tax.name.clone(), at_hotel };
            let has_own_line = at_hotel || (tax.is_tourist_tax && !tax.included);
            for ((night, _), (amount, base)) in nights.into_iter().zip(parts) {
                // The room of a night comes before its taxes.
                let is_its =
                    |line: &FolioLine| line.date == night && (!has_own_line || line.item == own_item);
                let index = lines.iter().position(is_its).unwrap_or_else(|| {
                    lines.push(self.empty(night, own_item.clone()));
                    lines.len() - 1
                });
                add(&mut lines[index], TaxAmount { amount, base, ..tax.clone() });
            }
        }
    }

    fn empty(self, date: Date, item: FolioItem) -> FolioLine {
        FolioLine { posted_at: self.now, date, item, amount: 0, taxes: Vec::new(), reverses: None }
    }
}

fn add(line: &mut FolioLine, tax: TaxAmount) {
    line.amount += if tax.included { 0 } else { tax.amount };
    tax.add_to(&mut line.taxes, 1);
}

/// The amount of a line as prices are quoted: without the taxes that are added.
pub(super) fn price(line: &FolioLine) -> i64 {
    line.amount - line.taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount).sum::<i64>()
}
