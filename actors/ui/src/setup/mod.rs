//! The guided set-up at `/setup`.

mod account;
mod hotel;
mod installation;

use edge::{get, get_and_post};
use poem::{Response, Route};
use serde::Serialize;

use crate::kit::{PageContext, PageError, View};

/// The last part of each step's path, and of its message `setup-step-NAME`.
const STEPS: [&str; 12] = [
    "account", "hotel", "country", "rooms", "taxes", "seasons", "terms", "prices", "payments", "mail",
    "backups", "done",
];

/// Adds the pages to the routes of the site.
pub(crate) fn add_to(routes: Route) -> Route {
    hotel::STEPS
        .iter()
        .fold(routes, |routes, step| routes.at(format!("/setup/{step}"), get_and_post(hotel::page)))
        .at("/setup", get_and_post(account::page))
        .at("/setup/payments", get_and_post(installation::settings))
        .at("/setup/mail", get_and_post(installation::settings))
        .at("/setup/backups", get_and_post(installation::settings))
        .at("/setup/done", get(installation::done))
}

/// The variable `setup` of every template.
#[derive(Serialize)]
struct Frame {
    steps: &'static [&'static str],
    /// Of the present step, from 1.
    number: usize,
    /// The path of the next step.
    next: String,
}

#[derive(Serialize)]
struct Framed<'a, V> {
    setup: Frame,
    #[serde(flatten)]
    view: &'a V,
}

impl<V: View> View for Framed<'_, V> {
    const TEMPLATE: &'static str = V::TEMPLATE;
}

fn show<V: View>(
    context: &mut PageContext,
    step: &str,
    title: &str,
    view: &V,
) -> Result<Response, PageError> {
    let number = STEPS.iter().take_while(|other| **other != step).count() + 1;
    let setup = Frame { steps: &STEPS, number, next: step_after(step) };
    context.show_form(title, &Framed { setup, view })
}

/// The path of the next step.
fn step_after(step: &str) -> String {
    let next = STEPS.into_iter().skip_while(|other| *other != step).nth(1);
    format!("/setup/{}", next.unwrap_or("done"))
}
