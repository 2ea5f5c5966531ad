//! The status and the amounts of a booking that has several parts.

use contracts::channels::{ChannelBooking, ChannelPayment, ChannelStatus, Doubt, DoubtKind, VirtualCard};
use domain::Money;

use super::adapter::Part;

/// The first part's booking, with the status and the amounts of the whole. `counted` are the parts whose rooms it has: at least one.
///
/// Payments and fees come from all parts, because the first one may have the payments of the others, and keeps them if it is cancelled.
pub(super) fn merged(parts: &[Part], counted: &[&Part]) -> ChannelBooking {
    let all = || parts.iter().map(|part| &part.booking);
    let own = || counted.iter().map(|part| &part.booking);
    let is_confirmed = own().any(|one| one.status == ChannelStatus::Confirmed);
    let mut doubts: Vec<_> = all().flat_map(|one| one.doubts.clone()).collect();
    if is_confirmed {
        // A reservation is confirmed as a whole, so staff decide about a room that is not.
        for part in counted.iter().filter(|part| part.booking.status == ChannelStatus::Requested) {
            let value = format!("{}: not confirmed", part.id);
            doubts.push(Doubt { kind: DoubtKind::Item, field: "status".to_owned(), value });
        }
        for doubt in doubts.iter_mut().filter(|doubt| doubt.kind == DoubtKind::Status) {
            doubt.kind = DoubtKind::Item;
        }
    }

    let stated =
        all().flat_map(|one| [one.cancellation_fee, one.collected, one.paid, one.card.amount]).flatten();
    let prices = own().filter(|one| !one.has_ended()).flat_map(|one| one.stays.iter().map(|stay| stay.total));
    let mut currencies: Vec<_> = stated
        .chain(prices)
        .filter(|money| money.amount != 0)
        .map(|money| money.currency.to_string())
        .collect();
    currencies.sort();
    currencies.dedup();
    if currencies.len() > 1 {
        doubts.push(Doubt {
            kind: DoubtKind::Figure,
            field: "currency".to_owned(),
            value: currencies.join(", "),
        });
    }

    // One part may have the commission of all.
    let commission = sum(own().filter_map(|one| one.commission));
    let price: i64 = own().flat_map(|one| &one.stays).map(|stay| stay.total.amount).sum();
    if is_confirmed && doubts.is_empty() && commission.is_some_and(|money| money.amount > price) {
        let value = "more than the price of all rooms".to_owned();
        doubts.push(Doubt { kind: DoubtKind::Figure, field: "commission".to_owned(), value });
    }

    let mut payments = own().chain(all()).map(|one| one.payment);
    ChannelBooking {
        status: if is_confirmed { ChannelStatus::Confirmed } else { counted[0].booking.status },
        cancellation_fee: sum(all().filter_map(|one| one.cancellation_fee)),
        commission,
        collected: sum(all().filter_map(|one| one.collected)),
        paid: sum(all().filter_map(|one| one.paid)),
        payment: payments.find(|one| *one != ChannelPayment::AtHotel).unwrap_or_default(),
        tourist_tax: counted[0].booking.tourist_tax,
        included: own().flat_map(|one| one.included.clone()).collect(),
        card: VirtualCard {
            amount: sum(all().filter_map(|one| one.card.amount)),
            chargeable_from: all().filter_map(|one| one.card.chargeable_from).max(),
        },
        doubts,
        ..parts[0].booking.clone()
    }
}

/// An amount of 0 does not decide the currency, because a cancelled part may have lost its own.
fn sum(amounts: impl Iterator<Item = Money>) -> Option<Money> {
    amounts.reduce(|sum, one| {
        if sum.amount == 0 { one } else { Money::new(sum.amount.saturating_add(one.amount), sum.currency) }
    })
}
