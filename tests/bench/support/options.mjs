// The command line and the folders of a run.
import { chmodSync, mkdirSync, mkdtempSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const flag = { type: "boolean" }, text = { type: "string" };
export const { values: options, positionals: named } = parseArgs({
  allowPositionals: true, options: { quick: flag, before: text, profile: flag, write: flag, seed: text, only: text },
});

// A size or a duration: that of a real run, or that of a smoke test.
export const size = (full, quick) => options.quick ? quick : full;

export const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
export const TARGET = resolve(ROOT, process.env.CARGO_TARGET_DIR ?? "target");
// Results, logs and profiles.
export const OUTPUT = join(TARGET, "bench");
mkdirSync(OUTPUT, { recursive: true });
// The stores. /tmp may be in memory, where fsync is free.
export const WORK = mkdtempSync(join(process.env.BENCH_DIR ?? "/var/tmp", "auberge-bench-"));
// PostgreSQL may run as another user.
chmodSync(WORK, 0o755);
