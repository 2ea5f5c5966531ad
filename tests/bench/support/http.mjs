// HTTP clients. They share the cores with the server, so they use node:https, which costs less than fetch, and wrk for full load.
// They accept gzip, as every browser and SDK does.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { request as plainRequest } from "node:http";
import { Agent, request } from "node:https";
import { join } from "node:path";
import { createSecureContext } from "node:tls";
import { gunzipSync } from "node:zlib";
import { ROOT, WORK } from "./options.mjs";
import { run } from "./processes.mjs";
import { PEM } from "./tls.mjs";

// For each server. Without a limit, a pause makes an open loop begin a handshake for each request, and this process never catches up.
export const CONNECTIONS_MAX = 200;
// Shared, because each connection would otherwise create its own.
const secureContext = createSecureContext({ ca: PEM });
const newAgent = (localAddress) => new Agent({ keepAlive: true, maxSockets: CONNECTIONS_MAX, timeout: 30_000, localAddress, secureContext });
const sharedAgent = newAgent();

// The body is decompressed when it is read, so that this is not timed.
function received(url, { statusCode: status, headers }, bytes) {
  let body;
  return { url, status, headers, get body() { return body ??= headers["content-encoding"] ? gunzipSync(bytes) : bytes; } };
}

// Returns the status, the headers and the body of a response. A Buffer is sent as it is.
export function send(method, url, body, more = {}, agent = sharedAgent) {
  const isForm = body instanceof URLSearchParams, hasTls = url.startsWith("https:");
  const content = isForm ? String(body) : Buffer.isBuffer(body) ? body : JSON.stringify(body);
  const type = body ? { "Content-Type": isForm ? "application/x-www-form-urlencoded" : "application/json", "Content-Length": Buffer.byteLength(content) } : {};
  const options = { method, headers: { "Accept-Encoding": "gzip", ...type, ...more }, agent: hasTls ? agent : undefined, timeout: 120_000 };
  return new Promise((resolve, reject) => {
    const sent = (hasTls ? request : plainRequest)(url, options, (response) => {
      const chunks = [];
      response.on("data", (chunk) => chunks.push(chunk)).on("error", reject);
      response.on("end", () => resolve(received(url, response, Buffer.concat(chunks))));
    });
    sent.on("error", reject).on("timeout", () => sent.destroy(new Error(`no response from ${url}`)));
    sent.end(content);
  });
}

// Returns the response if it is a success or a redirect, and its body or its target contains `expected`.
export function ok(response, expected = "") {
  const { url, status, headers, body } = response;
  if (status < 400 && (headers.location ?? body).includes(expected)) return response;
  const text = headers.location ?? String(body).replace(/^.*<main/s, "<").replace(/(<[^>]*>|\s)+/g, " ");
  assert.fail(`${url.slice(0, 200)}: ${status}${expected && `, without ${expected}`}: ${text.slice(0, 600)}`);
}

export const json = (response) => ok(response).body.length ? JSON.parse(response.body) : null;

// The value of a hidden field of a page.
export const hidden = ({ body }, name) => String(body).match(`name="${name}" value="([^"]*)"`)?.[1] ?? "";

let visitors = 0;

// A browser with its own cookies and address. Loopback has no rate limits, except for forwarded requests, which `isRemote` sends.
export class Visitor {
  cookies = new Map();

  constructor(url, { isRemote = false } = {}) {
    const number = visitors++, address = `127.1.${Math.floor(number / 250)}.${1 + number % 250}`;
    Object.assign(this, { url, agent: newAgent(address), headers: isRemote ? { "X-Forwarded-For": address } : {} });
  }

  async #send(method, path, body) {
    const cookies = this.cookies.size ? { Cookie: [...this.cookies].map((cookie) => cookie.join("=")).join("; ") } : {};
    const response = await send(method, this.url + path, body, { ...this.headers, ...cookies }, this.agent);
    for (const cookie of response.headers["set-cookie"] ?? []) this.cookies.set(...cookie.match(/^([^=]+)=([^;]*)/).slice(1));
    return response;
  }

  get = (path) => this.#send("GET", path);
  post = (path, fields) => this.#send("POST", path, new URLSearchParams(fields));
}

// Sends `requests` in turn over 64 connections, as fast as they are answered. Each is a path, and for a POST also an Authorization header and a body.
// With TLS they accept gzip, and the rate includes the handshakes, which take wrk about 0.3 s. The peers have neither.
export async function saturate(url, requests, seconds) {
  const file = join(WORK, "requests.tsv");
  writeFileSync(file, requests.map(([path, authorization, body]) => [path, authorization, JSON.stringify(body)].join("\t")).join("\n"));
  const script = join(ROOT, "tests/bench/support/requests.lua"), coding = url.startsWith("https:") ? "gzip" : "identity";
  const output = await run("wrk", ["-t1", "-c64", `-d${seconds}`, "--timeout", 30, "-s", script, url, "--", file, randomUUID().slice(0, 24), coding]);
  const { count, failed, micros } = JSON.parse(output.split("\n").at(-1));
  assert(count > failed, `most requests failed: ${output}`);
  return { count, failed, rate: count * 1e6 / micros };
}
