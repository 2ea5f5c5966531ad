//! An invoice in the syntax UN/CEFACT Cross Industry Invoice, with the profile EN 16931 of Factur-X 1.0. The schema fixes the order of
//! the elements. Comments name the business terms (BT) and rules (BR) of EN 16931-1, and the rules that XRechnung adds (BR-DE, PEPPOL).

use contracts::payments::HotelMethod;
use contracts::reservations::{
    BookingNumber, Buyer, Invoice, InvoiceContent, InvoiceLine, PaymentKind, PostalAddress, Seller,
};
use domain::{Currency, Date, Percent};
use guest_texts::{Locale, text};
use quick_xml::escape::escape;

use super::document::{buyer, described, method_text, vat_text};

const ROOT: &str = r#"<?xml version="1.0" encoding="UTF-8"?>
<rsm:CrossIndustryInvoice xmlns:rsm="urn:un:unece:uncefact:data:standard:CrossIndustryInvoice:100" xmlns:ram="urn:un:unece:uncefact:data:standard:ReusableAggregateBusinessInformationEntity:100" xmlns:qdt="urn:un:unece:uncefact:data:standard:QualifiedDataType:100" xmlns:udt="urn:un:unece:uncefact:data:standard:UnqualifiedDataType:100">"#;

/// The usual process of billing (PEPPOL-EN16931-R001).
const PROCESS: &str = "urn:fdc:peppol.eu:2017:poacc:billing:01:1.0";

/// The schemes of electronic addresses (EAS) that are VAT ids, by the prefix of the id.
const VAT_SCHEMES: &str = "AT:9914 BE:9925 BG:9926 CH:9927 CY:9928 CZ:9929 DE:9930 EE:9931 EL:9933 ES:9920 FR:9957 GB:9932 HR:9934 \
    HU:9910 IE:9935 IT:0211 LI:9936 LT:9937 LU:9938 LV:9939 MT:9943 NL:9944 PL:9945 PT:9946 RO:9947 SI:9949 SK:9950";

/// The XML file in the words of this release.
pub(super) fn file(invoice: &Invoice) -> String {
    let content = &invoice.content;
    let locale = guest_texts::locale(&content.language);
    let booking = content.subject.reservation().map(BookingNumber::from);
    let guest = booking
        .and(invoice.recipient.as_ref())
        .map(|to| text!(locale, "line", label = text!(locale, "guest"), value = &to.guest_name));
    let notes = [
        content.is_test.then(|| text!(locale, "banner-invoice")),
        booking.map(|booking| {
            text!(locale, "line", label = text!(locale, "booking"), value = booking.to_string())
        }),
        guest,
        content.seller.invoicing.footer.clone(),
    ];
    let document = [
        leaf("ID", &content.number),
        // UNTDID 1001: a credit note, or a commercial invoice.
        leaf("TypeCode", if content.cancels.is_some() { "381" } else { "380" }),
        date("IssueDateTime", "udt", content.issued_on),
        notes.into_iter().flatten().chain(amount_notes(content, locale)).map(|text| note(&text)).collect(),
    ];
    let lines: String = (1..)
        .zip(described(invoice))
        .map(|(number, one)| line(number, one.line, &one.text, content.currency))
        .collect();
    let delivery =
        node("ActualDeliverySupplyChainEvent", [date("OccurrenceDateTime", "udt", content.stay.1)]);
    format!(
        "{ROOT}<rsm:ExchangedDocumentContext>{}{}</rsm:ExchangedDocumentContext><rsm:ExchangedDocument>{}</rsm:ExchangedDocument>\
         <rsm:SupplyChainTradeTransaction>{lines}{}{}{}</rsm:SupplyChainTradeTransaction></rsm:CrossIndustryInvoice>\n",
        node("BusinessProcessSpecifiedDocumentContextParameter", [leaf("ID", PROCESS)]),
        node("GuidelineSpecifiedDocumentContextParameter", [leaf("ID", "urn:cen.eu:en16931:2017")]),
        document.concat(),
        agreement(invoice),
        node("ApplicableHeaderTradeDelivery", [delivery]),
        settlement(content, &payment_means(invoice, locale)),
    )
}

/// EN 16931 has no terms for the names of taxes, for single payments and for write-offs, so they are notes.
fn amount_notes(content: &InvoiceContent, locale: Locale) -> Vec<String> {
    let taxed = content.vat.iter().filter(|vat| vat.rate.is_some());
    let paid = content.payments.iter().map(|one| {
        let label = [text!(locale, "payment"), one.date.to_string(), method_text(locale, one.method)];
        (label.join(" · "), one.amount)
    });
    let written_off =
        (content.written_off > 0).then(|| (text!(locale, "folio-write-off"), content.written_off));
    let currency = content.currency;
    let text = |(label, minor): (String, i64)| {
        text!(locale, "line", label = label, value = format!("{} {currency}", amount(minor, currency)))
    };
    taxed.map(|vat| (vat_text(content, vat), vat.amount)).chain(paid).chain(written_off).map(text).collect()
}

fn note(text: &str) -> String {
    node("IncludedNote", [leaf("Content", text)])
}

fn line(number: u32, line: &InvoiceLine, text: &str, currency: Currency) -> String {
    // The price is that of the whole quantity, so that nothing is rounded. It is never negative (BR-27); the quantity can be.
    let quantity = |name: &str, sign: i64| {
        with(name, r#" unitCode="C62""#, &(i64::from(line.quantity) * sign).to_string())
    };
    let price = [leaf("ChargeAmount", &amount(line.net.abs(), currency)), quantity("BasisQuantity", 1)];
    let tax = [leaf("TypeCode", "VAT"), category(line.rate), percent(line.rate)];
    let settlement = [
        node("ApplicableTradeTax", tax),
        period(line.dates),
        node(
            "SpecifiedTradeSettlementLineMonetarySummation",
            [leaf("LineTotalAmount", &amount(line.net, currency))],
        ),
    ];
    node(
        "IncludedSupplyChainTradeLineItem",
        [
            node("AssociatedDocumentLineDocument", [leaf("LineID", &number.to_string())]),
            node("SpecifiedTradeProduct", [leaf("Name", text)]),
            node("SpecifiedLineTradeAgreement", [node("NetPriceProductTradePrice", price)]),
            node(
                "SpecifiedLineTradeDelivery",
                [quantity("BilledQuantity", if line.net < 0 { -1 } else { 1 })],
            ),
            node("SpecifiedLineTradeSettlement", settlement),
        ],
    )
}

/// The seller and the buyer.
fn agreement(invoice: &Invoice) -> String {
    let seller = &invoice.content.seller;
    let buyer = buyer(invoice);
    let registration = |scheme: &str, id: &str| {
        node("SpecifiedTaxRegistration", [with("ID", &format!(r#" schemeID="{scheme}""#), id)])
    };
    let seller_vat = vat_id(&seller.vat_id);
    let buyer_vat = buyer.vat_id.as_deref().and_then(vat_id);
    let legal_name = seller.invoicing.legal_name.as_ref();
    let routing = buyer_address(&buyer).filter(|_| is_xrechnung(invoice));
    let seller = [
        // A tax number other than a VAT id (BT-32) does not identify the seller by itself (BR-CO-26).
        if seller_vat.is_none() { leaf("ID", &seller.vat_id) } else { String::new() },
        leaf("Name", legal_name.unwrap_or(&seller.trading_name)),
        node(
            "SpecifiedLegalOrganization",
            legal_name.map(|_| leaf("TradingBusinessName", &seller.trading_name)),
        ),
        contact(seller),
        address(&seller.address),
        node(
            "URIUniversalCommunication",
            seller.email.as_ref().map(|email| with("URIID", r#" schemeID="EM""#, email)),
        ),
        seller_vat.map_or_else(|| registration("FC", &seller.vat_id), |id| registration("VA", &id)),
    ];
    let other_id = buyer.vat_id.as_ref().filter(|_| buyer_vat.is_none());
    let party = [
        leaf("Name", &buyer.name),
        node("SpecifiedLegalOrganization", other_id.map(|id| leaf("ID", id))),
        address(&buyer.address),
        node("URIUniversalCommunication", routing),
        buyer_vat.map(|id| registration("VA", &id)).unwrap_or_default(),
    ];
    node(
        "ApplicableHeaderTradeAgreement",
        [
            leaf("BuyerReference", buyer.reference.as_deref().unwrap_or_default()),
            node("SellerTradeParty", seller),
            node("BuyerTradeParty", party),
        ],
    )
}

/// Whether XRechnung's rules are meant to apply. They are German, and need the buyer's reference (BR-DE-15).
fn is_xrechnung(invoice: &Invoice) -> bool {
    invoice.content.seller.address.country == "DE" && buyer(invoice).reference.is_some()
}

/// The seller's contact (BR-DE-2).
fn contact(seller: &Seller) -> String {
    let ways = [
        node(
            "TelephoneUniversalCommunication",
            seller.phone.as_ref().map(|phone| leaf("CompleteNumber", phone)),
        ),
        node("EmailURIUniversalCommunication", seller.email.as_ref().map(|email| leaf("URIID", email))),
    ]
    .concat();
    if ways.is_empty() {
        ways
    } else {
        node("DefinedTradeContact", [leaf("DepartmentName", &seller.trading_name), ways])
    }
}

/// The buyer's electronic address (PEPPOL-EN16931-R010) is its VAT id. A German authority has none, and its reference is its Leitweg-ID.
fn buyer_address(buyer: &Buyer) -> Option<String> {
    let by_vat_id = buyer.vat_id.as_deref().and_then(vat_id).and_then(|id| {
        let mut schemes = VAT_SCHEMES.split(' ').filter_map(|entry| entry.split_once(':'));
        let (_, scheme) = schemes.find(|(prefix, _)| id.starts_with(*prefix))?;
        Some((scheme, id))
    });
    let by_reference =
        buyer.reference.clone().filter(|_| buyer.address.country == "DE").map(|id| ("0204", id));
    by_vat_id.or(by_reference).map(|(scheme, id)| with("URIID", &format!(r#" schemeID="{scheme}""#), &id))
}

/// An invoice has one means of payment (CII-SR-467): a transfer for an open amount, or else that of its largest payment. The codes are
/// those of UNTDID 4461.
fn payment_means(invoice: &Invoice, locale: Locale) -> String {
    let content = &invoice.content;
    let terms = &invoice.content.seller.invoicing;
    let transfer = PaymentKind::AtHotel(HotelMethod::BankTransfer);
    let asks_for_transfer = content.cancels.is_none() && content.due() > 0 && terms.iban.is_some();
    let largest = content.payments.iter().max_by_key(|one| one.amount).map(|one| one.method);
    let method = if asks_for_transfer { Some(transfer) } else { largest };
    let code = match method {
        Some(PaymentKind::AtHotel(method)) if method.is_cash() => "10",
        // A credit transfer requires an account (BR-61). Without one, use "payment to bank account".
        Some(PaymentKind::AtHotel(HotelMethod::BankTransfer)) if terms.iban.is_some() => "30",
        Some(PaymentKind::AtHotel(HotelMethod::BankTransfer)) => "42",
        // "Bank card" requires digits of the card number (BR-DE-24), which are unknown here. Use "online
        // payment service" or "mutually defined".
        Some(PaymentKind::Online) if is_xrechnung(invoice) => "68",
        Some(PaymentKind::AtHotel(HotelMethod::CardTerminal)) if is_xrechnung(invoice) => "ZZZ",
        Some(PaymentKind::Online | PaymentKind::AtHotel(HotelMethod::CardTerminal)) => "48",
        // "Not defined", because every document needs a code (BR-DE-1).
        Some(PaymentKind::AtHotel(_) | PaymentKind::Elsewhere) | None => "1",
    };
    let account = terms.iban.as_ref().filter(|_| method == Some(transfer)).map(|iban| {
        let bank = terms.bic.as_ref().map(|bic| leaf("BICID", bic));
        let account = node("PayeePartyCreditorFinancialAccount", [leaf("IBANID", iban)]);
        [account, node("PayeeSpecifiedCreditorFinancialInstitution", bank)].concat()
    });
    let text = method.map(|method| leaf("Information", &method_text(locale, method)));
    node(
        "SpecifiedTradeSettlementPaymentMeans",
        [Some(leaf("TypeCode", code)), text, account].into_iter().flatten(),
    )
}

/// Payment, VAT and totals.
fn settlement(content: &InvoiceContent, means: &str) -> String {
    let currency = content.currency;
    let money = |name: &str, minor: i64| leaf(name, &amount(minor, currency));
    let breakdown = content.vat.iter().map(|vat| {
        let reason = vat.rate.map_or_else(|| vat_text(content, vat), |_| String::new());
        let amount = money("CalculatedAmount", vat.amount);
        let base = money("BasisAmount", vat.net);
        let exemption = leaf("ExemptionReason", &reason);
        node(
            "ApplicableTradeTax",
            [amount, leaf("TypeCode", "VAT"), exemption, base, category(vat.rate), percent(vat.rate)],
        )
    });
    let totals = [
        money("LineTotalAmount", content.net()),
        money("TaxBasisTotalAmount", content.net()),
        with(
            "TaxTotalAmount",
            &format!(r#" currencyID="{currency}""#),
            &amount(content.vat_total(), currency),
        ),
        money("GrandTotalAmount", content.net() + content.vat_total()),
        money("TotalPrepaidAmount", content.paid + content.written_off),
        money("DuePayableAmount", content.due()),
    ];
    let cancelled = content.cancels.as_ref().map(|invoice| {
        [leaf("IssuerAssignedID", &invoice.number), date("FormattedIssueDateTime", "qdt", invoice.issued_on)]
            .concat()
    });
    node(
        "ApplicableHeaderTradeSettlement",
        [
            leaf("PaymentReference", &content.number),
            leaf("InvoiceCurrencyCode", currency.code()),
            means.to_owned(),
            breakdown.collect(),
            // The invoicing period (BG-14).
            content.subject.company().map(|_| period(content.stay)).unwrap_or_default(),
            node("SpecifiedTradePaymentTerms", [date("DueDateDateTime", "udt", content.due_on)]),
            node("SpecifiedTradeSettlementHeaderMonetarySummation", totals),
            node("InvoiceReferencedDocument", cancelled),
        ],
    )
}

fn address(address: &PostalAddress) -> String {
    // EN 16931 has its own code for Kosovo.
    let country = if address.country == "XK" { "1A" } else { &address.country };
    let parts = [
        ("PostcodeCode", &*address.postcode),
        ("LineOne", &address.street),
        ("CityName", &address.city),
        ("CountryID", country),
    ];
    node("PostalTradeAddress", parts.map(|(name, text)| leaf(name, text)))
}

/// A tax number without its spaces, if it begins with the code of a country as a VAT id does (BR-CO-9).
pub(super) fn vat_id(number: &str) -> Option<String> {
    let id = number.replace(' ', "").to_ascii_uppercase();
    let prefix = id.get(..2)?;
    (["EL", "XI"].contains(&prefix) || (prefix != "XK" && gazetteer::country(prefix).is_some())).then_some(id)
}

/// UNTDID 5305: exempt, zero-rated or standard. "Outside the scope" cannot be combined with other categories (BR-O-11).
fn category(rate: Option<Percent>) -> String {
    leaf("CategoryCode", rate.map_or("E", |rate| if rate.millionths() == 0 { "Z" } else { "S" }))
}

fn percent(rate: Option<Percent>) -> String {
    leaf("RateApplicablePercent", &rate.unwrap_or_default().to_f64().to_string())
}

fn period((first, last): (Date, Date)) -> String {
    node("BillingSpecifiedPeriod", [date("StartDateTime", "udt", first), date("EndDateTime", "udt", last)])
}

fn date(name: &str, namespace: &str, date: Date) -> String {
    let day = date.civil().strftime("%Y%m%d");
    node(name, [format!(r#"<{namespace}:DateTimeString format="102">{day}</{namespace}:DateTimeString>"#)])
}

/// Minor units as a decimal number, without the third decimal, which is 0 in amounts that can be charged.
fn amount(minor: i64, currency: Currency) -> String {
    let digits = render::minor_digits(currency.code()).unwrap_or(2);
    let (minor, digits) = if digits == 3 { (minor / 10, 2) } else { (minor, digits) };
    render::decimal(minor, digits)
}

/// An element with other elements; nothing if there are none.
fn node(name: &str, children: impl IntoIterator<Item = String>) -> String {
    let children: String = children.into_iter().collect();
    if children.is_empty() { children } else { format!("<ram:{name}>{children}</ram:{name}>") }
}

/// An element with a text; nothing if that is empty.
fn leaf(name: &str, text: &str) -> String {
    with(name, "", text)
}

fn with(name: &str, attributes: &str, text: &str) -> String {
    // XML 1.0 cannot express these.
    let text =
        text.replace(|letter: char| letter.is_control() || matches!(letter, '\u{fffe}' | '\u{ffff}'), " ");
    if text.trim().is_empty() {
        String::new()
    } else {
        format!("<ram:{name}{attributes}>{}</ram:{name}>", escape(text))
    }
}
