//! The tape chart: rooms down, nights across, a bar for each stay.

use contracts::reservations::{
    Block, BlockStatus, ChartChanges, Closure, GetChartChanges, GetTapeChart, ListBlocks, ListClosures,
    Nights, RoomStatus, TapeChart,
};
use contracts::scope;
use domain::{Date, RoomType};
use poem::http::StatusCode;
use poem::{Response, handler};
use serde::Serialize;

use super::chart_cells::{Cell, Lane, closed, lane, out_of_order, stay};
use super::frame::period::{self, NightColumn};
use super::frame::{Desk, Section, staff};
use super::words;
use crate::kit::{Fields, PageContext, PageError, template, text};

/// The numbers of nights to choose from.
const WIDTHS: [i32; 3] = [7, 14, 31];

#[derive(Serialize)]
struct ChartPage<'a> {
    from: Date,
    /// The first nights of the charts a week before and after.
    before: Date,
    after: Date,
    period: String,
    days: i32,
    widths: [i32; 3],
    /// Counted from the first night.
    today: i32,
    dates: Vec<NightColumn>,
    has_rooms: bool,
    #[serde(flatten)]
    rows: ChartRows<'a>,
}

template!(ChartPage<'_>, "desk/chart.html");

/// All rows of a chart, or the changed ones.
#[derive(Default, Serialize)]
struct ChartRows<'a> {
    href: String,
    revision: &'a str,
    groups: Vec<Group<'a>>,
}

template!(ChartRows<'_>, "desk/chart-changes.html");

/// The rows of a room type.
#[derive(Serialize)]
struct Group<'a> {
    id: String,
    name: &'a str,
    /// Empty if the counts have not changed.
    free: &'a [i64],
    rooms: Vec<RoomRow<'a>>,
    /// Whether the lanes were read. They replace all the lanes of the room type, because their number varies.
    has_lanes: bool,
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

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let is_near = |from: &Date| from.0.abs_diff(desk.today.0) < 20 * 366;
    let from = fields.one::<Date, Date>("from").filter(is_near).unwrap_or(desk.today.plus_days(-1));
    let days = width(&fields);
    let nights = Nights { from, to: from.plus_days(days - 1) };
    let request = GetChartChanges { hotel: desk.hotel.id, nights, since: String::new() };
    let changes = context.client().call(&desk.call, request).await?;
    let today = changes.today;
    let contents = Contents::read(&context, &desk, &changes, nights).await?;
    let page = ChartPage {
        from,
        before: from.plus_days(-7),
        after: from.plus_days(7),
        period: words::nights(&context, nights),
        days,
        widths: WIDTHS,
        today: today.0 - from.0,
        dates: period::columns(context.locale, nights, today),
        has_rooms: !contents.chart.rooms.is_empty(),
        rows: contents.rows(&context, &desk, &changes, nights),
    };
    let title = text!(context.locale, "desk-tape-chart");
    desk.show(&mut context, Section::Chart, &title, &page)
}

/// The rows that have changed since the revision of an open chart. The status 205 makes the chart load its page again.
#[handler]
pub(super) async fn update(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let hotel = context.param("hotel")?;
    let call = staff(&mut context).await?;
    let reload = context.with_session(StatusCode::RESET_CONTENT.into());
    let from = fields.one::<Date, Date>("from").unwrap_or(Date(0));
    let nights = Nights { from, to: from.plus_days(width(&fields) - 1) };
    let since = fields.one::<input::Text<0, 1_000>, String>("revision").unwrap_or_default();
    let changes = context.find(&call, GetChartChanges { hotel, nights, since }).await?;
    let Some(rows) = &changes.rows else { return Ok(reload) };
    if rows.rooms.is_empty() && rows.room_types.is_empty() && changes.free.is_empty() {
        return context.show_part(&ChartRows { revision: &changes.revision, ..ChartRows::default() });
    }
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    // A room type that is off sale appears and disappears with its lanes.
    if desk.hotel.room_types.iter().any(|one| !one.active && rows.room_types.contains(&one.id)) {
        return Ok(reload);
    }
    let contents = Contents::read(&context, &desk, &changes, nights).await?;
    context.show_part(&contents.rows(&context, &desk, &changes, nights))
}

fn width(fields: &Fields) -> i32 {
    let days = fields.one::<input::Int<1, 31>, i32>("days");
    days.filter(|days| WIDTHS.contains(days)).unwrap_or(WIDTHS[1])
}

/// The contents of the rows that [`ChartChanges::rows`] names.
struct Contents {
    chart: TapeChart,
    blocks: Vec<Block>,
    listed: Vec<Closure>,
}

impl Contents {
    async fn read(
        context: &PageContext,
        desk: &Desk,
        changes: &ChartChanges,
        nights: Nights,
    ) -> Result<Self, PageError> {
        let hotel = desk.hotel.id;
        let client = context.client();
        let chart = match &changes.rows {
            Some(rows) => client.call(&desk.call, rows.clone()).await?,
            None => client.call(&desk.call, GetTapeChart { hotel, nights }).await?,
        };
        let blocks = if changes.rows.as_ref().is_some_and(|rows| rows.room_types.is_empty()) {
            Vec::new()
        } else {
            client.call(&desk.call, ListBlocks::on(hotel, nights)).await?
        };
        let listed = if chart.closures.is_empty() {
            Vec::new()
        } else {
            let rooms = Some(chart.closures.iter().map(|closure| closure.room).collect());
            client.call(&desk.call, ListClosures { hotel, nights, rooms }).await?
        };
        Ok(Self { chart, blocks, listed })
    }

    fn rows<'a>(
        &'a self,
        context: &PageContext,
        desk: &'a Desk,
        changes: &'a ChartChanges,
        nights: Nights,
    ) -> ChartRows<'a> {
        let groups =
            desk.hotel.room_types.iter().filter_map(|one| group(context, self, changes, one, nights));
        ChartRows { href: desk.href(""), revision: &changes.revision, groups: groups.collect() }
    }
}

/// `None` if the room type has not changed, or is off sale and has nothing to show.
fn group<'a>(
    context: &PageContext,
    contents: &'a Contents,
    changes: &'a ChartChanges,
    room_type: &'a RoomType,
    nights: Nights,
) -> Option<Group<'a>> {
    let Contents { chart, blocks, listed } = contents;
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
    let free = changes.free.iter().find(|(id, _)| *id == room_type.id).map(|(_, free)| free.as_slice());
    let has_lanes = changes.rows.as_ref().is_none_or(|rows| rows.room_types.contains(&room_type.id));
    let blocks = blocks.iter().filter(|_| has_lanes).filter_map(|block| block_lane(block, room_type, nights));
    let is_shown = if changes.rows.is_some() {
        has_lanes || free.is_some() || !rooms.is_empty()
    } else {
        room_type.active || !rooms.is_empty() || !unassigned.is_empty() || !options.is_empty()
    };
    is_shown.then_some(Group {
        id: room_type.id.to_string(),
        name: &room_type.name,
        free: free.unwrap_or_default(),
        rooms,
        has_lanes,
        unassigned,
        options,
        blocks: blocks.collect(),
    })
}

/// `None` if the block has no such room left on these nights.
fn block_lane<'a>(block: &'a Block, room_type: &RoomType, nights: Nights) -> Option<BlockLane<'a>> {
    let remaining = block.remaining();
    let left: Vec<_> =
        nights.each().map(|night| remaining.get(&(room_type.id, night)).copied().unwrap_or(0)).collect();
    let name = block.details.name.as_str();
    let is_tentative = block.details.status == BlockStatus::Tentative;
    let has_rooms = left.iter().any(|rooms| *rooms > 0);
    has_rooms.then(|| BlockLane { id: block.id.to_string(), name, is_tentative, left })
}
