//! Why a field of a request is invalid.

use serde::{Deserialize, Serialize};

/// Why a field is invalid: a code, because replies are stored and versions of the program word them differently.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum InvalidField {
    #[error("a cluster's name must be a lowercase DNS label")]
    ClusterName,
    #[error("1 or more")]
    Epoch,
    #[error("at least one")]
    NoNodes,
    #[error("two nodes of one name")]
    NodesOfOneName,
    #[error("the directory's own group has to be there already")]
    NoDirectory,
    #[error("a node's name must be a lowercase DNS label")]
    NodeName,
    #[error("host:port, 255 bytes at most")]
    Address,
    #[error("255 bytes at most")]
    HttpAddress,
    #[error("255 bytes at most each")]
    NodeTexts,
    #[error("at most 16, all lowercase")]
    Labels,
    #[error("names of nodes")]
    Unconnected,
    /// The last node that serves cannot be decommissioned.
    #[error("it is the last node that serves")]
    LastNode,
    /// The node is not drained yet.
    #[error("other nodes can take more of it")]
    NotDrained,
    #[error("this id is, or was, a replica of the group")]
    ReplicaIdUsed,
    #[error("this id was a replica of the group before; a recovered one has a new id")]
    RecoveredIdUsed,
    #[error("1 to {max}")]
    Limit { max: u16 },
    #[error("a month at most")]
    ReplaceAfter,
    /// A request names a service without settings.
    #[error("names a service that this cluster does not have")]
    UnknownService,
    /// The settings of a service.
    #[error("{why}")]
    Service { service: String, why: InvalidService },
}

impl InvalidField {
    /// The JSON pointer of the field, without the first slash.
    pub fn field(&self) -> String {
        let name = match self {
            Self::ClusterName | Self::NodeName => "name",
            Self::Epoch => "epoch",
            Self::NoNodes | Self::NodesOfOneName => "nodes",
            Self::NoDirectory => "placed",
            Self::Address => "address",
            Self::HttpAddress => "http_address",
            Self::NodeTexts => "zone, version, fingerprint",
            Self::Labels => "labels",
            Self::Unconnected => "unconnected",
            Self::LastNode | Self::NotDrained => "node",
            Self::ReplicaIdUsed | Self::RecoveredIdUsed => "replica",
            Self::Limit { .. } => "limit",
            Self::ReplaceAfter => "replace_after_secs",
            Self::UnknownService => "services",
            Self::Service { service, why } => {
                let setting = why.setting().map(|setting| format!(".{setting}")).unwrap_or_default();
                return format!("services.{service}{setting}");
            }
        };
        name.to_owned()
    }
}

/// Why a setting of a service is invalid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum InvalidService {
    #[error("no name of a service")]
    Name,
    #[error("1 to 1024")]
    Shards,
    #[error("the directory has one shard")]
    ShardsOfDirectory,
    #[error("1, 3, 5 or 7")]
    Replicas,
    #[error("at most 16 labels, all lowercase")]
    OnlyOn,
    #[error("a service cannot avoid itself")]
    AvoidsItself,
    #[error("names an unknown service")]
    AvoidsUnknown,
}

impl InvalidService {
    const fn setting(self) -> Option<&'static str> {
        match self {
            Self::Name => None,
            Self::Shards | Self::ShardsOfDirectory => Some("shards"),
            Self::Replicas => Some("replicas"),
            Self::OnlyOn => Some("only_on"),
            Self::AvoidsItself | Self::AvoidsUnknown => Some("never_with"),
        }
    }
}
