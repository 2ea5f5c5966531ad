//! The lines for the nights of a reservation. Each tax is rounded once, and spread over the nights by largest remainder.

use contracts::reservations::{Folio, FolioItem, FolioLine, Quote};
use domain::pricing::allocate;
use domain::{Currency, Date, TaxAmount};

use super::Posting;

impl Posting {
    /// Makes the folio's nights of a part those of its quote. The `fixed` nights keep their lines, and so do others that stay the same.
    pub fn nights(self, quote: &Quote, folio: &mut Folio, fixed: &[Date]) {
        let is_open = |line: &FolioLine| {
            line.item.is_of_night() && line.part_number == quote.part_number && !fixed.contains(&line.date)
        };
        let (mut kept, mut new) =
            (Vec::new(), self.lines_of(quote, &folio.of_part(quote.part_number), fixed));
        for (number, line) in folio.standing().filter(|(_, line)| is_open(line)) {
            if let Some(index) = new.iter().position(|wanted| is_same(line, wanted, quote.currency)) {
                new.remove(index);
                kept.push(number);
            }
        }
        self.reverse(folio, |number, line| is_open(line) && !kept.contains(&number));
        let first_new = folio.lines.len();
        folio.lines.extend(new);
        self.round_once(folio, quote, first_new);
    }

    /// Makes each tax add up to that of the quote. The difference goes to the last new line with this tax, or to a line of its own.
    fn round_once(self, folio: &mut Folio, quote: &Quote, first_new: usize) {
        for (at_hotel, taxes) in [(false, &quote.taxes), (true, &quote.taxes_at_hotel)] {
            let is_wanted = |item: &FolioItem| item.is_of_night() && item.is_tax_at_hotel() == at_hotel;
            let mut missing = Vec::new();
            taxes.iter().for_each(|tax| tax.clone().add_to(&mut missing, 1));
            folio
                .of_part(quote.part_number)
                .taxes(is_wanted)
                .into_iter()
                .for_each(|tax| tax.add_to(&mut missing, -1));
            for tax in missing.into_iter().filter(|tax| (tax.amount, tax.base) != (0, 0)) {
                let has_tax = |line: &&mut FolioLine| {
                    is_wanted(&line.item) && line.taxes.iter().any(|own| own.is_same_tax(&tax))
                };
                if let Some(line) = folio.lines[first_new..].iter_mut().rfind(has_tax) {
                    add(line, tax);
                } else if !tax.included && tax.amount != 0 {
                    let item = FolioItem::Tax { name: tax.name.clone(), at_hotel };
                    let mut line = self.empty(quote, quote.stay.check_out(), item);
                    add(&mut line, tax);
                    folio.lines.push(line);
                }
            }
        }
    }

    /// A line for each night that is not fixed, followed by one for each of its tourist taxes. They share the taxes that the fixed nights
    /// do not have on the folio.
    fn lines_of(self, quote: &Quote, folio: &Folio, fixed: &[Date]) -> Vec<FolioLine> {
        let item = FolioItem::RoomNight { room_name: quote.room_name.clone(), rooms: quote.rooms };
        let room = |(night, amount)| FolioLine { amount, ..self.empty(quote, night, item.clone()) };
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
            let has_own_line = at_hotel || (tax.is_tourist_tax && !tax.included);
            for ((night, _), (amount, base)) in nights.into_iter().zip(parts) {
                // The room of a night comes before its taxes.
                let is_its =
                    |line: &FolioLine| line.date == night && (!has_own_line || line.item == own_item);
                let index = lines.iter().position(is_its).unwrap_or_else(|| {
                    lines.push(self.empty(quote, night, own_item.clone()));
                    lines.len() - 1
                });
                add(&mut lines[index], TaxAmount { amount, base, ..tax.clone() });
            }
        }
    }

    fn empty(self, quote: &Quote, date: Date, item: FolioItem) -> FolioLine {
        FolioLine {
            posted_at: self.now,
            date,
            item,
            amount: 0,
            taxes: Vec::new(),
            reverses: None,
            part_number: quote.part_number,
            by: None,
            reference: None,
        }
    }
}

/// Whether a line can stand for the wanted one, whose taxes may be rounded differently.
fn is_same(line: &FolioLine, wanted: &FolioLine, currency: Currency) -> bool {
    let is_close = |(one, other): (&TaxAmount, &TaxAmount)| {
        one.is_same_tax(other) && (one.amount - other.amount).abs() <= currency.rounding_increment()
    };
    (line.date, &line.item, price(line), line.taxes.len())
        == (wanted.date, &wanted.item, price(wanted), wanted.taxes.len())
        && line.taxes.iter().zip(&wanted.taxes).all(is_close)
}

fn add(line: &mut FolioLine, tax: TaxAmount) {
    line.amount += if tax.included { 0 } else { tax.amount };
    tax.add_to(&mut line.taxes, 1);
}

/// The amount of a line as prices are quoted: without the taxes that are added.
pub(crate) fn price(line: &FolioLine) -> i64 {
    line.amount - line.taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount).sum::<i64>()
}
