# Invoices and their settings.

desk-all-invoiced = Alle Leistungen dieses Zahlers sind abgerechnet.
desk-amount-due-by-date = { $amount } fällig bis { $date }
desk-amount-overdue = { $amount } überfällig
desk-anonymised = Anonymisiert
desk-part-paid-hint = Standardmäßig gelten Übernachtungen so weit als bezahlt wie der Aufenthalt.
desk-cancelled-by-number = Storniert durch { $number }
desk-cancels-number = Storniert { $number }
desk-charges = Leistungen
desk-company-or-person = Firma oder Person
desk-days-to-pay-none = Ohne Zahlungsziel zahlt der Gast wie gebucht oder beim Check-out.
desk-days-to-pay-of-companies = Ohne Angabe: { $days } für Empfänger mit USt-IdNr. Sonst zahlt der Gast wie gebucht oder beim Check-out.
desk-days-to-pay-rest = Zahlungsziel für den Rest, in Tagen
desk-invoice-final-hint = Eine Rechnung lässt sich nicht ändern, nur mit einer Stornorechnung aufheben.
desk-invoice-to = Rechnungsempfänger
desk-invoices-and-credit-notes = Rechnungen und Stornorechnungen
desk-issue-invoice = Rechnung ausstellen
desk-no-invoice-open = Keine Rechnung ist offen.
desk-no-invoices = Noch keine Rechnungen. Öffnen Sie eine Buchung, um eine zu erstellen.
desk-older-invoices = Ältere Rechnungen
desk-order-number = Bestellnummer
desk-paid-so-far = Bisher bezahlt: { $paid }
desk-part-paid = Bereits bezahlter Teil
desk-show-all = Alle anzeigen
desk-show-only-open-invoices = Nur offene Rechnungen anzeigen
desk-split-bill-hint = Um die Rechnung aufzuteilen, wählen Sie die Leistungen ab, die jemand anderes bezahlt.
