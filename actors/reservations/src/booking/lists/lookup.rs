//! Finds reservations by the details that a guest gives at the desk.

use contracts::reservations::{BookingNumber, FindReservations, Refusal, Reservation, ReservationPage};
use contracts::scope;
use domain::{Date, ReservationId};
use group::View;
use language::folded;
use protocol::Principal;

use super::pages::{check_in_of, position_by_check_in};
use crate::access;
use crate::booking::queries::reservation;
use crate::state::BY_HOTEL;

/// The most reservations that are read for one page, the latest check-in first.
const SCANNED_MAX: usize = 50_000;
/// Shorter numbers are not compared with phone numbers, most of which contain them.
const PHONE_DIGITS_MIN: usize = 4;

pub(crate) fn find_reservations(
    view: &View<'_>,
    caller: &Principal,
    request: &FindReservations,
) -> Result<ReservationPage, Refusal> {
    access::require(caller, request.hotel, scope::RESERVATIONS_READ)?;
    let wanted = Wanted::of(&request.text);
    if wanted.words.is_empty() {
        return Ok(ReservationPage { items: Vec::new(), scanned_to: None });
    }
    let prefix = (request.hotel,);
    let (day, id) = request
        .after
        .map_or((Date(i32::MAX), ReservationId(u128::MAX)), |at| (check_in_of(at), at.reservation));
    let after = (request.hotel, day, id);
    let mut rows = view.scan_after(&BY_HOTEL, &prefix, &after, true).enumerate().peekable();
    let (limit, mut items) = (request.limit.clamp(1, 100) as usize, Vec::new());
    while let Some((index, ((_, day, id), ()))) = rows.next() {
        let position = position_by_check_in(day, id);
        items.extend(
            reservation(view, id).filter(|found| wanted.matches(found)).map(|found| (position, found)),
        );
        if items.len() == limit || index + 1 == SCANNED_MAX {
            return Ok(ReservationPage { items, scanned_to: rows.peek().map(|_| position) });
        }
    }
    Ok(ReservationPage { items, scanned_to: None })
}

/// A search text.
struct Wanted {
    /// In lower case.
    words: Vec<String>,
    whole: String,
    /// The digits, if the text can be a phone number. A leading 0 is left out: with a country code there is none.
    phone: Option<String>,
    /// The key of the text, if it can be a part of an email address.
    email: Option<String>,
    number: Option<BookingNumber>,
}

impl Wanted {
    fn of(text: &str) -> Self {
        let whole = folded(text.trim());
        let digits =
            domain::phone::parse(text).map(|phone| digits_of(&phone).trim_start_matches('0').to_owned());
        let phone = digits.filter(|digits| digits.len() >= PHONE_DIGITS_MIN);
        let email = text.contains('@').then(|| domain::email::key(text));
        let number = text.parse().ok();
        Self { number, words: whole.split_whitespace().map(str::to_owned).collect(), whole, phone, email }
    }

    /// Each word begins a part of the name of the guest or of a room's guest, or the text is in another detail.
    fn matches(&self, reservation: &Reservation) -> bool {
        let guest = &reservation.guest;
        let is_named = |name: &String| {
            let name = folded(name);
            let begins =
                |word: &String| name.split([' ', '-', '\'']).any(|part| part.starts_with(word.as_str()));
            self.words.iter().all(begins) || name.contains(&self.whole)
        };
        let phone = || {
            let both = self.phone.as_ref().zip(guest.phone.as_ref());
            both.is_some_and(|(wanted, phone)| digits_of(phone).contains(wanted.as_str()))
        };
        let email = |wanted: &String| {
            domain::email::key(&guest.email).contains(wanted.as_str())
                || folded(&guest.email).contains(&self.whole)
        };
        let reference = || {
            let reference = reservation.reference.as_deref().map(folded);
            reference.is_some_and(|reference| reference == self.whole)
        };
        is_named(&guest.name)
            || reservation.stays.iter().filter_map(|stay| stay.guest_name.as_ref()).any(is_named)
            || self.email.as_ref().is_some_and(email)
            || phone()
            || self.number == Some(BookingNumber::from(reservation.id))
            || reservation.id.to_string() == self.whole
            || reference()
    }
}

fn digits_of(phone: &str) -> String {
    domain::phone::dialled(phone).chars().filter(char::is_ascii_digit).collect()
}
