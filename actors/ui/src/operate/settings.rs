//! The settings of the bank, mail, backups and legal texts, in the console and as steps of the set-up. Nothing is saved before it has
//! passed its test.

use contracts::payments::BankMode;
use contracts::reservations::{GetRehearsal, TEST_BOOKINGS_SHOWN};
use contracts::users::GetOwnAccount;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::{Frame, Operator, unavailable};
use crate::installation::{Rejection, Table, TableState, Values};
use crate::kit::operator_texts::Article;
use crate::kit::{Fields, PageContext, PageError, format};
use crate::parts::view::Form;

const STRIPE: &str = "https://api.stripe.com";

/// The title of a table's page, and its fields.
fn page_of(table: Table) -> (&'static str, &'static [&'static str]) {
    match table {
        Table::Payments => (
            "Payments",
            &["bank", "publishable_key", "secret_key", "webhook_secret", "base_url", "script_url"],
        ),
        Table::Mail => {
            ("Email", &["transport", "from", "host", "port", "encryption", "user", "password", "recipient"])
        }
        Table::Backups => {
            ("Backups", &["target", "endpoint", "region", "access_key_id", "secret_access_key", "keep_days"])
        }
        Table::Site => ("Legal texts", &["contact", "terms", "privacy"]),
    }
}

async fn open(context: &mut PageContext, name: &str) -> Result<(Operator, Table, TableState), PageError> {
    let table = Table::ALL.into_iter().find(|table| table.as_str() == name).ok_or(PageError::NotFound)?;
    let operator = Operator::of(context).await?;
    let state = operator.installation.state(table).await.map_err(unavailable)?;
    Ok((operator, table, state))
}

#[handler]
pub(super) async fn show(mut context: PageContext, Path(name): Path<String>) -> Result<Response, PageError> {
    let (operator, table, state) = open(&mut context, &name).await?;
    let mut form = Form::of(page_of(table).1);
    for (name, value) in &mut form.values {
        *value = state
            .values
            .get(*name)
            .filter(|value| !value.ends_with("@auberge.example>"))
            .cloned()
            .unwrap_or_default();
    }
    let is_set_up = Frame::of(&context) == Frame::SetUp;
    let account = context.client().call(&operator.call, GetOwnAccount).await?;
    let defaults = [
        ("transport", if is_set_up { "smtp" } else { "files" }),
        ("bank", if is_set_up { "stripe" } else { context.site.dependencies.bank.mode.as_str() }),
        ("recipient", if account.email.ends_with(".invalid") { "" } else { &account.email }),
    ];
    for (name, default) in defaults {
        form.values
            .get_mut(name)
            .filter(|value| value.is_empty())
            .into_iter()
            .for_each(|value| default.clone_into(value));
    }
    page(&mut context, table, &state, &form, None)
}

#[handler]
pub(super) async fn submit(
    mut context: PageContext,
    Path(name): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let (operator, table, state) = open(&mut context, &name).await?;
    let operator = operator.recently_signed_in()?;
    let mut form = Form::typed(page_of(table).1, &fields);
    for (name, value) in
        form.values.iter_mut().filter(|(name, _)| state.is_fixed || state.fixed.contains(**name))
    {
        *value = state.values.get(*name).unwrap_or(value).clone();
    }
    let values = values(table, &state, &mut form);
    if !form.is_valid() {
        return page(&mut context, table, &state, &form, None);
    }
    let (installation, recipient) = (&operator.installation, fields.get("recipient"));
    let (is_test, is_confirmed) =
        (state.is_fixed || fields.get("action") == "test", fields.get("action") == "confirm");
    let result = if is_test {
        installation.test(table, values, recipient).await
    } else {
        if table == Table::Payments
            && !is_confirmed
            && let Ok(Some(mode)) = installation.new_bank(values.clone()).await
        {
            if form.values["bank"] == "stripe" && form.values["webhook_secret"].is_empty() {
                form.field_error(
                    "webhook_secret",
                    "Test mode and live mode each have their own webhook. Enter the secret of this one",
                );
                return page(&mut context, table, &state, &form, None);
            }
            if installation.test(table, values.clone(), recipient).await.is_ok()
                && let Some(view) = preview(&context, &operator, mode, &form).await?
            {
                return context.form_page(
                    "operate/change-bank.html",
                    if mode == BankMode::Live { "Go live" } else { "Change the bank" },
                    view,
                );
            }
        }
        installation.save(&operator.principal, table, values, recipient).await
    };
    match result {
        Ok(result) if is_test => page(&mut context, table, &state, &form, Some(&result)),
        Ok(result) => {
            let is_set_up = Frame::of(&context) == Frame::SetUp;
            let reminder = if table == Table::Backups && !is_set_up {
                " Download the recovery file again: it names the target."
            } else {
                ""
            };
            context.flash("", format!("Saved. {result}{reminder}"));
            let next = if is_set_up { Frame::step_after(&name) } else { context.path().to_owned() };
            Ok(context.redirect(&next))
        }
        Err(Rejection { field, why }) => {
            let why = format!(
                "{}{}",
                why.chars().take(1).collect::<String>().to_uppercase(),
                why.chars().skip(1).collect::<String>()
            );
            match page_of(table).1.iter().find(|known| Some(**known) == field.as_deref()) {
                Some(field) => form.field_error(field, why),
                None => form.fail("Nothing was changed", &why),
            }
            page(&mut context, table, &state, &form, None)
        }
    }
}

/// The settings in a form, without those that its choice does not need. Marks the fields that are missing.
fn values(table: Table, state: &TableState, form: &mut Form) -> Values {
    let mut values: Values =
        form.values.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect();
    let is = |name: &str, value: &str| form.values.get(name).is_some_and(|typed| typed == value);
    let (required, unused): (&[&'static str], &[&str]) = match table {
        Table::Payments if is("bank", "stripe") => {
            (&["publishable_key", "secret_key", "webhook_secret"], &[])
        }
        Table::Payments => (&["bank"], &page_of(table).1[1..]),
        Table::Mail if !is("transport", "smtp") => (&["transport"], &page_of(table).1[1..]),
        Table::Mail if is("user", "") => (&["from", "host", "recipient"], &["password", "recipient"]),
        Table::Mail => (&["from", "host", "password", "recipient"], &["recipient"]),
        Table::Backups if form.values["target"].starts_with("s3://") => {
            (&["access_key_id", "secret_access_key"], &[])
        }
        Table::Backups => (&[], &["endpoint", "region", "access_key_id", "secret_access_key"]),
        Table::Site => (&[], &[]),
    };
    for name in required {
        if !state.is_fixed && values[*name].is_empty() && !state.secrets.contains(*name) {
            form.field_error(name, "This is needed");
        }
    }
    values.retain(|name, _| !unused.contains(&name.as_str()));
    for name in ["port", "keep_days"] {
        if values.get(name).is_some_and(|typed| !typed.is_empty() && typed.parse::<u16>().is_err()) {
            form.field_error(name, "Enter a number");
        }
    }
    values
        .get_mut("base_url")
        .filter(|url| url.is_empty())
        .into_iter()
        .for_each(|url| STRIPE.clone_into(url));
    values
}

/// The data of the page that shows what a change of the bank ends. `None` if it ends nothing, and can be undone.
async fn preview(
    context: &PageContext,
    operator: &Operator,
    mode: BankMode,
    form: &Form,
) -> Result<Option<Value>, PageError> {
    let before = context.site.dependencies.bank.mode;
    let shards = context.client().call_every_shard(&operator.call, GetRehearsal).await?;
    let [open, ended, demo_hotels] = shards.iter().fold([0; 3], |[open, ended, demo], shard| {
        [open + shard.open, ended + shard.ended, demo + shard.demo_hotels]
    });
    let demo_hotels = if mode.is_test() { 0 } else { demo_hotels };
    if before.is_test() && mode != BankMode::Live && open + demo_hotels == 0 {
        return Ok(None);
    }
    let shown = shards.iter().flat_map(|shard| &shard.shown).take(TEST_BOOKINGS_SHOWN).map(|booking| {
        json!({
            "guest": booking.guest_name, "href": format!("/desk/{}/bookings/{}", booking.hotel, booking.id),
            "from": format::day(context.locale, booking.stay.check_in()), "to": format::day(context.locale, booking.stay.check_out()),
        })
    });
    Ok(Some(json!({
        "frame": Frame::of(context).view("payments"), "action": context.path(), "form": form, "mode": mode.as_str(), "is_test": mode.is_test(),
        "open": open, "ended": ended, "demo_hotels": demo_hotels, "shown": shown.collect::<Vec<_>>(),
    })))
}

/// `passed` is the result of a test.
fn page(
    context: &mut PageContext,
    table: Table,
    state: &TableState,
    form: &Form,
    passed: Option<&str>,
) -> Result<Response, PageError> {
    let dependencies = &context.site.dependencies;
    let previews = form.values.iter().filter(|(name, text)| {
        table == Table::Site && passed.is_some() && !text.is_empty() && !state.fixed.contains(**name)
    });
    let previews: Vec<_> = previews
        .map(|(name, text)| (name, Article::new(text)))
        .map(|(name, article)| json!({ "name": name, "title": article.title, "html": article.html }))
        .collect();
    let view = json!({
        "frame": Frame::of(context).view(table.as_str()), "action": context.path(), "form": form, "state": state, "passed": passed,
        "previews": previews, "mode": dependencies.bank.mode.as_str(), "webhook_url": format!("{}/v1/webhooks/stripe", dependencies.public_url),
    });
    context.form_page(&format!("operate/{}.html", table.as_str()), page_of(table).0, view)
}
