//! Cards that are saved for a customer, by a SetupIntent or by a PaymentIntent with `setup_future_usage`.

use store::Fault;

use crate::cards::Behaviour;
use crate::customers;
use crate::database::{Transaction, random_id};
use crate::form::Form;
use crate::intents::Intent;
use crate::methods::{self, Method};
use crate::response::{ApiResponse, invalid_param, not_found};

/// The error for the customer or the payment method of a request. A saved card is used for its own customer only.
pub(crate) fn check(
    tx: &Transaction<'_>,
    form: &Form,
    customer: Option<&str>,
) -> Result<Option<ApiResponse>, Fault> {
    if let Some(customer) = customer
        && !customers::exists(tx, customer)?
    {
        return Ok(Some(not_found(400, "customer", "customer")));
    }
    let Some(id) = form.get("payment_method") else { return Ok(None) };
    Ok(match methods::find(tx, id)? {
        None => Some(not_found(400, "PaymentMethod", "payment_method")),
        Some(Method { customer: Some(owner), .. }) if Some(owner.as_str()) != customer => {
            Some(invalid_param("payment_method", "The PaymentMethod belongs to another Customer."))
        }
        Some(_) => None,
    })
}

/// Saves the card of an intent that has succeeded, if it asks for that. A token stands for a new card each time.
pub(crate) fn attach(tx: &mut Transaction<'_>, intent: &mut Intent, method: &Method) {
    if intent.usage.is_none() || intent.customer.is_none() || method.is_ideal {
        return;
    }
    let id = if method.id.starts_with("pm_card_") { random_id("pm_") } else { method.id.clone() };
    let saved = Method { id, customer: intent.customer.clone(), ..method.clone() };
    tx.put(&format!("method/{}", saved.id), &saved);
    intent.payment_method = Some(saved.id);
}

/// Whether the issuer waives 3-D Secure while the cardholder is away.
pub(crate) fn is_exempt(method: &Method) -> bool {
    method.customer.is_some() && method.card.behaviour == Behaviour::AuthenticatesOnSetup
}
