//! A recording has a row in every tree, so that later builds read the stored form of each. Indexes are built from those rows.

use std::collections::BTreeSet;
use std::ops::Bound::Unbounded;
use std::path::Path;

use store::{Disk, State};

use crate::conformance::shards::{constructed, declared};

/// The trees that may be empty.
const EMPTY: [(&str, &str); 6] = [
    // These three need an outage of more than an hour. Their rows have only ids, times and a count.
    ("reservations", "held charges"),
    ("payments", "gap"),
    ("payments", "resumed receipts"),
    // Its rows need visitors from other machines. A row is only a time.
    ("reservations", "surges"),
    // Its rows exist only from a restore until the bank has been read. The recorded server is past that, or it would charge no saved card.
    ("reservations", "postponed collections"),
    // Its rows exist only from a restore until the portals have been read. A portal that stays unread would make the server unhealthy.
    ("channels", "catch-ups"),
];

pub fn assert_all_have_rows(data: &Path) {
    let mut empty = Vec::new();
    // The directory is no service: only a cluster has one, and no backup has its rows.
    for (folder, declared) in declared().into_iter().filter(|(folder, _)| folder.starts_with("actors/")) {
        let service = folder.trim_start_matches("actors/");
        let constructed = constructed(folder);
        for prefix in declared.difference(&prefixes(data, service)) {
            let found = constructed.iter().find(|found| found.prefix == *prefix).expect("its declaration");
            if found.is_tree && !EMPTY.contains(&(service, &found.name)) {
                empty.push(format!("{service}: {}", found.name));
            }
        }
    }
    assert!(empty.is_empty(), "the recording has no row in these trees; add steps to past.rs: {empty:#?}");
}

/// The first bytes of the keys in all shards of a service.
fn prefixes(data: &Path, service: &str) -> BTreeSet<u8> {
    let is_finished = services::stored(service).expect("a service").is_finished;
    let stores =
        (0..).map(|shard| data.join(format!("groups/{service}-{shard}"))).take_while(|store| store.is_dir());
    let rows = stores.flat_map(|store| {
        Disk::open_with(&store, 1 << 20, is_finished)
            .unwrap()
            .scan(Unbounded, Unbounded, usize::MAX, false)
            .unwrap()
    });
    rows.map(|(key, _)| key[0]).collect()
}
