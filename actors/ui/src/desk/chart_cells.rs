//! The cells of the tape chart: stays, closures and periods out of order.

use contracts::reservations::{Bar, Closure, Nights, Outage, StayStatus};
use domain::{Date, StayDates};
use serde::Serialize;

use super::words;
use crate::kit::{PageContext, format, text};

/// A bar, a closure or a period out of order, after some empty nights.
#[derive(Default, Serialize)]
pub(super) struct Cell {
    gap: i32,
    span: i32,
    /// CSS classes.
    kind: String,
    /// The start of a name, for which the bar is too short.
    given_names: String,
    text: String,
    /// The portal of a stay, which follows the name if there is room.
    portal: Option<String>,
    /// For screen readers, and as a tooltip.
    about: String,
    closure: Option<ClosureLink>,
    /// Empty unless it is a stay.
    reservation: String,
    stay: u16,
    version: u32,
    /// The first night and the day after the last, counted from the chart's first night.
    nights: (i32, i32),
}

/// The nights of a closure to make a stay of.
#[derive(Serialize)]
struct ClosureLink {
    feed: String,
    from: Date,
    to: Date,
    /// Whether they are all its nights. Otherwise staff has to choose.
    is_whole: bool,
}

/// A row of the chart.
#[derive(Serialize)]
pub(super) struct Lane {
    cells: Vec<Cell>,
    /// The empty nights after the last cell.
    rest: i32,
}

pub(super) fn stay(context: &PageContext, bar: &Bar) -> Cell {
    let kind = match bar.status {
        StayStatus::InHouse => "in-house",
        StayStatus::Departed => "departed",
        _ if bar.option_until.is_some() => "expected option",
        _ => "expected",
    };
    let status = match bar.option_until {
        Some(until) => text!(context.locale, "desk-option-ends", date = format::day(context.locale, until)),
        None => words::stay_status(context.locale, bar.status).0,
    };
    let stay = Nights { to: bar.nights.to.plus_days(1), ..bar.nights };
    let marks = [
        (bar.has_balance, " owes", "desk-balance-due-inline"),
        (bar.is_locked, " locked", "desk-room-chosen-by-staff"),
    ];
    let (classes, notes): (String, String) = marks
        .into_iter()
        .filter(|(applies, ..)| *applies)
        .map(|(_, class, note)| (class, format!(", {}", text!(context.locale, note))))
        .unzip();
    let name = guest_texts::guest_name(context.locale, &bar.guest_name);
    // The last word of `Acme GmbH` or `Sam Davis Jr.` is no surname.
    let is_short = bar.nights.from == bar.nights.to && name.ends_with(char::is_lowercase);
    let (given_names, text) = name.rsplit_once(' ').filter(|_| is_short).unwrap_or(("", name.as_str()));
    let portal = words::portal_of(&bar.source);
    let through = portal.map(|name| format!(", {name}")).unwrap_or_default();
    Cell {
        portal: portal.map(str::to_owned),
        kind: format!("{kind}{classes}"),
        given_names: given_names.to_owned(),
        text: text.to_owned(),
        about: format!("{}, {status}{notes}{through}", words::nights(context, stay)),
        reservation: bar.reservation.to_string(),
        stay: bar.stay,
        version: bar.version,
        ..Cell::default()
    }
}

/// A bar lacks the nights that another one has. Its stay gets all that the portal has `listed`, so that it is not too short.
pub(super) fn closed(context: &PageContext, closure: &Closure, listed: &[Closure], chart: Nights) -> Cell {
    let Closure { feed, channel, nights: shown, room } = closure;
    let is_stay = |nights: Nights| StayDates::new(nights.from, nights.to.plus_days(1)).is_ok();
    let meets =
        |one: &&Closure| one.room == *room && one.nights.from <= shown.to && shown.from <= one.nights.to;
    let bookings = || listed.iter().filter(meets).filter(|one| is_stay(one.nights));
    let nights = bookings().find(|one| one.feed == *feed).map_or(*shown, |own| own.nights);
    let is_whole = is_stay(nights);
    let overlaps = nights != *shown || (is_whole && bookings().any(|one| one.feed != *feed));
    let about = if overlaps { "desk-closure-overlap" } else { "desk-closure-nights" };
    let (from, to) = if is_whole {
        (nights.from, nights.to)
    } else {
        (nights.from.max(chart.from), nights.to.min(chart.to))
    };
    Cell {
        kind: if overlaps { "closure overlaps" } else { "closure" }.to_owned(),
        text: channel.clone(),
        about: text!(context.locale, about, nights = words::nights(context, nights)),
        closure: Some(ClosureLink { feed: feed.to_string(), from, to, is_whole }),
        ..Cell::default()
    }
}

pub(super) fn out_of_order(context: &PageContext, outage: &Outage) -> Cell {
    let about =
        text!(context.locale, "desk-out-of-order-nights", nights = words::nights(context, outage.nights));
    Cell { kind: "closed".to_owned(), text: outage.reason.clone(), about, ..Cell::default() }
}

/// Places cells, which do not overlap, on the nights of the chart.
pub(super) fn lane(mut cells: Vec<(Nights, Cell)>, chart: Nights) -> Lane {
    cells.sort_by_key(|(nights, _)| nights.from);
    let width = chart.to.0 - chart.from.0 + 1;
    let mut end = 0;
    let place = |(nights, cell)| {
        let Nights { from, to } = nights;
        let first = from.0 - chart.from.0;
        let until = to.0 - chart.from.0 + 1;
        let start = first.max(end);
        let gap = (first - end).max(0);
        end = until.min(width);
        Cell { gap, span: end - start, nights: (first, until), ..cell }
    };
    let cells = cells.into_iter().map(place).collect();
    Lane { cells, rest: width - end }
}
