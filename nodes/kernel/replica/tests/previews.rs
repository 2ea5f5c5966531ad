//! Previews of commands, from the leader's node and from the others.

use group::{Call, Failure, Preview};
use protocol::{Access, ReplyMessage, Request, RequestMessage, Route, Variant};
use serde::{Deserialize, Serialize};

use crate::support::{LONG, Put, TallyContract, TestCluster, bootstrap_group};

/// Asks for the preview of any command: the group decides whether there is one.
#[derive(Debug, Clone, Serialize, Deserialize, Request)]
#[request(reply = u64, route = Route::SINGLE, access = Access::ANYONE, preview)]
struct Previewed(Put);

impl Variant for Previewed {
    type Contract = TallyContract;

    fn into_message(self) -> RequestMessage<TallyContract> {
        RequestMessage::Command(self.0)
    }

    fn reply(message: ReplyMessage<TallyContract>) -> Option<u64> {
        if let ReplyMessage::Reply(count) = message { Some(count) } else { None }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_preview_has_the_reply_and_the_rights_of_its_command_and_keeps_nothing() {
    let mut cluster = TestCluster::new();
    let members = cluster.three().await;
    bootstrap_group(&members).await;
    let keyed = cluster.call(LONG).with_key("put", "tally", "1");
    let stale = cluster.keys.sign_as("usr_1", "tally:write", |claims| claims.auth_time = Some(0));
    let stale = Call::bearer(stale, LONG);
    let reader = cluster.keys.call("usr_1", "tally:read", LONG);
    assert_eq!(members[0].put(&cluster.call(LONG), 7).await, Ok(1));

    for member in &members {
        let preview = async |call: &Call, put| member.client.preview(call, Previewed(put)).await;
        let second = |needs_sign_in| Ok(Preview { reply: 2, needs_sign_in });
        assert_eq!(preview(&keyed, Put::One(7)).await, second(false));
        assert_eq!(preview(&keyed, Put::Sensitive(7)).await, second(false));
        assert_eq!(preview(&stale, Put::One(7)).await, second(false));
        assert_eq!(preview(&stale, Put::Sensitive(7)).await, second(true));
        assert!(matches!(preview(&reader, Put::One(7)).await, Err(Failure::Forbidden(_))));
        assert!(matches!(preview(&keyed, Put::Ballast(1, 1)).await, Err(Failure::Forbidden(_))));
    }

    assert_eq!(members[0].all().await, [(7, 1)].into());
    // The key is still free for another command.
    assert_eq!(members[1].put(&keyed, 8).await, Ok(1));
    for member in members {
        member.stop().await;
    }
}
