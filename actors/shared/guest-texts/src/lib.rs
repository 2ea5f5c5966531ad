//! The texts of all emails and documents for guests and hotels, in all languages, and the layout that all emails share.
//!
//! It is a separate crate because `reservations`, `payments`, `pdf` and `users` write to the same guests: the same thing has the
//! same name in a mail and in its attachment. Their templates are with the services, except those of [`issued`] documents.
//!
//! Invariants:
//! - all languages have the same messages with the same variables, and each message is used;
//! - dates, times and amounts are formatted in the language of the text around them.
//!
//! Deliberately absent: the texts of pages, which belong to `ui`.

mod brand;
mod deposit;
mod dues;
mod files;
mod folio;
mod format;
pub mod issued;
mod mails;
mod settlement;
mod taxes;
mod texts;

pub use brand::{brand, with_brand};
pub use deposit::{deposit_rows, transfer_rows};
pub use dues::{Dues, local_dues};
pub use files::GuestFile;
pub use folio::{FolioRow, extra_text, folio_rows, folio_text};
pub use format::{amount, instant};
pub use language::{Locale, Value};
pub use mails::{MailParts, MailTemplates};
pub use settlement::settlement;
pub use taxes::{is_vat_id, tax_data, tax_label, tax_name};
pub use texts::{guest_name, hotel_locale, locale, meals, message, messages};
