desk-bank-statement = Kontoauszug
desk-bank-hint = Laden Sie einen Auszug Ihres Bankkontos als CAMT.053 oder CSV hoch, mit höchstens { $lines_max } Zeilen. Überweisungen mit richtigem Verwendungszweck und Betrag werden sofort gebucht, und Gäste erhalten ihre Quittung. Über die übrigen entscheiden Sie. Auszüge dürfen sich überschneiden: Nichts wird doppelt gebucht.
desk-bank-no-iban = Das Hotel braucht zuerst eine IBAN. Die Leitung trägt sie in den Einstellungen für Rechnungen ein.
desk-bank-upload = Hochladen und buchen
desk-bank-recorded = { $count ->
    [0] Es wurde keine neue Überweisung gebucht.
    [one] Eine Überweisung wurde gebucht.
   *[other] { $count } Überweisungen wurden gebucht.
}
desk-bank-undone = Die Zahlung wurde storniert, und ihr Betrag ist wieder offen.
desk-bank-left = { $count ->
    [0] Kein Vorschlag ist mehr zu prüfen.
    [one] Ein Vorschlag ist noch zu prüfen.
   *[other] { $count } Vorschläge sind noch zu prüfen.
}
desk-bank-open = Zu prüfen
desk-bank-unmatched = Keine Zuordnung
desk-bank-settled = Erledigt
desk-bank-debits = Sonstige Ausgänge, die übergangen werden: { $count }
desk-bank-is-recorded = Gebucht
desk-bank-is-undone = Storniert oder von der Bank zurückgebucht
desk-bank-is-returned = Diese Zahlung wurde offenbar zurückgebucht:
desk-bank-is-duplicate = Möglicherweise schon erfasst:
desk-bank-if-new = Falls sie noch zu buchen ist:
desk-bank-by-number = Die Nummer passt
desk-bank-by-similar-number = Die Buchungsnummer ist ähnlich
desk-bank-by-name = Der Name passt
desk-bank-by-amount = Nur der Betrag passt
desk-bank-short = { $amount } zu wenig
desk-bank-excess = { $amount } zu viel
desk-bank-record = Zeile { $line } buchen
desk-bank-undo = Zahlung zu Zeile { $line } stornieren
desk-bank-assign = Zeile zuordnen
desk-bank-numbers = Buchungs- oder Rechnungsnummern
desk-bank-not-assigned = Zeile { $line } wurde nicht zugeordnet. Sie muss ein noch nicht gebuchter Eingang sein, und die Nummer zu einer Buchung oder einer offenen Rechnung gehören.
desk-bank-without-match = Zeilen ohne Zuordnung: { $count }.
