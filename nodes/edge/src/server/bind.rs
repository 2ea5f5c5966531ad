//! Listening, and graceful shutdown.

use std::future::Future;
use std::io;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use futures::{FutureExt, StreamExt};
use poem::endpoint::BoxEndpoint;
use poem::listener::{AcceptorExt, TcpAcceptor};
use poem::{EndpointExt, Response};

use super::connections::{ConnectionLimits, Connections};
use super::request_limits::RequestLimits;
use super::serve::Serving;
use super::shutdown::ShutdownSender;
use super::tls::{AfterCertificate, CertificateError, Pair, Tls};
use super::{Server, Settings, ShutdownSignal, builtin};
use crate::metrics::Metrics;

/// The interval of metrics upkeep.
const UPKEEP_INTERVAL: Duration = Duration::from_secs(30);
/// Idle addresses are removed from the rate limiter every so many upkeep intervals.
const FORGET_IDLE_EVERY: u32 = 2;
/// The maximum number of connections to the address for metrics.
const METRICS_CONNECTIONS_MAX: usize = 32;
/// The same for the port that redirects.
const REDIRECT_CONNECTIONS_MAX: usize = 256;

/// Why a server cannot listen.
#[derive(Debug, thiserror::Error)]
pub enum BindError {
    /// Access tokens would be sent over a network without encryption.
    #[error(
        "plain HTTP is allowed on loopback addresses only, and {0} is not one: configure TLS, or set `behind_proxy` if a proxy terminates TLS"
    )]
    PlainHttp(SocketAddr),
    /// The address is not available.
    #[error("cannot listen on {address}")]
    Listen { address: String, source: io::Error },
    /// The certificate or its key cannot be used.
    #[error("the certificate {} {why}", path.display())]
    Certificate { path: PathBuf, why: CertificateError },
}

/// A server that listens on a socket.
#[derive(derive_more::Debug)]
#[debug("BoundServer({address:?})")]
pub struct BoundServer {
    address: SocketAddr,
    socket: TcpAcceptor,
    certificate: Option<Pair>,
    endpoint: BoxEndpoint<'static, Response>,
    settings: Settings,
    metrics_socket: Option<TcpAcceptor>,
    redirect: Option<(TcpAcceptor, BoxEndpoint<'static, Response>)>,
    requests: Arc<RequestLimits>,
    metrics: Metrics,
    shutdown_sender: ShutdownSender,
    shutdown_signal: ShutdownSignal,
}

impl Server {
    /// Listens on `address`, such as `127.0.0.1:8080`; port 0 selects a free port. Connections are accepted by
    /// [`BoundServer::run`].
    ///
    /// # Errors
    /// See [`BindError`].
    #[inline(never)]
    pub fn bind(self, address: &str) -> BoxFuture<'_, Result<BoundServer, BindError>> {
        // Boxed, so that the middleware is compiled here and not in the crate that awaits this.
        Box::pin(async move {
            let socket = tokio::net::TcpListener::bind(address).await;
            self.listen(socket.map_err(|source| BindError::Listen { address: address.to_owned(), source })?)
                .await
        })
    }

    /// As [`Server::bind`], on a socket that listens already.
    ///
    /// # Errors
    /// See [`BindError`].
    #[inline(never)]
    pub fn listen(
        self,
        socket: tokio::net::TcpListener,
    ) -> BoxFuture<'static, Result<BoundServer, BindError>> {
        Box::pin(self.listen_unboxed(socket))
    }

    async fn listen_unboxed(mut self, socket: tokio::net::TcpListener) -> Result<BoundServer, BindError> {
        let listen = |source| BindError::Listen { address: "the socket".to_owned(), source };
        let redirect = match self.redirect.take() {
            Some(redirect) => Some((
                bind_plain(redirect.address).await?,
                redirect.endpoint(self.settings.public_url.clone()),
            )),
            None => None,
        };
        let bound = socket.local_addr().map_err(listen)?;
        let settings = self.settings.clone();
        if settings.tls.is_none() && !settings.behind_proxy && !bound.ip().is_loopback() {
            return Err(BindError::PlainHttp(bound));
        }
        let requests = Arc::new(self.request_limits());
        let metrics = Metrics::install().with_snapshots(self.snapshots.clone());
        let (shutdown_sender, shutdown_signal) = ShutdownSignal::new();
        let endpoint =
            self.endpoint_with(Arc::clone(&requests), metrics.clone(), shutdown_signal.clone()).boxed();
        let read = |tls: &Tls| {
            tls.read().map_err(|why| BindError::Certificate { path: tls.certificate.clone(), why })
        };
        // An expired one is used all the same: the health check reports it.
        let certificate = settings.tls.as_ref().map(read).transpose()?;
        // Connections inherit it. Without it, a response can wait 40 ms for the acknowledgement of earlier bytes.
        socket2::SockRef::from(&socket).set_tcp_nodelay(true).map_err(listen)?;
        let socket = TcpAcceptor::from_tokio(socket).map_err(listen)?;
        let metrics_socket = match settings.metrics_listen {
            Some(address) => Some(bind_plain(address).await?),
            None => None,
        };
        Ok(BoundServer {
            address: bound,
            socket,
            certificate,
            endpoint,
            settings,
            metrics_socket,
            redirect,
            requests,
            metrics,
            shutdown_sender,
            shutdown_signal,
        })
    }
}

async fn bind_plain(address: SocketAddr) -> Result<TcpAcceptor, BindError> {
    let listen = |source| BindError::Listen { address: address.to_string(), source };
    let socket = tokio::net::TcpListener::bind(address).await.map_err(listen)?;
    TcpAcceptor::from_tokio(socket).map_err(listen)
}

impl BoundServer {
    /// The address that it listens on.
    pub fn local_addr(&self) -> SocketAddr {
        self.address
    }

    /// The address for metrics only, if it has one.
    pub fn metrics_addr(&self) -> Option<SocketAddr> {
        let [local] = poem::listener::Acceptor::local_addr(self.metrics_socket.as_ref()?).try_into().ok()?;
        local.as_socket_addr().copied()
    }

    /// Serves until `shutdown` resolves. Then accepts no new requests, and waits up to [`Settings::shutdown`] for those in
    /// progress.
    pub fn run(self, shutdown: impl Future<Output = ()> + Send + 'static) -> BoxFuture<'static, ()> {
        self.run_until(Box::pin(shutdown))
    }

    /// Boxed and not generic, so that the HTTP server is compiled here and not in the crate that awaits it.
    #[inline(never)]
    fn run_until(self, shutdown: BoxFuture<'static, ()>) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let requests = self.requests;
            let metrics = self.metrics.clone();
            let housekeeping = tokio::spawn(async move {
                for round in 1..=u32::MAX {
                    tokio::time::sleep(UPKEEP_INTERVAL).await;
                    metrics.run_upkeep();
                    if round % FORGET_IDLE_EVERY == 0 {
                        requests.forget_idle();
                    }
                }
            });
            let settings = self.settings;
            let stopping = self.shutdown_signal;
            let serving = |endpoint, connections: ConnectionLimits| Serving {
                endpoint: Arc::new(endpoint),
                connections: Connections::new(connections),
                unsent: Arc::default(),
                head: settings.head_limits(),
                behind_proxy: settings.behind_proxy,
                shutdown: settings.shutdown,
            };
            if let Some(socket) = self.metrics_socket {
                let limits = ConnectionLimits {
                    connections_max: METRICS_CONNECTIONS_MAX,
                    per_address_max: METRICS_CONNECTIONS_MAX,
                    ..settings.connections.clone()
                };
                let serving = serving(builtin::metrics_only(self.metrics), limits);
                tokio::spawn(serving.run(socket, stopping.clone()));
            }
            if let Some((socket, endpoint)) = self.redirect {
                let limits = ConnectionLimits {
                    connections_max: REDIRECT_CONNECTIONS_MAX,
                    ..settings.connections.clone()
                };
                tokio::spawn(serving(endpoint, limits).run(socket, stopping.clone()));
            }
            let serving = serving(self.endpoint, settings.connections.clone());
            let serve = match settings.tls.clone().zip(self.certificate) {
                None => serving.run(self.socket, stopping).boxed(),
                Some((tls, first)) => serving
                    .run(AfterCertificate::new(self.socket).rustls(tls.renewals(first).boxed()), stopping)
                    .boxed(),
            };
            let stop = async {
                shutdown.await;
                self.shutdown_sender.begin();
            };
            tokio::join!(serve, stop);
            housekeeping.abort();
        })
    }
}
