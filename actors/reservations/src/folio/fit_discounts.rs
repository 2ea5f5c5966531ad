//! Discounts follow their charges. Every posting that reverses charges calls [`Posting::fit_discounts`], so a standing discount
//! reduces only standing lines.
//!
//! A discount has a share of each of its lines. A share passes to the line that replaces its own, or lapses. For example, 30 off three
//! nights is 10 off each. If a night is dropped, the discount is reversed and a new line has the other 20. If a night moves to a
//! company, the guest gets a line of 20 and the company one of 10.
//!
//! A [`FolioItem::Share`] follows in the same way, after all discounts. It keeps its amount as far as they leave that much.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use contracts::reservations::{Folio, FolioItem, FolioLine, Payer, Reduction, Reservation};
use domain::Date;

use super::Posting;
use super::discounts::reducing;
use super::remainders::Remainders;
use super::share_line::splits;

/// The new state of a discount.
struct Draft<'a> {
    line: &'a FolioLine,
    /// The lines that it has now.
    standing: Vec<u32>,
    shares: Vec<Reduction>,
    is_changed: bool,
}

impl<'a> Draft<'a> {
    const fn new(line: &'a FolioLine) -> Self {
        Self { line, standing: Vec::new(), shares: Vec::new(), is_changed: false }
    }
}

/// The standing charges of a folio.
struct Charges<'a> {
    folio: &'a Folio,
    remainders: Remainders<'a>,
    /// The standing line that has taken the place of each reversed one, if there is one.
    successors: BTreeMap<u32, u32>,
    /// The lines with a percentage tourist tax that another number of guests now shares.
    recounted: BTreeSet<u32>,
}

impl Posting {
    /// Fits the discounts to the charges, after the postings that follow the first `since` lines.
    pub(super) fn fit_discounts(self, reservation: &mut Reservation, since: usize) {
        self.refit_discounts(reservation, since, &[], |_| false);
    }

    /// [`Self::fit_discounts`], for two steps that do more.
    ///
    /// Charges are posted again when the step that ended them is undone. That step had replaced the discounts with the `former`
    /// numbers, and their shares of these charges return.
    ///
    /// A change may give some lines other guests. A percentage tourist tax does not change with them, but a waiver's part of it
    /// does: it has all of the tax of one guest, and half of it once a second one is added.
    pub(super) fn refit_discounts(
        self,
        reservation: &mut Reservation,
        since: usize,
        former: &[u32],
        has_other_guests: impl Fn(&FolioLine) -> bool,
    ) {
        let folio = &reservation.folio;
        if folio.lines.iter().all(|line| line.reduces.is_empty()) {
            return;
        }
        let remainders = Remainders::new(reservation);
        let mut charges =
            Charges { folio, remainders, successors: successors(folio, since), recounted: BTreeSet::new() };
        charges.recount(has_other_guests);
        // By the first number of each discount.
        let mut drafts: BTreeMap<u32, Draft<'_>> = BTreeMap::new();
        let mut standing: Vec<_> = folio.standing().filter(|(_, line)| line.is_reducing()).collect();
        standing.sort_by_key(|(_, line)| line.item.is_share());
        for (number, line) in standing {
            let draft = drafts.entry(first_number(number, line)).or_insert_with(|| Draft::new(line));
            draft.standing.push(number);
            if line.is_taken_over() {
                continue;
            }
            for share in &line.reduces {
                if charges.remainders.by_number.contains_key(&share.line)
                    && !charges.is_recounted(line, share)
                {
                    draft.shares.push(share.clone());
                } else {
                    draft.shares.extend(charges.pass_on(line, share));
                    draft.is_changed = true;
                }
            }
        }
        let withdrawn = withdrawn(folio);
        for (number, line) in former.iter().filter_map(|number| Some((*number, folio.line(*number)?))) {
            let first = first_number(number, line);
            if withdrawn.contains(&first) || line.is_taken_over() {
                continue;
            }
            let draft = drafts.entry(first).or_insert_with(|| Draft::new(line));
            // A share reduces only one charge, and this one has its charge already.
            if line.item.is_share() && !draft.shares.is_empty() {
                continue;
            }
            for share in &line.reduces {
                let is_back =
                    |own: &u32| *own as usize > since && draft.shares.iter().all(|has| has.line != *own);
                if charges.successors.get(&share.line).is_some_and(is_back) {
                    draft.shares.extend(charges.pass_on(line, share));
                    draft.is_changed = true;
                }
            }
        }
        let changed = drafts.into_iter().filter(|(_, draft)| draft.is_changed);
        let lines: Vec<_> = changed.flat_map(|(first, draft)| self.replace(folio, first, draft)).collect();
        reservation.folio.lines.extend(lines);
    }

    /// The lines that give the discount with this number other shares.
    pub(super) fn with_shares(self, folio: &Folio, number: u32, shares: Vec<Reduction>) -> Vec<FolioLine> {
        let Some(line) = folio.line(number) else { return Vec::new() };
        let standing = if line.item.is_share() { vec![number, number + 1] } else { vec![number] };
        self.replace(folio, first_number(number, line), Draft { standing, shares, ..Draft::new(line) })
    }

    /// The reversals of a discount's lines, and a new line for each payer of its charges.
    fn replace(self, folio: &Folio, first: u32, draft: Draft<'_>) -> Vec<FolioLine> {
        let replaces = Some(first);
        let reversal =
            |number: &u32| Some(FolioLine { replaces, ..self.reversal(*number, folio.line(*number)?) });
        let mut lines: Vec<_> = draft.standing.iter().filter_map(reversal).collect();
        let mut by_payer: BTreeMap<Payer, Vec<Reduction>> = BTreeMap::new();
        for share in draft.shares {
            let payer = folio.line(share.line).map_or(draft.line.payer, |reduced| reduced.payer);
            by_payer.entry(payer).or_default().push(share);
        }
        for (payer, shares) in by_payer {
            let line =
                FolioLine { posted_at: self.now, payer, replaces, moved_from: None, ..draft.line.clone() };
            lines.extend(self.with_counterpart(folio, first, reducing(folio, line, shares)));
        }
        lines
    }
}

impl Charges<'_> {
    /// Takes the waivers and splits off the percentage tourist taxes of lines with other guests. Such a line is then its own successor.
    fn recount(&mut self, has_other_guests: impl Fn(&FolioLine) -> bool) {
        let folio = self.folio;
        let has_percentage =
            |line: &FolioLine| line.taxes.iter().any(|tax| tax.is_tourist_tax() && tax.rate.is_some());
        let waivers = folio.standing().filter(|(_, line)| line.item == FolioItem::TaxWaiver);
        for share in waivers.flat_map(|(_, line)| &line.reduces) {
            if folio.line(share.line).is_some_and(|line| has_percentage(line) && has_other_guests(line)) {
                self.recounted.insert(share.line);
                if let Some(rest) = self.remainders.by_number.get_mut(&share.line) {
                    rest.apply(share.reversed(), true);
                    self.successors.insert(share.line, share.line);
                }
            }
        }
        for (_, share) in splits(folio).into_iter().filter(|(_, share)| self.recounted.contains(&share.line))
        {
            if let Some(rest) = self.remainders.by_number.get_mut(&share.line) {
                rest.apply(share.reversed(), false);
            }
        }
    }

    fn is_recounted(&self, discount: &FolioLine, share: &Reduction) -> bool {
        matches!(discount.item, FolioItem::TaxWaiver | FolioItem::Share { .. })
            && self.recounted.contains(&share.line)
    }

    /// The share of a reversed line, as far as its successor can take it. On an equal line it has the same taxes.
    fn pass_on(&mut self, discount: &FolioLine, old: &Reduction) -> Option<Reduction> {
        let currency = self.remainders.currency;
        let is_waiver = discount.item == FolioItem::TaxWaiver;
        let is_recounted = self.is_recounted(discount, old);
        let reduced = self.folio.line(old.line)?;
        let rest = self.remainders.by_number.get_mut(self.successors.get(&old.line)?)?;
        let is_equal = (reduced.amount, &reduced.taxes) == (rest.line.amount, &rest.line.taxes);
        if is_equal && !is_recounted && -old.amount < rest.amount && -old.persons <= rest.persons {
            Some(rest.apply(old.clone(), is_waiver))
        } else if is_waiver {
            rest.waive(-old.persons, currency)
        } else {
            rest.cut(-old.amount, old.persons != 0)
        }
    }
}

/// The first numbers of the lines that were reversed and not replaced.
fn withdrawn(folio: &Folio) -> BTreeSet<u32> {
    let reversed = folio.lines.iter().filter(|line| line.replaces.is_none()).filter_map(|line| line.reverses);
    reversed.filter_map(|number| Some(first_number(number, folio.line(number)?))).collect()
}

/// The number of the first line of a charge or a discount.
fn first_number(number: u32, line: &FolioLine) -> u32 {
    line.replaces.or(line.moved_from).unwrap_or(number)
}

/// The stay, the [key](FolioItem::key) and the date of a night, a tax, an extra or a day use.
type Subject<'a> = (Option<u16>, (Option<&'a str>, Option<domain::ExtraId>), Date);

fn subject(line: &FolioLine) -> Option<Subject<'_>> {
    let key = if line.is_day_price() { (Some(super::DAY_USE), None) } else { line.item.key() };
    (line.item.is_of_stay() || line.is_day_price()).then_some((line.stay, key, line.date))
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
            let (stay, key, _) = own.filter(|_| index >= since)?;
            added.get_mut(&(stay, key))?.pop_front()
        });
        successors.extend(successor.map(|successor| (number, successor)));
    }
    successors
}
