//! The lines of write-offs.

use contracts::reservations::{FolioItem, FolioLine, Payer, Reservation, WriteOffKind};

use super::Posting;

/// Whether a write-off has to shrink, because its payer's balance is negative.
pub(crate) fn must_shrink(reservation: &Reservation) -> bool {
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

    /// Called after a discount is reversed. If it had made a write-off shrink, that part is written off again: nobody has asked for it.
    pub fn restore_write_offs(self, reservation: &mut Reservation, discount: u32) {
        let folio = &reservation.folio;
        let Some(line) = folio.line(discount).filter(|line| line.item.is_discount()) else { return };
        let later = &folio.lines[line.replaces.unwrap_or(discount) as usize..];
        if later
            .iter()
            .any(|line| line.item.is_write_off() && line.reverses.is_some() && line.replaces.is_none())
        {
            return;
        }
        let is_shrinking = |line: &&FolioLine| line.item.is_write_off() && line.replaces.is_some();
        let shrinking = later
            .iter()
            .skip_while(|line| line.item.is_money() && !line.item.is_write_off())
            .take_while(is_shrinking);
        let (first, amount) =
            (shrinking.clone().next().cloned(), shrinking.map(|line| line.amount).sum::<i64>());
        if let Some(FolioLine { item, payer, .. }) = first {
            let amount = amount.min(reservation.totals_of(payer).due);
            self.append_money(&mut reservation.folio, item, -amount, payer);
        }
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
