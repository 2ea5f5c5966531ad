//! Restores an archive with a different number of shards. It is read twice: see [`group::engine::Division`].

use std::collections::BTreeMap;
use std::io::Read;
use std::path::Path;

use anyhow::{Context, bail};
use group::Distribution;
use group::engine::{Contents, Division};
use store::{Batch, Disk, Fault, Row, State};

use super::{open_store, read_to_end};
use crate::archive::Head;
use crate::settings::SHARDS_MAX;

/// The number of shards by service.
pub type Shards = BTreeMap<String, u16>;

/// Rows in a batch.
const BATCH_ROWS: usize = 256;
/// Rows that all stores of a service have in memory before they are written to disk, in bytes.
const UNFLUSHED_BYTES: usize = 64 << 20;
/// The same for one of many stores: smaller writes would take longer than the rows need.
const STORE_UNFLUSHED_BYTES_MIN: usize = 256 << 10;

/// The number of shards after `changes`.
///
/// # Errors
/// When a service is unknown or always has one shard, or the number is out of range.
pub fn change(before: &Shards, changes: &Shards) -> anyhow::Result<Shards> {
    let divisible = || {
        let names = services::NAMES.into_iter().filter(|name| distribution(name).is_some());
        names.collect::<Vec<_>>().join(", ")
    };
    for (service, shards) in changes {
        if !services::NAMES.contains(&service.as_str()) {
            bail!("{service} is not a service; those that can have several shards are {}", divisible());
        }
        if distribution(service).is_none() {
            bail!("{service} always has one shard; services that can have several are {}", divisible());
        }
        if !before.contains_key(service) {
            bail!(
                "the archive has no {service}: leave it out of --shards, and name the number in the settings"
            );
        }
        if !(1..=SHARDS_MAX).contains(shards) {
            bail!("{service} cannot have {shards} shards: name a number from 1 to {SHARDS_MAX}");
        }
    }
    Ok(before.clone().into_iter().chain(changes.clone()).collect())
}

/// Reads the data that the rows of all groups depend on.
///
/// # Errors
/// When the archive cannot be read to its end.
pub(super) fn contents(mut opened: impl Read, head: &Head) -> anyhow::Result<Contents> {
    let mut contents = Contents::new(head.metadata.shards.clone(), head.metadata.epoch);
    for group in &head.groups {
        for row in store::RowReader::new(&mut opened) {
            row.and_then(|row| contents.read(group, &row))
                .map_err(|fault| anyhow::anyhow!("{group}: {fault}"))?;
        }
    }
    read_to_end(&mut opened)?;
    Ok(contents)
}

/// Restores the groups of one service, which follow in `opened`, to `shards` shards.
///
/// # Errors
/// When the archive cannot be read, or a store cannot be written.
pub(super) fn divide(
    opened: &mut impl Read,
    groups: &[String],
    contents: &Contents,
    service: &str,
    shards: u16,
    data: &Path,
) -> anyhow::Result<()> {
    let distribution = distribution(service).with_context(|| format!("{service} always has one shard"))?;
    let mut division = Division::new(contents, distribution, service, shards);
    let unflushed_bytes_max = (UNFLUSHED_BYTES / usize::from(shards)).max(STORE_UNFLUSHED_BYTES_MIN);
    let stores = (0..shards).map(|shard| {
        let group = format!("{service}/{shard}");
        open_store(data, &group).map(|disk| NewStore { disk, batch: Batch::default(), unflushed_bytes_max })
    });
    let mut stores = stores.collect::<anyhow::Result<Vec<_>>>()?;
    for group in groups {
        let shard = group.rsplit_once('/').and_then(|(_, shard)| shard.parse().ok());
        let shard = shard.with_context(|| format!("{group} is not the name of a group"))?;
        division.begin();
        for row in store::RowReader::new(&mut *opened) {
            let put = &mut |shard: u16, row| stores[usize::from(shard)].put(row);
            row.and_then(|row| division.divide(shard, row, put))
                .map_err(|fault| anyhow::anyhow!("{group}: {fault}"))?;
        }
    }
    for (shard, store) in (0..shards).zip(stores) {
        division
            .complete(shard)
            .and_then(|rows| store.complete(rows))
            .with_context(|| format!("{service}/{shard}"))?;
    }
    Ok(())
}

/// The store of a new shard.
struct NewStore {
    disk: Disk,
    batch: Batch,
    unflushed_bytes_max: usize,
}

impl NewStore {
    fn put(&mut self, (key, value): Row) -> Result<(), Fault> {
        self.batch.put(key, value);
        if self.batch.rows.len() < BATCH_ROWS {
            return Ok(());
        }
        self.disk.commit(std::mem::take(&mut self.batch))?;
        if self.disk.unflushed_bytes() < self.unflushed_bytes_max {
            return Ok(());
        }
        self.disk.flush()
    }

    fn complete(mut self, rows: Vec<Row>) -> Result<(), Fault> {
        for row in rows {
            self.put(row)?;
        }
        self.disk.commit(self.batch)?;
        self.disk.flush()
    }
}

/// How the rows of a service are distributed. `None` if it always has one shard.
fn distribution(service: &str) -> Option<Distribution> {
    services::stored(service)?.distribution
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_services_whose_rows_have_slots_get_more_shards() {
        let before: Shards = services::NAMES.into_iter().map(|name| (name.to_owned(), 1)).collect();
        let asked = |service: &str, shards| change(&before, &BTreeMap::from([(service.to_owned(), shards)]));
        let changed = asked("reservations", SHARDS_MAX).unwrap();
        assert_eq!((changed["reservations"], changed["payments"]), (SHARDS_MAX, 1));
        for (service, shards, why) in [
            ("reservation", 2, "reservation is not a service"),
            (
                "pdf",
                2,
                "pdf always has one shard; services that can have several are payments, reservations, ui",
            ),
            ("payments", 0, "name a number from 1 to 1024"),
            ("payments", SHARDS_MAX + 1, "name a number from 1 to 1024"),
        ] {
            let refused = asked(service, shards).unwrap_err().to_string();
            assert!(refused.contains(why), "{refused}");
        }
    }
}
