use std::sync::atomic::{AtomicBool, Ordering};

use futures::future::{BoxFuture, join_all};
use mesh::{Handler, Identity, PeerState, Seed};

use super::*;
use crate::cluster::transport::{HEARTBEATS, raft_target};

const LONG: Duration = Duration::from_secs(30);

/// A node that responds to the heartbeat for replica `id` with that id. It has no replica 3.
#[derive(Default)]
struct Receiver {
    topics: Mutex<Vec<String>>,
    /// It runs a program from before heartbeats were sent together.
    older: AtomicBool,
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
        let response = match raft_target(topic) {
            Some((_, id)) => Self::respond(id),
            None if self.older.load(Ordering::Relaxed) => Err("unknown topic".to_owned()),
            None => {
                assert_eq!(topic, HEARTBEATS);
                let all: Vec<Heartbeat> = codec::decode(&bytes).unwrap();
                let respond = |heartbeat: &Heartbeat| match Self::respond(heartbeat.id) {
                    Ok(bytes) => HeartbeatResponse::Handled(bytes),
                    Err(why) => HeartbeatResponse::Refused(why),
                };
                Ok(codec::encode(&all.iter().map(respond).collect::<Vec<_>>()))
            }
        };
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

async fn beat(heartbeats: &Heartbeats) -> Vec<Result<Vec<u8>, NetworkError>> {
    // On one thread, all are added before the first message is sent.
    join_all((1..=4).map(|id| {
        let heartbeat = Heartbeat { group: format!("till/{id}"), id, bytes: Vec::new() };
        heartbeats.send("receiver", heartbeat, LONG)
    }))
    .await
}

#[tokio::test]
async fn heartbeats_of_all_groups_are_one_message_unless_the_program_of_the_receiver_is_older() {
    let receiver = Arc::new(Receiver::default());
    let there = start("receiver", Vec::new(), Arc::<Receiver>::clone(&receiver)).await;
    let here = start("n1", vec![Seed::from(("receiver", there.address()))], Arc::<Receiver>::default()).await;
    here.peers()
        .wait_for(|peers| peers.iter().any(|peer| peer.state == PeerState::Up))
        .await
        .expect("the mesh runs");
    let heartbeats = Heartbeats::new(here.clone());

    let expect_responses = |responses: &[Result<Vec<u8>, NetworkError>]| {
        assert_eq!([&responses[0], &responses[1], &responses[3]], [&Ok(vec![1]), &Ok(vec![2]), &Ok(vec![4])]);
        assert!(matches!(&responses[2], Err(NetworkError::Unreachable(_))), "{responses:?}");
    };
    expect_responses(&beat(&heartbeats).await);
    assert_eq!(receiver.take_topics(), [HEARTBEATS]);

    receiver.older.store(true, Ordering::Relaxed);
    expect_responses(&beat(&heartbeats).await);
    assert_eq!(receiver.take_topics().len(), 1 + 4, "refused, and then sent one by one");
    expect_responses(&beat(&heartbeats).await);
    let topics = receiver.take_topics();
    assert_eq!(topics.len(), 4);
    assert!(!topics.iter().any(|topic| topic == HEARTBEATS), "{topics:?}");

    here.shutdown().await;
    there.shutdown().await;
    // Heartbeats fail without a session.
    assert!(beat(&heartbeats).await.iter().all(Result::is_err));
}
