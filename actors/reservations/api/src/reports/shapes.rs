//! The responses of reports.

use api_types::Balance;
use contracts::reservations::{
    Comparison, CountryFigures, GroupFigures, PaymentFigures, Performance, Report, ReportDay, TaxFigures,
    TouristTaxFigures,
};
use domain::{Currency, Percent};
use poem_openapi::Object;

/// The members that a day and a period have in common.
#[derive(Debug, Object, edge::WriteJson)]
struct Figures {
    /// The inventory, without rooms that are out of order.
    rooms_available: i64,
    /// The rooms that are out of order.
    rooms_closed: i64,
    /// Without holds, cancellations, no-shows and day use.
    rooms_sold: i64,
    /// The rooms sold whose price is unknown or 0.
    unpriced_rooms: i64,
    /// One for each person and night.
    guest_nights: i64,
    /// Nights without their meals, and day use.
    room_revenue: Balance,
    /// The meals in the price of nights.
    meal_revenue: Balance,
    /// Extras and incidentals.
    other_revenue: Balance,
    /// Fees, such as for cancellations and no-shows.
    fee_revenue: Balance,
    /// The service charges.
    service_charges: Balance,
    /// Rooms, meals, other revenue, fees and service charges.
    total_revenue: Balance,
    /// `rooms_sold` in percent of `rooms_available`.
    occupancy_percent: f64,
    /// The average daily rate: `room_revenue` for each room sold, without `unpriced_rooms`.
    adr: Balance,
    /// `room_revenue` for each available room.
    revpar: Balance,
}

impl Figures {
    fn new(sums: &Performance, currency: Currency) -> Self {
        let money = |amount| Balance::new(amount, currency);
        Self {
            rooms_available: sums.rooms_available,
            rooms_closed: sums.rooms_closed,
            rooms_sold: sums.rooms_sold,
            unpriced_rooms: sums.unpriced_rooms,
            guest_nights: sums.guest_nights,
            room_revenue: money(sums.room_revenue),
            meal_revenue: money(sums.meal_revenue),
            other_revenue: money(sums.other_revenue),
            fee_revenue: money(sums.fee_revenue),
            service_charges: money(sums.service_charges),
            total_revenue: money(sums.total_revenue()),
            occupancy_percent: sums.occupancy_permille() as f64 / 10.0,
            adr: money(sums.adr()),
            revpar: money(sums.revpar()),
        }
    }
}

/// The figures of a date. Revenue is without taxes, and after discounts.
#[derive(Debug, Object, edge::WriteJson)]
pub(super) struct PerformanceDay {
    /// The date on which the night begins.
    date: edge::Date,
    /// Whether the night audit has closed the day. Only an import of stays on this date can then change its figures.
    closed: bool,
    #[oai(flatten)]
    figures: Figures,
    /// The rooms that were booked in the last 7 days, less those that were cancelled. For a closed day, these are the days before its end.
    pick_up: i64,
}

impl PerformanceDay {
    pub(super) fn new(comparison: &Comparison, (date, sums): ReportDay) -> Self {
        Self {
            date: api_types::date(date),
            closed: comparison.is_closed(date),
            figures: Figures::new(&sums, comparison.books.currency),
            pick_up: sums.pick_up,
        }
    }
}

/// The sums of a period, and of the same dates a year before.
#[derive(Debug, Object, edge::WriteJson)]
pub(super) struct ReportSummary {
    /// The currency of all amounts.
    currency: String,
    /// The period that was asked for.
    period: ReportPeriod,
    /// The same dates a year before.
    last_year: ReportPeriod,
}

impl ReportSummary {
    pub(super) fn new(Comparison { period, last_year, books }: &Comparison) -> Self {
        Self {
            currency: books.currency.to_string(),
            period: ReportPeriod::new(period, books.currency),
            last_year: ReportPeriod::new(last_year, books.currency),
        }
    }
}

/// The sums of a period. Revenue is without taxes, and after discounts.
#[derive(Debug, Object, edge::WriteJson)]
struct ReportPeriod {
    #[oai(flatten)]
    figures: Figures,
    /// By room type, the highest revenue first.
    room_types: Vec<ReportRoomType>,
    /// By source, the highest revenue first.
    sources: Vec<ReportSource>,
    /// By kind and rate, without tourist taxes.
    taxes: Vec<ReportTax>,
    /// The revenue that is not subject to VAT.
    untaxed_revenue: Balance,
    /// The tourist taxes of the nights.
    tourist_taxes: Vec<ReportTouristTax>,
    /// By method.
    payments: Vec<ReportPayments>,
    /// By country of residence, the most nights first.
    countries: Vec<ReportCountry>,
}

/// The room nights of one room type.
#[derive(Debug, Object, edge::WriteJson)]
struct ReportRoomType {
    /// The name under which they were booked.
    room_type_name: String,
    /// The inventory, without rooms that are out of order.
    rooms_available: i64,
    /// The number of room nights.
    rooms_sold: i64,
    /// One for each person and night.
    guest_nights: i64,
    /// Their price, without meals.
    room_revenue: Balance,
    /// The average daily rate.
    adr: Balance,
}

/// The room nights of one source.
#[derive(Debug, Object, edge::WriteJson)]
struct ReportSource {
    /// `website`, `front_desk`, `partner`, `import`, or the name of a channel.
    source: String,
    /// The number of room nights.
    rooms_sold: i64,
    /// One for each person and night.
    guest_nights: i64,
    /// Their price, without meals.
    room_revenue: Balance,
    /// The average daily rate.
    adr: Balance,
    /// That of a portal counts on the day of arrival, and that of an agent on the day of departure.
    commission: Balance,
}

/// The sum of a tax at one rate. Refunds can make it negative.
#[derive(Debug, Object, edge::WriteJson)]
struct ReportTax {
    /// The kind of tax. Service charges are revenue.
    kind: String,
    /// The name that most of its charges have.
    name: String,
    /// The rate.
    #[oai(skip_serializing_if_is_none)]
    percent: Option<f64>,
    /// The amount on which it is due, in minor units.
    taxable_amount: i64,
    /// The tax, in minor units.
    amount: i64,
}

/// The sum of a tourist tax. Its nights are those of persons. Corrections of closed days can make any figure negative.
#[derive(Debug, Object, edge::WriteJson)]
struct ReportTouristTax {
    /// The name that most of its charges have.
    name: String,
    /// The nights for which it is owed.
    taxable_nights: i64,
    /// All other nights: of children, beyond the most that are taxed, and those that are waived.
    exempt_nights: i64,
    /// The exempt nights for which staff has waived it.
    waived_nights: i64,
    /// The amount on which it is due, in minor units. 0 unless it is a percentage.
    taxable_amount: i64,
    /// The tax, in minor units.
    amount: i64,
}

/// The money that came in one way.
#[derive(Debug, Object, edge::WriteJson)]
struct ReportPayments {
    /// `card`, `cash`, `card_terminal`, `bank_transfer` or `paid_elsewhere`.
    payment_method: String,
    /// The sum of the payments, in minor units.
    received_amount: i64,
    /// The sum of the refunds, in minor units.
    refunded_amount: i64,
}

/// The guests from one country.
#[derive(Debug, Object, edge::WriteJson)]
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
    fn new(report: &Report, currency: Currency) -> Self {
        let money = |amount| Balance::new(amount, currency);
        let sums = Performance::sum(&report.days);
        let room_type = |GroupFigures { name, sums }: &GroupFigures| ReportRoomType {
            room_type_name: name.clone(),
            rooms_available: sums.rooms_available,
            rooms_sold: sums.rooms_sold,
            guest_nights: sums.guest_nights,
            room_revenue: money(sums.room_revenue),
            adr: money(sums.adr()),
        };
        let source = |GroupFigures { name, sums }: &GroupFigures| ReportSource {
            source: name.clone(),
            rooms_sold: sums.rooms_sold,
            guest_nights: sums.guest_nights,
            room_revenue: money(sums.room_revenue),
            adr: money(sums.adr()),
            commission: money(sums.commission),
        };
        let tax = |tax: &TaxFigures| ReportTax {
            kind: tax.kind.as_str().to_owned(),
            name: tax.name.clone(),
            percent: tax.rate.map(Percent::to_f64),
            taxable_amount: tax.base,
            amount: tax.amount,
        };
        let tourist_tax = |tax: &TouristTaxFigures| ReportTouristTax {
            name: tax.name.clone(),
            taxable_nights: tax.taxable_nights,
            exempt_nights: tax.exempt_nights,
            waived_nights: tax.waived_nights,
            taxable_amount: tax.base,
            amount: tax.amount,
        };
        let payments = |sums: &PaymentFigures| ReportPayments {
            payment_method: sums.method.as_str().to_owned(),
            received_amount: sums.received,
            refunded_amount: sums.refunded,
        };
        let country = |one: &CountryFigures| ReportCountry {
            country: one.country.clone(),
            arrivals: one.arrivals,
            guest_nights: one.guest_nights,
        };
        Self {
            figures: Figures::new(&sums, currency),
            room_types: report.room_types.iter().map(room_type).collect(),
            sources: report.sources.iter().map(source).collect(),
            taxes: report.taxes.iter().map(tax).collect(),
            untaxed_revenue: money(report.untaxed_revenue),
            tourist_taxes: report.tourist_taxes.iter().map(tourist_tax).collect(),
            payments: report.payments.iter().map(payments).collect(),
            countries: report.countries.iter().map(country).collect(),
        }
    }
}
