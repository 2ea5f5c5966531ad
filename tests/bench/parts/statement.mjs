// The server's CPU for matching a long bank statement at the large hotel.
import assert from "node:assert/strict";
import { figure } from "../support/figures.mjs";
import { inDays } from "../support/hotels.mjs";
import { largeHotels } from "../support/large.mjs";
import { size } from "../support/options.mjs";
import { cpuAndMemory } from "../support/processes.mjs";

const LINES = size(5000, 50);
const IBAN = "DE89370400440532013000";

// The first bookings with a balance.
async function debtors({ server, large }) {
  const found = [];
  for (let cursor = ""; found.length < LINES;) {
    const page = await server.api("GET", `${large.property}/reservations?limit=100${cursor}`);
    found.push(...page.items.filter(({ balance }) => balance.amount > 0));
    assert(page.next_cursor || found.length >= LINES, "too few bookings have a balance");
    cursor = `&cursor=${page.next_cursor}`;
  }
  return found.slice(0, LINES);
}

function entry({ balance, guest, booking_number }, index) {
  const text = index % 5 ? `Booking ${booking_number}, with many thanks` : `Our stay in room ${index}`;
  const parties = `<RltdPties><Dbtr><Nm>${guest.name}</Nm></Dbtr></RltdPties>`;
  return `<Ntry><Amt Ccy="${balance.currency}">${(balance.amount / 100).toFixed(2)}</Amt><CdtDbtInd>CRDT</CdtDbtInd>
    <BookgDt><Dt>${inDays(-1 - (index % 30))}</Dt></BookgDt>
    <NtryDtls><TxDtls>${parties}<RmtInf><Ustrd>${text}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>`;
}

export default async function statement(builds) {
  const [subject] = await largeHotels(builds);
  const { server, large } = subject;
  await server.api("PATCH", large.property, { invoicing: { iban: IBAN } });
  const entries = (await debtors(subject)).map(entry).join("");
  const file = `<Document><BkToCstmrStmt><Stmt><Acct><Id><IBAN>${IBAN}</IBAN></Id></Acct>${entries}</Stmt></BkToCstmrStmt></Document>`;
  const body = { statement_file: Buffer.from(file).toString("base64") };
  await server.untilIdle();
  const send = () => server.api("POST", `${large.property}/bank-statements?dry_run=true`, body);
  const { result, ms } = await cpuAndMemory(server.pid(), send);
  assert.equal(result.statement_lines.filter(({ match_status }) => match_status === "certain").length, 0.8 * LINES);
  figure(`Matching ${LINES.toLocaleString("en")} lines`, "CPU-s", ms / 1000, { max: 5 });
}
