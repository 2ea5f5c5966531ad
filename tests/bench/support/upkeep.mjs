// The work of a server that nobody asks for, and the disk that it needs.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { mkdirSync, readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { each, inTurns } from "./figures.mjs";
import { size, WORK } from "./options.mjs";
import { childrenCpuMs, diskMB, environment, memoryMB, start, writtenMB } from "./processes.mjs";
import { profiled } from "./profile.mjs";
import { repeatDuring, sleep, sum, until } from "./timing.mjs";

const DAY_MS = 86_400_000;
// The defaults of `[backups]`.
const KEEP_DAYS = 14, DRILL_EVERY_DAYS = 7;
// No status says how often retention asks for a vacuum.
const VACUUM_EVERY_DAYS = 30;
// Three rounds of shipping.
const IDLE_MS = size(60_000, 2000);
// The last writes are flushed and shipped within this time. They happen once, and must not be extrapolated.
const AFTERMATH_MS = size(25_000, 0);

const archive = (server) => join(WORK, `${server.port}.backup`);

// The server's CPU-seconds and writes for an action and its aftermath. `perDay` is the number of such actions on an average day.
async function cost(name, server, action) {
  await server.untilIdle();
  const [cpu, written] = [server.cpuMs(), writtenMB(server.pid())];
  const perDay = await profiled(name, server, action);
  await server.untilIdle();
  return { seconds: (server.cpuMs() - cpu) / 1000, written: writtenMB(server.pid()) - written, perDay };
}

// Each group has its own pace, and its rows are its share of the cost. If 95 % of the rows are checked every 20 days and the others
// daily, an average day has 0.95 / 20 + 0.05 = 0.0975 checks.
const check = ({ server }) => cost("check", server, async () => {
  const since = Date.now() - 1000;
  await server.command("check");
  const checks = await until("the check in the status", async () => {
    const checks = (await server.status()).groups.map(({ last_check }) => last_check);
    return checks.every((check) => Date.parse(check?.at) >= since) && checks;
  });
  return sum(checks.map(({ rows, at, next_at }) => rows * DAY_MS / (Date.parse(next_at) - Date.parse(at)))) / sum(checks.map(({ rows }) => rows));
});

// No request starts a scheduled backup. This is the same archive, which is downloaded instead of copied to the target and read back.
const backup = ({ server }) => cost("backup", server, async () => {
  await server.command("backup", "create", archive(server));
  return 1;
});

// An erasure requests the same vacuum as the daily retention does.
async function vacuum({ server, hotelId }) {
  const email = `${randomUUID()}@guest.example`;
  await server.api("POST", `/v1/hotels/${hotelId}/guests`, { name: "Erna Erased", email });
  await server.command("privacy", "erase", email);
  return cost("vacuum", server, async () => {
    await until("the vacuum", async () => !(await server.api("POST", "/v1/cluster/vacuum")).pending.length, 1000);
    return 1 / VACUUM_EVERY_DAYS;
  });
}

// The command that the server runs in a process of its own. `memory` is the peak of both processes together.
async function drill({ server }) {
  const scratch = join(WORK, `${server.port}.drill`), before = childrenCpuMs();
  mkdirSync(scratch);
  const words = ["backup", "verify", "--drill", archive(server), "--key", join(server.data, "cluster.key")];
  const child = start(`drill-${server.port}`, server.build.program, words, { env: { ...environment, TMPDIR: scratch } });
  let memory = 0, written = 0;
  await repeatDuring(child.ended, () => {
    try {
      // They share the pages of the program.
      memory = Math.max(memory, memoryMB(server.pid()) + memoryMB(child.pid, "VmHWM") - memoryMB(child.pid, "RssFile"));
      written = writtenMB(child.pid);
    } catch {
      // It has just ended.
    }
    return sleep(100);
  });
  assert.equal(await child.ended, 0, `the drill has failed: see ${child.log}`);
  rmSync(scratch, { recursive: true });
  return { seconds: (childrenCpuMs() - before) / 1000, written, perDay: 1 / DRILL_EVERY_DAYS, memory };
}

// The changes are those in the target now, where they stay for two days.
async function disk({ server }) {
  const target = join(server.data, "scheduled-backups"), full = statSync(archive(server)).size / 1e6;
  const stores = await diskMB(join(server.data, "groups"), join(server.data, "log"));
  const changes = sum(readdirSync(target, { recursive: true }).filter((name) => name.endsWith(".changes")).map((name) => statSync(join(target, name)).size)) / 1e6;
  return { stores, full, changes, total: stores + KEEP_DAYS * full + changes };
}

// Measures each task once for each subject, which has a `server` and a `hotelId`. `daily("seconds")` is the mean of a month.
export async function measureUpkeep(subjects) {
  const tasks = {};
  for (const task of [check, backup]) tasks[task.name] = await inTurns(task.name, 1, subjects, task);
  // Before the vacuum, after which the stores are at their smallest.
  const used = await inTurns("disk", 1, subjects, disk);
  // Side by side, because a vacuum spends most of a minute waiting.
  const vacuums = each(subjects, vacuum);
  await Promise.allSettled(Object.values(vacuums));
  tasks.vacuum = await inTurns("vacuum", 1, subjects, ({ name }) => vacuums[name]);
  tasks.drill = await inTurns("drill", 1, subjects, drill);
  const daily = (key) => each(subjects, ({ name }) => sum(Object.values(tasks).map((task) => task[key]?.[name] * task.perDay?.[name])));
  return { tasks, daily, disk: used };
}

// The CPU-seconds and writes of a day without requests and without those tasks, extrapolated.
export async function idleDay(subjects, idleMs = IDLE_MS) {
  const read = (value) => each(subjects, ({ server }) => value(server));
  const sample = () => ({ seconds: read((server) => server.cpuMs() / 1000), written: read((server) => writtenMB(server.pid())) });
  for (const { server } of subjects) await server.untilIdle();
  await sleep(AFTERMATH_MS);
  const before = sample();
  await sleep(idleMs);
  const after = sample(), perDay = (key) => each(subjects, ({ name }) => (after[key][name] - before[key][name]) * DAY_MS / idleMs);
  return { seconds: perDay("seconds"), written: perDay("written") };
}
