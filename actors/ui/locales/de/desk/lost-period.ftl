# The checklist on Today after a restore or a recovery.

desk-loss-title = Letzte Änderungen können fehlen
desk-loss-period = Ihre Daten wurden wiederhergestellt, zurückgesetzt oder verschoben. Was zwischen { $since } und { $until } eingegeben wurde, kann fehlen. Nach einem geplanten Umzug fehlt nichts, und die Hotelleitung muss diese Liste nur bestätigen.
desk-loss-automatic = Das kommt von selbst zurück
desk-loss-bank = Kartenzahlungen und ihre Buchungen
desk-loss-bank-waiting = Der Abgleich mit der Bank steht noch aus. Bis dahin wird keine hinterlegte Karte belastet.
desk-loss-done = Auf dem neuesten Stand.
desk-loss-findings = { $count ->
    [one] 1 Zahlung braucht Ihre Entscheidung
   *[other] { $count } Zahlungen brauchen Ihre Entscheidung
}
desk-loss-portals = Buchungen von Portalen
desk-loss-portals-paused = Sie sind noch nicht abgerufen. Bis dahin ruht der Online-Verkauf.
desk-loss-held = Das beginnt erst, wenn ein Administrator mit diesen Daten fortfährt.
desk-loss-portals-warning = Neuere Buchungen der Portale können fehlen. Ein Zimmer, das frei aussieht, kann also verkauft sein. Prüfen Sie die Portale, bevor Sie buchen.
desk-loss-bank-warning = Neuere Buchungen mit Kartenzahlung können fehlen. Ein Zimmer, das frei aussieht, kann also verkauft sein. Prüfen Sie Ihre E-Mails, bevor Sie buchen.
desk-loss-portals-late = Sie sind noch nicht abgerufen, und Ihre Zimmer sind wieder im Verkauf. Vergleichen Sie die Buchungen der Portale mit dem Zimmerplan.
desk-loss-portals-unread = Noch keine Antwort von { $names }.
desk-loss-by-hand = Das prüfen Sie bitte selbst
desk-loss-cash = Bargeld und andere Zahlungen an der Rezeption
desk-loss-cash-hint = Erfassen Sie zuerst fehlende Zahlungen, jeweils mit ihrem früheren Datum. Tragen Sie dann Verkäufe nach und zählen Sie die Kasse.
desk-loss-bookings = Buchungen an der Rezeption oder ohne Karte
desk-loss-bookings-hint = Ihre E-Mails zeigen, welche Buchungen, Änderungen und Stornierungen nachzutragen sind.
desk-loss-stays = Check-ins und Check-outs
desk-loss-stays-hint = Prüfen Sie, wer wirklich im Haus ist, und tragen Sie fehlende Extras nach.
desk-loss-invoices = Rechnungen und Belege
desk-loss-invoices-hint = Gäste können welche haben, die hier fehlen. Neue bekommen einen neuen Nummernkreis. Informieren Sie Ihre Steuerberatung.
desk-loss-prices = Preise und Verfügbarkeit
desk-loss-prices-hint = Wiederholen Sie Ihre Änderungen, auch gesperrte Tage.
desk-loss-staff = Entfernte Mitarbeitende
desk-loss-staff-hint = Sie können sich wieder anmelden. Entfernen Sie sie erneut.
desk-loss-clients = Apps mit widerrufenem Zugriff
desk-loss-clients-hint = Ihre alten Schlüssel gelten wieder. Bitten Sie Ihren Administrator, sie erneut zu widerrufen.
desk-loss-passwords = Geänderte Passwörter
desk-loss-passwords-hint = Die alten gelten wieder. Ändern Sie sie erneut.
desk-loss-erasures = Gelöschte Gästedaten
desk-loss-erasures-hint = Sie sind wieder da. Löschen Sie sie erneut, sobald diese Gäste ihre Rechnungen haben.
desk-loss-days-open = Die Geschäftstage bleiben offen, bis die Hotelleitung diese Liste bestätigt, längstens bis { $until }. So lange warten auch ihre automatischen Rechnungen.
desk-loss-days-closed = Die Geschäftstage werden wieder wie gewohnt abgeschlossen. Nachträge zählen zum laufenden Tag.
desk-loss-close = Alles ist nachgetragen
desk-gap-title = Der Server war außer Betrieb
desk-gap-period = Zwischen { $since } und { $until } wurde nichts erfasst. Tragen Sie vor dem heutigen Bargeld nach, was Sie auf Papier erledigt haben, vor allem Zahlungen und Auszahlungen. Bestätigen Sie dann.
desk-gap-numbers = Letzte Rechnung: { $invoice }. Letzte Quittung: { $receipt }.
desk-gap-numbers-hint = Haben Sie eine höhere Nummer oder fehlt eine Buchung, hat der Server ältere Daten. Rechnungen und Quittungen warten auf Ihre Antwort.
desk-gap-charges = Diese Karten werden belastet, sobald Sie bestätigen. Hat ein Gast schon bezahlt, erfassen Sie das zuerst.
desk-gap-days-open = Geplante Kartenbelastungen, Erstattungen und Tagesabschlüsse warten auf Ihre Antwort. Nach { $until } werden die Tage abgeschlossen, und die Beträge werden zu Aufgaben.
desk-gap-expired = Zwei Tage lang hat niemand bestätigt, daher wurden die Tage abgeschlossen. Die wartenden Karten wurden nicht belastet und stehen bei den offenen Zahlungen. Rechnungen und Quittungen haben eventuell einen neuen Nummernkreis.
desk-gap-close = Er war nur aus, alles ist erfasst
desk-gap-missing = Es fehlen Daten
desk-due-after-outage = Nach einem Ausfall nicht eingezogen: Prüfen Sie, ob der Gast bezahlt hat
desk-gap-missing-hint = Rechnungen und Belege beginnen dann eine neue Nummernfolge, und die Hotelleitung erhält eine Checkliste. Das lässt sich nicht zurücknehmen.
desk-gap-new-series = Neue Nummernfolge beginnen
