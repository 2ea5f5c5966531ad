// The server's CPU for a guest's checkout, and for a charge on a long folio.
import { figure, inTurns, prepare } from "../support/figures.mjs";
import { book, createHotel, offerFor, roomType, stay } from "../support/hotels.mjs";
import { hidden, ok, Visitor } from "../support/http.mjs";
import { size } from "../support/options.mjs";
import { cpuAndMemory } from "../support/processes.mjs";
import { profiled } from "../support/profile.mjs";
import { serve } from "../support/server.mjs";
import { inParallel, median, until } from "../support/timing.mjs";

const GUESTS = size(20, 2);
const LINES = size(1000, 20);

async function setUp(build) {
  const server = await serve(build, { settings: { "backups.enabled": false } });
  const { id } = await createHotel(server, "costs", [roomType(0, 50, 2), roomType(1, 50, 2)]);
  await server.untilIdle();
  return { server, id };
}

// From the hotel's page to the confirmation. The payment at the sandbox bank, the emails and their documents count too.
async function checkout({ server, id }, number) {
  const guest = new Visitor(server.url);
  const offer = hidden(ok(await guest.get(`/hotels/${id}?${stay(10 + number, 2)}&guests=2&rooms=1`)), "offer");
  const form = ok(await guest.get(`/checkout?offer=${offer}`));
  const typed = { name: "Ada Guest", email: `ada${number}@guest.example`, payment_method: "pm_card_visa", booked: 0 };
  const fields = { ...typed, offer, csrf: hidden(form, "csrf"), once: hidden(form, "once") };
  const paying = ok(await guest.post("/checkout/book", fields), "/paying").headers.location;
  const booking = await until("the payment", async () => ok(await guest.get(paying)).headers.location);
  ok(await guest.get(booking), "is confirmed");
}

async function checkouts(subject, round) {
  const { server } = subject;
  const all = () => inParallel(GUESTS, 1, (index) => checkout(subject, round * GUESTS + index));
  const { ms } = await cpuAndMemory(server.pid(), () =>
    profiled("checkout", server, all).then(() => server.untilDelivered()),
  );
  return { ms: ms / GUESTS };
}

async function charges({ server, id }) {
  const stayToday = async () => (await book(server, id, await offerFor(server, id, 0))).id;
  const line = { amount: 450, description: "Lemonade", tax_percent: 0 };
  const charge = (reservation) => server.api("POST", `/v1/reservations/${reservation}/folio/lines`, line);
  const cost = async (reservation) => (await cpuAndMemory(server.pid(), () => charge(reservation))).ms;
  const [longStay, empty, long] = [await stayToday(), [], []];
  await profiled("long folio", server, () => inParallel(LINES, 1, () => charge(longStay)));
  await server.untilIdle();
  while (long.length < size(21, 1)) {
    empty.push(await cost(await stayToday()));
    long.push(await cost(longStay));
  }
  return { empty: median(empty), long: median(long) };
}

export default async function costs(builds) {
  const subjects = await prepare(builds, setUp);
  const { ms } = await inTurns("checkouts", size(5, 1), subjects, checkouts);
  figure("A guest's whole checkout", "ms", ms, { ratioMax: 0.7 });
  const { empty, long } = await inTurns("charges", 1, subjects, charges);
  figure("A charge on an empty folio", "ms", empty);
  const title = `A charge on a folio of ${LINES.toLocaleString("en")} lines`;
  figure(title, "ms", { now: long?.now, empty: empty?.now }, { against: "empty", ratioMax: 2 });
}
