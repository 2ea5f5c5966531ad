//! Splits a charge into two lines. The second always gets the rest of each amount, so the folio's taxes and discounts stay the same.
//!
//! For example, a dinner of 100 with 15.97 of VAT and a discount of 10 is split at 30. The parts have 4.79 and 11.18 of VAT, and 3 and 7
//! of the discount.

use contracts::reservations::{FolioItem, FolioLine, Payer, Reduction, Reservation};
use domain::Currency;
use domain::pricing::allocate;

use super::remainders::add_taxes;
use super::{Posting, shares};

/// The amount of a part that discounts have left, and the amount and the base of each of its taxes.
struct Rest {
    number: u32,
    amount: i64,
    taxes: Vec<(i64, i64)>,
}

impl Posting {
    /// Replaces a standing charge by a line of `amount` for `payer`, and one with the rest for its own payer. It refunds nothing.
    pub fn split_line(self, reservation: &mut Reservation, number: u32, amount: i64, payer: Payer) {
        let before = reservation.totals_by_payer();
        let (folio, currency) = (&mut reservation.folio, reservation.currency);
        let Some(line) = folio.line(number).cloned() else { return };
        let split_from = Some(line.original(number));
        folio.lines.push(FolioLine { split_from, ..self.reversal(number, &line) });
        // The parts keep the author and the reference, so that a till can still reverse them.
        let whole = FolioLine { posted_at: self.now, moved_from: None, split_from, ..line };
        let weights = [(whole.stay, amount), (whole.stay, whole.amount - amount)];
        let wanted = [(payer, amount), (whole.payer, whole.amount - amount)];
        let mut rests = Vec::new();
        for (part, (payer, amount)) in
            shares::in_proportion(&whole, &weights, currency).into_iter().zip(wanted)
        {
            let taxes = part.taxes.iter().map(|tax| (tax.amount, tax.base)).collect();
            folio.lines.push(FolioLine { item: item_of_part(&whole, amount), payer, amount, ..part });
            rests.push(Rest { number: folio.lines.len() as u32, amount, taxes });
        }
        let [first, second] = rests.as_mut_slice() else { return };
        let mut replaced = Vec::new();
        for (own, discount) in folio.standing() {
            let Some(share) = discount.reduces.iter().find(|share| share.line == number) else { continue };
            let others = discount.reduces.iter().filter(|share| share.line != number).cloned();
            let parts = divide(share, first, second, currency).into_iter().filter(|part| part.amount < 0);
            replaced.extend(self.with_shares(folio, own, others.chain(parts).collect()));
        }
        folio.lines.extend(replaced);
        self.withhold_overpayment(reservation, &before);
    }
}

/// A part has its share of the quantity if that is a whole number, and otherwise counts as one.
fn item_of_part(whole: &FolioLine, amount: i64) -> FolioItem {
    let mut item = whole.item.clone();
    if let FolioItem::Incidental { quantity, .. } = &mut item {
        let exact = i64::from(*quantity).saturating_mul(amount);
        *quantity =
            u32::try_from(exact / whole.amount).ok().filter(|_| exact % whole.amount == 0).unwrap_or(1);
    }
    item
}

/// Divides a discount's share in proportion to the rests, and takes it off them. A part that is used up keeps no tax.
fn divide(share: &Reduction, first: &mut Rest, second: &mut Rest, currency: Currency) -> [Reduction; 2] {
    let whole = -share.amount;
    let of_first = allocate(whole, &[first.amount, second.amount], currency.rounding_increment())[0];
    let of_first = of_first.max(whole - second.amount).min(first.amount);
    let of_second = whole - of_first;
    let part = |sum: i64, first_rest: i64, second_rest: i64| {
        if of_first == first.amount {
            -first_rest
        } else if of_second == second.amount {
            sum + second_rest
        } else {
            allocate(sum, &[of_first, of_second], 1)[0]
        }
    };
    let mut taxes = (Vec::new(), Vec::new());
    for ((sum, one), other) in share.taxes.iter().zip(&first.taxes).zip(&second.taxes) {
        let own = (part(sum.0, one.0, other.0), part(sum.1, one.1, other.1));
        taxes.0.push(own);
        taxes.1.push((sum.0 - own.0, sum.1 - own.1));
    }
    [first.reduce(of_first, taxes.0), second.reduce(of_second, taxes.1)]
}

impl Rest {
    fn reduce(&mut self, amount: i64, taxes: Vec<(i64, i64)>) -> Reduction {
        self.amount -= amount;
        add_taxes(&mut self.taxes, &taxes);
        Reduction { line: self.number, amount: -amount, taxes, persons: 0 }
    }
}
