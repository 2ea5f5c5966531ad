// A server, or a cluster on this machine.
import { appendFileSync, copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hidden, json, ok, send, Visitor } from "./http.mjs";
import { WORK } from "./options.mjs";
import { cpuMs, run, start } from "./processes.mjs";
import { list, sleep, sum, until } from "./timing.mjs";
import { TLS } from "./tls.mjs";

const PORTS_PER_SERVER = 10;
let nextPort = Number(process.env.BENCH_PORT ?? 18_400);
// The first of ten ports that nothing else in this run has.
export const freePorts = () => nextPort += PORTS_PER_SERVER;

export const ONE_SHARD = { "services.reservations.shards": 1, "services.payments.shards": 1 };

// Starts a build on an empty store.
export async function serve(build, options) {
  const server = new Server(build, options);
  await server.start();
  if (server.nodes.length > 1) await server.untilWhole();
  // Otherwise the first daily check would begin after a minute, during a measurement.
  await server.command("check");
  return server;
}

export class Server {
  #admin = { renewAt: 0 };

  // Apart from TLS and `settings`, only the limit of a partner's unpaid holds differs from the defaults.
  constructor(build, { nodes = 1, demo = false, tls = true, settings = {}, data } = {}) {
    const port = freePorts();
    Object.assign(this, { build, demo, tls, port, data: data ?? join(WORK, String(port)), nodes: list(nodes, (index) => `n${index + 1}`) });
    const all = { ...tls && { "http.certificate": TLS.certificate, "http.certificate_key": TLS.key }, "reservations.client_unpaid_holds_default": 1_000_000, ...settings };
    writeFileSync(`${this.data}.toml`, Object.entries(all).map(([key, value]) => `${key} = ${JSON.stringify(value)}\n`).join(""));
    this.url = this.edge("n1");
  }

  edge = (node) => `${this.tls ? "https" : "http"}://127.0.0.1:${this.port + Number(node.slice(1)) - 1}`;
  pid = (node) => this.nodes.length > 1 ? Number(readFileSync(join(this.data, node, "pid"))) : this.process.pid;
  pids = () => this.nodes.map(this.pid);
  cpuMs = () => sum(this.pids().map(cpuMs));
  command = (...words) => run(this.build.program, [...words, "--admin", join(this.data, "admin.json"), "--url", this.url]);
  api = async (method, path, body) => json(await this.send(method, path, body));
  status = () => this.api("GET", "/v1/cluster");

  async start() {
    const words = ["serve", "--data", this.data, "--config", `${this.data}.toml`, "--http", `127.0.0.1:${this.port}`];
    if (this.nodes.length > 1) words.push("--nodes", this.nodes.length);
    if (!this.demo) words.push("--no-demo");
    this.#admin.renewAt = 0;
    this.process = start(`server-${this.port}`, this.build.program, words);
    await this.process.printed(/^Auberge is ready/m);
  }

  async startNode(node, config = join(this.data, "nodes.toml")) {
    start(`server-${this.port}-${node}`, this.build.program, ["node", "--config", config, "--name", node]);
    await until(`${node} to be ready`, () => send("GET", `${this.edge(node)}/readyz`).then(({ status }) => status === 200, () => false));
  }

  async addNode() {
    const node = `n${this.nodes.length + 1}`, authority = join(this.data, "authority"), config = join(this.data, `${node}.toml`);
    await run(this.build.program, ["cert", "node", node, "--dir", authority, "--address", "127.0.0.1"]);
    copyFileSync(join(this.data, "nodes.toml"), config);
    appendFileSync(config, `
      [nodes.${node}]
      link = "127.0.0.1:${this.port + PORTS_PER_SERVER - 1}"
      http = "${new URL(this.edge(node)).host}"
      certificates = "${join(authority, node)}"
      data = "${join(this.data, node)}"`);
    await this.startNode(node, config);
    this.nodes.push(node);
  }

  // The Authorization header of an OAuth client, which is valid for ten minutes.
  async authorize({ client_id, client_secret }) {
    const form = new URLSearchParams({ grant_type: "client_credentials", client_id, client_secret });
    return `Bearer ${json(await send("POST", `${this.url}/oauth/token`, form)).access_token}`;
  }

  credentials = () => JSON.parse(readFileSync(join(this.data, "admin.json")));

  // The Authorization header of the administrator.
  authorization() {
    if (Date.now() > this.#admin.renewAt) this.#admin = { header: this.authorize(this.credentials()), renewAt: Date.now() + 120_000 };
    return this.#admin.header;
  }

  // Sends a request as the administrator.
  send = async (method, path, body) => send(method, this.url + path, body, { Authorization: await this.authorization() });

  // A new manager of a hotel, signed in.
  async manager(hotelId) {
    const [email, password] = [`${Date.now()}@staff.example`, "front desk at night"], outbox = join(this.data, "outbox");
    ok(await send("POST", `${this.url}/v1/users`, { email, password, name: "Clara Clerk" }));
    const mails = () => readdirSync(outbox).filter((name) => name.endsWith(".eml")).map((name) => readFileSync(join(outbox, name), "latin1").replace(/=\r?\n/g, ""));
    const [, token] = await until("an email", () => existsSync(outbox) && mails().find((text) => text.includes(email))?.match(/verify-email\?token=3D([\w.~-]+)/));
    ok(await send("POST", `${this.url}/v1/users/verify-email`, { token }));
    await this.api("PUT", "/v1/users/roles", { email, administrator: false, hotel_ids: [hotelId], role: "manager" });
    const visitor = new Visitor(this.url), page = ok(await visitor.get("/sign-in"));
    ok(await visitor.post("/sign-in", { csrf: hidden(page, "csrf"), once: hidden(page, "once"), email, password }));
    return visitor;
  }

  untilWhole = () => until("a whole cluster", async () => {
    const status = await this.status().catch(() => null);
    const isWhole = ({ leader, replicas, replicas_wanted }) => leader && replicas.filter(({ up, lag }) => up && lag < 100).length >= Math.min(replicas_wanted, 3);
    return status?.nodes.every(({ state }) => state === "up") && !status.moves.length && status.groups.every(isWhole);
  });

  // Waits until events and emails are delivered. It asks twice, because a message can pass between two groups while their status is read.
  async untilDelivered() {
    let quiet = 0;
    await until("empty outboxes", async () => (quiet = (await this.status()).groups.some(({ outbox }) => outbox) ? 0 : quiet + 1) === 2, 250);
  }

  // Also waits for timers, flushes and compactions: until each node uses at most a tenth of a core.
  async untilIdle() {
    await this.untilDelivered();
    await until("an idle server", async () => {
      const before = this.cpuMs();
      await sleep(500);
      return this.cpuMs() - before <= 50 * this.nodes.length;
    }, 0);
  }
}
