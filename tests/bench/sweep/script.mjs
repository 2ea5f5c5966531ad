// What each operation and page needs in order to succeed. The conformance tests keep these files complete.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../support/options.mjs";
import { run } from "../support/processes.mjs";

const TO_JSON = "import json, sys, tomllib; print(json.dumps([tomllib.load(open(f, 'rb')) for f in sys.argv[1:]]))";
const SHARED = ["arrangements", "rows_read/history", "rows_read/operations", "rows_read/pages"];
const files = [...SHARED.map((name) => `tests/conformance/${name}.toml`), "tests/bench/sweep/sweep.toml"];

// The tables of all files. A later entry replaces an earlier one.
export const script = {};
for (const file of JSON.parse(await run("python3", ["-c", TO_JSON, ...files]))) {
  for (const [name, table] of Object.entries(file)) script[name] = { ...script[name], ...table };
}
for (const [name, change] of Object.entries(script.changed)) {
  const table = name.includes(" /") ? script.pages : script.steps;
  table[name] = { ...table[name], ...change };
}

export const withoutVariant = (name) => name.split(" (")[0];

// The operations that a server publishes, by their ids.
export async function operationsOf(server) {
  const { paths } = await server.api("GET", "/openapi.json");
  const atPath = ([path, methods]) =>
    Object.entries(methods).map(([method, one]) => [one.operationId, { ...one, path, method: method.toUpperCase() }]);
  return Object.fromEntries(Object.entries(paths).flatMap(atPath));
}

// Each route in the source of the pages with each of its methods: `GET /desk/:hotel`. No link leads to many of them.
export function routes() {
  const source = globSync(join(ROOT, "actors/ui/src/**/*.rs")).map((file) => readFileSync(file, "utf8"));
  const calls = source
    .join("")
    .matchAll(/\.at\(\s*(?:format!\()?"(\/[^"]*)"\)?,\s*(get(?:\([\w:]+\)|_and_))?\s*\.?(post\()?/g);
  return [...calls].flatMap(([, route, get, post]) => [get && `GET ${route}`, post && `POST ${route}`]).filter(Boolean);
}

// A page's entry with its defaults and its address.
export function pageNamed(name) {
  const [method, route] = name.split(" ");
  const defaults = Object.keys(script.defaults).filter((start) => route.startsWith(start));
  const page = Object.assign({}, ...defaults.sort().map((start) => script.defaults[start]), script.pages[name]);
  const path = route.replace(/[^/]+/g, (segment) => script.parameters[segment] ?? segment);
  return { ...page, method, url: page.url?.match(/^[^?]/) ? page.url : path + (page.url ?? "") };
}
