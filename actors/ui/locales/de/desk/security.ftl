desk-security = Sicherheitsprotokoll
desk-security-hint = Ausgezahltes Geld, gesenkte Preise, geänderte Zugänge und Abrufe von Gästedaten. Einträge bleiben ein Jahr erhalten, und niemand kann sie ändern. Wählen Sie einen Namen, um nur die Aktionen dieser Person zu sehen.
desk-security-action = Aktion
desk-security-all-actions = Alle Aktionen
desk-security-empty = Noch wurde nichts protokolliert.
desk-security-none-found = Kein Eintrag passt. Versuchen Sie es mit allen Aktionen oder allen Personen.
desk-security-older = Ältere Einträge
desk-security-automatic = Automatisch
desk-security-unnamed = Niemand vom Personal
desk-security-people =
    { $people ->
        [one] eine Person
       *[other] { $people } Personen
    }

desk-security-kind-role-granted = Rolle vergeben
desk-security-kind-role-revoked = Rolle entzogen
desk-security-kind-invitation-created = Einladung gesendet
desk-security-kind-invitation-revoked = Einladung widerrufen
desk-security-kind-staff-name-changed = Name auf Buchungen geändert
desk-security-kind-personal-data-exported = Daten eines Gastes heruntergeladen
desk-security-kind-personal-data-erased = Daten eines Gastes gelöscht
desk-security-kind-hotel-exported = Daten des Hotels exportiert
desk-security-kind-contacts-read = Kontaktdaten vieler Gäste abgerufen
desk-security-kind-identity-documents-read = Ausweisdaten abgerufen
desk-security-kind-emergency-mail-changed = Tägliche Notfallliste geändert
desk-security-kind-guest-email-changed = E-Mail-Adresse einer bezahlten Buchung geändert
desk-security-kind-guest-texts-changed = Hotelangaben oder Texte für Gäste geändert
desk-security-kind-mails-sent = E-Mails an viele Gäste geschrieben
desk-security-kind-mails-limited = Höchstzahl an E-Mails erreicht
desk-security-kind-refund-created = Erstattung
desk-security-kind-refund-settled = Erstattung anders ausgezahlt
desk-security-kind-card-charged = Gespeicherte Karte belastet
desk-security-kind-credit-granted = Guthaben für einen Gast gewährt
desk-security-kind-credit-moved = Guthaben auf eine andere Buchung übertragen
desk-security-kind-payment-voided = Zahlung storniert
desk-security-kind-write-off-created = Betrag ausgebucht
desk-security-kind-sale-reversed = Verkauf storniert
desk-security-kind-dispute-decided = Ergebnis einer Zahlungsanfechtung erfasst
desk-security-kind-cash-paid-out = Bargeld aus der Kasse entnommen
desk-security-kind-cash-short = Fehlbetrag beim Kassensturz
desk-security-kind-price-lowered = Preis gesenkt
desk-security-kind-portal-collected = Vom Portal eingezogener Betrag eingetragen
desk-security-kind-portal-commission = Provision eines Portals eingetragen
desk-security-kind-charges-billed = Offene Posten auf eine Firma umgebucht
desk-security-kind-charges-removed = Offene Posten entfernt
desk-security-kind-uncertified-cash-acknowledged = Barzahlungen ohne Zertifizierung eingeschaltet
desk-security-kind-uncertified-invoices-acknowledged = Rechnungen ohne Zertifizierung eingeschaltet
desk-security-kind-bank-details-changed = Bankverbindung geändert
desk-security-kind-stripe-account-changed = Stripe-Konto geändert
desk-security-kind-channel-connection-changed = Channel-Manager verbunden oder getrennt
desk-security-kind-client-created = API-Client angelegt
desk-security-kind-client-revoked = API-Client widerrufen
