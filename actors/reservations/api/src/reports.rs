//! Reports, and the night audit.

mod shapes;

use api_types::{Body, Id, Schema, Scoped, id, scope};
use contracts::pdf::{self, RenderDocument};
use contracts::reservations::{
    self, AuditTask, CloseLostPeriod, Comparison, GetEmergencyList, GetNightAudit, GetReport, Nights,
    ReviewSurge, SurgeReview,
};
use domain::{HotelId, ReservationId, RoomTypeId, StayId};
use edge::{ApiError, Csv, Json, NoContent, Page, Pdf, SignedIn};
use language::Locale;
use poem_openapi::param::{Header, Query as Parameter};
use poem_openapi::{Enum, Object, OpenApi};
use spreadsheets::report::{self, Subject};

use self::shapes::{PerformanceDay, ReportSummary};
use super::{Shared, Tag, accepted_locale, nights, now};

pub(super) struct Api(pub Shared);

/// A table of a report.
#[derive(Debug, Clone, Copy, Enum)]
#[oai(rename_all = "snake_case", remote = "Subject")]
enum ReportTable {
    Overview,
    RoomTypes,
    Sources,
    Taxes,
    TouristTaxes,
    Payments,
    Countries,
    Days,
}

/// The decisions that the past business days have left to staff.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct NightAudit {
    /// The present business date.
    date: edge::Date,
    /// By kind.
    tasks: Vec<NightAuditTask>,
    /// By night, from today on.
    overbookings: Vec<Overbooking>,
    /// The matters that portals' calendar feeds leave to staff.
    feed_tasks: Vec<crate::rooms::feeds::CalendarFeedTask>,
    /// The number of messages from portals with the status `needs_staff`.
    channel_message_count: u32,
    /// The reservations of a surge, the oldest first: visitors have made unusually many in one day, with neither a payment nor a card.
    /// Decide about them with `reviewSurge`.
    surge_reservation_ids: Vec<Id<ReservationId>>,
    /// The number of enquiries that wait for an answer.
    enquiry_count: u32,
    /// Present after a restore, a recovery or an outage of more than an hour, until it is closed or for 30 days.
    lost_period: Option<LostPeriod>,
    /// The first night for which the hotel has neither a VAT in `taxes` nor `without_vat`. Such nights get no automatic invoice.
    untaxed_from: Option<edge::Date>,
    /// The room types that sell more rooms than they have numbered ones, by their own count or by that of a coming night.
    /// Add the missing rooms, or lower the count.
    partly_numbered_room_type_ids: Vec<String>,
    /// The active room types in which visitors are offered no stay at all: they lack a price or a free room, or are closed or restricted.
    unbookable_room_type_ids: Vec<Id<RoomTypeId>>,
    /// The nights that have a free room, but have reached the hotel's `unguaranteed_rooms_percent`.
    unguaranteed_limit_dates: Vec<edge::Date>,
}

/// The time whose changes may be lost. Card payments and portals' bookings come back by themselves or as findings. Enter these again:
/// cash, bookings at the desk or without a card, check-ins, prices, the removal of staff and clients, passwords and erasures. Invoices
/// of that time are missing.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct LostPeriod {
    /// The time of the last change that was kept.
    started_at: edge::Instant,
    /// When work went on.
    ended_at: edge::Instant,
    /// No business day closes before this time, unless the period is closed. Absent once it has passed.
    days_open_until: Option<edge::Instant>,
    /// Whether the payments have been compared with the bank. The differences are findings.
    bank_caught_up: bool,
    /// Whether the portals and calendar feeds have been read again.
    portals_caught_up: bool,
    /// Whether online sales and the export of availability wait for them.
    sales_paused: bool,
    /// The names of the portals that have not answered yet.
    unread_portals: Vec<String>,
    /// `false` if the server may only have been off. Then enter the work that was done on paper.
    data_lost: bool,
    /// Whether invoices and receipts wait, because later numbers may have been issued.
    documents_paused: bool,
    /// The number of the last invoice or credit note. If you have a later one, use `reportMissingData`.
    last_invoice_number: Option<String>,
    /// The reservations whose saved cards are charged when the period is closed.
    held_charge_reservation_ids: Vec<Id<ReservationId>>,
}

/// A stay or a reservation that needs a decision.
#[derive(Debug, Object, edge::WriteJson)]
struct NightAuditTask {
    /// The reason.
    kind: Schema<AuditTask>,
    /// The reservation.
    reservation_id: Id<ReservationId>,
    /// The room, from `stays` of the reservation. Absent if the task is about all of it.
    #[oai(skip_serializing_if_is_none)]
    stay_id: Option<Id<StayId>>,
}

/// A night on which more rooms of a type are taken than exist.
#[derive(Debug, Object, edge::WriteJson)]
struct Overbooking {
    /// The date on which the night begins.
    date: edge::Date,
    /// The room type.
    room_type_id: Id<RoomTypeId>,
    /// The number of rooms that are missing.
    rooms_missing: u32,
}

impl From<reservations::NightAudit> for NightAudit {
    fn from(audit: reservations::NightAudit) -> Self {
        let sales = audit.online_sales;
        let unsold = sales.room_types.iter().filter(|(_, tried)| tried.unavailable.is_some());
        let task = |(task, reservation, stay): (AuditTask, ReservationId, Option<u16>)| NightAuditTask {
            kind: task.into(),
            reservation_id: Id(reservation),
            stay_id: stay.map(|stay| Id(StayId::new(reservation, stay))),
        };
        let overbooking = |reservations::Overbooking { night, room_type, rooms }| Overbooking {
            date: api_types::date(night),
            room_type_id: Id(room_type),
            rooms_missing: rooms,
        };
        Self {
            date: api_types::date(audit.today),
            tasks: audit.tasks.into_iter().map(task).collect(),
            channel_message_count: audit.waiting_messages,
            surge_reservation_ids: audit.surge.into_iter().map(Id).collect(),
            enquiry_count: audit.enquiries,
            untaxed_from: audit.untaxed_from.map(api_types::date),
            partly_numbered_room_type_ids: audit.missing_doors.iter().map(|one| one.0.to_string()).collect(),
            unbookable_room_type_ids: unsold.map(|(id, _)| Id(*id)).collect(),
            unguaranteed_limit_dates: sales.nights_at_limit.into_iter().map(api_types::date).collect(),
            lost_period: audit.loss.map(|loss| LostPeriod {
                started_at: loss.period.since.into(),
                ended_at: loss.period.until.into(),
                days_open_until: loss.days_open_until.map(Into::into),
                bank_caught_up: !loss.is_reading_bank,
                data_lost: !loss.is_gap,
                documents_paused: loss.numbers_wait,
                last_invoice_number: loss.last_invoice,
                held_charge_reservation_ids: loss
                    .held_charges
                    .iter()
                    .map(|charge| Id(charge.reservation))
                    .collect(),
                portals_caught_up: loss.portals.as_ref().is_none_or(|portals| portals.is_done),
                sales_paused: loss.portals.as_ref().is_some_and(|portals| portals.is_paused),
                unread_portals: loss.portals.map(|portals| portals.unread).unwrap_or_default(),
            }),
            overbookings: audit.overbookings.into_iter().map(overbooking).collect(),
            feed_tasks: audit.feed_tasks.iter().map(Into::into).collect(),
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Reports")]
impl Api {
    /// Get occupancy and revenue by day
    ///
    /// At most 732 days, past or future, on one page.
    #[oai(
        path = "/hotels/:hotel_id/reports/performance",
        method = "get",
        operation_id = "getPerformanceReport"
    )]
    async fn performance(
        &self,
        #[oai(scope = "scope::REPORTS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
    ) -> Result<Json<Page<PerformanceDay>>, ApiError> {
        let comparison = self.read(&caller, hotel, nights(from.0, to.0)).await?;
        let days = comparison.period.days.iter().map(|day| PerformanceDay::new(&comparison, *day));
        Ok(Json(Page::single(days.collect())))
    }

    /// Get occupancy and revenue by day as CSV
    ///
    /// Its amounts have decimals. Its headings are names such as `rooms_sold`, unless `Accept-Language` names a language.
    #[oai(
        path = "/hotels/:hotel_id/reports/performance.csv",
        method = "get",
        operation_id = "getPerformanceReportCsv"
    )]
    async fn performance_file(
        &self,
        #[oai(scope = "scope::REPORTS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
        /// The language of the file: `en`, `de`, `fr`, `es`, `it` or `pt`. It also decides on the decimal separator
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<Csv, ApiError> {
        let comparison = self.read(&caller, hotel, nights(from.0, to.0)).await?;
        Ok(file(accept_language.0.as_deref(), &comparison, Subject::Days))
    }

    /// Get the sums of a period
    ///
    /// Revenue by room type and source, taxes by rate, tourist tax, payments by method and guests by country, against last year. A night
    /// counts on its date. Any other line of a folio counts on the business date of its posting. When a closed night changes, its
    /// rooms, guests and room revenue are corrected, and its other revenue and taxes count on the day of the change.
    #[oai(path = "/hotels/:hotel_id/reports/summary", method = "get", operation_id = "getSummaryReport")]
    async fn summary(
        &self,
        #[oai(scope = "scope::REPORTS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
    ) -> Result<Json<ReportSummary>, ApiError> {
        Ok(Json(ReportSummary::new(&self.read(&caller, hotel, nights(from.0, to.0)).await?)))
    }

    /// Get the sums of a period as CSV
    ///
    /// One table of the summary report.
    #[oai(
        path = "/hotels/:hotel_id/reports/summary.csv",
        method = "get",
        operation_id = "getSummaryReportCsv"
    )]
    async fn summary_file(
        &self,
        #[oai(scope = "scope::REPORTS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
        /// The table. The default is `overview`
        table: Parameter<Option<ReportTable>>,
        /// The language of the file: `en`, `de`, `fr`, `es`, `it` or `pt`. It also decides on the decimal separator
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<Csv, ApiError> {
        let comparison = self.read(&caller, hotel, nights(from.0, to.0)).await?;
        Ok(file(accept_language.0.as_deref(), &comparison, table.0.map_or(Subject::Overview, Subject::from)))
    }

    /// Get the report of a period as PDF
    ///
    /// The figures of the summary report, for printing.
    #[oai(path = "/hotels/:hotel_id/reports/summary.pdf", method = "get", operation_id = "getReportDocument")]
    async fn document(
        &self,
        #[oai(scope = "scope::REPORTS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
        /// The language of the document: `en`, `de`, `fr`, `es`, `it` or `pt`
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<Pdf, ApiError> {
        let comparison = self.read(&caller, hotel, nights(from.0, to.0)).await?;
        let hotel = self.0.hotel(&caller.call(), hotel).await?;
        let locale = accepted_locale(accept_language.0.as_deref()).unwrap_or(Locale::DEFAULT);
        let request = RenderDocument {
            template: pdf::REPORT.to_owned(),
            data_json: report::document(locale, &comparison, &hotel, now()).to_string(),
            issued: None,
        };
        Ok(Pdf { name: "report.pdf".to_owned(), bytes: rendered(&self.0, &caller.call(), request).await? })
    }

    /// Get the emergency list as PDF
    ///
    /// For working while the server is down: the guests in house, the next departures and the arrivals of the next three days, with
    /// their rooms, phone numbers and balances, and the state of each room. Set the hotel's `emergency_list_time` to have it mailed
    /// daily. With the numbers of many guests, it needs a recent sign-in.
    #[oai(path = "/hotels/:hotel_id/emergency-list.pdf", method = "get", operation_id = "getEmergencyList")]
    async fn emergency_list(
        &self,
        #[oai(scope = "GetEmergencyList::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The language of the document. By default the hotel's
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<Pdf, ApiError> {
        let language = accepted_locale(accept_language.0.as_deref()).map(|locale| locale.tag().to_owned());
        let list = self.0.call(&caller.call(), GetEmergencyList { hotel, language }).await?;
        let bytes = rendered(&self.0, &caller.call(), list.document()).await?;
        Ok(Pdf { name: list.file_name, bytes })
    }

    /// Get the night audit
    ///
    /// A business day ends by itself, at the hotel's `day_end_time`. This lists the decisions that are left: guests who have neither
    /// arrived nor left, stays without a room, unpaid amounts, missing invoices and overbooked nights.
    #[oai(path = "/hotels/:hotel_id/night-audit", method = "get", operation_id = "getNightAudit")]
    async fn night_audit(
        &self,
        #[oai(scope = "GetNightAudit::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<Json<NightAudit>, ApiError> {
        Ok(Json(self.0.call(&caller.call(), GetNightAudit { hotel }).await?.into()))
    }

    /// Review a surge of reservations
    ///
    /// Cancels or keeps reservations from the night audit's `surge_reservation_ids`. A cancellation has no fee, its guest is notified, and
    /// `reinstateReservation` takes it back. Reservations that are not in that list, for example because they were paid since, stay as they are.
    #[oai(path = "/hotels/:hotel_id/surge/review", method = "post", operation_id = "reviewSurge")]
    async fn review_surge(
        &self,
        #[oai(scope = "ReviewSurge::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        review: Body<SurgeReview>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), ReviewSurge { hotel, review: review.0 }).await?;
        Ok(NoContent)
    }

    /// Close the lost period
    ///
    /// Confirms that the changes of the night audit's `lost_period` have been entered. The business days that are over then close for
    /// good, and the cards that have waited are charged. With `data_lost`, it needs `hotel:write`. Without a lost period it changes nothing.
    #[oai(path = "/hotels/:hotel_id/lost-period/close", method = "post", operation_id = "closeLostPeriod")]
    async fn close_lost_period(
        &self,
        #[oai(scope = "CloseLostPeriod::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), CloseLostPeriod { hotel }).await?;
        Ok(NoContent)
    }

    /// Report missing data
    ///
    /// States that the night audit's `lost_period` was not only an outage, as when an earlier disk was put back. Invoices and receipts
    /// begin a new series of numbers. Enter the missing data, and then close the period. Without a lost period it changes nothing.
    #[oai(path = "/hotels/:hotel_id/lost-period/report", method = "post", operation_id = "reportMissingData")]
    async fn report_missing_data(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE", scope = "scope::BILLING_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), reservations::ReportMissingData { hotel }).await?;
        Ok(NoContent)
    }
}

impl Api {
    async fn read(&self, caller: &SignedIn, hotel: HotelId, nights: Nights) -> Result<Comparison, ApiError> {
        self.0.call(&caller.call(), GetReport { hotel, nights }).await
    }
}

async fn rendered(shared: &Shared, call: &group::Call, request: RenderDocument) -> Result<Vec<u8>, ApiError> {
    shared.client.call(&shared.service_call(call).await?, request).await.map_err(crate::rendering_error)
}

fn file(accepted: Option<&str>, comparison: &Comparison, subject: Subject) -> Csv {
    let bytes = report::csv(accepted_locale(accepted), comparison, subject).into();
    Csv { name: format!("report-{}.csv", subject.into_str()), bytes }
}
