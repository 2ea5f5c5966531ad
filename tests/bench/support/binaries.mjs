// Finds or builds the programs that are measured.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { options, OUTPUT, ROOT, TARGET, WORK } from "./options.mjs";
import { run } from "./processes.mjs";

// The earlier commit, if there is one. A name such as HEAD~1 would change its meaning in the cache.
export const BEFORE = options.before && await run("git", ["rev-parse", "--short=8", `${options.before}^{commit}`]);

const cargo = (cwd, ...words) => execFileSync("cargo", words, { cwd, stdio: "inherit" });

// The program that ships. A profile needs its symbols, which change none of its code.
function release(source, target) {
  const build = ["--locked", "--release", "--bin", "auberge", "--target-dir", target];
  cargo(source, ...(options.profile ? ["rustc", ...build, "--", "-C", "strip=none"] : ["build", ...build]));
  return join(target, "release/auberge");
}

async function buildBefore() {
  const [source, target] = [join(WORK, BEFORE), join(OUTPUT, BEFORE)], program = join(target, "release/auberge");
  if (existsSync(program)) return program;
  mkdirSync(source);
  await run("git", ["archive", "-o", `${source}.tar`, BEFORE]);
  await run("tar", ["-xf", `${source}.tar`, "-C", source]);
  return release(source, target);
}

// This build, followed by the earlier one.
export async function binaries() {
  const now = { name: "now", program: resolve(process.env.AUBERGE_BIN ?? release(ROOT, TARGET)) };
  return BEFORE ? [now, { name: "before", program: resolve(process.env.BEFORE_BIN ?? await buildBefore()) }] : [now];
}

// The generator of a hotel's past.
export function pastProgram() {
  if (process.env.PAST_BIN) return resolve(process.env.PAST_BIN);
  cargo(ROOT, "build", "--locked", "--release", "--workspace", "--bin", "past");
  return join(TARGET, "release/past");
}

// The peer of holds and searches.
export function monolithProgram() {
  if (process.env.MONOLITH_BIN) return resolve(process.env.MONOLITH_BIN);
  cargo(join(ROOT, "tests/bench/monolith"), "build", "--locked", "--release", "--target-dir", join(OUTPUT, "monolith"));
  return join(OUTPUT, "monolith/release/monolith");
}

// The stand-in for Beds24.
export function standIn() {
  if (process.env.STAND_IN_BIN) return resolve(process.env.STAND_IN_BIN);
  cargo(ROOT, "build", "--locked", "-p", "beds24-stand-in");
  return join(TARGET, "debug/beds24-stand-in");
}
