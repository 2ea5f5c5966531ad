# Reports and the night audit.

desk-open-balances-hint = Diese Buchungen sind beendet. Erfassen Sie die Zahlung, senden Sie einen Link oder erlassen Sie den Betrag. Gibt es eine virtuelle Karte des Portals, belasten Sie diese statt des Gastes.
desk-business-day-ended = Der Geschäftstag { $closed } wurde um { $day_end } automatisch abgeschlossen.
desk-csv = CSV
desk-report-books = Buchhaltung
desk-report-cash = Kassenbuch
desk-chart-legend = gestrichelt: Vorjahr
desk-list-truncated = Die ersten { $count } werden angezeigt.
desk-last-month = Letzter Monat
desk-last-year-value = Vorjahr { $value }
desk-next-30-days = Nächste 30 Tage
desk-night-audit = Tagesabschluss
desk-without-room-hint = Für diese Aufenthalte ist kein Zimmer durchgehend frei. Verschieben Sie sie im Zimmerplan.
desk-audit-clear = Es steht keine Entscheidung an.
desk-occupancy = Auslastung
desk-open-balances = Offene Posten
desk-overbooked-nights = Überbuchte Nächte
desk-owed-to-guests = Guthaben von Gästen
desk-owed-to-guests-hint = Erstatten Sie diese Beträge oder erfassen Sie die Auszahlung.
desk-pdf = PDF
desk-revenue-hint = Umsätze sind netto und nach Rabatten, der Logisumsatz ist ohne Verpflegung. Zimmer ohne Preis zählen nicht zur ADR. Offene Tage haben blasse Balken und zählen so, wie sie gebucht sind. Die nachträgliche Änderung eines Aufenthalts korrigiert Zimmer, Gäste und Logisumsatz seiner Nächte. Andere Korrekturen zählen an dem Tag, an dem sie erfolgen.
desk-revpar = RevPAR
desk-room-revenue = Logisumsatz
desk-room-shortage = { $room_type }: { $rooms } zu wenig
desk-see-report = Zum Tagesbericht
desk-this-month = Dieser Monat
desk-this-year = Dieses Jahr
desk-report-charts = Diagramme
desk-chart-description = { $title }: Die Zahlen stehen in der letzten Tabelle
desk-overbooked-hint = Geben Sie einem Gast ein Upgrade in eine freie Kategorie, oder bringen Sie ihn in einem anderen Hotel unter und stornieren Sie.
desk-without-room = Ohne Zimmer
desk-adr = ADR
desk-cancelled-at-portal = Im Portal storniert
desk-cancelled-at-portal-hint = Diese Gäste sind eingecheckt, ihr Aufenthalt bleibt also bestehen. Fragen Sie beim Portal nach und klären Sie mit den Gästen, wer bezahlt.
desk-messages-waiting = { $count ->
    [one] Eine Portalbuchung wartet auf Ihre Entscheidung.
   *[other] { $count } Portalbuchungen warten auf Ihre Entscheidung.
}
desk-open-inbox = Zum Posteingang
