// A hotel of the sweep on a server of its own: that of the API's examples, with numbered rooms and a past.
import { mkdirSync, writeFileSync } from "node:fs";
import { date, history, importBookings, numberRooms, random, TODAY, ZONE } from "../support/hotels.mjs";
import { size } from "../support/options.mjs";
import { serve } from "../support/server.mjs";
import { inParallel, sleep } from "../support/timing.mjs";
import { commandsOf } from "./commands.mjs";
import { exampleOf } from "./operations.mjs";
import { Scene } from "./scene.mjs";
import { operationsOf, script } from "./script.mjs";

// Half of the rooms have bookings. The others are for the cases.
export const BOOKINGS_PER_ROOM = 25;
export const LIVED_DAYS = size(14, 2);
export const BOOKED_DAYS = 20;

// The desk checks guests out and in, and the test clock closes the day. Imported stays get no automatic invoices.
async function liveDay(server, id, day, invoice) {
  const each = async (list, action) => {
    const { items } = await server.api("GET", `/v1/hotels/${id}/${list}?date=${date(day)}`);
    await inParallel(items.length, 8, (index) => action(items[index].reservation_id));
  };
  await each("departures", async (reservation_id) => {
    await server.api("POST", "/v1/payments", { reservation_id, payment_method: "cash" });
    await server.api("POST", `/v1/reservations/${reservation_id}/check-out`, {});
    await server.api("POST", `/v1/reservations/${reservation_id}/invoices`, invoice);
  });
  await each("arrivals", (reservation) => server.api("POST", `/v1/reservations/${reservation}/check-in`));
  const now = new Date(Date.now() + ((day + 1 - TODAY) * 24 + 4) * 3_600_000);
  await server.api("POST", `/v1/test-clocks/${id}/advance`, { now });
}

// Waits until the services have each other's events, but not long: a row that is retried stays in its outbox.
async function settle(server) {
  const isBusy = async () => (await server.api("GET", "/v1/cluster/groups")).items.some(({ outbox }) => outbox);
  for (let tries = 0; tries < 30 && (await isBusy()); tries++) await sleep(10);
}

// Some forms need a recent sign-in.
async function keepSignedIn(scene) {
  if (Date.now() < scene.hotel.signInAt) return;
  await scene.run("POST /sign-in (staff)");
  scene.hotel.signInAt = Date.now() + 120_000;
}

// The last argument has the stand-ins for other servers.
export async function openHotel(build, rooms, seed, { receiver, beds24, channelAccount }) {
  const server = await serve(build, { settings: { ...script.settings, "channels.beds24_url": `${beds24}/v2` } });
  const [operations, commands] = [await operationsOf(server), await commandsOf(build.program)];
  const example = exampleOf(operations.createHotel);
  const own = { reference: "swept", time_zone: ZONE, email: "desk@example.org" };
  const definition = { ...example, ...own, room_types: [{ ...example.room_types[0], rooms }] };
  const created = await server.api("POST", "/v1/hotels", definition);
  const [{ id: rmt, rate_plans }] = created.room_types;
  const booked = (await numberRooms(server, created)).slice(rooms / 2);
  await importBookings(server, created, history(booked, 2 * BOOKINGS_PER_ROOM, random(seed), LIVED_DAYS + BOOKED_DAYS));
  await server.api("POST", "/v1/test-clocks", { hotel_id: created.id });
  const invoice = exampleOf(operations.createInvoice);
  for (let day = 0; day < LIVED_DAYS; day++) await liveDay(server, created.id, TODAY + day, invoice);

  const [scratch, hotels_file] = [`${server.data}.scratch`, `${server.data}.jsonl`];
  mkdirSync(scratch);
  writeFileSync(hotels_file, JSON.stringify(definition));
  const door = (await server.api("GET", `/v1/hotels/${created.id}/rooms`)).items[0].id;
  const values = { htl: created.id, rmt, rpl: rate_plans[0].id, door, receiver, scratch, hotels_file };
  const originals = {
    [`/v1/hotels/${created.id}`]: { ...created, room_types: undefined },
    [`/v1/hotels/${created.id}/room-types/${rmt}/rate-plans/${values.rpl}`]: rate_plans[0],
  };
  const hotel = { server, operations, commands, definition, originals, values, channelAccount, cookies: {} };
  Object.assign(hotel, { today: TODAY + LIVED_DAYS, settle: () => settle(server) });
  const scene = new Scene(hotel, 0);
  values.staff_email = scene.values.staff_email = await scene.fill("lukasz@example.org");
  await scene.runAll(["verifyEmail", "administrator"]);
  await keepSignedIn(scene);
  await server.untilIdle();
  return hotel;
}

// Takes back what a case has done, as far as the API can. Most of these requests find nothing to do, and are refused.
export async function tidy(scene) {
  const { server, hotel, created, values } = scene;
  const reservations = created
    .filter((path) => path.includes("/reservations/rsv_"))
    .map((path) => path.match(/rsv_\w+/)[0]);
  for (const id of new Set([...reservations, values.rsv].filter(Boolean))) {
    for (const name of ["undoCheckOut", "undoCheckIn", "cancelReservation"]) {
      const { method, path } = hotel.operations[name];
      await server.send(method, path.replace("{reservation_id}", id), exampleOf(hotel.operations[name]));
    }
  }
  for (const path of created.toReversed()) await server.send("DELETE", path);
  for (const path of await scene.fill(script.sweep.tidy)) {
    const { items } = JSON.parse((await server.send("GET", path)).body);
    for (const one of items?.map(({ id }) => `${path}/${id}`) ?? [path]) await server.send("DELETE", one);
  }
  await server.api("POST", "/v1/hotels/import", [hotel.definition]);
  // An import keeps the values that it does not name.
  for (const [path, original] of Object.entries(hotel.originals)) await server.api("PATCH", path, original);
  await keepSignedIn(scene);
}
