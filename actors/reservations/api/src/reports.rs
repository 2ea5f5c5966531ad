//! Reports, and the night audit.

mod shapes;

use api_types::scope;
use contracts::pdf::{self, RenderDocument};
use contracts::reservations::{self, AuditTask, Comparison, GetNightAudit, GetReport, Nights};
use edge::{ApiError, Csv, Json, JsonOrCsv, Page, Pdf, SignedIn};
use language::Locale;
use poem_openapi::param::{Header, Path, Query as Parameter};
use poem_openapi::{Enum, Object, OpenApi};
use spreadsheets::report::{self, Subject};

use self::shapes::{PerformanceDay, ReportSummary};
use super::{Shared, Tag, now};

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
#[derive(Debug, Object)]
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
}

/// A stay or a reservation that needs a decision.
#[derive(Debug, Object)]
struct NightAuditTask {
    /// The reason.
    kind: NightAuditTaskKind,
    /// The reservation.
    reservation_id: String,
    /// The room, from `stays` of the reservation. Absent if the task is about all of it.
    #[oai(skip_serializing_if_is_none)]
    stay_id: Option<String>,
}

/// Why a reservation needs a decision.
#[derive(Debug, Clone, Copy, Enum)]
#[oai(rename_all = "snake_case", remote = "AuditTask")]
enum NightAuditTaskKind {
    OverdueArrival,
    OverdueDeparture,
    NoRoom,
    PaymentRequested,
    OpenBalance,
    CancelledAtPortal,
    OwedToGuest,
    OverdueDeposit,
    Dispute,
    OutdatedInvoice,
    UnexplainedRefund,
    PortalAmount,
    VirtualCard,
    MissingInvoice,
}

/// A night on which more rooms of a type are taken than exist.
#[derive(Debug, Object)]
struct Overbooking {
    /// The date on which the night begins.
    date: edge::Date,
    /// The room type.
    room_type_id: String,
    /// The number of rooms that are missing.
    rooms_missing: u32,
}

impl From<reservations::NightAudit> for NightAudit {
    fn from(audit: reservations::NightAudit) -> Self {
        let task =
            |(task, reservation, stay): (AuditTask, domain::ReservationId, Option<u16>)| NightAuditTask {
                kind: task.into(),
                reservation_id: reservation.to_string(),
                stay_id: stay.map(|stay| stay.to_string()),
            };
        let overbooking = |reservations::Overbooking { night, room_type, rooms }| Overbooking {
            date: api_types::date(night),
            room_type_id: room_type.to_string(),
            rooms_missing: rooms,
        };
        Self {
            date: api_types::date(audit.today),
            tasks: audit.tasks.into_iter().map(task).collect(),
            channel_message_count: audit.waiting_messages,
            overbookings: audit.overbookings.into_iter().map(overbooking).collect(),
            feed_tasks: audit.feed_tasks.iter().map(Into::into).collect(),
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Reports")]
impl Api {
    /// Get occupancy and revenue by day
    ///
    /// At most 732 days, past or future, on one page. With `Accept: text/csv` it is a table whose amounts have decimals. Its headings
    /// are names such as `rooms_sold`, unless `Accept-Language` names a language.
    #[oai(
        path = "/properties/:hotel_id/reports/performance",
        method = "get",
        operation_id = "getPerformanceReport"
    )]
    async fn performance(
        &self,
        #[oai(scope = "scope::REPORTS_READ")] caller: SignedIn,
        request: &poem::Request,
        /// The property
        hotel_id: Path<String>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
        /// The language of the file: English or German. It also decides on the decimal separator
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<JsonOrCsv<Page<PerformanceDay>>, ApiError> {
        let comparison = self.read(&caller, &hotel_id, from.0, to.0).await?;
        let days = comparison.period.days.iter().map(|day| PerformanceDay::new(&comparison, *day));
        let csv = || file(accept_language.0.as_deref(), &comparison, Subject::Days);
        Ok(JsonOrCsv::negotiate(request, || Page::single(days.collect()), csv))
    }

    /// Get the sums of a period
    ///
    /// Revenue by room type and source, taxes by rate, tourist tax, payments by method and guests by country, against last year. A night
    /// counts on its date. Any other line of a folio counts on the business date of its posting. When a closed night changes, its
    /// rooms, guests and room revenue are corrected, and its other revenue and taxes count on the day of the change.
    /// With `Accept: text/csv` it is the one table that `table` names.
    #[oai(path = "/properties/:hotel_id/reports/summary", method = "get", operation_id = "getSummaryReport")]
    #[allow(clippy::too_many_arguments)] // One argument for each parameter.
    async fn summary(
        &self,
        #[oai(scope = "scope::REPORTS_READ")] caller: SignedIn,
        request: &poem::Request,
        /// The property
        hotel_id: Path<String>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
        /// The table of the CSV file. The default is `overview`
        table: Parameter<Option<ReportTable>>,
        /// The language of the file: English or German. It also decides on the decimal separator
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<JsonOrCsv<ReportSummary>, ApiError> {
        let comparison = self.read(&caller, &hotel_id, from.0, to.0).await?;
        let subject = table.0.map_or(Subject::Overview, Subject::from);
        let csv = || file(accept_language.0.as_deref(), &comparison, subject);
        Ok(JsonOrCsv::negotiate(request, || ReportSummary::new(&comparison), csv))
    }

    /// Get the report of a period as PDF
    ///
    /// The figures of the summary report, for printing.
    #[oai(
        path = "/properties/:hotel_id/reports/summary.pdf",
        method = "get",
        operation_id = "getReportDocument"
    )]
    async fn document(
        &self,
        #[oai(scope = "scope::REPORTS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
        /// The language of the document: English or German
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<Pdf, ApiError> {
        let comparison = self.read(&caller, &hotel_id, from.0, to.0).await?;
        let hotel = self.0.hotel(&caller.call(), api_types::id_in_path(&hotel_id)?).await?;
        let locale = reader(accept_language.0.as_deref()).unwrap_or(Locale::DEFAULT);
        let request = RenderDocument {
            template: pdf::REPORT.to_owned(),
            data_json: report::document(locale, &comparison, &hotel, now()).to_string(),
            issued: None,
        };
        let rendered = self.0.client.call(&self.0.service_call().await?, request).await;
        let bytes = rendered.map_err(|failure| {
            edge::api_error(failure, |_| edge::Problem::new(&edge::problem_types::INTERNAL))
        })?;
        Ok(Pdf { name: "report.pdf".to_owned(), bytes })
    }

    /// Get the night audit
    ///
    /// A business day ends by itself, at the property's `day_end_time`. This lists the decisions that are left: guests who have neither
    /// arrived nor left, stays without a room, unpaid amounts, missing invoices and overbooked nights.
    #[oai(path = "/properties/:hotel_id/night-audit", method = "get", operation_id = "getNightAudit")]
    async fn night_audit(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
    ) -> Result<Json<NightAudit>, ApiError> {
        let hotel = api_types::id_in_path(&hotel_id)?;
        Ok(Json(self.0.call(&caller.call(), GetNightAudit { hotel }).await?.into()))
    }
}

impl Api {
    async fn read(
        &self,
        caller: &SignedIn,
        property: &str,
        from: edge::Date,
        to: edge::Date,
    ) -> Result<Comparison, ApiError> {
        let hotel = api_types::id_in_path(property)?;
        let call = caller.call();
        let nights = Nights { from: api_types::contract_date(from), to: api_types::contract_date(to) };
        self.0.call(&call, GetReport { hotel, nights }).await
    }
}

/// `None` unless `Accept-Language` names a language: many clients send `*` by themselves.
fn reader(accepted: Option<&str>) -> Option<Locale> {
    accepted.filter(|header| !edge::accepted_languages(header).is_empty()).map(Locale::accepted)
}

fn file(accepted: Option<&str>, comparison: &Comparison, subject: Subject) -> Csv {
    let bytes = report::csv(reader(accepted), comparison, subject).into();
    Csv { name: format!("report-{}.csv", subject.as_str()), bytes }
}
