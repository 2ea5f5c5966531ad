// One machine with a million reservations, a tenth of them in the future.
import { figure } from "../support/figures.mjs";
import { bookedHotel } from "../support/hotels.mjs";
import { size } from "../support/options.mjs";
import { memoryMB } from "../support/processes.mjs";
import { measureRecovery } from "../support/recovery.mjs";
import { serve } from "../support/server.mjs";

export default async function million([build]) {
  const server = await serve(build);
  for (let number = 0; number < size(25, 1); number++) {
    await bookedHotel(server, `booked-${number}`, { rooms: size(100, 1), types: 1, plans: 1, bookingsPerRoom: 400 });
  }
  figure("Peak memory during the import", "MB", memoryMB(server.pid(), "VmHWM"));
  await server.untilIdle();
  await measureRecovery(server, { restartSeconds: 3, memoryMB: 400, restoreSeconds: 300 });
}
