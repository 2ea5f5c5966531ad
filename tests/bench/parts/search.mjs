// Search among the demo hotels, on one machine.
import assert from "node:assert/strict";
import { figure, inTurns, prepare, step } from "../support/figures.mjs";
import { random, stay } from "../support/hotels.mjs";
import { json, ok, saturate, send, Visitor } from "../support/http.mjs";
import { SEARCHES, startMonolith } from "../support/monolith.mjs";
import { size } from "../support/options.mjs";
import { memoryMB } from "../support/processes.mjs";
import { profiled } from "../support/profile.mjs";
import { serve } from "../support/server.mjs";
import { cycle, list, medianMs, pacedDuring, sleep } from "../support/timing.mjs";

const CITIES = ["Amsterdam", "Barcelona", "Berlin", "Lisbon", "London", "Madrid", "Munich", "Paris", "Prague", "Rome", "Tokyo", "Vienna"];
const PARTIES = ["guests=1", "guests=2", "guests=2", "guests=3", "guests=4&rooms=2"];
// Many short rounds, because rounds of one build differ by a third on a shared machine.
const ROUNDS = size(11, 1), LOAD_SECONDS = size(3, 5);
// Just within an address's limit of requests.
const EXPENSIVE_PER_SECOND = 40;

async function setUp(build, tls) {
  const server = await serve(build, { demo: true, tls }), cities = [], below = random();
  await server.untilIdle();
  for (const name of CITIES) {
    const { searched_city, items } = json(await send("GET", `${server.url}/v1/search/hotels?city=${name}&${stay(30, 2)}`));
    assert(items.length, `no hotels in ${name}`);
    cities.push(searched_city.id);
  }
  const queries = list(50_000, (index) => `city=${cycle(cities, index)}&${stay(7 + below(300), 1 + below(7))}&${PARTIES[below(PARTIES.length)]}`);
  return { server, queries };
}

async function atFullLoad({ server, queries }) {
  const requests = queries.map((query) => [`/v1/search/hotels?${query}&limit=20`]), before = server.cpuMs();
  const sample = await saturate(server.url, requests, LOAD_SECONDS);
  return { ...sample, cpu: 1000 * (server.cpuMs() - before) / sample.count };
}

async function besideMonolith(build) {
  const subjects = [await startMonolith(SEARCHES), { name: "now", ...await setUp(build, false) }];
  const { rate } = await inTurns("plain searches", size(7, 1), subjects, (subject) => subject.load?.(LOAD_SECONDS) ?? atFullLoad(subject));
  figure("API searches per second, without TLS and gzip", "", rate, { against: "monolith", ratioMin: 4 });
}

async function underAttack({ server, queries }) {
  const [attacker, ...guests] = list(21, () => new Visitor(server.url, { isRemote: true }));
  const expensive = async (index) => {
    const response = await attacker.get(`/v1/search/hotels?near=48.14,11.58&radius_km=500&${stay(7 + index % 300, 60)}&rooms=4&guests=10&sort=price&limit=100&count=true`);
    if (response.status < 500 && ![408, 429].includes(response.status)) ok(response);
  };
  // The attack begins with a burst, and ignores Retry-After.
  const time = sleep(size(8000, 1000));
  const [ordinary] = await Promise.all([
    pacedDuring(time, size(50, 10), async (index) => ok(await cycle(guests, index).get(`/v1/search/hotels?${queries[index]}`))),
    pacedDuring(time, size(EXPENSIVE_PER_SECOND, 2), expensive),
    ...list(size(EXPENSIVE_PER_SECOND, 2), expensive),
  ]);
  return ordinary;
}

export default async function search(builds) {
  const subjects = await prepare(builds, setUp);
  const { memory } = await inTurns("memory", 1, subjects, ({ server }) => ({ memory: memoryMB(server.pid()) }));
  const { rate, cpu, pageMs } = await inTurns("searches", ROUNDS, subjects, async ({ server, queries }) => ({
    ...await profiled("search", server, () => atFullLoad({ server, queries })),
    pageMs: await medianMs(size(21, 3), (index) => send("GET", `${server.url}/search?${queries[index]}`), (page) => ok(page, "<main")),
  }));
  figure("The results page", "ms", pageMs);
  figure("API searches per second", "", rate);
  figure("CPU of a search", "µs", cpu, { ratioMax: 0.7 });
  await step("beside the monolith", () => besideMonolith(builds[0]));
  const { p99, failed } = await inTurns("expensive searches", 1, subjects, async (subject) => {
    const sample = await profiled("expensive-searches", subject.server, () => underAttack(subject));
    // It may have minutes of work queued.
    await subject.server.process.stop("SIGKILL");
    return sample;
  });
  figure("A search during the attack, p99", "ms", p99, { max: 100 });
  figure("Failed searches during the attack", "", failed, { max: 0 });
  figure("Idle memory after the first start", "MB", memory);
}
