// Runs the parts of the benchmark, prints their figures, and writes them to the documentation.
import assert from "node:assert/strict";
import { binaries } from "./support/binaries.mjs";
import { step, takeResult } from "./support/figures.mjs";
import { named, options } from "./support/options.mjs";
import { cleanUp } from "./support/processes.mjs";
import { printProfiles } from "./support/profile.mjs";
import { describeHardware, isDocumented, table, writePart } from "./support/tables.mjs";

// These share the servers of one large hotel. `desk` is the last, because it closes a month and restores the store.
const AT_LARGE_HOTEL = ["chart", "statement", "upkeep", "desk"];
const PARTS = [
  "sweep", ...AT_LARGE_HOTEL, "search", "holds", "replication", "costs", "pages", "life", "idle", "failover", "placement", "balance", "channels",
];

for (const name of named) assert(PARTS.includes(name), `the parts are ${PARTS.join(", ")}`);
const isTrial = options.quick || options.profile || options.only;
assert(!(isTrial && options.write), "the figures of --quick, --profile and --only are not for the documentation");

const chosen = PARTS.filter((name) => !named.length || named.includes(name));
const hardware = await describeHardware();
assert(!(named.length && options.write) || isDocumented(hardware), "the other tables are from other hardware: name no parts, to write them all");
const builds = await binaries();
for (const [index, name] of chosen.entries()) {
  const { default: measure, columns } = await import(`./parts/${name}.mjs`);
  await step(name, () => measure(builds));
  const result = { ...takeResult(), columns };
  console.log(`\n## ${name}\n\n${table(result)}\n`);
  if (result.figures.length && (options.write || !(named.length || isTrial))) await step("writing", () => writePart(name, result, hardware));
  if (![name, chosen[index + 1]].every((part) => AT_LARGE_HOTEL.includes(part))) await step("cleaning up", cleanUp);
  await printProfiles().catch(console.error);
}
process.exit();
