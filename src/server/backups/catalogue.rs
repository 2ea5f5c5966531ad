//! The objects of a target, by their names: which points they restore, and which of them are kept. Pure.

use std::collections::{BTreeMap, BTreeSet};

use protocol::Timestamp;

const TIME: &str = "%Y%m%dT%H%M%S%.3fZ";
const DAY_MILLIS: i64 = 86_400_000;
/// So many full backups are kept in any case, with all changes since: the older one serves if the newer one is damaged.
const NEWEST_KEPT: usize = 2;
/// The last points before so many breaks of the chain are kept: a restore is one, and may have been a mistake.
const BREAKS_KEPT: usize = 5;

/// A full backup, or shipped changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Object {
    /// The time of its cut. It has everything that was acknowledged before.
    pub at: Timestamp,
    /// The cut that changes continue; `None` for a full backup. Changes that begin a chain are empty, and continue their own cut.
    pub after: Option<Timestamp>,
    pub bytes: u64,
}

/// The objects from which a point is restored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Plan {
    pub full: Object,
    pub changes: Vec<Object>,
}

#[derive(Debug, Clone, Default)]
pub struct Catalogue {
    /// The oldest first.
    pub whole: BTreeSet<Object>,
    /// Those that cannot be used, with the reason.
    pub damaged: BTreeMap<Object, String>,
    /// The store's entity tags, which change with the content.
    pub tags: BTreeMap<Object, String>,
}

/// A time as in the names of objects: `20270601T031500.250Z`.
pub fn id(at: Timestamp) -> String {
    jiff::Timestamp::from_millisecond(at.millis()).unwrap_or_default().strftime(TIME).to_string()
}

/// A time for people: `2027-06-01 03:15:00 UTC`.
pub fn readable(at: Timestamp) -> String {
    jiff::Timestamp::from_millisecond(at.millis())
        .unwrap_or_default()
        .strftime("%Y-%m-%d %H:%M:%S UTC")
        .to_string()
}

/// Reads an id, a time of RFC 3339, or one of [`readable`], which stands for the end of its second.
///
/// # Errors
/// When it is neither.
pub fn parse_time(text: &str) -> Result<Timestamp, String> {
    let at = text
        .replace(" UTC", ".999Z")
        .parse::<jiff::Timestamp>()
        .map_err(|_| "write an id from `auberge backup list`, or a time such as 2027-06-01T03:15:00Z")?;
    Ok(Timestamp(at.as_millisecond()))
}

impl Object {
    pub fn name(&self) -> String {
        match self.after {
            None => format!("full/{}-{}.backup", id(self.at), self.bytes),
            Some(after) => format!("changes/{}-{}-{}.changes", id(after), id(self.at), self.bytes),
        }
    }

    fn parse(name: &str) -> Option<Self> {
        let parts: Vec<&str> = name.split_once('/')?.1.rsplit_once('.')?.0.split('-').collect();
        let (after, at, bytes) = match parts[..] {
            [at, bytes] => (None, at, bytes),
            [after, at, bytes] => (Some(parse_time(after).ok()?), at, bytes),
            _ => return None,
        };
        Some(Self { at: parse_time(at).ok()?, after, bytes: bytes.parse().ok()? })
            .filter(|object| object.name() == name)
    }
}

impl Plan {
    pub fn point(&self) -> Timestamp {
        self.changes.last().unwrap_or(&self.full).at
    }
}

impl Catalogue {
    /// Adds a listed object. Those with other names are not ours.
    pub fn add(&mut self, name: &str, size: u64, tag: Option<String>) {
        let Some(object) = Object::parse(name) else { return };
        self.tags.extend(tag.map(|tag| (object, tag)));
        self.whole.insert(object);
        if size != object.bytes {
            self.mark_damaged(object, format!("it has {size} of {} bytes", object.bytes));
        }
    }

    pub fn mark_damaged(&mut self, object: Object, why: String) {
        self.whole.remove(&object);
        self.damaged.insert(object, why);
    }

    /// Marks the objects whose tags differ from those that they first had, and adds the tags of new objects to those.
    pub fn mark_changed(&mut self, first: &mut BTreeMap<Object, String>) {
        first.retain(|object, _| self.tags.contains_key(object));
        for (object, tag) in std::mem::take(&mut self.tags) {
            if *first.entry(object).or_insert_with(|| tag.clone()) != tag && self.whole.contains(&object) {
                self.mark_damaged(object, "it was changed after it was written".to_owned());
            }
        }
    }

    /// The full backups, the oldest first.
    pub fn fulls(&self) -> impl DoubleEndedIterator<Item = &Object> {
        self.whole.iter().filter(|object| object.after.is_none())
    }

    /// The way to the latest point that is not after `until`, from the newest full backup that leads there. Two nodes may have shipped
    /// from the same cut, so the changes form a tree.
    pub fn plan(&self, until: Option<Timestamp>) -> Option<Plan> {
        let mut reached: BTreeMap<Timestamp, Object> = BTreeMap::new();
        // At each time, the full backup comes first.
        for object in self.whole.iter().filter(|object| until.is_none_or(|until| object.at <= until)) {
            if object.after.is_none_or(|after| reached.contains_key(&after)) {
                reached.entry(object.at).or_insert(*object);
            }
        }
        let (mut last, mut changes) = (*reached.values().next_back()?, Vec::new());
        while let Some(after) = last.after {
            changes.push(std::mem::replace(&mut last, reached[&after]));
        }
        changes.reverse();
        Some(Plan { full: last, changes })
    }

    /// The objects that retention deletes. The last full backup of each UTC day is kept for `keep_days`.
    pub fn expired(&self, now: Timestamp, keep_days: u32) -> Vec<Object> {
        let Some(oldest_needed) = self.fulls().nth_back(NEWEST_KEPT - 1) else { return Vec::new() };
        let needed_from = self.plan(None).map_or(oldest_needed.at, |plan| plan.full.at.min(oldest_needed.at));
        let last_of_day: BTreeMap<i64, Object> =
            self.fulls().map(|full| (full.at.millis() / DAY_MILLIS, *full)).collect();
        let is_recent =
            |object: &Object| now.millis() - object.at.millis() <= i64::from(keep_days) * DAY_MILLIS;
        let is_daily = |object: &Object| {
            last_of_day.get(&(object.at.millis() / DAY_MILLIS)) == Some(object) && is_recent(object)
        };
        let breaks =
            self.whole.iter().rev().filter(|object| object.after == Some(object.at) && is_recent(object));
        let ends =
            breaks.take(BREAKS_KEPT).filter_map(|first| self.plan(Some(Timestamp(first.at.millis() - 1))));
        let ends: BTreeSet<Object> =
            ends.flat_map(|plan| plan.changes.into_iter().chain([plan.full])).collect();
        let all = self.whole.iter().chain(self.damaged.keys());
        all.filter(|object| object.at < needed_from && !is_daily(object) && !ends.contains(object))
            .copied()
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOUR: i64 = 3_600_000;

    /// In hours: `(None, at)` is a full backup.
    fn object((after, at): (Option<i64>, i64)) -> Object {
        Object { at: Timestamp(at * HOUR), after: after.map(|after| Timestamp(after * HOUR)), bytes: 9 }
    }

    fn catalogue(objects: &[(Option<i64>, i64)]) -> Catalogue {
        let mut catalogue = Catalogue::default();
        objects.iter().for_each(|one| catalogue.add(&object(*one).name(), 9, None));
        catalogue
    }

    fn way(catalogue: &Catalogue, until: Option<i64>) -> Vec<i64> {
        let plan = catalogue.plan(until.map(|until| Timestamp(until * HOUR)));
        plan.iter()
            .flat_map(|plan| [&plan.full].into_iter().chain(&plan.changes))
            .map(|one| one.at.millis() / HOUR)
            .collect()
    }

    #[test]
    fn the_latest_point_is_reached_around_forks_gaps_and_damage() {
        // A fork at 3, and changes at 8 whose full backup was never completed.
        let mut all = catalogue(&[
            (None, 1),
            (Some(1), 1),
            (Some(1), 2),
            (Some(2), 3),
            (None, 3),
            (Some(3), 4),
            (Some(3), 5),
            (Some(5), 6),
            (Some(8), 8),
            (Some(8), 9),
        ]);
        all.add("full/notes.txt", 1, None);
        assert_eq!(
            (way(&all, None), way(&all, Some(4)), way(&all, Some(0))),
            (vec![3, 5, 6], vec![3, 4], vec![])
        );
        all.add(&object((None, 3)).name(), 8, None);
        assert_eq!(way(&all, None), [1, 2, 3, 5, 6]);
        all.add(&object((Some(3), 5)).name(), 0, None);
        assert_eq!((way(&all, None), all.damaged.len()), (vec![1, 2, 3, 4], 2));
    }

    #[test]
    fn the_state_before_a_restore_outlasts_further_restores() {
        let all = catalogue(&[
            (None, 1),
            (Some(1), 2),
            (None, 3),
            (Some(3), 3),
            (None, 4),
            (Some(4), 4),
            (None, 5),
        ]);
        assert_eq!(all.expired(Timestamp(6 * HOUR), 1), [object((Some(3), 3))]);
        assert_eq!(all.expired(Timestamp(60 * HOUR), 1).len(), 4);
    }

    #[test]
    fn an_object_that_was_overwritten_stays_damaged() {
        let mut first = BTreeMap::new();
        for (tag, damaged) in [("a", 0), ("a", 0), ("b", 1), ("b", 1)] {
            let mut listed = Catalogue::default();
            listed.add(&object((None, 1)).name(), 9, Some(tag.to_owned()));
            listed.mark_changed(&mut first);
            assert_eq!(listed.damaged.len(), damaged);
        }
    }

    #[test]
    fn a_printed_time_names_the_point_that_it_was_printed_for() {
        let at = Timestamp(1_800_000_000_250);
        assert_eq!(
            (parse_time(&id(at)), parse_time(&readable(at))),
            (Ok(at), Ok(Timestamp(1_800_000_000_999)))
        );
    }

    #[test]
    fn retention_keeps_the_two_newest_and_one_of_each_recent_day() {
        let all = catalogue(&[
            (None, 1),
            (None, 50),
            (Some(50), 60),
            (None, 60),
            (None, 80),
            (Some(80), 81),
            (None, 90),
            (Some(90), 91),
        ]);
        assert_eq!(all.expired(Timestamp(96 * HOUR), 2), [(None, 1), (None, 50), (Some(50), 60)].map(object));
        assert_eq!(
            catalogue(&[(None, 1), (None, 2)]).expired(Timestamp(9_999 * HOUR), 1),
            [],
            "the last ones never expire"
        );
    }
}
