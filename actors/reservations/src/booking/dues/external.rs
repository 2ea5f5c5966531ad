//! Staff corrects the amounts of a booking from a portal or a former system.

use contracts::channels::ChannelPayment;
use contracts::events::SecurityKind;
use contracts::reservations::{
    CashRefusal, ExternalAmount, InvalidField, PostedLine, Refusal, Reservation, TimelineEvent,
};
use domain::{Hotel, Money};

use crate::booking::{author, record, save};
use crate::folio::portal::transfers_max;
use crate::folio::{Posting, portal};
use crate::frame::money_log::{audit, portal_amounts};
use crate::hotel::limits::AMOUNT_MAX;
use crate::{Turn, companies};

/// Sets an amount. Nothing is refunded or collected automatically because of it.
pub(super) fn correct(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    mut reservation: Reservation,
    (kind, amount): (ExternalAmount, i64),
    posting: Posting,
) -> Result<PostedLine, Refusal> {
    let present =
        reservation.external_amount(kind).ok_or(Refusal::WrongStatus { status: reservation.status() })?;
    check_range(&reservation, kind, amount, present)?;
    if kind == ExternalAmount::PaidBackInCash && !hotel.takes_cash() {
        return Err(CashRefusal::TurnedOff.into());
    }
    if kind == ExternalAmount::PaidBackInCash {
        crate::books::cash_book::by_hand::require_cash(turn, hotel.id, amount - present)?;
    }
    // No writes above this line, no refusals below it.
    let before = reservation.clone();
    let difference = amount - present;
    let mut money = reservation.portal_money();
    let settled = money.settled(&reservation.folio);
    let collected_with = |transfer: i64| if transfer > 0 { transfer + settled } else { 0 };
    // The portal record is detached meanwhile, so that the transfer to the portal is adjusted only once, at the end.
    let mut portal_record = reservation.origin.portal.take();
    match kind {
        ExternalAmount::Fee => {
            portal::set_fee(posting, &mut reservation, amount);
            let covered = collected_with(transfers_max(&reservation).values().sum());
            if portal_record.as_ref().is_some_and(|record| record.payment == ChannelPayment::AtChannel) {
                money.collected = collected_with(before.folio.collected() + difference);
            }
            (money.collected, money.lacks_fee) = (money.collected.min(covered), false);
        }
        ExternalAmount::Collected => (money.collected, money.lacks_fee) = (collected_with(amount), false),
        ExternalAmount::Commission => money.commission = amount,
        ExternalAmount::Paid => posting.paid_at_channel(&mut reservation.folio, difference),
        ExternalAmount::PaidBefore => posting.paid_elsewhere(&mut reservation.folio, difference),
        ExternalAmount::PaidBackInCash | ExternalAmount::PaidBackByTransfer => {
            if let Some(method) = kind.method() {
                posting.paid_back(&mut reservation.folio, method, difference);
            }
        }
    }
    if let Some(record) = &mut portal_record {
        record.money = money;
    }
    reservation.origin.portal = portal_record;
    posting.fit_transfer_to_portal(&mut reservation);
    if reservation != before {
        let logged = Money::new(difference.saturating_abs(), reservation.currency);
        if matches!(kind, ExternalAmount::PaidBefore | ExternalAmount::Paid)
            || (kind.method().is_some() && difference < 0)
        {
            audit(turn, SecurityKind::PaymentVoided, hotel.id, Some(reservation.id), logged);
        } else if kind.method().is_some() {
            audit(turn, SecurityKind::RefundCreated, hotel.id, Some(reservation.id), logged);
        } else if kind != ExternalAmount::Fee {
            portal_amounts(turn, Some(&before), &reservation);
        }
        for line in
            reservation.folio.lines[before.folio.lines.len()..].iter_mut().filter(|line| line.item.is_money())
        {
            line.by = author(turn);
        }
        posting.withhold_overpayment(&mut reservation, &before.totals_by_payer());
        record(&mut reservation, posting.now, TimelineEvent::Changed);
        companies::edit::add_portal(turn, hotel, &reservation);
        reservation = save(turn, reservation, posting.now);
    }
    Ok(PostedLine { number: reservation.folio.lines.len() as u32, reservation })
}

/// A portal collects at most the charges that it covers. Only credit is paid back, and no more than the hotel has kept or given.
fn check_range(
    reservation: &Reservation,
    kind: ExternalAmount,
    amount: i64,
    present: i64,
) -> Result<(), Refusal> {
    let folio = &reservation.folio;
    let kept = folio.paid_elsewhere() - folio.collected();
    let (min, max) = match kind {
        ExternalAmount::Fee | ExternalAmount::Commission => (0, AMOUNT_MAX),
        ExternalAmount::Collected => (0, transfers_max(reservation).values().sum()),
        ExternalAmount::PaidBefore | ExternalAmount::Paid => ((present - kept).max(0), AMOUNT_MAX),
        ExternalAmount::PaidBackInCash | ExternalAmount::PaidBackByTransfer => {
            (0, present + (kept + reservation.portal_goodwill()).min(reservation.booker_totals().credit))
        }
    };
    let increment = reservation.currency.rounding_increment();
    // The present amount and the limit are valid even if another system has not rounded them.
    if (min..=max).contains(&amount) && (amount % increment == 0 || [present, max].contains(&amount)) {
        Ok(())
    } else if kind == ExternalAmount::Collected && amount > max {
        Err(Refusal::Invalid(InvalidField::CollectedAboveCharges { max }))
    } else {
        Err(Refusal::Invalid(InvalidField::Amount { min, max, increment }))
    }
}
