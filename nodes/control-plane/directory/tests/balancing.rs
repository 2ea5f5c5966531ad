//! Automatic balancing over simulated nodes, with the default window on a paused clock.

use std::collections::BTreeSet;
use std::time::Duration;

use directory::{
    Balance, CancelMove, DrainNode, Imbalance, MoveCause, MovePhase, MoveRecord, NodeClient, Pause,
    RebalanceCluster, ReconcilerOptions, SetBalancing, UncordonNode, UnpinGroup, plan,
};

use crate::bench::name;
use crate::world::{ActionLimit, Cluster, service};

async fn cluster(nodes: usize, shards: u16) -> Cluster {
    let mut cluster = Cluster::new(nodes, &[("s", service(shards, 3))]).await;
    cluster.options =
        ReconcilerOptions { min_interval: Duration::from_secs(1), ..ReconcilerOptions::default() };
    cluster
}

/// Runs a new reconciler, as a new leader of the directory does. `each_second` gets the seconds so far.
async fn run_with(cluster: &Cluster, secs: u32, mut each_second: impl FnMut(u32)) {
    let reconciler = cluster.reconciler(&ActionLimit::never());
    let clock = async {
        for second in 0..secs {
            each_second(second);
            cluster.bench.advance_secs(1);
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
    };
    tokio::select! {
        biased;
        () = clock => cluster.check(),
        () = reconciler.run_term() => unreachable!("it runs forever"),
    }
}

async fn run(cluster: &Cluster, secs: u32) {
    run_with(cluster, secs, |_| {}).await;
}

/// The automatic moves, oldest first. Checks that they did not overlap.
fn automatic(cluster: &Cluster) -> Vec<MoveRecord> {
    let moves = cluster.moves().into_iter().rev();
    let moves: Vec<_> = moves.filter(|record| matches!(record.cause, MoveCause::Balancing(_))).collect();
    assert!(moves.windows(2).all(|two| two[0].ended_at.is_some_and(|end| end < two[1].created_at)));
    moves
}

fn millicores(cluster: &Cluster) -> Vec<i64> {
    cluster.world.observed().nodes.values().map(|node| i64::from(node.cpu_micros / 1000)).collect()
}

fn busiest_to_mean(cluster: &Cluster) -> f64 {
    let loads = millicores(cluster);
    *loads.iter().max().unwrap() as f64 * loads.len() as f64 / loads.iter().sum::<i64>() as f64
}

fn led_by(cluster: &Cluster, node: &str) -> Vec<String> {
    let observed = cluster.world.observed();
    let led = observed.nodes[node].replicas.iter().filter(|replica| replica.leader);
    led.map(|replica| replica.group.clone()).filter(|group| group.starts_with("s/")).collect()
}

/// Six shards that `n2` and `n3` lead become busy.
fn load_six_shards(cluster: &Cluster, leader: u32, follower: u32) {
    for node in ["n2", "n3"] {
        led_by(cluster, node)[..3].iter().for_each(|group| cluster.world.set_cost(group, leader, follower));
    }
}

#[tokio::test(start_paused = true)]
async fn load_on_two_of_five_nodes_is_even_after_five_minutes() {
    for follower in [25, 60] {
        let cluster = cluster(5, 14).await;
        run_with(&cluster, 70 + 300, |second| {
            if second == 70 {
                load_six_shards(&cluster, 100, follower);
                assert!(busiest_to_mean(&cluster) > 1.3, "{:?}", millicores(&cluster));
            }
        })
        .await;
        assert!(busiest_to_mean(&cluster) <= 1.3, "{:?}", millicores(&cluster));
        let moves = automatic(&cluster);
        assert!(matches!(moves[0].cause, MoveCause::Balancing(Imbalance::Cpu { from, to }) if from > to));
        run(&cluster, 80).await;
        assert_eq!(automatic(&cluster), moves, "it has come to rest");
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_that_joins_a_busy_cluster_takes_its_share_across_a_change_of_the_directorys_leader() {
    let cluster = cluster(4, 11).await;
    load_six_shards(&cluster, 100, 40);
    run(&cluster, 150).await;
    cluster.world.add_node("n5");
    run(&cluster, 65).await;
    run(&cluster, 235).await;
    assert!(busiest_to_mean(&cluster) <= 1.3 && millicores(&cluster)[4] >= 170, "{:?}", millicores(&cluster));
}

#[tokio::test(start_paused = true)]
async fn a_node_that_joins_an_idle_cluster_is_filled_with_the_fewest_moves() {
    let cluster = cluster(3, 7).await;
    cluster.world.add_node("n4");
    run(&cluster, 150).await;
    assert!(cluster.world.observed().nodes.values().all(|node| node.replicas.len() == 6));
    assert_eq!(cluster.leaders().into_values().collect::<Vec<_>>(), [2; 4]);
    let moves = automatic(&cluster);
    assert_eq!(moves.len(), 6, "{moves:#?}");
    assert_eq!(moves[0].cause.to_string(), "automatic balancing: 8 replicas against 0");
    let revision = cluster.state().revision;
    run(&cluster, 80).await;
    assert_eq!(cluster.state().revision, revision, "an idle cluster writes nothing");
}

#[tokio::test(start_paused = true)]
async fn the_preview_has_the_measured_load_and_predicts_the_result() {
    let cluster = cluster(3, 8).await;
    led_by(&cluster, "n2").iter().for_each(|group| cluster.world.set_cost(group, 200, 50));
    run(&cluster, 15).await;
    let loads = plan::rebalance(&cluster.state()).loads;
    assert_eq!(loads.iter().map(|node| node.before.millicores).collect::<Vec<_>>(), [160, 610, 160]);
    assert_eq!(loads.iter().map(|node| node.after.millicores).collect::<Vec<_>>(), [310; 3]);
    cluster.act(RebalanceCluster).unwrap();
    run(&cluster, 5).await;
    assert_eq!(millicores(&cluster), [310; 3]);
}

#[tokio::test(start_paused = true)]
async fn noise_bursts_swings_and_one_dominant_group_move_nothing() {
    /// The cost of a leader, by the second, the number of its node, and its number on that node.
    type Cost = fn(u32, u32, u32) -> u32;
    let cases: [(&str, Cost); 5] = [
        ("background work", |_, node, _| if node == 2 { 30 } else { 0 }),
        ("noise", |second, node, nth| 20 + (second * 31 + node * 17 + nth * 7).pow(2) % 163),
        ("bursts", |second, node, _| if node == 2 && second % 100 < 30 { 900 } else { 50 }),
        ("swings", |second, node, _| if second / 30 % 2 + 2 == node { 400 } else { 0 }),
        ("one dominant group", |second, node, nth| if (node, nth) == (2, 0) { 800 + second } else { 1 }),
    ];
    for (case, cost) in cases {
        let cluster = cluster(3, 6).await;
        let groups = ["n1", "n2", "n3"].map(|node| led_by(&cluster, node));
        run_with(&cluster, 240, |second| {
            for (node, led) in (1..).zip(&groups) {
                (0..)
                    .zip(led)
                    .for_each(|(nth, group)| cluster.world.set_cost(group, cost(second, node, nth), 0));
            }
        })
        .await;
        assert_eq!(automatic(&cluster), [], "{case}");
    }
}

#[tokio::test(start_paused = true)]
async fn no_group_returns_to_a_node_even_if_the_load_follows_the_moves() {
    let cluster = cluster(3, 6).await;
    for node in ["n1", "n2", "n3"].repeat(2) {
        (0..6).for_each(|shard| cluster.world.set_cost(&format!("s/{shard}"), 0, 0));
        led_by(&cluster, node).iter().for_each(|group| cluster.world.set_cost(group, 300, 0));
        run(&cluster, 90).await;
    }
    let (moves, mut left) = (automatic(&cluster), BTreeSet::new());
    assert!(moves.len() >= 3, "{moves:#?}");
    for record in &moves {
        assert!(!left.contains(&(&record.group, record.to())), "{moves:#?}");
        left.insert((&record.group, record.from()));
    }
}

#[tokio::test(start_paused = true)]
async fn it_waits_while_it_is_off_and_during_drains_outages_and_upgrades() {
    type Change = fn(&Cluster);
    let cases: [(Change, Option<Pause>, Change); 4] = [
        (
            |cluster| assert!(cluster.act(SetBalancing { enabled: false }).is_ok()),
            None,
            |cluster| assert!(cluster.act(SetBalancing { enabled: true }).is_ok()),
        ),
        (
            |cluster| assert!(cluster.act(DrainNode { node: name("n3"), force: false }).is_ok()),
            Some(Pause::Drain(name("n3"))),
            |cluster| assert!(cluster.act(UncordonNode { node: name("n3") }).is_ok()),
        ),
        (
            |cluster| cluster.world.stop("n3"),
            Some(Pause::Outage(name("n3"))),
            |cluster| cluster.world.start("n3"),
        ),
        (
            |cluster| cluster.world.set_version("n3", "0.2.0"),
            Some(Pause::Upgrade(name("n1"), name("n3"))),
            |cluster| ["n1", "n2"].iter().for_each(|node| cluster.world.set_version(node, "0.2.0")),
        ),
    ];
    for (begin, pause, end) in cases {
        let cluster = cluster(3, 5).await;
        led_by(&cluster, "n2").iter().for_each(|group| cluster.world.set_cost(group, 200, 50));
        begin(&cluster);
        run_with(&cluster, 170, |second| {
            if second == 90 {
                assert_eq!(plan::pause(&cluster.state()), pause);
                end(&cluster);
            }
            // The next node of a rolling restart may follow.
            if second == 90 || (second == 140 && pause.is_some()) {
                assert_eq!(automatic(&cluster), [], "{pause:?}");
            }
        })
        .await;
        assert_ne!(automatic(&cluster), [], "{pause:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn an_operators_moves_stay_until_their_groups_are_unpinned() {
    for leader_only in [true, false] {
        let cluster = cluster(if leader_only { 3 } else { 4 }, 7).await;
        // All leaders go to n2, or all replicas leave it.
        let groups: Vec<String> = cluster.state().groups.into_keys().collect();
        for group in &groups {
            if leader_only {
                cluster.start(group, None, "n2", true);
                continue;
            }
            if !cluster.group(group).is_on("n2") {
                cluster.start(group, None, "n2", false);
                run(&cluster, 5).await;
            }
            cluster.start(group, Some("n2"), &cluster.free_node(group), false);
        }
        run(&cluster, 5).await;
        let on_n2 = || (led_by(&cluster, "n2").len(), cluster.world.observed().nodes["n2"].replicas.len());
        let wanted = if leader_only { (7, 8) } else { (0, 0) };
        cluster.bench.advance_secs(30 * 86_400);
        run(&cluster, 90).await;
        assert_eq!(on_n2(), wanted);
        cluster.act(UnpinGroup { group: name("s/0") }).unwrap();
        run(&cluster, 90).await;
        assert_ne!(on_n2(), wanted);
    }
}

#[tokio::test(start_paused = true)]
async fn a_pinned_leader_returns_after_its_node_was_away() {
    let cluster = cluster(3, 7).await;
    (0..7).for_each(|shard| _ = cluster.start(&format!("s/{shard}"), None, "n2", true));
    run(&cluster, 5).await;
    cluster.act(DrainNode { node: name("n2"), force: false }).unwrap();
    run(&cluster, 20).await;
    assert_eq!(led_by(&cluster, "n2").len(), 0);
    cluster.act(UncordonNode { node: name("n2") }).unwrap();
    run(&cluster, 180).await;
    assert_eq!(led_by(&cluster, "n2").len(), 7);
}

#[tokio::test(start_paused = true)]
async fn an_operator_overrules_a_move_that_is_planned_or_has_started() {
    let cluster = cluster(3, 3).await;
    cluster.world.add_node("n4");
    run(&cluster, 5).await;
    let next = || {
        let state = cluster.state();
        Balance { revision: state.revision, planned: plan::next_automatic(&state, &[]).unwrap() }
    };
    let outdated = next();
    cluster.act(SetBalancing { enabled: false }).unwrap();
    cluster.tell(outdated).unwrap();
    assert_eq!(automatic(&cluster), []);

    cluster.act(SetBalancing { enabled: true }).unwrap();
    cluster.tell(next()).unwrap();
    let MoveRecord { id, group, .. } = automatic(&cluster).remove(0);
    cluster.act(CancelMove { id }).unwrap();
    run(&cluster, 120).await;
    assert_eq!(cluster.move_record(id).phase, MovePhase::Cancelled);
    assert!(automatic(&cluster).len() > 1 && !cluster.group(&group).is_on("n4"));
}
