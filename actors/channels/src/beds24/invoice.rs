//! The invoice items of a booking, sorted by their subtypes. The list of subtypes is in Beds24's OpenAPI document.

use serde_json::Value;

use super::texts::lower;
use super::values::{Scale, decimal, integer, text};

/// Words for taxes that are part of the price of a night, as in the hotel's own prices.
const VAT_WORDS: &str = "vat iva tva mwst ust btw dph moms mva alv ddv pdv áfa φπα ндс gst hst igic igv kdv sales added \
    goods consumption mehrwertsteuer umsatzsteuer 消費税";
/// Names of the sum of all taxes.
const TAX_TOTALS: [&str; 6] = ["tax", "taxes", "total tax", "total taxes", "taxes and fees", "taxes & fees"];
/// Parts of the names of tourist taxes.
const TOURIST_STEMS: &str = "city touris turis turís toerist sejour séjour soggiorno kurtax kurabg ortstax nächtig \
    übernacht beherberg bettenst occupancy lodging accommodation municipal local visitor environment climate περιβαλλ \
    ανθεκτικ pobyt městsk miejscow 宿泊税 入湯税";

/// The meaning of an item.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// The room, its VAT, or a discount.
    Room,
    /// The portal's whole price, which other items may repeat.
    Total,
    TouristTax,
    /// Cleaning, or another charge that is not for the room.
    Extra,
    UnknownCharge,
    /// By the portal.
    Collected,
    /// The amount on a virtual card.
    Card,
    /// To the hotel.
    Paid,
    UnknownPayment,
}

impl Kind {
    pub const fn is_charge(self) -> bool {
        matches!(self, Self::Room | Self::Total | Self::TouristTax | Self::Extra | Self::UnknownCharge)
    }
}

pub(super) struct Item {
    pub kind: Kind,
    pub subtype: Option<i64>,
    pub name: String,
    /// In minor units. A charge and a payment are both positive.
    pub amount: i64,
    /// Whether it is the fee for a cancellation or a no-show.
    pub is_fee: bool,
    /// Its own values, for staff.
    pub shown: String,
}

pub(super) fn read(listed: &[Value], scale: Scale) -> Vec<Item> {
    let mut items: Vec<_> = listed.iter().map(|one| item(one, scale)).collect();
    // A portal or a gateway cannot refund what it has not taken. Without any payment, its positive amounts are payments.
    if items.iter().all(|one| one.kind.is_charge() || one.amount <= 0) {
        for (one, given) in items.iter_mut().zip(listed) {
            if matches!(one.subtype, Some(201..=203 | 205 | 206)) && scale.read(&given["amount"]).is_some() {
                one.amount = one.amount.abs();
            }
        }
    }
    items
}

fn item(item: &Value, scale: Scale) -> Item {
    let subtype = integer::<i64>(&item["subType"]);
    let is_payment = item["type"] == "payment" || (item["type"].is_null() && subtype >= Some(200));
    // A payment has the quantity -1, and so a negative total.
    let sign = if is_payment { -1.0 } else { 1.0 };
    let total = decimal(&item["lineTotal"])
        .or_else(|| Some(decimal(&item["amount"])? * decimal(&item["qty"]).unwrap_or(sign)));
    let amount = total.map_or(0, |total| scale.minor(total * sign));
    let whole = lower(&item["description"]);
    // "City tax incl. VAT" is no VAT, and "Room incl. city tax" is no tax.
    let cut = ["incl", "inkl", "excl", "exkl"].iter().filter_map(|word| whole.find(*word)).min();
    let name = cut.filter(|at| *at > 1).map_or(whole.as_str(), |at| whole[..at].trim_end_matches([' ', '(']));
    let is_tax =
        !name.contains("taxi") && has_any(name, "tax tassa tasa imposta belasting abgabe steuer levy");
    let is_open = has_any(&lower(&item["status"]), "pending fail declin unpaid cancel void");
    let kind = match subtype {
        Some(206) if is_payment => Kind::Card,
        _ if total.is_none() || (is_payment && is_open) => Kind::UnknownPayment,
        Some(202) if is_payment => Kind::Collected,
        Some(200 | 201 | 203..=205 | 208 | 210 | 212 | 213) if is_payment => Kind::Paid,
        _ if is_payment || text(&item["type"]).is_some_and(|kind| kind != "charge") => Kind::UnknownPayment,
        Some(101) => Kind::Total,
        Some(0..=12 | 15..=17) if amount < 0 || is_vat(name) => Kind::Room,
        Some(3 | 10 | 16) if name.is_empty() || is_tourist_tax(name) => Kind::TouristTax,
        Some(0 | 2 | 4 | 6 | 7 | 11 | 12) if is_tax && is_tourist_tax(name) => Kind::TouristTax,
        None | Some(0 | 1 | 5..=9 | 18 | 20) => Kind::Room,
        Some(3 | 10 | 16) if has_any(name, "clean service") => Kind::Extra,
        Some(2 | 4 | 11 | 12 | 15 | 17) => Kind::Extra,
        // Among them are a tax of an unknown kind, and 14, a security deposit.
        Some(_) => Kind::UnknownCharge,
    };
    let fields = ["type", "subType", "description", "status", "qty", "amount", "lineTotal"];
    let shown = fields.iter().filter_map(|field| Some(format!("{field}: {}", text(&item[*field])?)));
    Item {
        // An item of 0 is only a note, such as "pays on arrival".
        kind: if total.is_some() && amount == 0 && !kind.is_charge() && kind != Kind::Card {
            Kind::Paid
        } else {
            kind
        },
        subtype,
        name: text(&item["description"]).unwrap_or_default(),
        amount: if subtype == Some(213) { -amount.abs() } else { amount },
        is_fee: kind.is_charge()
            && ["cancel fee", "cancellation fee", "no show", "no-show"].iter().any(|fee| name.contains(fee)),
        shown: shown.collect::<Vec<_>>().join(", "),
    }
}

/// `name` is in lower case.
pub(super) fn is_vat(name: &str) -> bool {
    let mut words = name.split(|letter: char| !letter.is_alphabetic());
    TAX_TOTALS.contains(&name) || words.any(|word| VAT_WORDS.split_whitespace().any(|vat| vat == word))
}

/// `name` is in lower case.
pub(super) fn is_tourist_tax(name: &str) -> bool {
    has_any(&name.replace("electricity", ""), TOURIST_STEMS)
}

/// Whether `text` contains one of the words of `parts`.
pub(super) fn has_any(text: &str, parts: &str) -> bool {
    parts.split_whitespace().any(|part| text.contains(part))
}
