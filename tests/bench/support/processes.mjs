// Child processes, and their use of CPU and memory.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { closeSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { OUTPUT, ROOT, WORK } from "./options.mjs";
import { sleep, sum, until } from "./timing.mjs";
import { TLS } from "./tls.mjs";

// A server would read AUBERGE_BIN, and any other such variable, as a setting.
const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith("AUBERGE_"));
export const environment = { ...Object.fromEntries(inherited), SSL_CERT_FILE: TLS.certificate };
const running = new Set();
const remove = (path) => rmSync(path, { recursive: true, force: true, maxRetries: 5 });

// Runs a program to its end, and returns its output.
export const run = async (program, words, more) =>
  (await promisify(execFile)(program, words.map(String), { cwd: ROOT, env: environment, timeout: 900_000, ...more })).stdout.trim();

// Starts a program that lives until the end of the part at the latest. Its output goes to NAME.log.
export function start(name, program, words, more) {
  const log = join(OUTPUT, `${name}.log`), output = openSync(log, "w");
  const child = spawn(program, words.map(String), { cwd: WORK, env: environment, stdio: ["ignore", output, output], ...more });
  closeSync(output);
  const ended = new Promise((resolve) => child.on("exit", resolve).on("error", resolve)).finally(() => running.delete(handle));
  const handle = {
    pid: child.pid,
    log,
    // The exit code.
    ended,
    printed: (pattern) => until(`${pattern} in ${log}`, () => {
      const text = readFileSync(log, "utf8");
      assert(running.has(handle), `${program} has ended: ${text.slice(-1000)}`);
      return text.match(pattern);
    }, 10),
    async stop(signal = "SIGTERM") {
      child.kill(signal);
      const timer = setTimeout(() => child.kill("SIGKILL"), 60_000);
      await ended;
      clearTimeout(timer);
    },
  };
  running.add(handle);
  return handle;
}

// Stops all processes, and deletes their stores.
export async function cleanUp() {
  await Promise.all([...running].map((child) => child.stop()));
  for (const path of readdirSync(WORK).map((name) => join(WORK, name))) if (!Object.values(TLS).includes(path)) remove(path);
}

process.on("exit", () => {
  for (const child of running) child.stop();
  remove(WORK);
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => cleanUp().finally(() => process.exit(1)));

// The sum of two fields of proc(5), which count ticks of 10 ms.
const ticksMs = (pid, field) => 10 * sum(readFileSync(`/proc/${pid}/stat`, "utf8").split(") ").at(-1).split(" ").slice(field - 3, field - 1).map(Number));
// User and system time.
export const cpuMs = (pid) => ticksMs(pid, 14);
// The same of all programs that the benchmark has started, and that have ended.
export const childrenCpuMs = () => ticksMs(process.pid, 16);

export const writtenMB = (pid) => readFileSync(`/proc/${pid}/io`, "utf8").match(/^write_bytes: (\d+)/m)[1] / 1e6;

export const diskMB = async (...paths) => parseInt((await run("du", ["-scB1", ...paths])).split("\n").at(-1)) / 1e6;

// VmRSS is the resident memory, and VmHWM its peak.
export const memoryMB = (pid, field = "VmRSS") => readFileSync(`/proc/${pid}/status`, "utf8").match(`${field}:\\s*(\\d+)`)[1] * 1024 / 1e6;

const QUIET_MS = 15;

// A file of each thread of a process, by the thread's id.
function ofThreads(pid, file) {
  return readdirSync(`/proc/${pid}/task`).flatMap((thread) => {
    try {
      return [[thread, readFileSync(`/proc/${pid}/task/${thread}/${file}`, "utf8")]];
    } catch {
      // It has just ended.
      return [];
    }
  });
}

// The scheduler counts nanoseconds, but forgets a thread that ends.
const threadsMs = (pid) => new Map(ofThreads(pid, "schedstat").map(([thread, text]) => [thread, parseInt(text) / 1e6]));
const usedMs = (before, after) => sum([...after].map(([thread, ms]) => ms - (before.get(thread) ?? 0)));

// Waits until a process has used next to no CPU for a moment, and waits for neither a core nor the disk. Returns its threads' times.
function untilQuiet(pid) {
  let times = threadsMs(pid);
  return until("a quiet server", async () => {
    await sleep(QUIET_MS);
    const isResting = usedMs(times, times = threadsMs(pid)) < QUIET_MS / 50;
    return isResting && !ofThreads(pid, "stat").some(([, text]) => /\) [RD] /.test(text)) && times;
  }, 0);
}

// The result of an action, the CPU time of a process for it and for its aftermath, and the rise of that process's memory.
export async function cpuAndMemory(pid, action) {
  const before = await untilQuiet(pid), resident = memoryMB(pid);
  // Resets the peak: see proc_pid_clear_refs(5).
  writeFileSync(`/proc/${pid}/clear_refs`, "5");
  const result = await action();
  return { result, ms: usedMs(before, await untilQuiet(pid)), MB: Math.max(0, memoryMB(pid, "VmHWM") - resident) };
}
