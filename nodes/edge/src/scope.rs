//! OAuth scopes as operations name them in their documents.

use poem_openapi::OAuthScopes;
use poem_openapi::registry::MetaOAuthScope;

/// The scope that an operation requires, by name: `#[oai(scope = "edge::scope::CLUSTER_READ")] caller: edge::SignedIn`. Several are
/// alternatives.
///
/// The document lists it with the wider scopes of [`Settings::scopes`](crate::Settings::scopes), and the server refuses tokens that
/// have none of these. The group that receives the call verifies the token, and checks it again by its contract.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Scope(pub &'static str);

/// Alternative scopes that several operations share. An operation names it in place of a [`Scope`].
#[derive(Debug, Clone, Copy)]
pub struct AnyScope(pub &'static [Scope]);

/// Scopes that are all required. An operation names it in place of a [`Scope`], and without alternatives.
#[derive(Debug, Clone, Copy)]
pub struct AllScopes(pub &'static [Scope]);

/// Separates the names of [`AllScopes`].
pub(crate) const AND: &str = "+";

/// Reading the cluster's state.
pub const CLUSTER_READ: Scope = Scope(protocol::scope::CLUSTER_READ);
/// Changing the cluster.
pub const CLUSTER_MANAGE: Scope = Scope(protocol::scope::CLUSTER_MANAGE);

impl OAuthScopes for Scope {
    fn meta() -> Vec<MetaOAuthScope> {
        Vec::new()
    }

    fn name(&self) -> &'static str {
        self.0
    }
}

impl OAuthScopes for AllScopes {
    fn meta() -> Vec<MetaOAuthScope> {
        Vec::new()
    }

    fn name(&self) -> &'static str {
        self.0.iter().map(|scope| scope.0).collect::<Vec<_>>().join(AND).leak()
    }
}

impl OAuthScopes for AnyScope {
    fn meta() -> Vec<MetaOAuthScope> {
        Vec::new()
    }

    /// The names, separated by spaces. The text has to be static, and is made only while a server is built.
    fn name(&self) -> &'static str {
        self.0.iter().map(|scope| scope.0).collect::<Vec<_>>().join(" ").leak()
    }
}
