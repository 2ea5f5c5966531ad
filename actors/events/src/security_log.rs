//! The security log: appending, reading and removing entries.
//!
//! Anybody can cause failed sign-ins. Each kind therefore has its own limit, and repeated failures of an account share an entry.
//! So do a person's mails to many guests, which would bury the hotel's other entries.

use contracts::events::{
    ListSecurityEntries, RecordSecurityEntry, Refusal, SecurityEntry, SecurityKind, SecurityPage,
};
use contracts::{scope, staff_may};
use domain::{EventId, SecurityEntryId};
use group::View;
use protocol::Principal;

use crate::state::{
    ENTRIES_BY_HOTEL, ENTRIES_BY_KIND, ENTRIES_BY_PARTY, ENTRY_COUNTS, LATEST_REPEATS, LATEST_SECURITY_ENTRY,
    SECURITY_ENTRIES, limits, party_key, repeat_key,
};
use crate::{Timer, Turn};

#[group::handler]
fn record(turn: &mut Turn<'_>, action: RecordSecurityEntry) {
    let latest = repeat_key(&action).and_then(|key| turn.scan(&LATEST_REPEATS, &key, 1).pop());
    let latest = latest.and_then(|(_, id)| turn.get(&SECURITY_ENTRIES, &id));
    if let Some(mut entry) = latest
        && entry.action.hotel == action.hotel
        && action.at.0.abs_diff(entry.action.at.0) / 1000 < limits::SHARED_ENTRY_SECS.unsigned_abs()
    {
        entry.count = entry.count.saturating_add(1);
        return turn.put(&SECURITY_ENTRIES, &entry.id, &entry);
    }
    // While the log has entries, each timer sets the next.
    if !SecurityKind::ALL.iter().any(|kind| turn.has(&ENTRY_COUNTS, &(*kind as u8))) {
        turn.schedule(turn.now().plus_secs(limits::SECURITY_ENTRY_SECS), Timer::RemoveOldSecurityEntries);
    }
    let kind = action.kind as u8;
    if turn.get(&ENTRY_COUNTS, &kind).is_some_and(|count| count >= u64::from(limits::SECURITY_ENTRIES_MAX))
        && let Some(((_, oldest), ())) = turn.scan(&ENTRIES_BY_KIND, &(kind,), 1).pop()
    {
        turn.remove(&SECURITY_ENTRIES, &oldest);
    }
    let next = turn.get(&LATEST_SECURITY_ENTRY, &0).map_or(0, |latest| latest.0 + 1);
    let id = SecurityEntryId(next.max(EventId::first_at(turn.now()).0));
    turn.put(&LATEST_SECURITY_ENTRY, &0, &id);
    turn.put(&SECURITY_ENTRIES, &id, &SecurityEntry { id, action, count: 1 });
}

/// Removes the entries that are older than a year.
pub(crate) fn remove_old(turn: &mut Turn<'_>) {
    let now = turn.now();
    let due_at = |id: SecurityEntryId| EventId(id.0).time().plus_secs(limits::SECURITY_ENTRY_SECS);
    for (id, _) in turn.scan_while(&SECURITY_ENTRIES, &(), None, limits::REMOVED_MAX, |id| due_at(*id) <= now)
    {
        turn.remove(&SECURITY_ENTRIES, &id);
    }
    if let Some((oldest, _)) = turn.first(&SECURITY_ENTRIES, 1).pop() {
        let due = due_at(oldest);
        let next = if due <= now { now } else { due.max(now.plus_secs(limits::REMOVE_PAUSE_SECS)) };
        turn.schedule(next, Timer::RemoveOldSecurityEntries);
    }
}

#[group::handler]
fn list(view: &View<'_>, caller: &Principal, request: &ListSecurityEntries) -> Result<SecurityPage, Refusal> {
    let is_manager = request.filter.hotel.is_some_and(|hotel| staff_may(caller, hotel, scope::STAFF_READ));
    if is_manager || caller.has_scope(scope::CLUSTER_MANAGE) {
        return Ok(find(view, request));
    }
    let scope = if request.filter.hotel.is_some() { scope::STAFF_READ } else { scope::CLUSTER_MANAGE };
    Err(Refusal::MissingScope { scopes: vec![scope.to_owned()] })
}

fn find(view: &View<'_>, request: &ListSecurityEntries) -> SecurityPage {
    let before = request.before.unwrap_or(SecurityEntryId(u128::MAX));
    let filter = &request.filter;
    // The hotel comes first: only its index keeps the entries of other hotels out.
    if let Some(hotel) = filter.hotel {
        let keys = view.scan_after(&ENTRIES_BY_HOTEL, &(hotel,), &(hotel, before), true);
        page(view, request, keys.map(|((_, id), ())| id))
    } else if let Some(id) = filter.user.map(|user| user.to_string()).or_else(|| filter.actor.clone()) {
        let party = party_key(&id);
        let keys = view.scan_after(&ENTRIES_BY_PARTY, &(party,), &(party, before), true);
        page(view, request, keys.map(|((_, id), ())| id))
    } else if let Some(kind) = filter.kind {
        let keys = view.scan_after(&ENTRIES_BY_KIND, &(kind as u8,), &(kind as u8, before), true);
        page(view, request, keys.map(|((_, id), ())| id))
    } else {
        page(view, request, view.scan_after(&SECURITY_ENTRIES, &(), &before, true).map(|(id, _)| id))
    }
}

/// The first entries among `ids` that pass the filter.
fn page(
    view: &View<'_>,
    request: &ListSecurityEntries,
    ids: impl Iterator<Item = SecurityEntryId>,
) -> SecurityPage {
    let filter = &request.filter;
    let matches = |SecurityEntry { action, .. }: &SecurityEntry| {
        filter.kind.is_none_or(|kind| action.kind == kind)
            && filter.user.is_none_or(|user| action.user == Some(user))
            && (filter.actor.is_none() || action.actor == filter.actor)
    };
    let mut entries = Vec::new();
    let mut last = None;
    for id in ids {
        let entry = view.get(&SECURITY_ENTRIES, &id).filter(matches);
        if entry.is_some() && entries.len() == usize::from(request.limit) {
            return SecurityPage { entries, next: last };
        }
        entries.extend(entry);
        last = Some(id);
    }
    SecurityPage { entries, next: None }
}

#[cfg(test)]
mod tests {
    use contracts::events::SecurityFilter;
    use domain::{HotelId, UserId};
    use group::testing::Bench;

    use super::*;
    use crate::Events;

    const ANN: UserId = UserId(1);

    fn by_user(bench: &Bench<Events>, kind: SecurityKind, user: UserId) {
        let entry = RecordSecurityEntry::by_user(kind, user, bench.now());
        bench.call(&Principal::service("users"), entry).unwrap();
    }

    fn fail(bench: &Bench<Events>, user: Option<UserId>) {
        let entry =
            RecordSecurityEntry::new(SecurityKind::SignInFailed, &Principal::anonymous(), bench.now());
        bench.call(&Principal::service("users"), entry.about(user)).unwrap();
    }

    /// Kind, account and count of all entries, read in pages of two.
    fn read(bench: &Bench<Events>, filter: &SecurityFilter) -> Vec<(SecurityKind, Option<UserId>, u32)> {
        assert_eq!(bench.violations(), Vec::<String>::new());
        let reader = Principal { scopes: vec![scope::CLUSTER_MANAGE.to_owned()], ..Principal::default() };
        let mut found = Vec::new();
        let mut before = None;
        loop {
            let page = bench
                .call(&reader, ListSecurityEntries { before, limit: 2, filter: filter.clone() })
                .unwrap();
            found
                .extend(page.entries.iter().map(|entry| (entry.action.kind, entry.action.user, entry.count)));
            before = page.next;
            if before.is_none() {
                return found;
            }
        }
    }

    #[test]
    fn security_entries_are_listed_newest_first_and_filtered() {
        use SecurityKind::{PasskeyAdded, SignInFailed, SignedIn};
        let bench = Bench::new(Events);
        let bob = UserId(2);
        fail(&bench, Some(ANN));
        by_user(&bench, SignedIn, ANN);
        by_user(&bench, SignedIn, bob);
        by_user(&bench, PasskeyAdded, ANN);
        let all = [(PasskeyAdded, ANN), (SignedIn, bob), (SignedIn, ANN), (SignInFailed, ANN)];
        let table: [(_, _, _, &[usize]); 6] = [
            (None, None, None, &[0, 1, 2, 3]),
            (Some(SignedIn), None, None, &[1, 2]),
            (None, Some(ANN), None, &[0, 2]),
            (None, None, Some(ANN), &[0, 2, 3]),
            (Some(SignedIn), Some(ANN), None, &[2]),
            (None, Some(bob), Some(ANN), &[]),
        ];
        for (kind, actor, user, expected) in table {
            let filter =
                SecurityFilter { kind, actor: actor.map(|actor| actor.to_string()), user, hotel: None };
            let expected: Vec<_> = expected.iter().map(|at| (all[*at].0, Some(all[*at].1), 1)).collect();
            assert_eq!(read(&bench, &filter), expected, "{filter:?}");
        }
    }

    #[test]
    fn managers_read_the_entries_of_their_own_hotel_only() {
        let bench = Bench::new(Events);
        let [inn, other] = ["inn", "other"].map(HotelId::of_reference);
        for hotel in [Some(inn), Some(other), None] {
            let entry = RecordSecurityEntry::by_user(SecurityKind::CashPaidOut, ANN, bench.now());
            bench.call(&Principal::service("reservations"), RecordSecurityEntry { hotel, ..entry }).unwrap();
        }
        let table = [
            (contracts::HotelRole::Manager, Some(inn), Some(vec![Some(inn)])),
            (contracts::HotelRole::Manager, Some(other), None),
            (contracts::HotelRole::Manager, None, None),
            (contracts::HotelRole::Receptionist, Some(inn), None),
        ];
        for (role, hotel, expected) in table {
            let scopes = vec![scope::STAFF_WRITE.to_owned()];
            let reader = Principal { scopes, resources: vec![role.in_token(inn)], ..Principal::default() };
            let filter = SecurityFilter { hotel, actor: Some(ANN.to_string()), ..SecurityFilter::default() };
            let page = bench.call(&reader, ListSecurityEntries { before: None, limit: 9, filter }).ok();
            let hotels: Option<Vec<_>> =
                page.map(|page| page.entries.iter().map(|entry| entry.action.hotel).collect());
            assert_eq!(hotels, expected, "{role:?} at {hotel:?}");
        }
    }

    #[test]
    fn a_flood_of_failed_sign_ins_is_bounded_and_displaces_no_other_kind() {
        let bench = Bench::new(Events);
        let all = SecurityFilter::default();
        by_user(&bench, SecurityKind::PasswordChanged, ANN);
        let changed = (SecurityKind::PasswordChanged, Some(ANN), 1);
        for _ in 0..50 {
            fail(&bench, Some(ANN));
            fail(&bench, None);
        }
        bench.advance_secs(limits::SHARED_ENTRY_SECS);
        fail(&bench, Some(ANN));
        let failed = |user, count| (SecurityKind::SignInFailed, user, count);
        assert_eq!(
            read(&bench, &all),
            [failed(Some(ANN), 1), failed(None, 50), failed(Some(ANN), 50), changed]
        );

        (100..150).for_each(|user| fail(&bench, Some(UserId(user))));
        let found = read(&bench, &all);
        assert_eq!(found.len(), limits::SECURITY_ENTRIES_MAX as usize + 1);
        assert_eq!((found[0], found.last()), (failed(Some(UserId(149)), 1), Some(&changed)));
    }

    #[test]
    fn the_mails_of_one_person_at_one_hotel_share_an_entry() {
        let bench = Bench::new(Events);
        for (user, hotel, mails) in [(ANN, "inn", 80), (UserId(2), "inn", 2), (ANN, "other", 3)] {
            let entry = RecordSecurityEntry::by_user(SecurityKind::ManyMailsSent, user, bench.now());
            let entry =
                RecordSecurityEntry { hotel: Some(HotelId::of_reference(hotel)), ..entry.about(None) };
            for _ in 0..mails {
                bench.call(&Principal::service("reservations"), entry.clone()).unwrap();
            }
        }
        let expected = [3, 2, 80].map(|count| (SecurityKind::ManyMailsSent, None, count));
        assert_eq!(read(&bench, &SecurityFilter::default()), expected);
    }

    #[test]
    fn security_entries_are_removed_after_a_year() {
        let bench = Bench::new(Events);
        let all = SecurityFilter::default();
        // Twice, because the timer stops while the log is empty.
        for _ in 0..2 {
            fail(&bench, Some(ANN));
            bench.advance_secs(limits::SECURITY_ENTRY_SECS - 1);
            by_user(&bench, SecurityKind::SignedIn, ANN);
            assert_eq!(read(&bench, &all).len(), 2);
            bench.advance_secs(1);
            assert_eq!(read(&bench, &all), [(SecurityKind::SignedIn, Some(ANN), 1)]);
            bench.advance_secs(limits::SECURITY_ENTRY_SECS);
            assert_eq!(read(&bench, &all), []);
        }
    }
}
