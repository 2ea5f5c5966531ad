// Collects the figures and failures of a part.
import assert from "node:assert/strict";
import { median, sum } from "./timing.mjs";

let result = { figures: [], listings: [], failures: [] };

export function takeResult() {
  const taken = result;
  result = { figures: [], listings: [], failures: [] };
  return taken;
}

// Runs an action. Its failure is reported, and the run goes on.
export async function step(name, action) {
  console.error(`${new Date().toISOString().slice(11, 19)} ${name}`);
  try {
    return await action();
  } catch (error) {
    console.error(`FAILED: ${name}:`, error);
    result.failures.push(name);
    process.exitCode = 1;
  }
}

// Prepares each build. One that fails is left out, unless it is the first, with which the others are compared.
export async function prepare(builds, action) {
  const prepared = [];
  for (const build of builds) {
    const subject = await step(`setup (${build.name})`, () => action(build));
    if (subject) prepared.push({ ...subject, name: build.name });
    assert(prepared.length, "nothing to measure");
  }
  return prepared;
}

// Measures the subjects in turns, because the speed of a shared machine changes within minutes. `measure` returns named numbers. The result has
// their medians, such as `result.p99.before`; `failed` is a sum.
export async function inTurns(title, rounds, subjects, measure) {
  const samples = {}, broken = new Set();
  for (let round = 0; round < rounds; round++) {
    for (const subject of (round % 2 ? subjects.toReversed() : subjects).filter((subject) => !broken.has(subject))) {
      const sample = await step(`${title} (${subject.name})`, () => measure(subject, round));
      if (sample) console.error(`  ${Object.entries(sample).map(([key, value]) => `${key} ${Number(value?.toFixed(2))}`).join(", ")}`);
      else broken.add(subject);
      for (const [key, value] of Object.entries(sample ?? {})) ((samples[key] ??= {})[subject.name] ??= []).push(value);
    }
  }
  const map = (object, change) => Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(value, key)]));
  return map(samples, (bySubject, key) => map(bySubject, key === "failed" ? sum : median));
}

// A value for each subject, as `figure` takes them.
export const each = (subjects, value) => Object.fromEntries(subjects.map((subject) => [subject.name, value(subject)]));

// Adds a row. `values` is a number, or a number for each subject. The options:
//   against              the subject that `now` is compared with
//   max                  the goal for the value
//   ratioMax, ratioMin   the goal for the ratio
//   headline             the row's name in the README, which must have a row of that name
export function figure(name, unit, values, { against = "before", ...more } = {}) {
  result.figures.push({ name, unit, values: typeof values === "number" ? { now: values } : values ?? {}, against, ...more });
}

// Adds a table below the figures, unless it has no rows. Each row is a name and numbers.
export function listing(headings, rows) {
  if (rows.length) result.listings.push({ headings, rows });
}
