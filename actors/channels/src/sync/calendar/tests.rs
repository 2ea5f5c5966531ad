use super::*;

fn rates(amount: i64) -> NightRates {
    NightRates { prices: [("1".to_owned(), amount)].into(), ..NightRates::default() }
}

/// Each night was sent with 3 rooms at 100.
fn calendar(wanted: &[(i32, i64)]) -> Calendar {
    let wanted = wanted.iter().zip(0..).map(|(&(available, amount), day)| ChannelNight {
        date: Date(day),
        available,
        rates: rates(amount),
    });
    Calendar::new(
        wanted.collect(),
        &(0..9).map(|day| (Date(day), summary(Some(3), &rates(100)))).collect(),
        Timestamp(0),
    )
}

#[test]
fn only_closings_and_prices_are_sent_before_the_bookings_are_read() {
    let calendar = calendar(&[(0, 100), (0, 100), (3, 100), (2, 90), (3, 90)]);
    let changes = |selection| -> Vec<_> {
        let changes = calendar.changes(selection).into_iter();
        changes.map(|one| (one.nights.from.0, one.nights.to.0, one.available, one.prices.is_some())).collect()
    };
    assert_eq!(changes(Selection::Closings), [(0, 1, Some(0), false)]);
    assert_eq!(changes(Selection::Prices), [(4, 4, None, true)]);
    assert_eq!(changes(Selection::All), [(0, 1, Some(0), false), (3, 3, Some(2), true), (4, 4, None, true)]);
}

#[test]
fn an_unconfirmed_write_stays_in_the_backlog_and_its_value_is_unknown() {
    let mut calendar = calendar(&[(3, 100), (0, 100)]);
    calendar.written(&calendar.changes(Selection::All), Written::Unanswered);
    let report = calendar.report(String::new(), true);
    assert_eq!(report.sent, [(Date(1), summary(None, &rates(100)))]);
    assert_eq!((report.backlog, report.is_urgent), (Some(Nights { from: Date(1), to: Date(1) }), true));
}

#[test]
fn an_unsent_change_and_an_overbooked_night_are_no_differences() {
    let mut calendar = calendar(&[(3, 100), (3, 100), (2, 90), (0, 100)]);
    let night =
        |(rooms, amount)| RemoteNight { available: Some(rooms), rates: rates(amount), is_overridden: false };
    let remote = (0..).map(Date).zip([(3, 80), (3, 80), (3, 100), (-1, 100)].map(night)).collect();
    calendar.compare(crate::link::ALL_NIGHTS, &remote);
    let report = calendar.report(String::new(), true);
    let kind = DifferenceKind::Price { price: "1".to_owned(), ours: Some(100), theirs: Some(80) };
    assert_eq!(report.differences, [(Nights { from: Date(0), to: Date(1) }, kind)]);
    assert_eq!(report.backlog, Some(Nights { from: Date(0), to: Date(2) }));
}

#[test]
fn a_night_whose_closed_rate_keeps_its_price_is_closed_and_the_attempts_pause() {
    let wanted = vec![ChannelNight { date: Date(0), available: 3, rates: NightRates::default() }];
    let mut sent = BTreeMap::from([(Date(0), summary(Some(3), &NightRates::default()))]);
    let mut available = 3;
    // The second of each exchange, and the availability and the prices that it writes.
    let table = [
        (0, Some((None, true))),
        (20, Some((None, true))),
        (40, Some((Some(0), true))),
        (60, None),
        (119, None),
        (120, Some((None, true))),
        (140, None),
        (379, None),
        (380, Some((None, true))),
    ];
    for (secs, expected) in table {
        let mut calendar = Calendar::new(wanted.clone(), &sent, Timestamp(0).plus_secs(secs));
        let night = RemoteNight { available: Some(available), rates: rates(100), is_overridden: false };
        calendar.compare(crate::link::ALL_NIGHTS, &[(Date(0), night)].into());
        let changes = calendar.changes(Selection::All);
        let change = changes.first();
        assert_eq!(change.map(|one| (one.available, one.removes_twice)), expected, "after {secs} s");
        available = change.and_then(|one| one.available).unwrap_or(available);
        calendar.written(&changes, Written::Confirmed);
        let report = calendar.report(String::new(), true);
        assert_eq!(report.backlog, None);
        sent.extend(report.sent);
    }
}
