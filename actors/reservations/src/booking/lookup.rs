//! Finds reservations by the details that a guest gives at the desk.

use contracts::HotelTask;
use contracts::reservations::{
    BookingNumber, FindReservations, Position, Refusal, Reservation, ReservationPage,
};
use domain::text::lower_case;
use group::View;
use protocol::Principal;

use super::queries::reservation;
use crate::access;
use crate::state::BY_HOTEL;

/// The most reservations that are read, the latest check-in first: some years of a large hotel.
const SCANNED_MAX: usize = 50_000;
/// Shorter numbers are not compared with phone numbers, most of which contain them.
const PHONE_DIGITS_MIN: usize = 4;

pub(crate) fn find_reservations(
    view: &View<'_>,
    caller: &Principal,
    request: &FindReservations,
) -> Result<ReservationPage, Refusal> {
    access::require(caller, request.hotel, HotelTask::Bookings)?;
    let wanted = Wanted::of(&request.text);
    if wanted.words.is_empty() {
        return Ok(ReservationPage { items: Vec::new(), scanned_to: None });
    }
    // Positions are in the order of the reply.
    let position = |rank: usize, reservation| Position { rank: rank as u64, reservation };
    let prefix = (request.hotel,);
    let rows = view.scan_back(&BY_HOTEL, &prefix).take(SCANNED_MAX);
    let found = rows.enumerate().filter_map(|(rank, ((_, _, id), ()))| {
        let found = reservation(view, id).filter(|found| wanted.matches(found))?;
        Some((position(rank, id), found))
    });
    Ok(ReservationPage {
        items: found.take(request.limit.clamp(1, 100) as usize).collect(),
        scanned_to: None,
    })
}

/// A search text.
struct Wanted {
    /// In lower case.
    words: Vec<String>,
    whole: String,
    /// The digits, if the text can be a phone number. A leading 0 is left out: with a country code there is none.
    phone: Option<String>,
    number: Option<BookingNumber>,
}

impl Wanted {
    fn of(text: &str) -> Self {
        let whole = folded(text.trim());
        let digits: String = text.chars().filter(char::is_ascii_digit).collect();
        let is_phone = text.chars().all(|letter| letter.is_ascii_digit() || "+ ()-./".contains(letter));
        let digits = digits.trim_start_matches('0').to_owned();
        let phone = (is_phone && digits.len() >= PHONE_DIGITS_MIN).then_some(digits);
        let number = text.parse().ok();
        Self { number, words: whole.split_whitespace().map(str::to_owned).collect(), whole, phone }
    }

    /// Each word begins a part of the guest's name, or the text is in another detail.
    fn matches(&self, reservation: &Reservation) -> bool {
        let guest = &reservation.guest;
        let name = folded(&guest.name);
        let begins =
            |word: &String| name.split([' ', '-', '\'', '’']).any(|part| part.starts_with(word.as_str()));
        let phone = || {
            let digits = guest.phone.iter().flat_map(|phone| phone.chars()).filter(char::is_ascii_digit);
            let digits: String = digits.collect();
            self.phone.as_ref().is_some_and(|wanted| digits.contains(wanted.as_str()))
        };
        let reference = || {
            let reference = reservation.reference.as_deref().map(folded);
            reference.is_some_and(|reference| reference == self.whole)
        };
        self.words.iter().all(begins)
            || name.contains(&self.whole)
            || (self.whole.contains('@') && folded(&guest.email).contains(&self.whole))
            || phone()
            || self.number == Some(BookingNumber::from(reservation.id))
            || reservation.id.to_string() == self.whole
            || reference()
    }
}

/// The text in lower case and without the accents of Latin letters, so that `Zolc` finds `Żółć`.
fn folded(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for letter in lower_case(text).chars() {
        match letter {
            'à'..='å' | 'ā' | 'ă' | 'ą' => plain.push('a'),
            'ç' | 'ć' | 'ĉ' | 'ċ' | 'č' => plain.push('c'),
            'ď' | 'đ' | 'ð' => plain.push('d'),
            'è'..='ë' | 'ē' | 'ĕ' | 'ė' | 'ę' | 'ě' => plain.push('e'),
            'ĝ' | 'ğ' | 'ġ' | 'ģ' => plain.push('g'),
            'ì'..='ï' | 'ĩ' | 'ī' | 'ĭ' | 'į' | 'ı' => plain.push('i'),
            'ĺ' | 'ļ' | 'ľ' | 'ł' => plain.push('l'),
            'ñ' | 'ń' | 'ņ' | 'ň' => plain.push('n'),
            'ò'..='ö' | 'ø' | 'ō' | 'ŏ' | 'ő' => plain.push('o'),
            'ŕ' | 'ř' => plain.push('r'),
            'ś' | 'ŝ' | 'ş' | 'š' | 'ș' => plain.push('s'),
            'ţ' | 'ť' | 'ț' => plain.push('t'),
            'ù'..='ü' | 'ũ' | 'ū' | 'ŭ' | 'ů' | 'ű' | 'ų' => plain.push('u'),
            'ý' | 'ÿ' => plain.push('y'),
            'ź' | 'ż' | 'ž' => plain.push('z'),
            'ß' => plain.push_str("ss"),
            'æ' => plain.push_str("ae"),
            'œ' => plain.push_str("oe"),
            // Combining accents.
            '\u{300}'..='\u{36f}' => {}
            _ => plain.push(letter),
        }
    }
    plain
}
