//! Golden bytes of everything that is stored or sent. Nodes have such bytes on their disks, and nodes of other versions
//! send them: an entry below never changes. A new version adds entries.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::log::{AppliedMembership, Entry, Identity, LogId, Membership, Payload, Vote};
use super::message::{
    Append, Appended, Refused, Request, Response, SnapshotEnd, Transfer, Transferred, VoteRequest,
    VoteResponse,
};
use super::{Entries, decode, encode};
use crate::types::{self, Bytes, LogEntry, RaftNode};

#[track_caller]
fn check<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: &T, golden: &[u8]) {
    assert_eq!(encode(value), golden, "{value:?}");
    assert_eq!(&decode::<T>("a golden value", golden).unwrap(), value);
}

const ID: LogId = LogId { term: 7, index: 70_000 };
const VOTE: Vote = Vote { term: 7, voted_for: Some(300), committed: true };

fn membership() -> Membership {
    let node = |name: &str| RaftNode { node: name.to_owned() };
    Membership {
        voters: vec![BTreeSet::from([1]), BTreeSet::from([1, 300])],
        nodes: BTreeMap::from([(1, node("n1")), (300, node("n2"))]),
    }
}

fn entries() -> Vec<Entry> {
    let entry = |index, payload| Entry { id: LogId { term: 7, index }, payload };
    vec![
        entry(1, Payload::Blank),
        entry(2, Payload::Normal(types::Payloads([Bytes(b"pay".as_slice().into())].into()))),
        entry(3, Payload::Membership(membership())),
    ]
}

#[test]
fn stored_values_keep_their_bytes() {
    check(&ID, &[1, 7, 252, 112, 17, 1, 0]);
    check(&VOTE, &[1, 7, 1, 251, 44, 1, 1]);
    check(&Identity { group: "till/0".to_owned(), replica: 300 }, b"\x01\x06till/0\xfb\x2c\x01");
    let applied = AppliedMembership { id: Some(ID), membership: membership() };
    check(
        &applied,
        b"\x01\x01\x07\xfc\x70\x11\x01\0\x02\x01\x01\x02\x01\xfb\x2c\x01\x02\x01\x02n1\xfb\x2c\x01\x02n2",
    );
    let none = AppliedMembership::from(types::Membership::default());
    check(&none, &[1, 0, 0, 0]);
    let log = b"\x01\x03\x07\x01\0\x07\x02\x01\x01\x03pay\x07\x03\x02\x02\x01\x01\x02\x01\xfb\x2c\x01\x02\x01\x02n1\xfb\x2c\x01\x02n2";
    check(&entries(), log);
    // The log writes them from openraft's entries.
    let used: Vec<LogEntry> = entries().into_iter().map(|entry| entry.into_log_entry().unwrap()).collect();
    assert_eq!(encode(&Entries(&used)), log);
}

#[test]
fn messages_keep_their_bytes() {
    let append = Append { vote: VOTE, previous: Some(ID), entries: entries(), committed: None };
    let candidate = VoteRequest { vote: VOTE, last: Some(ID), transfer_from: Some(VOTE) };
    let end = SnapshotEnd {
        vote: VOTE,
        last: Some(ID),
        membership: AppliedMembership { id: Some(ID), membership: membership() },
    };
    let part =
        |last| Request::Snapshot { transfer: 5, number: 2, bytes: Bytes(b"rows".as_slice().into()), last };
    let requests: [(Request, &[u8]); 6] = [
        (
            Request::Append(append),
            b"\x01\0\x07\x01\xfb\x2c\x01\x01\x01\x07\xfc\x70\x11\x01\0\x03\x07\x01\0\x07\x02\x01\x01\x03pay\x07\x03\x02\x02\x01\x01\x02\x01\xfb\x2c\x01\x02\x01\x02n1\xfb\x2c\x01\x02n2\0",
        ),
        (Request::Vote(candidate.clone()), b"\x01\x01\x07\x01\xfb\x2c\x01\x01\x01\x07\xfc\x70\x11\x01\0\x01\x07\x01\xfb\x2c\x01\x01"),
        (
            Request::PreVote(VoteRequest { last: None, transfer_from: None, ..candidate }),
            b"\x01\x02\x07\x01\xfb\x2c\x01\x01\0\0",
        ),
        (
            Request::Transfer(Transfer { from: VOTE, to: 300, last: Some(ID) }),
            b"\x01\x03\x07\x01\xfb\x2c\x01\x01\xfb\x2c\x01\x01\x07\xfc\x70\x11\x01\0",
        ),
        (part(None), b"\x01\x04\x05\x02\x04rows\0"),
        (
            part(Some(Box::new(end))),
            b"\x01\x04\x05\x02\x04rows\x01\x07\x01\xfb\x2c\x01\x01\x01\x07\xfc\x70\x11\x01\0\x01\x07\xfc\x70\x11\x01\0\x02\x01\x01\x02\x01\xfb\x2c\x01\x02\x01\x02n1\xfb\x2c\x01\x02n2",
        ),
    ];
    for (request, golden) in &requests {
        check(request, golden);
    }
    let missing = Transferred::EntriesMissing { expected: Some(ID), actual: None };
    let responses: [(Result<Response, Refused>, &[u8]); 13] = [
        (Ok(Response::Append(Appended::Upto(Some(ID)))), b"\x01\0\0\0\x01\x07\xfc\x70\x11\x01\0"),
        (Ok(Response::Append(Appended::Conflict(ID))), b"\x01\0\0\x01\x07\xfc\x70\x11\x01\0"),
        (Ok(Response::Append(Appended::HigherVote(VOTE))), b"\x01\0\0\x02\x07\x01\xfb\x2c\x01\x01"),
        (
            Ok(Response::Vote(VoteResponse { vote: VOTE, granted: true, last: Some(ID) })),
            b"\x01\0\x01\x07\x01\xfb\x2c\x01\x01\x01\x01\x07\xfc\x70\x11\x01\0",
        ),
        (Ok(Response::Transfer(Transferred::Accepted)), b"\x01\0\x02\0"),
        (
            Ok(Response::Transfer(Transferred::VoteChanged { expected: VOTE, actual: VOTE })),
            b"\x01\0\x02\x01\x07\x01\xfb\x2c\x01\x01\x07\x01\xfb\x2c\x01\x01",
        ),
        (Ok(Response::Transfer(missing)), b"\x01\0\x02\x02\x01\x07\xfc\x70\x11\x01\0\0"),
        (Ok(Response::Part), b"\x01\0\x03"),
        (Ok(Response::Snapshot(VOTE)), b"\x01\0\x04\x07\x01\xfb\x2c\x01\x01"),
        (Err(Refused::Malformed("a".to_owned())), b"\x01\x01\0\x01a"),
        (Err(Refused::Unsupported("b".to_owned())), b"\x01\x01\x01\x01b"),
        (Err(Refused::Stopped("c".to_owned())), b"\x01\x01\x02\x01c"),
        (Err(Refused::Snapshot("d".to_owned())), b"\x01\x01\x03\x01d"),
    ];
    for (response, golden) in &responses {
        check(response, golden);
    }
}
