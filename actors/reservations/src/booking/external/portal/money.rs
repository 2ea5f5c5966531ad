//! The portal's fee, and the money that it has collected. A message never orders a payment or a refund.

use contracts::channels::ChannelPayment;
use contracts::reservations::{ExternalCharge, FeeKind, FolioItem, PortalRecord, Reservation, Status};

use crate::booking::external::keep_fee;
use crate::folio::Posting;

/// Posts the amount that the portal has collected. An import's payment stays in the opening balance, and counts towards it.
pub(super) fn post_collected(posting: Posting, reservation: &mut Reservation, record: &PortalRecord) {
    let (folio, item) = (&mut reservation.folio, FolioItem::PaidElsewhere);
    let imported_lines = record.imported_lines.unwrap_or(0);
    let of_import = folio.lines.iter().take(imported_lines as usize).filter(|line| line.item == item);
    let imported = -of_import.map(|line| line.amount).sum::<i64>();
    let collected = match record.payment {
        ChannelPayment::AtChannel => {
            record.stays.iter().flat_map(|stay| &stay.gross).chain(&record.cancellation_fee).sum()
        }
        ChannelPayment::AtHotel | ChannelPayment::VirtualCard => imported,
    };
    if folio.paid_elsewhere() != collected {
        posting.reverse(folio, |number, line| number > imported_lines && line.item == item);
        let date = posting.today.min(reservation.dates().check_out());
        let line = ExternalCharge { date, item, amount: imported - collected, taxes: Vec::new() };
        posting.charge(&mut reservation.folio, line, None);
    }
}

/// Takes back the fee of the portal's cancellation. A reservation that is cancelled gets that of the record instead, as far as the desk
/// has not charged it.
pub(super) fn replace_fee(posting: Posting, reservation: &mut Reservation, record: &mut PortalRecord) {
    let standing = reservation.folio.standing();
    let fees =
        standing.filter(|(number, line)| record.fee_lines.contains(&line.moved_from.unwrap_or(*number)));
    for number in fees.map(|(number, _)| number).collect::<Vec<_>>() {
        posting.reverse_posted(reservation, number);
    }
    let since = reservation.folio.lines.len();
    if let Some(fee) = record.cancellation_fee.filter(|_| reservation.status() == Status::Cancelled) {
        let charged = reservation.folio.sum(|item| *item == FolioItem::Fee(FeeKind::Cancellation));
        keep_fee(posting, reservation, FeeKind::Cancellation, fee - charged);
    }
    record.fee_lines = fees_after(reservation, since);
}

/// The numbers of the fees after the first `since` lines.
pub(super) fn fees_after(reservation: &Reservation, since: usize) -> Vec<u32> {
    let new = reservation.folio.standing().filter(|(number, _)| *number as usize > since);
    new.filter(|(_, line)| matches!(line.item, FolioItem::Fee(_)) && line.amount > 0)
        .map(|(number, _)| number)
        .collect()
}
