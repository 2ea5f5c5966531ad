// Measures the connection to a channel manager: `tests/bench/channels` says how to run it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

const [server, beds24, admin, seconds] = process.argv.slice(2);
const ROOM_TYPES = 15, RATES = 12, NIGHTS = 500, CREDITS = 1_000_000;
const list = (length, make) => Array.from({ length }, (_, index) => make(index));
const percentile = (values, share) => values.toSorted((one, other) => one - other)[Math.ceil(values.length * share) - 1];
const begun = Date.now();
const date = (days) => new Date(begun + days * 86_400_000).toISOString().slice(0, 10);

async function send(method, url, body, headers) {
  const answer = await fetch(url, { method, body: JSON.stringify(body), headers: { ...headers, "Content-Type": "application/json" } });
  if (!answer.ok) assert.fail(`${method} ${url}: ${await answer.text()}`);
  return answer.json();
}
const { client_id, client_secret } = JSON.parse(readFileSync(admin, "utf8"));
const form = new URLSearchParams({ grant_type: "client_credentials", client_id, client_secret });
const { access_token } = await (await fetch(`${server}/oauth/token`, { method: "POST", body: form })).json();
const api = (method, path, body) => send(method, server + path, body, { Authorization: `Bearer ${access_token}` });
const control = (name, body = {}) => send("POST", `${beds24}/control/${name}`, body);

async function until(what, pauseMs, isDone) {
  for (const end = Date.now() + 300_000; !(await isDone()); await sleep(pauseMs)) assert(Date.now() < end, `timed out: ${what}`);
}

async function timeMs(action) {
  const start = performance.now();
  await action();
  return performance.now() - start;
}

// Each night has other prices than the one before, so that no two can be sent as a range.
const season = { months: list(12, (month) => 900 + 20 * month), weekdays: list(7, (day) => 950 + 20 * day) };
const plan = (rate) => ({ name: `Price ${rate + 1}`, amount: 10_000 + 500 * rate, cancellation: { penalty_percent: 100 } });
const names = list(ROOM_TYPES, (index) => `Type ${index + 1}`);
const hotel = await api("POST", "/v1/properties", {
  reference: "connected", name: "City Hotel", city: "Reykjavík", country: "IS", latitude: 64.14, longitude: -21.9, time_zone: "Atlantic/Reykjavik", currency: "EUR",
  room_types: [
    ...names.map((name) => ({ name, rooms: 1, sleeps: 2, season, rate_plans: list(RATES, plan) })),
    // Holds take a room type that is not mapped, so that the sync has an end.
    { name: "Held", rooms: 10_000, sleeps: 2, rate_plans: [plan(0)] },
  ],
});
const connection = `/v1/properties/${hotel.id}/channel-connection`;
async function offer(name, night, page = "") {
  const { items, next_cursor } = await api("GET", `/v1/hotels/${hotel.id}/offers?check_in=${date(night)}&check_out=${date(night + 1)}&adults=2&limit=100${page}`);
  return items.find((one) => one.room_type_name === name)?.offer ?? offer(name, night, `&cursor=${next_cursor}`);
}

await control("settings", { creditLimit: CREDITS });
const { roomTypes } = await control("property", { name: hotel.name, currency: "EUR", roomTypes: names.map((name) => ({ name, qty: 1, maxPeople: 2 })) });
const nights = (room, first, last) => control("calendar", { roomId: room.id, from: date(first), to: date(last) });
await api("PUT", connection, { invite_code: (await control("invite")).code });
await until("the connection", 200, async () => (await api("GET", connection)).status === "off");
const mapped = ({ id, rate_plans }, room) => ({
  external_id: String(room.id), room_type_id: id, rates: rate_plans.map((rate, index) => ({ external_id: String(index + 1), rate_plan_id: rate.id })),
});
const mapping = { external_id: String(roomTypes[0].propertyId), rooms: roomTypes.map((room, index) => mapped(hotel.room_types[index], room)) };

console.log("| what | here | goal |\n|---|--:|---|");
const figure = (name, value, unit, goal) => console.log(`| ${name} | ${Number(value.toFixed(1))} ${unit} | ${goal ? `≤ ${goal}${value > goal ? " (missed)" : ""}` : ""} |`);

// The times of the holds that are made, one after the other, until `work` is done.
const held = await Promise.all(list(5, (night) => offer("Held", 10 + night)));
async function holdsDuring(work) {
  let isDone = false;
  const taken = [], done = work.finally(() => { isDone = true; });
  while (!isDone) {
    const hold = { offer: held[taken.length % held.length], guest: { name: "Ada Guest", email: "ada@guest.example" } };
    taken.push(await timeMs(() => api("POST", "/v1/reservations", hold)));
    await sleep(10);
  }
  await done;
  return taken;
}

await holdsDuring(sleep(1000));
const alone = await holdsDuring(sleep(seconds * 1000 / 6));
let status;
const sync = timeMs(async () => {
  await api("PATCH", connection, { mapping, active: true });
  await until("the first sync", 250, async () => {
    status = await api("GET", connection);
    assert(!status.failure, JSON.stringify(status.failure));
    return status.compared_at && !status.comparing && !status.backlog_nights;
  });
});
const beside = await holdsDuring(sync);
for (const room of roomTypes) {
  const open = (await nights(room, 0, NIGHTS - 1)).filter((night) => night.numAvail === 1 && list(RATES, (rate) => night[`price${rate + 1}`]).every(Boolean));
  assert.equal(open.length, NIGHTS, `the nights of ${room.name} with all prices`);
}
figure(`first sync of ${ROOM_TYPES} × ${RATES} × ${NIGHTS}, with the stand-in's time`, await sync / 1000, "s", 60);
figure("its cost at the stand-in", CREDITS - status.credits_left, "credits");
const usual = percentile(alone, 0.5);
figure("hold before it, median", usual, "ms");
figure(`longest delay of ${alone.length} holds before it`, percentile(alone, 1) - usual, "ms");
figure(`longest delay of ${beside.length} holds during it`, percentile(beside, 1) - usual, "ms", 50);

// Sales do not wait for one another. Each is timed from the start of its request.
const closings = await Promise.all(list(seconds * 4, async (index) => {
  await sleep(index * 250);
  const [room, night] = [roomTypes[index % ROOM_TYPES], 1 + (index * 37) % (NIGHTS - 1)];
  const sale = { offer: await offer(room.name, night), guest: { name: "Ada Guest" }, payment: "at_hotel" };
  return timeMs(async () => {
    await api("POST", `/v1/properties/${hotel.id}/reservations`, sale);
    await until("a sold room to be closed", 50, async () => (await nights(room, night, night))[0].numAvail === 0);
  });
}));
figure("a sold room is closed, median", percentile(closings, 0.5) / 1000, "s");
figure(`a sold room is closed, p99 of ${closings.length}`, percentile(closings, 0.99) / 1000, "s", 5);
