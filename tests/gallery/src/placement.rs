//! Runs the server's services on [`TestServices`], and adds two things that a node does: it verifies the tokens that `auth`
//! issues, and it processes the outboxes.

use std::any::Any;
use std::collections::BTreeMap;
use std::sync::Arc;

use futures::future::BoxFuture;
use group::testing::TestServices;
use group::{
    Attempt, Call, Effects, EncodedCommand, Failure, GroupHandle, Inbox, Placement, Service, Unavailable, Why,
};
use protocol::{Contract, Timestamp};
use services::ServiceRegistry;
use token::Verifier;
use tokio::sync::Mutex;

use crate::undo::{UndoLog, new_state};

/// One group of each service, with its state in memory.
#[derive(Clone)]
pub struct InMemory {
    shared: Arc<Shared>,
    /// An `Arc<dyn GroupHandle<C>>` for each service.
    handles: BTreeMap<&'static str, Arc<dyn Any + Send + Sync>>,
}

struct Shared {
    services: TestServices,
    verifier: Verifier,
    /// Held while outboxes are processed, so that concurrent requests do not perform an effect twice.
    settling: Mutex<()>,
    undo: Option<UndoLog>,
    /// See [`InMemory::take_outcomes`].
    outcomes: Mutex<Vec<Result<(), String>>>,
}

/// A group that accepts real tokens, and replies to a command when all outboxes are empty.
struct Handle<C: Contract> {
    group: Arc<dyn GroupHandle<C>>,
    shared: Arc<Shared>,
}

impl InMemory {
    /// No services yet. The clock shows the current time of the process.
    pub fn new(verifier: Verifier, undo: Option<UndoLog>) -> Self {
        let shared = Shared {
            services: TestServices::new(),
            verifier,
            settling: Mutex::default(),
            undo,
            outcomes: Mutex::default(),
        };
        shared.set_clock(Timestamp::wall_clock());
        Self { shared: Arc::new(shared), handles: BTreeMap::new() }
    }

    pub fn services(&self) -> &TestServices {
        &self.shared.services
    }

    pub fn verifier(&self) -> &Verifier {
        &self.shared.verifier
    }

    /// Delivers events and performs effects until all outboxes are empty.
    pub async fn settle(&self) {
        self.shared.settle().await;
    }

    /// For each command of a page or an API since the last call: whether it succeeded, or why not.
    pub async fn take_outcomes(&self) -> Vec<Result<(), String>> {
        std::mem::take(&mut *self.shared.outcomes.lock().await)
    }

    /// Advances the clock, and fires the timers that are due.
    pub async fn advance_to(&self, now: Timestamp) {
        self.shared.set_clock(now);
        self.settle().await;
    }
}

impl ServiceRegistry for InMemory {
    fn register<S: Service, E: Effects<S> + Clone>(
        &mut self,
        make: impl Fn() -> S + Clone + Send + Sync + 'static,
        effects: E,
    ) {
        let name = <S::Contract as Contract>::SERVICE;
        self.services().add_on(new_state(self.shared.undo.as_ref()), make(), effects);
        let group = self.services().local(name, 0).expect("the service was added");
        let group =
            group.downcast_ref::<Arc<dyn GroupHandle<S::Contract>>>().expect("the service's contract");
        let handle: Arc<dyn GroupHandle<S::Contract>> =
            Arc::new(Handle { group: Arc::clone(group), shared: Arc::clone(&self.shared) });
        self.handles.insert(name, Arc::new(handle));
    }
}

impl Placement for InMemory {
    fn shards(&self, service: &str) -> Option<u16> {
        self.services().shards(service)
    }

    fn local(&self, service: &str, _shard: u16) -> Result<Arc<dyn Any + Send + Sync>, Unavailable> {
        self.handles.get(service).cloned().ok_or_else(|| Unavailable::new(Why::NoService(service.to_owned())))
    }

    fn inbox(&self, service: &str, shard: u16) -> Result<Arc<dyn Inbox>, Unavailable> {
        self.services().inbox(service, shard)
    }
}

impl<C: Contract> GroupHandle<C> for Handle<C> {
    fn command<'a>(
        &'a self,
        call: &'a Call,
        attempt: Attempt,
        command: &'a EncodedCommand<C>,
    ) -> BoxFuture<'a, Result<C::Reply, Failure<C::Refusal>>> {
        Box::pin(async move {
            let call = self.shared.authenticate(call)?;
            let reply = self.group.command(&call, attempt, command).await;
            let outcome = reply.as_ref().map(|_| ()).map_err(|failure| format!("{failure:?}"));
            self.shared.outcomes.lock().await.push(outcome);
            self.shared.settle().await;
            reply
        })
    }

    fn query<'a>(
        &'a self,
        call: &'a Call,
        query: C::Query,
    ) -> BoxFuture<'a, Result<C::Answer, Failure<C::Refusal>>> {
        Box::pin(async move {
            let call = self.shared.authenticate(call)?;
            self.group.query(&call, query).await
        })
    }

    fn preview<'a>(
        &'a self,
        call: &'a Call,
        command: C::Command,
    ) -> BoxFuture<'a, Result<group::Preview<C::Reply>, Failure<C::Refusal>>> {
        Box::pin(async move { self.group.preview(&self.shared.authenticate(call)?, command).await })
    }
}

impl Shared {
    /// Verifies the token of a call, and replaces it with a token of [`TestServices`] for the same principal.
    fn authenticate<R>(&self, call: &Call) -> Result<Call, Failure<R>> {
        let Some(token) = call.token.as_ref().filter(|token| !token.starts_with("services.")) else {
            return Ok(call.clone());
        };
        let verified = self.verifier.verify(token, Timestamp::wall_clock());
        let principal = verified.map_err(|rejected| Failure::Unauthenticated(rejected.to_string()))?;
        Ok(Call { token: Some(self.services.token(&principal).into()), ..call.clone() })
    }

    async fn settle(&self) {
        let _settling = self.settling.lock().await;
        self.services.settle().await;
    }

    fn set_clock(&self, now: Timestamp) {
        self.services.advance_secs(now.seconds() - self.services.now().seconds());
    }
}
