//! The adapter for Beds24's API V2. It was written from its documents, and has not been tried against the live service.

mod bookings;
mod calendar;
mod client;
mod invoice;
mod money;
mod properties;
#[cfg(test)]
mod tests;
mod texts;
mod values;

use std::collections::BTreeMap;

use contracts::channels::{BookingFilter, Credits, FailureKind, RemoteProperty};
use contracts::reservations::Nights;
use protocol::Timestamp;

use crate::sync::adapter::{Adapter, Change, Fault, Part, PartPage, RemoteCalendar};
use crate::sync::vault::Vault;
pub(crate) use client::Beds24;
use values::flags;

const CALENDAR: &str = "/inventory/rooms/calendar";
/// The most bookings that one address names.
const IDS_MAX: usize = 100;
/// The most rooms whose calendars are read in one response.
const ROOMS_MAX: usize = 20;

impl Adapter for Beds24<'_> {
    /// With 16 prices each, they stay below the limit of 1 MB.
    const CHANGES_MAX: usize = 1500;

    fn open(&mut self, credential: Option<&str>, now: Timestamp) {
        self.tokens = credential.and_then(|text| serde_json::from_str(text).ok()).unwrap_or_default();
        self.now = now;
    }

    fn store_in(&mut self, vault: Vault) {
        self.vault = Some(vault);
    }

    fn new_credential(&self) -> Option<String> {
        serde_json::to_string(&self.tokens).ok().filter(|_| self.has_unstored_tokens)
    }

    fn credits(&self) -> Option<Credits> {
        self.credits
    }

    async fn redeem(&mut self, code: &str) -> Result<(), Fault> {
        let headers = vec![("code", code.to_owned()), ("deviceName", "Auberge".to_owned())];
        self.obtain_tokens("/authentication/setup", headers, FailureKind::CodeRefused).await
    }

    async fn revoke(&mut self) -> Result<(), Fault> {
        self.delete_tokens().await
    }

    async fn properties(&mut self) -> Result<(Option<String>, Vec<RemoteProperty>), Fault> {
        // This comes first because it replaces an invalid token, whose details would list no scopes.
        let listed = self.list("/properties", flags(&["includeAllRooms", "includePriceRules"])).await;
        let mut owner = None;
        if !matches!(listed, Err((FailureKind::Unreachable | FailureKind::OutOfCredits, _))) {
            let details = self.call("GET", "/authentication/details", Vec::new(), Vec::new()).await?;
            properties::check_scopes(&details)?;
            owner = values::id(&details["token"]["ownerId"]);
        }
        let properties: Vec<_> = listed?.iter().filter_map(properties::read).collect();
        // The tokens of one account list the same properties, unless they are limited to one.
        let first = properties.iter().map(|one| format!("property {}", one.id)).min();
        Ok((owner.or(first), properties))
    }

    async fn bookings(
        &mut self,
        property: &RemoteProperty,
        filter: BookingFilter,
        page: u32,
    ) -> Result<PartPage, Fault> {
        let (rows, has_more) = self.page("/bookings", bookings::query(property, Some(filter)), page).await?;
        Ok(PartPage { parts: bookings::read(property, &rows)?, has_more, remote_time: self.remote_time })
    }

    async fn parts(&mut self, property: &RemoteProperty, ids: &[String]) -> Result<Vec<Part>, Fault> {
        let mut rows = Vec::new();
        let ids: Vec<_> = ids.iter().filter(|id| !id.starts_with(bookings::NO_ID)).cloned().collect();
        for ids in ids.chunks(IDS_MAX) {
            let mut query = bookings::query(property, None);
            query.extend(ids.iter().map(|id| ("id", id.clone())));
            rows.extend(self.list("/bookings", query).await?);
        }
        bookings::read(property, &rows)
    }

    async fn read(
        &mut self,
        property: &RemoteProperty,
        rooms: &[String],
        nights: Nights,
    ) -> Result<BTreeMap<String, RemoteCalendar>, Fault> {
        let mut calendars = BTreeMap::new();
        for rooms in rooms.chunks(ROOMS_MAX) {
            let rows = self.list(CALENDAR, calendar::query(rooms, nights)).await?;
            calendars.extend(calendar::read(property, &rows, nights));
        }
        Ok(calendars)
    }

    async fn write(
        &mut self,
        property: &RemoteProperty,
        rooms: &[(String, Vec<Change>)],
    ) -> Result<Vec<Result<(), Fault>>, Fault> {
        let body = calendar::body(property, rooms).to_string().into_bytes();
        let reply = self.call("POST", CALENDAR, Vec::new(), body).await?;
        Ok(rooms.iter().enumerate().map(|(at, (room, _))| calendar::result(room, &reply[at])).collect())
    }
}
