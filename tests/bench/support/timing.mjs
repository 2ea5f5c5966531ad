// Timers, load patterns and statistics.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";

export { sleep };
export const list = (length, make) => Array.from({ length }, (_, index) => make(index));
export const cycle = (values, index) => values[index % values.length];
export const sum = (values) => values.reduce((total, value) => total + value, 0);
export const percentile = (values, share) => values.toSorted((one, other) => one - other)[Math.ceil(values.length * share) - 1];
export const median = (values) => percentile(values, 0.5);

// Polls for up to ten minutes, and returns the first result that is truthy.
export async function until(subject, poll, pauseMs = 200) {
  for (const end = Date.now() + 600_000; ; await sleep(pauseMs)) {
    const result = await poll();
    if (result) return result;
    assert(Date.now() < end, `timed out waiting for ${subject}`);
  }
}

export async function timeMs(action) {
  const start = performance.now();
  await action();
  return performance.now() - start;
}

// The median time of an action. `check` gets each result, and is not timed.
export async function medianMs(times, action, check) {
  const taken = [];
  for (let result; taken.length < times; await check?.(result)) taken.push(await timeMs(async () => { result = await action(taken.length); }));
  return median(taken);
}

// Runs `count` actions, `width` at a time, and returns their results.
export async function inParallel(count, width, action) {
  const results = [];
  let next = 0;
  await Promise.all(list(width, async () => {
    for (let index; (index = next++) < count;) results[index] = await action(index);
  }));
  return results;
}

function whilePending(promise) {
  let isPending = true;
  const end = () => { isPending = false; };
  promise.then(end, end);
  return () => isPending;
}

// A closed loop: repeats an action until the promise `work` is settled.
export async function repeatDuring(work, action) {
  for (let index = 0, isPending = whilePending(work); isPending(); index++) await action(index);
}

// An open loop: starts actions at a fixed rate until the promise `work` is settled. Latency counts from the time at which an action was
// due, and includes the failed ones. `pauseMs` is the longest time without a success.
export async function pacedDuring(work, perSecond, action) {
  const start = performance.now(), latencies = [], errors = [], sent = [];
  let lastSuccess = start, pauseMs = 0;
  const endPause = () => { [pauseMs, lastSuccess] = [Math.max(pauseMs, performance.now() - lastSuccess), performance.now()]; };
  await repeatDuring(work, async (index) => {
    const due = start + index * 1000 / perSecond, early = due - performance.now();
    if (early > 0) await sleep(Math.ceil(early));
    sent.push(action(index).then(endPause, (error) => errors.push(error)).then(() => latencies.push(performance.now() - due)));
  });
  await Promise.all([work, ...sent]);
  endPause();
  if (errors.length === sent.length) throw errors[0];
  if (errors.length) console.error(`  ${errors.length} of ${sent.length} failed, first: ${errors[0].message}`);
  return { p50: median(latencies), p99: percentile(latencies, 0.99), max: percentile(latencies, 1), failed: errors.length, pauseMs };
}
