//! The edge's own work for a request: parsing, rendering and compression. It is charged to the caller. For a path where it is slow, such as
//! the rates of a large hotel, it is queued and leaves the runtime's workers free.

use std::future::poll_fn;
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use group::work::{Durations, FairQueue, Lane, Meter};

/// Work is slow if its longest poll takes longer on average.
const SLOW: Duration = Duration::from_millis(5);
/// The most that one poll is charged. A longer one was probably held up by the machine.
const CHARGE_MAX: Duration = Duration::from_secs(1);

#[derive(Default)]
pub(super) struct HandlerWork {
    longest_polls: Durations,
    /// Not the queue of the node's replicas: a handler can hold a permit of that one while it waits here.
    queue: FairQueue,
}

impl HandlerWork {
    /// Runs `work`. Work with the same `key` is expected to take about equally long.
    pub async fn run<F: Future>(&self, key: u64, meter: Option<&Meter>, mut work: Pin<&mut F>) -> F::Output {
        let average = self.longest_polls.of(key);
        let mut longest = Duration::ZERO;
        let mut poll = |context: &mut Context<'_>| {
            let begun = Instant::now();
            let polled = work.as_mut().poll(context);
            let took = begun.elapsed();
            longest = longest.max(took);
            if let Some(meter) = meter {
                meter.charge(took.min(CHARGE_MAX));
            }
            if polled.is_ready() {
                average.record(longest);
            }
            polled
        };
        if !average.exceeds(SLOW) {
            return poll_fn(poll).await;
        }
        loop {
            // A permit is for one poll: waiting for a service or for the client takes none.
            let permit = Box::pin(self.queue.enter(meter, Lane::Own(key))).await;
            let polled = poll_fn(|context| Poll::Ready(tokio::task::block_in_place(|| poll(context)))).await;
            drop(permit);
            match polled {
                Poll::Ready(output) => return output,
                Poll::Pending => futures::pending!(),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::pin::pin;
    use std::sync::mpsc;

    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 1)]
    async fn slow_work_is_charged_and_then_leaves_the_worker_free() {
        let on_worker = tokio::spawn(async {
            let work = HandlerWork::default();
            let meter = Meter::new(1);
            work.run(7, Some(&meter), pin!(async { std::thread::sleep(20 * SLOW) })).await;
            assert!(meter.take() >= 20 * SLOW);
            let blocking = async {
                tokio::time::sleep(SLOW).await;
                let (sender, ran) = mpsc::channel();
                tokio::spawn(async move { sender.send(()) });
                ran.recv_timeout(Duration::from_secs(30))
            };
            work.run(7, Some(&meter), pin!(blocking)).await
        });
        assert_eq!(on_worker.await.unwrap(), Ok(()));
    }
}
