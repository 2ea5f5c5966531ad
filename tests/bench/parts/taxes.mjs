// A new rate of VAT at a hotel with 10,000 bookings, while a partner holds its rooms.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { figure } from "../support/figures.mjs";
import { guest } from "../support/guests.mjs";
import { createHotel, inDays, offers, partner, roomType } from "../support/hotels.mjs";
import { size } from "../support/options.mjs";
import { profiled } from "../support/profile.mjs";
import { serve } from "../support/server.mjs";
import { list, pacedDuring, sleep, timeMs, until } from "../support/timing.mjs";

const BOOKINGS = size(10_000, 100);
const vat = (percent) => ({ taxes: [{ name: "VAT", percent, included: true }] });

export default async function taxes([build]) {
  const server = await serve(build), hotel = await createHotel(server, "taxed", [roomType(0, 100_000)], vat(9));
  const property = `/v1/properties/${hotel.id}`, file = `${server.data}.csv`;
  const row = (index) => [index + 1, inDays(2 + index % 300), inDays(5 + index % 300), "Type 1", 2, "327.00", "confirmed", guest(index).name];
  writeFileSync(file, ["reference,check_in,check_out,room_type,adults,total,status,name", ...list(BOOKINGS, row)].join("\n"));
  await server.command("import", "reservations", file, "--hotel", hotel.id);
  const { hold } = await partner(server, await offers(server, [hotel], list(50, (index) => 10 + 3 * index)));
  // Otherwise a cold start would count as a delay.
  await hold();
  await server.untilIdle();

  const preview = timeMs(async () => assert.equal((await server.api("PATCH", `${property}?dry_run=true`, vat(21))).tax_change.count, BOOKINGS));
  const early = await pacedDuring(preview, size(40, 4), () => hold());
  const progress = () => server.api("GET", `${property}/tax-change`);
  const work = timeMs(async () => {
    await server.api("PATCH", property, vat(21));
    await until("the bookings to get the new rate", async () => (await progress()).remaining_count === 0, 500);
  });
  // The events of the last bookings can delay holds too.
  const withEvents = work.then(() => sleep(size(5_000, 0)));
  const holds = await profiled("taxes", server, () => pacedDuring(withEvents, size(40, 4), () => hold()));
  assert.equal((await progress()).changed_count, BOOKINGS);
  figure("Preview of a new rate of VAT", "s", await preview / 1000);
  figure("The slowest hold during the preview", "ms", early.max, { max: 100 });
  figure(`Re-taxing ${BOOKINGS.toLocaleString("en")} bookings`, "s", await work / 1000, { max: 60 });
  figure("The slowest hold during re-taxing", "ms", holds.max, { max: 100 });
  figure("Failed holds", "", early.failed + holds.failed, { max: 0 });
}
