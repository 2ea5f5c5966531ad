//! The menus of the bar and of the settings.

use contracts::scope;
use serde::Serialize;

use super::frame::Desk;

/// The message of each group of settings, and the paths of its pages below the hotel's desk.
const SETTINGS: [(&str, &[&str]); 6] = [
    (
        "settings-group-hotel",
        &["hotel", "hotel/location", "hotel/country", "hotel/front-desk", "hotel/register"],
    ),
    ("settings-group-rooms", &["hotel/room-types", "rooms"]),
    (
        "settings-group-prices",
        &[
            "hotel/rate-plans",
            "hotel/seasons",
            "hotel/terms",
            "hotel/extras",
            "hotel/articles",
            "hotel/promotions",
        ],
    ),
    (
        "settings-group-finance",
        &["hotel/taxes", "hotel/invoicing", "hotel/payment-methods", "hotel/accounting", "stripe"],
    ),
    ("settings-group-website", &["hotel/website", "photos", "hotel/mails", "hotel/translations"]),
    ("settings-group-start", &["hotel/going-live", "import"]),
];

/// A menu of the bar.
#[derive(Serialize)]
pub(super) struct BarMenu {
    label: &'static str,
    used: Vec<BarEntry>,
    /// Folded away until the hotel uses them.
    unused: Vec<BarEntry>,
}

#[derive(Serialize)]
struct BarEntry {
    section: &'static str,
    label: &'static str,
    /// The access key, or nothing.
    key: &'static str,
    is_used: bool,
}

/// The menus of staff who work with bookings.
pub(super) fn bar(desk: &Desk) -> Vec<BarMenu> {
    let Desk { hotel, uses, role, .. } = desk;
    let entry = |section, label, key, is_used| BarEntry { section, label, key, is_used };
    let mut lists = vec![
        entry("breakfast", "desk-breakfast-list", "", true),
        entry("guests", "desk-guests", "u", true),
        entry("register", "desk-register", "", true),
        entry("blocks", "desk-blocks", "", uses.blocks),
        entry("enquiries", "desk-enquiries", "", uses.enquiries),
        entry("options", "desk-open-options", "", uses.open_options),
    ];
    let mut finance = vec![
        entry("sales", "desk-sales", "", !hotel.articles.is_empty()),
        entry("cash", "desk-cash-book", "", true),
        entry("invoices", "desk-invoices", "i", !hotel.invoicing.disabled),
        entry("companies", "desk-companies", "", uses.companies),
        entry("deposits", "desk-unpaid-deposits", "", uses.unpaid_deposits),
        entry("bank", "desk-bank-statement", "", hotel.invoicing.iban.is_some()),
    ];
    finance.retain(|entry| entry.section != "cash" || hotel.takes_cash());
    finance.extend(role.may(scope::REPORTS_READ).then(|| entry("reports", "desk-reports", "p", true)));
    finance.extend(role.may(scope::BOOKS_READ).then(|| entry("books", "desk-report-books", "", true)));
    let channels = entry("channels", "desk-channels", "", uses.channels);
    let manage = if role.may(scope::HOTEL_WRITE) {
        vec![
            entry("rates", "desk-rates", "r", true),
            channels,
            entry("reviews", "desk-reviews", "", true),
            entry("hotel", "desk-hotel", "h", true),
            entry("staff", "desk-staff", "", true),
            entry("clients", "desk-clients", "", true),
            entry("privacy", "desk-privacy", "", true),
            entry("security", "desk-security", "", true),
        ]
    } else {
        lists.push(channels);
        Vec::new()
    };
    [("desk-menu-lists", lists), ("desk-menu-finance", finance), ("desk-menu-manage", manage)]
        .into_iter()
        .filter(|(_, entries)| !entries.is_empty())
        .map(|(label, entries)| {
            let (used, unused) = entries.into_iter().partition(|entry| entry.is_used);
            BarMenu { label, used, unused }
        })
        .collect()
}

#[derive(Default, Serialize)]
pub(super) struct SettingsMenu {
    groups: Vec<SettingsLink>,
    /// Those of the current group.
    pages: Vec<SettingsLink>,
}

#[derive(Serialize)]
struct SettingsLink {
    path: &'static str,
    label: String,
    is_current: bool,
}

/// `here` is the [`subject`] of the current page.
pub(super) fn settings(here: &str, has_bank: bool) -> SettingsMenu {
    let mut menu = SettingsMenu::default();
    for (label, paths) in SETTINGS {
        let is_current = paths.iter().any(|path| subject(path) == here);
        menu.groups.push(SettingsLink { path: paths[0], label: label.to_owned(), is_current });
        // A hotel's own Stripe account works only beside the server's.
        for &path in paths.iter().filter(|path| is_current && (has_bank || **path != "stripe")) {
            let name = if path == "rooms" { "numbered-rooms" } else { subject(path) };
            let label = format!("settings-{name}");
            menu.pages.push(SettingsLink { path, label, is_current: subject(path) == here });
        }
    }
    menu
}

/// The subject of a page of the settings, from its path below the hotel's desk.
pub(super) fn subject(path: &str) -> &str {
    path.split('/').find(|step| *step != "hotel").unwrap_or("profile")
}
