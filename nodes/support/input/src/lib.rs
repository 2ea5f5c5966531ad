//! Checked input. The type of a value has its limits, and reads it from JSON. REST schemas and the fields of forms are derived from the
//! same [`Shape`], so a limit is written once.
//!
//! ```
//! use input::{Input, Int, Text};
//!
//! #[derive(Input)]
//! struct Room {
//!     #[input(Text<1, 80>)]
//!     name: String,
//!     #[input(Int<1, 20>, default = 2)]
//!     sleeps: u8,
//! }
//!
//! let faults = input::read::<Room>(&serde_json::json!({"sleeps": 0})).err().unwrap();
//! assert_eq!(faults.iter().map(|fault| &*fault.path).collect::<Vec<_>>(), ["/name", "/sleeps"]);
//! ```
//!
//! Invariants:
//! - all faults of an input are reported together, each as a [`Code`] with a path;
//! - a fault never contains the value.
//!
//! Deliberately absent: words, which are in the catalogues; HTTP. `serde` and the validators that build on it are not used, because
//! they stop at the first value of a wrong type.

mod fault;
mod record;
mod rules;
mod shape;

pub use fault::{Code, Fault, Faults};
pub use input_derive::Input;
pub use record::{Record, assign, keep, patch, read_record, write_record};
pub use rules::{Decimal, Int, Lines, List, Money, Secret, Text, Via, choice, parsed, text};
pub use serde_json::{Map, Value};
pub use shape::{Member, Presence, Shape, TextKind, Unit};

/// A type that checks values of `T`. Most check themselves; others only have limits, such as `Text<1, 80>` for a `String`.
pub trait Input<T = Self> {
    fn shape() -> Shape;

    /// Reads and checks a value. After a fault it returns any value, so that the rest of the input is read too.
    fn read(value: &Value, faults: &mut Faults) -> T;

    /// The JSON that reads as this value.
    fn write(value: &T) -> Value;

    /// The value before anything is read. It may not be valid.
    fn blank() -> T;
}

/// Reads a whole input.
///
/// # Errors
/// All its faults.
pub fn read<T: Input>(value: &Value) -> Result<T, Faults> {
    let mut faults = Faults::default();
    let read = T::read(value, &mut faults);
    faults.or(read)
}
