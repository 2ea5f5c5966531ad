//! Bounds checks for imported records. A reservation's methods rely on its structure and add up its amounts,
//! so both are checked before any method is called. The reservation's [invariants](consistency) are checked
//! last.

use std::collections::BTreeSet;

use contracts::reservations::{
    ALIASES_MAX, AccountItem, Billing, Block, BookedPart, CHILD_AGE_MAX, Company, Folio, FolioItem,
    FolioLine, Guest, GuestRecord, INVOICES_MAX, Invoiced, MERGED_MAX, MESSAGES_MAX, NOTE_CHARS_MAX,
    NOTES_MAX, Nights, Quote, Reduction, Reservation, Share, Source, State, Stay, StayState,
    TransferredEntry,
};
use domain::{BookedExtra, Date, Penalty, Percent, StayDates, TaxAmount, TimeOfDay};
use protocol::{Personal, Timestamp};

use crate::booking::consistency;
use crate::booking::send_message;
use crate::hotel::limits::{AMOUNT_MAX, QUANTITY_MAX};
use crate::inventory::calendar::check_bounds;

/// The maximum number of a reservation's stays, including cancelled ones, and of its extras.
const STAYS_MAX: usize = 500;
const PARTS_MAX: usize = 100;
/// The maximum number of folio lines, and of timeline entries.
const LINES_MAX: usize = 50_000;
/// The maximum number of reductions on a folio.
const REDUCTIONS_MAX: usize = 1_000_000;
/// The maximum number of payments on a reservation.
const PAYMENTS_MAX: usize = 1_000;
/// The limit for counters and quantities.
const COUNT_MAX: u32 = 50_000;
/// The longest name, address or reference, in characters.
const TEXT_CHARS_MAX: usize = 300;

pub(super) fn is_company(company: &Company) -> bool {
    let own = &company.details;
    let optional = [&own.postcode, &own.vat_id, &own.email, &own.language, &own.buyer_reference, &own.code];
    let mut texts = optional.into_iter().flatten().chain([&own.name, &own.address, &own.city, &own.country]);
    texts.all(|text| is_line(text))
        && is_percent(own.commission_percent)
        && own.rate_plans.len() <= STAYS_MAX
        && is_time(company.created_at)
}

pub(super) fn is_guest(record: &GuestRecord) -> bool {
    let own = &record.details;
    let texts = [&own.address, &own.postcode, &own.city, &own.country, &own.language];
    texts.into_iter().flatten().all(|text| is_line(text))
        && record.aliases.len() <= ALIASES_MAX
        && record.contacts().all(|guest| is_contact(&guest))
        && record.merged.len() <= MERGED_MAX
        && record.notes.len() <= NOTES_MAX
        && record.notes.iter().all(|note| is_note(&note.text, &note.by, note.at))
        && record.notes.iter().all(|note| note.number <= record.last_note)
        && record.last_note <= COUNT_MAX
        && is_time(record.created_at)
}

/// `blocks` validates the rooms and the code.
pub(super) fn is_block(block: &Block) -> bool {
    is_date(block.details.cut_off)
        && block.released_at.into_iter().chain([block.cut_off_at, block.created_at]).all(is_time)
}

/// `invoices` compares the entry with its document and its account.
pub(super) fn is_entry(TransferredEntry { entry, business_date, .. }: &TransferredEntry) -> bool {
    let has_item = match &entry.item {
        AccountItem::Payment { reference, value_date, .. } => {
            reference.as_deref().is_none_or(is_line) && value_date.is_none_or(is_date)
        }
        AccountItem::WriteOff { parts, .. } => {
            parts.iter().all(|(rate, _)| rate.is_none_or(is_percent))
                && crate::companies::invariants::has_its_parts(entry)
        }
        AccountItem::Settlement { bookings } => {
            let is_amount = |amount: i64| amount.saturating_abs() <= 1_000 * AMOUNT_MAX;
            (1..=contracts::reservations::INVOICED_BOOKINGS_MAX).contains(&bookings.len())
                && bookings.iter().all(|item| is_amount(item.collected) && is_amount(item.commission))
                && crate::companies::settlements::adds_up(entry)
        }
        AccountItem::Document { .. } => true,
    };
    has_item
        && entry.reason.as_deref().is_none_or(is_line)
        && is_line(&entry.by)
        && is_date(entry.date)
        && is_date(*business_date)
        && (-AMOUNT_MAX..=AMOUNT_MAX).contains(&entry.amount)
}

pub(super) fn is_cash_entry(entry: &contracts::reservations::CashEntry) -> bool {
    // A cash count can correct the sum of many entries, so it is limited only by JSON's exact integers.
    let is_exact = |amount: i64| amount.unsigned_abs() < 1 << 53;
    entry.by.as_deref().is_none_or(is_line)
        && is_date(entry.date)
        && is_time(entry.at)
        && is_exact(entry.amount)
        && is_exact(entry.balance)
}

pub(super) fn is_sale(sale: &contracts::reservations::Sale) -> bool {
    use contracts::reservations::{SALE_LINES_MAX, SaleLine, SaleReversal};
    let is_sold = |line: &SaleLine| {
        let fits = |tax: &TaxAmount| {
            is_tax(tax)
                && line.liability.is_none()
                && [tax.amount, tax.base].iter().all(|part| (0..=line.amount).contains(part))
        };
        is_line(&line.name)
            && (1..=QUANTITY_MAX).contains(&line.quantity)
            && (1..=AMOUNT_MAX).contains(&line.amount)
            && line.tax.as_ref().is_none_or(fits)
    };
    let is_reversal = |SaleReversal { at, date, by, reason }: &SaleReversal| {
        is_time(*at) && is_date(*date) && *date >= sale.date && is_line(by) && is_line(reason)
    };
    (1..=SALE_LINES_MAX).contains(&sale.lines.len())
        && sale.lines.iter().all(is_sold)
        && (-sale.total()..=AMOUNT_MAX).contains(&sale.rounding)
        && is_time(sale.at)
        && is_date(sale.date)
        && is_line(&sale.by)
        && sale.reversal.as_ref().is_none_or(is_reversal)
}

/// Validates a reservation that has been [detached](super::detach).
pub(super) fn is_reservation(reservation: &Reservation) -> bool {
    let quotes = || reservation.parts.iter().map(|part| reservation.quote_of(part)).collect();
    has_structure(reservation)
        && has_texts(reservation)
        && reservation.origin.portal.as_ref().is_none_or(|portal| portal.stays.len() <= STAYS_MAX)
        && has_times(reservation)
        && has_amounts(reservation)
        && has_folio(reservation)
        && has_payments(reservation)
        && Quote::of_parts(quotes()).is_ok()
        && consistency::violated(reservation).is_none()
        && (reservation.booker.erased_at.is_none() || is_erased(reservation.clone()))
}

fn is_erased(mut reservation: Reservation) -> bool {
    let texts = reservation.texts();
    reservation.erase_keeping(true);
    reservation.texts() == texts
}

fn has_structure(reservation: &Reservation) -> bool {
    let stays = || reservation.stays.iter().chain(&reservation.cancelled_stays);
    let dates = || reservation.stays.iter().flat_map(|stay| &stay.nights).map(|night| night.date);
    let span = dates().min().zip(dates().max());
    let mut numbers = BTreeSet::new();
    let mut parts = BTreeSet::new();
    let has_state = match reservation.state {
        State::Held { .. } => reservation.terms.option_until.is_some() && !reservation.was_confirmed(),
        State::Confirmed => reservation.was_confirmed(),
        State::Cancelled { .. } if reservation.was_confirmed() => true,
        // A hold that was paid too late.
        State::Cancelled { .. } | State::Expired => {
            !reservation.was_confirmed()
                && !reservation.billing.payments.is_empty()
                && reservation.folio.lines.is_empty()
        }
    };
    has_state
        && stays().count() <= STAYS_MAX
        && stays().all(|stay| numbers.insert(stay.number) && is_stay(stay, reservation.folio.lines.len()))
        && span.is_some_and(|(first, last)| StayDates::new(first, last.plus_days(1)).is_ok())
        && span.is_some_and(|(first, last)| !reservation.terms.is_day_use || first == last)
        && reservation.parts.len() <= PARTS_MAX
        && reservation
            .parts
            .iter()
            .all(|part| parts.insert(part.number) && reservation.stays_of(part).next().is_some())
        && reservation.parts.iter().all(has_terms)
        && reservation.stays.iter().all(|stay| parts.contains(&stay.part_number))
        && reservation.extras.len() <= STAYS_MAX
        && reservation.extras.iter().all(is_extra)
        && reservation.correspondence.link <= COUNT_MAX
        && is_percent(reservation.billing.commission)
}

/// `lines` is the length of the folio.
fn is_stay(stay: &Stay, lines: usize) -> bool {
    let has_ended_in_time = match stay.state {
        StayState::Expected | StayState::InHouse => true,
        StayState::Departed { on, .. } => is_date(on),
        StayState::NoShow { final_at, .. } => is_time(final_at),
    };
    let settlement = stay.state.settlement().unwrap_or_default();
    has_ended_in_time
        && settlement.refund_due_at.is_none_or(is_time)
        && settlement.lines_before.max(settlement.lines_after) as usize <= lines
        && (1..=COUNT_MAX).contains(&u32::from(stay.number))
        && (1..=StayDates::NIGHTS_MAX as usize).contains(&stay.nights.len())
        && stay.nights.iter().all(|night| is_date(night.date) && night.price >= 0)
        && stay.nights.is_sorted_by(|one, next| one.date.plus_days(1) == next.date)
        && stay.adults.max(stay.registered_people) <= QUANTITY_MAX
        && stay.children.len() <= QUANTITY_MAX as usize
        && stay.children.iter().all(|age| *age <= CHILD_AGE_MAX)
        && stay.guests() > 0
        && stay.meal_amount >= 0
        && stay.guest_name.iter().chain([&stay.room_name, &stay.plan_name]).all(|text| is_line(text))
}

fn has_terms(part: &BookedPart) -> bool {
    let policy = &part.policy;
    let discounts = part.policy.discounts.as_ref();
    let mut fees = policy.steps.iter().map(|(_, fee)| *fee).chain([policy.penalty]);
    let steps = policy.steps.iter().map(|(after, _)| *after);
    let mut times = steps.chain(policy.free_until).chain(part.payment.charge_at).chain([policy.guest_until]);
    let mut shares = policy.fee_min.into_iter().chain(discounts.and_then(|booked| booked.unearned));
    let mut stays = discounts
        .into_iter()
        .flat_map(|booked| booked.kept.into_iter().chain([booked.stay]))
        .chain(policy.fixed_nights);
    let is_share = |Share { part, whole }: Share| {
        (0..=AMOUNT_MAX).contains(&whole) && (0..=1_000 * whole.max(1)).contains(&part)
    };
    policy.steps.len() <= PARTS_MAX
        && !fees.any(|fee| matches!(fee, Penalty::Percent(101..)))
        && times.all(is_time)
        && shares.all(is_share)
        && stays
            .all(|stay| is_date(stay.check_in()) && StayDates::new(stay.check_in(), stay.check_out()).is_ok())
        && part.payment.percent <= 100
        && part.promo_code.as_deref().is_none_or(is_line)
        && part.taxes.iter().chain(&part.taxes_at_hotel).all(is_tax)
}

fn is_extra(booked: &BookedExtra) -> bool {
    let most = booked.stays.iter().map(|(_, quantity)| *quantity).fold(booked.quantity, u32::saturating_add);
    let price = i128::from(booked.extra.amount) * i128::from(most) * i128::from(booked.charges);
    let tax = booked.extra.tax.as_ref();
    is_line(&booked.extra.name)
        && (0..=AMOUNT_MAX).contains(&booked.extra.amount)
        && price <= 2 * i128::from(AMOUNT_MAX)
        && tax.is_none_or(|tax| is_line(&tax.name) && is_tax_id(&tax.id) && is_percent(tax.rate))
        && most <= COUNT_MAX
        && booked.stays.len() <= PARTS_MAX
        && is_date(booked.from)
        && (1..=StayDates::NIGHTS_MAX).contains(&i32::from(booked.charges))
}

fn has_texts(reservation: &Reservation) -> bool {
    let Reservation { booker, correspondence, .. } = reservation;
    let (channel, id) = reservation.origin.source.external_id().unwrap_or_default();
    let account = reservation.transfer_account().into_iter();
    let of_account = account.flat_map(|account| account.bic.iter().chain([&account.holder, &account.iban]));
    let authors = reservation.timeline.iter().filter_map(|entry| entry.by.as_ref());
    let former = booker.former_emails.iter().flatten();
    let mut lines = former.chain(&booker.reference).chain(of_account).chain(authors);
    is_contact(&booker.guest)
        && [reservation.origin.source.name(), channel, id].into_iter().all(is_line)
        && lines.all(|text| is_line(text))
        && booker.former_emails.len() <= usize::from(u8::MAX)
        && booker.details.check().is_ok()
        && booker.details.arrival.is_none_or(|time| time.to_string().parse::<TimeOfDay>() == Ok(time))
        && booker.requests.iter().all(|text| text.chars().count() <= NOTE_CHARS_MAX)
        && correspondence.keys_sent_at.is_none_or(is_time)
        && correspondence.messages.len() <= MESSAGES_MAX
        && correspondence.messages.iter().all(|one| {
            send_message::fits(one)
                && is_time(one.at)
                && one.invoice.iter().chain([&one.by]).all(|text| is_line(text))
        })
        && correspondence.notes.len() <= 2 * NOTES_MAX
        && correspondence.notes.iter().all(|note| is_note(&note.text, &note.by, note.at))
}

fn has_times(reservation: &Reservation) -> bool {
    let requested_at = reservation.payment_request().map(|request| request.at);
    let others =
        [reservation.booker.erased_at, reservation.hold_expires_at(), requested_at].into_iter().flatten();
    let due_on = reservation.terms.deposit.as_ref().map(|deposit| deposit.due_on);
    reservation.timeline.len() <= LINES_MAX
        && reservation.timeline.iter().map(|entry| entry.at).chain(others).all(is_time)
        && reservation.terms.option_until.into_iter().chain(due_on).all(is_date)
}

/// Whether no sum of its amounts can overflow.
fn has_amounts(reservation: &Reservation) -> bool {
    let Reservation { folio, billing, .. } = reservation;
    let stays = || reservation.stays.iter().chain(&reservation.cancelled_stays);
    let of_parts = reservation.parts.iter().flat_map(|part| part.taxes.iter().chain(&part.taxes_at_hotel));
    let taxes = folio.lines.iter().flat_map(|line| &line.taxes).chain(of_parts);
    let mut amounts: Vec<i64> = taxes.flat_map(|tax| [tax.amount, tax.base]).collect();
    amounts.extend(folio.lines.iter().flat_map(|line| [line.amount, line.meals]));
    for reduction in folio.lines.iter().flat_map(|line| &line.reduces) {
        amounts.extend([reduction.amount, reduction.persons]);
        amounts.extend(reduction.taxes.iter().flat_map(|(amount, base)| [*amount, *base]));
    }
    amounts.extend(stays().flat_map(|stay| &stay.nights).map(|night| night.price));
    amounts.extend(stays().map(|stay| stay.meal_amount));
    amounts.extend(folio.withheld.iter().map(|(_, amount)| *amount));
    amounts.extend(billing.invoices.iter().flat_map(|invoiced| [invoiced.total, invoiced.due]));
    amounts.extend(billing.payments.iter().flat_map(|payment| [payment.captured, payment.unexplained]));
    amounts.push(folio.left_to_staff);
    amounts.extend(reservation.changes.agreed_total);
    amounts.extend(reservation.terms.agreed_prices.iter().flat_map(|price| [price.list_total, price.total]));
    amounts.extend(reservation.payment_request().map(|request| request.amount));
    if let State::Cancelled { refund, charges, .. } = reservation.state {
        amounts.push(refund);
        amounts.extend(charges.map(|charges| charges.collectable));
    }
    if let Source::Channel { commission, .. } = reservation.origin.source {
        amounts.push(commission);
    }
    if let Some(portal) = &reservation.origin.portal {
        amounts.extend(portal.stays.iter().flat_map(|stay| &stay.gross).chain(&portal.cancellation_fee));
        amounts.extend([portal.money.stated, portal.money.collected, portal.money.commission]);
        amounts.extend(portal.money.card.into_iter().chain([portal.money.stated_paid]));
        amounts.extend(portal.stays.iter().map(|stay| stay.tourist_tax));
    }
    amounts.into_iter().map(|amount| i128::from(amount).abs()).sum::<i128>() <= 1_000 * i128::from(AMOUNT_MAX)
}

fn has_folio(reservation: &Reservation) -> bool {
    let folio = &reservation.folio;
    let mut invoiced_lines = BTreeSet::new();
    let is_invoice = |invoiced: &Invoiced| {
        invoiced.documents().all(|document| is_line(&document.number) && is_date(document.issued_on))
            && invoiced.mailed_at.into_iter().chain(invoiced.credit_note_mailed_at).all(is_time)
            && invoiced.lines.is_sorted_by(|one, next| one < next)
            && invoiced.lines.iter().all(|number| folio.line(*number).is_some())
    };
    folio.lines.len() <= LINES_MAX
        && (1..).zip(&folio.lines).all(|(number, line)| is_folio_line(number, line))
        && folio.lines.iter().map(|line| line.reduces.len()).sum::<usize>() <= REDUCTIONS_MAX
        && (1..).zip(&folio.lines).all(|(number, line)| has_reductions(folio, number, line))
        && folio.left_to_staff >= 0
        && folio.withheld.len() <= STAYS_MAX
        && folio.withheld.iter().all(|(_, amount)| *amount >= 0)
        && reservation.billing.invoices.len() <= INVOICES_MAX
        && (reservation.was_confirmed() || reservation.billing.invoices.is_empty())
        && reservation.billing.invoices.iter().all(is_invoice)
        && reservation.valid_invoices().flat_map(|one| &one.lines).all(|line| invoiced_lines.insert(*line))
}

/// The reservation's invariants later compare the payments with their folio lines.
fn has_payments(reservation: &Reservation) -> bool {
    let Billing { payments, paid_out, .. } = &reservation.billing;
    let ids: BTreeSet<_> = payments.iter().map(|payment| payment.id).collect();
    let is_known = |line: &FolioLine| match line.item {
        FolioItem::Payment { payment: id }
        | FolioItem::Refund { payment: id, .. }
        | FolioItem::Chargeback { payment: id } => ids.contains(&id),
        _ => true,
    };
    let mut disputes = payments.iter().filter_map(|payment| payment.refunds.disputes.current);
    ids.len() == payments.len()
        && disputes.all(|one| {
            (1..=1_000 * AMOUNT_MAX).contains(&one.amount.amount) && one.respond_by.is_none_or(is_time)
        })
        && ids.len() <= PAYMENTS_MAX
        && ids.iter().all(|id| id.slot() == reservation.id.slot())
        && paid_out.iter().all(|(id, _)| ids.contains(id))
        && payments.iter().all(|one| super::payments::is_valid(one, &reservation.billing.paid_out_of(one.id)))
        && reservation.folio.lines.iter().all(is_known)
}

fn is_folio_line(number: u32, line: &FolioLine) -> bool {
    let is_item = match &line.item {
        FolioItem::RoomNight { room_name: name } | FolioItem::Tax { name, .. } => is_line(name),
        FolioItem::Extra { name, quantity, .. } | FolioItem::Incidental { name, quantity, .. } => {
            is_line(name) && (1..=COUNT_MAX).contains(quantity)
        }
        FolioItem::Fee { .. } => true,
        FolioItem::Discount | FolioItem::TaxWaiver => !line.reduces.is_empty(),
        FolioItem::Share { .. } => line.reduces.len() == 1,
        FolioItem::WriteOff { .. } => line.payer.company().is_none() && line.taxes.is_empty(),
        FolioItem::Payment { .. }
        | FolioItem::Refund { .. }
        | FolioItem::Chargeback { .. }
        | FolioItem::PaidBack { .. }
        | FolioItem::Collected
        | FolioItem::PaidAtChannel
        | FolioItem::PaidElsewhere => line.payer.company().is_none(),
    };
    let mut texts = line.by.iter().chain(line.reference.as_ref().map(|reference| &reference.text));
    is_item
        && is_date(line.date)
        && is_time(line.posted_at)
        && line.stay.is_none_or(|stay| u32::from(stay) <= COUNT_MAX)
        && line
            .reverses
            .into_iter()
            .chain(line.moved_from)
            .chain(line.split_from)
            .all(|earlier| (1..number).contains(&earlier))
        && line.reason.as_ref().is_none_or(|reason| reason.chars().count() <= NOTE_CHARS_MAX)
        && line.taxes.len() <= PARTS_MAX
        && line.taxes.iter().all(is_tax)
        && texts.all(|text| is_line(text))
}

/// Whether a line can be divided into its parts and its revenue.
fn has_reductions(folio: &Folio, number: u32, line: &FolioLine) -> bool {
    let is_reduction = |reduction: &Reduction| {
        folio.line(reduction.line).filter(|_| reduction.line < number).is_some_and(|reduced| {
            reduced.is_reducible()
                && reduction.amount.unsigned_abs() <= reduced.amount.unsigned_abs()
                && reduction.taxes.len() == reduced.taxes.len()
        })
    };
    line.reduces.iter().all(is_reduction)
        && (line.reduces.is_empty() || line.reduces.iter().map(|one| one.amount).sum::<i64>() == line.amount)
        && line.replaces.is_none_or(|first| (1..number).contains(&first))
        && (line.liability.is_none() || (line.item.is_incidental() && line.taxes.is_empty()))
}

fn is_tax(tax: &TaxAmount) -> bool {
    is_line(&tax.name) && is_tax_id(&tax.id) && tax.rate.is_none_or(is_percent)
}

/// A tax id becomes part of an account name.
fn is_tax_id(id: &str) -> bool {
    id.is_empty() || (id.chars().count() <= 64 && domain::slug(id) == id)
}

fn is_contact(Guest { name, email, phone }: &Guest) -> bool {
    email.as_deref() != Some("") && phone.iter().chain(email).chain([name]).all(|text| is_line(text))
}

fn is_note(text: &str, by: &str, at: Timestamp) -> bool {
    text.chars().count() <= NOTE_CHARS_MAX && is_line(by) && is_time(at)
}

pub(super) fn is_line(text: &str) -> bool {
    text.chars().count() <= TEXT_CHARS_MAX && !text.contains(['\0', '\r', '\n'])
}

pub(super) fn is_percent(percent: Percent) -> bool {
    percent.millionths() <= Percent::WHOLE
}

pub(super) fn is_date(date: Date) -> bool {
    check_bounds(Nights { from: date, to: date }).is_ok()
}

fn is_time(at: Timestamp) -> bool {
    i32::try_from(at.millis().div_euclid(86_400_000)).is_ok_and(|day| is_date(Date(day)))
}
