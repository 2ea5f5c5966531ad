//! Blocks: their list, and the page of each with its pick-up, its link and its bookings.

pub(super) mod edit;
pub(super) mod guest_link;
pub(super) mod rooming_list;

use contracts::reservations::{
    Block, BlockDetails, BlockRooms, BlockStatus, CompanyPays, GetBlock, GetBlockExposure, GetCompany,
    GetRooms, ListBlockReservations, ListBlocks, Position, ReleaseBlock, Reservation, RoomNights, State,
    Stay, StayState,
};
use contracts::scope;
use domain::{BlockId, Date, ReservationId, RoomType, StayDates};
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::guests::rows::BookingRow;
use super::words;
use crate::kit::{Fields, Form, Locale, PageContext, PageError, format, template, text};

/// The blocks on a page.
const BLOCKS_MAX: usize = 50;
/// The bookings on a page.
const BOOKINGS_MAX: u32 = 200;

#[derive(Clone, Input)]
struct ListStart {
    #[input(default)]
    past: bool,
    /// The last check-out and the id of the last block on the page before.
    end: Option<Date>,
    after: Option<BlockId>,
}

#[derive(Serialize)]
struct BlocksPage {
    is_past: bool,
    rows: Vec<BlockRow>,
    next: Option<String>,
}

template!(BlocksPage, "desk/blocks/list.html");

#[derive(Serialize)]
struct BlockRow {
    href: String,
    name: String,
    dates: StayDates,
    status: (String, &'static str),
    cut_off: Date,
    pick_up: String,
}

/// Those that are not over, the next first; or the others, the latest first.
#[handler]
pub(super) async fn list(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let ListStart { past, end, after } =
        Form::<ListStart>::new(&context).read(&fields).ok_or(PageError::BadRequest)?;
    // A group that leaves today is still listed.
    let (from, first) =
        if past { (None, Some((desk.today, BlockId(0)))) } else { (Some(desk.today.plus_days(-1)), None) };
    let hotel = desk.hotel.id;
    let after = end.zip(after).or(first);
    let limit = BLOCKS_MAX as u32 + 1;
    let request = ListBlocks { hotel, from, to: None, after, is_reversed: past, limit };
    let blocks = context.find(&desk.call, request).await?;
    let next = blocks.get(BLOCKS_MAX - 1).filter(|_| blocks.len() > BLOCKS_MAX).map(|last| {
        format!("?end={}&after={}{}", last.dates().check_out(), last.id, if past { "&past=1" } else { "" })
    });
    let rows = blocks.iter().take(BLOCKS_MAX).map(|block| row(context.locale, &desk, block)).collect();
    let title = text!(context.locale, if past { "desk-past-blocks" } else { "desk-blocks" });
    desk.show(&mut context, Section::Blocks, &title, &BlocksPage { is_past: past, rows, next })
}

fn row(locale: Locale, desk: &Desk, block: &Block) -> BlockRow {
    let picked = block.picked_up.values().sum::<u32>();
    let rooms = block.rooms().values().sum::<u32>();
    BlockRow {
        href: href(desk, block.id),
        name: block.details.name.clone(),
        dates: block.dates(),
        status: match block.details.status {
            BlockStatus::Cancelled => (status(locale, BlockStatus::Cancelled), "bad"),
            _ if block.released_at.is_some() => (text!(locale, "desk-block-released"), ""),
            BlockStatus::Tentative => (status(locale, BlockStatus::Tentative), "heed"),
            BlockStatus::Definite => (status(locale, BlockStatus::Definite), "good"),
        },
        cut_off: block.details.cut_off,
        pick_up: text!(locale, "desk-block-picked-up", picked = picked, nights = rooms),
    }
}

#[derive(Serialize)]
struct BlockPage<'a> {
    head: BlockRow,
    is_open: bool,
    details: &'a BlockDetails,
    /// The sentences about its cut-off and its organiser.
    facts: Vec<String>,
    entries: Vec<String>,
    nights: Vec<Date>,
    /// Each room type with the rooms that are picked up on each night, and those of the block.
    grid: Vec<(&'a str, Vec<(u32, u32)>)>,
    link: String,
    code: &'a str,
    /// `None` if it takes no bookings.
    new_booking: Option<String>,
    bookings: Vec<PickUpRow>,
    next: Option<String>,
}

template!(BlockPage<'_>, "desk/blocks/block.html");

#[derive(Serialize)]
struct PickUpRow {
    #[serde(flatten)]
    booking: BookingRow,
    doors: String,
    can_check_in: bool,
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let (desk, block) = open(&mut context).await?;
    let after = fields.one::<Option<ReservationId>, _>("after").ok_or(PageError::BadRequest)?;
    let Block { hotel, id, .. } = block;
    let request = ListBlockReservations { hotel, block: id, after, limit: BOOKINGS_MAX };
    let masked = desk.call.masked();
    let pick_ups = context.find(&masked, request).await?;
    let request = GetRooms::of_stays(block.hotel, pick_ups.items.iter().flat_map(|(_, one)| &one.stays));
    let doors = context.client().call(&desk.call, request).await?.rooms;
    let facts = facts(&context, &desk, &block).await?;
    let locale = context.locale;
    let stay = block.dates();
    let rooms = block.rooms();
    let booking = |(_, one): &(Position, Reservation)| {
        let is_due = |stay: &Stay| {
            stay.state == StayState::Expected && (stay.check_in()..=stay.check_out()).contains(&desk.today)
        };
        PickUpRow {
            booking: BookingRow::new(&context, &desk, one),
            doors: words::room_numbers(&one.stays, &doors),
            can_check_in: one.state == State::Confirmed && one.stays.iter().any(is_due),
        }
    };
    let mut bookings: Vec<_> = pick_ups.items.iter().map(booking).collect();
    bookings.sort_by_cached_key(|row| language::folded(&row.booking.name));
    let grid = desk.hotel.room_types.iter().filter_map(|RoomType { id, name, .. }| {
        let count = |counts: &RoomNights, night: Date| counts.get(&(*id, night)).copied().unwrap_or(0);
        let nights: Vec<_> =
            stay.nights().map(|night| (count(&block.picked_up, night), count(&rooms, night))).collect();
        nights.iter().any(|night| *night != (0, 0)).then_some((name.as_str(), nights))
    });
    let from = stay.check_in().max(desk.today);
    let until = stay.check_out();
    let remaining = block.remaining();
    let on_offer = if remaining.is_empty() { &rooms } else { &remaining };
    let guests = desk.usual_guests(|room_type| on_offer.keys().any(|(own, _)| *own == room_type));
    let query = format!("promo_code={}&check_in={from}&check_out={until}&guests={guests}", block.code);
    let page = BlockPage {
        head: row(locale, &desk, &block),
        is_open: block.is_open(),
        details: &block.details,
        facts,
        entries: block.details.rooms.iter().map(|rooms| entry(locale, &desk, &block, rooms)).collect(),
        nights: stay.nights().collect(),
        grid: grid.collect(),
        link: format!("{}{}", context.site.dependencies.public_url, block.booking_path()),
        code: &block.code,
        new_booking: (block.details.status != BlockStatus::Cancelled && from < until)
            .then(|| desk.href(&format!("/new?{query}"))),
        bookings,
        next: pick_ups.scanned_to.map(|last| last.reservation.to_string()),
    };
    desk.show(&mut context, Section::Blocks, &block.details.name, &page)
}

async fn facts(context: &PageContext, desk: &Desk, block: &Block) -> Result<Vec<String>, PageError> {
    let locale = context.locale;
    let mut facts = Vec::new();
    let cut_off = format::day(locale, block.details.cut_off);
    facts.extend(match (block.details.status, block.released_at) {
        (BlockStatus::Cancelled, _) => None,
        (_, Some(at)) => {
            let at = format::instant(locale, at, &desk.hotel.time_zone);
            Some(text!(locale, "desk-block-released-at", at = at))
        }
        (BlockStatus::Tentative, None) => Some(text!(locale, "desk-block-is-tentative", date = cut_off)),
        (BlockStatus::Definite, None) => Some(text!(locale, "desk-block-is-definite", date = cut_off)),
    });
    if let Some((company, charges)) = block.organiser() {
        let name = context.find(&desk.call, GetCompany { hotel: block.hotel, company }).await?.details.name;
        facts.push(text!(locale, "desk-block-organiser", name = name, pays = pays(locale, charges)));
        let request = GetBlockExposure { hotel: block.hotel, block: block.id };
        let exposure = context.find(&desk.call, request).await?;
        let [booked, all] =
            [exposure.booked, exposure.if_all_picked_up].map(|one| format::money(locale, one));
        if exposure.if_all_picked_up != exposure.booked {
            facts.push(text!(locale, "desk-block-exposure", booked = booked, all = all));
        } else if exposure.booked.amount > 0 {
            facts.push(text!(locale, "desk-block-billed", booked = booked));
        }
    }
    Ok(facts)
}

/// `8 × Double, Flexible: 3 Jun to 5 Jun, €95 a night`
fn entry(locale: Locale, desk: &Desk, block: &Block, rooms: &BlockRooms) -> String {
    let plan = desk.hotel.room_types.iter().find_map(|room_type| room_type.rate_plan(rooms.rate_plan));
    let room = desk.room_type_name(rooms.room_type);
    let plan = plan.map_or("", |plan| plan.name.as_str());
    let from = format::day_month(locale, rooms.check_in);
    let to = format::day_month(locale, rooms.check_out);
    let dates = text!(locale, "desk-date-range", from = from, to = to);
    let price = rooms.amount.map(|amount| format::amount(locale, amount, block.currency));
    let price = price.map(|price| format!(", {}", text!(locale, "desk-nightly-price", per_night = price)));
    format!("{} × {room}, {plan}: {dates}{}", rooms.count, price.unwrap_or_default())
}

#[handler]
pub(super) async fn release(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let (desk, Block { hotel, id: block, .. }) = open(&mut context).await?;
    let command = ReleaseBlock { hotel, block, expect: None };
    desk.act(&mut context, command, "desk-block-release-done", &href(&desk, block)).await
}

/// The name and the page of the block that a reservation is a pick-up of.
pub(super) async fn link(
    context: &PageContext,
    desk: &Desk,
    reservation: &Reservation,
) -> Result<Option<(String, String)>, PageError> {
    let Some(block) = reservation.origin.block else { return Ok(None) };
    let name = context.find(&desk.call, GetBlock { hotel: reservation.hotel, block }).await?.details.name;
    Ok(Some((name, href(desk, block))))
}

pub(super) fn href(desk: &Desk, block: BlockId) -> String {
    desk.href(&format!("/blocks/{block}"))
}

/// Opens the block of the route.
async fn open(context: &mut PageContext) -> Result<(Desk, Block), PageError> {
    let desk = Desk::of(context, scope::DESK_WRITE).await?;
    let block = of_route(context, &desk).await?;
    Ok((desk, block))
}

async fn of_route(context: &PageContext, desk: &Desk) -> Result<Block, PageError> {
    context.find(&desk.call, GetBlock { hotel: desk.hotel.id, block: context.param("block")? }).await
}

fn status(locale: Locale, status: BlockStatus) -> String {
    match status {
        BlockStatus::Tentative => text!(locale, "desk-block-tentative"),
        BlockStatus::Definite => text!(locale, "desk-block-definite"),
        BlockStatus::Cancelled => text!(locale, "desk-cancelled"),
    }
}

fn pays(locale: Locale, pays: CompanyPays) -> String {
    match pays {
        CompanyPays::Nothing => text!(locale, "desk-block-guests-pay"),
        CompanyPays::Room => text!(locale, "desk-block-organiser-pays-rooms"),
        CompanyPays::All => text!(locale, "desk-block-organiser-pays-all"),
    }
}
