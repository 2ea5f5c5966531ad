//! A cluster of processes of the real binary. Each node has its own data directory, ports and certificate.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::caller::Caller;
use crate::eventually;
use crate::network::Network;
use crate::process::{BackgroundProcess, Ran, free_port};
use crate::running::{HOLDS_OF_CLIENTS, NO_BACKUPS, binary};

/// The name of every test cluster.
const NAME: &str = "inn";

/// As a part of the settings: the cluster gets the product's default number of shards.
pub const DEFAULT_SHARDS: &str = "# default shards\n";
/// Longer than the default: unoptimised nodes that share a busy machine stall for long enough to be voted out.
const HEARTBEAT: &str = "500ms";
const HEARTBEAT_VARIABLE: &str = "AUBERGE_CLUSTER__HEARTBEAT";
/// Longer than any test: otherwise the placement of groups would depend on the machine's speed.
const BALANCE_AFTER: &str = "1h";
const BALANCE_AFTER_VARIABLE: &str = "AUBERGE_CLUSTER__BALANCE_AFTER";

/// Options of one node.
#[derive(Debug, Clone, Default)]
pub struct NodePlan {
    /// Labels for placement rules.
    pub labels: Vec<String>,
    /// The failure domain.
    pub zone: String,
    /// The data directory; by default a directory inside the cluster's temporary directory.
    pub data: Option<PathBuf>,
    /// Environment variables of the process.
    pub variables: Vec<(String, String)>,
    /// Whether the node is not started with the cluster. [`Cluster::start`] starts it later.
    pub later: bool,
    /// The program; by default the one that is tested.
    pub program: Option<PathBuf>,
}

/// Builder of a [`Cluster`].
#[derive(Debug)]
pub struct TestClusterPlan {
    nodes: BTreeMap<String, NodePlan>,
    settings: String,
    request_secs: u32,
    hotels: Vec<Value>,
    network: Option<Network>,
    archive: Option<Archive>,
    /// The data directory and the port of a single machine that becomes the first node.
    single: Option<(PathBuf, u16)>,
}

/// The backup archive that a cluster is restored from, with its key and administrator file.
#[derive(Debug)]
struct Archive {
    file: PathBuf,
    key: PathBuf,
    admin: PathBuf,
}

impl TestClusterPlan {
    /// Adds tables to the settings file, other than `http`, `limits`, `mail`, `payments` and `nodes`.
    #[must_use]
    pub fn settings(self, settings: &str) -> Self {
        Self { settings: settings.to_owned(), ..self }
    }

    /// Adds a node, or replaces the options of an existing one.
    #[must_use]
    pub fn node(mut self, name: &str, plan: NodePlan) -> Self {
        self.nodes.insert(name.to_owned(), plan);
        self
    }

    /// Sets the request timeout in seconds. The default is 30.
    #[must_use]
    pub fn request_secs(self, request_secs: u32) -> Self {
        Self { request_secs, ..self }
    }

    /// Gives every node so far the heartbeat interval of real clusters, for tests that bound the time of a failover.
    #[must_use]
    pub fn default_heartbeat(mut self) -> Self {
        for node in self.nodes.values_mut() {
            node.variables.push((HEARTBEAT_VARIABLE.to_owned(), "200ms".to_owned()));
        }
        self
    }

    /// Sets `balance_after` of every node so far.
    #[must_use]
    pub fn balance_after(mut self, duration: &str) -> Self {
        for node in self.nodes.values_mut() {
            node.variables.push((BALANCE_AFTER_VARIABLE.to_owned(), duration.to_owned()));
        }
        self
    }

    /// Sets the hotels to import.
    #[must_use]
    pub fn hotels(self, hotels: Vec<Value>) -> Self {
        Self { hotels, ..self }
    }

    /// Runs each node on its own host of `network`.
    #[must_use]
    pub fn on(self, network: Network) -> Self {
        Self { network: Some(network), ..self }
    }

    /// Restores the cluster from a backup archive, with the cluster key and the administrator file of the original cluster.
    #[must_use]
    pub fn restored(self, file: &Path, key: &Path, admin: &Path) -> Self {
        let (file, key, admin) = (file.to_owned(), key.to_owned(), admin.to_owned());
        Self { archive: Some(Archive { file, key, admin }), hotels: Vec::new(), ..self }
    }

    /// Converts a stopped server into the node `n1`, which takes its address and its bank.
    #[must_use]
    pub fn converted(self, server: &crate::TestServer) -> Self {
        Self { single: Some((server.data.clone(), server.port)), hotels: Vec::new(), ..self }
    }

    /// Starts the nodes, initialises the cluster and imports the hotels.
    pub async fn open(self) -> Cluster {
        let directory =
            tempfile::Builder::new().prefix("auberge-test-").tempdir().expect("temporary directory");
        let network = self.network;
        let place = |at: usize, port: u16| -> (IpAddr, IpAddr, u16, u16) {
            let host = u8::try_from(at).expect("at most 255 nodes");
            match &network {
                Some(network) => (network.edge(host).into(), network.link(host).into(), 8080, 7400),
                None => (Ipv4Addr::LOCALHOST.into(), Ipv4Addr::LOCALHOST.into(), port, free_port()),
            }
        };
        let mut nodes = BTreeMap::new();
        for (at, (name, plan)) in self.nodes.into_iter().enumerate() {
            let port = self.single.as_ref().filter(|_| at == 0).map_or_else(free_port, |(_, port)| *port);
            let (edge, link, http_port, link_port) = place(at, port);
            let data = plan.data.clone().unwrap_or_else(|| directory.path().join(&name));
            let node = Node {
                host: u8::try_from(at).expect("at most 255 nodes"),
                http: SocketAddr::new(edge, http_port),
                link: SocketAddr::new(link, link_port),
                data,
                plan,
                process: None,
                starts: 0,
            };
            nodes.insert(name, node);
        }
        let mut cluster = Cluster { nodes, bank: None, admin: PathBuf::new(), directory, network };
        if let Some((single, _)) = &self.single {
            cluster.convert(single, &self.settings, self.request_secs).await;
            return cluster;
        }
        cluster.certify();
        if let Some(archive) = &self.archive {
            for name in cluster.nodes.keys() {
                let key = cluster.authority().join(name).join("cluster.key");
                std::fs::copy(&archive.key, key).expect("cannot copy the cluster key");
            }
        }
        cluster.configure(&self.settings, self.request_secs).await;
        cluster.auberge(&["config", "check", &cluster.config().to_string_lossy()]).done();
        let names: Vec<String> = cluster.nodes.keys().cloned().collect();
        let begin: Vec<_> =
            names.iter().filter(|name| !cluster.nodes[*name].plan.later).map(String::as_str).collect();
        for name in &begin {
            cluster.launch(name);
        }
        for name in &begin {
            cluster.wait_for_log(name, "waiting for `auberge cluster init`").await;
        }
        let first = cluster.nodes[begin[0]].data.clone();
        let place = first.to_string_lossy();
        let mut init = vec!["cluster", "init", "--data", &place];
        let file = self.archive.as_ref().map(|archive| archive.file.to_string_lossy().into_owned());
        if let Some(file) = &file {
            init.extend(["--restore", file]);
        }
        cluster.auberge(&init).done();
        cluster.admin = self.archive.map_or_else(|| first.join("admin.json"), |archive| archive.admin);
        cluster.wait_until_healthy().await;
        if !self.hotels.is_empty() {
            cluster.import(&self.hotels);
        }
        cluster
    }
}

#[derive(Debug)]
pub(crate) struct Node {
    host: u8,
    http: SocketAddr,
    link: SocketAddr,
    data: PathBuf,
    plan: NodePlan,
    pub(crate) process: Option<BackgroundProcess>,
    starts: u32,
}

/// A running cluster.
#[derive(Debug)]
pub struct Cluster {
    // Fields drop in order: the processes end before the directory and the network are removed.
    pub(crate) nodes: BTreeMap<String, Node>,
    bank: Option<BackgroundProcess>,
    pub(crate) admin: PathBuf,
    directory: TempDir,
    /// The hosts of the nodes, when each node has its own.
    pub network: Option<Network>,
}

impl Cluster {
    /// A cluster of `nodes` nodes, named `n1`, `n2` and so on.
    pub fn plan(nodes: usize) -> TestClusterPlan {
        let nodes = (1..=nodes).map(|at| (format!("n{at}"), NodePlan::default())).collect();
        let hotels = vec![crate::hotel(crate::IN_FIRST_SHARD, "Hotel Rzeka", 200)];
        TestClusterPlan {
            nodes,
            settings: String::new(),
            request_secs: 30,
            hotels,
            network: None,
            archive: None,
            single: None,
        }
    }

    /// A directory for files of the test.
    pub fn path(&self) -> &Path {
        self.directory.path()
    }

    /// The settings file of all nodes.
    pub fn config(&self) -> PathBuf {
        self.path().join("cluster.toml")
    }

    /// The administrator's credentials file.
    pub fn admin_file(&self) -> &Path {
        &self.admin
    }

    /// The directory of the cluster's certificate authority. It has one directory per node certificate.
    pub fn authority(&self) -> PathBuf {
        self.path().join("authority")
    }

    /// The data directory of a node.
    pub fn data(&self, name: &str) -> &Path {
        &self.nodes[name].data
    }

    /// The base URL of a node's HTTP endpoint.
    pub fn url(&self, name: &str) -> String {
        format!("http://{}", self.nodes[name].http)
    }

    /// The names of all nodes.
    pub fn names(&self) -> Vec<String> {
        self.nodes.keys().cloned().collect()
    }

    /// The names of all nodes but one.
    pub fn others(&self, name: &str) -> Vec<String> {
        self.nodes.keys().filter(|other| *other != name).cloned().collect()
    }

    async fn convert(&mut self, single: &Path, settings: &str, request_secs: u32) {
        std::os::unix::fs::symlink(single, self.path().join("bank")).expect("cannot link the bank");
        self.configure(settings, request_secs).await;
        let (single, config) = (single.display().to_string(), self.config().display().to_string());
        self.auberge(&["cluster", "convert", &single, "--config", &config, "--name", "n1"]).done();
        for name in self.names() {
            self.start(&name).await;
        }
        self.admin = self.data("n1").join("admin.json");
        self.wait_until_healthy().await;
    }

    fn certify(&self) {
        let home = self.authority().to_string_lossy().into_owned();
        self.auberge(&["cert", "init", "--dir", &home, "--cluster", NAME]).done();
        for (name, node) in &self.nodes {
            let address = node.link.ip().to_string();
            self.auberge(&["cert", "node", name, "--dir", &home, "--address", &address]).done();
        }
    }

    async fn configure(&mut self, more: &str, request_secs: u32) {
        let first = self.nodes.values().next().expect("the cluster has a node").http;
        let public_url = format!("http://{first}");
        let loopback = first.ip().is_loopback();
        let payments = if loopback {
            self.open_bank(&public_url).await
        } else {
            // The sandbox bank is not reachable from the hosts; tests on hosts make no payments.
            "[payments]\nbank = \"sandbox\"\nbase_url = \"http://127.0.0.1:9\"\nsecret_key = \"sk_test_sandbox_x\"\n\
             publishable_key = \"pk_test_sandbox_x\"\nwebhook_secret = \"whsec_x\"\n"
                .to_owned()
        };
        let mail = self.path().join("outbox");
        let mut settings = format!(
            "[http]\npublic_url = \"{public_url}\"\nbehind_proxy = {}\n\n{payments}\n\
             [mail]\nfolder = \"{}\"\n\n\
             [limits]\nrequest_timeout = \"{request_secs}s\"\nrequests_per_second = 100000\n\n{more}\n",
            !loopback,
            mail.display()
        );
        if !more.contains("[cluster]") {
            let _ = writeln!(settings, "[cluster]\nname = \"{NAME}\"\n");
        }
        // Two shards show a request that goes to the wrong one, and cost less than the default number.
        for service in ["reservations", "payments"].into_iter().filter(|_| !more.contains(DEFAULT_SHARDS)) {
            let table = format!("[services.{service}]\n");
            match settings.split_once(&table) {
                Some((_, rest)) if rest.starts_with("shards") => {}
                Some(_) => settings = settings.replace(&table, &format!("{table}shards = 2\n")),
                None => settings += &format!("{table}shards = 2\n\n"),
            }
        }
        for (name, node) in &self.nodes {
            let (Node { http, link, data, plan, .. }, home) = (node, self.authority());
            let _ = writeln!(
                settings,
                "[nodes.{name}]\nlink = \"{link}\"\nhttp = \"{http}\"\nzone = \"{}\"\nlabels = {}\ndata = \"{}\"\n\
                 certificates = \"{}\"\n",
                plan.zone,
                json!(plan.labels),
                data.display(),
                home.join(name).display()
            );
        }
        std::fs::write(self.config(), settings).expect("cannot write the settings file");
    }

    /// Starts the sandbox bank that all nodes share, and returns the `[payments]` table for the settings.
    async fn open_bank(&mut self, url: &str) -> String {
        let mut command = self.command(&binary());
        command.args(["bank", "--url", url, "--data"]).arg(self.path().join("bank"));
        let mut bank = BackgroundProcess::start(&mut command, &self.path().join("bank.log"));
        bank.wait_for_log("webhook_secret = ").await.expect("the sandbox bank did not start");
        let log = bank.log();
        self.bank = Some(bank);
        log[log.find("[payments]").expect("the sandbox bank printed no [payments] table")..].to_owned()
    }

    /// A client of the sandbox bank, with its secret key.
    ///
    /// # Panics
    /// When the nodes share none.
    pub fn bank(&self) -> Caller {
        let settings = std::fs::read_to_string(self.config()).expect("the settings file");
        let value = |name: &str| {
            let line = settings.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(" = \""));
            line.and_then(|line| line.strip_suffix('"')).expect("a setting of the bank").to_owned()
        };
        Caller::new(value("base_url")).with_token(value("secret_key"))
    }

    fn command(&self, program: &Path) -> Command {
        self.clean(Command::new(program))
    }

    fn clean(&self, mut command: Command) -> Command {
        for (name, _) in std::env::vars().filter(|(name, _)| name.starts_with("AUBERGE_")) {
            command.env_remove(name);
        }
        command.current_dir(self.path());
        command.envs([HOLDS_OF_CLIENTS, NO_BACKUPS]);
        command
    }

    /// Runs a CLI command and waits until it exits.
    pub fn auberge(&self, arguments: &[&str]) -> Ran {
        Ran::of(self.command(&binary()).args(arguments))
    }

    /// Runs a CLI command against a node, with the administrator's credentials.
    pub fn operate(&self, at: &str, arguments: &[&str]) -> Ran {
        Ran::of(&mut self.operator_command(at, None, arguments))
    }

    /// The command that [`Self::operate`] runs, optionally with another program.
    pub fn operator_command(&self, at: &str, program: Option<&Path>, arguments: &[&str]) -> Command {
        let mut command = self.command(&program.map_or_else(binary, Path::to_owned));
        command.args(arguments).arg("--admin").arg(&self.admin).args(["--url", &self.url(at)]);
        command
    }

    fn import(&self, hotels: &[Value]) {
        let file = self.path().join("hotels.jsonl");
        let lines: String = hotels.iter().map(|hotel| format!("{hotel}\n")).collect();
        std::fs::write(&file, lines).expect("cannot write the import file");
        let first = self.names().remove(0);
        self.operate(&first, &["import", "hotels", &file.to_string_lossy()]).done();
    }

    /// Starts the process of a node without waiting until the node is ready.
    pub fn launch(&mut self, name: &str) {
        let node = &self.nodes[name];
        let program = node.plan.program.clone().unwrap_or_else(binary);
        let mut command = match &self.network {
            Some(network) => self.clean(network.command(node.host, &program)),
            None => self.command(&program),
        };
        command.env(HEARTBEAT_VARIABLE, HEARTBEAT).env(BALANCE_AFTER_VARIABLE, BALANCE_AFTER);
        command.envs(node.plan.variables.iter().map(|(name, value)| (name, value)));
        command.arg("node").arg("--config").arg(self.config()).args(["--name", name]);
        let log = self.path().join(format!("{name}-{}.log", node.starts + 1));
        let process = BackgroundProcess::start(&mut command, &log);
        let node = self.nodes.get_mut(name).expect("no such node");
        node.starts += 1;
        node.process = Some(process);
    }

    /// Starts a node and waits until it is ready.
    pub async fn start(&mut self, name: &str) {
        self.launch(name);
        self.ready(name).await;
    }

    /// Waits until the log of a running node contains `word`.
    ///
    /// # Panics
    /// When the process exits before that.
    pub async fn wait_for_log(&mut self, name: &str, word: &str) {
        let process =
            self.nodes.get_mut(name).and_then(|node| node.process.as_mut()).expect("the node is not running");
        if let Err(status) = process.wait_for_log(word).await {
            panic!("{name} exited ({status}) without logging `{word}`: {}", process.log());
        }
    }

    /// Waits until the readiness probe of a node succeeds.
    pub async fn ready(&self, name: &str) {
        let anyone = Caller::new(self.url(name));
        eventually(&format!("{name} to be ready"), || async {
            anyone
                .get("/readyz")
                .attempt()
                .await
                .ok()
                .filter(|answer| answer.status == 200 && !answer.text().contains("is unavailable"))
                .map(drop)
        })
        .await;
    }

    /// `kill -9`.
    pub fn kill(&mut self, name: &str) {
        if let Some(mut process) = self.nodes.get_mut(name).and_then(|node| node.process.take()) {
            process.kill();
        }
    }

    /// Stops a node with SIGTERM.
    ///
    /// # Panics
    /// When the process does not exit, or exits with an error.
    pub fn stop(&mut self, name: &str) {
        if let Some(mut process) = self.nodes.get_mut(name).and_then(|node| node.process.take()) {
            let status = process.terminate();
            assert!(status.success(), "stopping {name}: {status}: {}", process.log());
        }
    }

    /// Sends a signal to the process of a node.
    pub fn signal(&self, name: &str, signal: &str) {
        if let Some(process) = &self.nodes[name].process {
            process.signal(signal);
        }
    }

    /// The log of a node since its last start.
    pub fn log(&self, name: &str) -> String {
        self.nodes[name].process.as_ref().map(BackgroundProcess::log).unwrap_or_default()
    }

    /// Sets the environment variables of a node's process from its next start.
    pub fn set_variables(&mut self, name: &str, variables: Vec<(String, String)>) {
        self.nodes.get_mut(name).expect("no such node").plan.variables = variables;
    }

    /// Sets the program of a node from its next start; `None` is the one that is tested.
    pub fn set_program(&mut self, name: &str, program: Option<PathBuf>) {
        self.nodes.get_mut(name).expect("no such node").plan.program = program;
    }

    /// Isolates a node from all others, or ends the isolation.
    ///
    /// # Panics
    /// When the nodes do not run on their own hosts.
    pub fn set_isolated(&self, name: &str, cut: bool) {
        let network = self.network.as_ref().expect("the nodes do not run on their own hosts");
        let host = self.nodes[name].host;
        if cut { network.set_isolated(host) } else { network.heal(host) }
    }

    /// Cuts the link from one node to another in this direction, or restores it.
    ///
    /// # Panics
    /// When the nodes do not run on their own hosts.
    pub fn set_link_cut(&self, from: &str, to: &str, cut: bool) {
        let network = self.network.as_ref().expect("the nodes do not run on their own hosts");
        network.set_link_cut(self.nodes[from].host, self.nodes[to].host, cut);
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            return;
        }
        for name in self.nodes.keys() {
            let log = self.log(name);
            let last: Vec<&str> = log.lines().rev().take(15).collect();
            eprintln!("last log lines of {name}:");
            last.into_iter().rev().for_each(|line| eprintln!("  {line}"));
        }
    }
}
