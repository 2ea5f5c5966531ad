// An inn that gets no requests. All servers rest side by side.
import { each, figure, prepare } from "../support/figures.mjs";
import { bookedHotel } from "../support/hotels.mjs";
import { size } from "../support/options.mjs";
import { memoryMB } from "../support/processes.mjs";
import { serve } from "../support/server.mjs";
import { idleDay, measureUpkeep } from "../support/upkeep.mjs";

const INN = { rooms: 12, types: 1, plans: 1, bookingsPerRoom: 25 };
const IDLE_MS = size(600_000, 2000);

async function setUp(build, settings) {
  const server = await serve(build, { settings });
  return { server, hotelId: (await bookedHotel(server, "inn", INN)).id };
}

export default async function idle(builds) {
  const subjects = await prepare(builds, setUp);
  // Ten minutes would miss the hourly reconciliation with the bank. A twin does it 60 times as often, so it adds 59 days' worth to a day.
  const twins = await prepare(builds, (build) => setUp(build, { "payments.reconcile_every": "1m" }));
  const [rest, twin] = await Promise.all([subjects, twins].map((servers) => idleDay(servers, IDLE_MS)));
  const memory = each(subjects, ({ server }) => memoryMB(server.pid(), "RssAnon"));
  const { daily } = await measureUpkeep(subjects);
  const hourly = (key, name) => Math.max(0, twin[key][name] - rest[key][name]) / 59;
  const day = (key) => each(subjects, ({ name }) => rest[key][name] + hourly(key, name) + daily(key)[name]);
  figure("An idle day", "CPU-s", day("seconds"), { ratioMax: 0.25 });
  figure("Its upkeep", "CPU-s", daily("seconds"));
  figure("Written on that day", "MB", day("written"));
  figure("Private memory", "MB", memory);
}
