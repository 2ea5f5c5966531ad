//! Cancellation and payment terms of the REST API, and their wording for assistants.

use serde::Deserialize;

use crate::money::Money;

#[derive(Debug, Deserialize)]
pub(super) struct Cancellation {
    pub free_until: Option<String>,
    fee: Money,
    #[serde(default)]
    steps: Vec<Step>,
}

#[derive(Debug, Deserialize)]
struct Step {
    begins_at: String,
    fee: Money,
}

impl Cancellation {
    /// `50.00 EUR; 100.00 EUR after 2027-06-01T13:00:00Z`.
    pub fn fees(&self) -> String {
        let later = self.steps.iter().map(|step| format!("{} after {}", step.fee.text(), step.begins_at));
        [self.fee.text()].into_iter().chain(later).collect::<Vec<_>>().join("; ")
    }
}

#[derive(Debug, Deserialize)]
pub(super) struct PaymentTerms {
    due: String,
    pub due_now: Money,
    #[serde(default)]
    later: Vec<Charge>,
    pub awaits: Option<String>,
    #[serde(default)]
    by_transfer: bool,
    deposit: Option<Deposit>,
}

#[derive(Debug, Deserialize)]
struct Deposit {
    amount: i64,
    due_on: String,
}

#[derive(Debug, Deserialize)]
struct Charge {
    at: String,
    amount: i64,
}

impl PaymentTerms {
    pub fn text(&self) -> String {
        let money = |amount| Money { amount, ..self.due_now.clone() }.text();
        if let Some(Deposit { amount, due_on }) = &self.deposit {
            return format!("{} is due by {due_on}. The confirmation says how to pay it.", money(*amount));
        }
        if self.by_transfer {
            return format!(
                "{} is due by bank transfer after booking. No card is needed.",
                self.due_now.text()
            );
        }
        let mut text = format!("{} is due now.", self.due_now.text());
        if self.due == "deposit" || self.due == "guarantee" {
            text += " The card is saved, and is charged any cancellation or no-show fee.";
        }
        let charges = self
            .later
            .iter()
            .map(|charge| format!(" It is charged {} at {}.", money(charge.amount), charge.at));
        text.extend(charges);
        if self.due != "now" {
            text += " Any rest is paid at the hotel.";
        }
        text
    }

    pub fn next_step(&self) -> Option<&'static str> {
        Some(match self.awaits.as_deref()? {
            "payment" => "The guest pays the amount that is due now.",
            "card" => "The guest enters a card as for a payment. It is saved, and nothing is charged now.",
            "email_code" => {
                "Ask the guest for the six digits in their email, and call confirm_reservation with them."
            }
            _ => "Call confirm_reservation. Nothing is paid now.",
        })
    }
}
