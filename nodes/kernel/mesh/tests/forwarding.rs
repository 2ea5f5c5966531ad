//! Connections through another node, while two nodes cannot reach each other directly.

use std::net::TcpListener;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use crate::common::{TIMEOUT, TestCluster, down, refused, seed, unanswered_call, up};
use mesh::{Mesh, MeshError, Peer, Seed, TrafficClass};

/// An address that accepts connections and never answers, like a mesh that drops packets.
struct Silent(TcpListener);

impl Silent {
    fn new() -> Self {
        Self(TcpListener::bind(("127.0.0.1", 0)).expect("a port"))
    }

    fn seed(&self, node: &str) -> Seed {
        Seed::from((node, self.0.local_addr().expect("an address")))
    }
}

/// Two nodes that cannot reach each other directly.
async fn cut_pair(inn: &TestCluster, silent: &Silent) -> (Mesh, Mesh) {
    let (n1, n2) = (inn.start("n1", vec![]).await, inn.start("n2", vec![]).await);
    n1.set_peers(vec![silent.seed("n2")]);
    n2.set_peers(vec![silent.seed("n1")]);
    (n1, n2)
}

/// Waits until `mesh` reaches a peer in the expected way, and returns the peer.
async fn reached(mesh: &Mesh, name: &str, through: Option<&str>) -> Peer {
    let mut peers = mesh.peers();
    let found = tokio::time::timeout(TIMEOUT, async {
        loop {
            let peer = up(mesh, name).await;
            if peer.through.as_deref() == through {
                return peer;
            }
            peers.mark_unchanged();
            let _ = tokio::time::timeout(Duration::from_millis(50), peers.changed()).await;
        }
    });
    found
        .await
        .unwrap_or_else(|_| panic!("{name} is not reached through {through:?}: {:?}", mesh.peers().borrow()))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_peer_is_reached_through_a_node_that_reaches_both() {
    let (inn, silent) = (TestCluster::of("inn"), Silent::new());
    let (n1, n2) = cut_pair(&inn, &silent).await;
    let n3 = inn.start("n3", vec![seed(&n1), seed(&n2)]).await;
    for (here, there) in [(&n1, &n2), (&n2, &n1)] {
        let name = there.identity().node.as_str();
        let peer = reached(here, name, Some("n3")).await;
        assert_eq!(peer.id, Some(there.identity().node_id));
        // The peer sees the caller, not the node between them.
        let who = here.call(name, TrafficClass::Interactive, "who", vec![], TIMEOUT).await;
        assert_eq!(who, Ok(here.identity().node.clone().into_bytes()));
        for class in [TrafficClass::Interactive, TrafficClass::Bulk, TrafficClass::Control] {
            let bytes = vec![7; 3_000_000];
            assert!(here.call(name, class, "echo", bytes.clone(), TIMEOUT).await == Ok(bytes), "{class:?}");
        }
        let late =
            here.call(name, TrafficClass::Interactive, "never", vec![], Duration::from_millis(50)).await;
        assert_eq!(late, Err(MeshError::Timeout));
    }
    assert_eq!(up(&n3, "n1").await.through, None);
    // Once the nodes reach each other, the direct connection replaces the other one, and no call fails.
    let stop = Arc::new(AtomicBool::new(false));
    let callers = [(&n1, "n2"), (&n2, "n1")].map(|(here, there)| {
        let (here, stop) = (here.clone(), Arc::clone(&stop));
        tokio::spawn(async move {
            while !stop.load(Ordering::Relaxed) {
                let answer = here.call(there, TrafficClass::Interactive, "echo", vec![1], TIMEOUT).await;
                assert_eq!(answer, Ok(vec![1]), "from {}", here.identity().node);
            }
        })
    });
    n1.set_peers(vec![seed(&n2)]);
    reached(&n1, "n2", None).await;
    reached(&n2, "n1", None).await;
    // The replaced session is closed meanwhile.
    tokio::time::sleep(Duration::from_millis(2500)).await;
    stop.store(true, Ordering::Relaxed);
    for caller in callers {
        caller.await.expect("every call is answered");
    }
    n3.shutdown().await;
    down(&n1, "n3").await;
    assert_eq!(n1.call("n2", TrafficClass::Interactive, "echo", vec![1], TIMEOUT).await, Ok(vec![1]));
    for mesh in [n1, n2] {
        mesh.shutdown().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn another_node_takes_over_and_there_is_one_hop_at_most() {
    let (inn, silent) = (TestCluster::of("inn"), Silent::new());
    let (n1, n2) = cut_pair(&inn, &silent).await;
    let n3 = inn.start("n3", vec![seed(&n1), seed(&n2)]).await;
    reached(&n1, "n2", Some("n3")).await;
    // The session through n3 ends with n3, and so do the calls that wait.
    let waiting = unanswered_call(&n1, "n2");
    let n4 = inn.start("n4", vec![seed(&n1), seed(&n2)]).await;
    up(&n4, "n1").await;
    up(&n4, "n2").await;
    n3.shutdown().await;
    assert_eq!(waiting.await, Err(MeshError::PeerLost));
    reached(&n1, "n2", Some("n4")).await;
    assert_eq!(n1.call("n2", TrafficClass::Interactive, "echo", vec![1], TIMEOUT).await, Ok(vec![1]));

    // n5 is connected with n1 only. n2 reaches n1 through n4, so n5 is two hops away from n2.
    let n5 = inn.start("n5", vec![seed(&n1)]).await;
    up(&n5, "n1").await;
    n2.set_peers(vec![silent.seed("n1"), silent.seed("n5")]);
    tokio::time::sleep(Duration::from_millis(1500)).await;
    let far = n2.call("n5", TrafficClass::Interactive, "echo", vec![1], TIMEOUT).await;
    assert_eq!(far, Err(MeshError::NoSession));
    for mesh in [n1, n2, n4, n5] {
        mesh.shutdown().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_denied_node_gets_no_connection_through_another() {
    let (inn, silent) = (TestCluster::of("inn"), Silent::new());
    let (n1, n2) = cut_pair(&inn, &silent).await;
    // n2 denies n1, and n3 does not know that yet.
    n2.deny(inn.fingerprint("n1"));
    let n3 = inn.start("n3", vec![seed(&n1), seed(&n2)]).await;
    up(&n3, "n1").await;
    up(&n3, "n2").await;
    tokio::time::sleep(Duration::from_millis(1500)).await;
    let denied = n1.call("n2", TrafficClass::Interactive, "echo", vec![1], TIMEOUT).await;
    assert_eq!(denied, Err(MeshError::NoSession));
    // The direct connection is refused with the reason.
    n1.set_peers(vec![seed(&n2)]);
    assert!(refused(&n1, "n2").await.contains("the certificate is denied"));
    for mesh in [n1, n2, n3] {
        mesh.shutdown().await;
    }
}
