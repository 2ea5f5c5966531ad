//! An invoice in the syntax UN/CEFACT Cross Industry Invoice, with the profile EN 16931 of Factur-X 1.0. The schema fixes the order of
//! the elements. Comments name the business terms (BT) and rules (BR) of EN 16931-1.

use contracts::reservations::{BookingNumber, Invoice, InvoiceContent, InvoiceLine, PostalAddress};
use domain::{Currency, Date, Percent};
use guest_texts::{Locale, text};
use quick_xml::escape::escape;

use super::document::{buyer, described};

const ROOT: &str = r#"<?xml version="1.0" encoding="UTF-8"?>
<rsm:CrossIndustryInvoice xmlns:rsm="urn:un:unece:uncefact:data:standard:CrossIndustryInvoice:100" xmlns:ram="urn:un:unece:uncefact:data:standard:ReusableAggregateBusinessInformationEntity:100" xmlns:qdt="urn:un:unece:uncefact:data:standard:QualifiedDataType:100" xmlns:udt="urn:un:unece:uncefact:data:standard:UnqualifiedDataType:100">"#;

/// The XML file.
pub fn of(invoice: &Invoice) -> String {
    let content = &invoice.content;
    let (locale, booking) =
        (guest_texts::locale(&content.language), content.subject.reservation().map(BookingNumber::from));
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
        notes.iter().flatten().map(|note| node("IncludedNote", [leaf("Content", note)])).collect(),
    ];
    let lines: String = (1..)
        .zip(described(invoice))
        .map(|(number, one)| line(number, one.line, &one.text, content.currency))
        .collect();
    let delivery =
        node("ActualDeliverySupplyChainEvent", [date("OccurrenceDateTime", "udt", content.stay.1)]);
    format!(
        "{ROOT}<rsm:ExchangedDocumentContext>{}</rsm:ExchangedDocumentContext><rsm:ExchangedDocument>{}</rsm:ExchangedDocument>\
         <rsm:SupplyChainTradeTransaction>{lines}{}{}{}</rsm:SupplyChainTradeTransaction></rsm:CrossIndustryInvoice>\n",
        node("GuidelineSpecifiedDocumentContextParameter", [leaf("ID", "urn:cen.eu:en16931:2017")]),
        document.concat(),
        agreement(invoice),
        node("ApplicableHeaderTradeDelivery", [delivery]),
        settlement(content, locale),
    )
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
    let (seller, buyer) = (&invoice.content.seller, buyer(invoice));
    let registration = |scheme: &str, id: &str| {
        node("SpecifiedTaxRegistration", [with("ID", &format!(r#" schemeID="{scheme}""#), id)])
    };
    let (seller_vat, buyer_vat) = (vat_id(&seller.vat_id), buyer.vat_id.as_deref().and_then(vat_id));
    let legal_name = seller.invoicing.legal_name.as_ref();
    let seller = [
        // Another tax number (BT-32) does not identify the seller by itself (BR-CO-26).
        if seller_vat.is_none() { leaf("ID", &seller.vat_id) } else { String::new() },
        leaf("Name", legal_name.unwrap_or(&seller.trading_name)),
        node(
            "SpecifiedLegalOrganization",
            legal_name.map(|_| leaf("TradingBusinessName", &seller.trading_name)),
        ),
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

/// Payment, VAT and totals.
fn settlement(content: &InvoiceContent, locale: Locale) -> String {
    let (currency, terms) = (content.currency, &content.seller.invoicing);
    let money = |name: &str, minor: i64| leaf(name, &amount(minor, currency));
    let transfer = |iban: &String| {
        let bank = node(
            "PayeeSpecifiedCreditorFinancialInstitution",
            terms.bic.as_ref().map(|bic| leaf("BICID", bic)),
        );
        // UNTDID 4461: a credit transfer.
        [leaf("TypeCode", "30"), node("PayeePartyCreditorFinancialAccount", [leaf("IBANID", iban)]), bank]
            .concat()
    };
    let breakdown = content.vat.iter().map(|vat| {
        let reason = vat.rate.map_or_else(|| text!(locale, "invoice-no-vat"), |_| String::new());
        let (amount, base) = (money("CalculatedAmount", vat.amount), money("BasisAmount", vat.net));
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
        money("RoundingAmount", content.rounding()),
        money("GrandTotalAmount", content.net() + content.vat_total()),
        money("TotalPrepaidAmount", content.paid),
        money("DuePayableAmount", content.total - content.paid),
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
            node(
                "SpecifiedTradeSettlementPaymentMeans",
                terms.iban.as_ref().filter(|_| cancelled.is_none()).map(transfer),
            ),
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
fn vat_id(number: &str) -> Option<String> {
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
    let digits = spreadsheets::minor_digits(currency);
    let (minor, digits) = if digits == 3 { (minor / 10, 2) } else { (minor, digits) };
    spreadsheets::report::decimal(minor, digits)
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
    if text.is_empty() { text } else { format!("<ram:{name}{attributes}>{}</ram:{name}>", escape(&text)) }
}
