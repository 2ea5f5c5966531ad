//! Settings of the service. They are replicated, so that every replica makes the same decisions.

use std::collections::BTreeMap;

use protocol::{Access, Request, Route, Slot};
use serde::{Deserialize, Serialize};

use crate::scope;

/// Operators: replaces the settings of one shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = Access::scopes(&[scope::CLUSTER_MANAGE]))]
pub struct Configure {
    /// Any slot of the shard.
    pub slot: Slot,
    pub settings: Settings,
}

/// Makes one shard resend all its hotels and calendars to `search`, after `search` has lost updates.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = Access::services(&["cluster"]))]
pub struct Reindex {
    /// Any slot of the shard.
    pub slot: Slot,
}

/// The settings of one shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settings {
    /// The maximum number of unpaid reservations per account or guest session at one hotel.
    pub unpaid_holds_max: u32,
    /// The same for OAuth clients by their id. Users of these clients are not limited by address.
    pub client_unpaid_holds_max: BTreeMap<String, u32>,
    /// How long a hold lasts, in seconds.
    pub hold_secs: u32,
    /// The one-off extension of a hold when the bank accepts its card, in seconds.
    pub hold_extension_secs: u32,
    /// How many days ahead nights are sold.
    pub horizon_days: u32,
    /// The limit on unpaid reservations for an OAuth client that is not listed.
    pub client_unpaid_holds_default: u32,
    /// The maximum number of unpaid rooms that one IP address can hold at a hotel at a time.
    pub address_hotel_rooms_max: u32,
    /// The maximum number of rooms that one email address, account or card can book at a hotel without
    /// paying.
    pub guest_unpaid_rooms_max: u32,
    /// The maximum percentage of a hotel's rooms on a night that visitors can book with neither a payment nor
    /// a card. One room is always allowed, unless the percentage is 0. A hotel can [have its own](Self::unguaranteed_percent_at).
    pub unguaranteed_rooms_percent: u8,
    /// Like `guest_unpaid_rooms_max`, but for the total number of room nights.
    pub guest_unpaid_room_nights_max: u32,
    /// The maximum number of room nights of a visitor's hold. Within a day, an IP address can hold one and a half times as many at a hotel
    /// without paying for them.
    pub address_hotel_room_nights_max: u32,
}

impl Settings {
    /// The percentage of rooms that this hotel sells with neither a payment nor a card.
    pub fn unguaranteed_percent_at(&self, hotel: &domain::Hotel) -> u8 {
        hotel.unguaranteed_rooms_percent.unwrap_or(self.unguaranteed_rooms_percent)
    }

    /// The same as a number of rooms on a night. `None` if there is no limit.
    pub fn unguaranteed_rooms_max(&self, hotel: &domain::Hotel) -> Option<u64> {
        let percent = u64::from(self.unguaranteed_percent_at(hotel));
        (percent < 100).then(|| (hotel.rooms_on_sale() * percent / 100).max(percent.min(1)))
    }
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            unpaid_holds_max: 5,
            client_unpaid_holds_max: BTreeMap::new(),
            hold_secs: 15 * 60,
            hold_extension_secs: 10 * 60,
            // 18 months, rounded up.
            horizon_days: 550,
            client_unpaid_holds_default: 1_000,
            address_hotel_rooms_max: 10,
            guest_unpaid_rooms_max: 8,
            unguaranteed_rooms_percent: 50,
            guest_unpaid_room_nights_max: 60,
            address_hotel_room_nights_max: 120,
        }
    }
}
