//! Reports of a period against last year: as a page with charts, as CSV and as PDF.

use contracts::pdf::{self, RenderDocument};
use contracts::reservations::{Comparison, GetReport, Nights, Performance};
use contracts::scope;
use domain::{Currency, Date};
use edge::{Csv, Pdf};
use poem::{IntoResponse, Response, handler};
use serde_json::{Value, json};
use spreadsheets::report::{self, Figure};

use super::frame::{Desk, Section};
use super::words;
use crate::kit::{Fields, Locale, PageContext, PageError, text};

/// The size of a chart's plot, and the space left of it, in the units of its `viewBox`.
const PLOT: (f64, f64, f64) = (520.0, 150.0, 72.0);

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::REPORTS_READ).await?;
    let (periods, hotel) = (periods(desk.today), &desk.hotel);
    let date = |name, otherwise| fields.get(name).parse().unwrap_or(otherwise);
    let nights = Nights { from: date("from", periods[0].1.from), to: date("to", periods[0].1.to) };
    let comparison = match context.attempt(&desk.call, GetReport { hotel: hotel.id, nights }).await? {
        Ok(comparison) => comparison,
        Err(refusal) => {
            let why = words::refusal(&context, &refusal);
            return Ok(context.redirect_with(&desk.href("/reports"), "failed", why));
        }
    };
    let (locale, now) = (context.locale, context.hotel_now);
    let name = format!("report-{}-{}", nights.from, nights.to);
    let csv = |name: String, text: String| Csv { name, bytes: text.into() }.into_response();
    let file = match fields.get("file") {
        "days.csv" => {
            Some(csv(format!("{name}-days.csv"), report::days_csv(&comparison.period.days, hotel.currency)))
        }
        "report.csv" => Some(csv(format!("{name}.csv"), report::tables_csv(&comparison, hotel.currency))),
        "report.pdf" => {
            let data_json = report::document(Locale::DEFAULT, &comparison, hotel, now).to_string();
            let request = RenderDocument { template: pdf::REPORT.to_owned(), data_json };
            let bytes = context.client().call(&context.as_ui().await?, request).await?;
            Some(Pdf { name: format!("{name}.pdf"), bytes }.into_response())
        }
        _ => None,
    };
    if let Some(file) = file {
        return Ok(context.with_session(file));
    }
    let mut view = report::document(locale, &comparison, hotel, now);
    let sums = [&comparison.period, &comparison.last_year].map(|report| Performance::sum(&report.days));
    let figure = |name: &str, of: fn(Performance) -> Figure| {
        (text!(locale, name), sums.map(|sum| of(sum).text(locale, hotel.currency)))
    };
    view["figures"] = json!([
        figure("desk-occupancy", |sum| Figure::Permille(sum.occupancy_permille())),
        figure("desk-adr", |sum| Figure::Amount(sum.adr())),
        figure("desk-revpar", |sum| Figure::Amount(sum.revpar())),
        figure("desk-room-revenue", |sum| Figure::Amount(sum.room_revenue)),
    ]);
    let chart = |title, of: fn(Performance) -> i64, figure: fn(i64) -> Figure| {
        chart(locale, title, &comparison, hotel.currency, of, figure)
    };
    view["charts"] = json!([
        chart("desk-occupancy", Performance::occupancy_permille, Figure::Permille),
        chart("desk-room-revenue", |sum| sum.room_revenue, Figure::Amount),
    ]);
    view["periods"] = json!(periods.map(|(name, one)| (
        text!(locale, name),
        one.from.to_string(),
        one.to.to_string(),
        one == nights
    )));
    desk.page(&mut context, "desk/reports.html", Section::Reports, "desk-reports", view)
}

/// The periods that are one click away. The first is the default.
fn periods(today: Date) -> [(&'static str, Nights); 4] {
    let month = |date: Date| Nights {
        from: date.civil().first_of_month().into(),
        to: date.civil().last_of_month().into(),
    };
    [
        ("desk-this-month", month(today)),
        ("desk-last-month", month(month(today).from.plus_days(-1))),
        ("desk-next-30-days", Nights { from: today, to: today.plus_days(29) }),
        (
            "desk-this-year",
            Nights { from: today.civil().first_of_year().into(), to: today.civil().last_of_year().into() },
        ),
    ]
}

/// Bars for the period, and a line for last year.
fn chart(
    locale: Locale,
    title: &str,
    comparison: &Comparison,
    currency: Currency,
    of: fn(Performance) -> i64,
    figure: fn(i64) -> Figure,
) -> Value {
    let (width, height, left) = PLOT;
    let [now, before] = [&comparison.period, &comparison.last_year].map(|report| report::steps(&report.days));
    let highest = now.iter().chain(&before).map(|(_, sum)| of(*sum)).fold(1_000, i64::max);
    // A round number, whose half is one too.
    let unit = 10_i64.pow(highest.ilog10()) / 5;
    let top = highest.saturating_add(unit - 1) / unit * unit;
    let (step, y) =
        (width / now.len() as f64, |value: i64| (height - height * value.max(0) as f64 / top as f64).round());
    let bar = |(index, (name, sum)): (usize, &(String, Performance))| {
        let (x, value) = (left + step * index as f64, of(*sum));
        json!({
            "x": (x + step * 0.12).round(), "width": (step * 0.76).round(), "middle": (x + step / 2.0).round(), "y": y(value), "height": height - y(value),
            "about": format!("{name}: {}", figure(value).text(locale, currency)),
            "label": (index % now.len().div_ceil(8) == 0).then(|| &name[name.len().saturating_sub(if name.len() > 7 { 5 } else { 7 })..]),
        })
    };
    let point = |(index, (_, sum)): (usize, &(String, Performance))| {
        format!("{:.0},{}", left + step * (index as f64 + 0.5), y(of(*sum)))
    };
    let no_cents = format!("{}00", language::decimal_separator(locale));
    let ticks = [0, top / 2, top]
        .map(|value| (y(value), figure(value).text(locale, currency).replace(&no_cents, "")));
    let has_history = before.iter().any(|(_, sum)| sum.rooms_sold > 0);
    json!({
        "title": text!(locale, title), "left": left, "right": left + width, "bottom": height, "bars": now.iter().enumerate().map(bar).collect::<Vec<_>>(),
        "last_year": has_history.then(|| before.iter().take(now.len()).enumerate().map(point).collect::<Vec<_>>().join(" ")),
        "ticks": ticks,
    })
}
