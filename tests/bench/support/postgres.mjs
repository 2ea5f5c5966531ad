// PostgreSQL with its default configuration, running the bare transaction of a hold.
import { chownSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { WORK } from "./options.mjs";
import { run, start } from "./processes.mjs";

const INSTALLED = "/usr/lib/postgresql";

// Returns its version, and a function that measures transactions per second: the better of 16 and 64 clients.
export async function startPostgres() {
  const version = Math.max(...readdirSync(INSTALLED).map(Number)), tool = (name) => `${INSTALLED}/${version}/bin/${name}`;
  const data = join(WORK, "postgres"), owner = { cwd: WORK };
  mkdirSync(data);
  // It refuses to run as root.
  if (process.getuid() === 0) {
    Object.assign(owner, { uid: Number(await run("id", ["-u", "postgres"])), gid: Number(await run("id", ["-g", "postgres"])) });
    chownSync(data, owner.uid, owner.gid);
  }
  await run(tool("initdb"), ["-D", data, "-U", "postgres", "-E", "UTF8", "--locale", "C.UTF-8", "-A", "trust"], owner);
  await start("postgres", tool("postgres"), ["-D", data, "-c", "listen_addresses=", "-k", data], owner).printed(/ready to accept connections/);
  const client = (name, file, ...words) => run(tool(name), ["-h", data, "-U", "postgres", "-f", `tests/bench/postgres/${file}`, ...words, "postgres"]);
  await client("psql", "schema.sql", "-v", "ON_ERROR_STOP=1", "-c", "checkpoint");
  const rate = async (clients, seconds) => Number((await client("pgbench", "hold.sql", "-n", "-c", clients, "-j", 2, "-T", seconds)).match(/^tps = ([\d.]+)/m)[1]);
  return { version, transactions: async (seconds) => Math.max(await rate(16, seconds), await rate(64, seconds)) };
}
