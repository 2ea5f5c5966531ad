//! Posts discounts and waivers of tourist tax. Each names the charges that it reduces.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{Folio, FolioItem, FolioLine, Payer, Reduction, Reservation};
use domain::TaxAmount;

use super::Posting;
use super::remainders::{Rank, Remainders, add_taxes, is_percentage_of_night};
use super::share_line::splits;

/// The [`Rank`] of nights, with the tourist taxes that are a percentage of their price.
pub(crate) const NIGHTS: u8 = 0;

/// The [`Rank`] of a charge for goodwill that names none: nights first, and the charges that are due at the hotel last.
pub(crate) fn rank(line: &FolioLine) -> u8 {
    match line.item {
        FolioItem::RoomNight { .. } => NIGHTS,
        _ if is_percentage_of_night(line) || line.is_day_price() => NIGHTS,
        FolioItem::Tax { at_hotel: false, .. } => 2,
        FolioItem::Incidental { .. } => 3,
        FolioItem::Tax { at_hotel: true, .. } => 4,
        _ => 1,
    }
}

/// The sum that discounts have left of the charges with a rank.
pub(crate) fn left(reservation: &Reservation, rank: Rank<'_>) -> i64 {
    Remainders::new(reservation).left(rank)
}

/// `line` with these reductions, and with their amounts and taxes.
pub(super) fn reducing(folio: &Folio, line: FolioLine, mut reduces: Vec<Reduction>) -> FolioLine {
    reduces.sort_by_key(|reduction| reduction.line);
    reduces.dedup_by(|next, kept| {
        if next.line != kept.line {
            return false;
        }
        (kept.amount, kept.persons) = (kept.amount + next.amount, kept.persons + next.persons);
        add_taxes(&mut kept.taxes, &next.taxes);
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
    FolioLine { amount: reduces.iter().map(|reduction| reduction.amount).sum(), taxes, reduces, ..line }
}

impl Posting {
    /// Takes up to `amount` off the charges with a rank, with a line for each of their payers. A line is for their stay, if they have
    /// only one.
    pub fn discount(self, reservation: &mut Reservation, amount: i64, rank: Rank<'_>) {
        let reduces = Remainders::new(reservation).spread(amount, rank);
        let folio = &mut reservation.folio;
        let mut by_payer: BTreeMap<Payer, (BTreeSet<Option<u16>>, Vec<Reduction>)> = BTreeMap::new();
        for reduction in reduces {
            let Some(reduced) = folio.line(reduction.line) else { continue };
            let (stays, own) = by_payer.entry(reduced.payer).or_default();
            stays.insert(reduced.stay);
            own.push(reduction);
        }
        for (payer, (stays, reduces)) in by_payer {
            let stay = stays.first().copied().flatten().filter(|_| stays.len() == 1);
            let line = FolioLine { stay, payer, ..self.line(FolioItem::Discount, 0, Vec::new()) };
            let line = reducing(folio, line, reduces);
            folio.lines.push(line);
        }
    }

    /// Exempts so many guests of a stay from the tourist taxes of its nights. Those who are exempt already count.
    pub fn waive_tax(self, reservation: &mut Reservation, stay: u16, persons: u32) {
        let Remainders { by_number, currency } = Remainders::new(reservation);
        let mut by_payer: BTreeMap<Payer, Vec<Reduction>> = BTreeMap::new();
        let given = splits(&reservation.folio);
        let mut replaced = Vec::new();
        for (number, mut rest) in by_number.into_iter().filter(|(_, rest)| rest.line.stay == Some(stay)) {
            // The tax that a night includes is waived in full, and other payers then share what is left.
            let own: Vec<_> = given.iter().filter(|(_, share)| share.line == number).collect();
            for (_, share) in &own {
                rest.apply(share.reversed(), false);
            }
            if let Some(reduction) = rest.waive(i64::from(persons) - rest.exempt, currency) {
                by_payer.entry(rest.line.payer).or_default().push(reduction);
                for (split, share) in own {
                    let shares = rest.cut(-share.amount, false).into_iter().collect();
                    replaced.extend(self.with_shares(&reservation.folio, *split, shares));
                }
            }
        }
        for (payer, reduces) in by_payer {
            let line =
                FolioLine { stay: Some(stay), payer, ..self.line(FolioItem::TaxWaiver, 0, Vec::new()) };
            let line = reducing(&reservation.folio, line, reduces);
            reservation.folio.lines.push(line);
        }
        reservation.folio.lines.extend(replaced);
    }
}
