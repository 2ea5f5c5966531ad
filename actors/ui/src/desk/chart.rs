//! The tape chart: rooms down, nights across, a bar for each stay.

use contracts::reservations::{
    Bar, Block, BlockStatus, Closure, GetCalendar, GetChartRevision, GetTapeChart, ListBlocks, ListClosures,
    Nights, Outage, RoomStatus, StayStatus, TapeChart,
};
use contracts::scope;
use domain::{Date, RoomType, StayDates};
use futures::future::try_join_all;
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section, staff};
use super::words;
use crate::kit::{Fields, PageContext, PageError, download, format, template, text};

/// The numbers of nights to choose from.
const WIDTHS: [i32; 3] = [7, 14, 31];

#[derive(Serialize)]
struct ChartPage<'a> {
    from: String,
    /// The first nights of the charts a week before and after.
    before: String,
    after: String,
    period: String,
    days: i32,
    widths: [i32; 3],
    /// Counted from the first night.
    today: i32,
    dates: Vec<Day>,
    revision: u64,
    has_rooms: bool,
    groups: Vec<Group<'a>>,
}

template!(ChartPage<'_>, "desk/chart.html");

#[derive(Serialize)]
struct Day {
    weekday: String,
    day: i8,
    text: String,
    /// A CSS class.
    kind: &'static str,
}

/// The rows of a room type.
#[derive(Serialize)]
struct Group<'a> {
    name: &'a str,
    free: Vec<i64>,
    rooms: Vec<RoomRow<'a>>,
    unassigned: Vec<Lane>,
    options: Vec<Lane>,
    blocks: Vec<BlockLane<'a>>,
}

/// The rooms of a type that are left in a block.
#[derive(Serialize)]
struct BlockLane<'a> {
    id: String,
    name: &'a str,
    is_tentative: bool,
    left: Vec<u32>,
}

#[derive(Serialize)]
struct RoomRow<'a> {
    id: String,
    number: &'a str,
    condition: &'static str,
    lane: Lane,
}

/// A bar, a closure or a period out of order, after some empty nights.
#[derive(Default, Serialize)]
struct Cell {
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
    from: String,
    to: String,
    /// Whether they are all its nights. Otherwise staff has to choose.
    is_whole: bool,
}

/// A row of the chart.
#[derive(Serialize)]
struct Lane {
    cells: Vec<Cell>,
    /// The empty nights after the last cell.
    rest: i32,
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let days = fields.one::<input::Int<1, 31>, i32>("days");
    let days = days.filter(|days| WIDTHS.contains(days)).unwrap_or(WIDTHS[1]);
    let is_near = |from: &Date| from.0.abs_diff(desk.today.0) < 20 * 366;
    let from = fields.one::<Date, Date>("from").filter(is_near).unwrap_or(desk.today.plus_days(-1));
    let nights = Nights { from, to: from.plus_days(days - 1) };
    let hotel = desk.hotel.id;
    let client = context.client();
    let calendars = desk
        .hotel
        .room_types
        .iter()
        .map(|room_type| client.call(&desk.call, GetCalendar { hotel, room_type: room_type.id, nights }));
    let (chart, calendars) =
        futures::try_join!(client.call(&desk.call, GetTapeChart { hotel, nights }), try_join_all(calendars))?;
    let blocks = client.call(&desk.call, ListBlocks::on(hotel, nights)).await?;
    let listed = if chart.closures.is_empty() {
        Vec::new()
    } else {
        client.call(&desk.call, ListClosures { hotel, nights }).await?
    };
    let groups = desk.hotel.room_types.iter().zip(calendars).filter_map(|(room_type, calendar)| {
        let free = calendar
            .iter()
            .map(|(_, night, _)| i64::from(night.rooms.unwrap_or(room_type.rooms)) - i64::from(night.taken));
        let blocks = blocks.iter().filter_map(|block| block_lane(block, room_type, nights)).collect();
        Some(Group { blocks, ..group(&context, &chart, &listed, room_type, nights, free.collect())? })
    });
    let day = |date: Date| Day {
        weekday: format::weekday(context.locale, date),
        day: date.civil().day(),
        text: format::day(context.locale, date),
        kind: match date.weekday0() {
            _ if date == desk.today => "today",
            5.. => "weekend",
            _ => "",
        },
    };
    let page = ChartPage {
        from: from.to_string(),
        before: from.plus_days(-7).to_string(),
        after: from.plus_days(7).to_string(),
        period: words::nights(&context, nights),
        days,
        widths: WIDTHS,
        today: desk.today.0 - from.0,
        dates: nights.each().map(day).collect(),
        revision: chart.revision,
        has_rooms: !chart.rooms.is_empty(),
        groups: groups.collect(),
    };
    let title = text!(context.locale, "desk-tape-chart");
    desk.show(&mut context, Section::Chart, &title, &page)
}

/// `None` if the room type is off sale and has nothing to show.
fn group<'a>(
    context: &PageContext,
    chart: &'a TapeChart,
    listed: &[Closure],
    room_type: &'a RoomType,
    nights: Nights,
    free: Vec<i64>,
) -> Option<Group<'a>> {
    let bars: Vec<_> = chart.bars.iter().filter(|bar| bar.room_type == room_type.id).collect();
    let room = |RoomStatus { room, condition, .. }: &'a RoomStatus| {
        let stays =
            bars.iter().filter(|bar| bar.room == Some(room.id)).map(|bar| (bar.nights, stay(context, bar)));
        let outages = room
            .outages
            .iter()
            .filter(|outage| outage.nights.to >= nights.from && outage.nights.from <= nights.to);
        let closures = chart.closures.iter().filter(|closure| closure.room == room.id);
        let closures = closures.map(|closure| (closure.nights, closed(context, closure, listed, nights)));
        let cells = stays
            .chain(closures)
            .chain(outages.map(|outage| (outage.nights, out_of_order(context, outage))))
            .collect();
        RoomRow {
            id: room.id.to_string(),
            number: &room.number,
            condition: condition.as_str(),
            lane: lane(cells, nights),
        }
    };
    let rooms: Vec<_> =
        chart.rooms.iter().filter(|status| status.room.room_type == room_type.id).map(room).collect();
    let [unassigned, options] = [false, true].map(|is_option| {
        let mut rows: Vec<Vec<(Nights, Cell)>> = Vec::new();
        for bar in
            bars.iter().copied().filter(|bar| bar.room.is_none() && bar.option_until.is_some() == is_option)
        {
            let cell = (bar.nights, stay(context, bar));
            match rows.iter_mut().find(|row| row.last().is_some_and(|(last, _)| last.to < bar.nights.from)) {
                Some(row) => row.push(cell),
                None => rows.push(vec![cell]),
            }
        }
        rows.into_iter().map(|cells| lane(cells, nights)).collect::<Vec<_>>()
    });
    let is_shown = room_type.active || !rooms.is_empty() || !unassigned.is_empty() || !options.is_empty();
    is_shown.then_some(Group { name: &room_type.name, free, rooms, unassigned, options, blocks: Vec::new() })
}

/// `None` if the block has no such room left on these nights.
fn block_lane<'a>(block: &'a Block, room_type: &RoomType, nights: Nights) -> Option<BlockLane<'a>> {
    let remaining = block.remaining();
    let left: Vec<_> =
        nights.each().map(|night| remaining.get(&(room_type.id, night)).copied().unwrap_or(0)).collect();
    let name = block.details.name.as_str();
    let is_tentative = block.details.status == BlockStatus::Tentative;
    left.iter().any(|rooms| *rooms > 0).then(|| BlockLane {
        id: block.id.to_string(),
        name,
        is_tentative,
        left,
    })
}

fn stay(context: &PageContext, bar: &Bar) -> Cell {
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
fn closed(context: &PageContext, closure: &Closure, listed: &[Closure], chart: Nights) -> Cell {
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
        closure: Some(ClosureLink {
            feed: feed.to_string(),
            from: from.to_string(),
            to: to.to_string(),
            is_whole,
        }),
        ..Cell::default()
    }
}

fn out_of_order(context: &PageContext, outage: &Outage) -> Cell {
    let about =
        text!(context.locale, "desk-out-of-order-nights", nights = words::nights(context, outage.nights));
    Cell { kind: "closed".to_owned(), text: outage.reason.clone(), about, ..Cell::default() }
}

/// Places cells, which do not overlap, on the nights of the chart.
fn lane(mut cells: Vec<(Nights, Cell)>, chart: Nights) -> Lane {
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

/// The number by which an open chart notices that it is out of date.
#[handler]
pub(super) async fn revision(mut context: PageContext) -> Result<Response, PageError> {
    let hotel = context.param("hotel")?;
    let call = staff(&mut context).await?;
    let revision = context.find(&call, GetChartRevision { hotel }).await?;
    Ok(context.with_session(download::content("text/plain", "no-store", revision.to_string())))
}
