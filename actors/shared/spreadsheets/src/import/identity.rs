//! The number of a row, and the rows of each booking.

use std::collections::BTreeMap;
use std::sync::Arc;

use contracts::channels::booking_key;
use protocol::codec;

use super::Layout;
use crate::values::date_in;
use crate::{DateOrder, Row, vocabulary};

impl Layout {
    /// The source of a row and its number there. The portal's own number is preferred: later revisions come with it.
    pub(super) fn identity(&self, row: &Row) -> (Option<String>, String) {
        let [source, own, at_portal] =
            ["source", "reference", "portal_reference"].map(|column| self.text(row, column));
        let portal = self.portal.or_else(|| vocabulary::portal(&source));
        let id = if own.is_empty() || (portal.is_some() && !matches!(&*at_portal, "" | "0")) {
            at_portal
        } else {
            own
        };
        let id = if id.is_empty() && !self.is_own { self.derived_id(row) } else { id };
        let source = portal.filter(|_| !self.is_own).map_or(source, str::to_owned);
        // Our export has `import` for a reservation that came without a source.
        (Some(source).filter(|source| !matches!(&**source, "" | "import" | super::SKIP)), id)
    }

    /// A number for a row without one, which is the same in a later version of the file. It outlasts an erasure, so its checksum of the
    /// name is too short to identify anybody.
    fn derived_id(&self, row: &Row) -> String {
        let hash = |text: &str| codec::hash128(&[text.as_bytes()]);
        let name = ["first_name", "name", "last_name"].map(|column| self.written(row, column)).concat();
        let dates = ["check_in", "check_out", "last_night", "nights"].map(|column| {
            let text = self.written(row, column);
            let date = DateOrder::ALL.into_iter().find_map(|order| date_in(&text, order));
            date.map_or(text, |date| date.to_string())
        });
        let stay = if name.is_empty() { row.1.join("|") } else { dates.join("|") };
        format!("auto-{:08x}{:04x}", hash(&stay) as u32, hash(&vocabulary::plain(&name)) as u16)
    }

    pub(super) fn find_bookings(&mut self) {
        let mut by_key = BTreeMap::new();
        let mut by_id = BTreeMap::new();
        let (sheet, deadline) = (Arc::clone(&self.sheet), self.deadline.clone());
        for (at, row) in sheet.rows.iter().enumerate().take_while(|_| !deadline.has_passed()) {
            let (source, id) = self.identity(row);
            let next = self.bookings.len();
            let index = match source {
                _ if id.is_empty() => next,
                Some(source) => *by_key.entry(booking_key(&source, &id)).or_insert(next),
                // Only the first row of a booking needs its source.
                None => by_id.get(&id).copied().unwrap_or(next),
            };
            by_id.insert(id, index);
            match self.bookings.get_mut(index) {
                Some(rows) => rows.push(at),
                None => self.bookings.push(vec![at]),
            }
        }
    }
}
