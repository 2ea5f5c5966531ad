//! Sends every command of every contract with extreme values. No turn may panic.
//!
//! The log of an ordinary run is applied again, so that commands meet hotels, bookings and payments in every state. Some of its
//! commands get one extreme value ([`values`]). Between them come commands that are made from their types alone ([`generator`]),
//! which covers the commands that the simulation never sends.

mod generator;
mod values;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use directory::Directory;
use group::engine::{CommandHead, Engine, Entry, EntryResult, LogEntry, Stamp};
use group::{Command, Service};
use protocol::{Contract, Principal, Timestamp, codec};
use store::Memory;

use crate::cluster::SHARDS;
use crate::rng::Rng;
use crate::run::play;
use crate::world::World;
use crate::{Violation, machine, trace};
use generator::{KnownFields, generate, variants};

/// How often each command of a contract is generated in a run.
const ROUNDS: usize = 12;
/// The commands of the log that get an extreme value, in percent. With more, few later commands would be accepted.
const CHANGED_PERCENT: u64 = 25;
/// How far the clock advances at the end, so that timers fire, in days.
const LATER_DAYS: [i64; 3] = [1, 400, 4000];

/// The results of runs.
#[derive(Debug, Default, serde::Serialize, serde::Deserialize)]
pub struct Findings {
    /// `service::Command` → how often it was sent, and how often it was accepted.
    pub sent: BTreeMap<String, (u32, u32)>,
    /// Each failure, with the command that caused it first.
    pub failures: BTreeMap<String, String>,
}

/// Runs a seed for `steps` steps, and applies its logs again with extreme values.
///
/// # Errors
/// If the ordinary run fails.
pub fn run_with_extremes(seed: u64, steps: usize) -> Result<Findings, Violation> {
    machine::begin(seed);
    trace::begin(false);
    let world = Box::leak(Box::new(World::new(seed, None, std::time::Duration::from_hours(8760), None)?));
    // A replica that begins with a snapshot lacks the entries before it.
    world.is_calm = true;
    play(world, steps)?;
    let (key, groups) = (world.cluster.program.key.clone(), world.cluster.program.groups());
    let logs =
        world.cluster.run(0, 60_000, |node| read_logs(node, groups))?.ok_or("the logs are not read")??;
    let mut findings = Findings::default();
    let mut run = Run {
        rng: Rng::new(seed),
        known: KnownFields::new(),
        callers: Vec::new(),
        now: machine::now(),
        findings: &mut findings,
    };
    for shard in 0..SHARDS {
        run.replay(
            reservations::Reservations::new(key.mac("booking-link")),
            &logs[&format!("reservations/{shard}")],
        )?;
    }
    for shard in 0..SHARDS {
        run.replay(payments::Payments, &logs[&format!("payments/{shard}")])?;
    }
    run.replay(users::Users::new(key.mac("account-link")), &logs["users/0"])?;
    run.replay(auth::Auth::new(key, "https://auberge.example"), &logs["auth/0"])?;
    run.replay(search::Search::new(), &logs["search/0"])?;
    run.replay(events::Events, &logs["events/0"])?;
    run.replay(channels::Channels, &logs["channels/0"])?;
    run.replay(pdf::Pdf, &logs["pdf/0"])?;
    run.replay(ui::Ui, &logs["ui/0"])?;
    run.replay(Directory::new(directory::ChangeNotifier::default()), &logs[directory::GROUP])?;
    Ok(findings)
}

/// The entries of each group, read as a backup ships them.
async fn read_logs(
    node: Arc<replica::Node>,
    mut groups: Vec<String>,
) -> Result<BTreeMap<String, Vec<u8>>, Violation> {
    groups.push(directory::GROUP.to_owned());
    let cut = node.take_cut(groups).await.map_err(|error| error.to_string())?;
    let mut logs = BTreeMap::<_, Vec<u8>>::new();
    for (group, end) in cut.positions() {
        let mut after = replica::LogPosition { index: 0, term: 0 };
        while after != end {
            let part = cut.read(&group, after).await.map_err(|error| error.to_string())?;
            let part = part.ok_or_else(|| format!("the log of {group} is purged"))?;
            logs.entry(group.clone()).or_default().extend(part.frames);
            after = part.last;
        }
    }
    Ok(logs)
}

struct Run<'a> {
    rng: Rng,
    known: KnownFields,
    /// The callers in the logs so far.
    callers: Vec<Principal>,
    now: Timestamp,
    findings: &'a mut Findings,
}

impl Run<'_> {
    fn replay<S: Service>(&mut self, service: S, log: &[u8]) -> Result<(), Violation> {
        let engine = Engine::open(service, Arc::new(Memory::new()), Box::new(|_| {}));
        let engine = engine.map_err(|halt| halt.to_string())?;
        let entries = replica::LogPart::entries(log).ok_or("a damaged log")?.into_iter();
        let entries: Vec<Entry<Command<S>>> =
            entries.map(|(_, entry)| codec::decode(entry).expect("this program wrote it")).collect();
        let names = variants::<Command<S>>();
        let (mut generated, count) = (0, entries.len());
        let mut delivered = BTreeSet::new();
        for (done, entry) in (1..).zip(entries) {
            match entry {
                Entry::Command(head, command) => self.resend(&engine, head.caller, head.stamp, command),
                Entry::Report(head, command) => {
                    self.resend(&engine, Principal::service(S::Contract::SERVICE), head.stamp, command);
                }
                Entry::Deliver { source, rows, caller, stamp, .. } => {
                    for (row, command) in rows {
                        if delivered.insert((source.clone(), row)) {
                            let command = codec::decode(&command).map_err(|error| error.to_string())?;
                            self.resend(&engine, caller.clone(), stamp.nth(row), command);
                        }
                    }
                }
                other => drop(self.apply(&engine, &other, S::Contract::SERVICE)),
            }
            while generated < ROUNDS * names.len() * done / count {
                self.send_generated(&engine, names[generated % names.len()]);
                generated += 1;
            }
        }
        for days in LATER_DAYS {
            let stamp = Stamp { now: self.now.plus_secs(days * 86_400), entropy: self.rng.wide() };
            self.apply(&engine, &Entry::Fire { stamp }, S::Contract::SERVICE);
        }
        Ok(())
    }

    /// Sends a command of the log. Some get an extreme value; if that is refused, the command is sent as it was.
    fn resend<S: Service>(
        &mut self,
        engine: &Engine<S>,
        caller: Principal,
        stamp: Stamp,
        command: Command<S>,
    ) {
        self.now = stamp.now;
        self.known.add(&command);
        if !self.callers.contains(&caller) {
            self.callers.push(caller.clone());
        }
        let changed = self.rng.chance(CHANGED_PERCENT).then(|| values::change_one(&command, &mut self.rng));
        if !changed.flatten().is_some_and(|changed| self.send(engine, caller.clone(), stamp, changed)) {
            self.send(engine, caller, stamp, command);
        }
    }

    fn send_generated<S: Service>(&mut self, engine: &Engine<S>, name: &'static str) {
        self.findings.sent.entry(format!("{}::{name}", S::Contract::SERVICE)).or_default();
        let Some(command) = generate::<Command<S>>(name, &self.known, &mut self.rng) else { return };
        let access = S::Contract::command_access(&command);
        let administrator = Principal {
            subject: "admin".to_owned(),
            client_id: "admin".to_owned(),
            scopes: contracts::scope::ALL.map(str::to_owned).into(),
            ..Principal::default()
        };
        let known = self.rng.pick(&self.callers).cloned();
        let services = access.services.iter().map(|service| Principal::service(service));
        let mut callers = known.into_iter().chain([administrator]).chain(services);
        let Some(caller) = callers.find(|caller| access.allows(caller)) else { return };
        let stamp = Stamp { now: self.now, entropy: self.rng.wide() };
        self.send(engine, caller, stamp, command);
    }

    /// Returns whether the command was accepted.
    fn send<S: Service>(
        &mut self,
        engine: &Engine<S>,
        caller: Principal,
        stamp: Stamp,
        command: Command<S>,
    ) -> bool {
        let name = format!("{}::{}", S::Contract::SERVICE, S::Contract::command_name(&command));
        let entry = Entry::Command(CommandHead { id: self.rng.wide(), digest: 0, caller, stamp }, command);
        let reply = self.apply(engine, &entry, &name);
        let (sent, accepted) = self.findings.sent.entry(name).or_default();
        *sent += 1;
        *accepted += u32::from(reply.is_some());
        reply.inspect(|reply| self.known.add(reply)).is_some()
    }

    /// Applies an entry, and returns the reply if it has one.
    fn apply<S: Service>(
        &mut self,
        engine: &Engine<S>,
        entry: &Entry<Command<S>>,
        name: &str,
    ) -> Option<group::Reply<S>> {
        let logged = LogEntry { index: 0, payload: &codec::encode(entry), awaited: true };
        match engine.apply(&[logged], Vec::new()).map(|mut results| results.pop().flatten()) {
            Ok(Some(EntryResult::Reply(reply))) => Some(reply),
            Ok(_) => None,
            Err(halt) => {
                let shown = || format!("{entry:?}").chars().take(2000).collect();
                self.findings.failures.entry(format!("{name}: {halt}")).or_insert_with(shown);
                None
            }
        }
    }
}
