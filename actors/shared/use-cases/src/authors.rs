//! The names of the authors of postings. A posting stores only an id.

use std::collections::{BTreeMap, BTreeSet};

use contracts::users::{GetStaffNames, NAMES_MAX, Refusal};
use domain::{HotelId, UserId};
use group::{Call, Client, Failure};

/// The names that a hotel keeps for some of its staff.
#[derive(Debug, Default)]
pub struct Authors(BTreeMap<UserId, String>);

impl Authors {
    /// `subjects` can also have guests and clients, who get no name.
    ///
    /// # Errors
    /// If `users` is unavailable, or the caller does not work for the hotel.
    pub async fn read(
        client: &Client,
        call: &Call,
        hotel: HotelId,
        subjects: Vec<&str>,
    ) -> Result<Self, Failure<Refusal>> {
        let users: BTreeSet<UserId> = subjects.iter().filter_map(|subject| subject.parse().ok()).collect();
        let users = Vec::from_iter(users);
        let mut names = BTreeMap::new();
        for users in users.chunks(NAMES_MAX) {
            names.extend(client.call(call, GetStaffNames { hotel, users: users.to_vec() }).await?);
        }
        Ok(Self(names))
    }

    pub fn name(&self, subject: &str) -> Option<String> {
        self.0.get(&subject.parse::<UserId>().ok()?).cloned()
    }
}
