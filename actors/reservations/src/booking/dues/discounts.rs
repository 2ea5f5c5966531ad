//! The checks of the discounts and waivers that staff posts.

use std::collections::BTreeSet;

use contracts::reservations::{
    DiscountSize, FolioLine, InvalidField, NAMED_LINES_MAX, Payer, PostLine, Reservation,
};
use domain::pricing::round;
use domain::{Currency, Percent};

use crate::folio::Posting;
use crate::folio::discounts::{NIGHTS, left, rank};
use crate::folio::remainders::NAMED;

/// Posts a discount on the named `lines`. Without any it is for one payer's nights, in the request's stay if it names one.
pub(super) fn grant(
    posting: Posting,
    reservation: &mut Reservation,
    request: &PostLine,
    size: DiscountSize,
    lines: &[u32],
) -> Result<(), InvalidField> {
    let named = named_lines(reservation, lines, request.payer, request.stay)?;
    let is_named = !named.is_empty();
    let numbers = if is_named { named } else { default_lines(reservation, request)? };
    let order = |number: u32, _: &FolioLine| {
        numbers.contains(&number).then_some(if is_named { NAMED } else { NIGHTS })
    };
    let charges = left(reservation, &order);
    let payer = numbers.first().and_then(|number| reservation.folio.line(*number)).map(|line| line.payer);
    // A discount of another system can be without its charges.
    let max =
        charges.min(reservation.folio.sum_of(payer.unwrap_or_default(), |item| item.is_charge())).max(0);
    let amount = match size {
        DiscountSize::Amount { amount } => amount,
        DiscountSize::Percent { percent } => {
            round(i128::from(charges) * percent.millionths(), Percent::WHOLE, reservation.currency)
        }
    };
    check_amount(amount, max, reservation.currency)?;
    posting.discount(reservation, amount, &order);
    Ok(())
}

/// Refuses an amount that is not positive, exceeds `max`, or is no multiple of the currency's rounding increment.
pub(super) fn check_amount(amount: i64, max: i64, currency: Currency) -> Result<(), InvalidField> {
    let increment = currency.rounding_increment();
    let is_valid = (1..=max).contains(&amount) && amount % increment == 0;
    is_valid.ok_or(InvalidField::Amount { min: increment, max, increment })
}

/// Exempts some guests of a stay from its tourist taxes.
pub(super) fn waive_tax(
    posting: Posting,
    reservation: &mut Reservation,
    stay: Option<u16>,
    persons: u32,
) -> Result<(), InvalidField> {
    let stay = stay.ok_or(InvalidField::WaiverStay)?;
    let since = reservation.folio.lines.len();
    if reservation.stay(stay).is_some_and(|own| persons <= own.guests()) {
        posting.waive_tax(reservation, stay, persons);
    }
    (reservation.folio.lines.len() > since).ok_or(InvalidField::NothingToWaive)
}

/// The numbers of standing charges that have one payer, and the `payer` and the `stay` if these are given.
pub(super) fn named_lines(
    reservation: &Reservation,
    lines: &[u32],
    mut payer: Option<Payer>,
    stay: Option<u16>,
) -> Result<BTreeSet<u32>, InvalidField> {
    let numbers: BTreeSet<u32> = lines.iter().copied().collect();
    let remainders = reservation.folio.remainders();
    for (index, &number) in numbers.iter().enumerate() {
        let charge = reservation.folio.line(number).filter(|line| {
            remainders.contains_key(&number)
                && index < NAMED_LINES_MAX
                && payer.is_none_or(|payer| payer == line.payer)
                && (stay.is_none() || stay == line.stay)
        });
        payer = Some(charge.ok_or(InvalidField::DiscountLine { number })?.payer);
    }
    Ok(numbers)
}

/// The nights of one payer, or else the fees that have replaced them. Among several payers it is the booker, unless the request names one.
fn default_lines(reservation: &Reservation, request: &PostLine) -> Result<BTreeSet<u32>, InvalidField> {
    let stay = request.stay.filter(|_| reservation.stays.len() > 1);
    let is_wanted = |line: &FolioLine| {
        line.is_reducible()
            && request.payer.is_none_or(|payer| payer == line.payer)
            && (stay.is_none() || line.stay == stay)
    };
    let charges: Vec<_> = reservation.folio.standing().filter(|(_, line)| is_wanted(line)).collect();
    let has_nights = charges.iter().any(|(_, line)| rank(line) == NIGHTS);
    let is_default = |line: &FolioLine| if has_nights { rank(line) == NIGHTS } else { line.item.is_fee() };
    let charges: Vec<_> = charges.into_iter().filter(|(_, line)| is_default(line)).collect();
    let payers: BTreeSet<Payer> = charges.iter().map(|(_, line)| line.payer).collect();
    if payers.len() > 1 && !payers.contains(&Payer::Booker) {
        return Err(InvalidField::DiscountPayer);
    }
    let is_own = |line: &FolioLine| payers.len() == 1 || line.payer == Payer::Booker;
    Ok(charges.into_iter().filter(|(_, line)| is_own(line)).map(|(number, _)| number).collect())
}
