//! Extreme values, and commands in which one value is replaced by one of them.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::rng::Rng;

const DATES: [&str; 6] = ["0001-01-01", "1970-01-01", "2000-01-01", "2100-12-31", "2149-06-06", "9999-12-31"];
/// The length of a long list.
pub const MANY: usize = 300;
/// Attempts to find a value that the type of a field accepts.
const ATTEMPTS: usize = 30;

/// A text that is empty, long, or longer when its case is folded or its bytes are escaped.
pub fn text(rng: &mut Rng) -> String {
    let length = [0, 30, 60, 100, 124, 200, 254, 500, 2000, 70_000][rng.below(10)];
    let text = ["x", "Ⱥ", "İ", "ﷺ", "\0", " "][rng.below(6)].repeat(length);
    if rng.chance(30) { format!("a@{text}.de") } else { text }
}

/// The smallest or largest number of some type, or one near zero.
pub fn number(rng: &mut Rng) -> Value {
    let limits =
        [i64::MIN, i32::MIN.into(), -1, 0, 1, 255, 65_535, i32::MAX.into(), u32::MAX.into(), i64::MAX];
    limits.get(rng.below(limits.len() + 1)).map_or(json!(u64::MAX), |limit| json!(limit))
}

/// The message with one extreme value.
pub fn change_one<M: Serialize + DeserializeOwned>(message: &M, rng: &mut Rng) -> Option<M> {
    let original = serde_json::to_value(message).ok()?;
    (0..ATTEMPTS).find_map(|_| {
        let mut changed = original.clone();
        change(&mut changed, rng);
        serde_json::from_value(changed).ok()
    })
}

fn change(value: &mut Value, rng: &mut Rng) {
    match value {
        Value::Object(members) if !members.is_empty() => {
            let at = rng.below(members.len());
            change(members.values_mut().nth(at).expect("below its length"), rng);
        }
        Value::Array(items) if !items.is_empty() => match rng.below(5) {
            0 => items.clear(),
            1 => *items = vec![items[0].clone(); MANY],
            _ => {
                let at = rng.below(items.len());
                change(&mut items[at], rng);
            }
        },
        Value::String(date) if date.parse::<domain::Date>().is_ok() => {
            *value = json!(DATES[rng.below(DATES.len())]);
        }
        Value::String(_) => *value = json!(text(rng)),
        Value::Number(_) => *value = number(rng),
        Value::Bool(flag) => *flag = !*flag,
        // An absent value has no type here: the caller tries again if this one is wrong.
        Value::Null | Value::Object(_) | Value::Array(_) => {
            *value = if rng.chance(50) { number(rng) } else { json!(text(rng)) };
        }
    }
}
