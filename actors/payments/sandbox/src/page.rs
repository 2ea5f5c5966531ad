//! The pages for guests: the hosted page of a Checkout Session, and that of their own bank for 3-D Secure and iDEAL.

use crate::checkout::Session;
use crate::currencies;
use crate::intents::Intent;
use crate::methods::{CARD, IDEAL};
use crate::response::{ApiResponse, Body};

const STYLE: &str = "
:root{color-scheme:light dark}
body{margin:0;min-height:100vh;display:grid;place-items:center;background:#eceff4;color:#1b2430;font:16px/1.5 system-ui,sans-serif}
main{width:min(30rem,calc(100vw - 2rem));box-sizing:border-box;background:#fff;border-radius:10px;padding:2rem;box-shadow:0 8px 30px rgb(20 30 50/.12)}
p.mark{margin:-2rem -2rem 1.5rem;padding:.6rem 2rem;border-radius:10px 10px 0 0;background:#7a1f2b;color:#fff;font-size:.85rem;letter-spacing:.04em}
h1{margin:0 0 .5rem;font-size:1.35rem}
.sum{margin:1rem 0 1.5rem;font-size:1.8rem;font-variant-numeric:tabular-nums}
form{display:flex;gap:.75rem;flex-wrap:wrap}
form+form{margin-top:1.5rem}
label{flex:1 1 4rem;font-size:.9rem}
label.wide,label~button{flex-basis:100%}
input{display:block;width:100%;min-height:44px;box-sizing:border-box;padding:0 .6rem;font:inherit}
p[role=alert]{padding:.5rem .75rem;border-left:4px solid #c0392b;font-weight:600}
button{flex:1 1 10rem;min-height:44px;border:1px solid #2b4a7f;border-radius:6px;background:#2b4a7f;color:#fff;font:inherit;cursor:pointer}
button.no{background:#fff;color:#2b4a7f}
button:focus-visible,a:focus-visible{outline:3px solid #d99a2b;outline-offset:2px}
@media(prefers-color-scheme:dark){body{background:#12161d;color:#e6eaf0}main{background:#1c222c}button.no{background:#1c222c;color:#a9c1ee;border-color:#a9c1ee}}
";

/// The form for the guest.
pub(crate) fn confirmation_form(intent: &Intent) -> ApiResponse {
    let (title, subject, sum) = if intent.is_setup() {
        ("Confirm your card", "later payments with this card", "Nothing is charged now".to_owned())
    } else {
        ("Confirm your payment", "this payment", currencies::format(intent.amount, &intent.currency))
    };
    html(
        200,
        title,
        &format!(
            "<h1>{title}</h1><p>Your bank needs you to approve {subject}.</p><p class=\"sum\">{sum}</p>\
             <form method=\"post\"><button name=\"outcome\" value=\"complete\">Complete</button>\
             <button class=\"no\" name=\"outcome\" value=\"fail\">Fail</button></form>"
        ),
    )
}

/// The hosted page, with the reason why the last attempt has failed.
pub(crate) fn checkout(session: &Session, error: Option<&str>) -> ApiResponse {
    let intent = &session.intent;
    let (sum, action) = match intent.amount {
        0 => ("Nothing is charged now".to_owned(), "Save the card"),
        amount => (currencies::format(amount, &intent.currency), "Pay by card"),
    };
    let takes = |kind| intent.method_kinds.iter().any(|own| own == kind);
    let title = escape(session.product.as_deref().unwrap_or("Your card"));
    let error = error.map(|why| format!("<p role=\"alert\">{}</p>", escape(why))).unwrap_or_default();
    let mut body = format!("<h1>{title}</h1><p class=\"sum\">{sum}</p>{error}");
    if takes(CARD) {
        let field = |class, label, name, autocomplete| {
            format!(
                "<label class=\"{class}\">{label}<input name=\"card[{name}]\" inputmode=\"numeric\" \
                 autocomplete=\"cc-{autocomplete}\" required></label>"
            )
        };
        let fields = [
            field("wide", "Card number, such as 4242 4242 4242 4242", "number", "number"),
            field("", "Month", "exp_month", "exp-month"),
            field("", "Year", "exp_year", "exp-year"),
            field("", "CVC", "cvc", "csc"),
        ];
        let button = format!("<button name=\"type\" value=\"{CARD}\">{action}</button>");
        body += &format!("<form method=\"post\">{}{button}</form>", fields.concat());
    }
    if takes(IDEAL) {
        body += "<form method=\"post\"><button class=\"no\" name=\"type\" value=\"ideal\">Pay with iDEAL</button></form>";
    }
    html(200, &title, &(body + &way_back(session.cancel_url.as_deref())))
}

/// A session that has expired, or does not exist.
pub(crate) fn expired(cancel_url: Option<&str>) -> ApiResponse {
    let title = "This page has expired";
    html(404, title, &format!("<h1>{title}</h1><p>Nothing was charged.</p>{}", way_back(cancel_url)))
}

/// No intent requires authentication here.
pub(crate) fn nothing_to_confirm() -> ApiResponse {
    html(
        404,
        "Nothing to confirm",
        "<h1>Nothing to confirm</h1><p>This payment has already been completed, declined or cancelled.</p>",
    )
}

/// Redirects to the return URL.
pub(crate) fn redirect_to_merchant(intent: &Intent, succeeded: bool) -> ApiResponse {
    let Some(url) =
        intent.return_url.as_deref().filter(|url| url.bytes().all(|byte| byte.is_ascii_graphic()))
    else {
        return html(200, "Done", "<h1>Done</h1><p>You can close this page.</p>");
    };
    let (url, fragment) = url.split_once('#').map_or((url, None), |(url, fragment)| (url, Some(fragment)));
    let joint = if url.contains('?') { '&' } else { '?' };
    let status = if succeeded { "succeeded" } else { "failed" };
    let fragment = fragment.map(|fragment| format!("#{fragment}")).unwrap_or_default();
    let location =
        format!("{url}{joint}{}={}&redirect_status={status}{fragment}", intent.object(), intent.id);
    redirect(&location)
}

pub(crate) fn redirect(url: &str) -> ApiResponse {
    ApiResponse::empty(303).with("Location", url)
}

fn way_back(url: Option<&str>) -> String {
    url.map(|url| format!("<p><a href=\"{}\">Back</a></p>", escape(url))).unwrap_or_default()
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}

fn html(status: u16, title: &str, body: &str) -> ApiResponse {
    let page = format!(
        "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"><title>{title}</title>\
         <style>{STYLE}</style></head><body><main><p class=\"mark\">TEST: the sandbox bank. No real money moves.</p>\
         {body}</main></body></html>"
    );
    ApiResponse { status, body: Body::Html(page), headers: Vec::new() }
        .with(
            "Content-Security-Policy",
            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'",
        )
        .with("Cache-Control", "no-store")
        .with("Referrer-Policy", "no-referrer")
}
