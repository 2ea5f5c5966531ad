// Formats figures as Markdown, and writes them between the markers of the documentation.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus, totalmem } from "node:os";
import { join } from "node:path";
import { ROOT, WORK } from "./options.mjs";
import { run } from "./processes.mjs";

const PAGE = "docs/performance.md";

export async function describeRun() {
  const commit = await run("git", ["rev-parse", "--short=8", "HEAD"]);
  const changes = await run("git", ["status", "--porcelain", "--", ".", ":!*.md"]) ? " with uncommitted changes" : "";
  const fileSystem = (await run("df", ["--output=fstype", WORK])).split("\n")[1];
  const machine = `${availableParallelism()} cores (${cpus()[0].model.replace(/\((R|TM)\)/g, "")}), ${Math.round(totalmem() / 2 ** 30)} GiB and ${fileSystem}`;
  return `Measured on ${new Date().toISOString().slice(0, 10)} at commit \`${commit}\`${changes}, on ${machine}.`;
}

const number = (value) => value.toLocaleString("en", Math.abs(value) < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 });

function row({ name, unit, value, against, other, max, ratioMax, ratioMin }) {
  const amount = (value) => `${number(value)} ${unit}`.trim();
  const ratio = value / other, hasRatio = Number.isFinite(ratio) && max !== 0;
  const judged = (goal, measured, isMet) => goal + (!Number.isFinite(measured) ? " (not measured)" : isMet ? "" : " (**missed**)");
  const goal = max !== undefined ? judged(max ? `≤ ${amount(max)}` : "0", value, value <= max)
    : ratioMax ? judged(`≤ ${ratioMax} ×`, ratio, ratio <= ratioMax)
    : ratioMin ? judged(`≥ ${ratioMin} ×`, ratio, ratio >= ratioMin) : "";
  return [
    name, Number.isFinite(value) ? amount(value) : "", Number.isFinite(other) ? `${against}: ${amount(other)}` : "",
    !hasRatio ? "" : ratio < 0.01 ? "< 0.01" : ratio.toFixed(2), goal,
  ];
}

export function table({ figures, failures = [] }) {
  const rows = figures.map(row), isUsed = (_, column) => rows.some((cells) => cells[column]);
  const lines = [["", "Result", "Compared with", "Ratio", "Goal"], ["---", "--:", "--:", "--:", "---"], ...rows]
    .map((cells) => `| ${cells.filter(isUsed).join(" | ")} |`.replace(/ +/g, " "));
  return [rows.length && lines.join("\n"), failures.length && `These steps **failed**: ${failures.join(", ")}.`].filter(Boolean).join("\n\n");
}

function fill(name, sections) {
  let text = readFileSync(join(ROOT, name), "utf8");
  for (const [section, content] of Object.entries(sections)) {
    const marked = new RegExp(`(<!-- bench:${section} -->).*?(<!-- /bench -->)`, "s");
    assert(marked.test(text), `${name} has no markers for ${section}`);
    text = text.replace(marked, (_, begin, end) => `${begin}\n\n${content}\n\n${end}`);
  }
  writeFileSync(join(ROOT, name), text);
  console.error(`wrote ${name}, ${Buffer.byteLength(text)} bytes`);
}

export function writePages({ run, parts }, names) {
  for (const name of names) assert(parts[name], `${name} has not been run with these binaries`);
  fill(PAGE, { run, ...Object.fromEntries(names.map((name) => [name, table(parts[name])])) });
  const figures = names.flatMap((name) => parts[name].figures).filter((one) => one.headline).map((one) => ({ ...one, name: one.headline }));
  fill("README.md", { headlines: `${run}\n\n${table({ figures })}` });
}
