//! Changes of the hotel's texts that guests get by mail, and of its address for their replies. Such a change can ask every guest to
//! pay a stranger, so it needs a recent sign-in, is logged, and is reported to the managers.

use std::collections::BTreeSet;

use contracts::events::SecurityKind;
use contracts::users::{ManagerAlert, NotifyManagers};
use domain::{Hotel, StayMail};

use crate::Turn;
use crate::records::indexes::BY_CHANGE;

/// The longest name of a room type, a rate plan or a charge. Only a translation of it can be longer.
const NAME_CHARS_MAX: usize = 80;
/// So many digits in a name can be a phone number or an account. `Summer 2027, 3 nights` has five.
const NUMBER_DIGITS_MIN: usize = 7;

pub(super) fn audit(turn: &mut Turn<'_>, old: &Hotel, new: &Hotel) {
    // The order of the languages changes with each edit.
    let has_other_texts = old.mail_texts.len() != new.mail_texts.len()
        || new.mail_texts.iter().any(|texts| !old.mail_texts.contains(texts));
    let is_redirected = has_other_texts || (old.email.is_some() && old.email != new.email);
    let has_other_details = details(old) != details(new) || !directions(new).is_subset(&directions(old));
    if !is_redirected && !has_other_details {
        return;
    }
    // Until its first booking a hotel is being set up: it completes its details freely, and nobody is mailed.
    let has_guests = !turn.scan(&BY_CHANGE, &(new.id,), 1).is_empty();
    if is_redirected || has_guests {
        turn.audit(new.id.0, super::security_entry(turn, SecurityKind::GuestTextsChanged, new.id));
    }
    if has_guests {
        let alert = ManagerAlert::GuestTextsChanged;
        let (email, language) = (old.email.clone(), old.language.clone());
        turn.emit(new.id.0, NotifyManagers { hotel: new.id, alert, email, language });
    }
}

/// Whether a door code of the `old` version may still be in use.
pub(super) fn has_keys_of(new: &Hotel, old: &Hotel) -> bool {
    let keys = |hotel: &Hotel, language: &str| hotel.mail_text(StayMail::Keys, language).map(str::to_owned);
    let mut languages = old.mail_texts.iter().map(|texts| &texts.language);
    languages.all(|language| keys(old, language) == keys(new, language))
}

/// The details of the hotel in mails and their attachments.
fn details(hotel: &Hotel) -> ([&String; 3], [&Option<String>; 6]) {
    let Hotel { name, address, city, postcode, email, phone, vat_id, invoicing, .. } = hotel;
    ([name, address, city], [postcode, email, phone, vat_id, &invoicing.legal_name, &invoicing.footer])
}

/// The names in mails that can lead a guest elsewhere. Other names change too often to ask for a sign-in.
fn directions(hotel: &Hotel) -> BTreeSet<&String> {
    let plans = hotel.room_types.iter().flat_map(|one| &one.rate_plans);
    let translations = hotel.translations.iter().filter(|one| one.original.chars().count() <= NAME_CHARS_MAX);
    let names = plans
        .map(|one| &one.name)
        .chain(hotel.room_types.iter().map(|one| &one.name))
        .chain(hotel.extras.iter().map(|one| &one.name))
        .chain(hotel.articles.iter().map(|one| &one.name))
        .chain(hotel.taxes.iter().map(|one| &one.name))
        .chain(hotel.tourist_taxes.iter().map(|one| &one.name))
        .chain(hotel.payment_methods.iter().map(|one| &one.name))
        .chain(translations.map(|one| &one.text));
    names.filter(|name| can_direct(name)).collect()
}

/// Whether a name is as long as a message, or has a domain or a long number: `pay.example`, `+44 20 7946 0000`.
pub(crate) fn can_direct(name: &str) -> bool {
    let is_label = |after_dot: &str| after_dot.starts_with(|first: char| first > '9');
    // Browsers read these as dots too, but in Japanese they end a sentence without a space.
    let is_latin =
        |after_dot: &str| after_dot.starts_with(|first: char| matches!(first, 'A'..='z' | 'Ａ'..='ｚ'));
    name.chars().count() > 2 * NAME_CHARS_MAX
        || name.split(['.', '․', '﹒']).skip(1).any(is_label)
        || name.split(['。', '．', '｡']).skip(1).any(is_latin)
        || name.chars().filter(|one| matches!(one, '0'..='9' | '０'..='９')).count() >= NUMBER_DIGITS_MIN
}
