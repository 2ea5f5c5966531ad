//! The bank's store: rows of JSON, changed in atomic batches that are on disk before they become visible.
//!
//! Keys: `intent/pi_…`, `refund/re_…`, `refunds-of/pi_…/SEQ`, `charge/ch_…`, `charges-of/pi_…/SEQ`, `method/pm_…`, `dispute/du_…`,
//! `session/cs_…`, `payout/po_…`, `movement/txn_…`, `unpaid/CURRENCY/SEQ` (balance transactions that are in no payout),
//! `intent-list/SEQ` and `refund-list/SEQ` (ids in the order of their creation), `key/…` (idempotency), `event/SEQ` (not delivered yet), `later/MILLIS/re_…` (refunds that will change), `meta/…`.
//! The rows of a further account are below `account/NAME/`, except for the [`SHARED`] ones.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{SystemTime, UNIX_EPOCH};

use serde::{Serialize, de::DeserializeOwned};
use store::{Batch, Fault, State};
use tokio::sync::Notify;

/// The rows that all accounts share.
const SHARED: [&str; 3] = ["meta/", "event/", "later/"];
/// The objects that also change without a request that has a key. `meta/owner/ID` names the account of each.
const OWNED: [&str; 4] = ["intent/", "refund/", "dispute/", "session/"];

/// The store. Transactions run one at a time, but wait for the disk together.
pub(crate) struct Database {
    state: Arc<dyn State>,
    transaction: Mutex<()>,
    /// How often the state was opened again after a failure.
    reopened: AtomicU64,
    /// Notified after each transaction that has written, because it may have stored events.
    pub written: Notify,
}

/// The reads and writes of one request.
pub(crate) struct Transaction<'a> {
    database: &'a Database,
    writes: BTreeMap<String, Option<Vec<u8>>>,
    /// `None`: the account of the bank's own keys.
    account: Option<String>,
}

impl Database {
    pub fn new(state: Arc<dyn State>) -> Self {
        Self { state, transaction: Mutex::default(), reopened: AtomicU64::new(0), written: Notify::new() }
    }

    /// Runs a transaction, and returns once everything that it has written or read is on disk. After an error nothing is written.
    pub fn transact<T>(
        &self,
        run: impl FnOnce(&mut Transaction<'_>) -> Result<T, Fault>,
    ) -> Result<T, Fault> {
        let (result, reopened) = {
            let _one_at_a_time = self.transaction.lock().unwrap_or_else(PoisonError::into_inner);
            // After a full disk. Transactions that were not flushed are lost, and have failed.
            if self.state.health().is_err() {
                self.reopened.fetch_add(1, Ordering::SeqCst);
                self.state.reopen()?;
            }
            let reopened = self.reopened.load(Ordering::SeqCst);
            let mut tx = Transaction { database: self, writes: BTreeMap::new(), account: None };
            let result = run(&mut tx)?;
            if !tx.writes.is_empty() {
                // The next transaction waits for this one.
                self.written.notify_one();
            }
            tx.commit()?;
            (result, reopened)
        };
        // One flush writes the changes of all transactions that have ended before it. The others find nothing left to write.
        self.state.flush()?;
        if self.reopened.load(Ordering::SeqCst) != reopened {
            return Err(Fault::Io("the store was opened again during the request".to_owned()));
        }
        Ok(result)
    }
}

impl Transaction<'_> {
    /// From now on, reads and writes see only the rows of this account.
    pub fn act_for(&mut self, account: Option<String>) {
        self.account = account;
    }

    /// The same for the account that has the object with this id.
    pub fn act_for_owner_of(&mut self, id: &str) -> Result<(), Fault> {
        self.account = self.get(&format!("meta/owner/{id}"))?;
        Ok(())
    }

    pub fn account(&self) -> Option<&str> {
        self.account.as_deref()
    }

    /// The part that a key or a prefix has before it in the store.
    fn folder(&self, key: &str) -> String {
        let own = self.account().filter(|_| !SHARED.iter().any(|shared| key.starts_with(shared)));
        own.map(|name| format!("account/{name}/")).unwrap_or_default()
    }

    pub fn get<T: DeserializeOwned>(&self, key: &str) -> Result<Option<T>, Fault> {
        let key = &(self.folder(key) + key);
        let bytes = match self.writes.get(key) {
            Some(written) => written.clone(),
            None => self.database.state.get(key.as_bytes())?,
        };
        bytes.map(|bytes| read(key, &bytes)).transpose()
    }

    pub fn put(&mut self, key: &str, value: &impl Serialize) {
        let bytes = serde_json::to_vec(value).expect("rows are plain data");
        self.writes.insert(self.folder(key) + key, Some(bytes));
        let id = OWNED.iter().find_map(|kind| key.strip_prefix(kind));
        if let Some((id, name)) = id.zip(self.account()) {
            let owner = serde_json::to_vec(name).expect("rows are plain data");
            self.writes.insert(format!("meta/owner/{id}"), Some(owner));
        }
    }

    pub fn remove(&mut self, key: &str) {
        self.writes.insert(self.folder(key) + key, None);
    }

    /// Rows whose key begins with `prefix`, in key order, including this request's writes.
    pub fn list<T: DeserializeOwned>(&self, prefix: &str, limit: usize) -> Result<Vec<(String, T)>, Fault> {
        let folder = self.folder(prefix);
        let prefix = &format!("{folder}{prefix}");
        let end = format!("{prefix}\u{10ffff}");
        let range = (Bound::Included(prefix.as_bytes()), Bound::Excluded(end.as_bytes()));
        let stored = self.database.state.scan(range.0, range.1, limit + self.writes.len(), false)?;
        let mut rows: BTreeMap<String, Vec<u8>> = stored
            .into_iter()
            .map(|(key, value)| (String::from_utf8_lossy(&key).into_owned(), value))
            .collect();
        for (key, value) in self.writes.iter().filter(|(key, _)| key.starts_with(prefix.as_str())) {
            match value {
                Some(value) => rows.insert(key.clone(), value.clone()),
                None => rows.remove(key),
            };
        }
        rows.into_iter()
            .take(limit)
            .map(|(key, value)| read(&key, &value).map(|value| (key[folder.len()..].to_owned(), value)))
            .collect()
    }

    /// At most `limit` stored rows whose key begins with `prefix`, without this request's writes: those after the key `last`, or
    /// from the greatest key down those before it.
    pub fn neighbours<T: DeserializeOwned>(
        &self,
        prefix: &str,
        last: Option<&str>,
        ascending: bool,
        limit: usize,
    ) -> Result<Vec<(String, T)>, Fault> {
        let folder = self.folder(prefix);
        let prefix = format!("{folder}{prefix}");
        let last = last.map(|last| format!("{folder}{last}"));
        let end = format!("{prefix}\u{10ffff}");
        let first = Bound::Included(prefix.as_bytes());
        let end = Bound::Excluded(end.as_bytes());
        let last = last.as_ref().map(|last| Bound::Excluded(last.as_bytes()));
        let (from, to) = if ascending { (last.unwrap_or(first), end) } else { (first, last.unwrap_or(end)) };
        let rows = self.database.state.scan(from, to, limit, !ascending)?;
        rows.into_iter()
            .map(|(key, value)| {
                let key = String::from_utf8_lossy(&key[folder.len()..]).into_owned();
                read(&key, &value).map(|value| (key, value))
            })
            .collect()
    }

    /// The next number, for keys in the order of creation.
    pub fn next(&mut self) -> Result<u64, Fault> {
        let next = self.get::<u64>("meta/sequence")?.unwrap_or_default() + 1;
        self.put("meta/sequence", &next);
        Ok(next)
    }

    fn commit(self) -> Result<(), Fault> {
        if self.writes.is_empty() {
            return Ok(());
        }
        let rows = self.writes.into_iter().map(|(key, value)| (key.into_bytes(), value)).collect();
        self.database.state.commit(Batch { rows })
    }
}

fn read<T: DeserializeOwned>(key: &str, bytes: &[u8]) -> Result<T, Fault> {
    serde_json::from_slice(bytes).map_err(|error| Fault::Corrupt(format!("the row {key}: {error}")))
}

/// `pi_` and 24 unpredictable letters and digits.
pub(crate) fn random_id(prefix: &str) -> String {
    const LETTERS: &[u8; 62] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    let bytes: [u8; 24] = rand::random();
    let letters = bytes.iter().map(|byte| char::from(LETTERS[usize::from(*byte) % LETTERS.len()]));
    prefix.chars().chain(letters).collect()
}

pub(crate) fn now_millis() -> u64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}

pub(crate) fn now_secs() -> u64 {
    now_millis() / 1000
}

#[cfg(test)]
mod tests {
    use std::sync::Barrier;

    use store::{Memory, Row};

    use super::*;

    /// Memory whose flushes end once two transactions wait for them.
    struct SlowDisk(Memory, Barrier);

    impl State for SlowDisk {
        fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
            self.0.get(key)
        }

        fn scan(
            &self,
            from: Bound<&[u8]>,
            to: Bound<&[u8]>,
            limit: usize,
            reverse: bool,
        ) -> Result<Vec<Row>, Fault> {
            self.0.scan(from, to, limit, reverse)
        }

        fn commit(&self, batch: Batch) -> Result<(), Fault> {
            self.0.commit(batch)
        }

        fn flush(&self) -> Result<(), Fault> {
            self.1.wait();
            Ok(())
        }

        fn size(&self) -> u64 {
            self.0.size()
        }
    }

    #[test]
    fn a_transaction_does_not_wait_until_another_one_is_on_disk() {
        let database = Database::new(Arc::new(SlowDisk(Memory::default(), Barrier::new(2))));
        let number = || database.transact(|tx| tx.next()).expect("memory does not fail");
        let numbers = std::thread::scope(|scope| {
            let other = scope.spawn(number);
            [number(), other.join().expect("no panic")]
        });
        assert_eq!(numbers.iter().sum::<u64>(), 3);
    }
}
