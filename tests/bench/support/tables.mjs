// Formats figures as Markdown, and writes them between the markers of the documentation.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, totalmem } from "node:os";
import { join } from "node:path";
import { BEFORE } from "./binaries.mjs";
import { ROOT, WORK } from "./options.mjs";
import { run } from "./processes.mjs";

// The first states the hardware.
const PAGES = ["docs/performance.md", "docs/costs.md"];
const sectionsOf = (page) => [...readFileSync(join(ROOT, page), "utf8").matchAll(/<!-- bench:(\w+) -->/g)].map(([, section]) => section);

// The sentence with which the page states the hardware.
export async function describeHardware() {
  const fileSystem = (await run("df", ["--output=fstype", WORK])).split("\n")[1];
  return `All figures are from one machine: ${availableParallelism()} cores, ${Math.round(totalmem() / 2 ** 30)} GiB, ${fileSystem}.`;
}

export const isDocumented = (hardware) => readFileSync(join(ROOT, PAGES[0]), "utf8").includes(hardware);

const number = (value) => value.toLocaleString("en", Math.abs(value) < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 });

const amountOf = (value, unit) => Number.isFinite(value) ? `${number(value)} ${unit}`.trim() : "";
const line = (cells) => `| ${cells.join(" | ")} |`.replace(/ +/g, " ");

function cellsOf({ unit, values, against, max, ratioMax, ratioMin }) {
  const { now: value, [against]: other } = values, ratio = value / other, hasRatio = Number.isFinite(ratio) && max !== 0;
  const isCompared = against !== "before" || BEFORE;
  const judged = (goal, measured, isMet) => goal + (!Number.isFinite(measured) ? " (not measured)" : isMet ? "" : " (**missed**)");
  return {
    result: amountOf(value, unit),
    compared: Number.isFinite(other) ? `${against === "before" ? BEFORE : against}: ${amountOf(other, unit)}` : "",
    ratio: !hasRatio ? "" : ratio < 0.01 ? "< 0.01" : ratio.toFixed(2),
    goal: [
      max !== undefined && judged(max ? `≤ ${amountOf(max, unit)}` : "0", value, value <= max),
      isCompared && ratioMax && judged(`≤ ${ratioMax} ×`, ratio, ratio <= ratioMax),
      isCompared && ratioMin && judged(`≥ ${ratioMin} ×`, ratio, ratio >= ratioMin),
    ].filter(Boolean).join(", "),
  };
}

// With `columns`, which has a heading for each subject, the subjects stand side by side and are not compared.
export function table({ figures, columns, listings, failures }) {
  const headings = columns ? Object.values(columns) : ["Result", "Compared with", "Ratio"];
  const rows = figures.map((figure) => {
    const { result, compared, ratio, goal } = cellsOf(figure);
    return [figure.name, ...columns ? Object.keys(columns).map((name) => amountOf(figure.values[name], figure.unit)) : [result, compared, ratio], goal];
  });
  const isUsed = (_, column) => rows.some((cells) => cells[column]);
  const lines = [["", ...headings, "Goal"], ["---", ...headings.map(() => "--:"), "---"], ...rows].map((cells) => line(cells.filter(isUsed)));
  const listed = listings.map(({ headings, rows }) =>
    [headings, headings.map((_, column) => column ? "--:" : "---"), ...rows.map(([name, ...values]) => [name, ...values.map(number)])].map(line).join("\n"));
  return [rows.length && lines.join("\n"), ...listed, failures.length && `These steps **failed**: ${failures.join(", ")}.`].filter(Boolean).join("\n\n");
}

// Replaces the text between the markers of a section with the result of `change`.
function fill(page, section, change) {
  const file = join(ROOT, page), marked = new RegExp(`(<!-- bench:${section} -->)(.*?)(<!-- /bench -->)`, "s"), old = readFileSync(file, "utf8");
  assert(marked.test(old), `${page} has no markers for ${section}`);
  const text = old.replace(marked, (_, begin, content, end) => `${begin}\n\n${change(content.trim())}\n\n${end}`);
  writeFileSync(file, text);
  console.error(`wrote ${page}, ${Buffer.byteLength(text)} bytes`);
}

// The page states the hardware once. So the figures of another machine are removed, in case a part fails or the run is interrupted.
function changeHardware(hardware) {
  for (const page of PAGES) {
    for (const section of sectionsOf(page)) fill(page, section, () => section === "hardware" ? hardware : "Not measured.");
  }
  fill("README.md", "headlines", (content) => {
    const [heading, rule, ...rows] = content.split("\n");
    return [heading, rule, ...rows.map((row) => line([row.split("|")[1], "not measured", ""]))].join("\n");
  });
}

// Writes a part's table, and its rows in the README. Those of other parts stay, unless they are from other hardware.
export function writePart(name, result, hardware) {
  if (!isDocumented(hardware)) changeHardware(hardware);
  fill(PAGES.find((page) => sectionsOf(page).includes(name)) ?? PAGES[0], name, () => table(result));

  for (const figure of result.figures.filter(({ headline }) => headline)) {
    // The README has no column for the other side of a ratio.
    const { result, goal } = cellsOf({ ...figure, ratioMax: undefined, ratioMin: undefined }), row = line([figure.headline, result, goal]);
    fill("README.md", "headlines", (content) => {
      const lines = content.split("\n"), index = lines.findIndex((text) => text.startsWith(`| ${figure.headline} |`));
      // No row is added, because the README repeats only a few figures.
      assert(index >= 0, `README.md has no row "${figure.headline}"`);
      return lines.with(index, row).join("\n");
    });
  }
}
