//! Test nodes: an authority and certificates in a temporary directory, and meshes on loopback.
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::FutureExt;
use futures::future::BoxFuture;
use mesh::certificates::CertificateAuthority;
use mesh::{
    Fingerprint, Handler, Identity, Limits, Mesh, MeshError, Options, Peer, PeerState, Seed, TlsFiles,
    TrafficClass,
};
use tempfile::TempDir;

/// Timeout that is never reached, even on a busy machine.
pub const TIMEOUT: Duration = Duration::from_secs(60);

/// A certificate authority in a temporary directory.
pub struct TestCluster {
    pub dir: TempDir,
    pub authority: CertificateAuthority,
}

impl TestCluster {
    pub fn of(cluster: &str) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let authority = CertificateAuthority::init(dir.path(), cluster).expect("an authority");
        Self { dir, authority }
    }

    /// The certificate files of `node`, created at first use.
    pub fn files(&self, node: &str) -> TlsFiles {
        let directory = self.dir.path().join(node);
        if !directory.exists() {
            self.authority.add_node(self.dir.path(), node, &["localhost".to_owned()]).expect("a certificate");
        }
        TlsFiles {
            ca: directory.join("ca.pem"),
            certificate: directory.join("node.pem"),
            key: directory.join("node.key"),
        }
    }

    pub fn fingerprint(&self, node: &str) -> Fingerprint {
        mesh::certificates::read_certificate(&self.files(node).certificate)
            .expect("a certificate")
            .fingerprint
    }

    /// Operation `node` of this cluster starts with.
    pub fn options(&self, node: &str, seeds: Vec<Seed>) -> Options {
        let tls = self.files(node);
        let described = mesh::certificates::read_certificate(&tls.certificate).expect("a certificate");
        Options {
            cluster: self.authority.cluster().to_owned(),
            node: node.to_owned(),
            node_id: described.identity.node_id,
            listen: ([127, 0, 0, 1], 0).into(),
            advertise: None,
            seeds,
            tls: Some(tls),
            insecure: false,
            denied: Vec::new(),
            limits: Limits::default(),
        }
    }

    pub async fn start(&self, node: &str, seeds: Vec<Seed>) -> Mesh {
        Mesh::start(self.options(node, seeds), Arc::new(Echo)).await.expect("a mesh")
    }
}

/// A seed for a mesh, with its name.
pub fn seed(mesh: &Mesh) -> Seed {
    Seed::from((mesh.identity().node.as_str(), mesh.address()))
}

/// Echoes the payload, or does what the topic names.
pub struct Echo;

impl Handler for Echo {
    fn handle<'a>(
        &'a self,
        from: &'a Identity,
        topic: &'a str,
        bytes: Vec<u8>,
        deadline: Instant,
    ) -> BoxFuture<'a, Result<Vec<u8>, String>> {
        async move {
            match topic {
                "who" => Ok(from.node.clone().into_bytes()),
                "length" => Ok(bytes.len().to_string().into_bytes()),
                "zeros" => {
                    Ok(vec![0; String::from_utf8_lossy(&bytes).parse().map_err(|_| "no number".to_owned())?])
                }
                "left" => Ok(deadline
                    .saturating_duration_since(Instant::now())
                    .as_micros()
                    .to_string()
                    .into_bytes()),
                "never" => std::future::pending().await,
                "refuse" => Err("no".to_owned()),
                "panic" => panic!("requested panic"),
                _ => Ok(bytes),
            }
        }
        .boxed()
    }
}

/// Sends a call that gets no response, and returns its result to wait for. A spawned task could send it too late, when the test has
/// already ended the session.
pub fn unanswered_call(mesh: &Mesh, to: &'static str) -> BoxFuture<'static, Result<Vec<u8>, MeshError>> {
    let mesh = mesh.clone();
    let mut call =
        async move { mesh.call(to, TrafficClass::Interactive, "never", vec![], TIMEOUT).await }.boxed();
    // A call is sent when it is first polled.
    assert_eq!(call.as_mut().now_or_never(), None);
    call
}

/// Waits until the state of peer `name` satisfies `wanted`.
pub async fn until(mesh: &Mesh, name: &str, wanted: impl Fn(&PeerState) -> bool) -> Peer {
    let mut peers = mesh.peers();
    let found = tokio::time::timeout(TIMEOUT, async {
        loop {
            let found = peers
                .borrow_and_update()
                .iter()
                .find(|peer| peer.name == name && wanted(&peer.state))
                .cloned();
            match found {
                Some(peer) => return peer,
                None => peers.changed().await.expect("a running mesh"),
            }
        }
    });
    match found.await {
        Ok(peer) => peer,
        Err(_) => panic!("{name} did not reach the expected state: {:?}", mesh.peers().borrow()),
    }
}

pub async fn up(mesh: &Mesh, name: &str) -> Peer {
    until(mesh, name, |state| *state == PeerState::Up).await
}

pub async fn down(mesh: &Mesh, name: &str) -> Peer {
    until(mesh, name, |state| matches!(state, PeerState::Down(_))).await
}

pub async fn refused(mesh: &Mesh, name: &str) -> String {
    let peer = until(mesh, name, |state| matches!(state, PeerState::Refused(_))).await;
    match peer.state {
        PeerState::Refused(why) => why,
        other => panic!("{other:?}"),
    }
}
