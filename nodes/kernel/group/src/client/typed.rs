//! Calls by typed request.

use std::collections::BTreeSet;

use futures::future::Either;
use protocol::{Contract, ReplyMessage, RequestMessage, Route, Slot, Variant};

use super::{Call, Client, Failure, Unavailable, Why};

/// The refusals of the service that a request is for.
pub(super) type RefusalOf<M> = <<M as Variant>::Contract as Contract>::Refusal;

/// The replies of the shards that are available.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Partial<T> {
    /// In shard order.
    pub replies: Vec<T>,
    /// The groups without a reply: `reservations/3`.
    pub missing: Vec<String>,
}

/// The groups that were missing in any of several [`Partial`] replies.
#[derive(Debug, Default)]
pub struct Missing(std::sync::Mutex<BTreeSet<String>>);

impl Missing {
    /// Notes what is missing, and returns the replies.
    pub fn note<T>(&self, partial: Partial<T>) -> Vec<T> {
        self.0.lock().unwrap_or_else(std::sync::PoisonError::into_inner).extend(partial.missing);
        partial.replies
    }

    /// Each group once.
    pub fn groups(&self) -> Vec<String> {
        self.0.lock().unwrap_or_else(std::sync::PoisonError::into_inner).iter().cloned().collect()
    }
}

impl Client {
    /// Sends a query to the shards of its route, for a list that is of use without some of them.
    ///
    /// # Errors
    /// See [`Failure`]. Unavailability is an error only if no shard replies.
    pub async fn call_available_shards<M: Variant>(
        &self,
        call: &Call,
        request: M,
    ) -> Result<Partial<M::Reply>, Failure<RefusalOf<M>>> {
        let slots = match request.route() {
            Route::Slot(slot) => vec![slot],
            Route::AllShards => Slot::of_each_shard(self.shards::<M::Contract>()?).collect(),
        };
        self.call_shards_of(call, &slots, request).await
    }

    /// As [`Self::call_available_shards`], if only the shards of these slots can have a part of the list.
    ///
    /// # Errors
    /// See [`Failure`]. Unavailability is an error only if no shard replies.
    pub async fn call_shards_of<M: Variant>(
        &self,
        call: &Call,
        slots: &[Slot],
        request: M,
    ) -> Result<Partial<M::Reply>, Failure<RefusalOf<M>>> {
        let RequestMessage::Query(query) = request.into_message() else {
            panic!("a command is for one shard");
        };
        let count = self.shards::<M::Contract>()?;
        let shards: BTreeSet<u16> = slots.iter().map(|slot| slot.shard(count)).collect();
        let asked: Vec<_> =
            shards.iter().map(|shard| self.query_shard::<M::Contract>(call, *shard, &query)).collect();
        let answers = futures::future::join_all(asked).await;
        let has_any = answers.iter().any(Result::is_ok);
        let mut partial = Partial { replies: Vec::new(), missing: Vec::new() };
        for (shard, answer) in shards.into_iter().zip(answers) {
            match answer {
                Err(Failure::Unavailable(_)) if has_any => {
                    partial.missing.push(format!("{}/{shard}", M::Contract::SERVICE));
                }
                answer => {
                    partial.replies.push(M::reply(ReplyMessage::Answer(answer?)).ok_or_else(wrong_type)?);
                }
            }
        }
        Ok(partial)
    }

    /// Sends a request to the group that it is for and returns its reply. Retried until the call's deadline; a command is
    /// applied once.
    ///
    /// # Errors
    /// See [`Failure`].
    pub fn call<M: Variant>(
        &self,
        call: &Call,
        request: M,
    ) -> impl Future<Output = Result<M::Reply, Failure<RefusalOf<M>>>> + Send {
        // Outside of the future, which thus does not contain the request itself.
        let request = match request.into_message() {
            RequestMessage::Command(command) => Either::Left(self.command::<M::Contract>(call, command)),
            RequestMessage::Query(query) => Either::Right(self.query::<M::Contract>(call, query)),
        };
        async move {
            let message = match request {
                Either::Left(command) => ReplyMessage::Reply(command.await?),
                Either::Right(query) => ReplyMessage::Answer(query.await?),
            };
            M::reply(message).ok_or_else(wrong_type)
        }
    }

    /// Sends a query to every shard of its service and returns the replies in shard order.
    ///
    /// # Errors
    /// See [`Failure`]; the first shard that fails fails the whole.
    pub async fn call_every_shard<M: Variant>(
        &self,
        call: &Call,
        request: M,
    ) -> Result<Vec<M::Reply>, Failure<RefusalOf<M>>> {
        let RequestMessage::Query(query) = request.into_message() else {
            panic!("a command is for one shard");
        };
        let answers = self.query_every::<M::Contract>(call, query).await?;
        let replies = answers.into_iter().map(|answer| M::reply(ReplyMessage::Answer(answer)));
        replies.collect::<Option<Vec<_>>>().ok_or_else(wrong_type)
    }
}

/// A reply of another type than the request's: the service and its contract do not fit together.
pub(super) fn wrong_type<R>() -> Failure<R> {
    Unavailable::new(Why::Store("the reply type does not match the request".to_owned())).into()
}
