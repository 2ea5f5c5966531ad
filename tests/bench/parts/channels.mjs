// The connection to a channel manager, against the stand-in for Beds24: a large hotel without the credit limit, and 20 hotels with it.
import assert from "node:assert/strict";
import { startBeds24 } from "../support/beds24.mjs";
import { figure } from "../support/figures.mjs";
import { createHotel, inDays, offersPath, partner, roomType } from "../support/hotels.mjs";
import { size } from "../support/options.mjs";
import { profiled } from "../support/profile.mjs";
import { serve } from "../support/server.mjs";
import { cycle, inParallel, list, pacedDuring, percentile, sleep, timeMs, until } from "../support/timing.mjs";

const ROOM_TYPES = size(15, 2), RATES = 12, NIGHTS = 500, SALES = size(100, 4);
// The credits of an account and their period, and the part of it that is measured.
const HOTELS = size(20, 3), CREDITS = 100, PERIOD_SECS = 300, MEASURED_SECS = size(240, 10), SALE_EVERY_SECS = size(8, 2);
// By then, the writes of a first sync are no longer read back.
const SETTLED_SECS = size(105, 0);

export default async function channels([build]) {
  // Sales would hide the use of idle hotels, so each figure has an account of its own.
  const [idle, selling] = await Promise.all(["idle", "selling"].map((name) => sharedAccount(build, name)));
  await Promise.all([largeHotel(build), sleep(SETTLED_SECS * 1000)]);

  for (const { control } of [idle, selling]) await control("settings", { creditLimit: CREDITS });
  const spent = async () => (await idle.control("traffic")).credits, before = await spent();
  const [used, ...closings] = await Promise.all([
    sleep(MEASURED_SECS * 1000).then(async () => await spent() - before),
    ...list(MEASURED_SECS / SALE_EVERY_SECS, async (index) => {
      await sleep(index * SALE_EVERY_SECS * 1000);
      const { hotel, room } = cycle(selling.hotels, index);
      return closingMs(selling, hotel, room, 10 + index);
    }),
  ]);
  figure(`${HOTELS} hotels on one account: a sold room is closed, p99`, "s", percentile(closings, 0.99) / 1000, { max: 5 });
  figure(`Credits that they use while idle, of ${CREDITS}`, "", used * PERIOD_SECS / MEASURED_SECS, { max: size(CREDITS / 2, undefined) });
}

// A server and an account at Beds24, which has no limit yet.
async function connectable(build, name) {
  const { url: beds24, control } = await startBeds24(name);
  const server = await serve(build, { settings: { "channels.beds24_url": `${beds24}/v2` } });
  return { server, control, nights: (room, first, last) => control("calendar", { roomId: room.id, from: inDays(first), to: inDays(last) }) };
}

// Creates the hotel's first room types at Beds24, and connects it. `switchOn` ends with the first sync.
async function connect({ server: { api }, control }, hotel, types) {
  const path = `/v1/hotels/${hotel.id}/channel-connection`;
  const { id, roomTypes } = await control("property", { name: hotel.name, currency: "EUR", roomTypes: types.map(({ name }) => ({ name, qty: 1, maxPeople: 2 })) });
  await api("PUT", path, { invite_code: (await control("invite")).code });
  await until("the connection", async () => (await api("GET", path)).status === "off");
  await control("webhook", { propertyId: id, url: (await api("GET", path)).webhook_url });
  const rooms = roomTypes.map((room, index) => {
    const { id, rate_plans } = hotel.room_types[index];
    return { external_id: String(room.id), room_type_id: id, rates: rate_plans.map((rate, index) => ({ external_id: String(index + 1), rate_plan_id: rate.id })) };
  });
  const switchOn = async () => {
    await api("PATCH", path, { mapping: { external_id: String(id), room_mappings: rooms }, active: true });
    await until("the first sync", async () => {
      const status = await api("GET", path);
      assert(!status.failure, JSON.stringify(status.failure));
      return status.compared_at && !status.comparing && !status.backlog_nights;
    });
  };
  return { roomTypes, switchOn };
}

const offer = async ({ api }, hotel, { name }, night) => (await api("GET", offersPath(hotel, night, 1))).items.find((one) => one.room_type_name === name).offer;

// The time from the sale of a night's last room until Beds24 has closed it.
async function closingMs({ server, nights }, hotel, room, night) {
  const sale = { offer: await offer(server, hotel, room, night), guest: { name: "Ada Guest" }, payment_mode: "at_hotel" };
  const isClosed = async () => (await nights(room, night, night))[0].numAvail === 0;
  assert(!await isClosed(), "a night is closed before its sale");
  return timeMs(async () => {
    await server.api("POST", `/v1/hotels/${hotel.id}/reservations`, sale);
    await until("a sold room to be closed", isClosed, 50);
  });
}

// Small hotels on one account. Each has had a portal's booking, and its webhook.
async function sharedAccount(build, name) {
  const account = await connectable(build, name), types = [roomType(0, 1)];
  const hotels = await inParallel(HOTELS, 4, async (number) => {
    const hotel = await createHotel(account.server, `shared-${number}`, types);
    const { roomTypes: [room], switchOn } = await connect(account, hotel, types);
    await switchOn();
    await account.control("book", { channel: "booking", reference: String(4000 + number), rooms: [{ roomId: room.id, arrival: inDays(3), departure: inDays(4) }] });
    return { hotel, room };
  });
  return { ...account, hotels };
}

async function largeHotel(build) {
  const account = await connectable(build, "large"), { server, nights } = account;

  // Each night has other prices than the one before, so that no two can be sent as a range.
  const season = { month_factors: list(12, (month) => 900 + 20 * month), weekday_factors: list(7, (day) => 950 + 20 * day) };
  const types = list(ROOM_TYPES, (index) => ({ ...roomType(index, 1, RATES), season }));
  // Holds take a room type that is not mapped, so that the sync has an end.
  const unmapped = roomType(ROOM_TYPES, 10_000), hotel = await createHotel(server, "connected", [...types, unmapped]);
  const { hold } = await partner(server, [await offer(server, hotel, unmapped, 10)]);
  await hold();

  const { roomTypes, switchOn } = await connect(account, hotel, types), sync = timeMs(switchOn);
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
    return closingMs(account, hotel, cycle(roomTypes, index), 1 + (index * 37) % (NIGHTS - 1));
  }));
  figure("A sold room is closed there, p99", "s", percentile(closings, 0.99) / 1000, { max: 5 });
}
