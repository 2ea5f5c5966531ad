//! Reports, and the night audit.

use api_types::{Balance, scope};
use contracts::pdf::{self, RenderDocument};
use contracts::reservations::{
    self, AuditTask, Comparison, GetNightAudit, GetReport, Nights, Performance, Report,
};
use domain::{Currency, Hotel, TaxAmount};
use edge::{ApiError, Csv, Json, JsonOrCsv, Page, Pdf, SignedIn};
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::{Enum, Object, OpenApi};
use spreadsheets::report;

use super::{Shared, Tag, now};

pub(super) struct Api(pub Shared);

/// The figures of a date. Revenue is without taxes.
#[derive(Debug, Object)]
struct PerformanceDay {
    /// The date on which the night begins.
    date: edge::Date,
    /// The inventory, without rooms that are out of order.
    rooms_available: i64,
    /// Without holds, cancellations and no-shows.
    rooms_sold: i64,
    /// The price of these rooms.
    room_revenue: Balance,
    /// Extras, incidentals and fees, less discounts.
    other_revenue: Balance,
    /// `rooms_sold` in percent of `rooms_available`.
    occupancy_percent: f64,
    /// The average daily rate: `room_revenue` for each room sold.
    adr: Balance,
    /// `room_revenue` for each available room.
    revpar: Balance,
    /// The rooms that were booked in the last 7 days, less those that were cancelled.
    pick_up: i64,
}

impl PerformanceDay {
    fn new(date: domain::Date, day: Performance, currency: Currency) -> Self {
        let money = |amount| Balance::new(amount, currency);
        Self {
            date: api_types::date(date),
            rooms_available: day.rooms_available,
            rooms_sold: day.rooms_sold,
            room_revenue: money(day.room_revenue),
            other_revenue: money(day.other_revenue),
            occupancy_percent: day.occupancy_permille() as f64 / 10.0,
            adr: money(day.adr()),
            revpar: money(day.revpar()),
            pick_up: day.pick_up,
        }
    }
}

/// The sums of a period, and of the same dates a year before.
#[derive(Debug, Object)]
struct ReportSummary {
    /// The currency of all amounts.
    currency: String,
    /// The period that was asked for.
    period: ReportPeriod,
    /// The same dates a year before.
    last_year: ReportPeriod,
}

/// The sums of a period. Revenue is without taxes.
#[derive(Debug, Object)]
struct ReportPeriod {
    /// The inventory, without rooms that are out of order.
    rooms_available: i64,
    /// Without holds, cancellations and no-shows.
    rooms_sold: i64,
    /// The price of these rooms.
    room_revenue: Balance,
    /// Extras, incidentals and fees, less discounts.
    other_revenue: Balance,
    /// The amount that is still due for stays that ended in the period.
    open_balance: Balance,
    /// By source, the highest revenue first.
    sources: Vec<ReportSource>,
    /// By tax and rate.
    taxes: Vec<ReportTax>,
    /// The revenue that has no tax.
    untaxed_revenue: Balance,
    /// The tourist taxes of the nights.
    tourist_taxes: Vec<ReportTax>,
    /// By method.
    payments: Vec<ReportPayments>,
    /// By country of residence, the most nights first.
    countries: Vec<ReportCountry>,
}

/// The room nights of one source.
#[derive(Debug, Object)]
struct ReportSource {
    /// `website`, `front_desk`, `partner`, `import`, or the name of a channel.
    source: String,
    /// The number of room nights.
    rooms_sold: i64,
    /// Their price.
    room_revenue: Balance,
    /// The commission for the reservations that begin in the period.
    commission: Balance,
}

/// The sum of a tax at one rate. Refunds can make it negative.
#[derive(Debug, Object)]
struct ReportTax {
    /// The name of the tax.
    name: String,
    /// The rate. Absent for a tax with an amount for each person.
    #[oai(skip_serializing_if_is_none)]
    percent: Option<f64>,
    /// The revenue on which it is due, in minor units.
    taxable_amount: i64,
    /// The tax, in minor units.
    amount: i64,
}

/// The money that came in one way.
#[derive(Debug, Object)]
struct ReportPayments {
    /// `card`, `cash`, `card_terminal`, `bank_transfer` or `paid_elsewhere`.
    paid_by: String,
    /// The sum of the payments, in minor units.
    received_amount: i64,
    /// The sum of the refunds, in minor units.
    refunded_amount: i64,
}

/// The guests from one country.
#[derive(Debug, Object)]
struct ReportCountry {
    /// Absent if it is not known.
    #[oai(skip_serializing_if_is_none)]
    country: Option<String>,
    /// People whose first night is in the period.
    arrivals: i64,
    /// One for each person and night.
    guest_nights: i64,
}

impl ReportPeriod {
    fn new(report: Report, currency: Currency) -> Self {
        let money = |amount| Balance::new(amount, currency);
        let Performance { rooms_available, rooms_sold, room_revenue, other_revenue, .. } =
            Performance::sum(&report.days);
        let tax = |tax: TaxAmount| ReportTax {
            name: tax.name,
            percent: tax.rate.map(domain::Percent::to_f64),
            taxable_amount: tax.base,
            amount: tax.amount,
        };
        let source =
            |reservations::SourceFigures { name, rooms_sold, room_revenue, commission }| ReportSource {
                source: name,
                rooms_sold,
                room_revenue: money(room_revenue),
                commission: money(commission),
            };
        let payments = |sums: reservations::PaymentFigures| ReportPayments {
            paid_by: sums.method.as_str().to_owned(),
            received_amount: sums.received,
            refunded_amount: sums.refunded,
        };
        let country = |reservations::CountryFigures { country, arrivals, guest_nights }| ReportCountry {
            country,
            arrivals,
            guest_nights,
        };
        Self {
            rooms_available,
            rooms_sold,
            room_revenue: money(room_revenue),
            other_revenue: money(other_revenue),
            open_balance: money(report.open_balance),
            sources: report.sources.into_iter().map(source).collect(),
            taxes: report.taxes.into_iter().map(tax).collect(),
            untaxed_revenue: money(report.untaxed_revenue),
            tourist_taxes: report.tourist_taxes.into_iter().map(tax).collect(),
            payments: report.payments.into_iter().map(payments).collect(),
            countries: report.countries.into_iter().map(country).collect(),
        }
    }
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
    /// The rooms with a portal's calendar feed that could not be read for two hours.
    stale_feed_room_ids: Vec<String>,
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
            overbookings: audit.overbookings.into_iter().map(overbooking).collect(),
            stale_feed_room_ids: audit.stale_feeds.iter().map(|(room, _)| room.to_string()).collect(),
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Reports")]
impl Api {
    /// Get occupancy and revenue by day
    ///
    /// At most 732 days, past or future, on one page. With `Accept: text/csv`, amounts have decimals.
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
    ) -> Result<JsonOrCsv<Page<PerformanceDay>>, ApiError> {
        let (hotel, comparison) = self.read(&caller, &hotel_id, from.0, to.0).await?;
        let days = &comparison.period.days;
        let json = || {
            Page::single(
                days.iter().map(|(date, day)| PerformanceDay::new(*date, *day, hotel.currency)).collect(),
            )
        };
        let csv = || Csv {
            name: "performance.csv".to_owned(),
            bytes: report::days_csv(days, hotel.currency).into(),
        };
        Ok(JsonOrCsv::negotiate(request, json, csv))
    }

    /// Get the sums of a period
    ///
    /// Revenue by source and tax rate, payments by method, tourist tax and guests by country, against last year. A night counts on its
    /// date. Any other line of a folio counts on the business date of its posting, or on the check-out date if it was posted later.
    #[oai(path = "/properties/:hotel_id/reports/summary", method = "get", operation_id = "getSummaryReport")]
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
    ) -> Result<JsonOrCsv<ReportSummary>, ApiError> {
        let (hotel, comparison) = self.read(&caller, &hotel_id, from.0, to.0).await?;
        let json = || ReportSummary {
            currency: hotel.currency.to_string(),
            period: ReportPeriod::new(comparison.period.clone(), hotel.currency),
            last_year: ReportPeriod::new(comparison.last_year.clone(), hotel.currency),
        };
        let csv = || Csv {
            name: "report.csv".to_owned(),
            bytes: report::tables_csv(&comparison, hotel.currency).into(),
        };
        Ok(JsonOrCsv::negotiate(request, json, csv))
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
    ) -> Result<Pdf, ApiError> {
        let (hotel, comparison) = self.read(&caller, &hotel_id, from.0, to.0).await?;
        let request = RenderDocument {
            template: pdf::REPORT.to_owned(),
            data_json: report::document(language::Locale::DEFAULT, &comparison, &hotel, now()).to_string(),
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
    /// arrived nor left, stays without a room, unpaid amounts and overbooked nights.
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
    ) -> Result<(Hotel, Comparison), ApiError> {
        let (hotel, call) = (api_types::id_in_path(property)?, caller.call());
        let nights = Nights { from: api_types::contract_date(from), to: api_types::contract_date(to) };
        Ok((self.0.hotel(&call, hotel).await?, self.0.call(&call, GetReport { hotel, nights }).await?))
    }
}
