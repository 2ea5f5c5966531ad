//! OAuth scopes of the cluster itself. Services declare theirs with their contracts.

/// Reading the cluster's state.
pub const CLUSTER_READ: &str = "cluster:read";
/// Changing the cluster: moving, draining, rebalancing.
pub const CLUSTER_MANAGE: &str = "cluster:manage";
/// Recovering groups that have lost their majority. Only in the credentials that nodes issue to operators without `auth`;
/// `cluster:manage` includes it.
pub const CLUSTER_RECOVER: &str = "cluster:recover";
