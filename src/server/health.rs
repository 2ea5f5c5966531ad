//! The health checks of everything outside the process: the bank, the mail server, and certificates, of which it renews
//! the automatic one. It also runs the alerts, which report every problem.

use std::sync::Arc;
use std::time::Duration;

use edge::Tls;
use mail::Mailer;
use protocol::Timestamp;
use replica::{HealthCheck, Node};
use tokio::task::JoinSet;

use crate::Server;

/// The interval of checks of the mail server. With two attempts, a failure shows within a minute.
const PROBE_EVERY: Duration = Duration::from_secs(30);
const PROBE_MAX: Duration = Duration::from_secs(10);
/// The pause before the second attempt: one lost connection is no outage.
const RETRY: Duration = Duration::from_secs(2);
/// The interval of checks that need no network.
const READ_EVERY: Duration = Duration::from_secs(5);
/// A certificate fails its check this long before it expires, in days. Automatic renewals happen earlier.
const EXPIRY_DAYS: i64 = 14;

/// Runs the checks until it is dropped.
pub struct HealthChecks {
    _tasks: JoinSet<()>,
}

impl HealthChecks {
    /// `node_certificate` is the node's certificate in its cluster.
    pub fn start(server: &Server, node_certificate: Option<Tls>) -> Self {
        let mut tasks = JoinSet::new();
        tasks.spawn(watch_bank(Arc::clone(&server.node), server.dependencies.apis.bank_signals.clone()));
        tasks.spawn(server.bank_choice().watch_account(server.dependencies.reconcile_every));
        let mailer = server.dependencies.mailer.clone();
        let (node, reload) = (Arc::clone(&server.node), server.reload.clone());
        tasks.spawn(async move {
            // In a cluster that starts, `auth` cannot tell yet whether the account was refused.
            let _ = tokio::time::timeout(PROBE_EVERY, reload.confirmed()).await;
            loop {
                let mail = probe(&mailer).await;
                let advice = "check the mail server, and its settings at /operate/settings/mail or in [mail]";
                node.report_health(
                    HealthCheck::Mail,
                    mail.map_err(|why| format!("mail cannot be sent ({why}): {advice}")),
                );
                tokio::time::sleep(PROBE_EVERY).await;
            }
        });
        if let Some(domain) = server.settings.http.domain.clone() {
            let node = Arc::clone(&server.node);
            let sealed = server.reload.sealed.clone();
            let settings = server.settings.acme.clone();
            tasks.spawn(crate::acme::Renewal { node, sealed, domain, settings }.run());
        }
        let certificates = [
            (HealthCheck::Certificate, crate::edge::own_certificate(&server.settings)),
            (HealthCheck::NodeCertificate, node_certificate),
        ];
        for (check, files) in certificates {
            let (node, Some(files)) = (Arc::clone(&server.node), files) else { continue };
            tasks.spawn(watch_certificate(node, check, files));
        }
        tasks.spawn(crate::doctor::watch(Arc::clone(&server.node), server.settings.clone()));
        #[cfg(feature = "ui")]
        tasks.spawn(crate::alerts::run(server));
        Self { _tasks: tasks }
    }
}

/// Banks limit the reads of an account, so this makes none. It judges by the requests of guests, and by those for the epoch and the account.
async fn watch_bank(node: Arc<Node>, signals: payments::BankSignals) {
    let advice = "check the bank's status, and the keys at /operate/settings/payments or in [payments]";
    loop {
        let failure =
            signals.failure().map(|why| format!("guests cannot pay or be refunded ({why}): {advice}"));
        node.report_health(HealthCheck::Bank, failure.map_or(Ok(()), Err));
        node.tick(READ_EVERY).await;
    }
}

async fn probe(mailer: &Mailer) -> Result<(), String> {
    // The check outlives the deadline: servers delay a refusal, which has to be recorded.
    let timely =
        |mailer: Mailer| tokio::time::timeout(PROBE_MAX, tokio::spawn(async move { mailer.check().await }));
    if matches!(timely(mailer.clone()).await, Ok(Ok(Ok(())))) {
        return Ok(());
    }
    tokio::time::sleep(RETRY).await;
    let checked = timely(mailer.clone()).await.ok().and_then(Result::ok);
    checked.unwrap_or_else(|| Err("no response in time".to_owned()))
}

async fn watch_certificate(node: Arc<Node>, check: HealthCheck, files: Tls) {
    let path = files.certificate.display();
    let mut passed = None;
    loop {
        let now = Timestamp::wall_clock().seconds();
        // Parsing costs far more than this, and a sound certificate is weeks from its expiry.
        let modified = [&files.certificate, &files.key]
            .map(|file| file.metadata().and_then(|found| found.modified()).ok());
        let subject = Some((modified, now / 60));
        if passed == subject {
            node.tick(READ_EVERY).await;
            continue;
        }
        let soon = now + EXPIRY_DAYS * 86_400;
        let result = match files.check() {
            Ok(expiry) if expiry.as_second() > soon => Ok(()),
            Ok(expiry) => {
                Err(format!("the certificate {path} expires on {}: renew it", expiry.strftime("%Y-%m-%d")))
            }
            Err(why) => Err(format!("the certificate {path} {why}: replace the files; no restart is needed")),
        };
        passed = subject.filter(|_| result.is_ok());
        node.report_health(check, result);
        node.tick(READ_EVERY).await;
    }
}
