// The peer of replicated writes: three members of etcd on this machine, with their defaults.
import assert from "node:assert/strict";
import { randomBytes, randomUUID } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:http2";
import { json, send } from "./http.mjs";
import { start } from "./processes.mjs";
import { freePorts } from "./server.mjs";
import { list, repeatDuring, sleep, timeMs } from "./timing.mjs";

const CLIENTS = 64;
// The field `value` of a PutRequest in Protocol Buffers, with 200 bytes.
const VALUE = Buffer.concat([Buffer.of(0x12, 0xc8, 0x01), randomBytes(200)]);

// By gRPC, as its own clients do. Its gateway for JSON, which wrk would need, is slower.
async function put(session) {
  const key = Buffer.from(`\n\x24${randomUUID()}`);
  const head = Buffer.alloc(5);
  head.writeUInt32BE(key.length + VALUE.length, 1);
  const headers = { ":method": "POST", ":path": "/etcdserverpb.KV/Put", "content-type": "application/grpc" };
  const stream = session.request(headers).end(Buffer.concat([head, key, VALUE]));
  const [trailers] = await once(stream.resume(), "trailers");
  assert.equal(trailers["grpc-status"], "0");
}

async function leaderOf(urls) {
  for (const url of urls) {
    const { header, leader } = json(await send("POST", `${url}/v3/maintenance/status`, {}));
    if (header.member_id === leader) return url;
  }
}

// A subject for `inTurns`, whose `load` returns the puts per second.
export async function startEtcd() {
  const port = freePorts();
  const [urls, peers] = [0, 3].map((first) => list(3, (index) => `http://127.0.0.1:${port + first + index}`));
  const members = urls.map((url, index) => {
    const words = `--name m${index} --initial-cluster ${peers.map((peer, index) => `m${index}=${peer}`)}
      --listen-client-urls ${url} --advertise-client-urls ${url}
      --listen-peer-urls ${peers[index]} --initial-advertise-peer-urls ${peers[index]}`;
    return start(`etcd-${index}`, "etcd", words.split(/\s+/));
  });
  for (const member of members) await member.printed(/ready to serve client requests/);
  async function load(seconds) {
    const session = connect(await leaderOf(urls));
    const time = sleep(1000 * seconds);
    let count = 0;
    const client = () => repeatDuring(time, () => put(session).then(() => count++));
    const ms = await timeMs(() => Promise.all(list(CLIENTS, client))).finally(() => session.close());
    return { rate: (1000 * count) / ms };
  }
  return { name: "etcd", load };
}
