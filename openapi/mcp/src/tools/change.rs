//! Changing the dates of a reservation, and cancelling one of its rooms. Both show their cost before they take effect.

use rmcp::schemars::{self, JsonSchema};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::hotel::OfferItem;
use super::{Call, Effect, Page, reservation};
use crate::endpoint::Visit;
use crate::money::Money;
use crate::problem::Failed;

/// Arguments of `change_dates`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ChangeDates {
    /// The reservation: `rsv_…`.
    reservation_id: String,
    /// The new check-in date, `YYYY-MM-DD`.
    #[schemars(extend("format" = "date"))]
    check_in: String,
    /// The new check-out date, `YYYY-MM-DD`.
    #[schemars(extend("format" = "date"))]
    check_out: String,
    /// The `cost` of an earlier call, once the guest has agreed to it. Without it, nothing changes.
    agreed_cost: Option<String>,
}

/// Arguments of `cancel_room`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct CancelRoom {
    /// The reservation: `rsv_…`.
    reservation_id: String,
    /// The room, from `stays` of get_reservation.
    stay_id: String,
    /// The `cost` of an earlier call, once the guest has agreed to it. Without it, nothing changes.
    agreed_cost: Option<String>,
}

#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct Change {
    /// `preview`, `awaiting_payment` or `done`.
    status: String,
    /// The new total, the fee, the refund, and the amount to pay now.
    cost: String,
    /// The next step.
    next_step: &'static str,
}

#[derive(Deserialize)]
struct Changed {
    change: Stored,
}

/// A change of the REST API.
#[derive(Deserialize)]
struct Stored {
    status: String,
    total: Money,
    payable: Money,
    refundable: Money,
    fee: Option<Money>,
}

impl From<Changed> for Change {
    fn from(Changed { change }: Changed) -> Self {
        let fee = change.fee.unwrap_or(Money { amount: 0, ..change.total.clone() });
        let [total, fee, refund, payable] =
            [change.total, fee, change.refundable, change.payable].map(|money| money.text());
        let next_step = match change.status.as_str() {
            "preview" => {
                "Nothing has changed. Tell the guest this cost. A fee that payments do not cover is charged to the saved card or requested by email. If they agree, call the tool again with it as `agreed_cost`."
            }
            "awaiting_payment" => {
                "The change takes effect when the guest has paid for the reservation, within 15 minutes."
            }
            _ => "The reservation has changed.",
        };
        Self {
            status: change.status,
            cost: format!("total {total}, fee {fee}, refund {refund}, to pay now {payable}"),
            next_step,
        }
    }
}

/// Previews a change, and makes it if it costs what was agreed.
async fn change(visit: &Visit, path: &[&str], body: Value, agreed: Option<String>) -> Result<Change, Failed> {
    let preview: Changed = visit.api.dry_run(path, &body).await?;
    let preview = Change::from(preview);
    if agreed.is_none_or(|agreed| agreed.trim() != preview.cost) {
        return Ok(preview);
    }
    let changed: Changed = visit.api.post(path, &body).await?;
    Ok(changed.into())
}

impl Call for ChangeDates {
    const NAME: &'static str = "change_dates";
    const TITLE: &'static str = "Change the dates";
    const DESCRIPTION: &'static str = "Moves, extends or shortens a reservation, with the same rooms and guests. The first call only shows \
        the cost. Tell the guest, and call again with `agreed_cost`.";
    const EFFECT: Effect = Effect::Ends;
    type Reply = Change;

    async fn call(self, visit: &Visit) -> Result<Change, Failed> {
        let booked = reservation::read(visit, &self.reservation_id).await?;
        let query = [
            ("check_in", self.check_in),
            ("check_out", self.check_out),
            ("reservation_id", booked.id.clone()),
        ];
        let page: Page<OfferItem> =
            visit.api.get(&["v1", "hotels", &booked.hotel_id, "offers"], &query).await?;
        // Different rooms have one offer, with the rate plans that they are booked at.
        let is_as_booked =
            |offer: &OfferItem| offer.parts.is_some() || offer.rate_plan_id == booked.rate_plan_id;
        let Some(offer) = page.items.into_iter().find(is_as_booked) else {
            return Err(Failed::new(
                "Nothing has changed: these rooms are not available for these dates.",
                "Try other dates.",
            ));
        };
        let path = ["v1", "reservations", &booked.id, "change"];
        change(visit, &path, json!({ "offer": offer.offer }), self.agreed_cost).await
    }
}

impl Call for CancelRoom {
    const NAME: &'static str = "cancel_room";
    const TITLE: &'static str = "Cancel one room";
    const DESCRIPTION: &'static str = "Cancels one of several rooms of a reservation for good. The first call only shows the cost. Tell the \
        guest, and call again with `agreed_cost`.";
    const EFFECT: Effect = Effect::Ends;
    type Reply = Change;

    async fn call(self, visit: &Visit) -> Result<Change, Failed> {
        let path = ["v1", "reservations", &self.reservation_id, "stays", &self.stay_id, "cancel"];
        change(visit, &path, json!({}), self.agreed_cost).await
    }
}
