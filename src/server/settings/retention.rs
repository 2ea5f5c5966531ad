//! `[retention]`: how long personal data is kept.

use serde::{Deserialize, Serialize};

use super::Duration;

/// The periods of [`contracts::privacy::Retention`], and that of mail files. 0 means for ever.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Retention {
    pub stay_days: u16,
    pub hold_days: u16,
    pub unverified_account_days: u16,
    pub invoice_years: u8,
    /// Days after a mail was written to a file.
    pub mail_file_days: u16,
    /// How often all reservations and accounts are compared with these periods.
    pub check_every: Duration,
}

impl Default for Retention {
    fn default() -> Self {
        let contracts::privacy::Retention { stay_days, hold_days, unverified_account_days, invoice_years } =
            Default::default();
        let check_every = Duration::from_secs(6 * 3600);
        Self { stay_days, hold_days, unverified_account_days, invoice_years, mail_file_days: 30, check_every }
    }
}

impl Retention {
    /// The periods of the services' records.
    pub const fn periods(&self) -> contracts::privacy::Retention {
        let Self { stay_days, hold_days, unverified_account_days, invoice_years, .. } = *self;
        contracts::privacy::Retention { stay_days, hold_days, unverified_account_days, invoice_years }
    }
}
