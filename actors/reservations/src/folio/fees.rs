//! Fees for nights that are given up.

use std::collections::BTreeMap;

use contracts::reservations::{
    FeeKind, Folio, FolioItem, FolioLine, Payer, Reduction, Reservation, tourist_taxes_with_vat,
};

use super::discounts::reducing;
use super::remainders::Remainders;
use super::{Posting, shares};

impl Posting {
    /// Charges a fee for the nights that were reversed after the first `since` lines, to their stays and payers. It keeps its share of their taxes,
    /// so that credit notes reverse those of the refund only.
    pub(super) fn fee(self, reservation: &mut Reservation, kind: FeeKind, amount: i64, since: usize) {
        let is_given_up = |line: &&FolioLine| line.reverses.is_some() && line.item.is_room_night();
        let given_up: Folio = reservation.folio.lines[since..].iter().filter(is_given_up).cloned().collect();
        let mut taxes = given_up.taxes(|_| true);
        let mut whole = -given_up.sum(|_| true);
        for tax in tourist_taxes_with_vat(&taxes, reservation.currency) {
            whole += tax.amount;
            tax.add_to(&mut taxes, -1);
        }
        taxes.retain(|tax| !tax.is_tourist_tax());
        let mut kept = Vec::new();
        for tax in taxes.into_iter().filter(|tax| self.vat_on_fees || tax.kind != domain::TaxKind::Vat) {
            // Rounded like the credit note for the rest.
            tax.share(amount - whole, whole).add_to(&mut kept, -1);
            tax.add_to(&mut kept, -1);
        }
        let fee = self.line(FolioItem::Fee { kind }, amount, kept);
        let lines = shares::in_proportion(&fee, &self.fee_shares(reservation, since), reservation.currency);
        for line in lines.into_iter().filter(|line| line.amount != 0) {
            let savings = savings_of_split_nights(&reservation.folio, since, line.stay);
            if savings.is_empty() {
                let night = given_up.lines.iter().rfind(|night| night.stay == line.stay);
                let payer =
                    night.map_or_else(|| reservation.folio.routing.payer_of(&line, &[]), |night| night.payer);
                reservation.folio.lines.push(FolioLine { payer, ..line });
            } else {
                let weights: Vec<_> = savings.values().map(|saved| (line.stay, *saved)).collect();
                let parts = shares::in_proportion(&line, &weights, reservation.currency);
                let parts = parts.into_iter().zip(savings.into_keys()).filter(|(part, _)| part.amount != 0);
                reservation.folio.lines.extend(parts.map(|(part, payer)| FolioLine { payer, ..part }));
            }
        }
    }

    /// The stays that have become cheaper after the first `since` lines, weighted by the fees of their policies, or else by their savings.
    /// The discounts must have followed their nights.
    fn fee_shares(self, reservation: &Reservation, since: usize) -> Vec<(Option<u16>, i64)> {
        let mut saved = BTreeMap::<_, i64>::new();
        for line in &reservation.folio.lines[since..] {
            if line.item.is_room_night() {
                *saved.entry(line.stay).or_default() -= line.amount;
            }
            for share in reservation.folio.night_shares(line) {
                *saved.entry(share.stay).or_default() -= share.amount;
            }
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
        let is_own = |line: &FolioLine| line.item.is_fee() && line.payer == payer;
        let mut remainders = Remainders::new(reservation);
        let mut by_stay: BTreeMap<Option<u16>, (FolioItem, Vec<Reduction>)> = BTreeMap::new();
        for reduction in remainders.spread(amount, &|_, line| is_own(line).then_some(0)).into_iter().rev() {
            let Some(fee) = reservation.folio.line(reduction.line) else { continue };
            by_stay.entry(fee.stay).or_insert_with(|| (fee.item.clone(), Vec::new())).1.push(reduction);
        }
        for (stay, (item, reduces)) in by_stay {
            let line = FolioLine { stay, payer, ..self.line(item, 0, Vec::new()) };
            let line = reducing(&reservation.folio, line, reduces);
            reservation.folio.lines.push(line);
        }
    }
}

/// The amount that each payer saves on a stay's nights by the lines after the first `since`; empty unless one of these nights was split.
fn savings_of_split_nights(folio: &Folio, since: usize, stay: Option<u16>) -> BTreeMap<Payer, i64> {
    let new = &folio.lines[since..];
    let mut saved = BTreeMap::<Payer, i64>::new();
    if new.iter().any(|line| line.stay == stay && folio.splits_night(line)) {
        for (part, _) in new.iter().flat_map(|line| folio.parts_of(line)) {
            if part.stay == stay && part.item.is_room_night() {
                *saved.entry(part.payer).or_default() -= part.amount;
            }
        }
    }
    saved.retain(|_, amount| *amount > 0);
    saved
}
