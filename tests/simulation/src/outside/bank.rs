//! The sandbox bank's logic behind a connection that fails: before or after a request is executed, or with a confirmation that arrives
//! late. The world decides when 3-D Secure, processing and refunds end, and delivers events late, twice or not at all.

use std::sync::{Mutex, MutexGuard};

use contracts::payments::{BankEvent, RefundStatus};
use domain::{PaymentId, RefundId, ReservationId};
use futures::future::BoxFuture;
use payments::{BankRequest, BankResponse, Transport};
use sandbox_bank::Embedded;
use serde_json::Value;

use crate::rng::Rng;
use crate::{machine, trace};

/// Payment methods that guests use.
pub const CARDS: [&str; 12] = [
    "pm_card_visa",
    "pm_card_visa",
    "pm_card_pendingRefund",
    "pm_card_pendingRefund",
    "pm_card_chargeDeclined",
    "pm_card_chargeDeclined",
    "pm_card_threeDSecure2Required",
    "pm_card_authenticationRequiredOnSetup",
    "pm_card_sandboxProcessing",
    "pm_card_sandboxProcessing",
    "pm_card_unknown",
    "pm_card_sandboxPaysLess",
];

/// A payment intent, or with an amount of 0 a setup intent, as the bank has it.
#[derive(Debug, Clone)]
pub struct Intent {
    pub id: String,
    /// From the metadata.
    pub payment: PaymentId,
    pub reservation: ReservationId,
    /// The requested amount, in minor units.
    pub amount: i64,
    /// In capitals; empty for a setup intent.
    pub currency: String,
    pub received: i64,
    pub has_succeeded: bool,
    /// Whether it requires action or is processing.
    pub is_undecided: bool,
    pub refunds: Vec<Refund>,
}

#[derive(Debug, Clone)]
pub struct Refund {
    /// The bank's id.
    pub id: String,
    /// From the metadata; 0 for a refund in the dashboard.
    pub refund: RefundId,
    pub amount: i64,
    pub status: RefundStatus,
}

/// See the module.
pub struct Bank {
    sandbox: Embedded,
    connection: Mutex<Connection>,
}

pub struct Connection {
    rng: Rng,
    /// Whether faults are switched off.
    pub is_healed: bool,
    /// Requests to confirm an intent whose client has timed out.
    late: Vec<BankRequest>,
    /// Events that are not delivered yet.
    events: Vec<BankEvent>,
}

impl Transport for Bank {
    fn send(&self, request: BankRequest) -> BoxFuture<'_, BankResponse> {
        let response = match (self.fails(12), self.fails(50)) {
            (false, _) => Ok(self.execute(&request)),
            (true, true) => {
                self.execute(&request);
                Err("the response was lost".to_owned())
            }
            (true, false) => {
                if request.path.ends_with("/confirm") && self.fails(50) {
                    self.connection().late.push(request);
                }
                Err("the request was lost".to_owned())
            }
        };
        Box::pin(std::future::ready(response))
    }
}

impl Bank {
    pub fn new(seed: u64) -> Self {
        let connection =
            Connection { rng: Rng::new(seed), is_healed: false, late: Vec::new(), events: Vec::new() };
        Self { sandbox: Embedded::default(), connection: Mutex::new(connection) }
    }

    pub fn connection(&self) -> MutexGuard<'_, Connection> {
        self.connection.lock().expect("no panic inside")
    }

    /// True in `percent` of the cases, until everything heals.
    pub fn fails(&self, percent: u64) -> bool {
        let mut connection = self.connection();
        !connection.is_healed && connection.rng.chance(percent)
    }

    fn execute(&self, request: &BankRequest) -> (u16, Vec<u8>) {
        let BankRequest { is_post, path, form, idempotency_key, .. } = request;
        let execute = || self.sandbox.request(*is_post, path, form, idempotency_key.as_deref());
        // The bank's clock is right.
        let (status, body) = machine::with_skew(0, execute);
        trace::note(format_args!(
            "  bank: {} {path} → {status} {}",
            if *is_post { "POST" } else { "GET" },
            body["status"]
        ));
        (status, body.to_string().into_bytes())
    }

    /// Executes one of the requests to confirm that were delayed. Returns false if there is none.
    pub fn confirm_late(&self, rng: &mut Rng) -> bool {
        let mut connection = self.connection();
        if connection.late.is_empty() {
            return false;
        }
        let at = rng.below(connection.late.len());
        self.execute(&connection.late.swap_remove(at));
        true
    }

    /// Ends 3-D Secure or processing.
    pub fn decide(&self, intent: &Intent, succeeds: bool) {
        trace::note(format_args!("the bank decides {}: {succeeds}", intent.id));
        self.sandbox.decide(&intent.id, succeeds);
    }

    /// A refund that succeeded can still fail.
    pub fn decide_refund(&self, refund: &Refund, succeeds: bool) {
        trace::note(format_args!("the bank decides {}: {succeeds}", refund.refund));
        self.sandbox.decide_refund(&refund.id, succeeds);
    }

    /// A request by staff in the dashboard, or by a cardholder. Returns the object or the error.
    pub fn act(&self, path: &str, form: &[(&str, String)]) -> Value {
        trace::note(format_args!("at the bank: {path} {form:?}"));
        machine::with_skew(0, || self.sandbox.request(true, path, form, None)).1
    }

    /// The amount of an intent that disputes have taken and not given back.
    pub fn withdrawn(&self, intent: &Intent) -> i64 {
        let form = [("payment_intent", intent.id.clone())];
        let list = self.sandbox.request(false, "/v1/disputes", &form, None).1;
        let disputes = list["data"].as_array().into_iter().flatten();
        let moved =
            disputes.flat_map(|dispute| dispute["balance_transactions"].as_array().into_iter().flatten());
        -moved.filter_map(|transaction| transaction["amount"].as_i64()).sum::<i64>()
    }

    /// Sends an event about an intent that payments did not create.
    pub fn tell_of_others(&self, rng: &mut Rng) {
        let (event, kind) = (format!("evt_{}", rng.next()), "payment_intent.succeeded".to_owned());
        self.connection().events.push(BankEvent {
            event,
            kind,
            is_of_refund: false,
            payment: None,
            intent: Some("pi_stranger".to_owned()),
        });
    }

    /// A random event that is not delivered yet. It may stay so, and come again.
    pub fn some_event(&self, rng: &mut Rng) -> Option<BankEvent> {
        let read = |body: &Value| {
            let mut event = payments::read_event(body.to_string().as_bytes()).expect("an event");
            // As the API does for disputes, and for refunds in the dashboard.
            if event.payment.is_none() {
                let intent =
                    self.intents().into_iter().find(|intent| Some(&intent.id) == event.intent.as_ref());
                event.payment = intent.map(|intent| intent.payment);
            }
            event
        };
        let events = &mut self.connection().events;
        events.extend(self.sandbox.take_events().iter().map(read));
        let at = (!events.is_empty()).then(|| rng.below(events.len()))?;
        Some(if rng.chance(75) { events.swap_remove(at) } else { events[at].clone() })
    }

    /// All intents, read without the client of `payments`.
    pub fn intents(&self) -> Vec<Intent> {
        let refunds = self.sandbox.refunds();
        let intent = |intent: &Value| Intent {
            id: text(&intent["id"]).to_owned(),
            payment: text(&intent["metadata"]["payment"]).parse().expect("a payment"),
            reservation: text(&intent["metadata"]["reservation"]).parse().expect("a reservation"),
            amount: intent["amount"].as_i64().unwrap_or(0),
            currency: text(&intent["currency"]).to_uppercase(),
            received: intent["amount_received"].as_i64().unwrap_or(0),
            has_succeeded: intent["status"] == "succeeded",
            is_undecided: intent["status"] == "requires_action" || intent["status"] == "processing",
            refunds: refunds.iter().filter(|one| one["payment_intent"] == intent["id"]).map(refund).collect(),
        };
        self.sandbox.intents().iter().map(intent).collect()
    }

    /// The intents that have charged or saved a card.
    pub fn succeeded(&self) -> Vec<Intent> {
        self.intents().into_iter().filter(|intent| intent.has_succeeded).collect()
    }

    pub fn undecided(&self) -> Vec<Intent> {
        self.intents().into_iter().filter(|intent| intent.is_undecided).collect()
    }

    /// The number of recovery records. The customers of bookings have no address.
    pub fn recovery_records(&self) -> usize {
        let form =
            [("email", "auberge-marks-simulation@example.com".to_owned()), ("limit", "100".to_owned())];
        self.sandbox.request(false, "/v1/customers", &form, None).1["data"].as_array().map_or(0, Vec::len)
    }

    pub fn refunds(&self) -> Vec<Refund> {
        self.sandbox.refunds().iter().map(refund).collect()
    }
}

fn refund(refund: &Value) -> Refund {
    Refund {
        id: text(&refund["id"]).to_owned(),
        refund: text(&refund["metadata"]["refund"]).parse().unwrap_or(RefundId(0)),
        amount: refund["amount"].as_i64().unwrap_or(0),
        status: match text(&refund["status"]) {
            "succeeded" => RefundStatus::Succeeded,
            "failed" => RefundStatus::Failed,
            _ => RefundStatus::Pending,
        },
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
