//! From an offer to a confirmed reservation, and the limits on the way.

pub(crate) mod admission;
pub(super) mod agreed_price;
pub(crate) mod book_for_guest;
pub(crate) mod confirm_unpaid;
pub(crate) mod hold;
pub(crate) mod promotions;
pub(super) mod unpaid;
