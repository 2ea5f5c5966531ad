//! The history of node metrics: `GET /v1/cluster/history`.

use edge::Instant;
use poem_openapi::Object;
use serde::{Deserialize, Serialize};

/// The last hours of all nodes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ClusterHistory")]
pub struct HistoryResponse {
    /// Seconds that one sample is for
    pub step_seconds: u32,
    /// Nodes, sorted by name
    pub nodes: Vec<NodeHistoryResponse>,
}

/// The last hours of a node.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "NodeHistory")]
pub struct NodeHistoryResponse {
    /// Its name
    pub node: String,
    /// Oldest first. While the node was down there are none
    pub samples: Vec<SampleResponse>,
}

/// A node's measurements over a few seconds.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "NodeSample", skip_serializing_if_is_none)]
pub struct SampleResponse {
    /// When these seconds began
    pub at: Instant,
    /// HTTP requests per second
    pub requests_per_second: f64,
    /// HTTP requests per second that failed on the server's side (5xx)
    pub errors_per_second: f64,
    /// Time in which half of the HTTP requests were answered; absent without requests
    #[serde(skip_serializing_if = "Option::is_none")]
    pub latency_p50_seconds: Option<f64>,
    /// Time in which 99 of 100 HTTP requests were answered; absent without requests
    #[serde(skip_serializing_if = "Option::is_none")]
    pub latency_p99_seconds: Option<f64>,
    /// Calls of services in progress
    pub calls_in_flight: u32,
    /// Events and effects that wait in the outboxes of the groups that the node leads
    pub outbox_rows: u32,
    /// Time in which 99 of 100 writes to the log were on the disk; absent without writes
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log_write_p99_seconds: Option<f64>,
    /// Free disk space in bytes
    pub disk_free_bytes: u64,
    /// Size of the node's replicas in bytes
    pub stored_bytes: u64,
    /// Resident memory of the process in bytes
    pub memory_bytes: u64,
    /// Processor time of the process per second: 1 is one busy core
    pub cpu_cores: f64,
}
