confirmed-title = Ihr Aufenthalt ist bestätigt: { $hotel }
confirmed-text = Vielen Dank für Ihre Buchung. Wir freuen uns auf Ihren Besuch.
changed-title = Ihr Aufenthalt wurde geändert: { $hotel }
changed-text = Ihre Buchung wurde geändert. Dies sind die neuen Angaben:
link-title = Ihr neuer Link zur Buchung: { $hotel }
link-text = Hier ist Ihr neuer Link zur Buchung. Links und QR-Codes aus früheren E-Mails funktionieren nicht mehr.
email-replaced-title = Die E-Mail-Adresse Ihrer Buchung wurde geändert: { $hotel }
email-replaced-text = E-Mails zur Buchung { $booking } gehen jetzt an eine andere Adresse, und die Links, die wir Ihnen geschickt haben, funktionieren nicht mehr. Wenn Sie das nicht veranlasst haben, wenden Sie sich bitte an das Hotel.
found-title = Ihre Buchung: { $hotel }
found-text = Sie haben den Link zu Ihrer Buchung angefordert. Falls nicht, können Sie diese E-Mail ignorieren.
review-title = Wie war Ihr Aufenthalt? { $hotel }
review-text = Vielen Dank für Ihren Aufenthalt: { $hotel }. Wie hat es Ihnen gefallen? Ihre Bewertung hilft anderen Gästen bei der Wahl und zeigt dem Hotel, was es gut macht.
review-write = Bewertung schreiben
review-once = Wir schicken diese Einladung nur einmal. Der Link öffnet Ihre Buchung, bitte geben Sie ihn nicht weiter.
cancelled-title = Ihr Aufenthalt ist storniert: { $hotel }
reinstated-title = Ihr Aufenthalt ist wieder bestätigt: { $hotel }
cancelled-text = Wir haben Ihre Buchung wie gewünscht storniert.
cancelled-by-hotel-text = Leider mussten wir Ihre Buchung stornieren. Wir bitten um Entschuldigung.
cancelled-by-partner-text = Ihre Buchung wurde von dem Partner storniert, bei dem Sie gebucht haben.

change-paid = Den Unterschied von { $amount } haben Sie bezahlt.
change-nothing = Es ist nichts weiter zu zahlen.
change-fee = Die Gebühr für den entfallenen Teil beträgt { $amount }.
change-due = Bitte zahlen Sie { $amount } im Hotel.

manage-booking = Buchung ansehen, ändern oder stornieren
private-link = Wer diesen Link hat, kann Ihre Buchung sehen und stornieren. Bitte geben Sie ihn nicht weiter.
attached = Im Anhang finden Sie Ihre Buchungsbestätigung und eine Kalenderdatei.
attached-again = Im Anhang finden Sie Ihre neue Buchungsbestätigung und eine neue Kalenderdatei. Sie ersetzen die früheren.
total-with-taxes = { $amount }, inklusive aller Steuern und Gebühren
to-pay = Zu zahlen
at-hotel = { $amount }, im Hotel
your-arrival = Ihre Ankunft
about-time = gegen { $time } Uhr

terms-free = Sie können bis { $until } kostenlos stornieren.
terms-then-fee = Danach beträgt die Stornogebühr { $amount }.
terms-step = Nach { $after } beträgt sie { $amount }.
terms-last = Stornieren können Sie bis { $last }.
terms-closed = Diese Buchung kann nicht mehr online storniert werden. Bitte wenden Sie sich an das Hotel.
terms-begun = Diese Buchung kann nicht mehr storniert werden, weil der Aufenthalt begonnen hat.
terms-expired = Das Zimmer wurde nicht rechtzeitig bezahlt und ist wieder frei.
was-cancelled = Diese Buchung wurde storniert: { $at }.
was-cancelled-by-guest = Diese Buchung wurde vom Gast storniert: { $at }.
was-cancelled-by-hotel = Diese Buchung wurde vom Hotel storniert: { $at }.
was-cancelled-by-partner = Diese Buchung wurde vom Buchungspartner storniert: { $at }.
was-no-show = Das Hotel hat vermerkt, dass der Gast nicht angereist ist.
fee-none = Es fällt keine Stornogebühr an.
fee-kept = Die Stornogebühr beträgt { $amount }.
fee-no-show = Die Gebühr für die Nichtanreise beträgt { $amount }.
other-charges = Sonstige Leistungen
labelled-sum = { $label }: { $amount }.
nothing-charged = Es wurde nichts abgebucht.
refund-pending = Die Erstattung von { $amount } auf das verwendete Zahlungsmittel ist unterwegs.
refund-done = { $amount } wurden erstattet. Bis Ihre Bank eine Erstattung auf eine Karte anzeigt, kann es bis zu zehn Tage dauern.
refund-failed = Eine Erstattung von { $amount } ist fehlgeschlagen. Das Hotel schuldet diesen Betrag weiterhin.
refund-owed = Das Hotel schuldet eine Erstattung von { $amount } und veranlasst die Auszahlung.

confirmation = Buchungsbestätigung
confirmation-cancelled = Stornierte Buchung
heading-confirmed = Ihr Aufenthalt ist bestätigt
heading-cancelled = Ihre Buchung ist storniert
heading-held = Die Zahlung Ihrer Buchung steht noch aus
heading-expired = Die Reservierung ist abgelaufen
heading-no-show = Nicht angereist
heading-other = Ihre Buchung
banner-test = TEST – keine echte Buchung, es ist kein Geld geflossen.
banner-cancelled = STORNIERT – diese Buchung ist nicht mehr gültig.
banner-cancelled-test = STORNIERT. TEST – keine echte Buchung, es ist kein Geld geflossen.
wishes = Ihre Wünsche
price = Preis
night-of = Nacht vom
due-at-hotel = Im Hotel zu zahlen
cancellation = Stornierung

extra = Zusatzleistung
promo-code = Aktionscode

room-cancelled-title = Ein Zimmer Ihrer Buchung ist storniert: { $hotel }

code-subject = { $code } ist Ihr Code für die Buchung: { $hotel }
code-title = Bestätigen Sie Ihre Buchung: { $hotel }
code-text = Geben Sie diesen Code auf der Buchungsseite ein:
code-until = Wir halten Ihre Buchung bis { $until } für Sie frei.
code-ignore = Falls Sie das nicht waren, ignorieren Sie diese E-Mail und geben Sie den Code nicht weiter.

pay-title = Eine Zahlung für Ihre Buchung ist fällig: { $hotel }
pay-staff = Das Hotel bittet Sie, { $amount } für Ihre Buchung zu zahlen.
pay-due = Für Ihre Buchung sind jetzt { $amount } fällig.
pay-charge-failed = Wir konnten { $amount } nicht von Ihrer Karte ({ $card }) abbuchen. Bitte zahlen Sie online, mit dieser oder einer anderen Karte.
pay-authenticate = Ihre Bank verlangt Ihre Freigabe, bevor { $amount } von Ihrer Karte ({ $card }) abgebucht werden. Bitte zahlen Sie online und geben Sie die Zahlung dort frei.
pay-now = { $amount } zahlen

room-no-show = Nicht angereist
room-number = Zimmer { $number }
room-cancelled-text = Dieses Zimmer wurde storniert:
rest-of-booking = Ihre übrige Buchung bleibt bestätigt:

fees = Gebühren
deposit-paid = Anzahlung geleistet
due-now = Jetzt fällig
billed-to-company = Auf Rechnung der Firma oder des Veranstalters
due-later = Später fällig
link-on = { $amount } am { $date }, per Zahlungslink
card-charge = Abbuchung
charge-now = { $amount }, wird von { $card } abgebucht
charge-on = { $amount } am { $date }, von { $card }
guarantee = Garantie
guarantee-card = { $card }, wird nur mit Gebühren für Storno oder Nichtanreise belastet
fee-paid = Bezahlt wurden { $amount }.
fee-charging = { $amount } werden von { $card } abgebucht.
fee-owed = { $amount } sind noch zu zahlen.

register-title = Online einchecken: { $hotel }
register-text = { $hotel } erwartet Sie am { $date }. Tragen Sie jetzt Ihre Gäste und Ihre Anschrift ein, dann müssen Sie bei der Ankunft nur noch unterschreiben.
register-open = Online einchecken
register-note = Sie können das auch an der Rezeption erledigen. Der Link öffnet Ihre Buchung, bitte geben Sie ihn nicht weiter.

due-in-advance = Im Voraus zu zahlen
due-on-acceptance = Fällig bei Annahme
amount-by = { $amount } bis { $date }
transfer-by = { $amount } bis { $date }, per Überweisung
transfer-holder = Kontoinhaber
transfer-reference = Verwendungszweck
offer-title = Ihr Angebot von { $hotel }
offer-text = Wir halten diese Zimmer bis einschließlich { $date } für Sie frei. Gebucht ist erst, wenn Sie das Angebot annehmen.
offer-terms = Ab der Annahme gelten diese Bedingungen:
offer-open = Angebot annehmen oder ablehnen

welcome-title = Vor Ihrer Anreise: { $hotel }
keys-title = Ihre Schlüssel: { $hotel }
thanks-title = Vielen Dank für Ihren Aufenthalt: { $hotel }
refund-sent-at = Die Erstattung wird am { $at } gesendet.
refund-failed-title = Erstattung fehlgeschlagen: { $hotel }
refund-failed-text = Es tut uns leid: Die Bank konnte die Erstattung von { $amount } zur Buchung { $booking } nicht auszahlen, das Geld ist also nicht bei Ihnen angekommen. Diese Nachricht ersetzt frühere E-Mails zu dieser Erstattung.
