//! The headings, statuses and other words of other programs, from `vocabulary.txt`.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use language::{Language, Locale};

use crate::COLUMNS;

/// Left out, so that `Fecha de llegada` equals `Fecha llegada`.
const PARTICLES: [&str; 15] =
    ["of", "the", "der", "des", "de", "du", "d", "la", "del", "los", "da", "do", "di", "dell", "della"];

/// A price per person or room counts only if a file has no other.
const RATE_RANK: usize = 10_000;
const REMARK_WORDS_MAX: usize = 4;

/// A meaning, with the line that gives it. A word is its own meaning on line 0.
type Meaning = (&'static str, usize);

/// By kind and [key].
static WORDS: LazyLock<BTreeMap<(&str, String), Vec<Meaning>>> = LazyLock::new(|| {
    let mut all = BTreeMap::<_, Vec<Meaning>>::new();
    for column in COLUMNS {
        all.insert(("heading", key(column.name)), vec![(column.name, 0)]);
    }
    let mut kind = "";
    let mut meaning = ("", 0);
    for (line, mut text) in (1..).zip(include_str!("vocabulary.txt").lines()) {
        if text.starts_with('#') {
            continue;
        }
        if let Some((head, rest)) = text.split_once(": ") {
            let head = head.split_once(' ').expect("the tests read the file");
            (kind, meaning, text) = (head.0, (head.1, line), rest);
            if kind != "export" {
                all.entry((kind, key(head.1))).or_insert_with(|| vec![(head.1, 0)]);
            }
        }
        for word in text.split(',').map(key).filter(|word| !word.is_empty()) {
            all.entry((kind, word)).or_default().push(meaning);
        }
    }
    for (status, _) in crate::import::STATUSES {
        for language in Language::STAFF {
            let own = crate::dialect::Dialect(Some(Locale { language, american: false })).word(status);
            all.entry(("status", key(&own))).or_default().push((status, 0));
        }
    }
    all
});

/// By [key]. `None` if two countries share a name.
static COUNTRIES: LazyLock<BTreeMap<String, Option<&str>>> = LazyLock::new(|| {
    let mut all = BTreeMap::new();
    for country in iso_country::data::all() {
        let code = country.alpha2;
        let names =
            Language::ALL.map(|language| language::country(Locale { language, american: false }, code));
        for name in [code, country.alpha3, country.name].into_iter().chain(names.into_iter().flatten()) {
            let known = all.entry(key(name)).or_insert(Some(code));
            *known = known.filter(|known| *known == code);
        }
    }
    all
});

/// The words of a text, without case and accents. `%` counts: it tells a rate from an amount.
pub(crate) fn split(text: &str) -> Vec<String> {
    let text = language::folded(text);
    let words = text.split(|letter: char| !letter.is_alphanumeric() && letter != '%');
    words.filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

/// A text without case, accents, spaces and punctuation.
pub(crate) fn plain(text: &str) -> String {
    split(text).concat()
}

fn key(text: &str) -> String {
    let mut words = split(text);
    if words.len() > 1 {
        words.retain(|word| !PARTICLES.contains(&word.as_str()));
    }
    words.concat()
}

pub(crate) fn meanings(kind: &'static str, text: &str) -> &'static [Meaning] {
    WORDS.get(&(kind, key(text))).map_or(&[], Vec::as_slice)
}

pub(crate) fn meaning(kind: &'static str, text: &str) -> Option<&'static str> {
    meanings(kind, text).first().map(|(meaning, _)| *meaning)
}

/// The columns that a heading can mean, each with a rank: the lowest is the best. A remark, as in `Total (EUR)`, ranks lower.
pub(crate) fn columns(heading: &str) -> Vec<Meaning> {
    let (name, remark) = match (heading.split_once(['(', '[']), heading.rsplit_once(' ')) {
        (Some(parts), _) => parts,
        (_, Some((name, code))) if iso_currency::Currency::from_code(&code.to_uppercase()).is_some() => {
            (name.trim_end_matches(" in"), code)
        }
        _ => (heading, ""),
    };
    // `Price (per night)` and `Commission (%)` are no totals.
    let is_rate = remark.contains('%')
        || split(remark).iter().any(|word| ["per", "pro", "par", "por"].contains(&&**word));
    match meanings("heading", heading) {
        [] if let Some((name, remarks)) = rate(heading) => {
            let is_price = |(column, _): &&Meaning| matches!(*column, "total" | "night_price");
            let Some(&(column, line)) = meanings("heading", &name).iter().find(is_price) else {
                return Vec::new();
            };
            let column = if remarks.contains(&"per_night") { "night_price" } else { column };
            let mut found = vec![(column, RATE_RANK + line)];
            if column == "total" {
                found.push(("person_price", 2 * RATE_RANK));
            }
            found
        }
        [] if !is_rate => {
            meanings("heading", name).iter().map(|(column, line)| (*column, 2 * line + 1)).collect()
        }
        exact => exact.iter().map(|(column, line)| (*column, 2 * line)).collect(),
    }
}

/// Whether a heading can be that of one of these columns.
pub(crate) fn means(heading: &str, wanted: &[&str]) -> bool {
    columns(heading).iter().any(|(column, _)| wanted.contains(column))
}

/// The words of a text that are no remarks on an amount, and the meanings of those that are: `per_person`, `net`.
pub(crate) fn remarks(text: &str) -> (Vec<String>, Vec<&'static str>) {
    let per = |word: String| if meaning("link", &word).is_some() { "per".to_owned() } else { word };
    let words: Vec<_> = split(&text.replace('/', " per ")).into_iter().map(per).collect();
    let (mut others, mut remarks, mut rest) = (Vec::new(), Vec::new(), &words[..]);
    while let Some(first) = rest.first() {
        let phrase = |length: usize| Some((length, WORDS.get(&("remark", rest.get(..length)?.concat()))?));
        let longest = (1..=REMARK_WORDS_MAX).rev().find_map(phrase);
        match longest {
            Some((_, found)) => remarks.extend(found.iter().map(|(meaning, _)| *meaning)),
            None => others.push(first.clone()),
        }
        rest = &rest[longest.map_or(1, |(length, _)| length)..];
    }
    (others, remarks)
}

/// Of a text such as `Price per person (EUR)`: its name without the currency, and its [remarks].
pub(crate) fn rate(text: &str) -> Option<(String, Vec<&'static str>)> {
    let (mut name, remarks) = remarks(text);
    name.retain(|word| word != "in" && !domain::written::is_any_unit(word));
    let is_rate = !remarks.is_empty() && remarks.iter().all(|remark| remark.starts_with("per_"));
    is_rate.then(|| (name.join(" "), remarks))
}

/// The portal that exports files with these headings.
pub(crate) fn exporter(headings: &[String]) -> Option<&'static str> {
    let found: Vec<_> = headings.iter().flat_map(|heading| meanings("export", heading)).collect();
    found.iter().find(|one| found.iter().any(|other| one.0 == other.0 && one.1 != other.1)).map(|one| one.0)
}

/// The portal of a source such as `Booking.com (Hotel Collect)`.
pub(crate) fn portal(source: &str) -> Option<&'static str> {
    meaning("portal", source.split('(').next()?)
}

/// Our name of a status.
pub(crate) fn status(text: &str) -> Option<&'static str> {
    meaning("status", &text.replace(|letter: char| letter.is_ascii_digit(), "")).or_else(|| {
        match &split(text)[..] {
            [status, by, ..] if meaning("word", by) == Some("by") => meaning("status", status),
            _ => None,
        }
    })
}

/// The two-letter code of a country.
pub(crate) fn country(text: &str) -> Option<&'static str> {
    meaning("country", text).or_else(|| *COUNTRIES.get(&key(text))?)
}
