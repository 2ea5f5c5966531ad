//! Bounds the memory of a queue. Rows that do not fit stay in the store, and are read from there when there is room again.

/// How many waiting rows of a queue keep their content in memory. The content of others is read when they are due.
const CONTENTS_MAX: usize = 1024;
/// Larger contents are always read when they are due.
const CONTENT_BYTES_MAX: usize = 16 << 10;

/// A row that waits in a queue, with its content if that is in memory.
pub(super) type Waiting = (u64, Option<Vec<u8>>);

/// Which rows of the store a queue has seen.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Window {
    /// Rows up to this one were read from the store: messages about them are late.
    read_to: u64,
    /// Rows from this one on were not read yet.
    unread_from: Option<u64>,
}

impl Window {
    /// The window of a queue of which nothing was read.
    pub fn unread() -> Self {
        Self { read_to: 0, unread_from: Some(0) }
    }

    /// Whether a row that was just committed goes into the queue.
    pub fn admits_committed(&mut self, row: u64, has_room: bool) -> bool {
        let next = row > self.read_to && self.unread_from.is_none();
        if next && !has_room {
            self.unread_from = Some(row);
        }
        next && has_room
    }

    /// Whether a row that was read from the store, in order, goes into the queue.
    pub fn admits_read(&mut self, row: u64, has_room: bool) -> bool {
        let admitted = has_room && self.unread_from.is_some_and(|from| row >= from);
        if admitted {
            self.unread_from = Some(row + 1);
        }
        admitted
    }

    /// All rows up to `row` were read, and there were no later ones.
    pub fn read_to_end(&mut self, row: u64) {
        if self.unread_from.take().is_some() {
            self.read_to = row;
        }
    }

    /// Whether rows in the store were not read yet.
    pub fn is_reading(self) -> bool {
        self.unread_from.is_some()
    }

    /// The first row that was not read.
    pub fn unread_from(self) -> Option<u64> {
        self.unread_from
    }
}

/// The content of a new row, if a queue with `waiting` rows keeps it in memory.
pub(super) fn kept(content: Option<Vec<u8>>, waiting: usize) -> Option<Vec<u8>> {
    content.filter(|content| waiting < CONTENTS_MAX && content.len() <= CONTENT_BYTES_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_queue_reads_its_later_rows_from_the_store_and_none_twice() {
        let mut window = Window::unread();
        assert!(!window.admits_committed(9, true), "it will be read from the store");
        assert!(window.admits_read(3, true) && window.admits_read(9, true));
        window.read_to_end(9);
        assert!(!window.admits_committed(9, true), "the message was late");
        assert!(window.admits_committed(10, true));
        assert!(!window.admits_committed(11, false) && !window.admits_committed(12, true), "12 is behind 11");
        assert_eq!(window.unread_from(), Some(11));
        assert!(!window.admits_read(10, true), "it has this row");
        assert!(
            window.admits_read(11, true) && !window.admits_read(12, false) && !window.admits_read(13, false)
        );
        assert_eq!(window.unread_from(), Some(12));
    }

    #[test]
    fn many_waiting_rows_do_not_keep_their_content() {
        assert_eq!(kept(Some(vec![1]), 0), Some(vec![1]));
        assert_eq!(kept(Some(vec![1]), CONTENTS_MAX), None);
        assert_eq!(kept(Some(vec![0; CONTENT_BYTES_MAX + 1]), 0), None);
    }
}
