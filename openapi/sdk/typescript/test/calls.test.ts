import assert from "node:assert/strict";
import { test } from "node:test";
import { etagOf, ProblemError, type ReservationStatus } from "auberge";
import { json, problem, Server } from "./server.js";

test("a list is read page by page, as far as it is used", async (context) => {
  const { server, auberge } = await Server.start(context);
  const page = (ids: number[], next: string | null) =>
    json(200, { items: ids.map((id) => ({ id })), next_cursor: next });
  server.next(page([1, 2], "a b"), page([], "c"), page([3], null));
  const list = auberge.reservations.list({ status: "confirmed" });
  assert.equal(server.requests.length, 0);
  assert.deepEqual(await list.toArray(), [{ id: 1 }, { id: 2 }, { id: 3 }]);
  assert.deepEqual(
    server.requests.map((request) => request.url),
    ["", "&cursor=a+b", "&cursor=c"].map((cursor) => `/v1/reservations?status=confirmed${cursor}`),
  );

  server.next(page([1, 2], "more"));
  assert.deepEqual(await list.first(), { id: 1 });
  server.next(page([1, 2], "more"));
  assert.deepEqual(await list.toArray(2), [{ id: 1 }, { id: 2 }]);
  assert.equal(server.requests.length, 5);
});

test("an incomplete list is an error, unless it is allowed", async (context) => {
  const { server, auberge } = await Server.start(context);
  const incomplete = json(200, { items: [{ id: 1 }], next_cursor: null, unreachable: ["reservations/1"] });
  server.next(incomplete, incomplete);
  await assert.rejects(auberge.reservations.list().first(), { name: "UnreachableError", shards: ["reservations/1"] });
  assert.deepEqual(await auberge.reservations.list().allowPartial().toArray(), [{ id: 1 }]);
});

test("values of newer servers are accepted, also by the types", async (context) => {
  const { server, auberge } = await Server.start(context);
  const status: ReservationStatus = "upgraded";
  server.next(json(200, { status }));
  assert.equal((await auberge.reservations.get("rsv_1")).status, status);
});

test("operations of the cluster have numbers in paths, and keys", async (context) => {
  const { server, auberge } = await Server.start(context);
  server.next(json(200, {}), json(202, {}));
  await auberge.groups.get("reservations", 0);
  await auberge.nodes.drain("n1", {}, { dry_run: true });
  assert.deepEqual(
    server.requests.map((request) => request.url),
    ["/v1/cluster/groups/reservations/0", "/v1/cluster/nodes/n1/drain?dry_run=true"],
  );
  assert(server.requests[1]?.headers["idempotency-key"]);
});

test("a problem has its code, fields and request id", async (context) => {
  const { server, auberge } = await Server.start(context);
  const errors = [{ pointer: "/guest/email", code: "invalid", detail: "not a valid email address" }];
  server.next(problem(400, "invalid-request", { detail: "Check the guest.", errors, limit: 3 }));
  const failed = auberge.reservations.create({ offer: "x", guest: { name: "Ann", email: "ann" } });
  await assert.rejects(failed, (error: unknown) => {
    assert(error instanceof ProblemError);
    assert.equal(error.code, "invalid-request");
    assert.equal(error.status, 400);
    assert.equal(error.requestId, "req-1");
    assert.deepEqual(error.errors, errors);
    assert.equal(error.problem.limit, 3);
    assert.equal(error.message, "Check the guest.; /guest/email: not a valid email address (400 invalid-request)");
    return true;
  });
});

test("an error that is no problem, as of a proxy, has its status", async (context) => {
  const { server, auberge } = await Server.start(context);
  server.next((response) => response.writeHead(413, { "Content-Type": "text/html" }).end("<h1>Too large</h1>"));
  await assert.rejects(auberge.hotels.get("htl_1"), { code: "http-413", status: 413, title: "Payload Too Large" });
});

test("a successful response of another server is an error", async (context) => {
  const { server, auberge } = await Server.start(context);
  server.next((response) => response.writeHead(200, { "Content-Type": "text/html" }).end("<h1>Welcome</h1>"));
  await assert.rejects(auberge.hotels.get("htl_1"), /check that url is the address of an Auberge server/);
});

test("a PDF is returned as bytes", async (context) => {
  const { server, auberge } = await Server.start(context);
  server.next((response) =>
    response.writeHead(200, { "Content-Type": "application/pdf" }).end(Buffer.from([37, 80, 255])),
  );
  assert.deepEqual(await auberge.payments.getReceipt("pay_1"), Uint8Array.of(37, 80, 255));
});

test("a change can be based on the version that was read", async (context) => {
  const { server, auberge } = await Server.start(context);
  server.next(json(200, { id: "rsv_1" }, { ETag: '"7"' }), json(200, { id: "rsv_1" }));
  const reservation = await auberge.reservations.get("rsv_1");
  const ifMatch = etagOf(reservation);
  assert.equal(ifMatch, '"7"');
  await auberge.reservations.update("rsv_1", { requests: null }, { ifMatch });
  assert.equal(server.requests[1]?.headers["if-match"], '"7"');
  assert.equal(server.requests[1]?.body, '{"requests":null}');
});

test("ids are escaped, and an empty one is refused", async (context) => {
  const { server, auberge } = await Server.start(context);
  server.next(json(200, {}));
  await auberge.hotels.get("../a b");
  assert.equal(server.requests[0]?.url, "/v1/hotels/..%2Fa%20b");
  assert.throws(() => auberge.hotels.get(""), /an id is empty/);
});
