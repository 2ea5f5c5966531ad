//! Blocks: rooms that are set aside for a group, their pick-ups, and rooming lists.

use api_types::{Body, Id, Members, Scoped, Update, id, scope};
use contracts::reservations::{
    Block, BlockDetails, GetBlock, GetBlockExposure, GetHotel, ListBlockReservations, ListBlocks,
    ListChangedBlocks, PutBlock, Refusal, ReleaseBlock, ReplaceBlockLink, RoomNights,
};
use domain::{BlockId, HotelId, ReservationId, RoomTypeId};
use edge::{ApiError, Created, Cursor, Expected, Json, Limit, Page, SignedIn, Unchecked, WithETag};
use group::Failure;
use input::{Faults, Input, Secret};
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};
use spreadsheets::Upload;
use spreadsheets::import::Mode;
use spreadsheets::rooming_list::{Outcome, RoomingList};

use super::reservation::response::ReservationResponse;
use super::transfer::spreadsheet::{ReservationImportError, ReservationImportGuess, table};
use super::{Shared, Tag, problem};

/// How often a change without `If-Match` is applied to a block that others change at the same time.
const CHANGE_ATTEMPTS: usize = 5;

pub(super) struct Api(pub Shared);

/// Rooms that are set aside for a group.
#[derive(Object, edge::WriteJson)]
#[oai(rename = "Block", skip_serializing_if_is_none)]
struct BlockResponse {
    /// Its id.
    id: Id<BlockId>,
    /// The hotel.
    hotel_id: Id<HotelId>,
    #[oai(flatten)]
    details: Members<BlockDetails>,
    /// The currency of the agreed prices.
    currency: String,
    /// The code with which guests and partners book from it. It works unless `link_closed` is set, until it is replaced or the block is released or cancelled.
    promo_code: String,
    /// The hotel's page with the block's dates and rooms, for its guests.
    booking_url: String,
    /// The pick-up, by room type and night.
    nights: Vec<BlockNight>,
    /// When its remaining rooms went back on sale.
    released_at: Option<edge::Instant>,
    /// When it was created.
    created_at: edge::Instant,
    /// When it was last changed or released. A pick-up does not count.
    updated_at: edge::Instant,
}

/// The pick-up of a room type on one night.
#[derive(Debug, Object, edge::WriteJson)]
struct BlockNight {
    /// The room type.
    room_type_id: Id<RoomTypeId>,
    /// The date on which the night begins.
    date: edge::Date,
    /// The number of rooms in the block.
    rooms: u32,
    /// The number of rooms that its reservations hold or have booked. Those beyond `rooms` came from general inventory.
    picked_up: u32,
    /// The number of rooms that can still be picked up; 0 after the release.
    rooms_left: u32,
}

/// How much a block can cost its organiser.
#[derive(Debug, Object, edge::WriteJson)]
struct BlockExposure {
    /// The charges of its reservations and holds that go to the organiser, invoiced or not.
    booked_total: api_types::Money,
    /// The same if all rooms that are left are picked up, at the agreed or standard prices with their taxes. Their tourist tax and
    /// extras come on top.
    total_if_picked_up: api_types::Money,
}

/// The guests of a block.
#[derive(Input)]
#[input(name = "RoomingList", check = Self::check_file)]
struct RoomingListFile {
    /// A line of headings and at most 200 rows, separated by commas, semicolons or tabs; or only names, one on each line.
    #[input(Option<Secret<1, 500_000>>)]
    csv: Option<String>,
    /// In place of `csv`, the file in Base64: XLS, XLSX, or CSV in any common encoding.
    #[input(Option<Secret<1, 1_000_000>>)]
    file: Option<String>,
}

impl RoomingListFile {
    fn check_file(&self, faults: &mut Faults) {
        faults.require_one_of(&[("csv", self.csv.is_some()), ("file", self.file.is_some())]);
    }
}

/// The result of a rooming list.
#[derive(Debug, Object, edge::WriteJson)]
struct RoomingListResult {
    /// Whether the rooms were booked: false for a dry run, and if there are `errors`.
    imported: bool,
    /// The number of valid rows.
    created: u32,
    /// The new reservations, in the order of the rows.
    reservation_ids: Vec<Id<ReservationId>>,
    /// The rows that cannot be booked.
    errors: Vec<ReservationImportError>,
    /// The columns and the order of dates that were recognised, and the titles and totals that were left out.
    guesses: Vec<ReservationImportGuess>,
    /// The worksheets that are not read.
    warnings: Vec<ReservationImportGuess>,
    /// The headings of the columns that are not read.
    unread_columns: Vec<String>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Blocks")]
impl Api {
    /// Create a block
    ///
    /// A `definite` block takes its rooms off sale until its cut-off: 409 `sold-out` names the `room_type_id` and the `night` with too
    /// few. To book one of them, list the hotel's offers with `block_id`, or with the block's `promo_code`.
    #[oai(path = "/hotels/:hotel_id/blocks", method = "post", operation_id = "createBlock")]
    async fn create(
        &self,
        #[oai(scope = "PutBlock::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Body<BlockDetails>,
    ) -> Result<Created<BlockResponse>, ApiError> {
        let request = PutBlock { hotel, block: None, expect: None, details: new.0, new_company: None };
        let block = self.0.call(&caller.call(), request).await?;
        let location = format!("/v1/hotels/{}/blocks/{}", block.hotel, block.id);
        Ok(Created::new(location, block.version.into(), self.response(block)))
    }

    /// List the blocks of a hotel
    ///
    /// By their last check-out, also those that are released or cancelled.
    #[oai(path = "/hotels/:hotel_id/blocks", method = "get", operation_id = "listBlocks")]
    #[allow(clippy::too_many_arguments, reason = "each is a parameter of the operation")]
    async fn list(
        &self,
        #[oai(scope = "ListBlocks::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// Only those whose last night is this one or a later one
        from: Parameter<Option<edge::Date>>,
        /// Only those whose first night is this one or an earlier one
        to: Parameter<Option<edge::Date>>,
        /// Only if changed at or after this instant, in the order of the changes. A pick-up is a change too
        updated_since: Parameter<Option<edge::Instant>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<BlockResponse>>, ApiError> {
        let from = from.0.map(api_types::contract_date);
        let to = to.0.map(api_types::contract_date);
        let since = updated_since.0.map(protocol::Timestamp::from);
        let list = self.0.cursors.list_for(&caller, &("listBlocks", hotel, from, to, since));
        let size = limit.0.with_next();
        let page = if let Some(since) = since {
            let after = list.decode(cursor.0)?.unwrap_or((since, domain::BlockId(0)));
            let request = ListChangedBlocks { hotel, from, to, after, limit: size };
            let blocks = self.0.call(&caller.call(), request).await?;
            list.page(blocks, limit.0, |block| (block.updated_at, block.id))
        } else {
            let after = list.decode(cursor.0)?;
            let request = ListBlocks { hotel, from, to, after, is_reversed: false, limit: size };
            let blocks = self.0.call(&caller.call(), request).await?;
            list.page(blocks, limit.0, |block| (block.dates().check_out(), block.id))
        };
        Ok(Json(page.map(|block| self.response(block))))
    }

    /// Get a block
    ///
    /// With its pick-up and its booking link. The `ETag` is the version of its terms, which a pick-up does not change.
    #[oai(path = "/hotels/:hotel_id/blocks/:block_id", method = "get", operation_id = "getBlock")]
    async fn get(
        &self,
        #[oai(scope = "GetBlock::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "block_id")] id::Path(block): id::Path<BlockId>,
    ) -> Result<WithETag<BlockResponse>, ApiError> {
        Ok(self.with_etag(self.0.call(&caller.call(), GetBlock { hotel, block }).await?))
    }

    /// Change a block
    ///
    /// Makes it definite, cancels it, moves its cut-off, closes or opens its link, or replaces its `allotments`. It cannot have fewer rooms than are picked up:
    /// 409 `inventory-below-taken` names the `night`. Its reservations keep their prices and payers.
    #[oai(path = "/hotels/:hotel_id/blocks/:block_id", method = "patch", operation_id = "updateBlock")]
    async fn update(
        &self,
        #[oai(scope = "PutBlock::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expected): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "block_id")] id::Path(block): id::Path<BlockId>,
        change: Unchecked<Update<BlockDetails>, true>,
    ) -> Result<WithETag<BlockResponse>, ApiError> {
        let call = caller.call();
        for _ in 0..CHANGE_ATTEMPTS {
            let Block { id, hotel, version, details, .. } =
                self.0.call(&call, GetBlock { hotel, block }).await?;
            let details = api_types::patched(details, &change)?;
            let expect = expected.or(Some(version));
            let request = PutBlock { hotel, block: Some(id), expect, details, new_company: None };
            match self.0.client.call(&call, request).await {
                Err(Failure::Refused(Refusal::Changed)) if expected.is_none() => {}
                result => return Ok(self.with_etag(result.map_err(api_types::failed)?)),
            }
        }
        Err(problem(Refusal::Changed).into())
    }

    /// Release a block
    ///
    /// Puts its remaining rooms back on sale before its cut-off, and ends its `promo_code`. Its reservations stay.
    #[oai(
        path = "/hotels/:hotel_id/blocks/:block_id/release",
        method = "post",
        operation_id = "releaseBlock"
    )]
    async fn release(
        &self,
        #[oai(scope = "ReleaseBlock::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "block_id")] id::Path(block): id::Path<BlockId>,
    ) -> Result<WithETag<BlockResponse>, ApiError> {
        let request = ReleaseBlock { hotel, block, expect };
        Ok(self.with_etag(self.0.call(&caller.call(), request).await?))
    }

    /// Replace the link of a block
    ///
    /// Gives it a new `promo_code` and `booking_url`. The old ones stop working, and so do their offers. Its reservations stay.
    #[oai(
        path = "/hotels/:hotel_id/blocks/:block_id/replace-link",
        method = "post",
        operation_id = "replaceBlockLink"
    )]
    async fn replace_link(
        &self,
        #[oai(scope = "ReplaceBlockLink::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "block_id")] id::Path(block): id::Path<BlockId>,
    ) -> Result<WithETag<BlockResponse>, ApiError> {
        let request = ReplaceBlockLink { hotel, block, expect };
        Ok(self.with_etag(self.0.call(&caller.call(), request).await?))
    }

    /// Get the exposure of a block's organiser
    ///
    /// The amount that is billed to the organiser so far, and the amount if every room is picked up. Both are 0 without an organiser.
    #[oai(
        path = "/hotels/:hotel_id/blocks/:block_id/exposure",
        method = "get",
        operation_id = "getBlockExposure"
    )]
    async fn exposure(
        &self,
        #[oai(scope = "GetBlockExposure::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "block_id")] id::Path(block): id::Path<BlockId>,
    ) -> Result<Json<BlockExposure>, ApiError> {
        let exposure = self.0.call(&caller.call(), GetBlockExposure { hotel, block }).await?;
        let total_if_picked_up = exposure.if_all_picked_up.into();
        Ok(Json(BlockExposure { booked_total: exposure.booked.into(), total_if_picked_up }))
    }

    /// List the reservations of a block
    ///
    /// The oldest first, also cancelled ones, but without holds that have ended.
    #[oai(
        path = "/hotels/:hotel_id/blocks/:block_id/reservations",
        method = "get",
        operation_id = "listBlockReservations"
    )]
    async fn reservations(
        &self,
        #[oai(scope = "ListBlockReservations::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "block_id")] id::Path(block): id::Path<BlockId>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        let call = caller.call();
        let list = self.0.cursors.list_for(&caller, &("listBlockReservations", hotel, block));
        let after: Option<ReservationId> = list.decode(cursor.0)?;
        let request = ListBlockReservations { hotel, block, after, limit: limit.0.count() };
        let page = self.0.call(&call, request).await?;
        let next = page.scanned_to.map(|last| last.reservation);
        let reservations = page.items.into_iter().map(|(_, reservation)| reservation).collect();
        Ok(Json(list.page_until(self.0.responses(&call, reservations).await, next)))
    }

    /// Book a rooming list
    ///
    /// Each row becomes a confirmed reservation of one room, with the columns `name`, or `first_name` and `last_name`, and optionally
    /// `email`, `phone`, `check_in`, `check_out` or `nights`, `room_type`, `adults` or `guests`, `children` and `requests`. Headings are
    /// recognised as in an import of reservations. The block provides the dates and the room type that a row lacks. Guests with an address are mailed their confirmation. A list with an error changes nothing.
    #[oai(
        path = "/hotels/:hotel_id/blocks/:block_id/rooming-list",
        method = "post",
        operation_id = "importRoomingList"
    )]
    async fn rooming_list(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "block_id")] id::Path(block): id::Path<BlockId>,
        /// If true, nothing changes: the response is the result that the list would have
        #[oai(default)]
        dry_run: Parameter<bool>,
        file: Body<RoomingListFile>,
    ) -> Result<Json<RoomingListResult>, ApiError> {
        let call = caller.call();
        let hotel = self.0.call(&call, GetHotel { hotel }).await?;
        // Only its staff gets a file parsed.
        let block = self.0.call(&call, GetBlock { hotel: hotel.id, block }).await?;
        let (RoomingListFile { csv, file }, locale) = (file.0, language::Locale::DEFAULT);
        let mut upload =
            Upload::new(file.as_ref().map_or(0, String::len), locale, hotel.id, call.meter.as_ref());
        let outcome = match table(csv, file, &mut upload).await {
            Ok(table) => {
                let list = RoomingList { hotel: &hotel, block: &block, table: &table, locale };
                let mode = if dry_run.0 { Mode::DryRun } else { Mode::Import };
                list.run(&self.0.client, &call, mode).await.map_err(api_types::failed)?
            }
            Err(error) => Outcome { errors: vec![error], ..Outcome::default() },
        };
        let Outcome { bookings, errors, reservations, notes, warnings, unread_columns, .. } = outcome;
        Ok(Json(RoomingListResult {
            imported: !reservations.is_empty(),
            created: (if reservations.is_empty() { bookings.len() } else { reservations.len() }) as u32,
            reservation_ids: reservations.into_iter().map(Id).collect(),
            errors: errors.into_iter().map(Into::into).collect(),
            guesses: notes.into_iter().map(Into::into).collect(),
            warnings: warnings.into_iter().map(Into::into).collect(),
            unread_columns,
        }))
    }
}

impl Api {
    fn with_etag(&self, block: Block) -> WithETag<BlockResponse> {
        WithETag::new(block.version.into(), self.response(block))
    }

    fn response(&self, block: Block) -> BlockResponse {
        let rooms = block.rooms();
        let remaining = block.remaining();
        let night = |place: (domain::RoomTypeId, domain::Date)| {
            let count = |counts: &RoomNights| counts.get(&place).copied().unwrap_or(0);
            BlockNight {
                room_type_id: Id(place.0),
                date: api_types::date(place.1),
                rooms: count(&rooms),
                picked_up: count(&block.picked_up),
                rooms_left: count(&remaining),
            }
        };
        let places: std::collections::BTreeSet<_> =
            rooms.keys().chain(block.picked_up.keys()).copied().collect();
        let nights = places.into_iter().map(night).collect();
        BlockResponse {
            id: Id(block.id),
            hotel_id: Id(block.hotel),
            currency: block.currency.to_string(),
            booking_url: format!("{}{}", self.0.links.root(), block.booking_path()),
            nights,
            released_at: block.released_at.map(Into::into),
            created_at: block.created_at.into(),
            updated_at: block.updated_at.into(),
            promo_code: block.code,
            details: block.details.into(),
        }
    }
}
