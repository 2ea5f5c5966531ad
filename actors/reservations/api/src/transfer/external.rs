//! Reservations from other systems: those of portals, and imports.

use std::collections::BTreeMap;

use api_types::scope;
use contracts::reservations::{
    ExternalDetails, ExternalReservation, ExternalStatus, ExternalStay, GetChannelReservation, PARTS_MAX,
    PreviewRecording, RecordOutcome, RecordReservations, Refusal, Source, TimelineEvent,
};
use domain::pricing::allocate;
use domain::{Currency, Date, StayDates};
use edge::{ApiError, IfMatch, Json, SignedIn, WithETag};
use poem_openapi::param::{Header, Path, Query as Parameter};
use poem_openapi::{Enum, Object, OpenApi};
use spreadsheets::import::{self, Mode, Summary};
use spreadsheets::{LineError, Sheet};

use crate::front_desk::staff_bookings::{DeskGuest, checked};
use crate::reservation::operations::line;
use crate::reservation::response::{ReservationResponse, Warning};
use crate::{Shared, Tag, expected_version, problem};

pub(crate) struct Api(pub Shared);

/// The status of a reservation at its portal.
#[derive(Debug, Clone, Copy, Enum)]
#[oai(rename_all = "snake_case")]
enum ChannelStatus {
    Confirmed,
    Cancelled,
}

/// A reservation as a portal has it.
#[derive(Object)]
struct ChannelReservation {
    /// Grows with each change at the portal. A revision that is not higher than the last one changes nothing.
    #[oai(validator(minimum(value = "0"), maximum(value = "9007199254740991")))]
    revision: u64,
    /// Its status there.
    status: ChannelStatus,
    /// The guest. No mail is sent.
    guest: DeskGuest,
    /// One for each room, also if it is cancelled. Their dates leave no night out.
    #[oai(validator(min_items = 1, max_items = 50))]
    stays: Vec<ChannelStay>,
    /// Whether the portal has collected the total. Otherwise the guest pays at the hotel.
    #[oai(default)]
    paid_at_channel: bool,
    /// The portal's commission, for reports.
    commission: Option<api_types::Money>,
}

/// One room of a portal's reservation.
#[derive(Debug, Object)]
struct ChannelStay {
    /// The room type.
    #[oai(validator(max_length = 40))]
    room_type_id: String,
    /// The rate plan, for the meals and the cancellation policy. By default the first of the room type.
    #[oai(validator(max_length = 40))]
    rate_plan_id: Option<String>,
    /// The date of the first night.
    check_in: edge::Date,
    /// The day after the last night, at most 360 nights after the first arrival.
    check_out: edge::Date,
    /// The number of adults.
    #[oai(validator(minimum(value = "1"), maximum(value = "20")))]
    adults: u32,
    /// The age of each child.
    #[oai(validator(max_items = 19))]
    children: Option<Vec<u8>>,
    /// The price of all nights, with all taxes other than those that are paid at the hotel.
    total: api_types::Money,
}

/// The most periods of [`StayDates::NIGHTS_MAX`] nights in a portal's reservation.
const PERIODS_MAX: i32 = 6;

impl ChannelStay {
    /// The part of the stay in each period that it has nights in. The first period begins on `start`.
    fn into_contract(
        self,
        at: &str,
        currency: Currency,
        start: Date,
    ) -> Result<Vec<(usize, ExternalStay)>, ApiError> {
        let (from, to) = (api_types::contract_date(self.check_in), api_types::contract_date(self.check_out));
        let begin = |period: i32| start.plus_days(period * StayDates::NIGHTS_MAX);
        if to <= from || to > begin(PERIODS_MAX) {
            let why = "must be after check_in, and at most 360 nights after the first arrival";
            return Err(ApiError::invalid(format!("{at}/check_out"), why));
        }
        let room_type = api_types::id_in_body(&self.room_type_id, &format!("{at}/room_type_id"))?;
        let rate_plan = self
            .rate_plan_id
            .map(|id| api_types::id_in_body(&id, &format!("{at}/rate_plan_id")))
            .transpose()?;
        let within = |period: i32| {
            Some((period as usize, StayDates::new(from.max(begin(period)), to.min(begin(period + 1))).ok()?))
        };
        let parts: Vec<_> = (0..PERIODS_MAX).filter_map(within).collect();
        let nights: Vec<_> = parts.iter().map(|(_, dates)| i64::from(dates.length())).collect();
        let total = self.total.amount_in(currency, &format!("{at}/total"))?;
        let (adults, children) = (self.adults, self.children.unwrap_or_default());
        let stay = |((period, dates), total)| {
            let children = children.clone();
            (
                period,
                ExternalStay {
                    room_type,
                    rate_plan,
                    dates,
                    adults,
                    children,
                    total,
                    room: None,
                    nightly: Vec::new(),
                    guest_name: None,
                },
            )
        };
        Ok(parts.into_iter().zip(allocate(total, &nights, currency.rounding_increment())).map(stay).collect())
    }
}

/// The stays of each reservation that a portal's one becomes here.
fn parts(stays: Vec<ChannelStay>, currency: Currency) -> Result<Vec<Vec<ExternalStay>>, ApiError> {
    let start = stays.iter().map(|stay| api_types::contract_date(stay.check_in)).min().unwrap_or(Date(0));
    let mut periods = vec![Vec::new(); PERIODS_MAX as usize];
    for (nth, stay) in stays.into_iter().enumerate() {
        for (period, part) in stay.into_contract(&format!("/stays/{nth}"), currency, start)? {
            periods[period].push(part);
        }
    }
    Ok(periods.iter().flat_map(|stays| stays.chunks(PARTS_MAX)).map(<[_]>::to_vec).collect())
}

/// A file of reservations.
#[derive(Object)]
struct ReservationImport {
    /// The file: a line of headings and at most 2,000 rows, separated by commas, semicolons or tabs.
    #[oai(validator(min_length = 1, max_length = 1000000))]
    csv: String,
    /// The heading of each column that the file names differently, such as `{"check_in": "Arrival"}`.
    #[oai(validator(max_length = 200))]
    columns: Option<BTreeMap<String, String>>,
}

/// The result of an import.
#[derive(Debug, Object)]
struct ReservationImportResult {
    /// Whether the rows were recorded: false for a dry run, and if there are `errors`.
    imported: bool,
    /// The number of valid rows that are new.
    created: u32,
    /// The number of rows whose reference was imported before.
    unchanged: u32,
    /// The rows that cannot be imported.
    errors: Vec<ReservationImportError>,
    /// The lines whose stays have overbooked a night.
    overbooked_lines: Vec<u64>,
}

/// A reason why a file cannot be imported.
#[derive(Debug, Object)]
pub(crate) struct ReservationImportError {
    /// The line of the file, from 1.
    line: u64,
    /// The column; absent if the error is about the whole line.
    #[oai(skip_serializing_if_is_none)]
    column: Option<String>,
    /// The reason.
    detail: String,
}

impl From<LineError> for ReservationImportError {
    fn from(LineError { line, column, detail }: LineError) -> Self {
        Self { line, column: (!column.is_empty()).then(|| column.to_owned()), detail }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Properties")]
impl Api {
    /// Deliver a portal's reservation
    ///
    /// Creates, changes or cancels it, with the portal's own prices. Safe to repeat, and in any order. Restrictions do not apply. If
    /// no room is left, it is still recorded: `warnings` has `overbooked`, and the hotel is mailed. Once the guest has arrived, a
    /// cancellation no longer changes the stay, and after the stay no revision does: `warnings` then has `not_applied`.
    ///
    /// More than 60 nights or 10 rooms become several reservations, with the references `ID`, `ID/2` and so on. The response is the first,
    /// and `If-Match` takes its `ETag`.
    ///
    /// A reservation that another client or a calendar feed has delivered gets 403, unless the token also has `desk:write`.
    #[oai(
        path = "/properties/:hotel_id/channel-reservations/:channel/:external_id",
        method = "put",
        operation_id = "putChannelReservation"
    )]
    async fn put(
        &self,
        #[oai(scope = "scope::CHANNEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The property
        hotel_id: Path<String>,
        /// The name of the portal, in reports: `booking.com`
        #[oai(validator(min_length = 1, max_length = 100))]
        channel: Path<String>,
        /// The id of the reservation at the portal
        #[oai(validator(min_length = 1, max_length = 100))]
        external_id: Path<String>,
        delivered: Json<ChannelReservation>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let (hotel, call) = (api_types::id_in_path(&hotel_id)?, caller.call());
        let ChannelReservation { revision, status, guest, stays, paid_at_channel, commission } = delivered.0;
        let name = line(Some(channel.0), "/channel")?.unwrap_or_default();
        let id = line(Some(external_id.0), "/external_id")?.unwrap_or_default();
        let currency = self.0.hotel(&call, hotel).await?.currency;
        let commission = commission.map_or(Ok(0), |money| money.amount_in(currency, "/commission"))?;
        let (parts, country, guest) = (parts(stays, currency)?, guest.country.clone(), checked(guest)?);
        let (status, is_paid) = match status {
            ChannelStatus::Confirmed => (ExternalStatus::Confirmed, paid_at_channel),
            ChannelStatus::Cancelled => (ExternalStatus::Cancelled, false),
        };
        let part = |(index, stays): (usize, Vec<ExternalStay>)| {
            let (id, commission) =
                if index == 0 { (id.clone(), commission) } else { (format!("{id}/{}", index + 1), 0) };
            ExternalReservation {
                source: Source::Channel { name: name.clone(), id, revision, commission },
                status,
                country: country.clone(),
                guest: guest.clone(),
                paid: stays.iter().filter(|_| is_paid).map(|stay| stay.total).fold(0, i64::saturating_add),
                stays,
                details: ExternalDetails::default(),
            }
        };
        let mut reservations: Vec<_> = parts.into_iter().enumerate().map(part).collect();
        // The further parts of an earlier revision are cancelled.
        while let Some(first) = reservations.first() {
            let further = ExternalReservation {
                status: ExternalStatus::Cancelled,
                paid: 0,
                ..part((reservations.len(), first.stays.clone()))
            };
            let record = RecordReservations { hotel, reservations: vec![further.clone()], expect: None };
            match self.0.call(&call, PreviewRecording { record }).await?[..] {
                [Ok(RecordOutcome::Updated | RecordOutcome::Unchanged)] => reservations.push(further),
                _ => break,
            }
        }
        let expect = expected_version(if_match.0.as_ref())?;
        let all = self.0.call(&call, RecordReservations { hotel, reservations, expect }).await?;
        let (recorded, is_overbooked) = (&all[0], all.iter().any(|one| !one.overbooked.is_empty()));
        let found = self.0.call(&call, GetChannelReservation { hotel, channel: name, id }).await?;
        let warnings = [
            (is_overbooked, Warning::Overbooked),
            (found.events().next_back() == Some(TimelineEvent::RevisionNotApplied), Warning::NotApplied),
            (recorded.outcome == RecordOutcome::Unchanged, Warning::OldRevision),
        ];
        let warnings = warnings.into_iter().filter_map(|(applies, warning)| applies.then_some(warning));
        Ok(WithETag::new(found.version.into(), self.0.response(&call, found).await.with_warnings(warnings)))
    }

    /// Get a portal's reservation
    ///
    /// With `channel:write`, one that you have delivered; with `reservations:read`, any of the property's. The further parts of a long
    /// or large one have the ids `ID%2F2` and so on.
    #[oai(
        path = "/properties/:hotel_id/channel-reservations/:channel/:external_id",
        method = "get",
        operation_id = "getChannelReservation"
    )]
    async fn get(
        &self,
        #[oai(scope = "scope::CHANNEL_WRITE", scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// The name of the portal, in reports: `booking.com`
        #[oai(validator(min_length = 1, max_length = 100))]
        channel: Path<String>,
        /// The id of the reservation at the portal
        #[oai(validator(min_length = 1, max_length = 100))]
        external_id: Path<String>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let (hotel, call) = (api_types::id_in_path(&hotel_id)?, caller.call());
        let channel = line(Some(channel.0), "/channel")?.unwrap_or_default();
        let id = line(Some(external_id.0), "/external_id")?.unwrap_or_default();
        let found = self.0.call(&call, GetChannelReservation { hotel, channel, id }).await?;
        Ok(WithETag::new(found.version.into(), self.0.response(&call, found).await))
    }

    /// Import reservations
    ///
    /// For managers. Each row is one room, with the columns `reference`, `check_in`, `check_out`, `room_type`, `adults`, `total` and
    /// `status`, and optionally `children`, `name`, `email`, `phone`, `country`, `paid`, `source`, `room` and `company`. No mail is
    /// sent and nothing is charged. A file with an error changes nothing, and neither does a second run. Naming a company also needs
    /// `reservations:read`.
    #[oai(
        path = "/properties/:hotel_id/reservations/import",
        method = "post",
        operation_id = "importReservations"
    )]
    async fn import(
        &self,
        #[oai(scope = "scope::IMPORTS_WRITE")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// If true, nothing changes: the response is the result that the import would have
        #[oai(default)]
        dry_run: Parameter<bool>,
        file: Json<ReservationImport>,
    ) -> Result<Json<ReservationImportResult>, ApiError> {
        let (call, ReservationImport { csv, columns }) = (caller.call(), file.0);
        let hotel = self.0.hotel(&call, api_types::id_in_path(&hotel_id)?).await?;
        let mode = if dry_run.0 { Mode::DryRun } else { Mode::Import };
        if !dry_run.0 {
            api_types::claim_key(&self.0.client, &call, hotel.id.slot()).await?;
        }
        // The retry of an interrupted import has fewer rows, so its commands are not those of the first attempt. The references
        // of the rows keep them from being recorded twice.
        let unkeyed = group::Call { key: None, keyed: None, ..call.clone() };
        let Summary { created, unchanged, errors, overbooked } = match Sheet::read(&csv) {
            Ok(sheet) => {
                import::run(&self.0.client, &unkeyed, &hotel, &sheet, &columns.unwrap_or_default(), mode)
                    .await
                    .map_err(|failure| edge::api_error::<Refusal>(failure, problem))?
            }
            Err(error) => Summary { errors: vec![error], ..Summary::default() },
        };
        let result = ReservationImportResult {
            imported: !dry_run.0 && errors.is_empty(),
            created,
            unchanged,
            errors: errors.into_iter().map(Into::into).collect(),
            overbooked_lines: overbooked,
        };
        if !result.imported {
            return Ok(Json(result));
        }
        api_types::first_value(&self.0.client, &call, hotel.id.slot(), result).await.map(Json)
    }
}
