//! The bill to hand over: one payer's part of the folio as it is now. It is no tax document, so it has no number and is not stored.

use contracts::pdf::{self, RenderDocument};
use contracts::reservations::{BookingNumber, FolioItem, Payer, PaymentKind, Reservation, VatAmount};
use domain::{Hotel, Percent};
use group::{Call, Client, Failure};
use guest_texts::{FolioRow, GuestFile, Locale, text};
use protocol::Timestamp;
use serde_json::{Value, json};

use super::document::{method_text, vat_name};
use super::issue::{address_of, language_of, stay_of};
use super::lines;
use crate::documents::booking_links::BookingLinks;
use crate::documents::{hotel_time, instant};
use crate::frame::zone;

const TEMPLATE: &str = include_str!("../../templates/bill.md");

/// The bill of one payer. The caller must have verified that the reader may see it.
pub struct Bill<'a> {
    pub reservation: &'a Reservation,
    pub hotel: &'a Hotel,
    pub payer: Payer,
    /// The payer's name, if that is a company.
    pub company: Option<String>,
}

impl Bill<'_> {
    /// The name of its file, in the guest's language.
    pub fn file_name(&self) -> String {
        GuestFile::Bill.name(self.locale(), BookingNumber::from(self.reservation.id))
    }

    /// Renders the file. `call` is made as `reservations`.
    ///
    /// # Errors
    /// When `pdf` refuses the request or is unavailable.
    pub async fn pdf(
        &self,
        client: &Client,
        call: &Call,
        links: &BookingLinks,
    ) -> Result<Vec<u8>, Failure<pdf::Refusal>> {
        let now = hotel_time(client, call, links, self.hotel.id).await;
        let brand = guest_texts::brand(client, call, self.hotel.id).await;
        // It is drawn like an invoice's text: it can be as long, and no template may remove its notice.
        let request = RenderDocument {
            template: pdf::INVOICE.to_owned(),
            data_json: json!({ "brand": brand }).to_string(),
            issued: Some(self.text(now, links.is_test(self.hotel, self.reservation))),
        };
        client.call(call, request).await
    }

    /// The Markdown from which the file is drawn.
    pub fn text(&self, now: Timestamp, is_test: bool) -> String {
        let Self { reservation, hotel, payer, .. } = *self;
        let locale = self.locale();
        let mut rows = guest_texts::folio_rows(locale, &reservation.folio, payer, &hotel.translations);
        rows.sort_by_key(|row| row.date);
        let (charges, payments): (Vec<_>, Vec<_>) = rows.into_iter().partition(|row| row.item.is_charge());
        let [charges, payments] =
            [charges, payments].map(|own| own.iter().map(|row| self.row(row)).collect::<Vec<_>>());
        let (label, amount) = match reservation.folio.sum_of(payer, |_| true) {
            balance if payer.company().is_some() => (text!(locale, "bill-on-account"), balance),
            balance if balance < 0 => (text!(locale, "bill-credit"), -balance),
            balance => (text!(locale, "invoice-due"), balance),
        };
        let address = address_of(hotel);
        let (check_in, check_out) = stay_of(reservation, payer);
        let data = json!({
            "language": language_of(reservation, hotel), "test": is_test, "currency": reservation.currency.code(),
            "issued_at": instant(now), "issued_on": zone::today(&zone::named(&hotel.time_zone), now).to_string(),
            "hotel": { "name": hotel.name, "street": address.street, "town": address.town(), "country": address.country },
            "guest_name": guest_texts::guest_name(locale, reservation.name_of_payer(payer)), "company": self.company,
            "booking": {
                "number": BookingNumber::from(reservation.id).to_string(),
                "check_in": check_in.to_string(), "check_out": check_out.to_string(),
            },
            "charges": charges, "total": reservation.folio.sum_of(payer, FolioItem::is_charge),
            "payments": payments, "balance": { "label": label, "amount": amount }, "vat": self.vat(),
        });
        guest_texts::issued::text(TEMPLATE, &data)
    }

    /// The charges by VAT rate, as an invoice would state them, for hotels that write theirs in another system.
    fn vat(&self) -> Option<Value> {
        let standing = self.reservation.folio.standing().map(|(_, line)| line);
        let charges: Vec<_> = standing
            .filter(|line| line.payer == self.payer && line.item.is_charge() && line.amount != 0)
            .collect();
        let mut draft = lines::of_charges(self.reservation, &charges);
        draft.fit(self.reservation.currency);
        let row = |vat: &VatAmount| {
            let (percent, gross) = (vat.rate.map(Percent::to_f64), vat.net + vat.amount);
            json!({ "percent": percent, "net": vat.net, "amount": vat.amount, "gross": gross })
        };
        let rates: Vec<_> = draft.vat.iter().map(row).collect();
        let has_vat = draft.vat.iter().any(|vat| vat.rate.is_some());
        has_vat.then(|| json!({ "name": vat_name(self.locale(), &draft.vat), "rates": rates }))
    }

    fn locale(&self) -> Locale {
        guest_texts::locale(language_of(self.reservation, self.hotel))
    }

    fn row(&self, row: &FolioRow) -> Value {
        let mut payments = self.reservation.billing.payments.iter();
        let text = match payments.find(|one| row.item == FolioItem::Payment { payment: one.id }) {
            Some(payment) => {
                let method = payment.method.map_or(PaymentKind::Online, PaymentKind::AtHotel);
                format!("{} · {}", row.text, method_text(self.locale(), method))
            }
            None => row.text.clone(),
        };
        json!({ "text": text, "date": row.date.to_string(), "amount": row.amount })
    }
}
