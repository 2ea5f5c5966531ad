//! Lists with pages.

use std::collections::VecDeque;

use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::{Error, Request};

/// The items of all pages of a list. Pages are read when they are needed:
///
/// ```no_run
/// # async fn example(client: auberge_client::Client) -> Result<(), auberge_client::Error> {
/// let mut reservations = client.reservations().list_all(&Default::default());
/// while let Some(reservation) = reservations.next().await? {
///     println!("{}", reservation.id);
/// }
/// # Ok(())
/// # }
/// ```
pub struct Pages<T> {
    first: Request<Page<T>>,
    cursor: Option<String>,
    items: VecDeque<T>,
    ended: bool,
    partial: bool,
}

#[derive(Deserialize)]
pub(crate) struct Page<T> {
    items: VecDeque<T>,
    next_cursor: Option<String>,
    #[serde(default)]
    unreachable: Vec<String>,
}

impl<T: DeserializeOwned + Send + 'static> Pages<T> {
    pub(crate) fn new(first: Request<Page<T>>) -> Self {
        Self { first, cursor: None, items: VecDeque::new(), ended: false, partial: false }
    }

    /// Leaves out the items of shards that do not answer, instead of failing with [`Error::Unreachable`].
    #[must_use]
    pub fn allow_partial(self) -> Self {
        Self { partial: true, ..self }
    }

    /// Returns the next item, or `None` after the last one.
    ///
    /// # Errors
    /// A page could not be read, or is incomplete. Call it again to read this page again.
    pub async fn next(&mut self) -> Result<Option<T>, Error> {
        while self.items.is_empty() && !self.ended {
            let page = self.first.page(self.cursor.as_deref())?.await?;
            if !self.partial && !page.unreachable.is_empty() {
                return Err(Error::Unreachable(page.unreachable));
            }
            self.items = page.items;
            self.ended = page.next_cursor.is_none();
            self.cursor = page.next_cursor;
        }
        Ok(self.items.pop_front())
    }
}
