//! Italian has an article before a day of the month, but none before a weekday: "dal 7 giu", but "da lun 7 giu". A message cannot know
//! which of the two it is given, so it is written for the first.

const WEEKDAYS: [&str; 7] = ["lunedì", "martedì", "mercoledì", "giovedì", "venerdì", "sabato", "domenica"];

/// The words with an article, and what remains of them without it.
const ARTICLES: [(&str, &str); 6] = [
    (" il ", " "),
    (" del ", " di "),
    (" dal ", " da "),
    (" Dal ", " Da "),
    (" al ", " a "),
    (" Al ", " A "),
];

/// Removes the article before a value of the message `text`, if that value is a date with its weekday.
pub(crate) fn without_article(text: String, value: &str) -> String {
    let is_date = value.split_once(' ').is_some_and(|(first, rest)| {
        WEEKDAYS.iter().any(|weekday| first == *weekday || first == &weekday[..3])
            && rest.starts_with(|next: char| next.is_ascii_digit())
    });
    if !is_date {
        return text;
    }
    let replace = |text: String, (with, without): (&str, &str)| {
        text.replace(&[with, value].concat(), &[without, value].concat())
    };
    ARTICLES.into_iter().fold(format!(" {text}"), replace).split_off(1)
}

#[cfg(test)]
mod tests {
    use crate::{Catalogue, Language};

    #[test]
    fn only_a_weekday_loses_its_article() {
        let catalogue =
            Catalogue::new([(Language::Italian, "stay = Dal { $from } al { $to }, entro il { $to }\n")]);
        for (from, to, expected) in [
            ("lun 7 giu", "sabato 12 giugno", "Da lun 7 giu a sabato 12 giugno, entro sabato 12 giugno"),
            ("7 mar 2027", "marzo 2028", "Dal 7 mar 2027 al marzo 2028, entro il marzo 2028"),
        ] {
            let values = [("from", from.into()), ("to", to.into())];
            assert_eq!(catalogue.text(Language::Italian.into(), "stay", &values), expected);
        }
    }
}
