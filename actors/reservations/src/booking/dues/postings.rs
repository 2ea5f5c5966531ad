//! Staff and tills post incidentals and discounts to a folio, and reverse them.

use contracts::events::SecurityKind;
use contracts::reservations::{
    DESCRIPTION_CHARS_MAX, DiscountSize, FolioItem, FolioLine, GetFolioLine, InvalidField,
    LINE_REFERENCE_CHARS_MAX, LineReference, ListedLine, NewLine, PostLine, PostedLine, REASON_CHARS_MAX,
    Refusal, Reservation, ReverseLine, Status, StayState, StayStatus,
};
use contracts::scope;
use domain::text::is_blank;
use domain::{Article, BookedExtra, Date, Extra, ExtraId, ExtraTax, Hotel, Money, Percent};
use group::View;
use protocol::{OnRecord, Principal, Timestamp};

use super::collect::require_idle;
use super::discounts;
use super::payers::require_known;
use crate::booking::agreed_price::is_given_away;
use crate::booking::{author, require_guest, save};
use crate::folio::Posting;
use crate::folio::payment::leave_to_staff;
use crate::frame::{access, money_log};
use crate::hotel::limits::{AMOUNT_MAX, QUANTITY_MAX};
use crate::records::RESERVATIONS;
use crate::{Turn, folio, frame};

const INVALID_REASON: Refusal = Refusal::Invalid(InvalidField::Reason { chars_max: REASON_CHARS_MAX as u32 });

#[group::handler]
fn post_line(turn: &mut Turn<'_>, request: PostLine) -> Result<PostedLine, Refusal> {
    let (mut reservation, now) = frame::open(turn, &request)?;
    let hotel = frame::hotel(turn, reservation.hotel)?;
    // Before all checks of the state: a repeat may come after the guest has left.
    if let Some(number) = posted_before(turn, &reservation, &request)? {
        return Ok(PostedLine { reservation, number });
    }
    let posting = open_for_corrections(turn, &reservation, now)?;
    let stay = stay_of(&reservation, request.stay)?;
    if let Some(payer) = request.payer {
        access::require(turn.caller(), reservation.hotel, scope::BILLING_WRITE)?;
        require_known(turn, &reservation, payer)?;
    }
    if matches!(request.line, NewLine::Discount { .. } | NewLine::TaxWaiver { .. } | NewLine::External { .. })
    {
        access::require(turn.caller(), reservation.hotel, scope::REFUNDS_WRITE)?;
        require_idle(&reservation)?;
    } else {
        require_guest(&reservation)?;
        require_chargeable(turn, &reservation, stay)?;
        if folio::takes_no_charges(&reservation) {
            return Err(Refusal::Invalid(InvalidField::FolioFull));
        }
    }
    let currency = reservation.currency;
    let since = reservation.folio.lines.len();
    let check_amount =
        |amount| discounts::check_amount(amount, AMOUNT_MAX, currency).map_err(Refusal::Invalid);
    let mut why = None;
    match request.line.clone() {
        NewLine::Charge { description, amount, tax } => {
            if is_blank(&description) || description.chars().count() > DESCRIPTION_CHARS_MAX {
                let chars_max = DESCRIPTION_CHARS_MAX as u32;
                return Err(Refusal::Invalid(InvalidField::Description { chars_max }));
            }
            check_amount(amount)?;
            let tax = included_tax(&hotel, tax, posting.today)?;
            let extra = Article { id: ExtraId(0), name: description, amount, tax, liability: None }.into();
            posting.incidental(&mut reservation, &once(extra, 1, posting.today), stay);
        }
        NewLine::Extra { extra, quantity } => {
            let listed =
                hotel.postable_items().find(|listed| listed.id == extra && hotel.currency == currency);
            let extra = listed.ok_or(Refusal::Invalid(InvalidField::UnknownExtra))?;
            if !(1..=QUANTITY_MAX).contains(&quantity) {
                return Err(Refusal::Invalid(InvalidField::Quantity { max: QUANTITY_MAX }));
            }
            posting.incidental(&mut reservation, &once(extra, quantity, posting.today), stay);
        }
        NewLine::Liability { article, amount } => {
            let listed = hotel.articles.iter().find(|one| one.id == article && one.liability.is_some());
            if listed.is_none() && hotel.postable_items().any(|one| one.id == article) {
                return Err(Refusal::Invalid(InvalidField::FixedPrice));
            }
            let listed = listed.ok_or(Refusal::Invalid(InvalidField::UnknownExtra))?.clone();
            check_amount(amount)?;
            let extra = Article { amount, ..listed }.into();
            posting.incidental(&mut reservation, &once(extra, 1, posting.today), stay);
        }
        NewLine::Discount { size, lines, reason } => {
            why = checked_reason(reason.as_deref())?;
            let before = reservation.folio.sum(FolioItem::is_charge);
            // Earlier discounts count, or a stay could be given away in steps.
            let full = before - reservation.folio.sum(FolioItem::is_discount);
            let (price, on_stay) = (reservation.booked_total(), reservation.folio.discount_on_stay());
            discounts::grant(posting, &mut reservation, &request, size, &lines).map_err(Refusal::Invalid)?;
            let after = reservation.folio.sum(FolioItem::is_charge);
            // The stay also counts alone, or a charge that is reversed afterwards could pad the bill.
            let left = price - reservation.folio.discount_on_stay();
            let lowers_stay = price > 0 && left < price - on_stay;
            if is_given_away(turn, &reservation, full, after)
                || (lowers_stay && is_given_away(turn, &reservation, price, left))
            {
                let amount = Money::new(before - after, currency);
                money_log::audit(turn, SecurityKind::PriceLowered, hotel.id, Some(reservation.id), amount);
            }
        }
        NewLine::External { kind, amount } => {
            return super::external::correct(turn, &hotel, reservation, (kind, amount), posting);
        }
        NewLine::TaxWaiver { persons, reason } => {
            why = Some(checked_reason(Some(&reason))?.ok_or(INVALID_REASON)?);
            discounts::waive_tax(posting, &mut reservation, stay, persons).map_err(Refusal::Invalid)?;
        }
    }
    let reference = request.reference.filter(|_| reservation.booker.erased_at.is_none());
    // A folio has no lines of 0.
    let line = reservation.folio.lines.get_mut(since).ok_or(Refusal::Invalid(InvalidField::FreeExtra))?;
    if let FolioItem::Incidental { extra: Some(id), .. } = line.item {
        line.liability = hotel.liability_of(id);
    }
    // A discount is for the payer of its charges.
    let payer = request.payer.filter(|_| !line.item.is_discount());
    (line.stay, line.payer) = (line.stay.or(request.stay), payer.unwrap_or(line.payer));
    line.reference = reference.map(|text| Box::new(LineReference { text, is_imported: false }));
    if line.item.is_discount() {
        posting.take_back_overpaid_shares(&mut reservation);
    }
    Ok(sign(turn, reservation, since, why, posting))
}

#[group::handler]
fn reverse_line(turn: &mut Turn<'_>, request: &ReverseLine) -> Result<PostedLine, Refusal> {
    let (mut reservation, now) = frame::open(turn, request)?;
    let posting = open_for_corrections(turn, &reservation, now)?;
    let reason = checked_reason(request.reason.as_deref())?;
    let folio = &reservation.folio;
    let since = reservation.folio.lines.len();
    let reversed = folio.latest_copy(request.line);
    let line = folio.line(reversed).ok_or(Refusal::NoSuchLine)?;
    // A till corrects its own charges only.
    if line.by != author(turn) {
        access::require(turn.caller(), reservation.hotel, scope::DESK_WRITE)?;
    }
    let reversal = (1..).zip(&folio.lines).find(|(_, other)| other.reverses == Some(reversed));
    // The parts of a charge that was split are reversed one by one.
    let is_posted = line.is_reversible() && reversal.is_none_or(|(_, other)| !other.is_split_away());
    // A retry, because the first reply was lost.
    if is_posted && let Some((number, _)) = reversal {
        return Ok(PostedLine { reservation, number });
    }
    if !is_posted {
        return Err(Refusal::NotReversible);
    }
    // After the departure the bill is settled, and only the desk corrects it.
    if !is_in_house(&reservation, line.stay) && !access::is_desk(turn.caller(), reservation.hotel) {
        access::require(turn.caller(), reservation.hotel, scope::REFUNDS_WRITE)
            .map_err(|_| Refusal::WrongStatus { status: reservation.status() })?;
    }
    if line.item.is_write_off() {
        access::require(turn.caller(), reservation.hotel, scope::REFUNDS_WRITE)?;
    }
    let is_share = line.item.is_share();
    if is_share {
        access::require(turn.caller(), reservation.hotel, scope::BILLING_WRITE)?;
    }
    require_idle(&reservation)?;
    // No writes above this line, no refusals below it.
    let is_charge = line.item.is_incidental();
    let due = reservation.booker_totals().due_for_stay;
    if is_share {
        posting.reverse_share(&mut reservation, reversed);
    } else {
        posting.reverse_posted(&mut reservation, reversed);
        posting.restore_write_offs(&mut reservation, reversed);
    }
    // The guest may have paid the lower amount, and has not agreed to a second charge.
    if !is_charge && due == 0 {
        leave_to_staff(&mut reservation, due);
    }
    Ok(sign(turn, reservation, since, reason, posting))
}

#[group::handler]
fn get_line(view: &View<'_>, caller: &Principal, request: &GetFolioLine) -> Result<ListedLine, Refusal> {
    let may = |reservation: &Reservation, scope| contracts::staff_may(caller, reservation.hotel, scope);
    let stored = view.get(&RESERVATIONS, &request.reservation);
    let reservation =
        stored.filter(|stored| may(stored, scope::FOLIO_WRITE)).ok_or(Refusal::NoSuchReservation)?;
    let is_shown = |line: &&FolioLine| {
        line.by.as_deref() == Some(caller.effective_subject()) || may(&reservation, scope::RESERVATIONS_READ)
    };
    let line = reservation.folio.line(request.line).filter(is_shown).ok_or(Refusal::NoSuchLine)?.clone();
    let invoice = reservation.invoice_of_line(request.line);
    let Reservation { id, currency, .. } = reservation;
    Ok(ListedLine { reservation: id, number: request.line, line, currency, invoice })
}

/// [`frame::open`], for a command that posts to the folio.
pub(super) fn open_folio(
    turn: &Turn<'_>,
    command: &impl OnRecord,
) -> Result<(Reservation, Posting), Refusal> {
    let (reservation, now) = frame::open(turn, command)?;
    open(turn, &reservation, now).map(|posting| (reservation, posting))
}

/// Refuses a reservation whose folio takes no further lines.
pub(in crate::booking) fn open(
    turn: &Turn<'_>,
    reservation: &Reservation,
    now: Timestamp,
) -> Result<Posting, Refusal> {
    require_guest(reservation)?;
    open_for_corrections(turn, reservation, now)
}

/// [`open`] for the lines that settle a balance. They need no text, and so are possible after an erasure.
pub(super) fn open_for_corrections(
    turn: &Turn<'_>,
    reservation: &Reservation,
    now: Timestamp,
) -> Result<Posting, Refusal> {
    if !reservation.was_confirmed() && reservation.folio.lines.is_empty() {
        return Err(Refusal::WrongStatus { status: reservation.status() });
    }
    Ok(Posting::at(turn, reservation, now))
}

/// The stay that a request names, or else the only one.
fn stay_of(reservation: &Reservation, named: Option<u16>) -> Result<Option<u16>, Refusal> {
    match (named, reservation.stays.as_slice()) {
        (Some(number), _) => reservation.stay(number).map(|_| named).ok_or(Refusal::NoSuchStay),
        (None, [only]) => Ok(Some(only.number)),
        (None, _) => Ok(None),
    }
}

/// Whether the guests of a stay are checked in; for the whole booking, those of any.
fn is_in_house(reservation: &Reservation, number: Option<u16>) -> bool {
    reservation
        .stays
        .iter()
        .any(|stay| stay.state == StayState::InHouse && number.is_none_or(|number| number == stay.number))
}

/// A till does not see the booking, and so cannot tell whether its guests are there. The desk posts flowers before the arrival, and
/// the minibar after the departure.
fn require_chargeable(turn: &Turn<'_>, reservation: &Reservation, stay: Option<u16>) -> Result<(), Refusal> {
    let status = reservation.status();
    let own = stay.and_then(|stay| reservation.stay(stay)).map(|stay| stay.state.status());
    let takes_place = status != Status::Held && status.takes_rooms() && own != Some(StayStatus::NoShow);
    if is_in_house(reservation, stay) || (takes_place && access::is_desk(turn.caller(), reservation.hotel)) {
        return Ok(());
    }
    Err(own
        .filter(|_| status == Status::CheckedIn)
        .map_or(Refusal::WrongStatus { status }, |status| Refusal::WrongStayStatus { status }))
}

/// The number of the line that the caller has posted with the request's reference, even if it is reversed by now.
fn posted_before(
    turn: &Turn<'_>,
    reservation: &Reservation,
    request: &PostLine,
) -> Result<Option<u32>, Refusal> {
    let Some(text) = &request.reference else { return Ok(None) };
    if is_blank(text) || text.chars().count() > LINE_REFERENCE_CHARS_MAX {
        let chars_max = LINE_REFERENCE_CHARS_MAX as u32;
        return Err(Refusal::Invalid(InvalidField::LineReference { chars_max }));
    }
    let caller = author(turn);
    let has_reference = |line: &FolioLine| {
        line.reference.as_ref().is_some_and(|own| own.text == *text && (own.is_imported || line.by == caller))
    };
    match (1..).zip(&reservation.folio.lines).find(|(_, line)| has_reference(line)) {
        None => Ok(None),
        Some((number, line))
            if is_same(line, &request.line) && request.stay.is_none_or(|stay| line.stay == Some(stay)) =>
        {
            Ok(Some(number))
        }
        Some((line, _)) => Err(Refusal::LineReferenceTaken { line }),
    }
}

/// Whether a line is the result of posting `new`. The price of an extra may have changed since, or it may have left the price list.
fn is_same(line: &FolioLine, new: &NewLine) -> bool {
    match (new, &line.item) {
        (
            NewLine::Charge { description, amount, tax },
            FolioItem::Incidental { name, quantity: 1, extra: None },
        ) => {
            let rate = line.taxes.first().and_then(|tax| tax.rate).map_or(0, Percent::millionths);
            (name, line.amount, rate) == (description, *amount, tax.millionths())
        }
        (
            NewLine::Extra { extra, quantity },
            FolioItem::Incidental { quantity: count, extra: posted, .. },
        ) => (quantity, Some(*extra)) == (count, *posted),
        (NewLine::Liability { article, amount }, FolioItem::Incidental { extra, .. }) => {
            (Some(*article), *amount) == (*extra, line.amount)
        }
        (NewLine::Discount { size, .. }, FolioItem::Discount) => match size {
            DiscountSize::Amount { amount } => -line.amount == *amount,
            DiscountSize::Percent { .. } => true,
        },
        (NewLine::TaxWaiver { reason, .. }, FolioItem::TaxWaiver) => {
            line.reason.as_deref() == Some(reason.trim_ascii())
        }
        (
            NewLine::Charge { .. }
            | NewLine::Extra { .. }
            | NewLine::Discount { .. }
            | NewLine::TaxWaiver { .. }
            | NewLine::Liability { .. }
            | NewLine::External { .. },
            _,
        ) => false,
    }
}

/// A reason that staff has entered; `None` if it is blank.
pub(in crate::booking) fn checked_reason(reason: Option<&str>) -> Result<Option<String>, Refusal> {
    match reason.filter(|reason| !is_blank(reason)) {
        Some(reason) if reason.chars().count() > REASON_CHARS_MAX => Err(INVALID_REASON),
        reason => Ok(reason.map(|reason| reason.trim_ascii().to_owned())),
    }
}

/// Saves a reservation with the caller and the reason on the lines after the first `since`. A discount that is replaced keeps its own,
/// and so does a payment whose share has moved. An erased reservation takes no text.
pub(super) fn sign(
    turn: &mut Turn<'_>,
    mut reservation: Reservation,
    since: usize,
    reason: Option<String>,
    posting: Posting,
) -> PostedLine {
    let reason = reason.filter(|_| reservation.booker.erased_at.is_none());
    let posted = reservation.folio.lines[since..].iter_mut();
    for line in posted.filter(|line| line.replaces.is_none() && !line.item.is_money()) {
        (line.by, line.reason) = (author(turn), reason.clone());
    }
    PostedLine { reservation: save(turn, reservation, posting.now), number: since as u32 + 1 }
}

pub(super) const fn once(extra: Extra, quantity: u32, from: Date) -> BookedExtra {
    BookedExtra { extra, quantity, from, charges: 1, stays: Vec::new() }
}

/// The tax in a gross amount: none for the rate 0, or else the hotel's tax with this rate. A typing error must not open a tax account.
fn included_tax(hotel: &Hotel, rate: Percent, date: Date) -> Result<Option<ExtraTax>, Refusal> {
    if rate.millionths() == 0 {
        return Ok(None);
    }
    let listed = hotel
        .tax_of_charge(rate, date)
        .ok_or_else(|| Refusal::UnlistedTaxRate { rates: hotel.rates_of_charges(date) })?;
    Ok(Some(ExtraTax { included: true, ..ExtraTax::from(listed) }))
}
