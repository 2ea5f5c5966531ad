//! Calls from other nodes: decoded with the types of the contract, handled like calls of this node, and encoded again. A
//! replica that does not lead names the leader, and the caller's node goes there.

use futures::future::{BoxFuture, poll_fn};
use group::wire::{self, CallKind};
use group::work::Meter;
use group::{Failure, GroupHandle, Inbox, Service, Unavailable, Why};
use protocol::Contract;
use protocol::codec::{self, DecodeError};
use tokio::time::Instant;

use crate::calls::endpoint::TypedEndpoint;

/// A replica as other nodes call it.
pub(crate) trait Serve: Send + Sync {
    /// Executes a call from [`group::Transport::call`] and returns the encoded response, by `deadline`.
    ///
    /// # Errors
    /// When the bytes are no call, or one of a newer version. Nothing was done.
    fn serve(&self, bytes: Vec<u8>, deadline: Instant) -> BoxFuture<'_, Result<Vec<u8>, DecodeError>>;
}

impl<S: Service> Serve for TypedEndpoint<S> {
    fn serve(&self, bytes: Vec<u8>, deadline: Instant) -> BoxFuture<'_, Result<Vec<u8>, DecodeError>> {
        Box::pin(self.cpu.clone().track(async move {
            let request = wire::decode(bytes, deadline)?;
            let call = &request.call;
            let codecs = S::Contract::codecs();
            // The caller's node may run a newer program, whose requests this one does not know.
            let unknown = || codec::encode(&Err::<(), Failure<()>>(Unavailable::new(Why::Upgrading).into()));
            Ok(match request.kind {
                CallKind::Command { attempt, .. } => match request.command() {
                    Ok(command) => wire::encode_result(
                        self.command(call, attempt, &command).await,
                        (&codecs.reply, &codecs.refusal),
                        call,
                    ),
                    Err(_) => unknown(),
                },
                CallKind::Query => match request.query::<S::Contract>() {
                    Ok(query) => {
                        // The edge measures only the queries that run in its own tasks.
                        let mut answering = self.query(call, query);
                        let metered = poll_fn(|context| {
                            Meter::time(call.meter.as_ref(), || answering.as_mut().poll(context))
                        });
                        wire::encode_result(metered.await, (&codecs.answer, &codecs.refusal), call)
                    }
                    Err(_) => unknown(),
                },
                CallKind::Preview => match request.command::<S::Contract>() {
                    Ok(command) => {
                        let mut previewing = self.preview(call, command.command().clone());
                        let preview = poll_fn(|context| {
                            Meter::time(call.meter.as_ref(), || previewing.as_mut().poll(context))
                        })
                        .await;
                        let needs_sign_in = preview.as_ref().is_ok_and(|preview| preview.needs_sign_in);
                        let reply = preview.map(|preview| preview.reply);
                        let response = wire::encode_result(reply, (&codecs.reply, &codecs.refusal), call);
                        [response, vec![needs_sign_in.into()]].concat()
                    }
                    Err(_) => [unknown(), vec![0]].concat(),
                },
                CallKind::Deliver => codec::encode(&self.deliver(call, &request.payload()?).await),
            })
        }))
    }
}

#[cfg(test)]
mod tests;
