// Runs the parts of the benchmark, prints their figures, and writes them to the documentation.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { binaries } from "./support/binaries.mjs";
import { step, takeResult } from "./support/figures.mjs";
import { named, options, OUTPUT } from "./support/options.mjs";
import { cleanUp } from "./support/processes.mjs";
import { printProfiles } from "./support/profile.mjs";
import { describeRun, table, writePages } from "./support/tables.mjs";

const PARTS = ["search", "checkout", "desk", "failover", "balance", "holds", "channels", "pages"];
// These take too long for a whole run.
const EXTRA_PARTS = ["backups", "million", "taxes", "upgrade"];

for (const name of named) assert([...PARTS, ...EXTRA_PARTS].includes(name), `the parts are ${[...PARTS, ...EXTRA_PARTS].join(", ")}`);
const isTrial = options.quick || options.profile;
assert(!(isTrial && options.write), "the figures of --quick and --profile are not for the documentation");

const builds = await binaries();
// Results are kept for each pair of binaries, so that a failed part can be repeated alone, and a page never mixes builds.
const hash = builds.reduce((sum, { program }) => sum.update(readFileSync(program)), createHash("sha256")).digest("hex");
const file = join(OUTPUT, `results-${hash.slice(0, 12)}.json`);
const saved = named.length && existsSync(file) ? JSON.parse(readFileSync(file)) : { run: await describeRun(), parts: {} };

for (const name of named.length ? named : PARTS) {
  await step(name, async () => (await import(`./parts/${name}.mjs`)).default(builds));
  const result = saved.parts[name] = takeResult();
  if (!isTrial) writeFileSync(file, JSON.stringify(saved, null, 1));
  console.log(`\n## ${name}\n\n${table(result)}\n`);
  await step("cleaning up", cleanUp);
  await printProfiles().catch(console.error);
}
if (options.write || !(named.length || isTrial)) writePages(saved, PARTS);
process.exit();
