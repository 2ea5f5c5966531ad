//! Posts discounts, the goodwill in a refund, and waivers of tourist tax. Each names the charges that it reduces.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{
    DiscountKind, Folio, FolioItem, FolioLine, NAMED_LINES_MAX, Payer, Reduction, Reservation,
};
use domain::TaxAmount;

use super::Posting;
use super::payment::reduce_paid_at_hotel;
use super::remainders::{NAMED, Rank, Remainders};

/// The [`Rank`] of a charge for a discount that names none. The payer's own charges come first, nights with their percentage tourist
/// taxes before all others, and those that are due at the hotel last.
pub(crate) fn rank(line: &FolioLine, payer: Payer) -> u8 {
    let of_item = match line.item {
        FolioItem::RoomNight { .. } => 0,
        FolioItem::Tax { .. } if line.follows_night_price() => 0,
        FolioItem::Tax { at_hotel: false, .. } => 2,
        FolioItem::Incidental { .. } => 3,
        FolioItem::Tax { at_hotel: true, .. } => 4,
        _ => 1,
    };
    match line.payer {
        own if own == payer => of_item,
        Payer::Booker | Payer::Guest(_) => 10 + of_item,
        Payer::Company(_) => 20 + of_item,
    }
}

/// The sum that discounts have left of the charges with a rank.
pub(crate) fn left(reservation: &Reservation, rank: Rank<'_>) -> i64 {
    Remainders::of(reservation).left(rank)
}

/// The sum of some reductions, as a positive amount.
pub(super) fn sum<'a>(reductions: impl IntoIterator<Item = &'a Reduction>) -> i64 {
    reductions.into_iter().map(|reduction| -reduction.amount).sum()
}

/// `line` with these reductions, and with their amounts and taxes. The `unlinked` amount has found no charge.
pub(super) fn reducing(
    folio: &Folio,
    line: FolioLine,
    mut reduces: Vec<Reduction>,
    unlinked: i64,
) -> FolioLine {
    reduces.sort_by_key(|reduction| reduction.line);
    reduces.dedup_by(|next, kept| {
        if next.line != kept.line {
            return false;
        }
        (kept.amount, kept.persons) = (kept.amount + next.amount, kept.persons + next.persons);
        for (own, (amount, base)) in kept.taxes.iter_mut().zip(&next.taxes) {
            *own = (own.0 + amount, own.1 + base);
        }
        true
    });
    let mut taxes = Vec::new();
    for reduction in &reduces {
        let of_line = folio.line(reduction.line).into_iter().flat_map(|reduced| &reduced.taxes);
        for (tax, &(amount, base)) in of_line.zip(&reduction.taxes) {
            TaxAmount { amount, base, ..tax.clone() }.add_to(&mut taxes, 1);
        }
    }
    taxes.retain(|tax| (tax.amount, tax.base) != (0, 0));
    FolioLine { amount: -sum(&reduces) - unlinked, taxes, reduces, ..line }
}

impl Posting {
    /// Takes `amount` off the charges with a rank. A named discount is for their stay, if they have only one.
    pub fn discount(
        self,
        reservation: &mut Reservation,
        amount: i64,
        payer: Payer,
        discount: DiscountKind,
        rank: Rank<'_>,
    ) {
        if amount <= 0 {
            return;
        }
        let reduces = Remainders::of(reservation).spread(amount, rank);
        let folio = &mut reservation.folio;
        let unlinked = amount - sum(&reduces);
        let stays: BTreeSet<_> =
            reduces.iter().map(|one| folio.line(one.line).and_then(|line| line.stay)).collect();
        let stay =
            stays.first().copied().flatten().filter(|_| stays.len() == 1 && discount == DiscountKind::Named);
        let line = FolioLine { stay, payer, discount, ..self.line(FolioItem::Discount, 0, Vec::new()) };
        let line = reducing(folio, line, reduces, unlinked);
        folio.lines.push(line);
    }

    /// Posts the part of some refunds that was not owed. `named` has their amounts and lines, the oldest first; the latest have caused it.
    /// Their lines may have changed since they were checked: the amount that does not fit is spread.
    pub(super) fn goodwill(
        self,
        reservation: &mut Reservation,
        amount: i64,
        payer: Payer,
        named: &[(i64, Vec<u32>)],
    ) {
        let since = reservation.folio.lines.len();
        let mut earlier = amount;
        let mut spread = amount;
        for (refunded, lines) in named.iter().rev() {
            let part = earlier.min(*refunded).max(0);
            earlier -= part;
            if part == 0 || lines.is_empty() {
                continue;
            }
            let numbers: BTreeSet<u32> = lines
                .iter()
                .take(NAMED_LINES_MAX)
                .map(|number| reservation.folio.latest_copy(*number))
                .collect();
            let is_named = |number: u32, line: &FolioLine| {
                (numbers.contains(&number) && line.payer.company().is_none()).then_some(NAMED)
            };
            let part = part.min(left(reservation, &is_named));
            self.discount(reservation, part, payer, DiscountKind::Named, &is_named);
            spread -= part;
        }
        self.discount(reservation, spread, payer, DiscountKind::Spread, &|_, line| Some(rank(line, payer)));
        let folio = &reservation.folio;
        let at_hotel =
            folio.lines[since..].iter().map(|line| -folio.amount_for(line, FolioItem::is_due_at_hotel)).sum();
        reduce_paid_at_hotel(reservation, payer, at_hotel);
    }

    /// Exempts so many guests of a stay from the tourist taxes of its nights. Those who are exempt already count.
    pub fn waive_tax(self, reservation: &mut Reservation, stay: u16, persons: u32, reason: &str) {
        let Remainders { by_number, currency } = Remainders::of(reservation);
        let mut by_payer: BTreeMap<Payer, Vec<Reduction>> = BTreeMap::new();
        for mut rest in by_number.into_values().filter(|rest| rest.line.stay == Some(stay)) {
            if let Some(reduction) = rest.waive(i64::from(persons) - rest.exempt, currency) {
                by_payer.entry(rest.line.payer).or_default().push(reduction);
            }
        }
        for (payer, reduces) in by_payer {
            let discount = DiscountKind::Waiver { reason: reason.to_owned() };
            let line = FolioLine {
                stay: Some(stay),
                payer,
                discount,
                ..self.line(FolioItem::Discount, 0, Vec::new())
            };
            let line = reducing(&reservation.folio, line, reduces, 0);
            reservation.folio.lines.push(line);
        }
    }

    /// Gives the last line, a discount from another system, its charges, unless that changes the taxes that it states.
    pub fn link_discount(reservation: &mut Reservation) {
        let is_discount =
            |line: &&FolioLine| line.item.is_discount() && line.amount < 0 && line.reduces.is_empty();
        let Some(stated) = reservation.folio.lines.last().filter(is_discount) else { return };
        let reduces =
            Remainders::of(reservation).spread(-stated.amount, &|_, line| Some(rank(line, stated.payer)));
        let linked = reducing(&reservation.folio, stated.clone(), reduces, 0);
        let taxes =
            |line: &FolioLine| line.taxes.iter().map(|tax| (tax.rate, tax.amount)).collect::<BTreeSet<_>>();
        if linked.amount == stated.amount && (stated.taxes.is_empty() || taxes(stated) == taxes(&linked)) {
            reservation.folio.lines.pop();
            reservation.folio.lines.push(linked);
        }
    }
}
