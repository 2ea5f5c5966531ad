//! Every page and operation reads as many rows in a hotel with ten years of past as in a new one, except exports. So do
//! timers. More rooms with guests in them add no rows either, except where the whole house is the subject.
//!
//! The first two hotels get the same recent weeks, which fill the first page of each list. The third is the new one with more
//! rooms. Each case starts from that state and is then rolled back. The cases come from the OpenAPI document and from the routes of
//! the pages, so a new one is included by itself.
//! `CASES="checkIn,GET /desk"` runs only those whose names begin like that.
//!
//! Deliberately absent: `/v1/cluster`, which reads the rows of hotels only to check or copy all of them.

mod counter;
pub(super) mod pages;
mod posted_twice;
mod script;
mod server;

use std::collections::{BTreeMap, BTreeSet};

use gallery::Savepoint;
use jiff::civil::Date;
use protocol::clock::ProcessClock;

use self::counter::{RowCounter, Rows};
use self::script::Script;
use self::server::Server;
use crate::conformance::operations::{Operation, operations};
use crate::conformance::scene::Scene;
use crate::conformance::stage::Stage;

/// The timer case without steps before it.
const IDLE_DAY: &str = "an idle day";
/// The case in which the retention periods are applied.
const RETENTION: &str = "retention";
/// A case that shows that the third hotel has its rooms, and that their rows are counted.
const ALL_ROOMS: &str = "listRooms";
/// The growth in one tree from which a case counts as reading other rooms or stays, of which there are 24 or more. The counts need not
/// be equal: with a choice of rooms, a stay takes a few other rows.
const GROWTH_ROWS: i64 = 20;

#[test]
fn ten_years_of_past_add_no_rows_to_a_page_operation_or_timer() {
    check(compare_ages);
}

mod long {
    use super::*;

    #[test]
    fn more_rooms_add_no_rows_to_a_page_operation_or_timer() {
        check(async |run, cases| {
            let small = run.measure_new_hotel(cases).await;
            run.compare_rooms(&run.script.expanded(&["crowd".to_owned()]), cases, &small).await
        });
    }
}

/// Runs a comparison on an empty server, and expects no findings.
fn check(compare: impl AsyncFnOnce(&mut Run<'_>, &BTreeSet<Case>) -> Vec<String>) {
    let counter = RowCounter::default();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let compared = Box::pin(async {
        let (script, mut scene) = (Script::read(), Scene::start(Server::start).await);
        scene.steps.extend(script.steps.clone());
        let mut run = Run { script, scene, counter: &counter };
        let cases = run.cases();
        let wrong = compare(&mut run, &cases).await;
        assert!(wrong.is_empty(), "{} findings in {} cases:\n{}", wrong.len(), cases.len(), wrong.join("\n"));
    });
    // The clock and the counter belong to this thread, so that other tests of the process are not affected.
    ProcessClock::simulated(0)
        .enter(|| metrics::with_local_recorder(&counter, || runtime.block_on(compared)));
}

async fn compare_ages(run: &mut Run<'_>, cases: &BTreeSet<Case>) -> Vec<String> {
    let empty = run.save();
    let old = run
        .measure_hotel(&run.script.expanded(&["opening", "past", "recent"].map(str::to_owned)), cases)
        .await;
    run.restore(&empty).await;
    let new = run.measure_new_hotel(cases).await;

    let mut wrong = Vec::new();
    for ((_, name), results) in cases.iter().zip(new.into_iter().zip(old)) {
        match results {
            (Err(why), _) | (_, Err(why)) => wrong.push(format!("{name} fails: {why}")),
            // This also shows that the past exists, and that its rows are counted.
            (Ok(new), Ok(old)) if run.script.exports.contains_key(name) => {
                wrong.extend((new == old).then(|| format!("{name} reads no past, and needs no exception")));
            }
            (Ok(new), Ok(old)) => {
                for tree in new.keys().chain(old.keys()).collect::<BTreeSet<_>>() {
                    let [new, old] = [&new, &old].map(|rows| rows.get(tree).copied().unwrap_or(0));
                    wrong.extend(
                        (new != old).then(|| format!("{name} reads {old} rows of {tree} instead of {new}")),
                    );
                }
            }
        }
    }
    wrong
}

/// The steps before a request, and its name.
type Case = (Vec<String>, String);

struct Run<'a> {
    script: Script,
    scene: Scene<Server>,
    counter: &'a RowCounter,
}

struct Saved {
    state: Savepoint,
    values: BTreeMap<String, String>,
    check_in: Option<Date>,
}

impl Run<'_> {
    /// In an order in which those with the same first steps follow each other.
    fn cases(&self) -> BTreeSet<Case> {
        let mut names = pages::routes();
        let of_services = operations().into_iter().filter(|one| !one.path.starts_with("/v1/cluster"));
        names.extend(of_services.map(|one| one.name.to_owned()));
        names.extend(self.script.timers.iter().cloned().chain([RETENTION.to_owned()]));
        let variants = self.script.steps.keys().filter(|name| name.contains(" ("));
        let exceptions = self.script.exports.keys().chain(self.script.whole_house.keys());
        for name in variants.chain(self.script.pages.keys()).chain(exceptions) {
            assert!(names.contains(without_variant(name)), "{name} does not exist");
            names.insert(name.clone());
        }
        if let Ok(wanted) = std::env::var("CASES") {
            names.retain(|name| name == IDLE_DAY || wanted.split(',').any(|start| name.starts_with(start)));
        }
        let before = |name: &str| match self.script.page(name) {
            Some((page, _)) => page.after.unwrap_or_default(),
            None => self.scene.step(name).after,
        };
        names.into_iter().map(|name| (self.script.expanded(&before(&name)), name)).collect()
    }

    async fn measure_hotel(
        &mut self,
        history: &[String],
        cases: &BTreeSet<Case>,
    ) -> Vec<Result<Rows, String>> {
        self.live(history).await;
        self.scene.server.served.add_id_token_key().await;
        self.measure_all(cases).await
    }

    /// The server is as old as that of the hotel with a past, so that its keys rotate on the same days.
    async fn measure_new_hotel(&mut self, cases: &BTreeSet<Case>) -> Vec<Result<Rows, String>> {
        let [opening, mut idle, recent] =
            ["opening", "past", "recent"].map(|name| self.script.expanded(&[name.to_owned()]));
        idle.retain(|step| step.starts_with("days "));
        self.measure_hotel(&[idle, opening, recent].concat(), cases).await
    }

    /// Adds the `crowd` to the hotel in which the cases have read `small`, and returns the findings.
    async fn compare_rooms(
        &mut self,
        crowd: &[String],
        cases: &BTreeSet<Case>,
        small: &[Result<Rows, String>],
    ) -> Vec<String> {
        // To save time, only the cases that reach the service with the rooms run again.
        let is_compared = |((_, name), rows): &(&Case, &Rows)| {
            let is_exception = [name.as_str(), without_variant(name)]
                .iter()
                .any(|name| self.script.whole_house.contains_key(*name));
            [IDLE_DAY, ALL_ROOMS].contains(&name.as_str())
                || (!is_exception && rows.keys().any(|tree| tree.starts_with("reservations/")))
        };
        let succeeded = cases.iter().zip(small).filter_map(|(case, rows)| Some((case, rows.as_ref().ok()?)));
        let small: BTreeMap<&Case, &Rows> = succeeded.filter(is_compared).collect();
        let cases: BTreeSet<Case> = small.keys().map(|case| (*case).clone()).collect();
        self.live(crowd).await;
        let large = self.measure_all(&cases).await;

        let mut wrong = Vec::new();
        let mut measured = BTreeMap::new();
        for (((_, name), small), large) in small.into_iter().zip(large) {
            match large {
                Ok(large) => drop(measured.insert(name.as_str(), (small, large))),
                Err(why) => wrong.push(format!("{name} fails with more rooms: {why}")),
            }
        }
        let count = |rows: &Rows, tree: &str| rows.get(tree).map_or(0, |count| *count as i64);
        let growth = |name: &str, tree: &str| {
            measured.get(name).map_or(0, |(small, large)| count(large, tree) - count(small, tree))
        };
        for (&name, (small, large)) in &measured {
            // The night audit passes with every other timer.
            let is_timer = self.script.timers.contains(name);
            let allowed = |tree: &str| if is_timer { growth(IDLE_DAY, tree) } else { 0 };
            let grown: Vec<_> = large
                .iter()
                .filter(|(tree, _)| growth(name, tree) - allowed(tree) >= GROWTH_ROWS)
                .map(|(tree, rows)| format!("{rows} rows of {tree} instead of {}", count(small, tree)))
                .collect();
            if name == ALL_ROOMS {
                wrong.extend(grown.is_empty().then(|| format!("{name} reads no more with more rooms")));
            } else if !grown.is_empty() {
                wrong.push(format!("{name} reads, with more rooms, {}", grown.join(", ")));
            }
        }
        wrong
    }

    async fn live(&mut self, history: &[String]) {
        let mut failures = Vec::new();
        for step in history {
            failures.extend(self.script.run(&mut self.scene, step).await.err());
        }
        failures.extend(self.scene.server.served.violations());
        assert!(failures.is_empty(), "the history is wrong:\n{}", failures.join("\n"));
    }

    async fn measure_all(&mut self, cases: &BTreeSet<Case>) -> Vec<Result<Rows, String>> {
        self.each_case(cases, Self::measure).await
    }

    /// Runs `case` with each name, after the steps before it. Leaves the state as it was.
    async fn each_case<T: std::fmt::Debug>(
        &mut self,
        cases: &BTreeSet<Case>,
        case: impl AsyncFn(&mut Self, &str) -> Result<T, String>,
    ) -> Vec<Result<T, String>> {
        // The state after each step of the previous case.
        let (present, mut done) = (self.save(), Vec::<(&String, Saved)>::new());
        let mut results = Vec::new();
        for (steps, name) in cases {
            let common = done.iter().zip(steps).take_while(|((done, _), step)| done == step).count();
            done.truncate(common);
            self.restore(done.last().map_or(&present, |(_, saved)| saved)).await;
            let result = async {
                for step in &steps[common..] {
                    self.script.run(&mut self.scene, step).await?;
                    done.push((step, self.save()));
                }
                Box::pin(case(self, name)).await
            }
            .await;
            println!("{name}: {result:?}");
            results.push(result);
        }
        self.restore(&present).await;
        results
    }

    /// The rows that a request reads, with the events and timers that follow from it at once.
    async fn measure(&mut self, name: &str) -> Result<Rows, String> {
        if self.script.timers.contains(name) {
            self.counter.take();
            self.scene.server.pass_days(1).await;
            return Ok(self.counter.take());
        }
        if name == RETENTION {
            self.counter.take();
            self.scene.server.served.apply_retention().await;
            self.scene.server.settle().await;
            return Ok(self.counter.take());
        }
        if let Some((page, is_post)) = self.script.page(name) {
            let request = page.request(&mut self.scene, is_post).await?;
            self.scene.server.expire_brand().await;
            let (answer, rows) = self.count(request).await;
            return page.finish(&mut self.scene, is_post, answer).await.map(|()| rows);
        }
        let (operation, step) = (Operation::named(without_variant(name)), self.scene.step(name));
        let example = self.scene.filled(&operation, step).await?;
        let sender = self.scene.sender(&example.step).await;
        let is_list = operation.parameter("limit").is_some() && !example.path.contains("limit=");
        let (answer, rows) = self
            .count(if is_list { example.head(&sender, "limit=2") } else { example.request(&sender) })
            .await;
        if (answer.status >= 400) != example.step.impossible.is_some() {
            return Err(format!("{} {:.400}", answer.status, answer.text()));
        }
        Ok(rows)
    }

    async fn count(&self, request: test_support::RequestBuilder) -> (test_support::Answer, Rows) {
        let server = &self.scene.server;
        server.served.take_outcomes().await;
        self.counter.take();
        let (before, answer) = (server.served.savepoint(), request.await);
        if server.served.savepoint() != before {
            server.settle().await;
        }
        (answer, self.counter.take())
    }

    fn save(&self) -> Saved {
        let Scene { server, values, check_in, .. } = &self.scene;
        Saved { state: server.served.savepoint(), values: values.clone(), check_in: *check_in }
    }

    async fn restore(&mut self, saved: &Saved) {
        self.scene.server.served.roll_back(saved.state).await;
        (self.scene.values, self.scene.check_in) = (saved.values.clone(), saved.check_in);
    }
}

/// `listInvoices` for `listInvoices (open)`.
fn without_variant(name: &str) -> &str {
    name.split_once(" (").map_or(name, |(name, _)| name)
}
