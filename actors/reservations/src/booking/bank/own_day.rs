//! A payment or a refund that returns after a loss of data is booked on its own business day, unless that day is closed.

use contracts::payments::CapturedPayment;
use contracts::reservations::{FolioItem, FolioLine, Reservation};
use protocol::Timestamp;

use crate::Turn;
use crate::books::Books;
use crate::folio::Posting;
use crate::frame::clock;

/// Dates the lines of `payment` that were just posted, which follow the first `known`.
///
/// Refunds arrive as one sum. The lost ones are the latest, so a line of 50 for refunds of 10, 20 and 30 becomes two lines, with the
/// days of the last two.
pub(super) fn move_lines(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    known: usize,
    payment: &CapturedPayment,
) {
    if reservation.folio.lines.len() == known {
        return;
    }
    let first_open = Books::current(turn, reservation.hotel).open_day;
    let now = clock::now(turn, reservation.hotel);
    let ahead_millis = now.millis() - turn.now().millis();
    let today = Posting::at(turn, reservation, now).today;
    let day = |at: Timestamp| {
        let own = Posting::at(turn, reservation, clock::plus_millis(at.min(turn.now()), ahead_millis)).today;
        if own < first_open { today } else { own }
    };
    let paid_on = day(payment.paid_at);
    let mut refunds: Vec<_> =
        payment.refunded_at.iter().map(|(at, amount)| (day(*at), *amount, *at)).collect();
    refunds.sort_by_key(|(.., at)| std::cmp::Reverse(*at));

    let id = payment.payment;
    let mut later = Vec::new();
    for line in &mut reservation.folio.lines[known..] {
        if line.item == (FolioItem::Payment { payment: id }) && line.reverses.is_none() {
            line.date = line.date.min(paid_on);
        } else if line.item == (FolioItem::Refund { payment: id, is_move: false }) && line.amount > 0 {
            let mut left = line.amount;
            for &(date, amount, _) in &refunds {
                if left > 0 && date != line.date {
                    later.push(FolioLine { amount: line.amount - left, ..line.clone() });
                    line.amount = left;
                    line.date = date;
                }
                left = left.saturating_sub(amount.max(0));
            }
        }
    }
    reservation.folio.lines.extend(later.into_iter().filter(|line| line.amount > 0));
}
