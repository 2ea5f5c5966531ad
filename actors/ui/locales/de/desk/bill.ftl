# The bill of a booking, by payer.

desk-bill-payers = Zahler
desk-bill-booker = { $name } (hat gebucht)
desk-bill-guest = Gast: { $room }
desk-bill-each-guest = Der Gast des jeweiligen Zimmers
desk-bill-whole-booking = Ganze Buchung
desk-bill-no-lines = Keine Leistungen oder Zahlungen.
desk-bill-on-account = Auf dem Konto der Firma
desk-bill-invoiced = abgerechnet
desk-bill-move-to = Markierte Leistungen umbuchen auf
desk-bill-move = Umbuchen
desk-bill-tick-lines = Bitte markieren Sie mindestens eine Leistung.
desk-bill-moved = Die Leistungen wurden umgebucht.
desk-bill-credit = { $amount } waren schon bezahlt und sind jetzt ein Guthaben des Gastes, der sie bezahlt hat. Erstattet wird erst, wenn Sie diese Zahlung erstatten.
desk-bill-moved-away = (umgebucht)
desk-bill-reversals = Storniert und umgebucht
desk-bill-routing = Wer zahlt
desk-bill-rooms-paid-by = Die Zimmer zahlt
desk-bill-others-paid-by = Alles andere zahlt
desk-bill-move-existing = Auch die noch nicht abgerechneten Leistungen umbuchen
desk-bill-save-routing = Zahler speichern
desk-bill-routing-saved = Die Zahler wurden gespeichert.
