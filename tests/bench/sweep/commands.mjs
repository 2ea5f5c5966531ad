// The commands of the command line, from its help.
import assert from "node:assert/strict";
import { existsSync, writeFileSync } from "node:fs";
import { diskMB, run } from "../support/processes.mjs";
import { script } from "./script.mjs";

// The help of each command below `words`, by its name.
export async function commandsOf(program, words = []) {
  const help = await run(program, [...words, "--help"]);
  const names = help.match(/^Commands:\n(.*?)\n\n/ms)?.[1].match(/(?<=^ {2})(?!help )\S+/gm);
  if (!names) return { [["auberge", ...words].join(" ")]: help };
  return Object.assign(...(await Promise.all(names.map((name) => commandsOf(program, [...words, name])))));
}

// Its answer is its output, and the files that it writes.
export async function commandRequest(scene, _, name) {
  const help = scene.hotel.commands[name];
  assert(help.includes("--admin"), "does not act on a server as its administrator");
  const words = name.split(" ").slice(1);
  const command = words.join(" ");
  const file = await scene.fill("<scratch>/<n>");
  for (const [whole, option, place] of help.match(/^Usage: .*/m)[0].matchAll(/(?:(--\S+) )?(<\w+>)/g)) {
    const value = script.arguments[`${command} ${place}`] ?? script.arguments[whole] ?? script.arguments[place];
    assert(value, "needs a cluster, a finding or another argument that sweep.toml lacks");
    const isFile = value.includes("\n");
    if (isFile) writeFileSync(`${file}.in`, await scene.fill(value));
    words.push(...[option ?? [], isFile ? `${file}.in` : await scene.fill(value)].flat());
  }
  async function send() {
    const body = Buffer.from(await scene.server.command(...words).catch(({ stderr }) => assert.fail(stderr)));
    return { status: 200, headers: {}, body, fileBytes: existsSync(file) ? 1e6 * (await diskMB(file)) : 0 };
  }
  return { send };
}
