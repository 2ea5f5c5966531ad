//! Customers: an address with a description and metadata. As at Stripe, several can have the same address.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use store::Fault;

use crate::database::{Transaction, now_secs, random_id};
use crate::form::Form;
use crate::lists::{self, Listed};
use crate::response::{ApiResponse, ApiResult, not_found};

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Customer {
    id: String,
    email: Option<String>,
    description: Option<String>,
    metadata: BTreeMap<String, String>,
    created: u64,
    /// The number of its creation.
    sequence: u64,
}

impl Listed for Customer {
    const KIND: &str = "customer";
    const URL: &str = "/v1/customers";

    fn sequence(&self) -> u64 {
        self.sequence
    }

    fn created(&self) -> u64 {
        self.created
    }
}

/// `POST /v1/customers`.
pub(crate) fn create(tx: &mut Transaction<'_>, form: &Form) -> ApiResult {
    let customer = Customer {
        id: random_id("cus_"),
        email: form.get("email").map(str::to_owned),
        description: form.get("description").map(str::to_owned),
        metadata: form.map("metadata"),
        created: now_secs(),
        sequence: tx.next()?,
    };
    lists::append(tx, Customer::KIND, &customer.id, &customer);
    if let Some(email) = &customer.email {
        lists::append(tx, &format!("customer-of-{email}"), &customer.id, &customer);
    }
    tx.put(&format!("{}/{}", Customer::KIND, customer.id), &customer);
    Ok(ApiResponse::ok(to_json(&customer)))
}

/// `POST /v1/customers/ID`, for metadata only.
pub(crate) fn update(tx: &mut Transaction<'_>, id: &str, form: &Form) -> ApiResult {
    let key = format!("{}/{id}", Customer::KIND);
    let Some(mut customer) = tx.get::<Customer>(&key)? else {
        return Ok(not_found(404, Customer::KIND, "id"));
    };
    customer.metadata.extend(form.map("metadata"));
    tx.put(&key, &customer);
    Ok(ApiResponse::ok(to_json(&customer)))
}

/// `GET /v1/customers`: newest first. The filter `email` is case-sensitive.
pub(crate) fn list(tx: &Transaction<'_>, form: &Form) -> ApiResult {
    let list =
        form.get("email").map_or_else(|| Customer::KIND.to_owned(), |email| format!("customer-of-{email}"));
    lists::page(tx, &list, form, to_json)
}

fn to_json(customer: &Customer) -> Value {
    json!({
        "id": customer.id,
        "object": "customer",
        "created": customer.created,
        "description": customer.description,
        "email": customer.email,
        "livemode": false,
        "metadata": customer.metadata,
    })
}

pub(crate) fn exists(tx: &Transaction<'_>, id: &str) -> Result<bool, Fault> {
    Ok(tx.get::<Customer>(&format!("{}/{id}", Customer::KIND))?.is_some())
}
