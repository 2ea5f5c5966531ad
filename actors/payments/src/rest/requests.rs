//! The bodies of requests.

use api_types::Payer;
use contracts::payment_input::RefundTerms;
use contracts::reservations::{LineNumbers, Reason, is_web_url};
use domain::input::{Amount, MethodCode, PositiveAmount};
use domain::{Date, InvoiceId, ReservationId};
use input::{Code, Faults, Input, Shape, Value, text_form};

/// A payment to start.
#[derive(Input)]
#[input(check = Self::check_members)]
pub(super) struct PaymentCreate {
    /// The reservation.
    pub reservation_id: ReservationId,
    /// The bank's id of a card, `pm_…`. Card numbers are sent to the bank only. For staff also `cash`, `card_terminal` and
    /// `bank_transfer`: the guest paid the hotel directly. With `pm_saved`, a guest who is present pays a pending change with the
    /// reservation's saved card.
    #[input(CardOrMethod)]
    pub payment_method: String,
    /// Where the guest returns to after 3-D Secure.
    #[input(Option<ReturnUrl>)]
    pub return_url: Option<String>,
    /// A part of the balance of a confirmed reservation, in minor units of its currency. By default all that is due; taxes that are paid
    /// at the hotel are part of that only for the methods of staff. By card, a hold and a change that waits for its payment are paid in
    /// full. Staff can enter any amount above 0.
    #[input(Option<Amount>)]
    pub amount: Option<i64>,
    /// For the methods of staff: the invoice that it settles. `amount` is then by default the amount due on that document. Without it,
    /// a payment settles the invoices without days to pay and then the rest of the guest's part, unless it is a bank transfer of exactly
    /// an invoice's open amount.
    pub invoice_id: Option<InvoiceId>,
    /// The booker or a guest, for whose lines alone it is. `amount` is then by default that payer's balance. Without it and without
    /// `invoice_id`, it is the booker's, and pays for the other guests as far as it exceeds the booker's balance.
    pub payer: Option<Payer>,
    /// For the methods of staff: the day on which the money arrived, today at the latest. The journal has it on the open day all the same.
    pub value_date: Option<Date>,
}

impl PaymentCreate {
    pub fn is_by_card(&self) -> bool {
        self.payment_method.starts_with("pm_")
    }

    fn check_members(&self, faults: &mut Faults) {
        let card = ("payment_method: pm_…", self.is_by_card());
        faults.forbid_with(("value_date", self.value_date.is_some()), card);
        faults.forbid_with(("invoice_id", self.invoice_id.is_some()), card);
        // A company pays on its own account.
        let is_person = self.payer.is_none_or(|payer| !payer.is_company());
        faults.require(
            "payer/kind",
            is_person,
            Code::new("not-a-choice").with("values", "`booker`, `guest`"),
        );
    }
}

/// A refund to create.
#[derive(Input)]
pub(super) struct RefundCreate {
    /// In minor units of the payment's currency; by default all that is left.
    #[input(Option<PositiveAmount>)]
    pub amount: Option<i64>,
    #[input(flatten)]
    pub terms: RefundTerms,
    /// The folio's charges that the discount lowers. It then takes back exactly their taxes, and `amount` is by default all that is left
    /// of them. Without them, it lowers the payer's nights first.
    #[input(LineNumbers, sparse)]
    pub line_numbers: Vec<u32>,
}

/// How a guest was paid in another way.
#[derive(Input)]
pub(super) struct RefundSettle {
    /// For example `Bank transfer of 24 November`.
    #[input(Reason)]
    pub note: String,
    /// The way in which the money went out, for the books: not `card`. By default that of a payment at the hotel, or else
    /// `bank_transfer`.
    #[input(Option<MethodCode>)]
    pub payment_method: Option<String>,
}

/// Credit that moves to another reservation.
#[derive(Input)]
pub(super) struct CreditMove {
    /// The reservation that gets it: another one of the hotel, in the same currency, that has been confirmed.
    pub reservation_id: ReservationId,
    /// In minor units of the payment's currency. By default the payer's credit, as far as the payment reaches.
    #[input(Option<PositiveAmount>)]
    pub amount: Option<i64>,
}

/// How the bank has decided a dispute: if it is `won`, the hotel keeps the money; if it is `lost`, the cardholder does.
#[derive(Clone, Copy, PartialEq, Eq, Input)]
pub(super) enum DisputeOutcome {
    Won,
    Lost,
}

/// The bank's decision of a dispute of an imported payment.
#[derive(Input)]
pub(super) struct DisputeDecision {
    /// As the bank's dashboard shows it.
    pub outcome: DisputeOutcome,
}

/// The bank's id of a card, or a method of the hotel.
struct CardOrMethod;

text_form!(
    CardOrMethod,
    String,
    Shape::matching("^(pm_[A-Za-z0-9_]+|[a-z][a-z0-9_]{1,19})$", 2, 255),
    Code::new("not-a-payment-method"),
    String::new(),
    |text| is_card_or_method(text).then(|| text.to_owned())
);

fn is_card_or_method(text: &str) -> bool {
    let Some(card) = text.strip_prefix("pm_") else {
        let mut faults = Faults::default();
        MethodCode::read(&Value::from(text), &mut faults);
        return faults.is_empty();
    };
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'_';
    !card.is_empty() && text.len() <= 255 && card.bytes().all(is_plain)
}

struct ReturnUrl;

text_form!(
    ReturnUrl,
    String,
    Shape::matching("^https?://[!-~]+$", 8, 2048),
    Code::new("url-not-absolute"),
    String::new(),
    |text| is_web_url(text).then(|| text.to_owned())
);
