//! The refusals of `reservations`, in words.

use contracts::reservations::Refusal;

use crate::kit::PageContext;

/// The text of a refusal for guests.
pub(super) fn refusal_text(context: &PageContext, refusal: &Refusal) -> String {
    wording::for_guests(context.locale, refusal)
}
