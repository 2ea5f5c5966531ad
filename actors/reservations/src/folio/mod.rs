//! Postings to folios. [`Reservation::totals`] reads them.

pub(crate) mod agreement;
mod cancellation;
pub(crate) mod discounts;
mod dispute;
mod extras;
mod fees;
mod fit_discounts;
mod moves;
pub(crate) mod nights;
pub(crate) mod payment;
pub(crate) mod portal;
pub(crate) mod receipt;
pub(crate) mod refund;
pub(crate) mod remainders;
mod share_line;
mod shares;
pub(crate) mod split;
mod split_line;
pub(crate) mod write_offs;

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{
    ExternalCharge, FeeKind, Folio, FolioItem, FolioLine, Reduction, Reservation, RevenueKind, Settlement,
    Stay, StayChange,
};
use domain::{BookedExtra, Date, TaxAmount};
use protocol::Timestamp;

use crate::Turn;
use crate::frame::zone;
use crate::records::ROOM_TYPES;

/// The number of lines that a folio can have beside those of its nights.
pub(crate) const LINES_MAX: usize = 2000;

/// The description of the incidental that is the price of a day use.
pub(crate) const DAY_USE: &str = "Day use";

/// The lines after which no stay changes. Corrections go on beyond it.
const CHANGED_LINES_MAX: usize = 40_000;

/// Whether a folio is so long that its stays cannot be changed any more, so that a row does not grow without bound.
pub(crate) fn is_full(reservation: &Reservation) -> bool {
    let lines = &reservation.folio.lines;
    let standing = reservation.folio.standing().filter(|(_, line)| line.item.is_of_stay()).count();
    let booked = lines.iter().take_while(|line| line.item.is_of_stay() && line.reverses.is_none()).count();
    let of_nights = standing.max(booked);
    let reductions: usize = lines.iter().map(|line| line.reduces.len()).sum();
    // The line of each night can be replaced twelve times, with its discounts.
    lines.len() >= LINES_MAX + (25 * of_nights).min(CHANGED_LINES_MAX)
        || reductions >= 10 * LINES_MAX + 25 * of_nights
}

/// Whether staff has posted so many charges that it can post no more.
pub(crate) fn takes_no_charges(reservation: &Reservation) -> bool {
    reservation.folio.lines.iter().filter(|line| line.item.is_incidental()).count() >= LINES_MAX
}

/// Appends lines, with the payers of the folio's routing.
pub(crate) fn post(folio: &mut Folio, lines: impl IntoIterator<Item = FolioLine>) {
    let since = folio.lines.len();
    post_in_place(folio, since, &[], lines);
}

/// Like [`post`], but a charge for a night gets the payer of the line after the first `since` that it replaces. A night that was
/// given up earlier does not count: its payer may have left the booking since. `extras` are those that the lines are for.
fn post_in_place(
    folio: &mut Folio,
    since: usize,
    extras: &[BookedExtra],
    lines: impl IntoIterator<Item = FolioLine>,
) {
    let key = |line: &FolioLine| {
        let (tax, extra) = line.item.key();
        (line.stay, line.date, (tax.map(str::to_owned), extra))
    };
    let of_stays = folio.lines[since..].iter().filter(|line| line.item.is_of_stay());
    let payers: BTreeMap<_, _> = of_stays.map(|line| (key(line), line.payer)).collect();
    for mut line in lines {
        if line.item.is_charge() {
            let own = key(&line);
            // An extra may have been the whole booking's until now.
            let former = payers.get(&own).or_else(|| payers.get(&(None, own.1, own.2)));
            let former = former.filter(|_| line.item.is_of_stay());
            line.payer = former.copied().unwrap_or_else(|| folio.routing.payer_of(&line, extras));
        }
        folio.lines.push(line);
    }
}

/// The time of postings, at the hotel.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Posting {
    pub now: Timestamp,
    /// The business date.
    pub today: Date,
    /// The hotel's present setting.
    pub vat_on_fees: bool,
}

impl Posting {
    pub fn at(turn: &Turn<'_>, reservation: &Reservation, now: Timestamp) -> Self {
        let facts = turn
            .get(&ROOM_TYPES, &reservation.room_type())
            .expect("a reservation's room type is never removed");
        let today = facts.times.business_date(&zone::in_turn(turn, &facts.time_zone), now);
        Self { now, today, vat_on_fees: facts.vat_on_fees }
    }

    /// Without the hotel's settings: for a preview of amounts, or for lines other than new fees.
    pub const fn on(now: Timestamp, today: Date) -> Self {
        Self { now, today, vat_on_fees: true }
    }

    /// A line of today.
    fn line(self, item: FolioItem, amount: i64, taxes: Vec<TaxAmount>) -> FolioLine {
        FolioLine { taxes, ..FolioLine::new(self.now, self.today, item, amount) }
    }

    /// Appends a line of today for the whole booking, unless the amount is 0.
    fn append(self, folio: &mut Folio, item: FolioItem, amount: i64, taxes: Vec<TaxAmount>) {
        post(folio, (amount != 0).then(|| self.line(item, amount, taxes)));
    }

    /// Appends a charge with a date of its own, unless its amount is 0.
    pub fn charge(self, folio: &mut Folio, charge: ExternalCharge, by: Option<String>) {
        let since = folio.lines.len();
        let is_day_use = matches!(&charge.item, FolioItem::Incidental { name, .. } if name == DAY_USE);
        Self { today: charge.date, ..self }.append(folio, charge.item, charge.amount, charge.taxes);
        if let Some(line) = folio.lines.get_mut(since) {
            (line.by, line.revenue_kind) = (by, is_day_use.then_some(RevenueKind::Rooms));
        }
    }

    /// The line that reverses the one with this number.
    fn reversal(self, number: u32, line: &FolioLine) -> FolioLine {
        let negative = |tax: &TaxAmount| TaxAmount { amount: -tax.amount, base: -tax.base, ..tax.clone() };
        FolioLine {
            posted_at: self.now,
            amount: -line.amount,
            taxes: line.taxes.iter().map(negative).collect(),
            reverses: Some(number),
            by: None,
            reference: None,
            moved_from: None,
            split_from: None,
            replaces: None,
            reason: None,
            meals: -line.meals,
            reduces: line.reduces.iter().map(Reduction::reversed).collect(),
            ..line.clone()
        }
    }

    /// Reverses the standing lines that are `wanted`, by their number and content.
    pub fn reverse(self, folio: &mut Folio, wanted: impl Fn(u32, &FolioLine) -> bool) {
        let lines = folio.standing().filter(|(number, line)| wanted(*number, line));
        let reversals: Vec<_> = lines.map(|(number, line)| self.reversal(number, line)).collect();
        folio.lines.extend(reversals);
    }

    /// Reverses one line that staff has posted. The discounts on it lapse.
    pub fn reverse_posted(self, reservation: &mut Reservation, number: u32) {
        let since = reservation.folio.lines.len();
        self.reverse(&mut reservation.folio, |own, _| own == number);
        self.fit_discounts(reservation, since);
    }

    /// Posts money that was paid in a former system.
    pub fn paid_elsewhere(self, folio: &mut Folio, amount: i64) {
        self.append(folio, FolioItem::PaidElsewhere, -amount, Vec::new());
    }

    /// Posts money that was paid at the channel manager.
    pub fn paid_at_channel(self, folio: &mut Folio, amount: i64) {
        self.append(folio, FolioItem::PaidAtChannel, -amount, Vec::new());
    }

    /// Posts that staff has paid back some of either.
    pub fn paid_back(self, folio: &mut Folio, method: contracts::payments::HotelMethod, amount: i64) {
        self.append(folio, FolioItem::PaidBack { method }, amount, Vec::new());
    }

    /// Opens the folio with the nights and extras of the reservation.
    pub fn open(self, reservation: &mut Reservation) {
        for part in reservation.parts.clone() {
            self.nights(reservation, &part, &[]);
        }
        self.extras(reservation);
    }

    /// Posts the extras that have got other taxes, and fits the discounts to these and to the charges that were replaced after the first
    /// `since` lines.
    pub fn finish_retaxing(self, reservation: &mut Reservation, since: usize) {
        self.extras(reservation);
        self.fit_discounts(reservation, since);
    }

    /// Gives a reservation the new stay, and its folio the difference.
    pub fn change(self, reservation: &mut Reservation, change: &StayChange) {
        let before = reservation.as_quote();
        let since = reservation.folio.lines.len();
        let guests: BTreeMap<_, _> =
            reservation.stays.iter().map(|stay| (stay.number, stay.guests())).collect();
        reservation.accept(&change.quote);
        let parts = change.quote.parts();
        let stays: Vec<_> = reservation.stays.iter().map(|stay| stay.number).collect();
        self.reverse(&mut reservation.folio, |_, line| line.item.is_of_night() && !line.is_for(&stays));
        for (part, booked_part) in
            parts.iter().zip(reservation.parts.clone()).filter(|(part, _)| !part.is_kept)
        {
            // The stay may have changed since the offer.
            let is_as_before = |night: &(Date, i64)| {
                let mut booked = before
                    .parts()
                    .iter()
                    .filter(|old| (old.part_number, old.rooms) == (part.part_number, part.rooms));
                booked.any(|old| old.priced_nights().any(|old| old == *night))
            };
            let untouched = part
                .priced_nights()
                .filter(|night| part.untouched_nights.contains(&night.0) && is_as_before(night));
            let kept: Vec<Date> = part
                .stay
                .nights()
                .take(part.nights_over.into())
                .chain(untouched.map(|(date, _)| date))
                .collect();
            self.nights(reservation, &booked_part, &kept);
        }
        self.extras(reservation);
        let past = change.quote.stay.check_in()..change.quote.first_open_night();
        let has_other_guests = |stay: &&Stay| guests.get(&stay.number) != Some(&stay.guests());
        let recounted: Vec<_> =
            reservation.stays.iter().filter(has_other_guests).map(|stay| stay.number).collect();
        self.refit_discounts(reservation, since, &[], |line| {
            line.is_for(&recounted) && !past.contains(&line.date)
        });
        self.fee(reservation, change.fee_kind(), change.penalty, since);
        self.fit_transfer_to_portal(reservation);
    }

    /// The stay does not take place: a fee replaces its nights and extras. The discounts on these lapse.
    pub fn void_stay(self, reservation: &mut Reservation, kind: FeeKind, fee: i64) {
        let since = reservation.folio.lines.len();
        let is_day_cancelled = reservation.terms.is_day_use && kind == FeeKind::Cancellation;
        self.reverse(&mut reservation.folio, |_, line| {
            line.item.is_of_stay() || (is_day_cancelled && line.is_day_price())
        });
        self.fit_discounts(reservation, since);
        self.fee(reservation, kind, fee, since);
        self.fit_transfer_to_portal(reservation);
    }

    /// Some stays have left early or have not come: a fee replaces their released nights, whose tourist taxes and extras lapse.
    pub fn shorten(self, reservation: &mut Reservation, kind: FeeKind, fee: i64) {
        let shortened = reservation.stays.iter().filter(|stay| stay.is_shortened());
        let departures: BTreeMap<_, _> =
            shortened.map(|stay: &Stay| (Some(stay.number), stay.departure())).collect();
        let folio = &mut reservation.folio;
        let since = folio.lines.len();
        self.reverse(folio, |_, line| {
            line.item.is_of_night() && departures.get(&line.stay).is_some_and(|from| line.date >= *from)
        });
        self.extras(reservation);
        self.fit_discounts(reservation, since);
        self.fee(reservation, kind, fee, since);
        self.fit_transfer_to_portal(reservation);
    }

    /// Undoes a settlement for some stays, whose states have been restored already. They get the charges that they had before it, and
    /// so does the whole booking as far as the settlement has changed its charges. Payments, refunds, incidentals and moves stay.
    pub fn restore(self, reservation: &mut Reservation, stays: &[u16], settlement: Settlement) {
        let folio = &mut reservation.folio;
        let length = settlement.lines_before;
        let last = if stays.len() == reservation.stays.len() { u32::MAX } else { settlement.lines_after };
        let since = folio.lines.len();
        let is_later = |number: u32, line: &FolioLine| {
            number > length && (line.is_for(stays) || (line.stay.is_none() && number <= last))
        };
        let is_undone = |number: u32, line: &FolioLine| {
            // A cancellation itself reverses the price of a day use.
            let is_kept = line.item.is_incidental() && number > settlement.lines_after;
            is_later(line.original(number), line)
                && !line.is_reducing()
                && !line.is_moved_away()
                && line.item.is_charge()
                && !is_kept
                && !line.item.is_extra()
        };
        let later = (1..).zip(&folio.lines).filter(|(number, line)| is_undone(*number, line));
        let reversed: BTreeSet<u32> = later.filter_map(|(_, line)| line.reverses).collect();
        // The nights go to the payer that their fee has moved to, unless only a part of it has.
        let fees: Vec<_> = folio
            .standing()
            .filter(|(number, line)| is_undone(*number, line) && line.item.is_fee())
            .collect();
        let moved_fees = fees.iter().filter(|(_, line)| {
            line.moved_from.is_some()
                && line.split_from.is_none()
                && fees.iter().all(|(_, other)| other.stay != line.stay || other.payer == line.payer)
        });
        let payers: BTreeMap<_, _> = moved_fees.map(|(_, line)| (line.stay, line.payer)).collect();
        let again = reversed.into_iter().filter_map(|number| {
            let line = folio.line(number).filter(|line| line.original(number) <= length)?;
            let moved = payers.get(&line.stay).filter(|_| line.item.is_in_room_price());
            let payer = moved.copied().unwrap_or(line.payer);
            Some(FolioLine { posted_at: self.now, payer, moved_from: None, split_from: None, ..line.clone() })
        });
        let again: Vec<_> = again.collect();
        // The portal's amount for these nights stands again. A fee that staff has entered in the meantime has lowered it.
        if let Some(record) = reservation.origin.portal.as_mut().filter(|_| !again.is_empty()) {
            let transfers =
                folio.lines.iter().take(length as usize).filter(|line| line.item == FolioItem::Collected);
            let before = -transfers.map(|line| line.amount).sum::<i64>();
            if before > 0 {
                record.money.collected = record.money.collected.max(before + record.money.settled(folio));
            }
        }
        self.reverse(folio, is_undone);
        folio.lines.extend(again);
        self.extras_in_place(reservation, length as usize);
        let settled = reservation.folio.lines.get(length as usize..settlement.lines_after as usize);
        let replaced = settled.unwrap_or_default().iter().filter(|line| line.replaces.is_some());
        let former: Vec<_> = replaced.filter_map(|line| line.reverses).collect();
        self.refit_discounts(reservation, since, &former, |_| false);
        self.fit_transfer_to_portal(reservation);
    }
}
