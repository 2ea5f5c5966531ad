//! Typed messages. Each command and query of a contract is a struct with its reply, its route and its access beside it
//! ([`Request`]); the [`contract!`](crate::contract) macro derives from a list of these structs the enums that are logged,
//! stored and sent between nodes.
//!
//! A caller writes `client.call(&call, Hold { … }).await?` and gets the reply type of `Hold`.

use crate::{Access, Contract, Message, ReadConsistency, Route};

/// A command or a query of one service.
///
/// Derive it with `#[request(reply = Reservation, route = Route::SINGLE, access = STAFF)]`, append the struct to a list of
/// [`contract!`](crate::contract), and write its [handler](Handle). The attribute also takes:
///
/// - `at = self.hotel` in place of `route`: its [resource](Self::resource), to whose slot it goes;
/// - `on = self.reservation` in place of `route`: it is [`OnRecord`], and goes to that record's slot;
/// - `consistency = …`, or `public` in place of `access`: a query that anyone may send, and that a nearby replica may answer;
/// - [`heavy`](Self::is_heavy) and [`preview`](Self::HAS_PREVIEW).
pub trait Request: Message {
    /// The service's reply on success.
    type Reply: Send + 'static;

    /// Whether callers may run the command without keeping its result. Never for one that checks a secret: its preview would be a
    /// guess that nobody counts.
    const HAS_PREVIEW: bool = false;

    /// The shard, or for queries the shards, that it is for.
    fn route(&self) -> Route;

    /// Who may send it. The receiving group checks this before anything is proposed or read.
    fn access(&self) -> Access;

    /// Which replicas may answer. Commands are always executed by the leader.
    fn consistency(&self) -> ReadConsistency {
        ReadConsistency::Leader
    }

    /// The id of the resource at which the caller needs a scope of the access rule. The service checks that before its dispatch.
    fn resource(&self) -> Option<u128> {
        None
    }

    /// Whether the query reads many rows, or computes for milliseconds.
    fn is_heavy(&self) -> bool {
        false
    }
}

/// A request whose access rule does not depend on its content.
pub trait FixedAccess {
    const ACCESS: Access;
}

/// A command that changes one record.
pub trait OnRecord: FixedAccess {
    /// The id of the record.
    fn record(&self) -> u128;

    /// The version that the record must have: the field `expect`, if the command has one.
    fn expected_version(&self) -> Option<u32>;
}

/// A request that the service `S` handles in the context `C`, with refusals `R`. The attribute `group::handler` implements it.
#[diagnostic::on_unimplemented(
    message = "`{Self}` has no handler",
    label = "write a function with `#[group::handler]` for it"
)]
pub trait Handle<S, C, R>: Request {
    /// # Errors
    /// The refusal.
    fn handle(self, service: &S, context: C) -> Result<Self::Reply, R>;
}

/// Keeps the position of a query that no longer exists: `GetOld(Removed)`. It has no value, so a group cannot read that query.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize, crate::Request)]
#[request(reply = Self, route = Route::SINGLE, access = Access::services(&[]))]
pub enum Removed {}

impl<S, C, R> Handle<S, C, R> for Removed {
    fn handle(self, _: &S, _: C) -> Result<Self, R> {
        match self {}
    }
}

/// A [`Request`] with the enum variants that carry it and its reply. Implemented by [`contract!`](crate::contract).
pub trait Variant: Request {
    /// The contract that lists it.
    type Contract: Contract;

    /// Wraps the request in the contract's `Command` or `Query`.
    fn into_message(self) -> RequestMessage<Self::Contract>;

    /// Unwraps the reply; none if it is the reply to another request.
    fn reply(message: ReplyMessage<Self::Contract>) -> Option<Self::Reply>;
}

/// A request as it is sent.
#[derive(Debug, Clone)]
pub enum RequestMessage<C: Contract> {
    /// Replicated and applied.
    Command(C::Command),
    /// Answered from the state.
    Query(C::Query),
}

/// The reply to a [`RequestMessage`] that was not refused.
#[derive(Debug, Clone)]
pub enum ReplyMessage<C: Contract> {
    /// Of a command.
    Reply(C::Reply),
    /// Of a query.
    Answer(C::Answer),
}

/// A type that one variant of the enum `E` holds. Implemented by [`contract!`](crate::contract) for each reply.
pub trait VariantOf<E>: Sized {
    /// The value, if `message` is of this variant.
    fn from_message(message: E) -> Option<Self>;
}

/// Declares a contract: its marker type, and from lists of message structs the enums that are logged, stored and sent.
///
/// Commands and queries are lists of types that implement [`Request`], each its own variant. Replies and answers are lists
/// of `Variant(Type)`; no type occurs twice in one enum. All four lists only grow at their ends: bincode stores a variant's
/// position.
///
/// The tests of this module declare a small contract; `actors/shared/contracts/src/pdf.rs` is a complete one.
#[macro_export]
macro_rules! contract {
    (
        $(#[$contract_meta:meta])*
        $vis:vis struct $Contract:ident = $service:literal;
        refusal $Refusal:ty;
        $(#[$command_meta:meta])*
        $command_vis:vis enum $Command:ident { $($CommandName:ident),* $(,)? }
        $(#[$reply_meta:meta])*
        $reply_vis:vis enum $Reply:ident { $($(#[$r_meta:meta])* $ReplyName:ident($ReplyType:ty)),* $(,)? }
        $(#[$query_meta:meta])*
        $query_vis:vis enum $Query:ident { $($QueryName:ident $(($Removed:ty))?),* $(,)? }
        $(#[$answer_meta:meta])*
        $answer_vis:vis enum $Answer:ident { $($(#[$a_meta:meta])* $AnswerName:ident($AnswerType:ty)),* $(,)? }
    ) => {
        $(#[$contract_meta])*
        #[derive(Debug, Clone, Copy)]
        $vis struct $Contract;

        $(#[$command_meta])*
        #[allow(missing_docs)]
        $command_vis enum $Command { $($CommandName($CommandName)),* }

        $(#[$reply_meta])*
        #[allow(missing_docs)]
        $reply_vis enum $Reply { $($(#[$r_meta])* $ReplyName($ReplyType)),* }

        $(#[$query_meta])*
        #[allow(missing_docs)]
        $query_vis enum $Query { $($QueryName($crate::__content!($QueryName $($Removed)?))),* }

        $(#[$answer_meta])*
        #[allow(missing_docs)]
        $answer_vis enum $Answer { $($(#[$a_meta])* $AnswerName($AnswerType)),* }

        impl $crate::Contract for $Contract {
            const SERVICE: &'static str = $service;
            type Command = $Command;
            type Reply = $Reply;
            type Refusal = $Refusal;
            type Query = $Query;
            type Answer = $Answer;

            fn codecs() -> &'static $crate::codec::Codecs<Self> {
                static CODECS: $crate::codec::Codecs<$Contract> = $crate::codec::Codecs::NEW;
                &CODECS
            }
            fn route_command(command: &$Command) -> $crate::Route {
                match *command { $($Command::$CommandName(ref request) => $crate::Request::route(request),)* }
            }
            fn route_query(query: &$Query) -> $crate::Route {
                match *query { $($Query::$QueryName(ref request) => $crate::Request::route(request),)* }
            }
            fn query_consistency(query: &$Query) -> $crate::ReadConsistency {
                match *query { $($Query::$QueryName(ref request) => $crate::Request::consistency(request),)* }
            }
            fn command_access(command: &$Command) -> $crate::Access {
                match *command { $($Command::$CommandName(ref request) => $crate::Request::access(request),)* }
            }
            fn query_access(query: &$Query) -> $crate::Access {
                match *query { $($Query::$QueryName(ref request) => $crate::Request::access(request),)* }
            }
            fn command_resource(command: &$Command) -> Option<u128> {
                match *command { $($Command::$CommandName(ref request) => $crate::Request::resource(request),)* }
            }

            fn query_resource(query: &$Query) -> Option<u128> {
                match *query { $($Query::$QueryName(ref request) => $crate::Request::resource(request),)* }
            }

            fn has_preview(command: &$Command) -> bool {
                match *command { $($Command::$CommandName(_) => <$CommandName as $crate::Request>::HAS_PREVIEW,)* }
            }

            fn is_heavy(query: &$Query) -> bool {
                match *query { $($Query::$QueryName(ref request) => $crate::Request::is_heavy(request),)* }
            }

            fn command_name(command: &$Command) -> &'static str {
                match *command { $($Command::$CommandName(_) => stringify!($CommandName),)* }
            }
            fn query_name(query: &$Query) -> &'static str {
                match *query { $($Query::$QueryName(_) => stringify!($QueryName),)* }
            }
        }

        $crate::__dispatch!($Command -> $Reply, $Refusal { $($CommandName($CommandName)),* });
        $crate::__dispatch!($Query -> $Answer, $Refusal { $($QueryName($crate::__content!($QueryName $($Removed)?))),* });
        $($crate::__request!($Contract, $Command as Command, Reply, $CommandName);)*
        $($crate::__request!($Contract, $Query as Query, Answer, $QueryName $($Removed)?);)*
        $crate::__variants!($Reply { $($ReplyName($ReplyType)),* });
        $crate::__variants!($Answer { $($AnswerName($AnswerType)),* });
    };
}

/// The type in a variant of [`contract!`](crate::contract).
#[doc(hidden)]
#[macro_export]
macro_rules! __content {
    ($Name:ident) => {
        $Name
    };
    ($Name:ident $Removed:ty) => {
        $Removed
    };
}

/// The dispatch of the commands or queries of [`contract!`](crate::contract).
#[doc(hidden)]
#[macro_export]
macro_rules! __dispatch {
    ($Enum:ident -> $Reply:ident, $Refusal:ty { $($Name:ident($Type:ty)),* }) => {
        impl $Enum {
            /// Passes the request to its handler in `service`.
            #[allow(dead_code, unreachable_code, unused_variables)]
            pub fn dispatch<S, C>(self, service: &S, context: C) -> Result<$Reply, $Refusal>
            where
                $($Type: $crate::Handle<S, C, $Refusal>,)*
            {
                match self { $(Self::$Name(request) => $crate::Handle::handle(request, service, context).map($Reply::from),)* }
            }
        }
    };
}

/// The conversions of one request of [`contract!`](crate::contract).
#[doc(hidden)]
#[macro_export]
macro_rules! __request {
    ($Contract:ident, $Enum:ident as $Sent:ident, $Returned:ident, $Name:ident $Removed:ty) => {};
    ($Contract:ident, $Enum:ident as $Sent:ident, $Returned:ident, $Name:ident) => {
        impl From<$Name> for $Enum {
            fn from(request: $Name) -> Self {
                Self::$Name(request)
            }
        }

        impl $crate::Variant for $Name {
            type Contract = $Contract;

            fn into_message(self) -> $crate::RequestMessage<$Contract> {
                $crate::RequestMessage::$Sent(self.into())
            }

            fn reply(message: $crate::ReplyMessage<$Contract>) -> Option<Self::Reply> {
                let $crate::ReplyMessage::$Returned(reply) = message else { return None };
                $crate::VariantOf::from_message(reply)
            }
        }
    };
}

/// The conversions of [`contract!`](crate::contract) between an enum and what its variants hold.
#[doc(hidden)]
#[macro_export]
macro_rules! __variants {
    ($Enum:ident { $($Name:ident($Type:ty)),* }) => {
        impl From<$crate::Removed> for $Enum {
            fn from(removed: $crate::Removed) -> Self {
                match removed {}
            }
        }

        $(
            impl From<$Type> for $Enum {
                fn from(value: $Type) -> Self {
                    Self::$Name(value)
                }
            }
            impl $crate::VariantOf<$Enum> for $Type {
                #[allow(unreachable_patterns)]
                fn from_message(message: $Enum) -> Option<Self> {
                    match message {
                        $Enum::$Name(value) => Some(value),
                        _ => None,
                    }
                }
            }
        )*
    };
}

#[cfg(test)]
mod tests {
    use serde::{Deserialize, Serialize};

    use super::*;
    use crate::{Request, codec};

    /// Adds to the total.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
    #[request(reply = Total, route = Route::SINGLE, access = Access::scopes(&["adder:write"]))]
    struct Add {
        amount: u64,
    }

    /// Reads the total.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
    #[request(
        reply = Total,
        route = Route::AllShards,
        access = Access::ANYONE,
        consistency = ReadConsistency::BoundedStaleness,
    )]
    struct GetTotal;

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    struct Total(u64);

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    struct Zero;

    impl std::fmt::Display for Zero {
        fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
            f.write_str("nothing to add")
        }
    }
    impl std::error::Error for Zero {}

    crate::contract! {
        struct Adder = "adder";
        refusal Zero;
        #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
        enum Command { Add }
        #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
        enum Reply { Done(()), Total(Total) }
        #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
        enum Query { GetTotal }
        #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
        enum Answer { Total(Total) }
    }

    #[test]
    fn route_access_consistency_and_version_are_those_of_the_request() {
        let add = Command::from(Add { amount: 7 });
        let get = Query::from(GetTotal);
        assert_eq!((Adder::SERVICE, Adder::route_command(&add)), ("adder", Route::SINGLE));
        assert_eq!(Adder::command_access(&add), Access::scopes(&["adder:write"]));
        assert_eq!((Adder::route_query(&get), Adder::query_access(&get)), (Route::AllShards, Access::ANYONE));
        assert_eq!(Adder::query_consistency(&get), ReadConsistency::BoundedStaleness);
    }

    #[test]
    fn a_reply_of_another_type_is_not_a_reply() {
        assert_eq!(Add::reply(ReplyMessage::Reply(Total(3).into())), Some(Total(3)));
        assert_eq!(Add::reply(ReplyMessage::Reply(Reply::Done(()))), None);
        assert_eq!(Add::reply(ReplyMessage::Answer(Answer::Total(Total(3)))), None);
        assert_eq!(GetTotal::reply(ReplyMessage::Answer(Total(3).into())), Some(Total(3)));
    }

    #[test]
    fn bytes_are_position_and_fields() {
        assert_eq!(codec::encode(&Command::from(Add { amount: 7 })), [1, 0, 1, 7]);
        assert_eq!(codec::encode(&Reply::from(Total(9))), [1, 1, 9]);
        assert_eq!(codec::encode(&Reply::Done(())), [1, 0]);
        assert_eq!(codec::encode(&Query::from(GetTotal)), [1, 0, 0]);
    }
}
