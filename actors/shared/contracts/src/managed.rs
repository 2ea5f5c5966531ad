//! Which hotels a caller works for, and the permissions of that role. The scope `hotel:manage` alone applies to no hotel: the
//! token names each hotel with the role there, or [`ALL_HOTELS`].

use domain::HotelId;
use protocol::Principal;
use serde::{Deserialize, Serialize};

use crate::scope;

/// In a list of hotels: all hotels, including any created later.
pub const ALL_HOTELS: &str = "*";

/// The role of a member of staff at a hotel. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, input::Input)]
pub enum HotelRole {
    /// Everything, also the hotel's description and its staff.
    Manager,
    /// Guests, bookings and payments.
    Receptionist,
    /// The calendar: prices, rooms on sale and restrictions.
    RevenueManager,
    /// The condition of rooms, without any data about guests.
    Housekeeper,
}

/// The tasks of hotel staff.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HotelTask {
    /// Guests, bookings and payments.
    Bookings,
    /// The calendar: prices, rooms on sale and restrictions.
    Rates,
    /// The hotel's description, room types and staff.
    Hotel,
    /// Reading data that all staff may see: the hotel's description and its calendar.
    Read,
    /// The condition of rooms.
    Housekeeping,
    /// Occupancy and revenue. They contain no data about guests.
    Reports,
}

impl HotelRole {
    pub const ALL: [Self; 4] = [Self::Manager, Self::Receptionist, Self::RevenueManager, Self::Housekeeper];

    /// The name in REST requests and responses.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Manager => "manager",
            Self::Receptionist => "receptionist",
            Self::RevenueManager => "revenue_manager",
            Self::Housekeeper => "housekeeper",
        }
    }

    /// The role with this [`Self::as_str`].
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|role| role.as_str() == name)
    }

    pub const fn may(self, task: HotelTask) -> bool {
        match self {
            Self::Manager => true,
            Self::Receptionist => {
                matches!(task, HotelTask::Bookings | HotelTask::Housekeeping | HotelTask::Read)
            }
            Self::RevenueManager => matches!(task, HotelTask::Rates | HotelTask::Reports | HotelTask::Read),
            Self::Housekeeper => matches!(task, HotelTask::Housekeeping | HotelTask::Read),
        }
    }

    /// The role at a hotel in a token. That of a manager is the hotel's id.
    pub fn in_token(self, hotel: HotelId) -> String {
        match self {
            Self::Manager => hotel.to_string(),
            Self::Receptionist => format!("{hotel}:desk"),
            Self::RevenueManager => format!("{hotel}:rates"),
            Self::Housekeeper => format!("{hotel}:rooms"),
        }
    }

    fn of_token(text: &str) -> Option<(HotelId, Self)> {
        let (hotel, role) = match text.split_once(':') {
            None => (text, Self::Manager),
            Some((hotel, "desk")) => (hotel, Self::Receptionist),
            Some((hotel, "rates")) => (hotel, Self::RevenueManager),
            Some((hotel, "rooms")) => (hotel, Self::Housekeeper),
            Some(_) => return None,
        };
        Some((hotel.parse().ok()?, role))
    }
}

/// Whether the caller manages all hotels: its token names all of them, or it operates the cluster.
pub fn manages_all_hotels(caller: &Principal) -> bool {
    caller.has_scope(scope::CLUSTER_MANAGE)
        || (caller.has_scope(scope::HOTEL_MANAGE) && caller.resources.iter().any(|bound| bound == ALL_HOTELS))
}

/// Whether the caller manages this hotel.
pub fn manages_hotel(caller: &Principal, hotel: HotelId) -> bool {
    role_at(caller, hotel) == Some(HotelRole::Manager)
}

/// The caller's role at this hotel.
pub fn role_at(caller: &Principal, hotel: HotelId) -> Option<HotelRole> {
    if manages_all_hotels(caller) {
        return Some(HotelRole::Manager);
    }
    staff_roles(caller).find(|(of, _)| *of == hotel).map(|(_, role)| role)
}

/// Whether the caller's role at this hotel allows the task.
pub fn staff_may(caller: &Principal, hotel: HotelId, task: HotelTask) -> bool {
    role_at(caller, hotel).is_some_and(|role| role.may(task))
}

/// The hotels that the token names where the caller's role allows the task, sorted. Empty for a token that names all hotels.
pub fn hotels_of(caller: &Principal, task: HotelTask) -> Vec<HotelId> {
    let allowed = staff_roles(caller).filter(|(_, role)| role.may(task));
    let mut hotels: Vec<HotelId> = allowed.map(|(hotel, _)| hotel).collect();
    hotels.sort_unstable();
    hotels.dedup();
    hotels
}

/// The hotels that the caller manages, like [`hotels_of`].
pub fn managed_hotels(caller: &Principal) -> Vec<HotelId> {
    hotels_of(caller, HotelTask::Hotel)
}

/// The roles of a user, as in a token, at the hotels that are among those of a client.
pub fn common_hotels(mut of_user: Vec<String>, of_client: &[String]) -> Vec<String> {
    if of_user == [ALL_HOTELS] {
        return of_client.to_vec();
    }
    if of_client != [ALL_HOTELS] {
        of_user.retain(|role| {
            HotelRole::of_token(role).is_some_and(|(hotel, _)| of_client.contains(&hotel.to_string()))
        });
    }
    of_user
}

fn staff_roles(caller: &Principal) -> impl Iterator<Item = (HotelId, HotelRole)> + '_ {
    let bound = if caller.has_scope(scope::HOTEL_MANAGE) { caller.resources.as_slice() } else { &[] };
    bound.iter().filter_map(|text| HotelRole::of_token(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn caller(scope: &str, resources: &[&str]) -> Principal {
        Principal {
            subject: "cli_1".into(),
            scopes: vec![scope.to_owned()],
            resources: resources.iter().map(|bound| (*bound).to_owned()).collect(),
            ..Principal::default()
        }
    }

    #[test]
    fn the_scope_without_hotels_is_valid_for_none() {
        let hotel = HotelId::of_reference("inn");
        let id = hotel.to_string();
        let table: [(&str, &[&str], bool, bool); 6] = [
            (scope::HOTEL_MANAGE, &[], false, false),
            (scope::HOTEL_MANAGE, &[&id], false, true),
            (scope::HOTEL_MANAGE, &[ALL_HOTELS], true, true),
            (scope::PROFILE, &[ALL_HOTELS], false, false),
            (scope::PROFILE, &[&id], false, false),
            (scope::CLUSTER_MANAGE, &[], true, true),
        ];
        for (scope, resources, all, this) in table {
            let caller = caller(scope, resources);
            assert_eq!(manages_all_hotels(&caller), all, "{scope} {resources:?}");
            assert_eq!(manages_hotel(&caller, hotel), this, "{scope} {resources:?}");
        }
    }

    #[test]
    fn a_role_allows_its_own_tasks_at_its_own_hotel() {
        let (inn, other) = (HotelId::of_reference("inn"), HotelId::of_reference("other"));
        // Bookings, rates, the hotel, reading.
        let table = [
            (HotelRole::Manager, [true, true, true, true]),
            (HotelRole::Receptionist, [true, false, false, true]),
            (HotelRole::RevenueManager, [false, true, false, true]),
            (HotelRole::Housekeeper, [false, false, false, true]),
        ];
        for (role, allowed) in table {
            let caller = caller(scope::HOTEL_MANAGE, &[&role.in_token(inn)]);
            let tasks = [HotelTask::Bookings, HotelTask::Rates, HotelTask::Hotel, HotelTask::Read];
            assert_eq!(tasks.map(|task| staff_may(&caller, inn, task)), allowed, "{role:?}");
            assert_eq!(tasks.map(|task| staff_may(&caller, other, task)), [false; 4], "{role:?}");
            assert_eq!(role_at(&caller, inn), Some(role));
            assert_eq!(HotelRole::named(role.as_str()), Some(role));
            assert!(!manages_all_hotels(&caller));
            assert_eq!(managed_hotels(&caller).is_empty(), role != HotelRole::Manager);
        }
        let unknown = caller(scope::HOTEL_MANAGE, &[&format!("{inn}:cook")]);
        assert_eq!(role_at(&unknown, inn), None);
    }
}
