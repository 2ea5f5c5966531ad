// The connection to a channel manager, against the stand-in for Beds24 without its credit limit.
import assert from "node:assert/strict";
import { standIn } from "../support/binaries.mjs";
import { figure } from "../support/figures.mjs";
import { createHotel, inDays, offersPath, partner, roomType } from "../support/hotels.mjs";
import { json, send } from "../support/http.mjs";
import { size } from "../support/options.mjs";
import { start } from "../support/processes.mjs";
import { profiled } from "../support/profile.mjs";
import { serve } from "../support/server.mjs";
import { cycle, list, pacedDuring, percentile, sleep, timeMs, until } from "../support/timing.mjs";

const ROOM_TYPES = size(15, 2), RATES = 12, NIGHTS = 500, SALES = size(100, 4);

export default async function channels([build]) {
  // The real one has machines of its own.
  const [beds24] = await start("beds24", "nice", [standIn()]).printed(/^http\S+/);
  const server = await serve(build, { settings: { "channels.beds24_url": `${beds24}/v2` } }), { api } = server;
  const control = async (name, body = {}) => json(await send("POST", `${beds24}/control/${name}`, body));
  const nights = (room, first, last) => control("calendar", { roomId: room.id, from: inDays(first), to: inDays(last) });

  // Each night has other prices than the one before, so that no two can be sent as a range.
  const season = { months: list(12, (month) => 900 + 20 * month), weekdays: list(7, (day) => 950 + 20 * day) };
  const types = list(ROOM_TYPES, (index) => ({ ...roomType(index, 1, RATES), season }));
  // Holds take a room type that is not mapped, so that the sync has an end.
  const unmapped = roomType(ROOM_TYPES, 10_000), hotel = await createHotel(server, "connected", [...types, unmapped]);
  const offer = async ({ name }, night) => (await api("GET", offersPath(hotel, night, 1))).items.find((one) => one.room_type_name === name).offer;
  const { hold } = await partner(server, [await offer(unmapped, 10)]);
  await hold();

  const connection = `/v1/properties/${hotel.id}/channel-connection`;
  await control("settings", { creditLimit: 1_000_000 });
  const { roomTypes } = await control("property", { name: hotel.name, currency: "EUR", roomTypes: types.map(({ name }) => ({ name, qty: 1, maxPeople: 2 })) });
  await api("PUT", connection, { invite_code: (await control("invite")).code });
  await until("the connection", async () => (await api("GET", connection)).status === "off");
  const rooms = roomTypes.map((room, index) => {
    const { id, rate_plans } = hotel.room_types[index];
    return { external_id: String(room.id), room_type_id: id, rates: rate_plans.map((rate, index) => ({ external_id: String(index + 1), rate_plan_id: rate.id })) };
  });

  const sync = timeMs(async () => {
    await api("PATCH", connection, { mapping: { external_id: String(roomTypes[0].propertyId), rooms }, active: true });
    await until("the first sync", async () => {
      const status = await api("GET", connection);
      assert(!status.failure, JSON.stringify(status.failure));
      return status.compared_at && !status.comparing && !status.backlog_nights;
    });
  });
  const holds = await profiled("channels", server, () => pacedDuring(sync, size(50, 5), () => hold()));
  assert.equal(holds.failed, 0);
  for (const room of roomTypes) {
    const open = (await nights(room, 0, NIGHTS - 1)).filter((night) => night.numAvail === 1 && list(RATES, (rate) => night[`price${rate + 1}`]).every(Boolean));
    assert.equal(open.length, NIGHTS, `the nights of ${room.name} with all prices`);
  }
  figure("First sync", "s", await sync / 1000, { max: 60 });
  figure("The slowest hold meanwhile", "ms", holds.max, { max: 50 });

  // Four sales a second, each of a night's last room.
  const closings = await Promise.all(list(SALES, async (index) => {
    await sleep(index * 250);
    const [room, night] = [cycle(roomTypes, index), 1 + (index * 37) % (NIGHTS - 1)];
    const sale = { offer: await offer(room, night), guest: { name: "Ada Guest" }, payment: "at_hotel" };
    return timeMs(async () => {
      await api("POST", `/v1/properties/${hotel.id}/reservations`, sale);
      await until("a sold room to be closed", async () => (await nights(room, night, night))[0].numAvail === 0, 50);
    });
  }));
  figure("A sold room is closed there, p99", "s", percentile(closings, 0.99) / 1000, { max: 5 });
}
