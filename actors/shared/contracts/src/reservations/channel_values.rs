//! Normalises a portal's values to fit a reservation. The booking is already sold, so an invalid value is
//! corrected or dropped, never refused.

use domain::input::{Country, Email, Phone};
use domain::text::is_space;
use input::{Faults, Input};

use super::channel_booking::{
    CHANNEL_ITEMS_MAX, CHANNEL_NIGHTS_MAX, CHANNEL_STAYS_MAX, ChannelBooking, Doubt, DoubtKind,
};
use super::channel_doubts::sum;
use super::{CHILD_AGE_MAX, EXTERNAL_ID_CHARS_MAX};

const NAME_CHARS_MAX: usize = 120;
const REQUESTS_CHARS_MAX: usize = 1_000;
const DOUBT_CHARS_MAX: usize = 200;
/// The most people in one room.
const GUESTS_MAX: u32 = 20;
/// The number of digits of a card.
const CARD_DIGITS: std::ops::RangeInclusive<usize> = 14..=19;

impl ChannelBooking {
    /// Masks card numbers and normalises all values. Call it before putting the booking in a command:
    /// commands are logged, and a turn must not depend on the lookup tables used here.
    #[must_use]
    pub fn cleaned(mut self) -> Self {
        let name = |text: &str| line(&without_card_numbers(text), NAME_CHARS_MAX);
        let id = |text: &str| line(text, EXTERNAL_ID_CHARS_MAX);
        self.channel = id(&self.channel).unwrap_or_else(|| "channel".to_owned());
        self.id = id(&self.id).unwrap_or_default();
        self.guest.name = name(&self.guest.name).unwrap_or_default();
        self.guest.email = self.guest.email.and_then(|email| valid::<Email>(&email));
        self.guest.phone = self.guest.phone.and_then(|phone| valid::<Phone>(&without_card_numbers(&phone)));
        self.country =
            self.country.and_then(|code| match code.trim_matches(is_space).to_ascii_uppercase().as_str() {
                "UK" => Some("GB".to_owned()),
                code => valid::<Country>(code),
            });
        self.requests = self.requests.as_deref().and_then(cleaned_requests);
        // Keep one more than the limit, so that staff are still told that there were too many.
        self.stays.truncate(CHANNEL_STAYS_MAX + 1);
        for stay in &mut self.stays {
            stay.key = stay.key.as_deref().and_then(id);
            stay.room = id(&stay.room).unwrap_or_else(|| "?".to_owned());
            stay.guest_name = stay.guest_name.as_deref().and_then(name);
            let grown_up = stay.children.iter().filter(|age| **age > CHILD_AGE_MAX).count() as u32;
            stay.children.retain(|age| *age <= CHILD_AGE_MAX);
            stay.adults =
                stay.adults.saturating_add(grown_up).clamp(stay.children.is_empty().into(), GUESTS_MAX);
            stay.children.truncate((GUESTS_MAX - stay.adults) as usize);
            stay.nights.truncate(CHANNEL_NIGHTS_MAX as usize + 1);
        }
        self.included.retain(|charge| charge.amount.amount > 0);
        let included = sum(self.included.iter().map(|charge| charge.amount));
        let exceeds_total = included.zip(self.amounts().total).is_some_and(|(included, total)| {
            included.currency == total.currency && included.amount > total.amount
        });
        let is_wrong = (exceeds_total && !self.has_ended()) || self.included.len() > CHANNEL_ITEMS_MAX;
        self.included.truncate(CHANNEL_ITEMS_MAX);
        for charge in &mut self.included {
            charge.name = name(&charge.name).unwrap_or_else(|| "?".to_owned());
        }
        if is_wrong && self.doubts.iter().all(|doubt| doubt.kind != DoubtKind::Sum) {
            let names: Vec<_> = self.included.iter().map(|charge| charge.name.as_str()).collect();
            let value = names.join(", ");
            self.doubts.push(Doubt { kind: DoubtKind::Sum, field: "included".to_owned(), value });
        }
        // A doubt about the status decides what the booking is, so it is never cut off.
        self.doubts.sort_by_key(|doubt| doubt.kind != DoubtKind::Status);
        self.doubts.truncate(CHANNEL_ITEMS_MAX);
        for doubt in &mut self.doubts {
            doubt.field = id(&doubt.field).unwrap_or_default();
            doubt.value = line(&without_card_numbers(&doubt.value), DOUBT_CHARS_MAX).unwrap_or_default();
        }
        self
    }
}

/// A guest's requests from another system, without card numbers and cut to their limit. `None` if they are blank.
pub fn cleaned_requests(text: &str) -> Option<String> {
    let text = text.replace('\t', " ").replace(|letter: char| letter.is_control() && letter != '\n', "");
    let text: String =
        without_card_numbers(text.trim_matches(is_space)).chars().take(REQUESTS_CHARS_MAX).collect();
    (!text.is_empty()).then_some(text)
}

fn valid<Rule: Input<String>>(text: &str) -> Option<String> {
    // An invalid text is read as an empty one.
    Some(Rule::read(&text.trim_matches(is_space).into(), &mut Faults::default()))
        .filter(|text| !text.is_empty())
}

fn line(text: &str, chars_max: usize) -> Option<String> {
    let text: String =
        text.replace(char::is_control, " ").trim_matches(is_space).chars().take(chars_max).collect();
    (!text.is_empty()).then_some(text)
}

/// Masks card numbers. If the text has one, also masks any three or four digits that could be its security
/// code.
fn without_card_numbers(text: &str) -> String {
    let letters: Vec<char> = text.chars().collect();
    let runs: Vec<&[char]> =
        letters.chunk_by(|one, next| one.is_ascii_digit() == next.is_ascii_digit()).collect();
    let is_gap =
        |run: &[char]| run.len() <= 3 && run.iter().all(|one| is_space(*one) || "-–.".contains(*one));
    let mut is_card = vec![false; runs.len()];
    for first in (0..runs.len()).filter(|first| ('2'..='6').contains(&runs[*first][0])) {
        // A country code, or the start of a date.
        let is_phone = first > 0 && runs[first - 1].ends_with(&['+']);
        if is_phone || (runs[first].len() <= 4 && runs[first].starts_with(&['2', '0'])) {
            continue;
        }
        let mut digits = Vec::new();
        for last in (first..runs.len()).step_by(2) {
            digits.extend(runs[last].iter().filter_map(|digit| digit.to_digit(10)));
            if CARD_DIGITS.contains(&digits.len()) && has_check_digit(&digits) {
                is_card[first..=last].fill(true);
            }
            if digits.len() >= *CARD_DIGITS.end() || !runs.get(last + 1).is_some_and(|run| is_gap(run)) {
                break;
            }
        }
    }
    let has_card = is_card.contains(&true);
    let mut masked = String::new();
    for (run, is_card) in runs.into_iter().zip(is_card) {
        let is_masked = run[0].is_ascii_digit() && (is_card || (has_card && (3..=4).contains(&run.len())));
        masked.extend(run.iter().map(|letter| if is_masked { '*' } else { *letter }));
    }
    masked
}

/// The Luhn formula of ISO/IEC 7812.
fn has_check_digit(digits: &[u32]) -> bool {
    let products = digits.iter().rev().zip([1, 2].into_iter().cycle()).map(|(digit, factor)| digit * factor);
    products.map(|product: u32| product / 10 + product % 10).sum::<u32>().is_multiple_of(10)
}
