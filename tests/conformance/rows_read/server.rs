//! The server of the comparison. It runs in this thread, so nothing is read in the background.

use std::cell::RefCell;

use gallery::Served;
use jiff::civil::Date;
use protocol::{Timestamp, clock};
use test_support::Caller;

use crate::conformance::stage::Stage;

const DAY_SECS: i64 = 86_400;
/// The time of day at which each day's steps begin, in UTC.
const START_SECS: i64 = 15 * 3_600;
/// 1 January 2014.
const FIRST_DAY: i64 = 16_071;
/// The age at which the administrator's token is replaced.
const TOKEN_SECS: i64 = 120;

pub struct Server {
    pub served: Served,
    anyone: Caller,
    /// With the time of its issue.
    token: RefCell<Option<(Timestamp, String)>>,
}

impl Server {
    pub async fn start(beds24_url: String) -> Self {
        let served = Served::start(start_of(FIRST_DAY), beds24_url).await;
        Self { anyone: Caller::new(&served.url), served, token: RefCell::default() }
    }

    pub fn today(&self) -> Date {
        domain::Date((self.served.now().seconds() / DAY_SECS) as i32).civil()
    }

    /// Makes the next page renew the cached brand, which otherwise depends on the machine's speed.
    pub async fn expire_brand(&self) {
        clock::start(Some(self.served.now().plus_secs(-DAY_SECS)), clock::OFFSET_MAX);
        self.anyone.get("/terms").await.expect(200);
        clock::start(Some(self.served.now()), clock::OFFSET_MAX);
    }

    pub async fn pass_days(&self, days: i64) {
        self.served.delete_mails();
        self.served.advance_to(start_of(self.served.now().seconds() / DAY_SECS + days)).await;
    }
}

impl Stage for Server {
    async fn administrator(&self) -> Caller {
        let now = self.served.now();
        let is_valid = |(at, _): &(Timestamp, String)| (*at..at.plus_secs(TOKEN_SECS)).contains(&now);
        let cached = self.token.borrow().clone().filter(is_valid);
        if let Some((_, token)) = cached {
            return self.anyone.with_token(token);
        }
        let form = [
            ("grant_type", "client_credentials"),
            ("client_id", auth::ADMIN_CLIENT),
            ("client_secret", &self.served.admin_secret),
        ];
        let issued = self.anyone.form("/oauth/token", &form).await.expect(200).json();
        let token = issued["access_token"].as_str().unwrap();
        self.token.replace(Some((now, token.to_owned())));
        self.anyone.with_token(token)
    }

    fn visitor(&self) -> Caller {
        self.anyone.clone()
    }

    async fn settle(&self) {
        self.served.advance_to(self.served.now()).await;
    }

    async fn let_time_pass(&self) {
        self.served.advance_to(self.served.now().plus_secs(1)).await;
    }

    /// Of other mails it has the subjects, for the error message.
    async fn mail_text(&self, to: &str, subject: &str) -> String {
        let text = |mail: test_support::Mail| {
            if mail.to.contains(to) && mail.subject.contains(subject) { mail.text } else { mail.subject }
        };
        test_support::read_mails(self.served.mails()).into_iter().map(text).collect::<Vec<_>>().join("\n")
    }
}

fn start_of(day: i64) -> Timestamp {
    Timestamp((day * DAY_SECS + START_SECS) * 1_000)
}
