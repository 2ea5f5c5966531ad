// The cost of every REST operation, page and command, at an inn and at a hotel 25 times its size.
import assert from "node:assert/strict";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { startBeds24 } from "../support/beds24.mjs";
import { figure, listing } from "../support/figures.mjs";
import { random } from "../support/hotels.mjs";
import { OUTPUT, options, size } from "../support/options.mjs";
import { cpuAndMemory } from "../support/processes.mjs";
import { BOOKED_DAYS, BOOKINGS_PER_ROOM, LIVED_DAYS, openHotel, tidy } from "../sweep/hotel.mjs";
import { linksOf } from "../sweep/pages.mjs";
import { Scene } from "../sweep/scene.mjs";
import { routes, script, withoutVariant } from "../sweep/script.mjs";

const ROOMS = [12, size(300, 24)];
const GROWTH_MAX = 2;
// Smaller answers count as this size. Otherwise an empty list at the inn would excuse any cost at the hotel.
const SMALL_KB = 2;
const ROUNDS = size(2, 1);
// A case that seems to grow gets further rounds, because one disturbance is enough to double a cheap one.
const ROUNDS_MAX = size(6, 2);
// The cases add bookings, so the inn is replaced after this many.
const CASES_PER_INN = size(150, Infinity);
const LISTED = 10;

const { late, upkeep } = script.sweep;
const isUpkeep = (name) => upkeep.some((pattern) => name.match(pattern));
// Its place in the order. That of an ordinary case is 0.
const turnOf = (name) => [...late, ...upkeep].findIndex((pattern) => name.match(pattern)) + 1;

// Stand-ins for the channel manager, and for the receivers of webhooks and the portals' calendars.
async function outside() {
  const server = createServer((_, response) => response.end("BEGIN:VCALENDAR\r\nVERSION:2.0\r\nEND:VCALENDAR\r\n"));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { url, control } = await startBeds24("sweep");
  async function channelAccount() {
    const roomTypes = [{ name: "Double", qty: 10, maxPeople: 2 }];
    const listed = await control("property", { name: "Inn by the Lake", currency: "EUR", roomTypes });
    const { code } = await control("invite");
    return { invite_code: String(code), listing: String(listed.id), listed_room: String(listed.roomTypes[0].id) };
  }
  return { receiver: `http://127.0.0.1:${server.address().port}`, beds24: url, channelAccount };
}

// One round of a case. A read is repeated.
async function sample(hotel, name, days) {
  const operation = hotel.operations[withoutVariant(name)];
  const isRead = name.startsWith("GET ") || operation?.method === "GET";
  const scene = new Scene(hotel, days);
  try {
    if (isRead && !(script.steps[name] ?? script.pages[name])?.after?.length) {
      // Its objects are in the future, but it looks at the busy days: at today, or at a period with the closed ones.
      await scene.prepare(name);
      scene.days = operation?.parameters?.some(({ name }) => name === "from") ? -LIVED_DAYS : 0;
    }
    const { send, finish } = await scene.prepare(name, scene.days === days);
    const samples = [];
    while (samples.length < (isRead ? 2 : 1)) {
      const { result: response, ms, MB } = await cpuAndMemory(hotel.server.pid(), send);
      if (!samples.length) await finish(response);
      const kB = (response.body.length + (response.fileBytes ?? 0)) / 1000;
      samples.push({ ms, MB, kB, links: linksOf(response) });
    }
    return samples;
  } finally {
    await tidy(scene);
  }
}

// The least CPU time of all rounds counts, because other work only adds to it.
async function measure(hotels, name, below) {
  const samples = hotels.map(() => []);
  for (let round = 1; ; round++) {
    const days = BOOKED_DAYS + 30 + below(300);
    const rounds = hotels.map(async (hotel, index) => samples[index].push(...(await sample(hotel, name, days))));
    await Promise.allSettled(rounds);
    await Promise.all(rounds);
    const [inn, large] = samples.map((all) => ({
      ...all.toSorted((one, other) => one.ms - other.ms)[0],
      MB: Math.max(...all.map(({ MB }) => MB)),
    }));
    const growth = large.ms / inn.ms / Math.max(1, large.kB / Math.max(inn.kB, SMALL_KB));
    const isEnough = round >= (growth > GROWTH_MAX ? ROUNDS_MAX : ROUNDS) || isUpkeep(name) || large.ms > 1000;
    if (isEnough) return { name, inn, large, growth };
  }
}

// A route with a parameter such as `:subject` has several pages. They are found by the links of the others.
function linkedCases(links, known) {
  const paths = links.map((link) => link.split(/[?#]/)[0].replace(/htl_\w+/, ":hotel"));
  const isOf = (path) => (name) => `GET ${path}`.match(`^${name.replace(/(?!:hotel)(:\w+|{\w+})/g, "[a-z-]+")}$`);
  return [...new Set(paths)].filter((path) => known.some(isOf(path))).map((path) => `GET ${path}`);
}

const cellsOf = ({ inn, large, growth }) => [inn.ms, large.ms, inn.kB, large.kB, large.MB, growth];
const lineOf = (result) => `${result.name}: ${cellsOf(result).map((value) => value.toFixed(2))}`;

function report(results, missing) {
  const judged = results.filter(({ name }) => !isUpkeep(name));
  const largest = (value) => judged.toSorted((one, other) => value(other) - value(one));
  const growing = largest(({ growth }) => growth).filter(({ growth }) => growth > GROWTH_MAX);
  figure("Operations, pages and commands", "", results.length + missing.length);
  figure("Those that were not measured", "", missing.length);
  figure(`Those that grow over ${GROWTH_MAX} ×`, "", growing.length, { max: 0 });
  const title = "Any read or write at the large hotel, for an answer of the same size, against the inn's";
  figure(title, "×", Math.max(...judged.map(({ growth }) => growth)), { max: GROWTH_MAX });
  const headings = [
    "CPU at the inn, ms",
    "At the hotel",
    "Answer at the inn, kB",
    "At the hotel",
    "Memory, MB",
    "Growth",
  ];
  const row = (result) => [`\`${result.name}\``, ...cellsOf(result)];
  listing(
    ["The dearest", ...headings],
    largest(({ large }) => large.ms)
      .slice(0, LISTED)
      .map(row),
  );
  listing(["The fastest growth", ...headings], growing.slice(0, LISTED).map(row));
  const file = join(OUTPUT, "sweep.json");
  writeFileSync(
    file,
    JSON.stringify({ results, missing }, (key, value) => (key === "links" ? undefined : value), 1),
  );
  for (const { name, why } of missing) console.log(`not measured: ${name}: ${why}`);
  console.log(`All results are in ${file}.`);
}

export default async function sweep([build]) {
  const seed = Number(options.seed ?? randomInt(1, 1e9));
  console.log(`The sweep has --seed ${seed}.`);
  const [below, standIns] = [random(seed), await outside()];
  const hotels = [];
  for (const rooms of ROOMS) hotels.push(await openHotel(build, rooms, seed, standIns));
  figure("Bookings of the large hotel", "", ROOMS[1] * BOOKINGS_PER_ROOM);

  const [{ operations, commands }] = hotels;
  const pages = routes();
  const variants = Object.keys({ ...script.steps, ...script.pages }).filter((name) => name.includes(" ("));
  const all = [...Object.keys(operations), ...pages, ...variants, ...Object.keys(commands)];
  const isChosen = (name) => name.match(options.only ?? "");
  const [results, missing] = [[], []];
  const early = new Set(all.filter((name) => !turnOf(name)));
  for (const cases of [early, all.filter(turnOf).sort((one, other) => turnOf(one) - turnOf(other))]) {
    for (const name of Iterator.from(cases).filter(isChosen)) {
      try {
        const [, why] = Object.entries(script.left_out).find(([start]) => name.startsWith(start)) ?? [];
        if (why) throw new Error(why);
        results.push(await measure(hotels, name, below));
        console.error(`  ${lineOf(results.at(-1))}`);
      } catch (error) {
        missing.push({ name, why: error.message.replace(/\s+/g, " ").slice(0, 400) });
        console.error(`  ${name}: not measured: ${missing.at(-1).why}`);
        continue;
      }
      for (const linked of linkedCases(results.at(-1).inn.links, pages)) if (!turnOf(linked)) early.add(linked);
      if (results.length % CASES_PER_INN) continue;
      await hotels[0].server.process.stop();
      hotels[0] = await openHotel(build, ROOMS[0], seed, standIns);
    }
  }
  report(results, missing);
  assert(
    options.only || missing.length < results.length / 4,
    "too many cases have failed: one may have spoilt the hotel",
  );
}
