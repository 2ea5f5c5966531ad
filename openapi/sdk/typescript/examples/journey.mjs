// Books a room, pays, changes the reservation and cancels it: `node journey.mjs`. The OAuth client needs the scopes
// reservations:read, reservations:write, payments:read and payments:write.

import { setTimeout as sleep } from "node:timers/promises";
import { Auberge, etagOf } from "auberge";

const { AUBERGE_URL, AUBERGE_CLIENT_ID, AUBERGE_CLIENT_SECRET } = process.env;
const auberge = new Auberge({ url: AUBERGE_URL, clientId: AUBERGE_CLIENT_ID, clientSecret: AUBERGE_CLIENT_SECRET });

const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
const money = ({ amount, currency }) => `${amount / 100} ${currency}`;
const stay = { check_in: inDays(30), check_out: inDays(32), guests: 2 };

const city = await auberge.cities.list({ q: "Monaco di Bav" }).first();
console.log(`city: ${city.name}, ${city.country}`);

const hotel = await auberge.search.listHotels({ city: city.id, ...stay, sort: "price" }).first();
console.log(`hotel: ${hotel.name}`);

const offers = await auberge.offers.list(hotel.id, stay).toArray();
const offer = offers.find((offer) => offer.cancellation.free_until);
console.log(`offer: ${offer.name} for ${money(offer.total)}, one of ${offers.length}`);

let reservation = await auberge.reservations.create({
  offer: offer.offer,
  guest: { name: "Łukasz Żółć", email: "lukasz@example.org" },
});
console.log(`held: ${reservation.id}`);

const payment = await auberge.payments.create({ reservation_id: reservation.id, payment_method: "pm_card_visa" });
if (payment.status === "failed") throw new Error(`the card was declined: ${payment.failure.code}`);
for (let tries = 0; reservation.status === "held" && tries < 100; tries++) {
  reservation = await auberge.reservations.get(reservation.id);
  if (reservation.status === "held") await sleep(100);
}
if (reservation.status !== "confirmed") throw new Error(`the reservation is ${reservation.status}`);
console.log(`confirmed: paid ${money(reservation.paid)}`);

const documents = [
  await auberge.reservations.getConfirmation(reservation.id),
  await auberge.payments.getReceipt(payment.id),
];
for (const document of documents) {
  if (!new TextDecoder().decode(document).startsWith("%PDF")) throw new Error("not a PDF");
}
console.log(`documents: ${documents.map((document) => `${document.length} bytes`).join(", ")}`);

reservation = await auberge.reservations.update(
  reservation.id,
  { requests: "A quiet room, please." },
  { ifMatch: etagOf(reservation) },
);
console.log(`changed: "${reservation.requests}"`);

reservation = await auberge.reservations.cancel(reservation.id);
console.log(`cancelled: ${money(reservation.refund.total)} refunded`);
