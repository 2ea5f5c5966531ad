//! Discounts follow their charges. Every posting that reverses charges ends with [`Posting::refit`], so a standing discount reduces only
//! standing lines. A discount that changes is reversed, and a new line has its rest.
//!
//! A share that [is bound](FolioLine::is_bound_to) to its line passes to the line that replaces it, or lapses. The other shares of a
//! discount are its *pool*, whose amount depends on the price of the whole booking.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use contracts::reservations::{
    DiscountKind, Folio, FolioItem, FolioLine, Payer, Reduction, Reservation, Settlement,
};
use domain::Date;
use domain::pricing::allocate;

use super::Posting;
use super::discounts::{rank, reducing, sum};
use super::remainders::Remainders;

/// Why charges were reversed.
#[derive(Clone, Copy)]
pub(super) enum Cause<'a> {
    /// Staff has moved or reversed them.
    Correction,
    /// Nights with this `price` have become cheaper by `saved`, after any fee.
    Change { saved: i64, price: i64 },
    /// No stay takes place.
    Void,
    /// A settlement of these stays is undone, and with it the `later` discounts, by their first number and their content.
    Undo { settlement: Settlement, stays: &'a [u16], later: &'a dyn Fn(u32, &FolioLine) -> bool },
}

/// The new state of a discount for one payer. Amounts are positive.
struct Draft<'a> {
    line: &'a FolioLine,
    /// The lines that it has now.
    standing: Vec<u32>,
    /// Each with the payer that it gets.
    bound: Vec<(Payer, Reduction)>,
    pooled: Vec<(Payer, Reduction)>,
    /// The part of the pool that never had a charge.
    unlinked: i64,
    /// The part of the pool that has lost its charges.
    unplaced: i64,
    /// The part of the pool that lapses.
    lapsing: i64,
    /// The bound shares of nights that are gone.
    of_lost_nights: i64,
    is_changed: bool,
}

impl<'a> Draft<'a> {
    const fn new(line: &'a FolioLine) -> Self {
        Self {
            line,
            standing: Vec::new(),
            bound: Vec::new(),
            pooled: Vec::new(),
            unlinked: 0,
            unplaced: 0,
            lapsing: 0,
            of_lost_nights: 0,
            is_changed: false,
        }
    }

    fn placed(&self) -> i64 {
        sum(self.pooled.iter().map(|(_, reduction)| reduction))
    }

    fn pool(&self) -> i64 {
        self.placed() + self.unlinked + self.unplaced
    }

    /// Whether it is money that was given back.
    const fn is_goodwill(&self) -> bool {
        self.line.by.is_none()
    }
}

/// By the first number of each discount, and its payer.
type Drafts<'a> = BTreeMap<(u32, Payer), Draft<'a>>;

/// The charges of a folio whose lines after the first `since` are new.
struct Charges<'a> {
    folio: &'a Folio,
    since: usize,
    remainders: Remainders<'a>,
    /// The standing line that has taken the place of each reversed one, if there is one.
    successors: BTreeMap<u32, u32>,
}

impl Posting {
    /// Fits the discounts to the charges, after the postings that follow the first `since` lines.
    pub(super) fn refit(self, reservation: &mut Reservation, since: usize, cause: Cause<'_>) {
        let folio = &reservation.folio;
        if !folio.lines.iter().any(FolioLine::is_reducing) {
            return;
        }
        let mut charges = Charges {
            folio,
            since,
            remainders: Remainders::of(reservation),
            successors: successors(folio, since),
        };
        let mut drafts = Drafts::new();
        for (number, line) in folio.standing().filter(|(_, line)| line.is_reducing() && line.amount < 0) {
            let draft =
                drafts.entry((first_number(number, line), line.payer)).or_insert_with(|| Draft::new(line));
            draft.standing.push(number);
            draft.unlinked -= line.amount + sum(&line.reduces);
            line.reduces.iter().for_each(|reduction| charges.carry(draft, reduction));
        }
        match cause {
            Cause::Correction => {}
            Cause::Change { saved, price } => charges.shrink(&mut drafts, saved, price),
            Cause::Void => drafts.values_mut().for_each(|draft| draft.lapsing = draft.pool()),
            Cause::Undo { settlement, stays, later } => {
                for (_, draft) in drafts.iter_mut().filter(|(key, draft)| later(key.0, draft.line)) {
                    draft.lapsing = draft.pool();
                }
                charges.revive(&mut drafts, settlement, stays);
            }
        }
        // Those that shrink make room for the others.
        for draft in drafts.values_mut().filter(|draft| draft.lapsing > draft.unplaced) {
            charges.place(draft);
        }
        drafts.values_mut().for_each(|draft| charges.place(draft));
        let changed = drafts.into_iter().filter(|(_, draft)| draft.is_changed);
        let lines: Vec<_> =
            changed.flat_map(|((first, _), draft)| self.replace(folio, first, draft)).collect();
        reservation.folio.lines.extend(lines);
    }

    /// The reversals of a discount's lines, and a new line for each payer.
    fn replace(self, folio: &Folio, first: u32, draft: Draft<'_>) -> Vec<FolioLine> {
        let replaces = Some(first);
        let old = draft.line;
        let reversal =
            |number: &u32| Some(FolioLine { replaces, ..self.reversal(*number, folio.line(*number)?) });
        let mut lines: Vec<_> = draft.standing.iter().filter_map(reversal).collect();
        let mut by_payer = BTreeMap::from([(old.payer, Vec::new())]);
        for (payer, reduction) in draft.bound.into_iter().chain(draft.pooled) {
            by_payer.entry(payer).or_default().push(reduction);
        }
        for (payer, reduces) in by_payer {
            let line = FolioLine { posted_at: self.now, payer, replaces, moved_from: None, ..old.clone() };
            let line = reducing(folio, line, reduces, if payer == old.payer { draft.unlinked } else { 0 });
            lines.extend((line.amount != 0).then_some(line));
        }
        lines
    }
}

impl<'a> Charges<'a> {
    /// Enters a share of a standing discount in its draft.
    fn carry(&mut self, draft: &mut Draft<'a>, reduction: &Reduction) {
        let folio = self.folio;
        let discount = draft.line;
        let Some(reduced) = folio.line(reduction.line) else { return };
        let kept = if self.remainders.by_number.contains_key(&reduction.line) {
            Some((discount.payer, reduction.clone()))
        } else {
            draft.is_changed = true;
            self.follow(discount, reduction)
        };
        let lost = kept.as_ref().map_or(0, |(_, kept)| kept.amount) - reduction.amount;
        if discount.is_bound_to(reduced) {
            if kept.is_none() && is_night(reduced) && discount.discount == DiscountKind::Named {
                draft.of_lost_nights += lost;
            }
            draft.bound.extend(kept);
        } else {
            draft.unplaced += lost;
            draft.pooled.extend(kept);
        }
    }

    /// The share of a reversed line, as far as its successor can take it. On an equal line it has the same taxes.
    fn follow(&mut self, discount: &FolioLine, old: &Reduction) -> Option<(Payer, Reduction)> {
        let folio = self.folio;
        let currency = self.remainders.currency;
        let is_waiver = discount.discount.is_waiver();
        let reduced = folio.line(old.line)?;
        let rest = self.remainders.by_number.get_mut(self.successors.get(&old.line)?)?;
        let is_equal = (reduced.amount, &reduced.taxes) == (rest.line.amount, &rest.line.taxes);
        let reduction = if is_equal && -old.amount < rest.amount && -old.persons <= rest.persons {
            rest.apply(old.clone(), is_waiver)
        } else if is_waiver {
            rest.waive(-old.persons, currency)?
        } else {
            rest.cut(-old.amount, old.persons != 0)?
        };
        Some((if discount.payer == reduced.payer { rest.line.payer } else { discount.payer }, reduction))
    }

    /// Sets the amounts that lapse with a cheaper stay. Money that was given back counts as a part of the saving. A discount that staff
    /// has posted shrinks in proportion.
    fn shrink(&mut self, drafts: &mut Drafts<'a>, saved: i64, price: i64) {
        let saved = (saved - self.pass_to_fees(drafts)).max(0);
        let increment = self.remainders.currency.rounding_increment();
        let (goodwill, posted): (Vec<_>, Vec<_>) = drafts.values_mut().partition(|draft| draft.is_goodwill());
        let pools: Vec<i64> = posted.iter().map(|draft| draft.pool()).collect();
        let share = allocate(pools.iter().sum(), &[saved, (price - saved).max(0)], increment)[0].min(saved);
        for (draft, lapsing) in posted.into_iter().zip(allocate(share, &pools, increment)) {
            draft.lapsing = lapsing;
        }
        let mut left = saved - share;
        for draft in goodwill {
            draft.lapsing = draft.pool().min(left);
            left -= draft.lapsing;
        }
    }

    /// By the same rules, discounts that name nights which were given up pass to the fee for these. Returns the amount that lapses.
    fn pass_to_fees(&mut self, drafts: &mut Drafts<'a>) -> i64 {
        let folio = self.folio;
        let since = self.since;
        let increment = self.remainders.currency.rounding_increment();
        let is_new_fee = |number: u32, line: &FolioLine| {
            (number as usize > since && matches!(line.item, FolioItem::Fee(_))).then_some(0_u8)
        };
        let is_given_up = |line: &&FolioLine| {
            is_night(line) && line.reverses.is_some_and(|number| !self.successors.contains_key(&number))
        };
        let given_up: i64 = folio.lines[since..].iter().filter(is_given_up).map(|line| -line.amount).sum();
        let fees = self.remainders.left(&is_new_fee).min(given_up);
        let mut lapsed = 0_i64;
        for draft in drafts.values_mut().filter(|draft| draft.of_lost_nights > 0) {
            let lost = draft.of_lost_nights;
            let payer = draft.line.payer;
            let lapsing = if draft.is_goodwill() {
                lost.min(given_up - fees - lapsed).max(0)
            } else {
                allocate(lost, &[given_up - fees, fees], increment)[0]
            };
            let passed = self.remainders.spread(lost - lapsing, &is_new_fee);
            lapsed += lost - sum(&passed);
            draft.bound.extend(passed.into_iter().map(|reduction| (payer, reduction)));
        }
        lapsed
    }

    /// Gives the discounts back the shares that have lapsed in a settlement of these stays.
    fn revive(&mut self, drafts: &mut Drafts<'a>, settlement: Settlement, stays: &[u16]) {
        let folio = self.folio;
        let posted = folio.lines.get(settlement.lines_before as usize..settlement.lines_after as usize);
        for line in posted.unwrap_or_default() {
            let is_own = line.discount == DiscountKind::Spread || line.stay.is_none() || line.is_for(stays);
            let Some(first) = line.replaces.filter(|_| is_own) else { continue };
            let reversed = line.reverses.and_then(|number| folio.line(number));
            let draft =
                drafts.entry((first, line.payer)).or_insert_with(|| Draft::new(reversed.unwrap_or(line)));
            let is_bound =
                |share: &&Reduction| folio.line(share.line).is_some_and(|reduced| line.is_bound_to(reduced));
            // A reversal adds the pool from before, and its replacement takes off the one from afterwards.
            draft.unplaced += line.amount + sum(line.reduces.iter().filter(is_bound));
            let Some(reversed) = reversed else { continue };
            let has_share: BTreeSet<u32> = draft.bound.iter().map(|(_, share)| share.line).collect();
            for share in reversed.reduces.iter().filter(is_bound) {
                let is_back = |number: &u32| *number as usize > self.since && !has_share.contains(number);
                if self.successors.get(&share.line).is_some_and(is_back) {
                    draft.is_changed = true;
                    draft.bound.extend(self.follow(reversed, share));
                }
            }
        }
    }

    /// Gives a pool that has changed its charges: the new nights and fees first, and never those that are due at the hotel.
    fn place(&mut self, draft: &mut Draft<'a>) {
        if (draft.unplaced, draft.lapsing) == (0, 0) {
            return;
        }
        let placed = draft.placed();
        let payer = draft.line.payer;
        let since = self.since;
        let is_price = |line: &FolioLine| line.item.is_charge() && !line.item.is_due_at_hotel();
        // The rounding difference of a tax can be negative.
        let others = self.folio.standing().filter(|(_, line)| is_price(line) && !line.is_reducing());
        let negative: i64 = others.map(|(_, line)| line.amount.min(0)).sum();
        let room = self.remainders.left(&|_, line| is_price(line).then_some(0)) + negative;
        let wanted = (draft.pool() - draft.lapsing).min(placed + room).max(0);
        let shrinks = wanted < placed;
        if shrinks {
            for (_, reduction) in std::mem::take(&mut draft.pooled) {
                if let Some(rest) = self.remainders.by_number.get_mut(&reduction.line) {
                    rest.apply(reduction.reversed(), false);
                }
            }
        }
        let more = self.remainders.spread(wanted - draft.placed(), &|number, line| {
            let is_new = number as usize > since
                && (is_night(line) || line.follows_night_price() || matches!(line.item, FolioItem::Fee(_)));
            let is_first = is_new && !shrinks && line.payer == payer;
            is_price(line).then(|| if is_first { 0 } else { 1 + rank(line, payer) })
        });
        draft.pooled.extend(more.into_iter().map(|reduction| (payer, reduction)));
        (draft.unlinked, draft.unplaced, draft.lapsing, draft.is_changed) = (0, 0, 0, true);
    }
}

/// The booker's discounts on the price of the stay, as a positive amount. They are set off against the fee if it does not take place.
pub(super) fn granted_on_stay(folio: &Folio) -> i64 {
    let of_line = |(_, line): (u32, &FolioLine)| {
        let is_other = |reduced: &FolioLine| {
            let is_price = (is_night(reduced) || reduced.item.is_extra()) && !line.discount.is_waiver();
            line.is_bound_to(reduced) && !is_price
        };
        -line.amount - sum(line.reduces.iter().filter(|share| folio.line(share.line).is_some_and(is_other)))
    };
    folio
        .standing()
        .filter(|(_, line)| line.item.is_discount() && line.payer == Payer::Booker)
        .map(of_line)
        .sum()
}

const fn is_night(line: &FolioLine) -> bool {
    matches!(line.item, FolioItem::RoomNight { .. })
}

/// The number of the first line of a charge or a discount.
fn first_number(number: u32, line: &FolioLine) -> u32 {
    line.replaces.or(line.moved_from).unwrap_or(number)
}

/// The stay, the name and the date of a night, a tax or an extra.
fn subject(line: &FolioLine) -> Option<(Option<u16>, &str, Date)> {
    match &line.item {
        FolioItem::RoomNight { .. } => Some((line.stay, "", line.date)),
        FolioItem::Tax { name, .. } | FolioItem::Extra { name, .. } => {
            Some((line.stay, name.as_str(), line.date))
        }
        _ => None,
    }
}

/// A charge is succeeded by its copy for another payer, or by a later line with its subject. If the postings after the first `since`
/// lines have moved a stay, its new dates succeed those that it has given up, in their order.
fn successors(folio: &Folio, since: usize) -> BTreeMap<u32, u32> {
    let mut copies = BTreeMap::new();
    let mut by_subject = BTreeMap::new();
    let mut added: BTreeMap<_, VecDeque<u32>> = BTreeMap::new();
    let replaced: BTreeSet<_> =
        folio.lines[since..].iter().filter(|line| line.reverses.is_some()).filter_map(subject).collect();
    for (number, line) in folio.standing().filter(|(_, line)| line.is_reducible()) {
        copies.insert(first_number(number, line), number);
        let Some(own) = subject(line) else { continue };
        by_subject.insert(own, number);
        if number as usize > since && !replaced.contains(&own) {
            added.entry((own.0, own.1)).or_default().push_back(number);
            // An extra of the whole booking that has passed to a stay is posted again as that stay's.
            by_subject.entry((None, own.1, own.2)).or_insert(number);
        }
    }
    let mut successors = BTreeMap::new();
    for (index, number) in
        folio.lines.iter().enumerate().filter_map(|(index, line)| Some((index, line.reverses?)))
    {
        let Some(line) = folio.line(number).filter(|line| line.is_reducible()) else { continue };
        let own = subject(line);
        let copy = copies.get(&first_number(number, line)).copied();
        let same = copy.or_else(|| by_subject.get(&own?).copied().filter(|later| *later > number));
        let successor = same.or_else(|| {
            let (stay, name, _) = own.filter(|_| index >= since)?;
            added.get_mut(&(stay, name))?.pop_front()
        });
        successors.extend(successor.map(|successor| (number, successor)));
    }
    successors
}
