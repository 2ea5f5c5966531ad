// The peer of holds and searches: ../monolith, on PostgreSQL with a cache that holds its tables.
import assert from "node:assert/strict";
import { chownSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { monolithProgram } from "./binaries.mjs";
import { date, dayOf, random } from "./hotels.mjs";
import { saturate } from "./http.mjs";
import { size, WORK } from "./options.mjs";
import { environment, run, start } from "./processes.mjs";
import { freePorts } from "./server.mjs";
import { list } from "./timing.mjs";

const INSTALLED = "/usr/lib/postgresql";
// As in schema.sql.
const [FIRST_NIGHT, NIGHTS, ROOM_TYPES, LARGE_CITIES] = [dayOf("2027-01-01"), size(365, 30), 6000, 40];
const below = random();

function stay(nights) {
  const arrival = FIRST_NIGHT + below(NIGHTS - nights);
  return { check_in: date(arrival), check_out: date(arrival + nights) };
}

const hold = () => ["/holds", "none", { room_type: 1 + below(ROOM_TYPES), ...stay(3), guest: `usr_${below(100_000)}` }];
const query = () => ({ city: 1 + below(LARGE_CITIES), guests: 1 + below(4), ...stay(1 + below(7)) });
const search = () => [`/hotels?${new URLSearchParams(query())}`];
// Each has the size of the pool with which it is fastest on two cores. About 6 % of the holds are answered with "sold out", and count.
export const HOLDS = { request: hold, pool: 12, refusedMax: 0.15 };
export const SEARCHES = { request: search, pool: 4, refusedMax: 0 };

async function startPostgres() {
  const tool = (name) => `${INSTALLED}/${Math.max(...readdirSync(INSTALLED).map(Number))}/bin/${name}`;
  const [data, owner] = [join(WORK, "postgres"), { cwd: WORK }];
  mkdirSync(data);
  // It refuses to run as root.
  if (process.getuid() === 0) {
    owner.uid = Number(await run("id", ["-u", "postgres"]));
    owner.gid = Number(await run("id", ["-g", "postgres"]));
    chownSync(data, owner.uid, owner.gid);
  }
  await run(tool("initdb"), ["-D", data, "-U", "postgres", "-E", "UTF8", "--locale", "C.UTF-8", "-A", "trust"], owner);
  const settings = ["-c", "listen_addresses=", "-c", "shared_buffers=1GB", "-k", data];
  await start("postgres", tool("postgres"), ["-D", data, ...settings], owner).printed(/ready to accept connections/);
  const psql = (...words) => run(tool("psql"), ["-h", data, "-U", "postgres", "-v", "ON_ERROR_STOP=1", ...words]);
  await psql(
    "-v",
    `nights=${NIGHTS}`,
    "-f",
    "tests/bench/monolith/schema.sql",
    "-c",
    "vacuum analyze",
    "-c",
    "checkpoint",
  );
  return data;
}

// A subject for `inTurns`, whose `load` returns the answers per second.
export async function startMonolith({ request, pool, refusedMax }) {
  const [program, address] = [monolithProgram(), `127.0.0.1:${freePorts()}`];
  const env = {
    ...environment,
    DATABASE_URL: `host=${await startPostgres()} user=postgres`,
    POOL: pool,
    LISTEN: address,
  };
  await start("monolith", program, [], { env }).printed(/^listening/);
  async function load(seconds) {
    const { count, failed, rate } = await saturate(`http://${address}`, list(50_000, request), seconds);
    assert(failed <= refusedMax * (count + failed), `the monolith has refused ${failed} requests, and served ${count}`);
    return { rate: (rate * (count + failed)) / count };
  }
  return { name: "monolith", load };
}
