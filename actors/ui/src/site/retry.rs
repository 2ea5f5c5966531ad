//! Showing a form again with its errors, at a GET address. A page that answers a POST is a browser error after Back.
//!
//! The address contains the form: encrypted, for this browser only, and for a limited time. So each tab keeps its own.

use std::collections::BTreeMap;

use poem::Response;
use serde::{Deserialize, Serialize};

use crate::kit::{Fields, PageContext};
use crate::parts::view::Form;

/// How long an address shows the form, in seconds.
const KEPT_SECS: i64 = 3_600;
/// The longest address, in bytes. Reverse proxies often allow 4 kB for all headers of a response.
const ADDRESS_BYTES_MAX: usize = 3_200;

/// A form without its empty fields.
#[derive(Serialize, Deserialize)]
struct Kept {
    browser: String,
    values: BTreeMap<String, String>,
    errors: BTreeMap<String, String>,
    failure: Option<(String, String)>,
}

/// Redirects to the page at `address`, which reads the form with [`form`]. `None` if the form is too long for an address.
pub(super) fn redirect(context: &mut PageContext, address: &str, form: &Form) -> Option<Response> {
    let filled = |fields: &BTreeMap<&str, String>| {
        let filled = fields.iter().filter(|(_, text)| !text.is_empty());
        filled.map(|(name, text)| ((*name).to_owned(), text.clone())).collect()
    };
    let kept = Kept {
        browser: context.session.guest.clone(),
        values: filled(&form.values),
        errors: filled(&form.errors),
        failure: form.failure.clone().map(|failure| (failure.title, failure.text)),
    };
    let sealed = context.site.dependencies.sessions.seal(&kept, Some(context.now.plus_secs(KEPT_SECS)));
    let address = format!("{address}{}form={sealed}", if address.contains('?') { '&' } else { '?' });
    (address.len() <= ADDRESS_BYTES_MAX).then(|| context.redirect(&address))
}

/// The form in the address, or an empty one.
pub(super) fn form(context: &PageContext, fields: &Fields, names: &[&'static str]) -> Form {
    let mut form = Form::of(names);
    let kept = context.site.dependencies.sessions.open::<Kept>(fields.get("form"), context.now).ok();
    let Some(mut kept) = kept.filter(|kept| kept.browser == context.session.guest) else { return form };
    for name in names {
        form.values.insert(name, kept.values.remove(*name).unwrap_or_default());
        form.errors.insert(name, kept.errors.remove(*name).unwrap_or_default());
    }
    if let Some((title, text)) = kept.failure {
        form.fail(&title, &text);
    }
    form
}
