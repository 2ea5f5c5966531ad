//! The recent results of a mailer, from which its health follows.

use std::time::{Duration, Instant};

/// Mails that fail in a row before the server counts as failing. Fewer may be the fault of their addresses.
const FAILURES_MIN: u32 = 3;
/// Failures count for this long. Mails that can still succeed are retried more often.
const FAILURES_KEPT: Duration = Duration::from_mins(10);
/// A probe signs in this often while all is well: providers limit sign-ins.
const SIGN_IN_EVERY: Duration = Duration::from_mins(15);

#[derive(Debug, Default)]
pub(crate) struct Health {
    /// The attempts that have failed since the last mail was sent: their number, and the time and reason of the last.
    failures: Option<(u32, Instant, String)>,
    /// When the server last accepted the credentials, unless anything has failed since.
    signed_in_at: Option<Instant>,
}

impl Health {
    /// Records the result of an attempt to send a mail.
    pub fn sent(&mut self, result: Result<(), &str>) {
        let count = self.failures.as_ref().map_or(0, |(count, ..)| *count);
        self.failures = result.err().map(|why| (count.saturating_add(1), Instant::now(), why.to_owned()));
        self.signed_in_at = self.signed_in_at.filter(|_| result.is_ok());
    }

    /// Whether the next probe has to sign in.
    pub fn needs_sign_in(&self) -> bool {
        self.signed_in_at.is_none_or(|at| at.elapsed() > SIGN_IN_EVERY)
    }

    /// Records the result of a probe.
    pub fn probed(&mut self, signed_in: bool, succeeded: bool) {
        if signed_in || !succeeded {
            self.signed_in_at = succeeded.then(Instant::now);
        }
    }

    /// Fails if the last mails have failed, with the reason.
    pub fn of_mails(&self) -> Result<(), String> {
        match &self.failures {
            Some((FAILURES_MIN.., at, why)) if at.elapsed() < FAILURES_KEPT => Err(why.clone()),
            Some(_) | None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_refused_mail_is_no_failure_of_the_server() {
        let mut health = Health::default();
        health.probed(true, true);
        assert!(!health.needs_sign_in());
        for (result, expected) in
            [(Err("550"), true), (Err("451"), true), (Err("451"), false), (Ok(()), true)]
        {
            health.sent(result);
            assert_eq!(health.of_mails().is_ok(), expected);
            assert!(health.needs_sign_in());
        }
    }
}
