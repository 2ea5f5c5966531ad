//! Website visitors: sign-in, session cookie, choice of language, and the limits of attempts and holds. The pages and the OAuth endpoints
//! share these, so that both apply the same rules.
//!
//! Deliberately absent: accounts (see `users`) and tokens (see `auth`).

pub mod attempts;
pub mod browser_session;
pub mod failures;
pub mod language_choice;
pub mod limits;
pub mod mail_link;
pub mod promo_codes;
pub mod sign_in;
