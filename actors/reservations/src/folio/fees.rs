//! Fees for nights that are given up, and discounts.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{FeeKind, Folio, FolioItem, FolioLine, Payer, Reservation};
use domain::pricing::allocate;

use super::{Posting, shares};

impl Posting {
    /// Charges a fee for the nights that were reversed after the first `since` lines, to their stays and payers. It keeps its share of their taxes,
    /// so that credit notes reverse those of the refund only.
    pub(super) fn fee(self, reservation: &mut Reservation, kind: FeeKind, amount: i64, since: usize) {
        let is_given_up =
            |line: &&FolioLine| line.reverses.is_some() && matches!(line.item, FolioItem::RoomNight { .. });
        let given_up: Folio = reservation.folio.lines[since..].iter().filter(is_given_up).cloned().collect();
        let (tourist, taxes): (Vec<_>, Vec<_>) =
            given_up.taxes(|_| true).into_iter().partition(|tax| tax.is_tourist_tax);
        let whole = tourist.iter().map(|tax| tax.amount).sum::<i64>() - given_up.sum(|_| true);
        let mut kept = Vec::new();
        for tax in taxes {
            // Rounded like the credit note for the rest.
            tax.share(amount - whole, whole).add_to(&mut kept, -1);
            tax.add_to(&mut kept, -1);
        }
        let fee = self.line(FolioItem::Fee(kind), amount, kept);
        let lines = shares::in_proportion(&fee, &self.fee_shares(reservation, since), reservation.currency);
        for line in lines.into_iter().filter(|line| line.amount != 0) {
            let night = given_up.lines.iter().rfind(|night| night.stay == line.stay);
            let payer =
                night.map_or_else(|| reservation.folio.routing.payer_of(&line, &[]), |night| night.payer);
            reservation.folio.lines.push(FolioLine { payer, ..line });
        }
    }

    /// The stays that have become cheaper after the first `since` lines, weighted by the fees of their policies, or else by their savings.
    fn fee_shares(self, reservation: &Reservation, since: usize) -> Vec<(Option<u16>, i64)> {
        let mut saved = BTreeMap::<_, i64>::new();
        for line in reservation.folio.lines[since..]
            .iter()
            .filter(|line| matches!(line.item, FolioItem::RoomNight { .. }))
        {
            *saved.entry(line.stay).or_default() -= line.amount;
        }
        saved.retain(|_, amount| *amount > 0);
        let of_policy = |(stay, amount): (&Option<u16>, &i64)| {
            let part = reservation.part(reservation.stay((*stay)?)?.part_number)?;
            Some((*stay, reservation.quote_of(part).fee_for(*amount, self.now)))
        };
        match saved.iter().map(of_policy).collect::<Option<Vec<_>>>() {
            Some(fees) if fees.iter().any(|(_, fee)| *fee > 0) => fees,
            _ if saved.is_empty() => vec![(None, 1)],
            _ => saved.into_iter().collect(),
        }
    }

    /// Takes `amount` off the fees of a payer, in proportion, with its share of their taxes.
    pub fn waive(self, reservation: &mut Reservation, payer: Payer, amount: i64) {
        let mut fees: BTreeMap<Option<u16>, Folio> = BTreeMap::new();
        let is_fee = |line: &&FolioLine| matches!(line.item, FolioItem::Fee(_)) && line.payer == payer;
        for line in reservation.folio.lines.iter().filter(is_fee) {
            fees.entry(line.stay).or_default().lines.push(line.clone());
        }
        let sums: Vec<_> = fees.values().map(|own| own.balance().max(0)).collect();
        let waived = allocate(amount, &sums, reservation.currency.rounding_increment());
        for ((stay, own), amount) in fees.into_iter().zip(waived).filter(|(_, amount)| *amount != 0) {
            let taxes = own.taxes(|_| true).iter().map(|tax| tax.share(-amount, own.balance())).collect();
            let item = own.lines[own.lines.len() - 1].item.clone();
            reservation.folio.lines.push(FolioLine { stay, payer, ..self.line(item, -amount, taxes) });
        }
    }

    /// Grants a discount. It lowers the taxes of the nights, extras and fees in proportion.
    pub fn discount(self, folio: &mut Folio, amount: i64, payer: Payer) {
        self.discount_line(folio, amount, payer, |item| {
            matches!(item, FolioItem::RoomNight { .. } | FolioItem::Extra { .. } | FolioItem::Fee(_))
        });
    }

    /// Grants a discount on the `named` lines, with its share of their taxes. It is for their stay, if they have only one.
    pub fn discount_on(self, folio: &mut Folio, amount: i64, payer: Payer, named: &Folio) {
        let whole = named.sum(|_| true);
        let taxes = named.taxes(|_| true).iter().map(|tax| tax.share(-amount, whole)).collect();
        let stay = named.lines.first().and_then(|line| line.stay);
        let stay = stay.filter(|_| named.lines.iter().all(|line| line.stay == stay));
        folio.lines.push(FolioLine { stay, payer, ..self.line(FolioItem::Discount, -amount, taxes) });
    }

    /// Sets the discounts off against the amount that a cheaper stay has `saved`. Tourist taxes are no part of that amount, but a
    /// discount may have refunded them too: it never exceeds the charges.
    pub(super) fn use_up_discount(self, folio: &mut Folio, saved: i64) {
        let excess = -folio.sum(|item| item.is_charge() && !item.is_due_at_hotel());
        let mut left = saved.max(excess).min(folio.discount()).max(0);
        let discounts = folio.lines.iter().filter(|line| line.item.is_discount());
        for payer in discounts.map(|line| line.payer).collect::<BTreeSet<_>>() {
            let amount = left.min(-folio.sum_of(payer, FolioItem::is_discount)).max(0);
            self.discount_line(folio, -amount, payer, FolioItem::is_discount);
            left -= amount;
        }
    }

    /// A line that takes `amount` off the lines of which it is a part, with its share of their taxes.
    fn discount_line(self, folio: &mut Folio, amount: i64, payer: Payer, is_base: fn(&FolioItem) -> bool) {
        let whole = folio.sum(is_base).abs();
        let taxes =
            folio.taxes(is_base).iter().map(|tax| tax.share(-amount.abs().min(whole), whole)).collect();
        let line = FolioLine { payer, ..self.line(FolioItem::Discount, -amount, taxes) };
        folio.lines.extend((amount != 0).then_some(line));
    }
}
