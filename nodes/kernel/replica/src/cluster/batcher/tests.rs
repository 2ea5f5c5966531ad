use std::time::Instant;

use futures::future::{BoxFuture, join_all};
use mesh::{Handler, Identity, Mesh, PeerState, Seed};

use super::*;

const LONG: Duration = Duration::from_secs(30);

/// A node that responds to the message for replica `id` with that id. It has no replica 3.
#[derive(Default)]
struct Receiver {
    topics: Mutex<Vec<String>>,
}

impl Receiver {
    fn respond(id: u64) -> Result<Vec<u8>, String> {
        if id == 3 { Err("no such replica".to_owned()) } else { Ok(vec![id as u8]) }
    }

    fn take_topics(&self) -> Vec<String> {
        std::mem::take(&mut self.topics.lock().unwrap())
    }
}

impl Handler for Receiver {
    fn handle<'a>(
        &'a self,
        _: &'a Identity,
        topic: &'a str,
        bytes: Vec<u8>,
        _: Instant,
    ) -> BoxFuture<'a, Result<Vec<u8>, String>> {
        self.topics.lock().unwrap().push(topic.to_owned());
        let all: Vec<Message> = codec::decode(&bytes).unwrap();
        let respond = |message: &Message| match Self::respond(message.id) {
            Ok(bytes) => Response::Handled(bytes.into()),
            Err(why) => Response::Refused(why),
        };
        let response = Ok(codec::encode(&all.iter().map(respond).collect::<Vec<_>>()));
        Box::pin(std::future::ready(response))
    }
}

async fn start(node: &str, seeds: Vec<Seed>, handler: Arc<dyn Handler>) -> Mesh {
    let options = mesh::Options {
        cluster: "cluster".to_owned(),
        node: node.to_owned(),
        node_id: node.len() as u64,
        listen: ([127, 0, 0, 1], 0).into(),
        advertise: None,
        seeds,
        tls: None,
        insecure: true,
        denied: Vec::new(),
        limits: mesh::Limits::default(),
    };
    Mesh::start(options, handler).await.unwrap()
}

async fn send_all(batcher: &Batcher, lane: Lane) -> Vec<Result<Vec<u8>, NetworkError>> {
    // On one thread, all are added before the first message is sent.
    join_all((1..=4).map(|id| {
        let message = Message { group: format!("till/{id}"), id, bytes: ByteBuf::new() };
        batcher.send(lane, "receiver", message, LONG)
    }))
    .await
}

#[tokio::test]
async fn messages_of_all_groups_are_sent_as_one() {
    let receiver = Arc::new(Receiver::default());
    let there = start("receiver", Vec::new(), Arc::<Receiver>::clone(&receiver)).await;
    let here = start("n1", vec![Seed::from(("receiver", there.address()))], Arc::<Receiver>::default()).await;
    here.peers()
        .wait_for(|peers| peers.iter().any(|peer| peer.state == PeerState::Up))
        .await
        .expect("the mesh runs");
    let batcher = Batcher::new(Arc::new(here.clone()));

    let expect_responses = |responses: &[Result<Vec<u8>, NetworkError>]| {
        assert_eq!([&responses[0], &responses[1], &responses[3]], [&Ok(vec![1]), &Ok(vec![2]), &Ok(vec![4])]);
        assert!(matches!(&responses[2], Err(NetworkError::Unreachable(_))), "{responses:?}");
    };
    for lane in [Lane::Heartbeats, Lane::Appends] {
        expect_responses(&send_all(&batcher, lane).await);
        assert_eq!(receiver.take_topics(), [RAFT_BATCH]);
    }

    here.shutdown().await;
    there.shutdown().await;
    // They fail without a session.
    assert!(send_all(&batcher, Lane::Appends).await.iter().all(Result::is_err));
}
