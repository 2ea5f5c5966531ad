//! The bank without a server, a disk or timers, for the simulation. Its caller decides when intents and refunds change, and delivers
//! its events.

use std::sync::{Arc, RwLock};
use std::time::Duration;

use poem::http::Method;
use serde_json::Value;
use store::{Fault, Memory};

use crate::attempts;
use crate::database::{Database, Transaction};
use crate::faults::Faults;
use crate::intent_json;
use crate::intents::{self, Intent, Status};
use crate::refunds::{self, Refund, RefundStatus};
use crate::server::{ApiRequest, Bank};

const BASE_URL: &str = "https://bank.example";
const ROWS_MAX: usize = 1 << 30;

/// The bank's logic on a store in memory.
pub struct Embedded(Bank);

impl Default for Embedded {
    fn default() -> Self {
        Self(Bank {
            database: Database::new(Arc::new(Memory::new())),
            faults: Faults::default(),
            secret_key: Self::SECRET_KEY.to_owned(),
            publishable_key: "pk_test_embedded".to_owned(),
            webhook_secret: String::new(),
            base_url: BASE_URL.to_owned(),
            refund_delay: Duration::ZERO,
            target: RwLock::default(),
        })
    }
}

impl Embedded {
    pub const SECRET_KEY: &str = "sk_test_embedded";

    /// Executes a request with the secret key. Returns the status and the body of the response.
    pub fn request(
        &self,
        is_post: bool,
        path: &str,
        form: &[(&str, String)],
        idempotency_key: Option<&str>,
    ) -> (u16, Value) {
        let escape =
            |text: &str| text.replace('%', "%25").replace('&', "%26").replace('=', "%3D").replace('+', "%2B");
        let pairs: Vec<_> = form.iter().map(|(name, value)| format!("{name}={}", escape(value))).collect();
        let response = self.0.execute(&ApiRequest {
            method: if is_post { Method::POST } else { Method::GET },
            path: path.to_owned(),
            query: pairs.join("&"),
            key: Some(Self::SECRET_KEY.to_owned()),
            idempotency: idempotency_key.map(str::to_owned),
            body: pairs.join("&").into_bytes(),
        });
        (response.status, response.into_json())
    }

    /// All PaymentIntents and SetupIntents, the oldest first.
    pub fn intents(&self) -> Vec<Value> {
        let mut all = self.transact(|tx| tx.list::<Intent>("intent/", ROWS_MAX));
        all.sort_by_key(|(_, intent)| intent.sequence);
        all.iter().map(|(_, intent)| intent_json::to_json(intent, BASE_URL)).collect()
    }

    /// All refunds, the oldest first.
    pub fn refunds(&self) -> Vec<Value> {
        let mut all = self.transact(|tx| tx.list::<Refund>("refund/", ROWS_MAX));
        all.sort_by_key(|(_, refund)| refund.sequence);
        all.iter().map(|(_, refund)| refunds::to_json(refund)).collect()
    }

    /// Ends the authentication or the processing of an intent, if it is in progress.
    pub fn decide(&self, intent: &str, succeeds: bool) {
        let is_open = |intent: &Intent| matches!(intent.status, Status::RequiresAction | Status::Processing);
        self.transact(|tx| match intents::find(tx, intent)?.filter(is_open) {
            Some(intent) => attempts::decide(tx, intent, succeeds, BASE_URL).map(drop),
            None => Ok(()),
        });
    }

    /// Lets a refund succeed or fail. One that has succeeded can still fail.
    pub fn decide_refund(&self, refund: &str, succeeds: bool) {
        let status = if succeeds { RefundStatus::Succeeded } else { RefundStatus::Failed };
        self.transact(|tx| refunds::change(tx, refund, status));
    }

    /// Removes and returns the bodies of the webhooks that are due.
    pub fn take_events(&self) -> Vec<Value> {
        self.transact(|tx| {
            let events = tx.list::<Value>("event/", ROWS_MAX)?;
            events.iter().for_each(|(key, _)| tx.remove(key));
            Ok(events.into_iter().map(|(_, event)| event).collect())
        })
    }

    fn transact<T>(&self, run: impl FnOnce(&mut Transaction<'_>) -> Result<T, Fault>) -> T {
        self.0.database.transact(run).expect("memory does not fail")
    }
}
