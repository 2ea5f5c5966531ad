// The hotels of the benchmark, their bookings, and a partner that holds their rooms.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { guest } from "./guests.mjs";
import { json, ok, send } from "./http.mjs";
import { cycle, inParallel, list, timeMs } from "./timing.mjs";

// Days count from 1970.
const DAY_MS = 86_400_000;
export const TODAY = Math.floor(Date.now() / DAY_MS);
export const date = (day) => new Date(day * DAY_MS).toISOString().slice(0, 10);
export const dayOf = (text) => Date.parse(text) / DAY_MS;
export const inDays = (days) => date(TODAY + days);
export const stay = (days, nights) => `check_in=${inDays(days)}&check_out=${inDays(days + nights)}`;

// A seeded generator of numbers below a bound, so that all builds get the same data.
export function random(state = 1) {
  return (bound) => (state = (state * 48_271) % 2_147_483_647) % bound;
}

export const roomType = (index, rooms, plans = 1) => ({
  name: `Type ${index + 1}`, rooms, sleeps: 2,
  rate_plans: list(plans, (plan) => ({ name: `Rate ${plan + 1}`, amount: 10_000 + 500 * plan, cancellation: { free_until_hours: 24, fee_percent: 100 } })),
});

// A zone in which it is about noon, so that no business day ends during the run. The sign of these zones is inverted.
const HOURS_BEHIND = new Date().getUTCHours() - 12;
export const ZONE = `Etc/GMT${HOURS_BEHIND < 0 ? "" : "+"}${HOURS_BEHIND}`;

export const createHotel = (server, reference, room_types, more) => server.api("POST", "/v1/hotels", {
  reference, name: `Hotel ${reference}`, city: "Lisbon", country: "PT", latitude: 38.72, longitude: -9.14, time_zone: ZONE, currency: "EUR",
  acknowledged_uncertified: ["cash", "invoices"], room_types, ...more,
});

// Gives each room of a hotel a number.
export async function numberRooms(server, hotel) {
  const rooms = hotel.room_types.flatMap((type, floor) => list(type.rooms, (door) => ({ type, number: `${String.fromCharCode(65 + floor)}${door + 1}` })));
  for (const { type, number } of rooms) await server.api("POST", `/v1/hotels/${hotel.id}/rooms`, { number, room_type_id: type.id });
  return rooms;
}

// Hotels with so many numbered `rooms` of each type. Without that number, they have only counts, and never sell out.
export const createHotels = (server, count, types, rooms) => inParallel(count, 16, async (number) => {
  const hotel = await createHotel(server, `bench-${number}`, list(types, (type) => roomType(type, rooms ?? 100_000)), { taxes: [{ name: "VAT", percent: 6, included: true }] });
  if (rooms) await numberRooms(server, hotel);
  return hotel;
});

export const offersPath = (hotel, days, nights) => `/v1/hotels/${hotel.id}/offers?${stay(days, nights)}&guests=2&rooms=1`;

// The sealed offers of the hotels for stays of three nights, shuffled. `arrivals` are days from today.
export async function offers(server, hotels, arrivals) {
  const paths = hotels.flatMap((hotel) => arrivals.map((days) => offersPath(hotel, days, 3))), below = random();
  const items = (await inParallel(paths.length, 4, async (index) => json(await send("GET", server.url + paths[index])).items.map(({ offer }) => offer))).flat();
  assert(items.length, "no offers");
  return items.map((offer) => [below(2 ** 30), offer]).sort(([one], [other]) => one - other).map(([, offer]) => offer);
}

// An offer for one night, on the first day with a free room from so many `days` ahead.
export async function offerFor(server, id, days) {
  for (let day = days; day < days + 30; day++) {
    const { items } = await server.api("GET", offersPath({ id }, day, 1));
    if (items.length) return items[0].offer;
  }
  assert.fail(`no offer from ${inDays(days)}`);
}

// A booking by staff.
export const book = (server, id, offer) => server.api("POST", `/v1/hotels/${id}/reservations`, { offer, guest: { name: "Ada Guest" }, payment_mode: "at_hotel" });

// A partner that holds the offers in turn: one with `hold`, or with `requests` for `saturate`. It can be used for ten minutes.
export async function partner(server, offers) {
  const client = await server.api("POST", "/v1/clients", { name: "Partner", scope: "reservations:read reservations:write", grant_types: ["client_credentials"] });
  const Authorization = await server.authorize(client), path = "/v1/reservations";
  const bodies = offers.map((offer, index) => ({ offer, guest: { name: "Ada Guest", email: `ada${index}@guest.example` } }));
  let next = 0;
  return {
    requests: bodies.map((body) => [path, Authorization, body]),
    hold: async (url = server.url) => ok(await send("POST", url + path, cycle(bodies, next++), { Authorization, "Idempotency-Key": randomUUID() })),
  };
}

// Each room is booked from so many days `ahead` back into the past. Two in five bookings are cancelled, and one guest in three has two.
export function history(rooms, perRoom, below = random(), ahead = 90) {
  let count = 0;
  const bookings = rooms.flatMap(({ type, number }) => {
    let free = TODAY + ahead;
    return list(perRoom, () => {
      const nights = 1 + below(5), isCancelled = below(5) < 2, first = free - nights;
      if (!isCancelled) free = first - below(2);
      const status = isCancelled ? "cancelled" : first >= TODAY ? "confirmed" : first + nights < TODAY ? "checked_out" : "checked_in";
      const room = status === "checked_in" ? number : "";
      return { first, nights, cents: 6_000 + below(12_000), type: type.name, status, room, ...guest(count++ % 60_000) };
    });
  });
  // Guests in house come first, so that their rooms are not assigned to others.
  return bookings.sort((one, other) => !one.room - !other.room);
}

// Returns the time of the import.
export function importBookings(server, hotel, bookings) {
  const file = `${server.data}.csv`;
  const row = ({ first, nights, cents, type, status, room, name, email, phone }, index) =>
    [index + 1, date(first), date(first + nights), type, 2, (cents * nights / 100).toFixed(2), status, cycle(["Direct", "Online TA"], index), room, name, email, phone];
  writeFileSync(file, ["reference,check_in,check_out,room_type,adults,total,status,source,room,name,email,phone", ...bookings.map(row)].join("\n"));
  return timeMs(() => server.command("import", "reservations", file, "--hotel", hotel.id));
}

// A hotel in operation: it has numbered rooms, and imported bookings.
export async function bookedHotel(server, reference, { rooms: count, types, plans, bookingsPerRoom }) {
  const hotel = await createHotel(server, reference, list(types, (type) => roomType(type, Math.floor((count + type) / types), plans)));
  const [property, desk] = [`/v1/hotels/${hotel.id}`, `/desk/${hotel.id}`];
  const bookings = history(await numberRooms(server, hotel), bookingsPerRoom), importMs = await importBookings(server, hotel, bookings);
  return { ...hotel, property, desk, bookings, importMs, inHouse: bookings.find((one) => one.room && one.first + one.nights > TODAY) };
}

// Sets new prices for 500 days in all rate plans of one room type. Each `round` takes the next type.
export function reprice(server, hotel, round) {
  const { id, rate_plans } = cycle(hotel.room_types, round);
  const updates = list(100, (period) => ({
    from: inDays(1 + 5 * period), to: inDays(5 + 5 * period),
    prices: rate_plans.map((plan, index) => ({ rate_plan_id: plan.id, amount: 9_000 + 500 * index + 10 * period + round })),
  }));
  return server.send("PUT", `${hotel.property}/calendar`, { room_types: [{ room_type_id: id, updates }] });
}
