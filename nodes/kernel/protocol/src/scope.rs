//! OAuth scopes of the cluster itself. Services declare theirs with their contracts.

/// Reading the cluster's state.
pub const CLUSTER_READ: &str = "cluster:read";
/// Changing the cluster: moving, draining, rebalancing.
pub const CLUSTER_MANAGE: &str = "cluster:manage";
/// Recovering groups that have lost their majority. Only in the credentials that nodes issue to operators without `auth`;
/// `cluster:manage` includes it.
pub const CLUSTER_RECOVER: &str = "cluster:recover";

/// A row of the table of scopes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Definition {
    pub name: &'static str,
    /// Without a full stop at its end, for the OpenAPI documents.
    pub description: &'static str,
    /// The narrower scopes that this one grants, too.
    pub includes: &'static [&'static str],
}

/// All scopes that tokens can have. No scope includes itself, also not through others.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Table(pub &'static [Definition]);

impl Table {
    /// Whether `held` is `wanted`, or includes it.
    pub fn covers(self, held: &str, wanted: &str) -> bool {
        let narrower = || self.0.iter().filter(|row| row.name == held).flat_map(|row| row.includes);
        held == wanted || narrower().any(|scope| self.covers(scope, wanted))
    }

    /// `wanted`, and then all wider scopes: the list and its length. Constant, for access rules.
    pub const fn granting(self, wanted: &[&'static str]) -> ([&'static str; SCOPES_MAX], usize) {
        let mut found = [""; SCOPES_MAX];
        let mut count = 0;
        while count < wanted.len() {
            found[count] = wanted[count];
            count += 1;
        }
        let mut next = 0;
        while next < count {
            let mut rows = self.0;
            while let [row, rest @ ..] = rows {
                if contains(row.includes, found[next]) && !contains(found.split_at(count).0, row.name) {
                    found[count] = row.name;
                    count += 1;
                }
                rows = rest;
            }
            next += 1;
        }
        (found, count)
    }
}

/// The most scopes of a [`Table`].
pub const SCOPES_MAX: usize = 64;

const fn contains(mut scopes: &[&str], wanted: &str) -> bool {
    while let [scope, rest @ ..] = scopes {
        // The names of a table are in lower case, and `==` is not constant.
        if scope.eq_ignore_ascii_case(wanted) {
            return true;
        }
        scopes = rest;
    }
    false
}
