//! The links between nodes, in memory. As over TCP, a cut holds packets back, and they are lost only with their session, which each side
//! ends when it has not heard from the other for a while. Packets overtake each other, as the tasks that handle them do.
//!
//! Deliberately absent: the mesh's handshake, and forwarding by a third node. The mesh's own tests have them.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, SystemTime};

use futures::future::BoxFuture;
use mesh::{Fingerprint, Identity, Link, MeshError, Peer, PeerState, TrafficClass};
use tokio::sync::{oneshot, watch};

use super::{NAMES, NODES};
use crate::rng::Rng;
use crate::{machine, trace};

/// The mesh's default: five pings.
const SILENCE_MAX_MILLIS: i64 = 750;

type Response = Result<Vec<u8>, MeshError>;

/// Cheap to clone: clones are the same network.
#[derive(Clone)]
pub struct Network(Arc<Mutex<Wires>>);

/// A node as its peers see it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Presence {
    Running,
    /// Paused, or without power.
    #[default]
    Silent,
    /// Its machine resets connections.
    Killed,
}

/// The faults of the network.
#[derive(Debug, Clone, Default)]
pub struct Conditions {
    pub presence: [Presence; NODES],
    /// From, to.
    pub is_cut: [[bool; NODES]; NODES],
    /// Packets from and to the node take up to this long.
    pub delay_millis: [i64; NODES],
}

struct Wires {
    rng: Rng,
    conditions: Conditions,
    /// By node and peer.
    ends: [[End; NODES]; NODES],
    peers: [watch::Sender<Vec<Peer>>; NODES],
    packets: Vec<Packet>,
    /// Counts sessions and calls.
    numbers: u64,
}

/// One side of the connection between two nodes.
#[derive(Default)]
struct End {
    session: Option<u64>,
    silent_millis: i64,
    calls: BTreeMap<u64, oneshot::Sender<Response>>,
}

struct Packet {
    route: Route,
    due: i64,
    body: Body,
}

#[derive(Debug, Clone, Copy)]
pub struct Route {
    pub from: usize,
    to: usize,
    session: u64,
    call: u64,
}

enum Body {
    Request(Request),
    Response(Response),
}

pub struct Request {
    pub topic: String,
    pub bytes: Vec<u8>,
    pub timeout: Duration,
}

pub fn identity(node: usize) -> Identity {
    Identity { cluster: "inn".to_owned(), node: NAMES[node].to_owned(), node_id: node as u64 + 1 }
}

impl Network {
    pub fn new(rng: Rng) -> Self {
        let (conditions, ends, peers) = Default::default();
        Self(Arc::new(Mutex::new(Wires { rng, conditions, ends, peers, packets: Vec::new(), numbers: 0 })))
    }

    fn lock(&self) -> MutexGuard<'_, Wires> {
        self.0.lock().expect("no panic inside")
    }

    pub fn set_conditions(&self, conditions: Conditions) {
        self.lock().conditions = conditions;
    }

    /// The link of a new process.
    pub fn attach(&self, node: usize) -> NodeLink {
        let peer = |peer: usize| Peer {
            name: NAMES[peer].to_owned(),
            id: Some(identity(peer).node_id),
            address: NAMES[peer].to_owned(),
            state: PeerState::Connecting,
            since: SystemTime::now(),
            rtt: None,
            through: None,
        };
        self.lock().peers[node] =
            watch::Sender::new((0..NODES).filter(|peer| *peer != node).map(peer).collect());
        NodeLink { network: self.clone(), node, identity: identity(node) }
    }

    /// A process has ended, with what it had not sent yet.
    pub fn detach(&self, node: usize) {
        let mut wires = self.lock();
        wires.ends[node] = Default::default();
        wires.packets.retain(|packet| packet.route.from != node);
    }

    /// Whether packets are on their way.
    pub fn is_busy(&self) -> bool {
        let wires = self.lock();
        wires.packets.iter().any(|packet| wires.passes(packet.route.from, packet.route.to))
    }

    /// Whether the nodes exchange pings.
    pub fn is_connected(&self, node: usize, peer: usize) -> bool {
        let wires = self.lock();
        wires.ends[node][peer].session.is_some() && wires.passes(node, peer) && wires.passes(peer, node)
    }

    /// Lets time pass for a running node: its sessions begin and end, and its calls get their responses. Returns the requests to it.
    pub fn receive(&self, node: usize, millis: i64) -> Vec<(Route, Request)> {
        let wires = &mut *self.lock();
        (0..NODES).filter(|peer| *peer != node).for_each(|peer| wires.watch_session(node, peer, millis));
        let (now, is_cut, ends) = (machine::elapsed(), wires.conditions.is_cut, &mut wires.ends[node]);
        let has_arrived = |packet: &mut Packet| {
            packet.route.to == node && packet.due <= now && !is_cut[packet.route.from][node]
        };
        let mut requests = Vec::new();
        for Packet { route, body, .. } in wires.packets.extract_if(.., has_arrived) {
            match body {
                _ if ends[route.from].session != Some(route.session) => {}
                Body::Request(request) => requests.push((route, request)),
                Body::Response(response) => {
                    drop(ends[route.from].calls.remove(&route.call).map(|call| call.send(response)))
                }
            }
        }
        requests
    }

    pub fn respond(&self, request: Route, response: Response) {
        self.lock().send(Route { from: request.to, to: request.from, ..request }, Body::Response(response));
    }
}

impl Wires {
    fn passes(&self, from: usize, to: usize) -> bool {
        let Conditions { presence, is_cut, .. } = &self.conditions;
        presence[from] == Presence::Running && presence[to] == Presence::Running && !is_cut[from][to]
    }

    fn send(&mut self, route: Route, body: Body) {
        if let Body::Request(Request { bytes, .. }) | Body::Response(Ok(bytes)) = &body {
            trace::record(bytes);
        }
        if self.ends[route.from][route.to].session == Some(route.session) {
            let delay_max =
                self.conditions.delay_millis[route.from].max(self.conditions.delay_millis[route.to]);
            let due = machine::elapsed() + self.rng.between(0, delay_max.max(1));
            self.packets.push(Packet { route, due, body });
        }
    }

    fn watch_session(&mut self, node: usize, peer: usize, millis: i64) {
        let is_heard = self.passes(peer, node);
        let is_reset = is_heard
            || (self.conditions.presence[peer] == Presence::Killed && !self.conditions.is_cut[peer][node]);
        let (own, theirs) = (self.ends[node][peer].session, self.ends[peer][node].session);
        let silent = &mut self.ends[node][peer].silent_millis;
        *silent = if is_heard { 0 } else { *silent + millis };
        if own.is_some() && (*silent >= SILENCE_MAX_MILLIS || (is_reset && own != theirs)) {
            self.set_session(node, peer, None);
        } else if own.or(theirs).is_none() && is_heard && self.passes(node, peer) && self.rng.chance(20) {
            self.numbers += 1;
            self.set_session(node, peer, Some(self.numbers));
            self.set_session(peer, node, Some(self.numbers));
        }
    }

    fn set_session(&mut self, node: usize, peer: usize, session: Option<u64>) {
        trace::note(format_args!(
            "{} {} {}",
            NAMES[node],
            if session.is_some() { "reaches" } else { "has lost" },
            NAMES[peer]
        ));
        self.ends[node][peer] = End { session, ..End::default() };
        self.peers[node].send_modify(|peers| {
            let known = &mut peers[peer - usize::from(peer > node)];
            known.state = session.map_or(PeerState::Down("lost".to_owned()), |_| PeerState::Up);
            known.since = SystemTime::now();
        });
    }
}

/// The network as one process sees it.
pub struct NodeLink {
    network: Network,
    node: usize,
    identity: Identity,
}

impl Link for NodeLink {
    fn identity(&self) -> &Identity {
        &self.identity
    }

    fn peers(&self) -> watch::Receiver<Vec<Peer>> {
        self.network.lock().peers[self.node].subscribe()
    }

    fn deny(&self, _: Fingerprint) {
        panic!("no run decommissions a node");
    }

    fn call<'a>(
        &'a self,
        node: &'a str,
        _: TrafficClass,
        topic: &'a str,
        bytes: Vec<u8>,
        timeout: Duration,
    ) -> BoxFuture<'a, Response> {
        Box::pin(async move {
            let (respond, response) = oneshot::channel();
            {
                let (mut wires, from) = (self.network.lock(), self.node);
                let to = NAMES.iter().position(|name| *name == node).ok_or(MeshError::NoSession)?;
                let session = wires.ends[from][to].session.ok_or(MeshError::NoSession)?;
                wires.numbers += 1;
                let route = Route { from, to, session, call: wires.numbers };
                wires.ends[from][to].calls.insert(route.call, respond);
                wires.send(route, Body::Request(Request { topic: topic.to_owned(), bytes, timeout }));
            }
            let response = tokio::time::timeout(timeout, response).await;
            response.map_err(|_| MeshError::Timeout)?.map_err(|_| MeshError::PeerLost)?
        })
    }
}
