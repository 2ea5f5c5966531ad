//! Scopes of services and users, and how requested scopes are limited.

use std::collections::BTreeSet;

use contracts::auth::Refusal;
use contracts::scope;

/// Scopes of each service's tokens. A service that is not listed has no tokens.
///
/// `setup` is the bootstrap of a cluster, which imports demo hotels and creates the administrator. `node` is not listed:
/// nodes use credentials derived from the cluster key.
const SERVICES: [(&str, &[&str]); 12] = [
    ("auth", &[]),
    ("channels", &[]),
    ("cluster", &[scope::CLUSTER_READ, scope::CLUSTER_MANAGE]),
    // Calls nodes only, never services.
    ("directory", &[]),
    ("events", &[]),
    ("payments", &[scope::DOCUMENTS, scope::RESERVATIONS_READ]),
    ("pdf", &[]),
    ("reservations", &[scope::DOCUMENTS]),
    ("search", &[]),
    ("setup", &scope::ALL),
    // Acts on behalf of guests, with the scopes of a guest.
    ("ui", &scope::OF_GUESTS),
    ("users", &[scope::DOCUMENTS]),
];

/// The scopes of a service's tokens, or `None` for an unknown service.
pub(crate) fn of_service(service: &str) -> Option<Vec<String>> {
    let (_, scopes) = SERVICES.iter().find(|(name, _)| *name == service)?;
    Some(sorted(scopes.iter().map(|scope| (*scope).to_owned())))
}

/// Sorted and without duplicates.
pub(crate) fn sorted<T: Ord>(values: impl IntoIterator<Item = T>) -> Vec<T> {
    BTreeSet::from_iter(values).into_iter().collect()
}

/// The scopes in a text that separates them by spaces.
pub(crate) fn parse(text: &str) -> Vec<String> {
    text.split_ascii_whitespace().map(str::to_owned).collect()
}

/// The requested scopes that all of `limits` grant. An empty request means all scopes (RFC 6749 §3.3).
pub(crate) fn granted(requested: &[String], limits: &[&[String]]) -> Vec<String> {
    let requested = if requested.is_empty() { limits.concat() } else { requested.to_vec() };
    sorted(requested.into_iter().filter(|wanted| limits.iter().all(|limit| scope::grants(limit, wanted))))
}

/// [`granted`], unless that is none.
pub(crate) fn require_some(requested: &[String], limits: &[&[String]]) -> Result<Vec<String>, Refusal> {
    Some(granted(requested, limits)).filter(|scopes| !scopes.is_empty()).ok_or(Refusal::InvalidScope)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list(scopes: &[&str]) -> Vec<String> {
        scopes.iter().map(|scope| (*scope).to_owned()).collect()
    }

    #[test]
    fn granted_scopes_are_requested_and_allowed_by_every_limit() {
        type Names = &'static [&'static str];
        let table: [(Names, Names, Names, Names); 6] = [
            (&["b", "a"], &["a", "b", "c"], &["a", "b"], &["a", "b"]),
            (&["a", "a", "d"], &["a", "b"], &["a"], &["a"]),
            (&[], &["b", "a"], &["a", "b", "c"], &["a", "b"]),
            (&["a"], &["b"], &["a"], &[]),
            (&["a"], &["a"], &["b"], &[]),
            (&["x"], &["a"], &["a"], &[]),
        ];
        for (requested, client, user, expected) in table {
            let found = granted(&list(requested), &[&list(client), &list(user)]);
            assert_eq!(found, list(expected), "{requested:?} of {client:?} and {user:?}");
        }
    }

    #[test]
    fn services_have_known_scopes_only() {
        for (service, scopes) in SERVICES {
            assert!(scopes.iter().all(|scope| scope::ALL.contains(scope)), "{service}");
        }
        assert_eq!(of_service("node"), None);
        assert_eq!(of_service(""), None);
        assert!(!of_service("ui").unwrap().contains(&scope::HOTEL_MANAGE.to_owned()));
    }
}
