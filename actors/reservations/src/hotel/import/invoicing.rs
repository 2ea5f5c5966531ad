//! A hotel's settings for invoices, as its staff submits them.

use poem_openapi::Object;

use super::check::Check;
use super::read::Fields;

/// The seller's details and terms on invoices. The address and the `vat_id` are the property's.
#[derive(Debug, Clone, Default, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct Invoicing {
    /// The company or person that runs the property; by default its name.
    #[oai(validator(min_length = 1, max_length = 200))]
    pub legal_name: Option<String>,
    /// The start of each number; `INV-` by default. Numbers go on when it changes.
    #[oai(validator(min_length = 1, max_length = 16, pattern = "^[A-Za-z0-9./_-]+$"))]
    pub prefix: Option<String>,
    /// The number of the first invoice, to continue the series of an earlier system; 1 by default.
    #[oai(validator(minimum(value = "1"), maximum(value = "999999999")))]
    pub first_number: Option<u32>,
    /// The account for bank transfers.
    #[oai(validator(min_length = 15, max_length = 42))]
    pub iban: Option<String>,
    /// The bank of that account.
    #[oai(validator(min_length = 8, max_length = 11))]
    pub bic: Option<String>,
    /// The days to pay of a buyer with a VAT ID, unless the invoice names others; 0 by default.
    #[oai(validator(minimum(value = "0"), maximum(value = "180")))]
    pub payment_days: Option<u8>,
    /// Legal notices, such as the entry in the trade register.
    #[oai(validator(min_length = 1, max_length = 500))]
    pub footer: Option<String>,
}

impl From<domain::Invoicing> for Invoicing {
    fn from(
        domain::Invoicing { legal_name, prefix, first_number, iban, bic, payment_days, footer }: domain::Invoicing,
    ) -> Self {
        Self { legal_name, prefix, first_number, iban, bic, payment_days, footer }
    }
}

pub(super) fn read(fields: &mut Fields<'_>) -> Invoicing {
    Invoicing {
        legal_name: fields.optional("legal_name"),
        prefix: fields.optional("prefix"),
        first_number: fields.optional("first_number"),
        iban: fields.optional("iban"),
        bic: fields.optional("bic"),
        payment_days: fields.optional("payment_days"),
        footer: fields.optional("footer"),
    }
}

impl Check {
    pub(super) fn invoicing(&mut self, new: Invoicing) -> domain::Invoicing {
        let Invoicing { legal_name, prefix, first_number, iban, bic, payment_days, footer } = new;
        for (name, text, most) in [("legal_name", &legal_name, 200), ("footer", &footer, 500)] {
            text.iter().for_each(|text| self.text(&format!("/invoicing/{name}"), text, 1, most));
        }
        let [iban, bic] = [iban, bic].map(|code| code.map(|code| code.replace(' ', "").to_ascii_uppercase()));
        let is_prefix = |text: &str| {
            (1..=16).contains(&text.len())
                && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"./_-".contains(&byte))
        };
        let is_bic = |text: &str| {
            matches!(text.len(), 8 | 11) && text.bytes().all(|byte| byte.is_ascii_alphanumeric())
        };
        self.that(
            "/invoicing/prefix",
            prefix.as_deref().is_none_or(is_prefix),
            "1 to 16 letters, digits and . / _ -, such as RE-",
        );
        self.that(
            "/invoicing/iban",
            iban.as_deref().is_none_or(domain::is_iban),
            "an IBAN with valid check digits",
        );
        self.that("/invoicing/bic", bic.as_deref().is_none_or(is_bic), "8 or 11 letters and digits");
        self.that(
            "/invoicing/first_number",
            first_number.is_none_or(|number| (1..1_000_000_000).contains(&number)),
            "from 1 to 999999999",
        );
        self.that("/invoicing/payment_days", payment_days.is_none_or(|days| days <= 180), "from 0 to 180");
        domain::Invoicing { legal_name, prefix, first_number, iban, bic, payment_days, footer }
    }
}
