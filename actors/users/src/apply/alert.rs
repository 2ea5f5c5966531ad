//! Tells those who run a hotel of an event that can be the abuse of a colleague's account.

use contracts::HotelRole;
use contracts::users::NotifyManagers;
use domain::UserId;

use super::{notify, open_account};
use crate::Turn;
use crate::service::{Effect, Notice};
use crate::state::{AccountRecord, EVERY_HOTEL, NAMES_BY_HOTEL, STAFF, address_key};

/// The most accounts that are read for one alert.
const ACCOUNTS_MAX: usize = 1_000;

#[group::handler]
fn notify_managers(turn: &mut Turn<'_>, request: NotifyManagers) {
    let NotifyManagers { hotel, alert, email, language } = request;
    let account =
        |user: UserId| -> Option<(UserId, AccountRecord)> { Some((user, open_account(turn, user).ok()?)) };
    let staff = turn.scan(&STAFF, &(hotel,), ACCOUNTS_MAX).into_iter();
    let mut managers: Vec<_> = staff.filter_map(|((_, user), ())| account(user)).collect();
    managers.retain(|(_, account)| account.roles.hotels.get(&hotel) == Some(&HotelRole::Manager));
    // The owner of a single inn is its administrator, and has no role at the hotel.
    if managers.is_empty() {
        let named = turn.scan(&NAMES_BY_HOTEL, &(EVERY_HOTEL,), ACCOUNTS_MAX).into_iter();
        managers.extend(named.filter_map(|((_, user), _)| account(user)));
        managers.retain(|(_, account)| account.roles.administrator || account.roles.all_hotels);
    }
    let notice = Notice::Alert { hotel, alert };
    for (user, account) in &managers {
        notify(turn, *user, &account.email, notice.clone());
    }
    let is_told =
        |email: &str| managers.iter().any(|(_, account)| address_key(&account.email) == address_key(email));
    if let Some(email) = email.filter(|email| !is_told(email)) {
        let language = language.unwrap_or_default();
        turn.effect(hotel.0, &Effect::MailNotice { user: None, email, notice, language });
    }
}
