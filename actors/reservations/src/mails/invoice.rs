//! The mail with an invoice or a credit note. Only its payer receives it, unless staff send it.

use contracts::reservations::{
    BookingLink, GuestMessage, InvoiceDocument, InvoiceForm, InvoiceSubject, Payer, Reservation,
};
use domain::{Hotel, InvoiceId};
use group::{EffectContext, View};
use mail::{Attachment, Message};
use serde_json::json;

use super::{MailError, Mails, TIMEOUT, hotel_address, hotel_texts, marked, recipient_address};
use crate::guests::trees::GUESTS;
use crate::hotel::mail_limits::may_mail_typed_texts;
use crate::invoices::addressee::email_of;
use crate::invoices::document::{invoice_file_name, invoice_pdf, title};
use crate::invoices::queries;
use crate::records::{COMPANIES, HOTELS, INVOICES, RESERVATIONS};

/// A document with its addressee.
pub(crate) struct InvoiceMail {
    pub document: InvoiceDocument,
    /// `None` if it is not emailed when issued.
    pub email: Option<String>,
    hotel: Hotel,
    /// The name in the greeting. Empty if the mail must not contain it.
    name: String,
    /// Set only for a booker who can still add a billing address.
    link: Option<BookingLink>,
}

impl InvoiceMail {
    pub fn read(view: &View<'_>, id: InvoiceId) -> Option<Self> {
        let invoice = view.get(&INVOICES, &id)?;
        let hotel = invoice.content.hotel;
        let subject = invoice.content.subject;
        let form = invoice.content.form;
        let is_credit_note = invoice.content.cancels.is_some();
        let reservation = subject.reservation().and_then(|id| view.get(&RESERVATIONS, &id));
        let document = queries::document(view, invoice, reservation.as_ref());
        let payer = document.status.payer;
        let email = match subject {
            InvoiceSubject::Company(company) => view.get(&COMPANIES, &(hotel, company))?.details.email,
            InvoiceSubject::Reservation(_) => {
                email_of(reservation.as_ref()?, payer, form, |guest| view.get(&GUESTS, &(hotel, guest)))
            }
        };
        let lacks_address = |reservation: &Reservation| {
            form == InvoiceForm::Simplified
                && !is_credit_note
                && payer == Payer::Booker
                && reservation.booker.details.invoice.is_none()
        };
        let name = match &reservation {
            Some(reservation) if may_mail_typed_texts(reservation) => {
                reservation.name_of_payer(payer).to_owned()
            }
            Some(_) => String::new(),
            None => document.status.invoice.buyer().map(|buyer| buyer.name.clone()).unwrap_or_default(),
        };
        let link = reservation.filter(lacks_address).map(|reservation| reservation.link());
        Some(Self { document, email, hotel: view.get(&HOTELS, &hotel)?.hotel, name, link })
    }
}

impl Mails {
    pub(crate) async fn send_invoice(&self, context: &EffectContext, id: InvoiceId) -> Result<(), MailError> {
        let Some(message) = self.invoice_message(context, id, None).await? else { return Ok(()) };
        self.deliver(&message).await
    }

    /// The mail to the payer, or the message that staff have `written`. `None` if there is no recipient.
    pub(super) async fn invoice_message(
        &self,
        context: &EffectContext,
        id: InvoiceId,
        written: Option<&GuestMessage>,
    ) -> Result<Option<Message>, MailError> {
        let mail = context.read(move |view| InvoiceMail::read(view, id)).await?;
        let Some(InvoiceMail { document, email, hotel, mut name, link }) = mail else { return Ok(None) };
        let Some(email) = written.map_or(email, |own| own.to.clone()) else { return Ok(None) };
        // Staff can send to any address, so the guest's secret link is left out.
        let link = link.filter(|_| written.is_none());
        let own_text = hotel_texts::lines(written.map(|own| own.text.as_str()));
        if !own_text.is_empty() {
            name.clear();
        }
        let to = recipient_address("", &email)?;
        let call = context.call(TIMEOUT).await?;
        let invoice = &document.status.invoice;
        let rendered =
            invoice_pdf(&context.client, &call, invoice, &document.issued, &document.letterhead).await;
        let bytes = rendered.map_err(|failure| MailError::from_pdf("invoice", failure))?;
        let content = &invoice.content;
        let locale = guest_texts::locale(&content.language);
        let heading = format!("{} {} · {}", title(content), content.number, hotel.name);
        let subject =
            written.map(|own| &own.subject).filter(|own| !own.is_empty()).unwrap_or(&heading).clone();
        let brand = guest_texts::brand(&context.client, &call, hotel.id).await;
        let money = |amount: i64| crate::documents::money(amount, content.currency);
        let due = Some(document.status.open).filter(|open| *open > 0 && content.cancels.is_none());
        let data = json!({
            "total": money(content.total), "due": due.map(money), "own_text": own_text,
            "title": heading, "test": content.is_test, "public_url": self.links.root(), "time_zone": hotel.time_zone, "brand": brand,
            "hotel": {"name": hotel.name, "address": hotel.address, "city": hotel.city, "country": hotel.country},
            "booking": {"guest_name": name, "url": link.map(|link| self.links.secret_link(link))},
            "cancels": content.cancels.as_ref().map(|one| json!({"number": one.number, "issued_on": one.issued_on.to_string()})),
        });
        let (text, html) = self.render(locale, &data, "invoice.txt", Some("invoice.html"))?;
        let name = invoice_file_name(invoice) + ".pdf";
        let attachments = vec![Attachment { name, content_type: "application/pdf".into(), bytes }];
        let plain = self.plain(to, marked(locale, subject, content.is_test), text, &format!("invoice.{id}"));
        Ok(Some(Message { reply_to: hotel_address(&hotel), html, attachments, ..plain }))
    }
}
