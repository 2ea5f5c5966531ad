//! The built-in templates.
//!
//! The texts, dates and amounts are in the language that the data names. A stored template has the same features: after
//! `{% set locale = language %}`, `t("receipt")` is a text of the crate `guest-texts`, and filters format as in this language.
//! Without `locale`, a template is in English.
//!
//! The fields of their data, as JSON types; `?` marks fields that may be missing or null. Amounts are integers of minor
//! units; dates `2026-11-23`, instants RFC 3339.
//!
//! `confirmation`:
//! ```text
//! language?    BCP 47: "ja"; English if it is missing or empty
//! times?       { check_in, check_out }                    "15:00": from when guests arrive, and until when they depart
//! hotel        { name, address, city, country, phone?, email? }
//! booking      { number, url, status, guest_name, room_type, rate_plan, rooms, guests, check_in, check_out, nights,
//!                requests?, arrival_time?, meals?, children?, promo_code? }     meals: in words; children: their ages, "4, 9"; status as in the API: "held",
//!                                                         "confirmed", "cancelled", …; rooms, guests, nights: integers
//! lines        [ { date, amount, room? } ]                one a night, for all rooms; room: if the guest has moved since
//! extras?      [ { text, amount } ]                       without a tax that is added
//! taxes        [ { name, amount, included: bool, percent?, taxable_amount? } ]   percent: a number, due on taxable_amount
//! total        { amount, currency }
//! taxes_at_hotel? [ { name, amount } ]                    paid at the hotel beside the total
//! cancellation { text, open?: bool, by? }                 text: the policy or what happened, in words, in the hotel's time; open:
//!                                                         whether the guest can still cancel; by: who cancelled: "guest", "hotel",
//!                                                         "partner", or empty
//! cancellation.settlement?                                fees, payments and refunds in words; part of text once the booking is over
//! time_zone    IANA name of the hotel's zone
//! test         bool: the sandbox bank; a banner says so
//! issued_at    instant
//! ```
//! `receipt`:
//! ```text
//! language?    as above
//! invoice?     { name, address, vat_id }                  who receives the invoice; vat_id can be empty
//! number       of the receipt
//! hotel        as above
//! guest_name
//! booking      { number, room, check_in, check_out }
//! remaining?   { amount, currency }                       still due after a part payment
//! paid         { amount, currency, method, method_key?, at }  method in words: "Visa …4242"; method_key: its message, if it has one
//! paid.value_date?  the day on which the money arrived
//! void_banner? for a voided payment: drawn across every page, whatever the template is
//! time_zone?   UTC if it is missing
//! test, issued_at
//! ```
//! With `is_vat_id: false` beside it, a `vat_id` is labelled as a tax number.
//!
//! A receipt is never changed after the payment; refunds have receipts of their own. Neither states tax.
//!
//! `refund-receipt`, the refund receipt:
//! ```text
//! language?, invoice?   as above
//! number       of the refund receipt
//! receipt      { number, issued_at }                      the receipt that it reduces
//! reverses?    number of the refund receipt that this one reverses; empty otherwise
//! hotel        as above
//! guest_name
//! booking      { number, room, check_in, check_out }
//! reason       of the refund, in words; reason_key?: its message, if it has one
//! credit       { amount, currency }                       positive
//! method, method_key?   as above
//! time_zone?   UTC if it is missing
//! test, issued_at
//! ```
//! `report`:
//! ```text
//! language?    as above
//! title, note  texts
//! hotel        { name }
//! from, to     dates
//! tables       [ { title, headings, rows: [ { name, figures } ] } ]   headings and figures: texts
//! time_zone, issued_at
//! ```
//! `emergency-list`:
//! ```text
//! language?    as above
//! hotel        { name }
//! last_arrival the last date whose arrivals are listed
//! lists        [ { title, stays: [ { room, guest_name, phone, check_in, check_out, guests, number, balance, guest_pays?,
//!                                  card_charge?: { amount, currency, date } } ] } ]
//!                                                         balance, guest_pays: { amount, currency }, of the whole booking
//! rooms        [ { number, room_type, occupancy, condition } ]   in words
//! time_zone, issued_at
//! ```
//! `tax-invoice` cannot be overridden; `samples/tax-invoice.json` shows its data.

use contracts::pdf::{CONFIRMATION, EMERGENCY_LIST, INVOICE, RECEIPT, REFUND_RECEIPT, REPORT};
use guest_texts::issued;

/// Names and sources, sorted by name.
pub const TEMPLATES: [(&str, &str); 6] = [
    (CONFIRMATION, include_str!("../templates/confirmation.md")),
    (EMERGENCY_LIST, include_str!("../templates/emergency-list.md")),
    (RECEIPT, issued::RECEIPT),
    (REFUND_RECEIPT, issued::REFUND_RECEIPT),
    (REPORT, include_str!("../templates/report.md")),
    (INVOICE, issued::INVOICE),
];

/// Sample data for the built-in template called `name`, as JSON.
pub fn sample(name: &str) -> Option<&'static str> {
    match name {
        CONFIRMATION => Some(include_str!("../samples/confirmation.json")),
        REFUND_RECEIPT => Some(include_str!("../samples/refund-receipt.json")),
        EMERGENCY_LIST => Some(include_str!("../samples/emergency-list.json")),
        RECEIPT => Some(include_str!("../samples/receipt.json")),
        REPORT => Some(include_str!("../samples/report.json")),
        INVOICE => Some(include_str!("../samples/tax-invoice.json")),
        _ => None,
    }
}

/// The source of the built-in template called `name`.
pub fn source(name: &str) -> Option<&'static str> {
    TEMPLATES.iter().find(|(have, _)| *have == name).map(|(_, source)| *source)
}
