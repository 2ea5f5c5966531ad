//! A single server of the real binary.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::caller::Caller;
use crate::hotels::two_hotels;
use crate::mail::{self, Mail};
use crate::process::{BackgroundProcess, Ran, free_port};

/// Builder of a [`TestServer`].
#[derive(Debug, Default)]
pub struct Plan {
    demo: bool,
    hotels: Option<Vec<Value>>,
    arguments: Vec<String>,
    variables: Vec<(String, String)>,
    data: Option<PathBuf>,
    descriptors_max: Option<u32>,
    localhost: bool,
    program: Option<PathBuf>,
}

impl Plan {
    /// Serves the demo hotels and imports no others.
    #[must_use]
    pub fn demo(self) -> Self {
        Self { demo: true, hotels: Some(Vec::new()), ..self }
    }

    /// Sets the hotels to import.
    #[must_use]
    pub fn hotels(self, hotels: Vec<Value>) -> Self {
        Self { hotels: Some(hotels), ..self }
    }

    /// Adds an argument to `auberge serve`.
    #[must_use]
    pub fn argument(mut self, argument: &str) -> Self {
        self.arguments.push(argument.to_owned());
        self
    }

    /// Adds an environment variable.
    #[must_use]
    pub fn variable(mut self, name: &str, value: impl Into<String>) -> Self {
        self.variables.push((name.to_owned(), value.into()));
        self
    }

    /// Sets the data directory. The default is a directory inside the server's temporary directory.
    #[must_use]
    pub fn data(self, data: PathBuf) -> Self {
        Self { data: Some(data), ..self }
    }

    /// Sets the hard limit of file descriptors.
    #[must_use]
    pub fn descriptors_max(self, descriptors_max: u32) -> Self {
        Self { descriptors_max: Some(descriptors_max), ..self }
    }

    /// Names the server `localhost` instead of its IP address: browsers have passkeys for names only.
    #[must_use]
    pub fn localhost(self) -> Self {
        Self { localhost: true, ..self }
    }

    /// Sets the program. The default is the one that is tested.
    #[must_use]
    pub fn program(self, program: &Path) -> Self {
        Self { program: Some(program.to_owned()), ..self }
    }

    /// Sets several variables.
    #[must_use]
    pub fn variables(mut self, variables: impl IntoIterator<Item = (String, String)>) -> Self {
        self.variables.extend(variables);
        self
    }

    /// Starts the server and imports the hotels.
    pub async fn open(self) -> TestServer {
        let directory =
            tempfile::Builder::new().prefix("auberge-test-").tempdir().expect("temporary directory");
        let data = self.data.unwrap_or_else(|| directory.path().join("data"));
        let url = String::new();
        let mut server = TestServer {
            directory,
            data,
            url,
            port: free_port(),
            demo: self.demo,
            program: self.program.unwrap_or_else(binary),
            arguments: self.arguments,
            variables: self.variables,
            descriptors_max: self.descriptors_max,
            process: None,
            starts: 0,
        };
        server.url = format!("http://127.0.0.1:{}", server.port);
        if self.localhost {
            server.url = format!("http://localhost:{}", server.port);
            server.variables.push(("AUBERGE_HTTP__PUBLIC_URL".to_owned(), server.url.clone()));
        }
        server.start().await;
        server.import(&self.hotels.unwrap_or_else(two_hotels)).await;
        server
    }
}

/// A running server.
#[derive(Debug)]
pub struct TestServer {
    directory: TempDir,
    /// The data directory.
    pub data: PathBuf,
    /// The base URL, without a trailing slash.
    pub url: String,
    pub(crate) port: u16,
    /// Whether the next start is without `--no-demo`.
    pub demo: bool,
    /// The program of the next start, and of commands.
    pub program: PathBuf,
    arguments: Vec<String>,
    variables: Vec<(String, String)>,
    descriptors_max: Option<u32>,
    process: Option<BackgroundProcess>,
    starts: u32,
}

impl TestServer {
    /// Starts a server with the hotels of [`two_hotels`].
    pub async fn open() -> Self {
        Plan::default().open().await
    }

    /// A builder with default options.
    pub fn plan() -> Plan {
        Plan::default()
    }

    /// A directory for files of the test.
    pub fn path(&self) -> &Path {
        self.directory.path()
    }

    /// Starts the server and waits until it is ready.
    ///
    /// # Panics
    /// When the server does not start.
    pub async fn start(&mut self) {
        if let Err(why) = self.try_start().await {
            panic!("the server does not start: {why}");
        }
    }

    /// Starts the server and waits until it is ready or exits.
    ///
    /// # Errors
    /// The exit status and the log, when the server exits.
    pub async fn try_start(&mut self) -> Result<(), String> {
        self.starts += 1;
        let mut command = self.command();
        command
            .arg("serve")
            .arg("--data")
            .arg(&self.data)
            .arg("--http")
            .arg(format!("127.0.0.1:{}", self.port));
        if !self.demo {
            command.arg("--no-demo");
        }
        // A store keeps its number of shards, and a local cluster has many by default.
        let is_cluster = self.arguments.iter().any(|argument| argument.starts_with("--nodes"));
        if !is_cluster && !self.data.join("node.json").exists() {
            command.envs(TWO_SHARDS).envs(self.variables.iter().map(|(name, value)| (name, value)));
        }
        command.args(&self.arguments);
        self.run(command).await
    }

    /// Starts another command that ends up serving at the same address.
    ///
    /// # Panics
    /// When it exits instead.
    pub async fn start_with(&mut self, arguments: &[&str]) {
        self.starts += 1;
        let mut command = self.command();
        command.args(arguments);
        self.run(command).await.unwrap_or_else(|why| panic!("the server does not start: {why}"));
    }

    /// The link that makes the first administrator, from the server's output.
    ///
    /// # Panics
    /// When it has printed none.
    pub fn set_up_link(&self) -> String {
        let log = self.log();
        log.split_whitespace()
            .find(|word| word.contains("/setup?key="))
            .unwrap_or_else(|| panic!("no set-up link: {log}"))
            .to_owned()
    }

    async fn run(&mut self, mut command: Command) -> Result<(), String> {
        let mut process = BackgroundProcess::start(
            &mut command,
            &self.directory.path().join(format!("serve-{}.log", self.starts)),
        );
        match process.wait_for_log("Auberge is ready at ").await {
            Ok(()) => {
                self.process = Some(process);
                Ok(())
            }
            Err(status) => Err(format!("{status}: {}", process.log())),
        }
    }

    /// `kill -9`.
    pub fn kill(&mut self) {
        if let Some(mut process) = self.process.take() {
            process.kill();
        }
    }

    /// Stops the server with SIGTERM.
    ///
    /// # Panics
    /// When the process does not exit, or exits with an error.
    pub fn stop(&mut self) {
        if self.process.is_some() {
            self.stop_with_log();
        }
    }

    /// Like [`Self::stop`], and returns the log.
    ///
    /// # Panics
    /// Also when no server runs.
    pub fn stop_with_log(&mut self) -> String {
        let mut process = self.process.take().expect("a running server");
        let status = process.terminate();
        assert!(status.success(), "stopping: {status}: {}", process.log());
        process.log()
    }

    /// Waits until the server ends by itself. Returns its exit code and its log.
    ///
    /// # Panics
    /// When no server runs.
    pub async fn ends(&mut self) -> (Option<i32>, String) {
        let mut process = self.process.take().expect("a running server");
        let status =
            crate::eventually("the end of the process", || std::future::ready(process.ended())).await;
        (status.code(), process.log())
    }

    /// The log since the last start.
    pub fn log(&self) -> String {
        self.process.as_ref().map(BackgroundProcess::log).unwrap_or_default()
    }

    /// The most resident memory that the process has had, in megabytes.
    ///
    /// # Panics
    /// When it does not run.
    pub fn peak_memory_mb(&self) -> u64 {
        let process = self.process.as_ref().expect("a running server").id();
        let status = std::fs::read_to_string(format!("/proc/{process}/status")).expect("its status");
        let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).expect("its peak");
        peak.trim().trim_end_matches(" kB").parse::<u64>().expect("a number") / 1000
    }

    /// Sets the environment variables from the next start.
    pub fn set_variables(&mut self, variables: &[(&str, &str)]) {
        self.variables =
            variables.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
    }

    fn command(&self) -> Command {
        let mut command = match self.descriptors_max {
            None => Command::new(&self.program),
            Some(count) => {
                let mut shell = Command::new("sh");
                shell.args(["-c", &format!("ulimit -n {count} && exec \"$@\""), "sh"]).arg(&self.program);
                shell
            }
        };
        for (name, _) in std::env::vars().filter(|(name, _)| name.starts_with("AUBERGE_")) {
            command.env_remove(name);
        }
        command.current_dir(self.directory.path());
        command.envs([HOLDS_OF_CLIENTS, NO_BACKUPS]);
        command.envs(self.variables.iter().map(|(name, value)| (name, value)));
        command
    }

    /// Runs a CLI command and waits until it exits.
    pub fn auberge(&self, arguments: &[&str]) -> Ran {
        Ran::of(self.command().args(arguments))
    }

    /// Runs a CLI command with the administrator's credentials.
    pub fn operate(&self, arguments: &[&str]) -> Ran {
        Ran::of(&mut self.operator_command(arguments))
    }

    /// The command that [`Self::operate`] runs.
    pub fn operator_command(&self, arguments: &[&str]) -> Command {
        let mut command = self.command();
        command.args(arguments).arg("--admin").arg(self.data.join("admin.json"));
        command
    }

    /// Imports hotels with `auberge import hotels`.
    pub async fn import(&self, hotels: &[Value]) {
        if hotels.is_empty() {
            return;
        }
        let file = self.path().join("hotels.jsonl");
        let lines: String = hotels.iter().map(|hotel| format!("{hotel}\n")).collect();
        std::fs::write(&file, lines).expect("cannot write the import file");
        self.operate(&["import", "hotels", &file.to_string_lossy()]).done();
    }

    /// A client without a token.
    pub fn anyone(&self) -> Caller {
        Caller::new(self.url.clone())
    }

    /// A client with the administrator's token.
    pub async fn admin(&self) -> Caller {
        self.admin_with_scope("").await
    }

    /// A client with a token of the administrator that has only these scopes; all if there are none.
    pub async fn admin_with_scope(&self, scope: &str) -> Caller {
        let file = std::fs::read_to_string(self.data.join("admin.json")).expect("admin.json");
        let admin: Value = serde_json::from_str(&file).expect("admin.json");
        self.with_scope(&(text(&admin["client_id"]), text(&admin["client_secret"])), scope).await
    }

    /// Gets a token with client credentials, and returns a client with it.
    pub async fn sign_in(&self, client_id: &str, client_secret: &str) -> Caller {
        self.with_scope(&(client_id.to_owned(), client_secret.to_owned()), "").await
    }

    /// As [`Self::sign_in`], for some of the client's scopes; all if there are none.
    pub async fn with_scope(&self, (id, secret): &(String, String), scope: &str) -> Caller {
        let form = [
            ("grant_type", "client_credentials"),
            ("client_id", id),
            ("client_secret", secret),
            ("scope", scope),
        ];
        let issued = self.anyone().form("/oauth/token", &form[..if scope.is_empty() { 3 } else { 4 }]).await;
        self.anyone().with_token(text(&issued.expect(200).json()["access_token"]))
    }

    /// Creates an OAuth client with this scope, and returns a client with its token.
    pub async fn partner(&self, scope: &str) -> Caller {
        let (id, secret) = self.new_client(scope, &[]).await;
        self.sign_in(&id, &secret).await
    }

    /// A new client with these scopes at one hotel, signed in.
    pub async fn sign_in_at(&self, scope: &str, hotel: &str) -> Caller {
        let (id, secret) = self.new_client(scope, &[hotel]).await;
        self.sign_in(&id, &secret).await
    }

    /// Creates an OAuth client and returns its id and secret. If `hotels` is not empty, the client is restricted to them.
    pub async fn new_client(&self, scope: &str, hotels: &[&str]) -> (String, String) {
        let mut body = json!({"name": "Partner", "scope": scope, "grant_types": ["client_credentials"]});
        if !hotels.is_empty() {
            body["hotel_ids"] = json!(hotels);
        }
        let made = self.admin().await.post("/v1/clients", &body).await.expect(200).json();
        (text(&made["client_id"]), text(&made["client_secret"]))
    }

    /// Creates an OAuth client that may book and pay, and returns a client with its token.
    pub async fn booker(&self) -> Caller {
        self.partner("reservations:read reservations:write payments:read payments:write").await
    }

    /// The id of an imported hotel.
    ///
    /// # Panics
    /// When no hotel has this reference.
    pub async fn hotel_id(&self, reference: &str) -> String {
        let admin = self.admin().await;
        let mut path = "/v1/hotels?limit=100".to_owned();
        loop {
            let page = admin.get(&path).await.expect(200).json();
            let mut items = page["items"].as_array().into_iter().flatten();
            if let Some(found) = items.find(|hotel| hotel["reference"] == reference) {
                return text(&found["id"]);
            }
            let next = page["next_cursor"].as_str();
            path = format!(
                "/v1/hotels?limit=100&cursor={}",
                next.unwrap_or_else(|| panic!("no hotel {reference}: {page}"))
            );
        }
    }

    /// All mails that the server has written so far, in no particular order.
    pub fn mails(&self) -> Vec<Mail> {
        mail::read(&self.data.join("outbox"))
    }

    /// Waits for a mail to an address whose subject contains `subject`, and returns it.
    pub async fn mail(&self, to: &str, subject: &str) -> Mail {
        crate::eventually(&format!("a mail to {to} about {subject}"), || async {
            self.mails().into_iter().find(|mail| mail.to.contains(to) && mail.subject.contains(subject))
        })
        .await
    }

    /// Waits until all outboxes are empty.
    pub async fn wait_until_outboxes_empty(&self) {
        let admin = self.admin().await;
        crate::eventually("the outboxes to be empty", || async {
            let groups = admin.get("/v1/cluster/groups").await.expect(200).json();
            let groups = groups["items"].as_array().cloned().unwrap_or_default();
            groups.iter().all(|group| group["outbox"] == 0).then_some(())
        })
        .await;
    }

    /// The result of a check of all groups.
    pub async fn check(&self) -> Value {
        self.admin().await.check().await.expect(200).json()
    }

    /// Checks all invariants.
    ///
    /// # Panics
    /// When an invariant is violated.
    pub async fn assert_invariants(&self) {
        let checked = self.check().await;
        assert_eq!(checked["violations"], json!([]), "{checked}");
        assert_eq!(checked["not_checked"], json!([]), "{checked}");
        assert!(checked["checked_group_count"].as_u64() >= Some(7), "{checked}");
    }
}

impl Drop for TestServer {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let log = self.log();
            let last: Vec<&str> = log.lines().rev().take(30).collect();
            eprintln!("last log lines of the server:");
            last.into_iter().rev().for_each(|line| eprintln!("  {line}"));
        }
        // A process that still writes would keep the directory from being removed. The nodes of `--nodes` end after their parent.
        self.kill();
        let nodes = std::fs::read_dir(&self.data).into_iter().flatten().flatten();
        let pids = nodes.filter_map(|node| std::fs::read_to_string(node.path().join("pid")).ok());
        let begun = Instant::now();
        for pid in pids {
            while Path::new(&format!("/proc/{}/exe", pid.trim())).exists() && begun.elapsed() < NODES_END_MAX
            {
                std::thread::sleep(Duration::from_millis(20));
            }
        }
    }
}

/// How long the end of a test waits for the nodes of a local cluster.
const NODES_END_MAX: Duration = Duration::from_secs(30);

/// A setting of the servers under test: their clients hold more rooms than a partner may by default.
pub(crate) const HOLDS_OF_CLIENTS: (&str, &str) =
    ("AUBERGE_RESERVATIONS__CLIENT_UNPAID_HOLDS_DEFAULT", "1000000");

/// With one shard, a request that is sent to the wrong shard would go unnoticed.
const TWO_SHARDS: [(&str, &str); 2] =
    [("AUBERGE_SERVICES__RESERVATIONS__SHARDS", "2"), ("AUBERGE_SERVICES__PAYMENTS__SHARDS", "2")];

/// Tests that need scheduled backups turn them on: they take processor time, and keep entries in the log.
pub(crate) const NO_BACKUPS: (&str, &str) = ("AUBERGE_BACKUPS__ENABLED", "false");

/// The binary of this build, in the folder of the test binary's profile. `AUBERGE_BIN` overrides the path.
///
/// # Panics
/// When the test binary is not in a directory of cargo.
pub fn binary() -> PathBuf {
    if let Some(named) = std::env::var_os("AUBERGE_BIN") {
        return named.into();
    }
    let own = std::env::current_exe().expect("the path of the test binary is unknown");
    // Cargo keeps test binaries in `target/PROFILE/build/PACKAGE/HASH/out`.
    own.ancestors().nth(5).expect("the test binary is not in a folder of Cargo").join("auberge")
}

/// The text of a JSON string.
pub(crate) fn text(value: &Value) -> String {
    value.as_str().unwrap_or_else(|| panic!("not a JSON string: {value}")).to_owned()
}
