import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { test } from "node:test";
import { type Event, SignatureError, verifyWebhook } from "auberge";
import { json, Server } from "./server.js";

const body = '{"id":"evt_1","type":"user.created","data":{"object":{"object":"user","id":"usr_ż"}}}';
const now = Math.floor(Date.now() / 1000);

function sign(time: number, ...secrets: string[]): string {
  const signatures = secrets.map((secret) => createHmac("sha256", secret).update(`${time}.${body}`).digest("hex"));
  return [`t=${time}`, ...signatures.map((signature) => `v1=${signature}`)].join(",");
}

test("an event with a valid signature is returned", async () => {
  const event = await verifyWebhook(body, sign(now, "whsec_a"), "whsec_a");
  assert.equal(event.type, "user.created");
  assert.equal(event.data.object.id, "usr_ż");
  assert.equal((await verifyWebhook(Buffer.from(body), sign(now, "whsec_a"), "whsec_a")).id, "evt_1");
});

test("the type of an event narrows it, and unknown ones are kept", async (context) => {
  const { server, auberge } = await Server.start(context);
  const unknown = { id: "evt_2", type: "spa.booked", data: { object: ["a"] } };
  server.next(json(200, { items: [JSON.parse(body), unknown], next_cursor: null }));
  const read = (event: Event) => (event.type === "user.created" ? event.data.object.id : event.data.object);
  assert.deepEqual((await auberge.events.list().toArray()).map(read), ["usr_ż", ["a"]]);

  const text = JSON.stringify(unknown);
  const signature = `t=${now},v1=${createHmac("sha256", "whsec_a").update(`${now}.${text}`).digest("hex")}`;
  const event = await verifyWebhook(text, signature, "whsec_a");
  assert.deepEqual(event, unknown);
});

test("while a secret is replaced, the old and the new one are valid", async () => {
  const signature = sign(now, "whsec_new", "whsec_old");
  await verifyWebhook(body, signature, "whsec_new");
  await verifyWebhook(body, signature, "whsec_old");
});

test("other signatures are refused", async () => {
  const good = sign(now, "whsec_a");
  const refused: [string, string | undefined, string][] = [
    [body, good, "whsec_b"],
    [`${body} `, good, "whsec_a"],
    [body, good.replace(`t=${now}`, `t=${now + 1}`), "whsec_a"],
    [body, sign(now - 301, "whsec_a"), "whsec_a"],
    [body, sign(now + 600, "whsec_a"), "whsec_a"],
    [body, `t=${now},v1=`, "whsec_a"],
    [body, `t=${now},v1=zz`, "whsec_a"],
    [body, "", "whsec_a"],
    [body, undefined, "whsec_a"],
  ];
  for (const [text, signature, secret] of refused) {
    await assert.rejects(verifyWebhook(text, signature, secret), SignatureError, `${signature}`);
  }
  await verifyWebhook(body, sign(now - 301, "whsec_a"), "whsec_a", 400);
});
