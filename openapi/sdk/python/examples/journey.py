"""Books a room, pays, changes the reservation and cancels it: `python journey.py`. The OAuth client needs the scopes
reservations:read, reservations:write, payments:read and payments:write."""

import os
import time
from datetime import date, timedelta

from auberge import Auberge
from auberge.models import Guest, Money, PaymentCreate, ReservationCreate, ReservationUpdate


def text(money: Money) -> str:
    return f"{money.amount / 100:.2f} {money.currency}"


auberge = Auberge(
    os.environ["AUBERGE_URL"],
    client_id=os.environ["AUBERGE_CLIENT_ID"],
    client_secret=os.environ["AUBERGE_CLIENT_SECRET"],
)
check_in = date.today() + timedelta(days=30)
check_out = check_in + timedelta(days=2)

city = next(iter(auberge.cities.list(q="Monaco di Bav")))
print(f"city: {city.name}, {city.country}")

hotel = next(
    iter(auberge.search.list_hotels(city=city.id, check_in=check_in, check_out=check_out, guests=2, sort="price"))
)
print(f"hotel: {hotel.name}")

offers = list(auberge.offers.list(hotel.id, check_in=check_in, check_out=check_out, guests=2))
offer = next(offer for offer in offers if offer.cancellation.free_until)
print(f"offer: {offer.name} for {text(offer.total)}, one of {len(offers)}")

guest = Guest(name="Łukasz Żółć", email="lukasz@example.org")
reservation = auberge.reservations.create(ReservationCreate(offer=offer.offer, guest=guest))
print(f"held: {reservation.id}")

payment = auberge.payments.create(PaymentCreate(reservation_id=reservation.id, payment_method="pm_card_visa"))
if payment.failure:
    raise SystemExit(f"the card was declined: {payment.failure.code}")
for _ in range(100):
    reservation = auberge.reservations.get(reservation.id)
    if reservation.status != "held":
        break
    time.sleep(0.1)
if reservation.status != "confirmed":
    raise SystemExit(f"the reservation is {reservation.status}")
print(f"confirmed: paid {text(reservation.paid)}")

documents = [auberge.reservations.get_confirmation(reservation.id), auberge.payments.get_receipt(payment.id)]
if not all(document.startswith(b"%PDF") for document in documents):
    raise SystemExit("not a PDF")
print(f"documents: {', '.join(f'{len(document)} bytes' for document in documents)}")

change = ReservationUpdate(requests="A quiet room, please.")
reservation = auberge.reservations.update(reservation.id, change, if_match=reservation.etag)
print(f'changed: "{reservation.requests}"')

reservation = auberge.reservations.cancel(reservation.id)
if not reservation.refund:
    raise SystemExit("there is no refund")
print(f"cancelled: {text(reservation.refund.total)} refunded")
