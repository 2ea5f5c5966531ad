//! The interface between the engine and one channel manager.

use std::collections::BTreeMap;

use contracts::channels::{BookingFilter, ChannelBooking, Credits, FailureKind, RemoteProperty};
use contracts::reservations::Nights;
use domain::Date;
use protocol::Timestamp;
use use_cases::channel_rates::NightRates;

use super::vault::Vault;

/// The kind of a failure, and its detail.
pub(crate) type Fault = (FailureKind, String);

/// The failure of one of this server's services.
pub(super) fn internal(why: impl std::fmt::Display) -> Fault {
    (FailureKind::Internal, why.to_string())
}

/// A client for one exchange.
pub(crate) trait Adapter: Send {
    /// The most changes in one write.
    const CHANGES_MAX: usize;

    /// The first call. `credential` is the last result of [`Self::new_credential`].
    fn open(&mut self, credential: Option<&str>, now: Timestamp);

    /// Tokens that end the earlier ones are stored there before their first use.
    fn store_in(&mut self, vault: Vault);

    /// The tokens, if they were obtained or refreshed, and are not stored yet.
    fn new_credential(&self) -> Option<String>;

    /// As of the last response.
    fn credits(&self) -> Option<Credits>;

    /// Exchanges an invite code for tokens.
    fn redeem(&mut self, code: &str) -> impl Future<Output = Result<(), Fault>> + Send;

    fn revoke(&mut self) -> impl Future<Output = Result<(), Fault>> + Send;

    /// The id of the account whose credits the tokens use, and its properties. Fails if the tokens lack a right that any method needs.
    fn properties(
        &mut self,
    ) -> impl Future<Output = Result<(Option<String>, Vec<RemoteProperty>), Fault>> + Send;

    /// One page, counted from 1, with cancelled bookings.
    fn bookings(
        &mut self,
        property: &RemoteProperty,
        filter: BookingFilter,
        page: u32,
    ) -> impl Future<Output = Result<PartPage, Fault>> + Send;

    /// Reads parts by their ids, as far as they exist.
    fn parts(
        &mut self,
        property: &RemoteProperty,
        ids: &[String],
    ) -> impl Future<Output = Result<Vec<Part>, Fault>> + Send;

    fn read(
        &mut self,
        property: &RemoteProperty,
        rooms: &[String],
        nights: Nights,
    ) -> impl Future<Output = Result<BTreeMap<String, RemoteCalendar>, Fault>> + Send;

    /// Makes one request, and returns a result for each room. A failed write may be applied in part.
    fn write(
        &mut self,
        property: &RemoteProperty,
        rooms: &[(String, Vec<Change>)],
    ) -> impl Future<Output = Result<Vec<Result<(), Fault>>, Fault>> + Send;
}

pub(crate) struct PartPage {
    pub parts: Vec<Part>,
    pub has_more: bool,
    /// By the clock of [`Part::modified_at`].
    pub remote_time: Option<Timestamp>,
}

/// A channel manager's record of some rooms of a booking. Parts with the same channel and id are one booking.
#[derive(Clone)]
pub(crate) struct Part {
    pub id: String,
    /// The ids of other parts that may belong to the booking.
    pub siblings: Vec<String>,
    pub room: String,
    /// See [`RemotePrice::offer`](contracts::channels::RemotePrice::offer).
    pub offer: Option<String>,
    pub modified_at: Timestamp,
    /// False for inquiries and blocks, which count as cancelled.
    pub is_sale: bool,
    /// Whether it takes its rooms at the channel manager all the same.
    pub is_block: bool,
    /// With the stays of this part, also if it is cancelled; none if their dates cannot be read. The engine sets the revision, room
    /// types and rate plans.
    pub booking: ChannelBooking,
}

pub(crate) type RemoteCalendar = BTreeMap<Date, RemoteNight>;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct RemoteNight {
    pub available: Option<i32>,
    pub rates: NightRates,
    /// Whether it has a setting that the engine never writes, and that a write of restrictions removes.
    pub is_overridden: bool,
}

/// The new values of some nights. `None`: unchanged.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Change {
    pub nights: Nights,
    pub available: Option<i32>,
    /// Always with `available`, which a channel manager may reset when it lifts a restriction.
    pub restrictions: Option<Restrictions>,
    /// The room's other prices are removed.
    pub prices: Option<BTreeMap<String, i64>>,
    /// Whether they are removed in two ways, in case the usual one is ignored.
    pub removes_twice: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
pub(crate) struct Restrictions {
    pub min_stay: u16,
    pub max_stay: u16,
    pub closed_to_arrival: bool,
    pub closed_to_departure: bool,
}

impl From<&NightRates> for Restrictions {
    fn from(
        &NightRates { min_stay, max_stay, closed_to_arrival, closed_to_departure, .. }: &NightRates,
    ) -> Self {
        Self { min_stay, max_stay, closed_to_arrival, closed_to_departure }
    }
}
