// Sends the steps of a script to one hotel, with real ids and dates: see tests/conformance/scene.rs.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { date, dayOf } from "../support/hotels.mjs";
import { ok } from "../support/http.mjs";
import { sleep } from "../support/timing.mjs";
import { commandRequest } from "./commands.mjs";
import { operationRequest } from "./operations.mjs";
import { pageRequest } from "./pages.mjs";
import { pageNamed, script } from "./script.mjs";

const EXAMPLE_ARRIVAL = dayOf("2027-06-01");
const ID = /^([a-z]{3})_\w+$/;
const isPage = (name) => /^[A-Z]+ \//.test(name);
// The variable `n`, which is in the numbers of new rooms too.
let scenes = 1000;

// Polls for up to five seconds.
async function soon(subject, poll) {
  for (const end = Date.now() + 5000; Date.now() < end; await sleep(30)) {
    const result = await poll();
    if (result) return result;
  }
  assert.fail(`no ${subject}`);
}

export class Scene {
  // The browsers' cookies, and the paths of the objects that were created.
  cookies = {};
  created = [];

  // The stays of the examples begin in so many `days`.
  constructor(hotel, days) {
    Object.assign(this, { hotel, days, server: hotel.server, values: { ...hotel.values, n: String(++scenes) } });
  }

  async value(name) {
    if (name === "sty") return `${await this.value("rsv")}_1`.replace("rsv_", "sty_");
    if (name === "invite_code") Object.assign(this.values, await this.hotel.channelAccount());
    if (!(name in this.values)) await this.runAll(script.made_by[name]);
    return this.values[name];
  }

  // A copy of an example, or of a part of it, with real values.
  async fill(example) {
    if (example && typeof example === "object") {
      const copy = Array.isArray(example) ? [] : {};
      for (const [key, part] of Object.entries(example)) copy[key] = await this.fill(part);
      return copy;
    }
    if (typeof example !== "string") return example;
    const shift = this.hotel.today + this.days - EXAMPLE_ARRIVAL;
    let text = example.replace(/202[7-9]-\d\d-\d\d/g, (day) => date(dayOf(day) + shift));
    for (const [sample, real] of Object.entries(script.replaced)) text = text.replaceAll(sample, real);
    if (ID.test(text)) return (await this.value(text.slice(0, 3))) ?? text;
    for (const [place, name] of text.matchAll(/<([a-z_]+)>/g))
      text = text.replace(place, (await this.value(name)) ?? 1);
    return text;
  }

  async runAll(steps = []) {
    for (const step of steps) await this.run(step);
  }

  async run(step) {
    const [, repeated, times] = step.match(/^(.*) \* (\d+)$/) ?? [];
    if (repeated) return this.runAll(Array(Number(times)).fill(repeated));
    if (script.sequences[step]) return this.runAll(script.sequences[step]);
    if (step.startsWith("arrive in ")) this.days = Number(step.split(" ")[2]);
    else if (!step.startsWith("days ")) {
      const { send, finish, until } = await this.prepare(step, !isPage(step));
      const isAwaited = (response) => response.body.includes(until ?? "") && response;
      await finish(await soon(`${until} in ${step}`, async () => isAwaited(await send())));
      await this.hotel.settle();
    }
  }

  // Runs the steps before a request. `send` sends only that request, and `finish` checks its response and keeps its variables.
  async prepare(name, withEarlier = true) {
    const entry = isPage(name) ? pageNamed(name) : (script.steps[name] ?? {});
    assert(!entry.impossible, entry.impossible);
    if (withEarlier) await this.runAll(entry.after);
    const build = isPage(name) ? pageRequest : name.startsWith("auberge ") ? commandRequest : operationRequest;
    const { send, check = ok } = await build(this, entry, name);
    const finish = async (response) => {
      await check(response);
      await this.#keep(entry, String(response.body));
    };
    return { send, finish, until: entry.until };
  }

  async #keep({ keep = {}, mail }, body) {
    const reply = body.startsWith('{"') && !body.includes("}\n{") ? JSON.parse(body) : {};
    if (ID.test(reply.id)) this.values[reply.id.slice(0, 3)] = reply.id;
    const text = mail === undefined ? body : await this.#mail(mail, Object.values(keep)[0]);
    for (const [name, place] of Object.entries(keep)) {
      const member = () =>
        place
          .split("/")
          .slice(1)
          .reduce((parent, key) => parent?.[key], reply);
      const found = place.startsWith("/") ? member() : text.match(place)?.[1];
      assert(found !== undefined, `no ${place} in the response`);
      this.values[name] = String(found);
    }
  }

  // The text of an email to the examples' guest. Emails are deleted once they are read.
  async #mail(subject, pattern) {
    const [outbox, address] = [join(this.server.data, "outbox"), await this.fill("lukasz@example.org")];
    return soon(`email with "${subject}"`, () => {
      for (const name of readdirSync(outbox).filter((name) => name.endsWith(".eml"))) {
        const text = readFileSync(join(outbox, name), "latin1")
          .replace(/=\r?\n/g, "")
          .replaceAll("=3D", "=");
        rmSync(join(outbox, name));
        const plain = text.slice(text.indexOf("text/plain"));
        if (text.includes(address) && text.includes(subject) && plain.match(pattern)) return plain;
      }
    });
  }
}
