//! The cities of the world with 15,000 inhabitants or more, and their lookup by name, id and position.
//!
//! The data is laid out at build time (`build.rs`) and read in place. Opening it is free, and only the memory pages that are
//! used are loaded. `ranking.rs` describes the order of the results.
//!
//! Deliberately absent: hotels. Callers supply each city's hotel count, since cities with hotels come first.

mod areas;
mod cities;
mod countries;
mod local_names;
mod location;
mod lookup;
mod names;
mod normalize;
mod qualifier;
mod ranking;
mod records;
mod spelling;
#[cfg(test)]
mod tests;
mod typos;

pub use cities::Cities;
pub use countries::{Country, countries, country};
pub use local_names::local_name;
pub use location::LocationError;
pub use lookup::{Found, Lookup};
pub use ranking::MatchKind;
pub use records::{CityRecord, Rank, metres_between};
