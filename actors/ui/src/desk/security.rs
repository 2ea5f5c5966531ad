//! The hotel's part of the security log, for its managers.

use contracts::events::{
    ListSecurityEntries, LoggedRole, RecordSecurityEntry, SecurityEntry, SecurityFilter, SecurityKind,
};
use contracts::scope;
use domain::Money;
use input::{Input, Text};
use language::Language;
use poem::{Response, handler};
use protocol::Timestamp;
use serde::Serialize;
use use_cases::authors::Authors;

use super::books::adjustments::client_names;
use super::frame::links::Link;
use super::frame::{Desk, Section};
use super::staff;
use crate::kit::text::messages;
use crate::kit::{Fields, Locale, PageContext, PageError, escape, template, text};

/// The entries on a page.
const LISTED_MAX: u16 = 100;

#[derive(Clone, Input)]
struct LogFilters {
    #[input(Option<Text<0, 64>>)]
    kind: Option<String>,
    #[input(Option<Text<0, 255>>)]
    by: Option<String>,
}

#[derive(Serialize)]
struct SecurityLogPage {
    /// The value and the words of each kind.
    kinds: Vec<(&'static str, String)>,
    kind: &'static str,
    /// The id and the name of the only person whose actions are listed.
    person: Option<(String, String)>,
    rows: Vec<LogRow>,
    /// The query of the next page.
    next: Option<String>,
}

template!(SecurityLogPage, "desk/security.html");

#[derive(Serialize)]
struct LogRow {
    at: Timestamp,
    person: String,
    /// The query that lists this person's actions.
    of_person: String,
    action: String,
    /// The colleague and the role or the client that it concerns, or the number of people.
    details: Vec<String>,
    booking: Option<Link>,
    amount: Option<Money>,
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::STAFF_READ).await?;
    let (hotel, locale) = (desk.hotel.id, context.locale);
    let LogFilters { kind, by } = fields.read::<LogFilters>().0;
    let kind = SecurityKind::ALL.iter().copied().find(|one| kind.as_deref() == Some(one.as_str()));
    let by = by.filter(|by| !by.is_empty());
    let filter = SecurityFilter { kind, actor: by.clone(), user: None, hotel: Some(hotel) };
    let request =
        ListSecurityEntries { before: context.unseal(&fields, "before"), limit: LISTED_MAX, filter };
    let log = context.find(&desk.call, request).await?;

    let concerned: Vec<String> =
        log.entries.iter().filter_map(|entry| Some(entry.action.user?.to_string())).collect();
    let mut people: Vec<&str> =
        log.entries.iter().filter_map(|entry| entry.action.actor.as_deref()).collect();
    people.extend(log.entries.iter().filter_map(|entry| entry.action.client_id.as_deref()));
    // Not the filter's id: anybody can type that of a client that has nothing to do with this hotel.
    let clients = client_names(&context, people.clone()).await?;
    people.extend(concerned.iter().map(String::as_str).chain(by.as_deref()));
    let authors = Authors::read(context.client(), &desk.call, hotel, people).await?;
    let name = |id: &str| {
        let other = if id.starts_with("svc:") { "desk-security-automatic" } else { "desk-security-unnamed" };
        authors.name(id).or_else(|| clients.get(id).cloned()).unwrap_or_else(|| text!(locale, other))
    };
    let kind = kind.map_or("", SecurityKind::as_str);
    let query = |by: &str| format!("?kind={kind}&by={}", escape(by));
    let row = |SecurityEntry { action, count, .. }: &SecurityEntry| {
        let actor = action.actor.as_deref().unwrap_or_default();
        LogRow {
            at: action.at,
            person: name(actor),
            of_person: query(actor),
            action: words(locale, action.kind).unwrap_or_else(|| action.kind.as_str().to_owned()),
            details: details(locale, action, *count, &authors)
                .into_iter()
                .chain(action.client_id.as_deref().map(name))
                .collect(),
            booking: action.reservation().map(|id| Link::to_booking(&desk, id)),
            amount: action.money(),
        }
    };
    let mut kinds: Vec<_> =
        SecurityKind::ALL.iter().filter_map(|one| Some((one.as_str(), words(locale, *one)?))).collect();
    kinds.sort_by_cached_key(|(_, label)| language::folded(label));
    let next = log.next.map(|next| {
        let position = context.site.dependencies.sessions.seal(&next, None);
        format!("{}&before={position}", query(by.as_deref().unwrap_or_default()))
    });
    let page = SecurityLogPage {
        kinds,
        kind,
        person: by.as_deref().map(|by| (by.to_owned(), name(by))),
        rows: log.entries.iter().map(row).collect(),
        next,
    };
    desk.show(&mut context, Section::Security, &text!(locale, "desk-security"), &page)
}

/// `None` for the kinds that never name a hotel.
fn words(locale: Locale, kind: SecurityKind) -> Option<String> {
    let key = format!("desk-security-kind-{}", kind.as_str().replace(['.', '_'], "-"));
    messages().has(Language::English, &key).then(|| text!(locale, &key))
}

fn details(locale: Locale, action: &RecordSecurityEntry, count: u32, authors: &Authors) -> Vec<String> {
    let colleague = action.user.and_then(|user| authors.name(&user.to_string()));
    let role = match action.role {
        Some(LoggedRole::Staff(role)) => Some(staff::label(locale, role)),
        Some(LoggedRole::Administrator | LoggedRole::AllHotels) | None => None,
    };
    let recipients = (action.kind == SecurityKind::ManyMailsSent).then_some(count);
    let people =
        action.people.or(recipients).map(|people| text!(locale, "desk-security-people", people = people));
    [colleague, role, people].into_iter().flatten().collect()
}
