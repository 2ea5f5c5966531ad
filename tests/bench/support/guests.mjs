// The guests of the generated bookings. As in a real hotel, some names are very common, and most are rare.
const GIVEN = ["Maria", "Anna", "José", "João", "Michael", "Sofia", "David", "Marta", "Thomas", "Laura", "Pierre", "Emma", "Luca", "Inês", "James",
  "Søren", "Mohammed", "Olga", "Chloé", "Wei", "Sarah", "Daniel", "Yuki"];
const COMMON = ["Silva", "Santos", "Müller", "Smith", "García", "Martin", "Rossi", "Schmidt", "Ferreira", "Jones", "Dubois"];
const SYLLABLES = ["al", "ber", "cas", "dor", "en", "fal", "gar", "hol", "is", "jan", "kel", "lin", "mar", "nor", "os", "pel", "ros", "san", "tor", "val"];
const DOMAINS = ["mail.example", "mail.example", "post.example", "firm.example", "web.example"];

// The guest with a number below 60,000. One in four has a common family name, and the others share 8,000.
export function guest(number) {
  const pick = (list, index) => list[Math.floor(index) % list.length], rare = number % 7_999;
  const spelled = [rare, rare / 20, rare / 400].map((index) => pick(SYLLABLES, index)).join("");
  const family = number % 4 ? spelled[0].toUpperCase() + spelled.slice(1) : pick(COMMON, number);
  const name = `${pick(GIVEN, number)} ${family}`;
  const mailbox = name.toLowerCase().normalize("NFD").replace(" ", ".").replace(/[^a-z.]/g, "");
  return { name, email: `${mailbox}${number}@${pick(DOMAINS, number)}`, phone: `+43 664 ${1_000_000 + number * 137}` };
}
