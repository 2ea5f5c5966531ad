//! The ways in which a hotel takes money itself.
//!
//! A payment stores its method with the id, the name and the kind that it had then. So receipts, invoices and the journal need no
//! settings, and renaming or removing a method changes nothing in the past.

use input::{Code, Faults, Input, Text};
use serde::{Deserialize, Serialize};

use crate::{Hotel, slug};

/// The longest id of a method, in characters.
const ID_CHARS_MAX: usize = 20;
/// The longest name of a method, in bytes of UTF-8.
const TEXT_BYTES_MAX: usize = 48;
/// The codes that REST has for money that no method of the hotel's list takes.
const RESERVED: [&str; 6] =
    ["card", "cash", "card_terminal", "bank_transfer", "moved_credit", "paid_elsewhere"];

/// A payment method that the hotel takes beside `cash`, `card_terminal` and `bank_transfer`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct NamedMethod {
    /// Its code in payments, and part of the name of its account in the journal: a small letter, then also digits and `_`. Send it again with a
    /// new name. Absent: one that is made of the name.
    #[input(Text<0, ID_CHARS_MAX>, default)]
    pub id: String,
    /// The name at the desk, and on receipts and invoices. Scripts other than the Latin one allow fewer characters.
    #[input(Text<1, 40>)]
    pub name: String,
    /// The account of its money.
    #[input(default = MethodKind::Clearing)]
    pub kind: MethodKind,
    /// Whether staff can choose it.
    #[input(default = true)]
    pub active: bool,
}

/// The account of a method's money: a `clearing` account of its own, the `cash` book, or the liability for gift vouchers (`voucher`).
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Input)]
pub enum MethodKind {
    Clearing,
    Cash,
    Voucher,
}

/// How a guest or a company paid the hotel. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum HotelMethod {
    Cash,
    CardTerminal,
    BankTransfer,
    /// Credit that has moved between two bookings. Staff cannot choose it.
    MovedCredit,
    /// A [`NamedMethod`], as it was at the time of the payment.
    Named {
        id: MethodText,
        name: MethodText,
        kind: MethodKind,
    },
}

/// The id or the name of a method. It has a fixed size, so that payments and the keys of figures stay `Copy`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, derive_more::Debug)]
#[serde(try_from = "String", into = "String")]
#[debug("{:?}", self.as_str())]
pub struct MethodText([u8; TEXT_BYTES_MAX]);

impl HotelMethod {
    /// The methods that every hotel has.
    pub const BUILT_IN: [Self; 3] = [Self::Cash, Self::CardTerminal, Self::BankTransfer];

    /// Its code in REST and in forms. The bank's payment methods begin with `pm_`.
    pub fn as_str(&self) -> &str {
        match self {
            Self::Cash => "cash",
            Self::CardTerminal => "card_terminal",
            Self::BankTransfer => "bank_transfer",
            Self::MovedCredit => "moved_credit",
            Self::Named { id, .. } => id.as_str(),
        }
    }

    /// Its name in English, or in the hotel's own words.
    pub fn label(&self) -> &str {
        match self {
            Self::Cash => "Cash",
            Self::CardTerminal => "Card, at the hotel",
            Self::BankTransfer => "Bank transfer",
            Self::MovedCredit => "Moved between bookings",
            Self::Named { name, .. } => name.as_str(),
        }
    }

    /// The key of its name in the texts for guests; `None` if the hotel has named it.
    pub const fn message(self) -> Option<&'static str> {
        match self {
            Self::Cash => Some("method-cash"),
            Self::CardTerminal => Some("method-card-at-hotel"),
            Self::BankTransfer => Some("method-bank-transfer"),
            Self::MovedCredit => Some("method-moved-credit"),
            Self::Named { .. } => None,
        }
    }

    /// Whether it goes into the cash book.
    pub const fn is_cash(self) -> bool {
        matches!(self, Self::Cash | Self::Named { kind: MethodKind::Cash, .. })
    }
}

impl NamedMethod {
    /// `None` if its texts have not passed the hotel's check.
    pub fn to_method(&self) -> Option<HotelMethod> {
        let id = self.id.clone().try_into().ok()?;
        let name = self.name.clone().try_into().ok()?;
        Some(HotelMethod::Named { id, name, kind: self.kind })
    }
}

impl Hotel {
    /// The methods that staff can choose, in the order of their buttons.
    pub fn methods(&self) -> impl Iterator<Item = HotelMethod> {
        self.active_methods().filter(|method| self.takes_cash() || !method.is_cash())
    }

    /// The active method with this [code](HotelMethod::as_str). It finds cash even if that is turned off, so that the refusal can
    /// give the reason.
    pub fn method(&self, code: &str) -> Option<HotelMethod> {
        self.active_methods().find(|method| method.as_str() == code)
    }

    /// Whether [`Self::method`] finds it.
    pub fn has_method(&self, method: HotelMethod) -> bool {
        self.method(method.as_str()) == Some(method)
    }

    fn active_methods(&self) -> impl Iterator<Item = HotelMethod> {
        let named = self.payment_methods.iter().filter(|one| one.active).filter_map(NamedMethod::to_method);
        HotelMethod::BUILT_IN.into_iter().chain(named)
    }

    /// The amount in cash that settles an amount: the nearest multiple of [`Self::cash_step_amount`], and the higher of two.
    pub fn in_cash(&self, amount: i64) -> i64 {
        let step = self.cash_step_amount.unwrap_or(1).max(1);
        (amount + step / 2) / step * step
    }
}

/// Gives each method an id that no other has, and checks the step of cash.
pub(crate) fn check(hotel: &mut Hotel, faults: &mut Faults) {
    for index in 0..hotel.payment_methods.len() {
        let methods = &mut hotel.payment_methods;
        if methods[index].id.is_empty() {
            methods[index].id = new_id(&methods[index].name, methods);
        }
        let NamedMethod { id, name, .. } = &methods[index];
        let at = |field: &str| format!("payment_methods/{index}/{field}");
        faults.require(&at("id"), is_id(id), Code::new("not-a-method-id"));
        let max = name.char_indices().filter(|(at, one)| at + one.len_utf8() <= TEXT_BYTES_MAX).count();
        faults.require(&at("name"), name.len() <= TEXT_BYTES_MAX, Code::new("too-long").with("max", max));
    }
    let methods = || hotel.payment_methods.iter();
    faults.require_unique("payment_methods", "id", methods().map(|one| Some(&one.id)));
    faults.require_unique("payment_methods", "name", methods().map(|one| Some(&one.name)));
    let is_payable =
        hotel.cash_step_amount.is_none_or(|step| step % hotel.currency.rounding_increment() == 0);
    faults.require("cash_step_amount", is_payable, Code::new("not-a-cash-step"));
}

pub(crate) fn is_code(code: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'_';
    (2..=ID_CHARS_MAX).contains(&code.len())
        && code.starts_with(|first: char| first.is_ascii_lowercase())
        && code.bytes().all(is_plain)
}

fn is_id(id: &str) -> bool {
    is_code(id) && !id.starts_with("pm_") && !RESERVED.contains(&id)
}

/// `mb_way` for "MB WAY", or else `method_1`.
fn new_id(name: &str, methods: &[NamedMethod]) -> String {
    let numbered = (1..=methods.len()).map(|number| format!("method_{number}"));
    let mut ids = std::iter::once(slug(name).replace('-', "_")).chain(numbered);
    ids.find(|id| is_id(id) && methods.iter().all(|other| other.id != *id)).unwrap_or_default()
}

impl MethodText {
    pub fn as_str(&self) -> &str {
        str::from_utf8(&self.0).unwrap_or_default().trim_end_matches('\0')
    }
}

impl TryFrom<String> for MethodText {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        if !(1..=TEXT_BYTES_MAX).contains(&text.len()) || text.bytes().any(|byte| byte.is_ascii_control()) {
            return Err("not the id or the name of a payment method");
        }
        let mut bytes = [0; TEXT_BYTES_MAX];
        bytes[..text.len()].copy_from_slice(text.as_bytes());
        Ok(Self(bytes))
    }
}

impl From<MethodText> for String {
    fn from(text: MethodText) -> Self {
        text.as_str().to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_method_keeps_its_id_or_gets_a_free_one() {
        let named = |(id, name): (&str, &str)| NamedMethod {
            id: id.to_owned(),
            name: name.to_owned(),
            kind: MethodKind::Clearing,
            active: name != "Twint",
        };
        let methods = [("", "MB WAY"), ("", "Cash"), ("", "Сбер"), ("till", "At the bar"), ("", "Twint")];
        let mut hotel = Hotel { payment_methods: methods.map(named).to_vec(), ..Hotel::default() };
        check(&mut hotel, &mut Faults::default());
        let codes: Vec<_> = hotel.methods().skip(3).map(|method| method.as_str().to_owned()).collect();
        assert_eq!(codes, ["mb_way", "method_1", "method_2", "till"]);
        assert_eq!(hotel.method("method_2").unwrap().label(), "Сбер");
        assert_eq!((hotel.method("twint"), hotel.method("moved_credit")), (None, None));
    }

    #[test]
    fn cash_is_rounded_to_the_nearest_step() {
        let in_cash =
            |cash_step_amount, amount| Hotel { cash_step_amount, ..Hotel::default() }.in_cash(amount);
        assert_eq!([1_002, 1_003, 1_005].map(|amount| in_cash(Some(5), amount)), [1_000, 1_005, 1_005]);
        assert_eq!((in_cash(Some(100), 1_050), in_cash(None, 1_003)), (1_100, 1_003));
    }
}
