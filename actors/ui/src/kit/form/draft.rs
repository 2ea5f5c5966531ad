//! A draft is a form as it is typed: a tree like its JSON, with the text of each field as a leaf. Fields are named by their path:
//! `taxes.0.name`. A list of single values repeats its name; one of whole numbers can have commas instead.

use std::collections::BTreeSet;

use domain::Currency;
use domain::written::{self, Amount};
use input::{Member, Presence, Shape, TextKind, Unit};
use serde_json::{Map, Value};

use crate::kit::{Fields, Locale, format};

/// The field of a row with its position in the stored list.
pub(super) const ORIGIN: &str = "origin";
/// Follows a number of hours that is not a number of days.
pub(super) const HOURS: char = 'h';

/// How numbers and amounts are written.
#[derive(Clone, Copy)]
pub(super) struct Units {
    pub locale: Locale,
    pub currency: Currency,
}

/// The draft of a value; without one, that of the defaults.
pub(super) fn of_members(members: &[&Member], value: Option<&Map<String, Value>>, units: Units) -> Value {
    let field = |member: &&Member| {
        let default = match &member.presence {
            Presence::Required => &Value::Null,
            Presence::Default(default) | Presence::Optional(default) => default,
        };
        let own = value.and_then(|value| value.get(member.name)).unwrap_or(default);
        (member.name, of_value(&member.shape, own, units))
    };
    members.iter().map(field).collect()
}

pub(super) fn of_value(shape: &Shape, value: &Value, units: Units) -> Value {
    let point = language::decimal_separator(units.locale).to_string();
    let text = match (shape, value.as_i64()) {
        (Shape::Record { members, .. }, _) => {
            return of_members(&editable(members), value.as_object(), units);
        }
        (Shape::List { item, .. }, _) => {
            let row = |(index, value): (usize, &Value)| {
                let mut row = of_value(item, value, units);
                row.as_object_mut().map(|row| row.insert(ORIGIN.to_owned(), index.to_string().into()));
                row
            };
            return value.as_array().into_iter().flatten().enumerate().map(row).collect();
        }
        (Shape::Flag, _) => if value == true { "1" } else { "" }.to_owned(),
        (Shape::Integer { unit: Unit::Money, .. }, Some(amount)) => {
            let sign = if amount < 0 { "-" } else { "" };
            format!("{sign}{}", format::amount_field(units.locale, amount.abs(), units.currency))
        }
        (Shape::Integer { unit: Unit::Hours, .. }, Some(hours)) if hours % 24 == 0 => {
            (hours / 24).to_string()
        }
        (Shape::Integer { unit: Unit::Hours, .. }, Some(hours)) => format!("{hours}{HOURS}"),
        (Shape::Integer { unit: Unit::Thousandths, .. }, Some(part)) => {
            (part as f64 / 10.0).to_string().replace('.', &point)
        }
        (_, Some(number)) => number.to_string(),
        (_, None) => match value.as_f64() {
            Some(number) => number.to_string().replace('.', &point),
            None => value.as_str().unwrap_or_default().to_owned(),
        },
    };
    text.into()
}

/// The draft that was posted, without the rows that are empty or removed. `parent` is empty or ends with a full stop.
pub(super) fn typed_members(members: &[&Member], parent: &str, fields: &Fields, units: Units) -> Value {
    let field = |member: &&Member| {
        (member.name, typed(&member.shape, &format!("{parent}{}", member.name), fields, units))
    };
    members.iter().map(field).collect()
}

fn typed(shape: &Shape, name: &str, fields: &Fields, units: Units) -> Value {
    match shape {
        Shape::Record { members, .. } => {
            typed_members(&editable(members), &format!("{name}."), fields, units)
        }
        Shape::List { item, max, .. } if matches!(**item, Shape::Record { .. }) => {
            // A form has an empty row too, and one row too many has to be reported.
            let rows = (0..=*max).map(|index| format!("{name}.{index}"));
            let rows = rows.take_while(|row| {
                fields
                    .0
                    .iter()
                    .any(|(key, _)| key.strip_prefix(row).is_some_and(|rest| rest.starts_with('.')))
            });
            let kept = rows.filter(|row| !fields.has(&format!("{row}.remove"))).filter_map(|row| {
                let mut draft = Some(typed(item, &row, fields, units))
                    .filter(|draft| !is_untouched(item, draft, units))?;
                draft[ORIGIN] = fields.get(&format!("{row}.{ORIGIN}")).into();
                Some(draft)
            });
            kept.collect()
        }
        Shape::List { min, max, .. } if min == max => fields.each(name).take(*max).collect(),
        Shape::List { item, max, .. } => {
            let is_count = matches!(**item, Shape::Integer { unit: Unit::Count, .. });
            let separator = if is_count { ',' } else { '\n' };
            let items = fields.each(name).flat_map(|text| text.split(['\n', separator])).map(str::trim);
            items.filter(|text| !text.is_empty()).take(max + 1).collect()
        }
        Shape::Text { kind: TextKind::Secret, .. } => fields.raw(name).into(),
        Shape::Integer { unit: Unit::Hours, .. }
            if fields.get(&format!("{name}.unit")) == "hours" && !fields.get(name).is_empty() =>
        {
            format!("{}{HOURS}", fields.get(name)).into()
        }
        _ => fields.get(name).into(),
    }
}

/// The number of posted rows of a list, without those that are removed.
pub(super) fn count_rows(list: &str, fields: &Fields) -> usize {
    let names = fields.0.iter().filter_map(|(name, _)| name.strip_prefix(list)?.strip_prefix('.'));
    let cells = names.filter_map(|name| name.split_once('.'));
    let removed = cells.clone().filter(|(_, field)| *field == "remove").count();
    cells.map(|(row, _)| row).collect::<BTreeSet<_>>().len().saturating_sub(removed)
}

fn is_untouched(shape: &Shape, draft: &Value, units: Units) -> bool {
    fn is_empty(draft: &Value) -> bool {
        match draft {
            Value::Object(fields) => fields.values().all(is_empty),
            Value::Array(items) => items.iter().all(is_empty),
            text => text == "",
        }
    }
    is_empty(draft) || *draft == of_value(shape, &Value::Null, units)
}

/// The JSON of a draft. A text that is no number stays a text, which its type then refuses.
pub(super) fn json_of_members(members: &[&Member], draft: &Value, units: Units) -> Map<String, Value> {
    let field = |member: &&Member| {
        let shape = &member.shape;
        let draft = &draft[member.name];
        let is_required = member.presence == Presence::Required;
        let has_default_items =
            matches!(&member.presence, Presence::Optional(Value::Array(all)) if !all.is_empty());
        let is_absent = match shape {
            // Boxes that begin with ticks and have none were cleared on purpose.
            Shape::List { item, .. } if matches!(**item, Shape::Choice { .. }) && has_default_items => false,
            Shape::List { .. } => !is_required && draft.as_array().is_none_or(Vec::is_empty),
            Shape::Record { .. } => !is_required && is_untouched(shape, draft, units),
            _ => false,
        };
        (member.name.to_owned(), if is_absent { Value::Null } else { json(shape, draft, units) })
    };
    members.iter().map(field).collect()
}

pub(super) fn json(shape: &Shape, draft: &Value, units: Units) -> Value {
    let text = draft.as_str().unwrap_or_default();
    let number = match shape {
        Shape::Record { members, .. } => return json_of_members(&editable(members), draft, units).into(),
        Shape::List { item, .. } => {
            return draft.as_array().into_iter().flatten().map(|one| json(item, one, units)).collect();
        }
        Shape::Flag => return (!matches!(text, "" | "false")).into(),
        _ if text.is_empty() => return Value::Null,
        Shape::Decimal { .. } => return written::decimal(text).map_or_else(|| text.into(), Value::from),
        Shape::Integer { unit: Unit::Count, .. } => written::whole(text),
        Shape::Integer { unit: Unit::Thousandths, .. } => {
            written::decimal(text).map(|percent| (percent * 10.0).round() as i64)
        }
        Shape::Integer { unit: Unit::Hours, .. } => match text.strip_suffix(HOURS) {
            Some(hours) => written::whole(hours),
            None => written::whole(text).and_then(|days| days.checked_mul(24)),
        },
        Shape::Integer { unit: Unit::Money, .. } => {
            let (sign, size) = signed(text);
            let amount = format::parse_amount(units.locale, size, Some(units.currency));
            amount.ok().and_then(Amount::exact).map(|amount| sign * amount)
        }
        Shape::Text { .. } | Shape::Choice { .. } | Shape::Map(_) | Shape::Any => None,
    };
    number.map_or_else(|| text.into(), Value::from)
}

/// The sign of a typed amount, and the rest of it.
pub(super) fn signed(text: &str) -> (i64, &str) {
    text.strip_prefix(['-', '−']).map_or((1, text.trim_start_matches('+')), |size| (-1, size))
}

pub(super) fn editable(members: &'static [Member]) -> Vec<&'static Member> {
    members.iter().filter(|member| !member.is_read_only).collect()
}

pub(super) fn without_secrets(members: &[&Member], draft: &Value) -> Value {
    let is_secret = |member: &&&Member| matches!(member.shape, Shape::Text { kind: TextKind::Secret, .. });
    let mut draft = draft.clone();
    members.iter().filter(is_secret).for_each(|member| draft[member.name] = "".into());
    draft
}

/// The fields of `typed` that have another text in `stored`, with that text.
pub(super) fn differences(path: &str, stored: &Value, typed: &Value) -> Vec<(String, String)> {
    let texts = |draft: &Value| match draft {
        Value::Array(items) => items.iter().filter_map(Value::as_str).collect::<Vec<_>>().join(", "),
        text => text.as_str().unwrap_or_default().to_owned(),
    };
    match typed {
        Value::Object(fields) => {
            let fields = fields.iter().filter(|(name, _)| *name != ORIGIN);
            fields
                .flat_map(|(name, typed)| differences(&format!("{path}/{name}"), &stored[name], typed))
                .collect()
        }
        Value::Array(rows) if rows.iter().any(Value::is_object) => {
            let rows = rows.iter().enumerate();
            rows.flat_map(|(index, row)| differences(&format!("{path}/{index}"), &stored[index], row))
                .collect()
        }
        _ if texts(stored) == texts(typed) => Vec::new(),
        _ => vec![(path.to_owned(), texts(stored))],
    }
}
