//! The cities of the world with 15,000 inhabitants or more, and their lookup by name, id and position; and the
//! countries, regions and islands that contain them.
//!
//! The data is laid out at build time (`build.rs`) and read in place. Opening it is free, and only the memory pages that are
//! used are loaded. `ranking.rs` describes the order of the results.
//!
//! Deliberately absent: hotels. Callers supply each city's hotel count, since cities with hotels come first. Smaller
//! towns are known to search alone, from the hotels that name them.

mod areas;
mod cities;
mod countries;
mod doubts;
mod local_names;
mod location;
mod lookup;
mod names;
mod normalize;
mod qualifier;
mod ranking;
mod records;
mod regions;
mod spelling;
mod spellings;
#[cfg(test)]
mod tests;
mod typos;

pub use cities::Cities;
pub use countries::{Country, countries, country};
pub use doubts::{Doubt, Whereabouts};
pub use local_names::local_name;
pub use location::town_name;
pub use lookup::{Found, Lookup};
pub use normalize::normalize;
pub use ranking::MatchKind;
pub use records::{CityRecord, Rank, metres_between};
pub use regions::Region;
pub use spellings::{Misspelling, spellings};
