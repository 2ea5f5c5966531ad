//! The prices that fees are calculated from: those of the nights, less the discounts on them.
//!
//! A discount lapses with its nights, and does not pass to their fee. For example, a guest has paid 300 and got 100 back as
//! goodwill. A fee of 100% is then 200, and moves no money. Waivers do not count, because no fee contains a tourist tax.

use domain::TaxAmount;

use super::{BookedPart, Folio, FolioItem, FolioLine, Quote, Reduction, Reservation};

impl Folio {
    /// A discount's share of each room night, as a line with the date and the stay of that night. Other lines have none.
    pub fn night_shares(&self, line: &FolioLine) -> Vec<FolioLine> {
        let of_night = |share: &Reduction| {
            let night = self.line(share.line).filter(|night| night.item.is_room_night())?;
            let taxes = night.taxes.iter().zip(&share.taxes);
            let taxes =
                taxes.map(|(tax, &(amount, base))| TaxAmount { amount, base, ..tax.clone() }).collect();
            Some(FolioLine { amount: share.amount, taxes, ..night.clone() })
        };
        line.reduces.iter().filter(|_| line.item == FolioItem::Discount).filter_map(of_night).collect()
    }

    /// [`Self::nights_of`], followed by the [shares](Self::night_shares) of their discounts.
    #[must_use]
    pub fn discounted_nights_of(&self, stays: &[u16]) -> Self {
        let mut nights = self.nights_of(stays);
        nights.lines.extend(self.standing_night_shares().filter(|share| share.is_for(stays)));
        nights
    }

    fn standing_night_shares(&self) -> impl Iterator<Item = FolioLine> {
        self.standing().flat_map(|(_, line)| self.night_shares(line))
    }
}

impl Reservation {
    /// The quote whose fees apply: [`Self::standing_quote`], [discounted](Self::discounted).
    pub fn fee_quote(&self) -> Quote {
        self.discounted(self.standing_quote())
    }

    /// [`Self::fee_quote`] of one part.
    pub fn fee_quote_of(&self, part: &BookedPart) -> Quote {
        self.discounted(self.quote_of(part))
    }

    /// Takes the folio's discounts off the nightly prices, taxes and totals of a quote for some parts of this reservation.
    pub fn discounted(&self, mut quote: Quote) -> Quote {
        for share in self.folio.standing_night_shares() {
            let Some(stay) = share.stay.and_then(|number| self.stay(number)) else { continue };
            if let Some(part) = quote.combined.iter_mut().find(|part| part.part_number == stay.part_number) {
                part.deduct(&share);
            }
            if quote.parts().iter().any(|part| part.part_number == stay.part_number) {
                quote.deduct(&share);
            }
        }
        quote
    }
}

impl Quote {
    /// Adds a discount's negative share of a night, if this quote has that night.
    fn deduct(&mut self, share: &FolioLine) {
        let Some((_, price)) =
            self.stay.nights().zip(&mut self.nightly).find(|(date, _)| *date == share.date)
        else {
            return;
        };
        let added: i64 = share.taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount).sum();
        *price += share.amount - added;
        self.total += share.amount;
        for tax in &share.taxes {
            tax.clone().add_to(&mut self.taxes, 1);
        }
    }
}
