//! Prometheus descriptions of the metrics that the process records, and the metrics of a node's certificate. Those of the
//! HTTP server are described in `edge`, those of a node's state in `cluster-api`.

use std::path::Path;

use metrics::{counter, describe_counter, describe_gauge, describe_histogram, gauge};

/// These counters exist from the start: Prometheus does not notice the first increment of a new one.
const COUNTERS: [&str; 3] =
    ["auberge_bank_mismatches_total", "auberge_webhook_deliveries_total", "auberge_webhook_failures_total"];

/// Installs the recorder of the process, and describes its metrics.
pub fn install() {
    edge::install_metrics();
    describe_counter!("auberge_calls_total", "Calls of services, by request and result");
    describe_histogram!("auberge_call_seconds", "Latency of calls");
    describe_counter!("auberge_deliveries_total", "Batches of messages that services sent to one another");
    describe_counter!("auberge_effects_total", "Attempts at mails, payments and webhooks, by service");
    describe_histogram!("auberge_effect_seconds", "Duration of these attempts");
    describe_counter!("auberge_mails_total", "Attempts to send a mail");
    describe_histogram!("auberge_mail_seconds", "Duration of these attempts");
    describe_counter!("auberge_bank_requests_total", "Requests to the bank");
    describe_histogram!("auberge_bank_request_seconds", "Latency of requests to the bank");
    describe_counter!(
        "auberge_bank_mismatches_total",
        "Charges that differed from the requested amount; refunded"
    );
    describe_counter!("auberge_webhook_deliveries_total", "Events that webhook endpoints accepted");
    describe_counter!("auberge_webhook_failures_total", "Attempts to deliver an event that failed");
    describe_counter!("auberge_rows_read_total", "Rows that queries and commands fetched from the store");
    describe_counter!("auberge_link_failures_total", "Calls to other nodes that failed, by reason");
    describe_histogram!(
        "auberge_log_write_seconds",
        "Time to write records to the log and sync them to disk"
    );
    describe_histogram!(
        "auberge_store_flush_seconds",
        "Time to write the changes of a group to its state on disk"
    );
    describe_gauge!(
        "auberge_moves",
        "Moves of replicas that have not ended; reported by the directory's leader"
    );
    describe_gauge!("auberge_moves_oldest_seconds", "Age of the oldest of these moves");
    for name in COUNTERS {
        counter!(name).absolute(0);
    }
    for result in ["ok", "declined", "refused", "unavailable"] {
        counter!("auberge_bank_requests_total", "result" => result).absolute(0);
    }
    for result in ["sent", "failed", "refused"] {
        counter!("auberge_mails_total", "result" => result).absolute(0);
    }
}

/// Records when a node's certificate expires. Reads the file, because a renewed certificate is used without a restart.
pub fn record_certificate(file: &Path) {
    describe_gauge!(
        "auberge_certificate_expiry_timestamp_seconds",
        "When the node's certificate expires, in Unix time"
    );
    if let Ok(certificate) = mesh::certificates::read_certificate(file) {
        gauge!("auberge_certificate_expiry_timestamp_seconds").set(certificate.expires_at_secs as f64);
    }
}
