//! Peers that are killed or stopped, in processes of their own, and clients that never send a handshake.

use std::io::{BufRead, BufReader, Read};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::time::Duration;

use crate::common::{Echo, TIMEOUT, TestCluster, down, seed, unanswered_call, up};
use mesh::{Limits, Mesh, MeshError, Options, PeerState, Seed, TlsFiles, TrafficClass};
use rustix::process::{Pid, Signal, kill_process};

/// Precedes the address that [`echo_node`] prints, among the output of the test harness.
const LISTENING: &str = "listening on ";

/// A node that echoes calls, until its standard input ends.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "the process that the other tests start"]
async fn echo_node() {
    let variable = |name: &str| std::env::var(name).expect("started by another test");
    let directory = PathBuf::from(variable("NODE_CERTIFICATES"));
    let tls = TlsFiles {
        ca: directory.join("ca.pem"),
        certificate: directory.join("node.pem"),
        key: directory.join("node.key"),
    };
    let own = mesh::certificates::read_certificate(&tls.certificate).expect("a certificate").identity;
    let peers = variable("NODE_PEERS");
    let options = Options {
        cluster: own.cluster,
        node: own.node,
        node_id: own.node_id,
        listen: variable("NODE_LISTEN").parse().expect("an address"),
        advertise: None,
        seeds: peers.split(' ').filter_map(|peer| peer.split_once('=')).map(Seed::from).collect(),
        tls: Some(tls),
        insecure: false,
        denied: Vec::new(),
        limits: Limits::default(),
    };
    let mesh = Mesh::start(options, Arc::new(Echo)).await.expect("a mesh");
    println!("{LISTENING}{}", mesh.address());
    let _ = tokio::task::spawn_blocking(|| std::io::stdin().read_to_end(&mut Vec::new())).await;
    mesh.shutdown().await;
}

/// A node in a process of its own. Dropping it kills the process.
struct Process {
    child: Child,
    address: String,
}

impl Process {
    fn start(cluster: &TestCluster, node: &str, listen: &str, peers: &[&Mesh]) -> Self {
        cluster.files(node);
        let peers: Vec<_> =
            peers.iter().map(|peer| format!("{}={}", peer.identity().node, peer.address())).collect();
        let mut child = Command::new(std::env::current_exe().expect("a path"))
            .args(["processes::echo_node", "--exact", "--ignored", "--nocapture"])
            .env("NODE_CERTIFICATES", cluster.dir.path().join(node))
            .env("NODE_LISTEN", listen)
            .env("NODE_PEERS", peers.join(" "))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("a process");
        let address = BufReader::new(child.stdout.as_mut().expect("a pipe"))
            .lines()
            .find_map(|line| Some(line.expect("a line").split_once(LISTENING)?.1.to_owned()))
            .expect("the node prints its address");
        Self { child, address }
    }

    fn send(&self, signal: Signal) {
        kill_process(Pid::from_child(&self.child), signal).expect("a running process");
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn calls_to_a_killed_peer_fail_at_once_and_it_is_reconnected() {
    let inn = TestCluster::of("inn");
    let n1 = inn.start("n1", vec![]).await;
    let n2 = Process::start(&inn, "n2", "127.0.0.1:0", &[&n1]);
    up(&n1, "n2").await;
    let waiting: Vec<_> = (0..4).map(|_| unanswered_call(&n1, "n2")).collect();
    assert_eq!(n1.call("n2", TrafficClass::Interactive, "echo", vec![1], TIMEOUT).await, Ok(vec![1]));
    n2.send(Signal::KILL);
    for call in waiting {
        assert_eq!(call.await, Err(MeshError::PeerLost));
    }
    down(&n1, "n2").await;
    assert_eq!(
        n1.call("n2", TrafficClass::Interactive, "echo", vec![1], TIMEOUT).await,
        Err(MeshError::NoSession)
    );
    let address = n2.address.clone();
    drop(n2);
    // The restarted peer does not dial: this node does.
    n1.set_peers(vec![Seed::from(("n2", &address))]);
    let again = Process::start(&inn, "n2", &address, &[]);
    assert_eq!(again.address, address);
    up(&n1, "n2").await;
    assert_eq!(n1.call("n2", TrafficClass::Interactive, "echo", vec![2], TIMEOUT).await, Ok(vec![2]));
    n1.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stopped_peer_is_detected_and_reconnects_when_it_continues() {
    let inn = TestCluster::of("inn");
    let n1 = inn.start("n1", vec![]).await;
    let n2 = Process::start(&inn, "n2", "127.0.0.1:0", &[&n1]);
    for _ in 0..2 {
        up(&n1, "n2").await;
        let waiting = unanswered_call(&n1, "n2");
        n2.send(Signal::STOP);
        let peer = down(&n1, "n2").await;
        assert_eq!(peer.state, PeerState::Down("no response to pings".to_owned()));
        // The call had a minute left, but failed when the session ended.
        assert_eq!(waiting.await, Err(MeshError::PeerLost));
        n2.send(Signal::CONT);
    }
    up(&n1, "n2").await;
    assert_eq!(n1.call("n2", TrafficClass::Interactive, "echo", vec![3], TIMEOUT).await, Ok(vec![3]));
    n1.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn connections_without_a_handshake_do_not_block_others() {
    let inn = TestCluster::of("inn");
    let n1 = inn.start("n1", vec![]).await;
    let connections: Vec<_> =
        (0..8).map(|_| std::net::TcpStream::connect(n1.address()).expect("a connection")).collect();
    let n2 = inn.start("n2", vec![seed(&n1)]).await;
    up(&n2, "n1").await;
    up(&n1, "n2").await;
    let response = n2.call("n1", TrafficClass::Interactive, "echo", vec![1], Duration::from_secs(60)).await;
    assert_eq!(response, Ok(vec![1]));
    drop(connections);
    n2.shutdown().await;
    n1.shutdown().await;
}
