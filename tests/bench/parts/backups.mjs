// The cost of shipping changes. The target is a folder, because an S3 server would use the same cores.
import { figure, inTurns } from "../support/figures.mjs";
import { createHotels, offers, partner } from "../support/hotels.mjs";
import { saturate } from "../support/http.mjs";
import { size } from "../support/options.mjs";
import { memoryMB } from "../support/processes.mjs";
import { profiled } from "../support/profile.mjs";
import { serve } from "../support/server.mjs";
import { list } from "../support/timing.mjs";

export default async function backups([build]) {
  const against = "no backups";
  const { rate, memory } = await inTurns("holds", size(3, 1), [build, { ...build, name: against }], async (subject) => {
    const server = await serve(subject, { settings: { "backups.enabled": subject === build } });
    const { requests } = await partner(server, await offers(server, await createHotels(server, size(100, 2), 10), list(12, (month) => 2 + 30 * month)));
    const { rate } = await profiled("backups", server, () => saturate(server.url, requests, size(45, 3))), memory = memoryMB(server.pid(), "VmHWM");
    await server.process.stop("SIGKILL");
    return { rate, memory };
  });
  figure("Holds per second", "", rate, { against, ratioMin: 0.9 });
  figure("Added peak memory", "MB", memory.now - memory[against], { max: 100 });
}
