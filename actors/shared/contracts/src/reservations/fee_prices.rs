//! The prices that fees are calculated from: those of the nights, less the discounts on them.
//!
//! A discount lapses with its nights, and does not pass to their fee. For example, a guest has paid 300 and got 100 back as
//! goodwill. A fee of 100% is then 200, and moves no money. Waivers do not count, because no fee contains a tourist tax.

use domain::{Date, TaxAmount};
use protocol::Timestamp;

use super::{BookedPart, Folio, FolioItem, FolioLine, Quote, Reduction, Reservation, tourist_taxes_with_vat};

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

    /// The rate's fee for an early departure, and the part of it that is charged unless staff sets a fee, in minor units. It is the
    /// cancellation fee at `now` on these stays' discounted nights from `departure` onwards, without included tourist taxes.
    ///
    /// Unless the reservation owes fees in full, that part is capped at the amount paid beyond the nights stayed. For example, a guest has
    /// paid 250 towards four non-refundable nights at 100, and leaves after two. The rate's fee is 200, but only 50 is charged.
    pub fn early_departure_fees(&self, stays: &[u16], departure: Date, now: Timestamp) -> (i64, i64) {
        let fee_of = |part: &BookedPart| {
            let own: Vec<_> =
                self.stays_of(part).map(|stay| stay.number).filter(|stay| stays.contains(stay)).collect();
            let nights = self.folio.discounted_nights_of(&own);
            let taxes =
                nights.taxes_on(|date| date >= departure, |item| matches!(item, FolioItem::RoomNight { .. }));
            let lapsing: i64 =
                tourist_taxes_with_vat(&taxes, self.currency).iter().map(|tax| tax.amount).sum();
            self.fee_quote_of(part).fee_for(nights.nights_from(departure) - lapsing, now)
        };
        let fee: i64 = self.parts.iter().map(fee_of).sum();
        let given_up = self.folio.discounted_nights_of(stays).nights_from(departure);
        let paid = self.policy_fee_max().min((given_up - self.totals().due_for_stay).max(0));
        (fee, if self.owes_fees_in_full() { fee } else { fee.min(paid) })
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
