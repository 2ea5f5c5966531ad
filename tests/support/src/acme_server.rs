//! Let's Encrypt's test authority, Pebble. It really fetches the challenges of `localhost`.

use std::path::PathBuf;
use std::process::Command;

use serde_json::json;

use crate::{BackgroundProcess, Caller, free_port};

pub struct AcmeServer {
    process: BackgroundProcess,
    directory: tempfile::TempDir,
    port: u16,
    /// The port at which it fetches challenges, in place of 80. Its two neighbours are free too.
    pub challenge_port: u16,
}

impl AcmeServer {
    /// Its certificates are valid for so many seconds.
    ///
    /// # Panics
    /// When it does not start.
    pub async fn open(valid_secs: u32) -> Self {
        let mut command = Command::new(prerequisites::program("pebble"));
        let (directory, port, challenge_port) = (tempfile::tempdir().unwrap(), free_port(), free_port() + 1);
        let own = rcgen::generate_simple_self_signed(["localhost".to_owned()]).unwrap();
        let settings = json!({"pebble": {
            "listenAddress": format!("127.0.0.1:{port}"), "managementListenAddress": format!("127.0.0.1:{}", port + 1),
            "certificate": "own.pem", "privateKey": "own.key", "httpPort": challenge_port, "tlsPort": 1, "certificateValidityPeriod": valid_secs,
            "profiles": {"default": {"description": "", "validityPeriod": valid_secs}},
        }});
        for (name, text) in [
            ("own.pem", own.cert.pem()),
            ("own.key", own.signing_key.serialize_pem()),
            ("pebble.json", settings.to_string()),
        ] {
            std::fs::write(directory.path().join(name), text).unwrap();
        }
        command.args(["-config", "pebble.json"]).current_dir(&directory);
        command.envs([
            ("PEBBLE_VA_NOSLEEP", "1"),
            ("PEBBLE_WFE_NONCEREJECT", "0"),
            ("PEBBLE_AUTHZREUSE", "0"),
        ]);
        let mut process = BackgroundProcess::start(&mut command, &directory.path().join("pebble.log"));
        process.listens(port).await;
        process.listens(port + 1).await;
        let root = Caller::trusting(format!("https://localhost:{}", port + 1), own.cert.pem().as_bytes())
            .get("/roots/0")
            .await
            .text();
        std::fs::write(directory.path().join("root.pem"), root).unwrap();
        Self { process, directory, port, challenge_port }
    }

    /// The file with the root of the certificates that it issues.
    pub fn root(&self) -> PathBuf {
        self.directory.path().join("root.pem")
    }

    /// A client that trusts only this authority.
    ///
    /// # Panics
    /// When the root cannot be read.
    pub fn visitor(&self, url: &str) -> Caller {
        Caller::trusting(url, &std::fs::read(self.root()).unwrap())
    }

    /// The environment of a server that orders here, and of commands that trust the result.
    pub fn variables(&self) -> Vec<(String, String)> {
        let all = [
            ("AUBERGE_ACME__DIRECTORY", format!("https://localhost:{}/dir", self.port)),
            ("AUBERGE_ACME__ROOT_CA", self.directory.path().join("own.pem").display().to_string()),
            ("AUBERGE_HTTP__REDIRECT_ADDRESS", format!("127.0.0.1:{}", self.challenge_port)),
            ("SSL_CERT_FILE", self.root().display().to_string()),
        ];
        all.map(|(name, value)| (name.to_owned(), value)).into()
    }

    /// The number of certificates that it has issued.
    pub fn issued(&self) -> usize {
        self.process.log().matches("Issued certificate").count()
    }

    pub fn kill(&mut self) {
        self.process.kill();
    }
}
