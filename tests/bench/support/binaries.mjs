// Finds or builds the programs that are measured.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { options, OUTPUT, ROOT, TARGET, WORK } from "./options.mjs";
import { run } from "./processes.mjs";

export const BEFORE = "bd4d5d95";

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

// This build, followed by the earlier one unless --alone is set.
export async function binaries() {
  const now = { name: "now", program: resolve(process.env.AUBERGE_BIN ?? release(ROOT, TARGET)) };
  return options.alone ? [now] : [now, { name: "before", program: resolve(process.env.BEFORE_BIN ?? await buildBefore()) }];
}

// A later release than `build`: the program that `variable` names, or the sources with a patch. A debug build can raise its own rules instead.
export function nextRelease(build, variable, name, patch) {
  if (process.env[variable]) return { name, program: resolve(process.env[variable]) };
  if (basename(dirname(build.program)) === "debug") return { name, program: build.program, variables: { AUBERGE_NEXT_RULES: "all" } };
  execFileSync(join(ROOT, "tests/build-patched"), [name, patch, "--release", "--bin", "auberge"], { stdio: "inherit" });
  return { name, program: join(ROOT, "target", name, "release/auberge") };
}

// The stand-in for Beds24.
export function standIn() {
  if (process.env.STAND_IN_BIN) return resolve(process.env.STAND_IN_BIN);
  cargo(ROOT, "build", "--locked", "-p", "beds24-stand-in");
  return join(TARGET, "debug/beds24-stand-in");
}
