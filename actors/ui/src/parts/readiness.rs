//! The check of all that a guest needs in order to book. Its result is not stored, so it follows every change of a setting.
//!
//! It opens no connection: settings are tried before they are saved, and the server reports a mail server or a bank that fails
//! later as a [problem](crate::installation::Problem).

use std::collections::{BTreeMap, BTreeSet};

use contracts::payments::GetHotelBank;
use contracts::reservations::{Deposit, Settings};
use contracts::search::{GetNightPrices, PRICED_NIGHTS_MAX};
use domain::{Date, Hotel, RatePlan, WayToPay};
use serde::Serialize;

use crate::kit::{PageContext, PageError, format, text};

const MAIL: &str = "/operate/settings/mail";
const BANK: &str = "/operate/settings/payments";
/// The kinds of problems that keep guests from booking, each with the page that deals with it.
const PROBLEMS: [(&str, &str); 6] = [
    ("mail", MAIL),
    ("bank", BANK),
    ("address", "/operate"),
    ("clock", "/operate"),
    ("held", "/operate"),
    ("gone_back", "/operate"),
];

/// Shown by the macros of `parts/readiness.html`.
#[derive(Default, Serialize)]
pub(crate) struct Readiness {
    pub obstacles: Vec<SalesObstacle>,
    passed: Vec<String>,
    /// The one obstacle that keeps no guest from booking.
    #[serde(skip)]
    lacks_tax_number: bool,
}

#[derive(Serialize)]
pub(crate) struct SalesObstacle {
    text: String,
    /// The key of the link's text.
    remedy: &'static str,
    href: String,
    needs_administrator: bool,
}

impl Readiness {
    /// Checks the settings only. It calls no service, so that the desk can do it for each page.
    pub fn of_settings(context: &PageContext, hotel: &Hotel) -> Self {
        let locale = context.locale;
        let page = |subject: &str| format!("/desk/{}/hotel{subject}", hotel.id);
        let mut check = Self::default();
        if !hotel.active {
            check.fail(
                text!(locale, "desk-off-sale-warning", name = &hotel.name),
                "settings-profile",
                &page(""),
            );
        }
        if plans_on_sale(hotel).all(|plan| plan.is_private) {
            check.fail(text!(locale, "setup-check-no-rate"), "settings-rate-plans", &page("/rate-plans"));
        }
        if context.site.dependencies.bank.test {
            check.fail(text!(locale, "setup-done-tests"), "setup-step-payments", BANK);
        }
        if !context.site.has_mail_server() {
            check.fail(text!(locale, "setup-check-no-mail"), "setup-add-mail-server", MAIL);
        }
        let mut ways = BTreeMap::<WayToPay, BTreeSet<&str>>::new();
        for plan in plans_on_sale(hotel) {
            let way = plan.payment.way_to_pay(&hotel.invoicing, context.site.has_bank());
            ways.entry(way).or_default().insert(&plan.name);
        }
        for (way, names) in ways {
            let rates = locale.language.join(names);
            match way {
                WayToPay::Card => check.passed.push(text!(locale, "setup-check-card", rates = rates)),
                WayToPay::Transfer => {
                    let days = u32::from(hotel.transfer_days.unwrap_or(Deposit::DAYS));
                    check.passed.push(text!(locale, "setup-check-transfer", rates = rates, days = days));
                }
                WayToPay::AtHotel => check.passed.push(text!(locale, "setup-check-at-hotel", rates = rates)),
                WayToPay::ByArrangement => {
                    let why = text!(locale, "setup-check-no-account", rates = rates);
                    check.fail(why, "setup-check-enter-iban", &page("/invoicing#f-invoicing-iban"));
                }
            }
        }
        match &hotel.vat_id {
            _ if hotel.invoicing.disabled => {}
            Some(number) => check.passed.push(text!(locale, "setup-check-tax-number", number = number)),
            None => {
                check.lacks_tax_number = true;
                check.fail(text!(locale, "desk-tax-id-missing"), "desk-tax-id-enter", &page("/invoicing"));
            }
        }
        check
    }

    /// The whole check: also the faults of the server, and a guest's search for a night.
    pub async fn of(context: &PageContext, hotel: &Hotel) -> Result<Self, PageError> {
        let locale = context.locale;
        let mut check = Self::of_settings(context, hotel);
        let problems = context.site.installation.as_ref().map(|server| server.problems()).unwrap_or_default();
        let has_problem = |kind: &str| problems.iter().any(|problem| problem.kind == kind);
        for (kind, href) in PROBLEMS.into_iter().filter(|(kind, _)| has_problem(kind)) {
            let remedy = if href == "/operate" { "desk-problems-status" } else { "desk-problems-details" };
            check.fail(text!(locale, &format!("desk-problem-{kind}")), remedy, href);
        }
        if context.site.has_mail_server() && !has_problem("mail") {
            check.passed.push(text!(locale, "setup-check-mail"));
        }
        let desk = format!("/desk/{}", hotel.id);
        if let Some(night) = hotel.untaxed_from(format::today_in(context.hotel_now, &hotel.time_zone)) {
            let why = text!(locale, "desk-untaxed", date = format::day(locale, night));
            check.fail(why, "settings-taxes", &format!("{desk}/hotel/taxes"));
        }
        if context.client().call(&context.anonymous(), GetHotelBank { hotel: hotel.id }).await?.is_failing {
            check.fail(text!(locale, "desk-problem-bank"), "settings-stripe", &format!("{desk}/stripe"));
        }
        if hotel.active && plans_on_sale(hotel).any(|plan| !plan.is_private) {
            match first_arrival(context, hotel).await? {
                Some(date) => {
                    check.passed.push(text!(locale, "setup-check-night", date = format::day(locale, date)));
                }
                None => {
                    check.fail(text!(locale, "setup-check-no-night"), "desk-rates", &format!("{desk}/rates"));
                }
            }
        }
        Ok(check)
    }

    /// The key of the page's title.
    pub const fn verdict(&self) -> &'static str {
        match self.obstacles.len() {
            0 => "setup-done-title",
            1 if self.lacks_tax_number => "setup-check-no-invoices",
            _ => "setup-check-not-ready",
        }
    }

    fn fail(&mut self, text: String, remedy: &'static str, href: &str) {
        let needs_administrator = href.starts_with("/operate");
        self.obstacles.push(SalesObstacle { text, remedy, href: href.to_owned(), needs_administrator });
    }
}

fn plans_on_sale(hotel: &Hotel) -> impl Iterator<Item = &RatePlan> {
    let room_types = hotel.room_types.iter().filter(|room| room.active);
    room_types.flat_map(|room| &room.rate_plans).filter(|plan| plan.active)
}

/// The first day on which the site's calendar lets a guest arrive. An inn that is closed for the winter is online too.
async fn first_arrival(context: &PageContext, hotel: &Hotel) -> Result<Option<Date>, PageError> {
    let today = format::today_in(context.hotel_now, &hotel.time_zone);
    for days in (0..Settings::default().horizon_days).step_by(PRICED_NIGHTS_MAX as usize) {
        let request = GetNightPrices {
            hotel: hotel.id,
            from: today.plus_days(days as i32),
            nights: PRICED_NIGHTS_MAX,
            guests: 1,
            rooms: 1,
            children: Vec::new(),
        };
        let Ok(prices) = context.attempt(&context.anonymous(), request).await? else { break };
        if let Some(night) =
            prices.nights.iter().find(|night| night.price.is_some() && night.min_stay.is_some())
        {
            return Ok(Some(night.date));
        }
    }
    Ok(None)
}
