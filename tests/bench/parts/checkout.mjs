// Guests book and pay through the pages of three nodes.
import assert from "node:assert/strict";
import { figure, inTurns, prepare } from "../support/figures.mjs";
import { guest } from "../support/guests.mjs";
import { createHotels, offers } from "../support/hotels.mjs";
import { hidden, ok, Visitor } from "../support/http.mjs";
import { size } from "../support/options.mjs";
import { profiled } from "../support/profile.mjs";
import { ONE_SHARD, serve } from "../support/server.mjs";
import { cycle, inParallel, medianMs, until } from "../support/timing.mjs";

const AT_ONCE = size(16, 2), GUESTS = size(240, 4);

// From the checkout page to the page of the booking. Returns the reservation's id.
async function checkOut(url, offer, { name, email }) {
  const visitor = new Visitor(url, { isRemote: true });
  const page = ok(await visitor.get(`/checkout?offer=${offer}`), 'name="once"');
  const form = { offer, name, email, payment_method: "pm_card_visa", booked: 0, csrf: hidden(page, "csrf"), once: hidden(page, "once") };
  let path = ok(await visitor.post("/checkout/book", form), "/bookings/").headers.location;
  // The waiting page reloads itself.
  if (path.includes("/paying")) path = await until("the payment", async () => ok(await visitor.get(path)).headers.location, 1000);
  ok(await visitor.get(path), "<main");
  visitor.leave();
  return path.match(/rsv_\w+/)[0];
}

async function setUp(build) {
  const server = await serve(build, { nodes: 3, settings: build.settings });
  const sealed = await offers(server, await createHotels(server, size(60, 4), 3), [10, 40, 70, 100]);
  await server.untilDelivered();
  let number = 0;
  const book = () => checkOut(server.edge(cycle(server.nodes, ++number)), cycle(sealed, number), guest(number));
  // The first bookings of a shard create its databases.
  await inParallel(GUESTS / 2, AT_ONCE, book);
  await server.untilDelivered();
  return { server, book };
}

async function measure({ server, book }) {
  const before = server.cpuMs();
  const ids = await profiled("checkout", server, () => inParallel(GUESTS, AT_ONCE, book).finally(() => server.untilDelivered()));
  const cpuMs = (server.cpuMs() - before) / GUESTS;
  for (const id of ids) assert.equal((await server.api("GET", `/v1/reservations/${id}`)).status, "confirmed");
  const aloneMs = await medianMs(size(7, 1), book);
  await server.untilDelivered();
  return { cpuMs, rate: 1000 / cpuMs, aloneMs };
}

export default async function checkout(builds) {
  const subjects = await prepare([...builds, { ...builds[0], name: "one shard", settings: ONE_SHARD }], setUp);
  // A round takes seconds, and rounds of one build differ by a third on a shared machine.
  const { cpuMs, rate, aloneMs } = await inTurns("checkouts", size(9, 1), subjects, measure);
  figure("Time for one guest alone", "ms", aloneMs);
  figure("CPU per checkout", "ms", cpuMs, { ratioMax: 0.5, headline: "CPU of a guest's checkout on three nodes" });
  figure("The same", "ms", cpuMs, { against: "one shard", ratioMax: 1.2 });
  figure("Confirmed bookings per CPU-second", "", rate, { ratioMin: 0.9 });
}
