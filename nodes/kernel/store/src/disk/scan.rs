//! Reads a range of rows from all layers. Commits wait meanwhile, so a scan must not spend long on the marks of removed rows: it skips
//! known [gaps](crate::gaps), and the scan of a [`Slice`] ends after a number of marks.

use std::ops::Bound;

use super::Disk;
use crate::batch::Row;
use crate::fault::Fault;
use crate::gaps::Gaps;
use crate::layers::Keyed;
use crate::memory::is_empty;
use crate::overlay::{Found, Overlay};
use crate::state::Slice;
use crate::tree::Current;

/// So many marks in a row are a gap. Fewer are passed quickly.
const GAP_MARKS: usize = 64;
/// The scan of a slice passes so many marks at most, which takes about a millisecond.
pub(super) const SLICE_MARKS: usize = 512;

/// The input of a scan.
pub(super) struct Scan<'a> {
    pub from: Bound<&'a [u8]>,
    pub to: Bound<&'a [u8]>,
    pub limit: usize,
    pub reverse: bool,
    /// It also ends after so many marks.
    pub marks_max: Option<usize>,
}

impl Disk {
    pub(super) fn read_range(&self, scan: &Scan<'_>) -> Result<Slice, Fault> {
        if scan.limit == 0 || is_empty(scan.from, scan.to) {
            return Ok(Slice::default());
        }
        // The lock is held until the end, so that the result is consistent and a flush does not remove rows from the
        // overlay in between.
        let overlay = self.read_overlay();
        self.with_current(|current| scan.read(&overlay, current))
    }
}

impl Scan<'_> {
    fn read(&self, overlay: &Overlay, current: &Current) -> Result<Slice, Fault> {
        current.backend.health()?;
        let (to, reverse, gaps) = (self.to, self.reverse, overlay.gaps());
        let gap_end = |key: &[u8]| if reverse { None } else { gaps.end(key) };
        let (mut rows, mut marks, mut marks_in_a_row) = (Vec::new(), 0, 0);
        let mut after_gap = gap_end(&first_key(self.from));
        loop {
            let start = after_gap.take();
            let from = start.as_deref().map_or(self.from, Bound::Included);
            if is_empty(from, to) {
                break;
            }
            let mut layers = overlay.over(current.range(from, to, reverse), (from, to), reverse);
            while after_gap.is_none()
                && let Some(found) = current.reading(&current.backend, || layers.next().transpose())?
            {
                let row = match found {
                    Found::Changed((key, Some(value))) => (key.clone(), value.clone()),
                    Found::Stored(row) if !row.is_mark() => current.read(row)?,
                    mark @ (Found::Changed(_) | Found::Stored(_)) => {
                        (marks, marks_in_a_row) = (marks + 1, marks_in_a_row + 1);
                        if Some(marks) == self.marks_max {
                            return Ok(Slice { rows, end: mark.key().map(<[u8]>::to_vec) });
                        }
                        after_gap = mark.key().filter(|_| marks_in_a_row % GAP_MARKS == 0).and_then(gap_end);
                        continue;
                    }
                };
                self.record_gap(gaps, std::mem::take(&mut marks_in_a_row), rows.last(), &row.0);
                rows.push(row);
                if rows.len() == self.limit {
                    return Ok(Slice::of(rows, self.limit));
                }
            }
            if after_gap.is_none() {
                break;
            }
        }
        if let Bound::Included(end) | Bound::Excluded(end) = to {
            self.record_gap(gaps, marks_in_a_row, rows.last(), end);
        }
        Ok(Slice { rows, end: None })
    }

    /// The scan has found only `marks` between the `last` row, or its beginning, and `end`. Readers of slices record nothing: they pass
    /// through the whole state once, and would displace the gaps of queues.
    fn record_gap(&self, gaps: &Gaps, marks: usize, last: Option<&Row>, end: &[u8]) {
        if marks >= GAP_MARKS && !self.reverse && self.marks_max.is_none() {
            gaps.record(first_key(last.map_or(self.from, |(key, _)| Bound::Excluded(key)))..end.to_vec());
        }
    }
}

/// The first key that a scan from this bound on can find.
fn first_key(from: Bound<&[u8]>) -> Vec<u8> {
    match from {
        Bound::Included(key) => key.to_vec(),
        Bound::Excluded(key) => [key, &[0]].concat(),
        Bound::Unbounded => Vec::new(),
    }
}
