//! The limits of one turn's writes. They are checked before the turn is committed: a store that refused a committed entry would
//! stop every replica of the group.

use serde::{Deserialize, Serialize};
use store::KEY_BYTES_MAX;

/// The longest value, message or effect, in bytes. Each is read, sent and archived in one piece.
const VALUE_BYTES_MAX: usize = 16 << 20;
/// All writes of a turn, in bytes. They stay in memory until the next flush.
const TURN_BYTES_MAX: usize = 64 << 20;

/// The limit that a turn would exceed. Stored and sent: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum StoreLimit {
    #[error("a name, address or id is too long to be stored")]
    Key,
    #[error("a record would be too large to be stored")]
    Value,
    #[error("too much would change at once")]
    Turn,
    /// A defect of the sender, which has routed the command to one shard with data of another.
    #[error("a record belongs to another shard")]
    Shard,
    #[error("a sum would be too large to be stored")]
    Number,
}

impl StoreLimit {
    /// Checks the lengths of the keys and values of a turn.
    pub(crate) fn check(rows: impl IntoIterator<Item = (usize, usize)>) -> Result<(), Self> {
        let mut total = 0;
        for (key, value) in rows {
            total += key + value;
            if key > KEY_BYTES_MAX {
                return Err(Self::Key);
            } else if value > VALUE_BYTES_MAX {
                return Err(Self::Value);
            }
        }
        if total > TURN_BYTES_MAX { Err(Self::Turn) } else { Ok(()) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_limit_is_inclusive() {
        let table = [
            (vec![(KEY_BYTES_MAX, VALUE_BYTES_MAX)], Ok(())),
            (vec![(KEY_BYTES_MAX + 1, 0)], Err(StoreLimit::Key)),
            (vec![(1, VALUE_BYTES_MAX + 1)], Err(StoreLimit::Value)),
            (vec![(0, VALUE_BYTES_MAX); 4], Ok(())),
            (vec![(1, VALUE_BYTES_MAX); 4], Err(StoreLimit::Turn)),
        ];
        for (rows, expected) in table {
            assert_eq!(StoreLimit::check(rows.clone()), expected, "{rows:?}");
        }
    }
}
