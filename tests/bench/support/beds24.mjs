// The stand-in for Beds24.
import { standIn } from "./binaries.mjs";
import { json, send } from "./http.mjs";
import { start } from "./processes.mjs";

// Its account has no limit of credits yet.
export async function startBeds24(name) {
  // The real one has machines of its own.
  const [url] = await start(`beds24-${name}`, "nice", [standIn()]).printed(/^http\S+/);
  const control = async (name, body = {}) => json(await send("POST", `${url}/control/${name}`, body));
  await control("settings", { creditLimit: 1_000_000 });
  return { url, control };
}
