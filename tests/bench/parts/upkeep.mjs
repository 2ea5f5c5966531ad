// The daily cost of a large hotel's past: checks, backups, vacuums, drills and disk.
import { each, figure } from "../support/figures.mjs";
import { largeHotels } from "../support/large.mjs";
import { idleDay, measureUpkeep } from "../support/upkeep.mjs";

export default async function upkeep(builds) {
  const subjects = (await largeHotels(builds)).map((subject) => ({ ...subject, hotelId: subject.large.id }));
  const { tasks: { check, backup, vacuum, drill }, daily, disk } = await measureUpkeep(subjects);
  figure("A day's upkeep", "CPU-s", daily("seconds"), { ratioMax: 1 });
  figure("A check", "CPU-s", check.seconds);
  figure("Checks a month", "", each(subjects, ({ name }) => 30 * check.perDay?.[name]));
  figure("A full backup", "CPU-s", backup.seconds);
  figure("A vacuum", "CPU-s", vacuum.seconds);
  figure("A drill", "CPU-s", drill.seconds);
  const perBooking = each(subjects, ({ name, small, large }) => 1000 * disk.total?.[name] / (small.bookings.length + large.bookings.length));
  figure("Disk for each booking", "kB", perBooking, { max: 30 });
  figure("The stores and the log", "MB", disk.stores);
  figure("One full backup", "MB", disk.full);
  figure("An idle day, without upkeep", "CPU-s", (await idleDay(subjects)).seconds);
}
