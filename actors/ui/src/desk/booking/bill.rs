//! The folio at the desk: all its lines, and those that staff posts.

use contracts::reservations::{FolioItem, NewLine, PostLine, Reservation, ReverseLine};
use domain::Percent;
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::Opened;
use super::history::Names;
use super::money::typed_amount;
use crate::desk::frame::Desk;
use crate::kit::format::{self, amount};
use crate::kit::{Fields, PageContext, PageError, text};

/// `None` until the reservation is confirmed.
pub(super) fn view(
    context: &PageContext,
    desk: &Desk,
    reservation: &Reservation,
    names: &Names,
) -> Option<Value> {
    let (locale, folio, hotel) = (context.locale, &reservation.folio, &desk.hotel);
    let price = |minor| amount(locale, minor, reservation.currency);
    let (standing, is_open): (Vec<_>, _) =
        (folio.standing().map(|(number, _)| number).collect(), reservation.erased_at.is_none());
    let lines = (1..).zip(&folio.lines).map(|(number, line)| {
        let stands = standing.contains(&number);
        json!({
            "number": number, "date": format::day_month(locale, line.date), "text": guest_texts::folio_text(locale, &line.item, line.amount),
            "amount": price(line.amount), "stands": stands, "is_reversal": line.reverses.is_some(),
            "by": line.by.as_ref().and_then(|by| names.get(by)), "can_reverse": is_open && stands && line.by.is_some() && line.item.is_charge(),
        })
    });
    let extras = hotel.extras.iter().map(|extra| {
        (extra.id.to_string(), format!("{}, {}", extra.name, amount(locale, extra.amount, hotel.currency)))
    });
    let of_extras = hotel.extras.iter().filter_map(|extra| Some(extra.tax.as_ref()?.rate));
    let mut rates: Vec<_> = of_extras.chain(hotel.taxes.iter().map(|tax| tax.rate)).collect();
    rates.sort_by_key(|rate| std::cmp::Reverse(rate.millionths()));
    rates.dedup();
    let label = match folio.balance() {
        1.. => "desk-balance-due",
        0 => "desk-balance",
        _ => "desk-owed-to-guest",
    };
    reservation.was_confirmed().then(|| {
        json!({
            "lines": lines.collect::<Vec<_>>(), "label": text!(locale, label), "balance": price(folio.balance().abs()), "is_open": is_open && reservation.status().takes_rooms(),
            "extras": extras.collect::<Vec<_>>(), "rates": rates.iter().map(|rate| rate.to_f64().to_string()).collect::<Vec<_>>(),
            "can_discount": folio.sum(FolioItem::is_in_total) > folio.discount(), "once": token::random_secret("once_"),
        })
    })
}

#[handler]
pub(in crate::desk) async fn post_line(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let line = match read(&context, &fields, &opened.reservation) {
        Ok(line) => line,
        Err(why) => {
            context.flash(
                "failed",
                text!(context.locale, "desk-line-invalid", why = text!(context.locale, why)),
            );
            return Ok(context.redirect(&opened.href()));
        }
    };
    let reservation = opened.reservation.id;
    let call = opened.desk.call.with_key("desk line", &reservation.to_string(), fields.get("once"));
    let posted = context.client().call(&call, PostLine::new(reservation, line)).await;
    if let Err(Failure::KeyReused) = posted {
        context.flash("failed", text!(context.locale, "desk-line-repeated"));
        return Ok(context.redirect(&opened.href()));
    }
    let result = posted.map(|_| text!(context.locale, "desk-posted-to-folio"));
    opened.show_result(context, result, "")
}

/// # Errors
/// The value that is missing.
fn read(context: &PageContext, fields: &Fields, reservation: &Reservation) -> Result<NewLine, &'static str> {
    let amount =
        || typed_amount(context, fields, reservation).map(|money| money.amount).ok_or("desk-expected-amount");
    Ok(match fields.get("kind") {
        "discount" => NewLine::Discount { amount: amount()? },
        "extra" => NewLine::Extra {
            extra: fields.get("extra").parse().map_err(|_| "desk-an-extra")?,
            quantity: fields.get("quantity").parse().map_err(|_| "desk-expected-quantity")?,
        },
        _ => NewLine::Charge {
            description: fields.get("description").replace(char::is_control, " "),
            amount: amount()?,
            tax: fields
                .get("tax")
                .replace(',', ".")
                .parse()
                .ok()
                .and_then(Percent::from_f64)
                .ok_or("desk-expected-tax-rate")?,
        },
    })
}

#[handler]
pub(in crate::desk) async fn reverse(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let request = ReverseLine {
        reservation: opened.reservation.id,
        line: fields.get("action").parse().map_err(|_| PageError::BadRequest)?,
        expect: None,
    };
    let reversed = context.client().call(&opened.desk.call, request).await;
    let result = reversed.map(|_| text!(context.locale, "desk-line-reversed"));
    opened.show_result(context, result, "")
}
