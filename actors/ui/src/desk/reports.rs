//! Reports of a period against last year: as a page with charts, as CSV files and as PDF.

use contracts::pdf::{self, RenderDocument};
use contracts::reservations::{Comparison, GetReport, Nights, Performance, ReportDay};
use contracts::scope;
use domain::{Date, Money};
use edge::{Csv, Pdf};
use input::Text;
use poem::{IntoResponse, Response, handler};
use serde::Serialize;
use spreadsheets::report::{self, Subject, Table};

use super::frame::period::{self, PeriodAndFile, PeriodLink};
use super::frame::{Desk, Section};
use crate::kit::{Fields, FormView, Locale, PageContext, PageError, format, template, text};

/// The size of a chart's plot, and the space left of it, in the units of its `viewBox`, which is 640 wide. The rest is for the half
/// of a date that stands out under the last bar.
const PLOT: (f64, f64, f64) = (490.0, 170.0, 100.0);
/// The room for a date on the axis, in the same units. The widest, "30 de mar." on a phone, takes just under 100.
const LABEL_WIDTH: f64 = 108.0;

#[derive(Serialize)]
struct ReportsPage {
    form: FormView,
    periods: Vec<PeriodLink>,
    /// `None` if the period is refused.
    report: Option<ShownReport>,
}

template!(ReportsPage, "desk/reports.html");

#[derive(Serialize)]
struct ShownReport {
    /// The query of its period.
    query: String,
    /// The key of each name, with its value and last year's.
    figures: Vec<(&'static str, [String; 2])>,
    charts: Vec<Chart>,
    /// The subject and the title of each table that has rows.
    tabs: Vec<(&'static str, String)>,
    /// Shown in place of the charts.
    table: Option<ShownTable>,
}

#[derive(Serialize)]
struct ShownTable {
    subject: &'static str,
    title: String,
    headings: Vec<String>,
    rows: Vec<(String, Vec<String>)>,
}

#[derive(Serialize)]
struct Chart {
    title: String,
    left: f64,
    right: f64,
    bottom: f64,
    /// The height and the text of each line of the grid.
    ticks: Vec<(f64, String)>,
    bars: Vec<ChartBar>,
    /// The points of last year's line.
    last_year: Option<String>,
}

#[derive(Serialize)]
struct ChartBar {
    x: f64,
    y: f64,
    width: f64,
    height: f64,
    middle: f64,
    is_open: bool,
    about: String,
    label: Option<String>,
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::REPORTS_READ).await?;
    let periods = periods(desk.today);
    let locale = context.locale;
    let Nights { from, to } = periods[0].1;
    let (mut form, period) = period::read(&context, &fields, PeriodAndFile { from, to, file: None });
    let tab = fields.one::<Text<1, 20>, String>("table");
    let tab = Subject::ALL.into_iter().find(|subject| Some(subject.into_str()) == tab.as_deref());
    let mut shown_nights = None;
    let mut shown = None;
    if let Some(PeriodAndFile { from, to, file }) = period {
        let nights = Nights { from, to };
        let report = context.client().call(&desk.call, GetReport { hotel: desk.hotel.id, nights }).await;
        if let Some(comparison) = form.outcome(report)? {
            let word = |english: &str| spreadsheets::file_word(locale, english);
            let name = format!("{}-{from}-{to}", word("report"));
            let file = file.unwrap_or_default();
            if let Some(subject) = Subject::ALL.into_iter().find(|subject| subject.into_str() == file) {
                let bytes = report::csv(Some(locale), &comparison, subject).into();
                let csv = Csv { name: format!("{name}-{}.csv", word(&file)), bytes };
                return Ok(context.with_session(csv.into_response()));
            }
            if file == "pdf" {
                let data = report::document(locale, &comparison, &desk.hotel, context.hotel_now).to_string();
                let request =
                    RenderDocument { template: pdf::REPORT.to_owned(), data_json: data, issued: None };
                let bytes = context.client().call(&context.as_ui().await?, request).await?;
                return Ok(context.with_session(Pdf { name: format!("{name}.pdf"), bytes }.into_response()));
            }
            (shown_nights, shown) = (Some(nights), Some(shown_report(locale, &comparison, nights, tab)));
        }
    }
    let periods = periods.map(|(name, nights)| PeriodLink::new(text!(locale, name), nights, shown_nights));
    let page = ReportsPage { form: form.view(), periods: periods.into(), report: shown };
    desk.show(&mut context, Section::Reports, &text!(locale, "desk-reports"), &page)
}

/// The periods that are one click away. The first is the default.
fn periods(today: Date) -> [(&'static str, Nights); 4] {
    let year = Nights { from: today.civil().first_of_year().into(), to: today.civil().last_of_year().into() };
    [
        ("desk-this-month", period::month(today)),
        ("desk-last-month", period::month_before(today)),
        ("desk-next-30-days", Nights { from: today, to: today.plus_days(29) }),
        ("desk-this-year", year),
    ]
}

fn shown_report(
    locale: Locale,
    comparison: &Comparison,
    nights: Nights,
    tab: Option<Subject>,
) -> ShownReport {
    let currency = comparison.books.currency;
    let percent = |permille: i64| format!("{}\u{a0}%", language::number(locale, permille, 1));
    let money = |amount: i64| format::money(locale, Money::new(amount, currency));
    let whole_percent = |permille: i64| format!("{}\u{a0}%", permille / 10);
    let whole_money = |amount: i64| format::money_rounded(locale, Money::new(amount, currency));
    let sums = [&comparison.period, &comparison.last_year].map(|report| Performance::sum(&report.days));
    let row = |(name, figures): report::Row| -> (String, Vec<String>) {
        (name, figures.into_iter().map(|figure| figure.text(locale, currency)).collect())
    };
    let table = |Table { subject, title, headings, rows }| ShownTable {
        subject: subject.into_str(),
        title,
        headings,
        rows: rows.into_iter().map(row).collect(),
    };
    let occupancy = Performance::occupancy_permille;
    let tables = report::tables(locale, comparison);
    ShownReport {
        query: period::query(nights),
        figures: vec![
            ("desk-occupancy", sums.map(occupancy).map(percent)),
            ("desk-adr", sums.map(Performance::adr).map(money)),
            ("desk-revpar", sums.map(Performance::revpar).map(money)),
        ],
        charts: vec![
            chart(locale, "desk-occupancy", comparison, occupancy, &percent, &whole_percent),
            chart(locale, "desk-room-revenue", comparison, |sum| sum.room_revenue, &money, &whole_money),
        ],
        tabs: tables.iter().map(|one| (one.subject.into_str(), one.title.clone())).collect(),
        table: tables.into_iter().find(|one| Some(one.subject) == tab).map(table),
    }
}

/// Bars for the period, and a line for last year. `exact` writes the value of a bar, and `whole` one on the axis.
fn chart(
    locale: Locale,
    title: &str,
    comparison: &Comparison,
    figure: fn(Performance) -> i64,
    exact: &dyn Fn(i64) -> String,
    whole: &dyn Fn(i64) -> String,
) -> Chart {
    let (width, height, left) = PLOT;
    let by_month = report::is_by_month(&comparison.period.days);
    let [now, before] =
        [&comparison.period, &comparison.last_year].map(|one| report::steps(&one.days, by_month));
    let highest = now.iter().chain(&before).map(|(_, sum)| figure(*sum)).fold(1_000, i64::max);
    // A round number, whose half is one too.
    let unit = 10_i64.pow(highest.ilog10()) / 5;
    let top = highest.saturating_add(unit - 1) / unit * unit;
    let step = width / now.len() as f64;
    let y = |value: i64| (height - height * value.max(0) as f64 / top as f64).round();
    let label: fn(Locale, Date) -> String = if by_month { format::month } else { format::day_month };
    let bars_per_label = (LABEL_WIDTH / step).ceil() as usize;
    let bar = |(index, &(date, sum)): (usize, &ReportDay)| {
        let x = left + step * index as f64;
        let value = figure(sum);
        ChartBar {
            x: (x + step * 0.12).round(),
            y: y(value),
            width: (step * 0.76).round(),
            height: height - y(value),
            middle: (x + step / 2.0).round(),
            is_open: date >= comparison.books.open_day,
            about: format!("{}: {}", report::step_name(locale, date, by_month), exact(value)),
            label: index.is_multiple_of(bars_per_label).then(|| label(locale, date)),
        }
    };
    let point = |(index, &(_, sum)): (usize, &ReportDay)| {
        format!("{:.0},{}", left + step * (index as f64 + 0.5), y(figure(sum)))
    };
    let line = || before.iter().take(now.len()).enumerate().map(point).collect::<Vec<_>>().join(" ");
    Chart {
        title: text!(locale, title),
        left,
        right: left + width,
        bottom: height,
        ticks: [0, top / 2, top].map(|value| (y(value), whole(value))).into(),
        bars: now.iter().enumerate().map(bar).collect(),
        last_year: before.iter().any(|(_, sum)| sum.rooms_sold > 0).then(line),
    }
}
