//! A list of the REST API as a table of fields, with a row for each item.

use domain::Currency;
use serde_json::{Value, json};

use super::fields::{decimal, number};
use crate::kit::format::{self, parse_amount};
use crate::kit::{Fields, Locale, text};

/// The values of `weekdays` in the REST API.
const WEEKDAYS: [&str; 7] = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
/// Empty rows for further items.
const SPARE: usize = 2;

/// Its title, its hint and all labels are keys of messages.
pub(super) struct Table {
    /// The name of the list in the REST API.
    pub member: &'static str,
    pub title: &'static str,
    pub hint: &'static str,
    pub rows_max: usize,
    pub columns: &'static [Column],
}

/// A member of an item, with a slash if it is in an object of that; its label; and its kind.
pub(super) struct Column(pub &'static str, pub &'static str, pub Kind);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Text,
    Number,
    Decimal,
    /// Typed in units of the currency, with an optional sign, and sent in minor units.
    Amount,
    Date,
    Flag,
    Weekdays,
    /// Values with their labels.
    Choice(&'static [(&'static str, &'static str)]),
    /// The name of another rate plan.
    RatePlan,
}

impl Table {
    /// The table in a template, with the `stored` items unless the form was `typed`.
    pub fn view(
        &self,
        locale: Locale,
        stored: &[Value],
        typed: Option<&Fields>,
        currency: Currency,
        rate_plans: &[&str],
    ) -> Value {
        let title = text!(locale, self.title);
        let count =
            typed.map_or(stored.len() + SPARE, |typed| typed.all(self.member).count()).min(self.rows_max);
        let cell = |row: usize, Column(member, label, kind): &Column| {
            let name = self.field(row, member);
            let values = match typed {
                Some(typed) => typed.all(&name).map(str::to_owned).collect(),
                None => texts(
                    stored.get(row).and_then(|item| item.pointer(&format!("/{member}"))),
                    *kind,
                    currency,
                ),
            };
            let (kind, options) = match kind {
                Kind::Text => ("text", json!([])),
                Kind::Number | Kind::Decimal | Kind::Amount => ("number", json!([])),
                Kind::Date => ("date", json!([])),
                Kind::Flag => ("flag", json!([])),
                Kind::Weekdays => ("weekdays", json!(WEEKDAYS)),
                Kind::Choice(options) => (
                    "choice",
                    options.iter().map(|(value, label)| json!([value, text!(locale, label)])).collect(),
                ),
                Kind::RatePlan => ("choice", rate_plans.iter().map(|name| json!([name, name])).collect()),
            };
            let label = text!(
                locale,
                "desk-title-row-number-label",
                title = &title,
                number = row + 1,
                label = text!(locale, label)
            );
            json!({ "name": name, "label": label, "kind": kind, "options": options, "value": values.concat(), "values": values })
        };
        let heading = |Column(_, label, kind): &Column| {
            let label = text!(locale, label);
            if *kind == Kind::Amount { format!("{label} ({currency})") } else { label }
        };
        let rows: Vec<Vec<_>> =
            (0..count).map(|row| self.columns.iter().map(|column| cell(row, column)).collect()).collect();
        let headings: Vec<_> = self.columns.iter().map(heading).collect();
        json!({ "member": self.member, "title": title, "hint": text!(locale, self.hint), "headings": headings, "rows": rows })
    }

    /// The items of the rows that are not empty. A field that cannot be read stays text, which the API refuses by its name.
    pub fn items(&self, typed: &Fields, currency: Currency) -> Vec<Value> {
        let item = |row| {
            let mut item = Value::Null;
            for Column(member, _, kind) in self.columns {
                let name = self.field(row, member);
                let value = match (typed.get(&name), kind) {
                    ("", _) => continue,
                    (text, Kind::Text | Kind::Date | Kind::Choice(_) | Kind::RatePlan) => json!(text),
                    (text, Kind::Number) => number(text),
                    (text, Kind::Decimal) => decimal(&text.replace('−', "-").replace(['%', ' '], "")),
                    (text, Kind::Amount) => {
                        signed_amount(text, currency).map_or_else(|| json!(text), |amount| json!(amount))
                    }
                    (_, Kind::Flag) => json!(true),
                    (_, Kind::Weekdays) => typed.all(&name).collect(),
                };
                *member.split('/').fold(&mut item, |object, name| &mut object[name]) = value;
            }
            // A choice or a tick that is left over does not keep a row whose other fields were emptied.
            let is_typed = |Column(member, _, kind): &Column| {
                let is_detail = matches!(kind, Kind::Choice(_)) && *member != self.columns[0].0;
                let counts = !is_detail && (*kind != Kind::Flag || !member.contains('/'));
                counts && !typed.get(&self.field(row, member)).is_empty()
            };
            self.columns.iter().any(is_typed).then_some(item)
        };
        (0..self.rows_max).filter_map(item).collect()
    }

    /// An invalid field in the words of the table. `path` is its JSON pointer within the list.
    pub fn explain(&self, locale: Locale, path: &[&str], detail: &str) -> String {
        let (row, member) =
            match path.split_first().and_then(|(row, member)| Some((row.parse::<usize>().ok()?, member))) {
                Some((row, member)) => (text!(locale, "desk-row-number", number = row + 1), member.join("/")),
                None => (String::new(), path.join("/")),
            };
        let title = text!(locale, self.title);
        match self.columns.iter().find(|column| column.0 == member) {
            Some(Column(_, label, Kind::Amount)) => {
                text!(
                    locale,
                    "desk-title-row-label-enter",
                    title = title,
                    row = row,
                    label = text!(locale, label)
                )
            }
            Some(Column(_, label, _)) => format!("{title}{row}, {}: {detail}.", text!(locale, label)),
            None => format!("{title}{row}: {detail}."),
        }
    }

    fn field(&self, row: usize, member: &str) -> String {
        format!("{}-{row}-{}", self.member, member.replace('/', "-"))
    }
}

/// A stored value as the values of its field.
fn texts(value: Option<&Value>, kind: Kind, currency: Currency) -> Vec<String> {
    match value {
        None | Some(Value::Null | Value::Bool(false) | Value::Object(_)) => Vec::new(),
        Some(Value::Bool(true)) => vec!["1".to_owned()],
        Some(Value::String(text)) => vec![text.clone()],
        Some(Value::Array(items)) => {
            items.iter().flat_map(|item| texts(Some(item), kind, currency)).collect()
        }
        Some(Value::Number(number)) => vec![match number.as_i64().filter(|_| kind == Kind::Amount) {
            Some(amount) => format!(
                "{}{}",
                if amount < 0 { "-" } else { "" },
                format::amount_field(Locale::DEFAULT, amount.abs(), currency)
            ),
            None => number.as_f64().unwrap_or_default().to_string(),
        }],
    }
}

fn signed_amount(text: &str, currency: Currency) -> Option<i64> {
    let (sign, size) =
        text.strip_prefix(['-', '−']).map_or((1, text.trim_start_matches('+')), |size| (-1, size));
    let amount = parse_amount(Locale::DEFAULT, size, format::minor_digits(currency))?;
    (amount.at_least == amount.at_most).then_some(sign * amount.at_most)
}
