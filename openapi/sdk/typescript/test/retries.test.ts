import assert from "node:assert/strict";
import { test } from "node:test";
import { ConnectionError } from "auberge";
import { drop, hang, json, problem, Server } from "./server.js";

const reservation = json(201, { id: "rsv_1" });
const body = { offer: "v4.local.x", guest: { name: "Ann", email: "ann@example.org" } };

test("a dropped connection and temporary errors are retried with the same idempotency key", async (context) => {
  const { server, auberge } = await Server.start(context);
  server.next(drop, problem(503, "unavailable"), problem(502, "unavailable"), reservation);
  assert.equal((await auberge.reservations.create(body)).id, "rsv_1");
  const keys = server.requests.map((request) => request.headers["idempotency-key"]);
  assert.equal(keys.length, 4);
  assert.match(String(keys[0]), /^[0-9a-f-]{36}$/);
  assert.equal(new Set(keys).size, 1);
  assert.deepEqual(JSON.parse(server.requests[3]?.body ?? ""), body);
});

test("calls have different keys, and a key of the caller is used", async (context) => {
  const { server, auberge } = await Server.start(context);
  server.next(reservation, reservation, reservation);
  await auberge.reservations.create(body);
  await auberge.reservations.create(body);
  await auberge.reservations.create(body, { idempotencyKey: "order-7" });
  const keys = server.requests.map((request) => request.headers["idempotency-key"]);
  assert.notEqual(keys[0], keys[1]);
  assert.equal(keys[2], "order-7");
});

test("there are four tries at most", async (context) => {
  const { server, auberge } = await Server.start(context);
  const busy = problem(503, "unavailable");
  server.next(busy, busy, busy, busy, json(200, {}));
  await assert.rejects(auberge.hotels.get("htl_1"), { code: "unavailable" });
  assert.equal(server.requests.length, 4);
});

test("Retry-After is the pause, as seconds or as a date", async (context) => {
  const { server, auberge } = await Server.start(context);
  server.next(problem(429, "rate-limited", {}, { "Retry-After": "1" }), json(200, {}));
  let began = performance.now();
  await auberge.hotels.get("htl_1");
  assert(performance.now() - began >= 990);

  const date = new Date(Date.now() + 2000).toUTCString();
  server.next(problem(429, "rate-limited", {}, { "Retry-After": date }), json(200, {}));
  began = performance.now();
  await auberge.hotels.get("htl_1");
  assert(performance.now() - began >= 900);
});

test("a long Retry-After is left to the caller", async (context) => {
  const { server, auberge } = await Server.start(context);
  server.next(problem(429, "rate-limited", {}, { "Retry-After": "3600" }));
  await assert.rejects(auberge.hotels.get("htl_1"), { code: "rate-limited", retryAfter: 3600 });
  assert.equal(server.requests.length, 1);
});

test("what is not safe to repeat is tried once", async (context) => {
  const { server, auberge } = await Server.start(context);
  server.next(drop, json(200, {}));
  await assert.rejects(auberge.reservations.update("rsv_1", { requests: null }), ConnectionError);
  server.next(problem(503, "unavailable"), json(200, {}));
  // The reply is a secret, so the server refuses a key.
  await auberge.clients.rotateSecret("cli_1");
  await assert.rejects(auberge.clients.rotateSecret("cli_1"), { status: 503 });
  assert.equal(server.requests.length, 3);
  assert.equal(server.requests[1]?.headers["idempotency-key"], undefined);
});

test("a server that does not respond in time is a connection error", async (context) => {
  const { server, auberge } = await Server.start(context, { timeout: 100, maxTries: 2 });
  server.next(hang, hang);
  await assert.rejects(auberge.hotels.get("htl_1"), /no response in 100 ms, after 2 tries/);
});

test("a call can be cancelled while it waits", async (context) => {
  const { server, auberge } = await Server.start(context);
  const controller = new AbortController();
  server.next((response, request) => {
    response.on("finish", () => setTimeout(() => controller.abort(new Error("no longer needed")), 50));
    problem(429, "rate-limited", {}, { "Retry-After": "30" })(response, request);
  });
  await assert.rejects(auberge.hotels.get("htl_1", { signal: controller.signal }), /no longer needed/);
  assert.equal(server.requests.length, 1);
});
