//! Connections through another node, for peers that cannot be reached directly.
//!
//! While there is no session with a peer, this node asks the others whether they have a direct one. The first that has
//! forwards a connection: it dials the peer's listener and copies bytes in both directions. TLS and the handshake are
//! between the two ends, so the peer authenticates this node as on a direct connection, and the forwarding node can neither
//! read nor change a call. Everything else is as on a direct connection: liveness, limits, classes and deadlines.
//!
//! The forwarding node dials only peers with which it has a direct session, so there is never more than one hop. Direct
//! dials continue meanwhile (`connect`), and a direct connection replaces the forwarded one (`peers`).

use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::StreamExt;
use futures::stream::FuturesUnordered;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::SemaphorePermit;
use tokio_util::sync::CancellationToken;

use crate::call::exchange;
use crate::connect::{self, DialError};
use crate::frame::{Operation, Response};
use crate::handshake::{self, HandshakeResult, Hello, HelloReply, Opening};
use crate::identity::CertificateInfo;
use crate::inner::Inner;
use crate::session::Session;
use crate::tls::Transport;

/// Delay before the first attempt through another node. A connection that was only reset is dialled again within it.
const DELAY: Duration = Duration::from_millis(100);
/// How long other nodes may take to answer whether they reach a peer.
const ANSWER_MAX: Duration = Duration::from_secs(1);
/// Length of the buffer for each direction of a forwarded connection, in bytes.
const BUFFER_BYTES: usize = 64 << 10;

/// Connects to `node` through another node whenever there is no session with it, until `stop`.
pub(crate) async fn maintain(inner: Arc<Inner>, node: String, stop: CancellationToken) {
    let mut pause = DELAY;
    loop {
        if let Some(session) = inner.table.connection(&node) {
            tokio::select! {
                () = stop.cancelled() => return,
                () = session.ended() => {}
            }
            if session.began.elapsed() > inner.limits.redial_max {
                pause = DELAY;
            }
        }
        let mut wait = pause.mul_f64(rand::random_range(0.75..1.25));
        if node < inner.own.node {
            wait += connect::DIAL_TIE_DELAY;
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = tokio::time::sleep(wait) => {}
        }
        pause = (pause * 2).min(inner.limits.redial_max);
        if inner.table.connection(&node).is_some() {
            continue;
        }
        let dialled = tokio::select! {
            () = stop.cancelled() => return,
            dialled = dial(&inner, &node) => dialled,
        };
        if let Err(DialError::Unreachable(why) | DialError::Refused(why)) = dialled {
            tracing::debug!(peer = node, why, "no connection through another node");
        }
    }
}

async fn dial(inner: &Arc<Inner>, node: &str) -> Result<(), DialError> {
    let unreachable = |why: &str| DialError::Unreachable(why.to_owned());
    let through = find(inner, node).await.ok_or_else(|| unreachable("no other node reaches it"))?;
    let through = through.node();
    let connecting = async {
        let address = inner.table.direct_address(through).ok_or_else(|| unreachable("the session ended"))?;
        let (mut transport, certificate) = connect::open(inner, &address).await?;
        let opening = Opening { hello: connect::hello(inner, None, None), forward_to: Some(node.to_owned()) };
        handshake::send(&mut transport, &opening).await.map_err(DialError::Unreachable)?;
        let reply: HelloReply = handshake::receive(&mut transport).await.map_err(DialError::Unreachable)?;
        handshake::check(&inner.own, &reply.hello, certificate.as_ref(), Some(through))
            .map_err(DialError::Refused)?;
        match reply.result {
            HandshakeResult::Accepted => {}
            HandshakeResult::Duplicate => return Err(DialError::Duplicate),
            HandshakeResult::Refused(why) => return Err(DialError::Unreachable(why)),
        }
        // From here on, the bytes go to `node`.
        let secured = inner.tls.connect(transport).await.map_err(DialError::Refused)?;
        connect::establish(inner, secured, Some(node), Some(through)).await
    };
    let connected = tokio::time::timeout(inner.limits.handshake, connecting).await;
    let (session, transport) = connected.unwrap_or_else(|_| Err(unreachable("the handshake timed out")))?;
    tracing::info!(peer = node, through, "connected through another node");
    connect::spawn_session(inner, session, transport);
    Ok(())
}

/// The first peer that answers that it has a direct session with `node`.
async fn find(inner: &Inner, node: &str) -> Option<Arc<Session>> {
    let deadline = Instant::now() + ANSWER_MAX;
    let others = inner.table.direct_sessions().into_iter().filter(|session| session.node() != node);
    let mut answers: FuturesUnordered<_> = others
        .map(|session| async move {
            let operation = Operation::Reaches { node: node.to_owned() };
            let answer = exchange(&session, operation, &[], deadline).await;
            matches!(answer, Ok((Response::Reached(true), _))).then_some(session)
        })
        .collect();
    while let Some(answer) = answers.next().await {
        if answer.is_some() {
            return answer;
        }
    }
    None
}

/// Forwards an accepted connection to the node `to`, until one side closes it.
pub(crate) async fn forward(
    inner: &Inner,
    mut transport: Box<dyn Transport>,
    certificate: Option<CertificateInfo>,
    theirs: Hello,
    to: &str,
) {
    let target = open_target(inner, certificate.as_ref(), &theirs, to).await;
    let result = match &target {
        Ok(_) => HandshakeResult::Accepted,
        Err(why) => HandshakeResult::Refused(why.clone()),
    };
    let reply = HelloReply { hello: connect::hello(inner, None, None), result };
    let sent = tokio::time::timeout(inner.limits.handshake, handshake::send(&mut transport, &reply)).await;
    let (Ok(Ok(())), Ok((target, _permit))) = (sent, target) else { return };
    let from = theirs.identity.node;
    tracing::info!(from, to, "forwarding a connection");
    let (caller_in, caller_out) = tokio::io::split(transport);
    let (target_in, target_out) = target.into_split();
    // Both ends ping each other. A direction without bytes for this long belongs to a connection that is dead.
    let silence_max = inner.limits.handshake;
    tokio::select! {
        () = inner.root.cancelled() => {}
        () = copy(caller_in, target_out, silence_max) => {}
        () = copy(target_in, caller_out, silence_max) => {}
    }
    tracing::info!(from, to, "the forwarded connection ended");
}

/// Checks who wants a connection forwarded, and opens one to its target.
async fn open_target<'a>(
    inner: &'a Inner,
    certificate: Option<&CertificateInfo>,
    theirs: &Hello,
    to: &str,
) -> Result<(TcpStream, SemaphorePermit<'a>), String> {
    handshake::check(&inner.own, theirs, certificate, None)?;
    if certificate.is_some_and(|certificate| inner.table.is_denied(&certificate.fingerprint)) {
        return Err("the certificate is denied".to_owned());
    }
    let permit =
        inner.forwarded.try_acquire().map_err(|_| "too many connections are forwarded".to_owned())?;
    let address = inner.table.direct_address(to).ok_or("no direct session with the node")?;
    let connected = tokio::time::timeout(inner.limits.handshake, TcpStream::connect(&address)).await;
    let target = connected.map_err(|_| "no connection in time")?.map_err(|error| error.to_string())?;
    let _ = target.set_nodelay(true);
    Ok((target, permit))
}

/// Copies bytes until the end of the stream, an error, or a pause of `silence_max`.
async fn copy(mut from: impl AsyncRead + Unpin, mut to: impl AsyncWrite + Unpin, silence_max: Duration) {
    let mut buffer = vec![0; BUFFER_BYTES];
    loop {
        let length = match tokio::time::timeout(silence_max, from.read(&mut buffer)).await {
            Ok(Ok(length)) if length > 0 => length,
            Ok(_) | Err(_) => return,
        };
        let sending = async {
            to.write_all(&buffer[..length]).await?;
            to.flush().await
        };
        if !matches!(tokio::time::timeout(silence_max, sending).await, Ok(Ok(()))) {
            return;
        }
    }
}
