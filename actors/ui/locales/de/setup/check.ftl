settings-going-live = Online gehen
setup-check-not-ready = Ihr Hotel ist nicht bereit für Online-Buchungen
setup-check-no-invoices = Gäste können buchen, aber Ihre Rechnungen sind noch nicht gültig
setup-check-some-unsold = Gäste können buchen, aber nicht alle Ihre Zimmer
setup-check-open = Offen
setup-check-note = Hinweis
setup-check-passed = Erledigt
setup-check-again = Erneut prüfen
setup-check-later = Diese Prüfung finden Sie auch in den Einstellungen des Hotels unter „{ settings-group-start }“.
setup-check-no-rate = Keine öffentliche Rate ist im Verkauf.
setup-check-no-mail = Es ist kein Postausgangsserver eingetragen. Gäste erhalten keine Bestätigung und können nur buchen, wenn sie mit Karte zahlen.
setup-check-mail = E-Mails an Gäste gehen über Ihren Postausgangsserver.
setup-check-card = { $rates }: Gäste buchen mit Karte.
setup-check-transfer = { $rates }: Gäste zahlen im Voraus per Überweisung. Wer weniger als { $days ->
    [one] { $days } Tag
   *[other] { $days } Tage
    } im Voraus bucht, zahlt im Hotel.
setup-check-at-hotel = { $rates }: Gäste zahlen im Hotel und nichts im Voraus.
setup-check-no-account = { $rates }: Gäste können die Anzahlung nicht leisten und daher nur anfragen. Nehmen Sie Überweisungen oder Karten an, oder verzichten Sie auf die Anzahlung.
setup-check-enter-iban = IBAN eintragen
setup-check-tax-number = Auf Rechnungen steht Ihre Steuernummer { $number }.
setup-check-night = { $name }: Gäste finden ein Zimmer ab { $date }.
setup-check-unsold = { $name } ist an keinem Termin buchbar. Eine Suche ab { $date } ergibt zum Beispiel: { $reason }
setup-check-private = { $name } hat nur private Ratenpläne, für Firmen und Kontingente.
setup-check-share = Ohne Karte können Gäste pro Nacht { $max } Ihrer { $rooms } Zimmer buchen.
setup-check-need-card = Weitere Gäste müssen eine Karte angeben.
setup-check-turned-away = Da Sie online keine Karten annehmen, verkauft Ihre Website die übrigen Zimmer nicht.
setup-check-change-limit = Grenze ändern
setup-check-off-sale = { $name } ist nicht im Verkauf.
setup-check-limited = { $name } ist nur in engen Grenzen buchbar. Eine Suche ab { $date } ergibt zum Beispiel: { $reason }
