//! Staff and tills post incidentals and discounts to a folio, and reverse them.

use contracts::reservations::{
    DESCRIPTION_CHARS_MAX, DiscountKind, FolioItem, FolioLine, InvalidField, LINE_REFERENCE_CHARS_MAX,
    LineReference, NewLine, PostLine, PostedLine, Refusal, Reservation, ReverseLine, Status, StayState,
    StayStatus, TimelineEvent,
};
use contracts::scope;
use domain::text::is_blank;
use domain::{Article, BookedExtra, Date, Extra, ExtraId, ExtraTax, Hotel, Percent, ReservationId};
use group::Turn;

use super::collect::require_idle;
use super::discounts;
use super::payers::require_known;
use crate::booking::{author, find_with_scope, record, require_guest, save};
use crate::folio::{self, Posting, portal};
use crate::hotel::limits::{AMOUNT_MAX, QUANTITY_MAX};
use crate::state::HOTELS;
use crate::{Reservations, access, clock};

/// The name of the VAT of a hotel that lists none.
const TAX_NAME: &str = "VAT";

pub(crate) fn post_line(turn: &mut Turn<'_, Reservations>, request: PostLine) -> Result<PostedLine, Refusal> {
    let mut reservation = find(turn, request.reservation, request.expect)?;
    let hotel = turn.get(&HOTELS, &reservation.hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    // Before all checks of the state: a repeat may come after the guest has left.
    if let Some(number) = posted_before(turn, &reservation, &hotel, &request)? {
        return Ok(PostedLine { reservation, number });
    }
    let posting = open(turn, &reservation)?;
    let stay = stay_of(&reservation, request.stay)?;
    if let Some(payer) = request.payer {
        access::require(turn.caller(), reservation.hotel, scope::BILLING_WRITE)?;
        require_known(turn, &reservation, payer)?;
    }
    if matches!(
        request.line,
        NewLine::Discount { .. } | NewLine::TaxWaiver { .. } | NewLine::PortalFee { .. }
    ) {
        access::require(turn.caller(), reservation.hotel, scope::REFUNDS_WRITE)?;
        require_idle(&reservation)?;
    } else {
        require_chargeable(turn, &reservation, stay)?;
    }
    let currency = reservation.currency;
    let since = reservation.folio.lines.len();
    let check_amount = |amount: i64, max| {
        let increment = currency.rounding_increment();
        let is_valid = (1..=max).contains(&amount) && amount % increment == 0;
        is_valid.then_some(amount).ok_or(Refusal::Invalid(InvalidField::Amount {
            min: increment,
            max,
            increment,
        }))
    };
    match request.line.clone() {
        NewLine::Charge { description, amount, tax } => {
            if is_blank(&description) || description.chars().count() > DESCRIPTION_CHARS_MAX {
                return Err(Refusal::Invalid(InvalidField::Description {
                    chars_max: DESCRIPTION_CHARS_MAX as u32,
                }));
            }
            let amount = check_amount(amount, AMOUNT_MAX)?;
            let tax = included_tax(&hotel, tax);
            let extra = Article { id: ExtraId(0), name: description, amount, tax }.into();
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
        NewLine::Discount { amount, lines } => {
            discounts::grant(posting, &mut reservation, &request, amount, &lines)
                .map_err(Refusal::Invalid)?;
        }
        NewLine::PortalFee { amount } => {
            let fee = if amount == 0 { 0 } else { check_amount(amount, AMOUNT_MAX)? };
            return set_portal_fee(turn, reservation, fee, posting);
        }
        NewLine::TaxWaiver { persons, reason } => {
            discounts::waive_tax(posting, &mut reservation, stay, persons, &reason)
                .map_err(Refusal::Invalid)?;
        }
    }
    // A folio has no lines of 0.
    let line = reservation.folio.lines.get_mut(since).ok_or(Refusal::Invalid(InvalidField::FreeExtra))?;
    // A waiver is for the payer of the tax.
    let payer = request.payer.filter(|_| !line.discount.is_waiver());
    (line.stay, line.payer) = (line.stay.or(request.stay), payer.unwrap_or(line.payer));
    line.reference = request.reference.map(|text| Box::new(LineReference { text, is_imported: false }));
    Ok(sign(turn, reservation, since, posting))
}

/// The author is in the timeline and not on the lines, so that these cannot be reversed without the portal's money.
fn set_portal_fee(
    turn: &mut Turn<'_, Reservations>,
    mut reservation: Reservation,
    fee: i64,
    posting: Posting,
) -> Result<PostedLine, Refusal> {
    let before = reservation.clone();
    let has_rooms = reservation.cancelled_portal_stays().next().is_some();
    let own = reservation.portal.take().filter(|_| has_rooms);
    let mut own = own.ok_or(Refusal::WrongStatus { status: before.status() })?;
    portal::set_fee(posting, &mut reservation, &mut own, fee);
    portal::post_collected(posting, &mut reservation, &own);
    reservation.portal = Some(own);
    if reservation != before {
        posting.withhold_overpayment(&mut reservation, &before.totals_by_payer());
        record(&mut reservation, posting.now, TimelineEvent::Changed);
        reservation = save(turn, reservation, posting.now);
    }
    Ok(PostedLine { number: reservation.folio.lines.len() as u32, reservation })
}

pub(crate) fn reverse_line(
    turn: &mut Turn<'_, Reservations>,
    request: &ReverseLine,
) -> Result<PostedLine, Refusal> {
    let mut reservation = find(turn, request.reservation, request.expect)?;
    let posting = open(turn, &reservation)?;
    let folio = &reservation.folio;
    let since = reservation.folio.lines.len();
    let reversed = folio.latest_copy(request.line);
    let line = folio.line(reversed).ok_or(Refusal::NoSuchLine)?;
    // A till corrects its own charges only.
    if line.by != author(turn) {
        access::require(turn.caller(), reservation.hotel, scope::DESK_WRITE)?;
    }
    let is_posted = line.reverses.is_none() && line.by.is_some() && line.item.is_charge();
    let reversal = (1..).zip(&folio.lines).find(|(_, other)| other.reverses == Some(reversed));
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
    require_idle(&reservation)?;
    posting.reverse_posted(&mut reservation, reversed);
    Ok(sign(turn, reservation, since, posting))
}

fn find(
    turn: &Turn<'_, Reservations>,
    id: ReservationId,
    expect: Option<u32>,
) -> Result<Reservation, Refusal> {
    let reservation = find_with_scope(turn, id, scope::FOLIO_WRITE)?;
    if expect.is_some_and(|version| version != reservation.version) {
        return Err(Refusal::Changed);
    }
    Ok(reservation)
}

/// Refuses a reservation whose folio takes no further lines.
pub(super) fn open(turn: &Turn<'_, Reservations>, reservation: &Reservation) -> Result<Posting, Refusal> {
    require_guest(reservation)?;
    if !reservation.was_confirmed() {
        return Err(Refusal::WrongStatus { status: reservation.status() });
    }
    if folio::is_full(reservation) {
        return Err(Refusal::Invalid(InvalidField::FolioFull));
    }
    Ok(Posting::at(turn, reservation, clock::now(turn, reservation.hotel)))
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
fn require_chargeable(
    turn: &Turn<'_, Reservations>,
    reservation: &Reservation,
    stay: Option<u16>,
) -> Result<(), Refusal> {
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
    turn: &Turn<'_, Reservations>,
    reservation: &Reservation,
    hotel: &Hotel,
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
            if is_same(line, &request.line, hotel)
                && request.stay.is_none_or(|stay| line.stay == Some(stay)) =>
        {
            Ok(Some(number))
        }
        Some((line, _)) => Err(Refusal::LineReferenceTaken { line }),
    }
}

/// Whether a line is the result of posting `new`. The price of an extra may have changed since, or it may have left the price list.
fn is_same(line: &FolioLine, new: &NewLine, hotel: &Hotel) -> bool {
    match (new, &line.item) {
        (NewLine::Charge { description, amount, tax }, FolioItem::Incidental { name, quantity: 1 }) => {
            let rate = line.taxes.first().and_then(|tax| tax.rate).map_or(0, Percent::millionths);
            (name, line.amount, rate) == (description, *amount, tax.millionths())
        }
        (NewLine::Extra { extra, quantity }, FolioItem::Incidental { name, quantity: posted }) => {
            let listed = hotel.postable_items().find(|listed| listed.id == *extra);
            quantity == posted && listed.is_none_or(|listed| listed.name == *name)
        }
        (NewLine::Discount { amount, .. }, FolioItem::Discount) => -line.amount == *amount,
        (NewLine::TaxWaiver { reason, .. }, _) => {
            matches!(&line.discount, DiscountKind::Waiver { reason: own } if own == reason)
        }
        (
            NewLine::Charge { .. }
            | NewLine::Extra { .. }
            | NewLine::Discount { .. }
            | NewLine::PortalFee { .. },
            _,
        ) => false,
    }
}

/// Saves a reservation with the caller as the author of the lines after the first `since`. A discount that is replaced
/// keeps its own.
fn sign(
    turn: &mut Turn<'_, Reservations>,
    mut reservation: Reservation,
    since: usize,
    posting: Posting,
) -> PostedLine {
    let posted = reservation.folio.lines[since..].iter_mut().filter(|line| line.replaces.is_none());
    posted.for_each(|line| line.by = author(turn));
    PostedLine { reservation: save(turn, reservation, posting.now), number: since as u32 + 1 }
}

const fn once(extra: Extra, quantity: u32, from: Date) -> BookedExtra {
    BookedExtra { extra, quantity, from, charges: 1, stays: Vec::new() }
}

/// The tax in a gross amount: the hotel's tax with this rate, or else a VAT. A hotel with sales taxes and no VAT gets a sales tax.
fn included_tax(hotel: &Hotel, rate: Percent) -> Option<ExtraTax> {
    // A name with a digit may state another rate.
    let is_plain = |name: &&str| !name.contains(|letter: char| letter.is_ascii_digit());
    let vats = hotel.taxes.iter().filter(|tax| tax.kind == domain::TaxKind::Vat);
    let name = vats.map(|vat| vat.name.as_str()).find(is_plain).unwrap_or(TAX_NAME);
    let has = |kind: domain::TaxKind| hotel.taxes.iter().any(|tax| tax.kind == kind);
    let tax = match hotel.tax_of_charge(rate) {
        Some(listed) => ExtraTax::from(listed),
        None if has(domain::TaxKind::Sales) && !has(domain::TaxKind::Vat) => {
            ExtraTax::unlisted_sales_tax(rate)
        }
        None => ExtraTax::new(name, rate, true),
    };
    (rate.millionths() > 0).then_some(ExtraTax { included: true, ..tax })
}
