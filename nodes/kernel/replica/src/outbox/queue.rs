//! The queues of the outbox. They do no I/O, and contain a limited number of rows ([`Window`]).

use std::collections::{BTreeMap, HashMap, HashSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use super::window::{Waiting, Window, kept};

/// The destination of a stream.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct StreamName {
    pub service: Arc<str>,
    pub shard: u16,
}

/// The rows for one group, delivered in order, one delivery at a time.
#[derive(Debug)]
pub(super) struct Stream {
    pub window: Window,
    waiting: BTreeMap<u64, (u128, Option<Vec<u8>>)>,
    /// Keys with a parked row. Later rows of these keys stay in the store: an operator's release gives them new numbers.
    blocked: HashSet<u128>,
    busy: bool,
    /// No row was left after the last delivery.
    idle: bool,
    failures: u32,
}

impl Stream {
    pub fn new(window: Window) -> Self {
        Self {
            window,
            waiting: BTreeMap::new(),
            blocked: HashSet::new(),
            busy: false,
            idle: true,
            failures: 0,
        }
    }

    pub fn len(&self) -> usize {
        self.waiting.len()
    }

    pub fn is_blocked(&self, key: u128) -> bool {
        self.blocked.contains(&key)
    }

    pub fn push(&mut self, row: u64, key: u128, command: Option<Vec<u8>>) {
        let command = kept(command, self.waiting.len());
        self.waiting.insert(row, (key, command));
    }

    pub fn block(&mut self, key: u128) {
        self.blocked.insert(key);
    }

    /// If an idle stream has got rows, begins a pause for further ones. No delivery starts before [`Stream::end_backoff`].
    pub fn linger(&mut self, pause: impl FnOnce() -> Duration) -> Option<Duration> {
        if self.busy {
            return None;
        }
        let was_idle = std::mem::replace(&mut self.idle, self.waiting.is_empty());
        let pause = (was_idle && !self.idle).then(pause).filter(|pause| !pause.is_zero());
        self.busy = pause.is_some();
        pause
    }

    /// The floor and the rows of the next delivery, unless one is in progress.
    pub fn next(&mut self, rows_max: usize) -> Option<(u64, Vec<Waiting>)> {
        if self.busy {
            return None;
        }
        let rows: Vec<_> =
            self.waiting.iter().take(rows_max).map(|(row, (_, command))| (*row, command.clone())).collect();
        // Rows behind a parked row do not hold the floor down, or the receiver would have to remember all later rows.
        let floor = rows.first()?.0;
        self.busy = true;
        Some((floor, rows))
    }

    /// Clears the queue, which is read from the store again. A delivery in progress continues.
    pub fn clear_waiting(&mut self) {
        self.window = Window::unread();
        self.waiting.clear();
        self.blocked.clear();
    }

    pub fn delivered(&mut self, done: &[u64], parked: &[u64]) {
        self.busy = false;
        self.failures = 0;
        for row in done {
            self.waiting.remove(row);
        }
        if !parked.is_empty() {
            let keys = parked.iter().filter_map(|row| self.waiting.get(row)).map(|(key, _)| *key);
            self.blocked.extend(keys);
            self.waiting.retain(|_, (key, _)| !self.blocked.contains(key));
        }
    }

    /// A delivery failed; no other starts before [`Stream::end_backoff`]. Returns the number of consecutive failures.
    pub fn failed(&mut self) -> u32 {
        self.failures = self.failures.saturating_add(1);
        self.failures
    }

    pub fn end_backoff(&mut self) {
        self.busy = false;
    }
}

/// Effects, in order for each key.
#[derive(Debug)]
pub(super) struct EffectQueue {
    pub window: Window,
    keys: HashMap<u128, KeyQueue>,
    /// The number of rows in all queues.
    waiting: usize,
    /// Foreground and background effects.
    foreground: Lane,
    background: Lane,
}

/// Effects that share places.
#[derive(Debug)]
struct Lane {
    /// The keys whose first effect can start.
    ready: VecDeque<u128>,
    /// The rows of the effects that run.
    running: HashSet<u64>,
    running_max: usize,
}

impl Lane {
    fn new(running_max: usize) -> Self {
        Self { ready: VecDeque::new(), running: HashSet::new(), running_max }
    }
}

/// An effect that waits.
#[derive(Debug)]
struct WaitingEffect {
    row: u64,
    /// The effect, if it is in memory.
    effect: Option<Vec<u8>>,
    background: bool,
}

#[derive(Debug, Default)]
struct KeyQueue {
    waiting: VecDeque<WaitingEffect>,
    failures: u32,
    state: KeyState,
}

#[derive(Debug, Default, PartialEq, Eq)]
enum KeyState {
    #[default]
    Idle,
    Ready,
    Running,
    BackingOff,
    /// Behind a parked row. Later rows stay in the store: an operator's release gives them new numbers.
    Blocked,
}

/// An effect that is to be performed now.
#[derive(Debug)]
pub(super) struct Due {
    pub row: u64,
    pub key: u128,
    /// The effect, if it is in memory.
    pub effect: Option<Vec<u8>>,
    pub attempt: u32,
}

impl EffectQueue {
    /// Of each kind, at most so many effects run at the same time.
    pub fn new(window: Window, foreground_max: usize, background_max: usize) -> Self {
        Self {
            window,
            keys: HashMap::new(),
            waiting: 0,
            foreground: Lane::new(foreground_max),
            background: Lane::new(background_max),
        }
    }

    pub fn len(&self) -> usize {
        self.waiting
    }

    pub fn is_blocked(&self, key: u128) -> bool {
        self.keys.get(&key).is_some_and(|queue| queue.state == KeyState::Blocked)
    }

    pub fn push(&mut self, row: u64, key: u128, background: bool, effect: Option<Vec<u8>>) {
        let queue = self.keys.entry(key).or_default();
        if queue.waiting.iter().any(|waiting| waiting.row == row) {
            return;
        }
        queue.waiting.push_back(WaitingEffect { row, effect: kept(effect, self.waiting), background });
        self.waiting += 1;
        if queue.state == KeyState::Idle {
            self.make_ready(key);
        }
    }

    /// Lets the first effect of the key start.
    fn make_ready(&mut self, key: u128) {
        let Some(queue) = self.keys.get_mut(&key) else { return };
        queue.state = KeyState::Ready;
        let background = queue.waiting.front().is_some_and(|first| first.background);
        let lane = if background { &mut self.background } else { &mut self.foreground };
        lane.ready.push_back(key);
    }

    pub fn block(&mut self, key: u128) {
        let queue = self.keys.entry(key).or_default();
        queue.state = KeyState::Blocked;
        self.waiting -= queue.waiting.len();
        queue.waiting.clear();
    }

    /// The next effect for which there is a place.
    pub fn next(&mut self) -> Option<Due> {
        for lane in [&mut self.foreground, &mut self.background] {
            while lane.running.len() < lane.running_max {
                let Some(key) = lane.ready.pop_front() else { break };
                let Some(queue) = self.keys.get_mut(&key).filter(|queue| queue.state == KeyState::Ready)
                else {
                    continue;
                };
                let Some(first) = queue.waiting.front() else { continue };
                queue.state = KeyState::Running;
                lane.running.insert(first.row);
                return Some(Due {
                    row: first.row,
                    key,
                    effect: first.effect.clone(),
                    attempt: queue.failures,
                });
            }
        }
        None
    }

    /// Clears the queues, which are read from the store again. Effects that run or back off stay.
    pub fn clear_waiting(&mut self) {
        self.window = Window::unread();
        self.foreground.ready.clear();
        self.background.ready.clear();
        self.keys.retain(|_, queue| {
            let kept = usize::from(matches!(queue.state, KeyState::Running | KeyState::BackingOff));
            queue.waiting.truncate(kept);
            kept > 0
        });
        self.waiting = self.keys.values().map(|queue| queue.waiting.len()).sum();
    }

    pub fn ended(&mut self, row: u64, key: u128, parked: bool) {
        self.leave(row);
        if parked {
            self.block(key);
            return;
        }
        let Some(queue) = self.keys.get_mut(&key) else { return };
        let before = queue.waiting.len();
        queue.waiting.retain(|waiting| waiting.row != row);
        self.waiting -= before - queue.waiting.len();
        queue.failures = 0;
        if queue.waiting.is_empty() {
            self.keys.remove(&key);
        } else {
            self.make_ready(key);
        }
    }

    /// An attempt failed; no other of the key starts before [`EffectQueue::end_backoff`]. Returns the number of consecutive
    /// failures.
    pub fn failed(&mut self, row: u64, key: u128) -> u32 {
        self.leave(row);
        self.keys.get_mut(&key).map_or(1, |queue| {
            queue.state = KeyState::BackingOff;
            queue.failures = queue.failures.saturating_add(1);
            queue.failures
        })
    }

    pub fn end_backoff(&mut self, key: u128) {
        if self.keys.get(&key).is_some_and(|queue| queue.state == KeyState::BackingOff) {
            self.make_ready(key);
        }
    }

    /// Frees the place of an effect.
    fn leave(&mut self, row: u64) {
        for lane in [&mut self.foreground, &mut self.background] {
            lane.running.remove(&row);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rows(next: Option<(u64, Vec<Waiting>)>) -> Option<(u64, Vec<u64>)> {
        next.map(|(floor, rows)| (floor, rows.into_iter().map(|(row, _)| row).collect()))
    }

    #[test]
    fn a_stream_delivers_in_order_and_a_parked_row_blocks_its_key_only() {
        let mut stream = Stream::new(Window::default());
        for (row, key) in [(3, 7), (1, 7), (2, 8), (4, 8)] {
            stream.push(row, key, None);
        }
        assert_eq!(rows(stream.next(3)), Some((1, vec![1, 2, 3])));
        assert_eq!(rows(stream.next(3)), None, "one delivery at a time");
        stream.delivered(&[2], &[1]);
        assert_eq!(rows(stream.next(3)), Some((4, vec![4])), "3 waits behind 1, and will get another number");
        stream.failed();
        assert_eq!(rows(stream.next(3)), None, "backing off");
        stream.end_backoff();
        assert_eq!(rows(stream.next(3)), Some((4, vec![4])));
        stream.delivered(&[4], &[]);
        assert_eq!(rows(stream.next(3)), None);
    }

    #[test]
    fn only_the_first_row_of_an_idle_stream_waits_for_others() {
        let mut stream = Stream::new(Window::default());
        let pause = || Duration::from_millis(8);
        stream.push(1, 7, None);
        assert_eq!((stream.linger(pause), rows(stream.next(2))), (Some(pause()), None));
        stream.push(2, 7, None);
        stream.push(3, 7, None);
        stream.end_backoff();
        for expected in [vec![1, 2], vec![3]] {
            assert_eq!(
                (stream.linger(pause), rows(stream.next(2))),
                (None, Some((expected[0], expected.clone())))
            );
            stream.delivered(&expected, &[]);
        }
        assert_eq!(stream.linger(pause), None);
        stream.push(4, 7, None);
        assert_eq!(stream.linger(pause), Some(pause()));
    }

    #[test]
    fn effects_of_one_key_wait_for_each_other() {
        let mut queue = EffectQueue::new(Window::default(), 2, 1);
        for (row, key) in [(1, 7), (2, 7), (3, 8), (2, 7)] {
            queue.push(row, key, false, None);
        }
        let row = |queue: &mut EffectQueue| queue.next().map(|due| (due.row, due.attempt));
        assert_eq!(row(&mut queue), Some((1, 0)));
        assert_eq!(row(&mut queue), Some((3, 0)));
        assert_eq!(row(&mut queue), None, "two at a time, and 2 is behind 1");
        assert_eq!(queue.failed(1, 7), 1);
        assert_eq!(row(&mut queue), None, "backing off");
        queue.end_backoff(7);
        assert_eq!(row(&mut queue), Some((1, 1)));
        queue.ended(1, 7, false);
        assert_eq!(row(&mut queue), Some((2, 0)));
        queue.ended(2, 7, true);
        queue.ended(3, 8, false);
        queue.push(4, 7, false, None);
        assert_eq!(row(&mut queue), None, "blocked behind a parked one");
    }

    #[test]
    fn effects_in_the_background_do_not_delay_others() {
        let mut queue = EffectQueue::new(Window::default(), 2, 1);
        for (row, key, background) in [(1, 7, true), (2, 8, true), (3, 9, false), (4, 9, true)] {
            queue.push(row, key, background, None);
        }
        let row = |queue: &mut EffectQueue| queue.next().map(|due| due.row);
        assert_eq!((row(&mut queue), row(&mut queue), row(&mut queue)), (Some(3), Some(1), None));
        queue.ended(3, 9, false);
        assert_eq!(row(&mut queue), None, "4 waits for a place in the background");
        queue.push(5, 10, false, None);
        assert_eq!(row(&mut queue), Some(5));
        queue.ended(1, 7, false);
        assert_eq!((row(&mut queue), row(&mut queue)), (Some(2), None));
    }

    #[test]
    fn reading_the_store_again_starts_no_effect_twice() {
        let mut queue = EffectQueue::new(Window::default(), 2, 1);
        for (row, key) in [(1, 7), (2, 7), (3, 8), (4, 9)] {
            queue.push(row, key, false, None);
        }
        let row = |queue: &mut EffectQueue| queue.next().map(|due| due.row);
        assert_eq!((row(&mut queue), row(&mut queue)), (Some(1), Some(3)));
        queue.block(5);
        queue.failed(3, 8);
        queue.clear_waiting();
        for (row, key) in [(1, 7), (3, 8), (4, 9), (5, 7), (6, 5)] {
            queue.push(row, key, false, None);
        }
        assert_eq!((row(&mut queue), row(&mut queue)), (Some(4), None), "1 runs, 3 backs off");
        queue.ended(4, 9, false);
        assert_eq!(row(&mut queue), Some(6), "its key is not blocked any more");
        queue.ended(1, 7, false);
        assert_eq!(row(&mut queue), Some(5));
        queue.ended(6, 5, false);
        queue.end_backoff(8);
        assert_eq!(row(&mut queue), Some(3));
    }

    #[test]
    fn a_stream_that_is_read_again_continues_its_delivery() {
        let mut stream = Stream::new(Window::default());
        for (row, key) in [(1, 7), (2, 8)] {
            stream.push(row, key, None);
        }
        assert_eq!(rows(stream.next(1)), Some((1, vec![1])));
        stream.clear_waiting();
        stream.push(2, 8, None);
        assert_eq!(rows(stream.next(1)), None, "one delivery at a time");
        stream.delivered(&[1], &[]);
        assert_eq!(rows(stream.next(1)), Some((2, vec![2])));
    }
}
