//! The lines of write-offs.

use contracts::reservations::{FolioItem, FolioLine, Payer, Reservation, WriteOffKind};

use super::Posting;

/// Whether a write-off has to shrink, because its payer's balance is negative.
pub(crate) fn make_credit(reservation: &Reservation) -> bool {
    next_to_shrink(reservation).is_some()
}

/// The number of the latest written-off debt of a payer who has credit, and that credit.
fn next_to_shrink(reservation: &Reservation) -> Option<(u32, i64)> {
    let folio = &reservation.folio;
    if !folio.lines.iter().any(|line| line.item.is_write_off()) {
        return None;
    }
    // A refund that is on its way will raise the balance.
    let credit = |payer| {
        let totals = reservation.totals_of(payer);
        totals.paid - totals.charges - folio.sum_of(payer, FolioItem::is_write_off)
    };
    let debts = folio.standing().filter(|(_, line)| line.item.is_write_off() && line.amount < 0);
    debts.map(|(number, line)| (number, credit(line.payer))).filter(|(_, credit)| *credit > 0).last()
}

impl Posting {
    /// Changes a payer's balance by `amount`: negative for a debt.
    pub fn write_off(self, reservation: &mut Reservation, kind: WriteOffKind, amount: i64, payer: Payer) {
        self.append_money(&mut reservation.folio, FolioItem::WriteOff { kind }, amount, payer);
    }

    /// Takes write-offs back, the latest first, as far as money has arrived after all or charges have lapsed.
    pub fn shrink_write_offs(self, reservation: &mut Reservation) {
        while let Some((number, credit)) = next_to_shrink(reservation) {
            let folio = &mut reservation.folio;
            let Some(old) = folio.line(number).cloned() else { return };
            let replaces = old.replaces.or(Some(number));
            folio.lines.push(FolioLine { replaces, ..self.reversal(number, &old) });
            let amount = old.amount + credit;
            folio.lines.extend((amount < 0).then_some(FolioLine {
                posted_at: self.now,
                amount,
                replaces,
                ..old
            }));
        }
    }
}
