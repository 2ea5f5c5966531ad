//! Changes of settings and prices that give money away or destroy data. They need a recent sign-in, and are logged.

use contracts::events::{RecordSecurityEntry, SecurityKind};
use domain::{Hotel, HotelId, Promotion, RoomType};

use crate::Turn;
use crate::frame::money_log::is_given_away;

pub(crate) fn audit_settings(turn: &mut Turn<'_>, old: &Hotel, new: &Hotel) {
    let (was, is) = (old.guest_register, new.guest_register);
    let destroys =
        is.retention_months < was.retention_months || (was.outlives_erasure && !is.outlives_erasure);
    let charges_more = match (old.card_incidentals_max, new.card_incidentals_max) {
        (Some(was), Some(is)) => is > was,
        (was, is) => was != is && is != Some(0),
    };
    let settings = super::settings(turn);
    let risks_more =
        charges_more || settings.unguaranteed_percent_at(new) > settings.unguaranteed_percent_at(old);
    let gives_away = |promotion: &Promotion| {
        let halves = |price: i64| is_given_away(price, promotion.change.apply(price, 2, new.currency));
        !old.promotions.contains(promotion) && new.room_types.iter().filter_map(lowest_price).any(halves)
    };
    let is_cut = |room_type: &RoomType| {
        let before = old.room_types.iter().find(|known| known.id == room_type.id).and_then(lowest_price);
        old.currency == new.currency
            && before.zip(lowest_price(room_type)).is_some_and(|(was, is)| is_given_away(was, is))
    };
    if destroys || risks_more || new.promotions.iter().any(gives_away) || new.room_types.iter().any(is_cut) {
        audit(turn, new.id);
    }
}

/// The lowest base price of the rate plans on sale.
pub(crate) fn lowest_price(room_type: &RoomType) -> Option<i64> {
    room_type.rate_plans.iter().filter(|plan| plan.active && plan.amount > 0).map(|plan| plan.amount).min()
}

pub(crate) fn audit(turn: &mut Turn<'_>, hotel: HotelId) {
    let entry = RecordSecurityEntry::new(SecurityKind::SettingsRelaxed, turn.caller(), turn.now());
    turn.audit(hotel.0, RecordSecurityEntry { hotel: Some(hotel), ..entry });
}
