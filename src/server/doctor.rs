//! The checks of `auberge doctor`. A running server makes them with its own settings, at [`PATH`]; without one, the command does.

mod groups;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use contracts::payments::BankMode;
use poem::{Request, Response};
use protocol::Timestamp;
use replica::{FailingChecks, HealthCheck};
use serde::{Deserialize, Serialize};
use token::ClusterKey;

use crate::backups::catalogue::readable;
use crate::backups::target::Target;
use crate::bank::PaymentSettings;
use crate::settings::{self, Bank, Settings};
use crate::{Server, going_live, mail};

pub const PATH: &str = "/v1/cluster/diagnosis";
const TIMEOUT: Duration = Duration::from_secs(10);
const GB: u64 = 1_000_000_000;
/// Dates in HTTP have whole seconds. Signed requests fail at some minutes, and the codes of two-step verification before.
const CLOCK_OFFSET_SECS_MAX: i64 = 10;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    Ok,
    /// It works, but not for real guests, or not for long.
    Warning,
    Failed,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Check {
    pub name: String,
    pub verdict: Verdict,
    pub finding: String,
    /// Empty if there is nothing to do.
    pub advice: String,
}

/// The verdict, the finding and the advice.
type Outcome = (Verdict, String, String);

fn ok(finding: impl Into<String>) -> Outcome {
    (Verdict::Ok, finding.into(), String::new())
}

fn warning(finding: impl Into<String>, advice: impl Into<String>) -> Outcome {
    (Verdict::Warning, finding.into(), advice.into())
}

fn failed(finding: impl Into<String>, advice: impl Into<String>) -> Outcome {
    (Verdict::Failed, finding.into(), advice.into())
}

/// The installation that is examined.
#[derive(Clone)]
pub struct Patient {
    /// With the stored ones.
    pub settings: Settings,
    pub data: PathBuf,
    /// `None` before the first start.
    pub key: Option<ClusterKey>,
    /// The failing health checks of the nodes that run.
    pub failing: FailingChecks,
    /// Whether the store was restored or copied, and has not taken over.
    pub is_paused: bool,
    /// The groups that are stopped or damaged, each with its condition.
    pub bad_groups: BTreeMap<String, String>,
}

pub(crate) fn mount(http: edge::Server, server: &Server) -> edge::Server {
    let key = Some(server.data.key.clone());
    let failing = FailingChecks::new();
    let patient = Patient {
        settings: server.settings.clone(),
        data: server.data.path.clone(),
        key,
        failing,
        is_paused: false,
        bad_groups: BTreeMap::new(),
    };
    let verifier = Arc::clone(&server.verifier);
    let node = Arc::clone(&server.node);
    let data = Arc::clone(&server.data);
    let respond = poem::endpoint::make(move |request: Request| {
        let mut patient = Patient { failing: node.failing_checks(), ..patient.clone() };
        let verifier = Arc::clone(&verifier);
        patient.is_paused = node.status().iter().any(|replica| replica.effects_held);
        patient.bad_groups = groups::of_node(&node, &data);
        let view = Arc::clone(&node.cluster_view().borrow());
        let others = view.nodes.values().filter(|seen| seen.live).filter_map(|seen| seen.status.as_ref());
        patient.failing.extend(others.flat_map(|status| status.failing.clone()));
        async move {
            cluster_api::authorize_reader(&verifier, edge::Caller::of(&request)?.token())?;
            let checks = serde_json::to_vec(&patient.examine().await).unwrap_or_default();
            poem::Result::<Response>::Ok(Response::builder().content_type("application/json").body(checks))
        }
    });
    http.route(PATH, edge::get(respond))
}

impl Patient {
    /// Makes every check. Sends no mail and moves no money.
    pub async fn examine(&self) -> Vec<Check> {
        let (clock, address, mail, bank, backups) =
            tokio::join!(self.clock(), self.address(), self.mail(), self.bank(), self.backups());
        let all = [
            ("settings", self.settings()),
            ("disk", self.disk()),
            ("groups", groups::examine(&self.bad_groups, &self.data)),
            ("clock", clock),
            ("certificate", self.certificate()),
            ("address", address),
            ("mail", mail),
            ("bank", bank),
            ("backups", backups),
        ];
        all.map(|(name, (verdict, finding, advice))| Check {
            name: name.to_owned(),
            verdict,
            finding,
            advice,
        })
        .into()
    }

    fn page(&self, table: &str) -> String {
        format!(
            "{}/operate/settings/{table}, or in [{table}] of the settings file",
            self.settings.public_url()
        )
    }

    fn settings(&self) -> Outcome {
        let site = &self.settings.site;
        let texts = [("terms", &site.terms), ("privacy", &site.privacy), ("contact", &site.contact)];
        let missing: Vec<_> = texts
            .iter()
            .filter(|(name, file)| file.is_none() && !site.written.contains_key(*name))
            .map(|(name, _)| *name)
            .collect();
        if self.key.is_none() {
            warning(
                format!("valid, but {} has no store", self.data.display()),
                "name yours with --data, or create one with `auberge serve`",
            )
        } else if self.is_paused {
            failed(
                "this store was restored or copied: its emails, payments and backups are paused",
                "stop the original, then run `auberge restore --take-over --running`, or start with --take-over",
            )
        } else if let Some(why) = self.failing.get(&HealthCheck::Instance) {
            failed("this store does not act on the outside world", why)
        } else if let Some(unsafe_setting) = settings::warnings(&self.settings, "").first() {
            warning("a setting is unsafe for real guests", &unsafe_setting.text)
        } else if missing.is_empty() {
            ok("valid")
        } else {
            warning(
                format!("valid, but the site has no page for: {}", missing.join(", ")),
                format!("write them at {}", self.page("site")),
            )
        }
    }

    fn disk(&self) -> Outcome {
        let place = self.data.ancestors().find(|place| place.exists()).unwrap_or(Path::new("."));
        let free = rustix::fs::statvfs(place).map_or(0, |disk| disk.f_bavail.saturating_mul(disk.f_frsize));
        let finding = format!("{:.1} GB free for {}", free as f64 / GB as f64, self.data.display());
        match tempfile::tempfile_in(place).and_then(|file| file.sync_all()) {
            Err(error) => failed(
                format!("{} cannot be written: {error}", place.display()),
                "check its owner, and that the disk is mounted for writing",
            ),
            Ok(()) if free < GB / 2 => {
                failed(finding, "free some space or enlarge the disk: backups stop first, then bookings")
            }
            Ok(()) if free < 2 * GB => warning(finding, "free some space or enlarge the disk"),
            Ok(()) => ok(finding),
        }
    }

    /// Compares it with that of a server that this one uses anyway.
    async fn clock(&self) -> Outcome {
        let advice = "turn on time synchronisation: `timedatectl set-ntp true`";
        if let Some(problem) = replica::clock_problem() {
            return failed(problem, advice);
        }
        let settings = &self.settings;
        let authority = settings.http.domain.as_ref().map(|_| &settings.acme.directory);
        for url in [settings.payments.base_url.as_ref(), settings.backups.endpoint.as_ref(), authority]
            .into_iter()
            .flatten()
        {
            let before = jiff::Timestamp::now().as_second();
            let Ok(response) = get(url).await else { continue };
            let date = response
                .headers()
                .get("date")
                .and_then(|date| jiff::fmt::rfc2822::parse(date.to_str().ok()?).ok());
            let Some(theirs) = date.map(|date| date.timestamp().as_second()) else { continue };
            let offset =
                (theirs - theirs.clamp(before, jiff::Timestamp::now().as_second().max(before))).abs();
            return match offset > CLOCK_OFFSET_SECS_MAX {
                true => failed(format!("{offset} s off that of {url}"), advice),
                false => ok(format!("agrees with that of {url}")),
            };
        }
        ok(format!("{}; there is no other server to compare it with", readable(Timestamp::wall_clock())))
    }

    fn certificate(&self) -> Outcome {
        let http = &self.settings.http;
        let Some(files) = crate::edge::tls(&self.settings, &self.data) else {
            return match http.behind_proxy {
                true => ok("the proxy has it"),
                false => warning(
                    "none, so only this machine can use the site",
                    "start with `auberge serve --domain NAME`",
                ),
            };
        };
        let advice = match &http.domain {
            Some(domain) => format!(
                "point the DNS records of {domain} here, open port 80, and start the server: it gets a certificate by itself"
            ),
            None => format!("replace {} and its key; no restart is needed", files.certificate.display()),
        };
        match (files.check(), self.failing.get(&HealthCheck::Certificate)) {
            (Ok(_), Some(why)) => warning(why, advice),
            (Ok(expiry), None) => ok(format!("valid until {}", expiry.strftime("%Y-%m-%d"))),
            (Err(_), Some(why)) => failed(why, advice),
            (Err(_), None) if http.domain.is_some() => failed("there is no valid one", advice),
            (Err(why), None) => failed(format!("the certificate {why}"), advice),
        }
    }

    async fn address(&self) -> Outcome {
        let url = self.settings.public_url();
        let advice =
            "start the server, and check the DNS records, the firewall, and the proxy if there is one";
        match get(&format!("{url}/readyz")).await.map(|response| response.status()) {
            Err(why) => failed(format!("{url} cannot be reached from this machine: {why}"), advice),
            Ok(status) if !status.is_success() => {
                failed(format!("{url}/readyz answers {status}"), "see `auberge cluster status`")
            }
            Ok(_) if settings::is_on_loopback(&url) => warning(
                format!("{url} answers, but guests cannot reach it"),
                "start with `auberge serve --domain NAME`, or set `public_url`",
            ),
            Ok(_) => ok(format!("{url} answers")),
        }
    }

    async fn mail(&self) -> Outcome {
        let settings = &self.settings;
        let page = self.page("mail");
        if settings.mail.is_in_files() {
            return warning(
                "emails are written to files, and reach no guest",
                format!("set a mail server at {page}"),
            );
        }
        let tried = async {
            tokio::time::timeout(TIMEOUT, mail::mailer(settings, &self.data)?.try_out(None))
                .await?
                .map_err(anyhow::Error::new)
        };
        let host = settings.mail.host.as_deref().unwrap_or_default();
        match (tried.await, self.failing.get(&HealthCheck::Mail), mail::dns_records(settings).first()) {
            (Err(error), ..) => {
                failed(format!("{host}: {error:#}"), format!("correct the server or the account at {page}"))
            }
            (Ok(()), Some(why), _) => failed(why, format!("send a test email at {page}")),
            (Ok(()), None, None) => warning(
                format!("{host} accepts the account, but emails are not signed"),
                "run `auberge keys dkim`, unless your provider signs them",
            ),
            (Ok(()), None, Some((name, _))) => {
                ok(format!("{host} accepts the account; emails are signed for the DNS record {name}"))
            }
        }
    }

    async fn bank(&self) -> Outcome {
        let (payments, page) = (&self.settings.payments, self.page("payments"));
        let is_single = self.settings.nodes.is_empty() || payments.shared_sandbox.is_some();
        let kind = payments.bank.unwrap_or(if is_single { Bank::Sandbox } else { Bank::None });
        if let Some(why) = self.failing.get(&HealthCheck::Reconciliation) {
            return failed("payments are not reconciled", why);
        }
        if kind == Bank::Sandbox {
            return warning(
                "the sandbox: no money moves",
                format!("enter Stripe's keys, or choose no bank, at {page}"),
            );
        }
        let tried = async {
            let PaymentSettings { bank, publishable_key, .. } =
                PaymentSettings::of_settings(&self.settings, kind)?;
            let bank = payments::Bank::new(payments::BankSettings { timeout: Some(TIMEOUT), ..bank })
                .map_err(anyhow::Error::msg)?;
            bank.try_keys(&publishable_key).await.map(|()| bank.mode()).map_err(anyhow::Error::new)
        };
        match tried.await {
            Err(error) => failed(
                format!("{error:#}"),
                format!("check the bank's status, and correct the keys at {page}"),
            ),
            Ok(BankMode::None) => ok("none: guests pay at the hotel"),
            Ok(mode) if mode.is_test() => warning(
                format!("{} work, but no money moves", going_live::name(mode)),
                format!("enter the live keys at {page}"),
            ),
            Ok(mode) => ok(format!("{} work", going_live::name(mode))),
        }
    }

    async fn backups(&self) -> Outcome {
        let page = self.page("backups");
        let (true, Some(key)) = (self.settings.backups.enabled, &self.key) else {
            return warning("none are made", "start the server, with `enabled = true` in [backups]");
        };
        let examined = async {
            let target = Target::open(&self.settings.backups.or_folder_in(&self.data), key)?;
            target.probe().await?;
            anyhow::Ok((target.catalogue().await?.plan(None), target))
        };
        let (plan, target) = match examined.await {
            Ok(examined) => examined,
            Err(error) => {
                return failed(
                    format!("the target fails: {error:#}"),
                    format!("check the store, and correct the address or the keys at {page}"),
                );
            }
        };
        let address = &target.address;
        let is_off_site = target.is_off_site;
        let finding = match plan.is_some() {
            true => match tokio::time::timeout(TIMEOUT, self.read_backups(&target, key)).await {
                Ok(Ok(point)) => Some(format!("{address} was read, and restores {}", readable(point))),
                Ok(Err(error)) => {
                    return failed(
                        format!("{error:#}"),
                        "run `auberge backup create FILE` now; the server replaces damaged backups when its next listing or drill finds them",
                    );
                }
                Err(_) => Some(format!(
                    "{address} has backups, which are too large to read here (`auberge backup verify` does)"
                )),
            },
            false => None,
        };
        match (self.failing.get(&HealthCheck::Backup), finding) {
            (Some(why), _) if !self.bad_groups.is_empty() => failed(why, "see the check of the groups"),
            (Some(why), _) => failed(
                why,
                "the target works now: if this stays, see the server's log, and free space on both sides",
            ),
            (None, None) => warning(
                format!("{address} has no backup yet"),
                "the first is made when the server has started, and has taken over",
            ),
            (None, Some(finding)) if !is_off_site => warning(
                format!("{finding}, but would be lost with this machine"),
                format!("set a bucket at {page}"),
            ),
            (None, Some(finding)) => ok(finding),
        }
    }

    /// Decrypts what a restore would use, and returns its point.
    async fn read_backups(&self, target: &Target, key: &ClusterKey) -> anyhow::Result<Timestamp> {
        let scratch = tempfile::tempdir_in(&self.data)?;
        let progress = indicatif::ProgressBar::hidden();
        let fetched = crate::backups::fetch::fetch(target, key, None, scratch.path(), &progress).await?;
        anyhow::ensure!(fetched.damaged.is_empty(), "{}", fetched.damaged.join("; "));
        Ok(fetched.source.point.unwrap_or_default())
    }
}

async fn get(url: &str) -> anyhow::Result<reqwest::Response> {
    let response = reqwest::Client::builder().timeout(TIMEOUT).build()?.get(url).send().await;
    response.map_err(|error| anyhow::anyhow!("{}", anyhow::Error::from(error).root_cause()))
}
