// CPU profiles of this build's servers, taken with perf when --profile is set.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { options, OUTPUT, ROOT } from "./options.mjs";
import { run, start } from "./processes.mjs";

const LIBRARIES = ["sled", "fjall", "lsm_tree", "openraft", "ractor", "ractor_cluster", "rustls", "hyper", "minijinja", "pasetors"];
const ROWS = 20;
const recordings = new Set();

// Runs an action, and records the server meanwhile. Of several rounds, the last is kept.
export async function profiled(name, server, action) {
  if (!options.profile || server.build.name !== "now") return action();
  const file = join(OUTPUT, `${name}.perf`);
  // A release build has no frame pointers, so perf copies the stacks.
  const perf = start("perf", "perf", ["record", "-e", "cpu-clock", "-F", 199, "--call-graph", "dwarf,32768", "-m", "16M", "-D", 1, "-N", "-o", file, "-p", server.pids()]);
  await perf.printed(/Events enabled/);
  recordings.add(file);
  return action().finally(() => perf.stop("SIGINT"));
}

// A sample counts for the innermost frame in one of our crates or a major library, so allocations and system calls count for their caller.
export async function printProfiles() {
  const ours = [...readFileSync(join(ROOT, "Cargo.lock"), "utf8").matchAll(/name = "(.*)"\nversion = .*\n(?!source)/g)].map(([, name]) => name.replaceAll("-", "_"));
  const frame = new RegExp(`^\\s*[0-9a-f]+ <*((${[...ours, ...LIBRARIES].join("|")})(::\\w+){1,3})`, "m");
  for (const file of recordings) {
    const stacks = (await run("perf", ["script", "-i", file, "-F", "ip,sym", "--no-inline"], { maxBuffer: 2 ** 29 })).split(/\n\n+/);
    console.log(`${file}, ${stacks.length} samples\n`);
    for (const [heading, group] of [["Crate", 2], ["Module or function", 1]]) {
      const counts = {};
      for (const name of stacks.map((stack) => stack.match(frame)?.[group] ?? "runtime and others")) counts[name] = (counts[name] ?? 0) + 1;
      const rows = Object.entries(counts).sort(([, one], [, other]) => other - one).slice(0, ROWS);
      console.log(`| ${heading} | % |\n|---|--:|\n${rows.map(([name, count]) => `| ${name} | ${(100 * count / stacks.length).toFixed(1)} |\n`).join("")}`);
    }
  }
  recordings.clear();
}
