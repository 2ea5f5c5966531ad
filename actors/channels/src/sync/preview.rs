//! Before a connection is first switched on: reads the channel manager's bookings, and asks `reservations` which of them the hotel
//! has already. No booking is stored.

use std::collections::BTreeSet;
use std::time::Duration;

use contracts::channels::{PREVIEWED_PAIRS_MAX, RemoteProperty};
use contracts::reservations::{BookingPreview, PreviewChannelBookings};
use domain::HotelId;
use group::EffectContext;
use protocol::Timestamp;

use super::adapter::{Adapter, Fault, internal};
use super::bookings;
use crate::link::{Link, Steps};

/// Each page costs credits.
const PAGES_MAX: u32 = 10;
const CALL_TIMEOUT: Duration = Duration::from_secs(10);

/// `None` if the connection has no mapping, or has been on.
pub(super) async fn read(
    context: &EffectContext,
    adapter: &mut impl Adapter,
    hotel: HotelId,
    link: &Link,
    properties: &[RemoteProperty],
    now: Timestamp,
) -> Result<Option<BookingPreview>, Fault> {
    let Some(mapping) = link.mapping.as_ref().filter(|_| link.is_new()) else { return Ok(None) };
    let Some(property) = properties.iter().find(|one| one.id == mapping.property) else { return Ok(None) };
    let mut all = BookingPreview::default();
    let mut scan = bookings::scan(link, Steps::default(), now);
    // The rooms of one booking can be on two pages.
    let mut counted = BTreeSet::new();
    loop {
        let page = bookings::poll(context, adapter, hotel, property, &mapping.rooms, scan).await?;
        let unseen = page.changed.into_iter().filter(|(key, ..)| counted.insert(*key));
        let request =
            PreviewChannelBookings { hotel, bookings: unseen.filter_map(|(.., one)| one).collect() };
        let call = context.call(CALL_TIMEOUT).await.map_err(internal)?;
        let counts = context.client.call(&call, request).await.map_err(internal)?;
        all.new += counts.new;
        all.known += counts.known;
        all.doubtful += counts.doubtful;
        all.pairs.extend(counts.pairs);
        all.pairs.truncate(PREVIEWED_PAIRS_MAX);
        scan = page.scan;
        let lacks_credits = adapter.credits().is_some_and(|left| left.remaining < left.limit / 2);
        if !page.has_more || scan.pages_read >= PAGES_MAX || lacks_credits {
            return Ok(Some(BookingPreview { is_partial: page.has_more, ..all }));
        }
    }
}
