//! Checkout: the price breakdown of an offer, the guest's details and, unless the total is 0, the card. One button books and
//! pays.

use contracts::reservations::{Guest, GuestDetails, Hold, Quote, Refusal};
use group::Failure;
use poem::http::{StatusCode, header};
use poem::{Response, handler};
use protocol::Timestamp;
use serde_json::json;

use super::admission::{self, Admitted};
use super::card::{self, Attempt};
use super::{details, hotel, lookup};
use crate::context::{Fields, PageContext};
use crate::error::PageError;
use crate::format::Locale;
use crate::party;
use crate::text::{invalid, text};
use crate::view::{Form, HotelView, StaySummary};

const FIELDS: [&str; 9] = [
    "name",
    "email",
    "phone",
    "requests",
    "payment_method",
    details::FIELDS[0],
    details::FIELDS[1],
    details::FIELDS[2],
    details::FIELDS[3],
];

/// The longest special requests, in characters.
const REQUESTS_MAX: usize = 1_000;

/// A GET of the checkout, for example after a reload: there is no offer.
#[handler]
pub(super) async fn without_offer(mut context: PageContext) -> Result<Response, PageError> {
    context.flash("heed", text!(context.locale, "checkout-room-first"));
    Ok(context.redirect("/"))
}

/// Shows the checkout of an offer. A POST without side effects, because an offer is too long for a URL.
#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    match context.site.dependencies.offers.open::<Quote>(fields.get("offer"), context.now) {
        Ok(offer) => {
            let id = offer.hotel;
            let hotel = lookup::hotel(&context, id).await?;
            lookup::set_time(&mut context, id).await;
            let mut form = Form::of(&FIELDS);
            if let Ok(Some((name, email))) = account_details(&mut context).await {
                form.values.insert("name", name);
                form.values.insert("email", email);
            }
            page(&mut context, &offer, &hotel, fields.get("offer"), &form, &token::random_secret("once_"))
        }
        Err(token::SealError::Expired(offer)) => {
            back_to_hotel(&mut context, &offer, &Refusal::OfferExpired).await
        }
        Err(token::SealError::Invalid) => Err(PageError::BadRequest),
    }
}

/// Holds the room and starts the payment.
#[handler]
pub(super) async fn book(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let sealed = fields.get("offer");
    let offer = match context.site.dependencies.offers.open::<Quote>(sealed, context.now) {
        Ok(offer) => offer,
        Err(token::SealError::Expired(offer)) => {
            return back_to_hotel(&mut context, &offer, &Refusal::OfferExpired).await;
        }
        Err(token::SealError::Invalid) => return Err(PageError::BadRequest),
    };
    let quote = &offer;
    let (mut form, guest, requests, details) = read(context.locale, &fields);
    let once = fields.get("once");
    if once.len() < 20 {
        return Err(PageError::BadRequest);
    }
    let hotel = lookup::hotel(&context, quote.hotel).await?;
    lookup::set_time(&mut context, quote.hotel).await;
    let card = match card::token(context.locale, fields.get("payment_method")) {
        // Nothing is charged, so no card is asked for.
        _ if quote.total == 0 => None,
        Ok(card) => Some(card),
        Err(why) => {
            form.field_error("payment_method", why);
            None
        }
    };
    if !form.is_valid() {
        return page(&mut context, &offer, &hotel, sealed, &form, once);
    }
    let call = context.as_visitor().await?;
    let keyed = call.with_key("ui book", &context.session.form_subject(), once);
    let admission = match admission::admit(&context, &keyed, quote).await {
        Ok(Admitted::Yes(admission)) => admission,
        Ok(Admitted::Later(seconds)) => {
            let text = admission::later_text(context.locale, seconds, context.session.user.is_some());
            form.fail(&text!(context.locale, "checkout-busy-network"), &text);
            let mut response = page(&mut context, &offer, &hotel, sealed, &form, once)?;
            response.set_status(StatusCode::TOO_MANY_REQUESTS);
            response.headers_mut().insert(header::RETRY_AFTER, seconds.into());
            return Ok(response);
        }
        Err(Failure::Refused(refusal)) => return back_to_hotel(&mut context, &offer, &refusal).await,
        Err(failure) => return Err(failure.into()),
    };
    let hold = Hold { quote: quote.clone(), guest, requests, reference: None, admission, details };
    let held = context.site.dependencies.client.call(&keyed, hold).await;
    if matches!(held, Err(Failure::Refused(_))) {
        admission::give_back(&context, &keyed, admission).await;
    }
    let held = match held {
        Ok(held) => held,
        // The same page was submitted again with other content, so it needs a new idempotency key.
        Err(Failure::KeyReused) => {
            let locale = context.locale;
            form.fail(&text!(locale, "checkout-again"), &text!(locale, "checkout-again-text"));
            return page(&mut context, &offer, &hotel, sealed, &form, &token::random_secret("once_"));
        }
        Err(Failure::Refused(Refusal::Invalid(why))) => {
            let field = FIELDS.into_iter().find(|known| why.field().rsplit('/').next() == Some(known));
            let text = hotel::refusal_text(&context, &Refusal::Invalid(why));
            match field {
                Some(field) => form.field_error(field, text),
                None => form.fail(&text!(context.locale, "checkout-details"), &text),
            }
            return page(&mut context, &offer, &hotel, sealed, &form, &token::random_secret("once_"));
        }
        Err(Failure::Refused(refusal)) => return back_to_hotel(&mut context, &offer, &refusal).await,
        Err(failure) => return Err(failure.into()),
    };
    context.save_session();
    let booking = format!("/bookings/{}", held.id);
    let Some(card) = card else { return Ok(context.redirect(&booking)) };
    match card::start(&context, &call, card::Due::of(&held, None), card, once).await? {
        Attempt::Started => Ok(context.redirect(&format!("{booking}/paying"))),
        Attempt::BadCard => Ok(context.redirect(&format!("{booking}/pay?card=refused"))),
        Attempt::TooManyCards(what_to_do) => {
            context.flash("failed", format!("{}. {what_to_do}", text!(context.locale, "pay-many-cards")));
            Ok(context.redirect(&booking))
        }
        Attempt::TooLate => Ok(context.redirect(&booking)),
    }
}

/// Redirects to the hotel's rooms for the same dates, with the reason.
async fn back_to_hotel(
    context: &mut PageContext,
    quote: &Quote,
    refusal: &Refusal,
) -> Result<Response, PageError> {
    let why = hotel::refusal_text(context, refusal);
    context.flash("heed", text!(context.locale, "refused-rooms-now", reason = why));
    let stay = quote.stay;
    Ok(context.redirect(&format!(
        "/hotels/{}?check_in={}&check_out={}&guests={}&rooms={}{}#rooms",
        quote.hotel,
        stay.check_in(),
        stay.check_out(),
        quote.guests,
        quote.rooms,
        party::parameter(&quote.children)
    )))
}

fn page(
    context: &mut PageContext,
    quote: &Quote,
    hotel: &HotelView,
    sealed: &str,
    form: &Form,
    once: &str,
) -> Result<Response, PageError> {
    let (locale, now) = (context.locale, context.hotel_now);
    let stay = StaySummary::of(quote, hotel, locale, now);
    let view = json!({
        "stay": stay, "free": quote.total == 0,
        "form": form, "details": details::view(locale, hotel.profile.times.check_in, form), "offer": sealed, "once": once, "action": "/checkout/book",
        "bank": card::form(locale, &context.site.dependencies.bank),
        "hold": countdown(locale, "hold-price", quote.expires_at, now, "hold-price-expired"),
    });
    context.form_page("checkout.html", &text!(locale, "checkout-title"), view)
}

/// The data of a countdown. `running` and `expired` are messages. Without JavaScript it shows the time that was left when the page
/// was rendered.
pub(super) fn countdown(
    locale: Locale,
    running: &str,
    until: Timestamp,
    now: Timestamp,
    expired: &str,
) -> serde_json::Value {
    let minutes = (until.seconds() - now.seconds()).max(0).div_euclid(60);
    let time = text!(locale, "minutes", minutes = minutes.max(1));
    json!({
        "text": text!(locale, running, time = time),
        // The script replaces the braces and their content.
        "running": text!(locale, running, time = "{time}"),
        "left": until.millis() - now.millis(), "expired": text!(locale, expired),
    })
}

/// Name and email address of the signed-in user.
async fn account_details(context: &mut PageContext) -> Result<Option<(String, String)>, PageError> {
    let Some(call) = context.as_user().await? else { return Ok(None) };
    let account = context.site.dependencies.client.call(&call, contracts::users::GetOwnAccount).await;
    Ok(account.ok().map(|account| (account.name, account.email)))
}

/// Reads and checks the guest's details.
fn read(locale: Locale, fields: &Fields) -> (Form, Guest, Option<String>, GuestDetails) {
    let mut form = Form::typed(&FIELDS, fields);
    let (name, email, phone, requests) =
        (fields.get("name"), fields.get("email"), fields.get("phone"), fields.get("requests"));
    if let Err(why) = contracts::users::check_name(name) {
        form.field_error("name", invalid(locale, why));
    }
    if email.is_empty() {
        form.field_error("email", text!(locale, "checkout-email-missing"));
    } else if let Err(why) = contracts::users::check_email(email) {
        form.field_error("email", invalid(locale, why));
    }
    let dialled = phone.chars().all(|c| c.is_ascii_digit() || "+-() ./".contains(c)) && phone.len() <= 32;
    if !phone.is_empty() && (!dialled || phone.chars().filter(char::is_ascii_digit).count() < 5) {
        form.field_error("phone", text!(locale, "checkout-phone-wrong"));
    }
    if requests.chars().count() > REQUESTS_MAX {
        form.field_error("requests", text!(locale, "checkout-requests-long", max = REQUESTS_MAX));
    }
    // Browsers send line breaks as CR LF.
    let requests = requests.replace("\r\n", "\n");
    let guest = Guest {
        name: name.to_owned(),
        email: email.to_owned(),
        phone: (!phone.is_empty()).then(|| phone.to_owned()),
    };
    let details = details::read(locale, fields, &mut form);
    (form, guest, (!requests.is_empty()).then_some(requests), details)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_fields_are_reported_and_their_values_kept() {
        let table = [
            ("Ada Lovelace", "ada@inn.example", "", ""),
            ("Ada Lovelace", "ada@inn.example", "+44 20 7946 0000", ""),
            ("", "ada@inn.example", "", "name"),
            ("A\nB", "ada@inn.example", "", "name"),
            ("Ada", "", "", "email"),
            ("Ada", "ada", "", "email"),
            ("Ada", "ada@inn.example", "call me", "phone"),
            ("Ada", "ada@inn.example", "123", "phone"),
        ];
        for (name, email, phone, wrong) in table {
            let pairs = [("name", name), ("email", email), ("phone", phone)];
            let (form, ..) = read(
                Locale::DEFAULT,
                &Fields(pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).to_vec()),
            );
            let found: Vec<_> =
                form.errors.iter().filter(|(_, why)| !why.is_empty()).map(|(key, _)| *key).collect();
            assert_eq!(found.join(","), wrong, "{name} {email} {phone}");
            assert_eq!(form.values["email"], email);
        }
    }
}
