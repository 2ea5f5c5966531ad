//! A third-party server with the API of S3 (Garage), with one bucket.

use std::path::PathBuf;
use std::process::Command;

use futures::TryStreamExt;
use object_store::aws::{AmazonS3, AmazonS3Builder};
use object_store::path::Path;
use object_store::{ObjectStore, ObjectStoreExt};

use crate::{BackgroundProcess, Ran, eventually, free_port};

pub struct S3Server {
    process: Option<BackgroundProcess>,
    program: PathBuf,
    directory: tempfile::TempDir,
    port: u16,
}

impl S3Server {
    pub const TARGET: &str = "s3://backups/inn";
    pub const KEY_ID: &str = "GK0123456789abcdef01234567";
    pub const SECRET: &str = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

    /// # Panics
    /// When it does not start.
    pub async fn open() -> Self {
        let (program, directory, port) =
            (prerequisites::program("garage"), tempfile::tempdir().unwrap(), free_port());
        let settings = format!(
            "metadata_dir = 'meta'\ndata_dir = 'data'\ndb_engine = 'sqlite'\nreplication_factor = 1\nrpc_bind_addr = '127.0.0.1:{0}'\n\
             rpc_public_addr = '127.0.0.1:{0}'\nrpc_secret = '{1}'\n[s3_api]\ns3_region = 'us-east-1'\napi_bind_addr = '127.0.0.1:{port}'\n",
            port + 1,
            Self::SECRET
        );
        std::fs::write(directory.path().join("garage.toml"), settings).unwrap();
        let mut server = Self { process: None, program, directory, port };
        server.start().await;
        let node = server.operate("node id --quiet");
        server.operate(&format!("layout assign --zone here --capacity 1G {}", &node[..16]));
        server.operate("layout apply --version 1");
        server.operate("bucket create backups");
        server.operate(&format!("key import --yes {} {}", Self::KEY_ID, Self::SECRET));
        server.operate(&format!("bucket allow --read --write backups --key {}", Self::KEY_ID));
        server
    }

    fn command(&self, arguments: &str) -> Command {
        let mut command = Command::new(&self.program);
        command.args(["--config", "garage.toml"]).args(arguments.split(' ')).current_dir(&self.directory);
        command
    }

    fn operate(&self, arguments: &str) -> String {
        Ran::of(&mut self.command(arguments)).done()
    }

    pub async fn start(&mut self) {
        let mut process =
            BackgroundProcess::start(&mut self.command("server"), &self.directory.path().join("garage.log"));
        process.listens(self.port).await;
        eventually("Garage to answer", || async {
            Ran::of(&mut self.command("status")).code.filter(|code| *code == 0)
        })
        .await;
        self.process = Some(process);
    }

    pub fn kill(&mut self) {
        self.process = None;
    }

    /// While it hangs, it accepts connections and answers nothing.
    pub fn hang(&self, hangs: bool) {
        self.process.iter().for_each(|process| process.signal(if hangs { "STOP" } else { "CONT" }));
    }

    /// A full bucket refuses new objects.
    pub fn set_full(&self, is_full: bool) {
        self.operate(&format!("bucket set-quotas backups --max-size {}", if is_full { "1" } else { "none" }));
    }

    pub fn endpoint(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }

    /// The environment of a server that ships to this bucket every second.
    pub fn variables(&self) -> Vec<(String, String)> {
        let endpoint = self.endpoint();
        let all = [
            ("ENABLED", "true"),
            ("TARGET", Self::TARGET),
            ("ENDPOINT", &endpoint),
            ("ACCESS_KEY_ID", Self::KEY_ID),
            ("SECRET_ACCESS_KEY", Self::SECRET),
            ("SHIP_EVERY", "1s"),
        ];
        all.map(|(name, value)| (format!("AUBERGE_BACKUPS__{name}"), value.to_owned())).into()
    }

    fn bucket(&self) -> AmazonS3 {
        let builder = AmazonS3Builder::new()
            .with_endpoint(self.endpoint())
            .with_allow_http(true)
            .with_bucket_name("backups");
        builder
            .with_access_key_id(Self::KEY_ID)
            .with_secret_access_key(Self::SECRET)
            .build()
            .expect("valid settings")
    }

    /// The names of the objects that end with `suffix`, in order.
    ///
    /// # Panics
    /// When the server fails.
    pub async fn objects(&self, suffix: &str) -> Vec<String> {
        let all: Vec<_> = self.bucket().list(None).try_collect().await.unwrap();
        all.into_iter()
            .map(|object| object.location.to_string())
            .filter(|name| name.ends_with(suffix))
            .collect()
    }

    /// Changes the bytes of an object.
    ///
    /// # Panics
    /// When it is missing.
    pub async fn damage(&self, name: &str, change: impl FnOnce(&mut Vec<u8>)) {
        let (bucket, path) = (self.bucket(), Path::from(name));
        let mut bytes = bucket.get(&path).await.unwrap().bytes().await.unwrap().to_vec();
        change(&mut bytes);
        bucket.put(&path, bytes.into()).await.unwrap();
    }
}
