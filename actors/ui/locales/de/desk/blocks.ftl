desk-blocks = Kontingente
desk-past-blocks = Frühere Kontingente
desk-new-block = Neues Kontingent
desk-no-blocks = Noch keine Kontingente. Ein Kontingent hält Zimmer für eine Hochzeit, eine Tagung oder eine Reisegruppe frei. Die Gäste buchen über einen Link, oder Sie tragen ihre Namen ein.
desk-no-past-blocks = Noch ist kein Kontingent vorbei.
desk-block-tentative = Vorläufig
desk-block-definite = Fest
desk-block-released = Freigegeben
desk-block-offer = zum Preis des Kontingents
desk-block-pick-up = Abruf
desk-block-picked-up =
    { $picked } von { $nights ->
        [one] { $nights } Zimmernacht
       *[other] { $nights } Zimmernächten
    }
desk-block-grid = Gebucht / im Kontingent
desk-block-is-definite = Die übrigen Zimmer gehen nach der Abruffrist ({ $date }) zurück in den Verkauf.
desk-block-is-tentative = Die Zimmer bleiben für alle im Verkauf, bis Sie das Kontingent fest machen. Der Link gilt bis { $date }.
desk-block-released-at = Die übrigen Zimmer gingen zurück in den Verkauf: { $at }. Eine neue Abruffrist hält sie wieder frei.
desk-block-organiser = Veranstalter: { $name }. { $pays }.
desk-block-guests-pay = Jeder Gast zahlt selbst
desk-block-organiser-pays-rooms = Der Veranstalter zahlt die Zimmer
desk-block-organiser-pays-all = Der Veranstalter zahlt alles
desk-block-pays-as-usual = Wie bei anderen Buchungen des Veranstalters
desk-block-release = Rest freigeben
desk-block-release-done = Die übrigen Zimmer sind wieder im Verkauf.
desk-block-book = Zimmer buchen
desk-block-bookings = Buchungen
desk-block-no-bookings = Noch hat niemand gebucht.
desk-block-more-bookings = Weitere Buchungen
desk-block-link = Link für Gäste
desk-block-link-hint = Wer den Link hat, kann aus diesem Kontingent buchen. Auf der Seite des Hotels bewirkt der Code { $code } dasselbe.
desk-block-guest-limit =
    Jeder Gast kann { $rooms ->
        [one] ein Zimmer
       *[other] bis zu { $rooms } Zimmer
    } buchen.
desk-block-link-close = Link sperren
desk-block-link-open = Link entsperren
desk-block-link-is-closed = Der Link ist gesperrt: Gäste können damit nicht buchen. Sie selbst können die Zimmer des Kontingents weiter buchen.
desk-block-link-leaked = Ist er in falsche Hände geraten?
desk-block-link-replace = Link ersetzen
desk-block-link-replace-hint = Der bisherige Link und sein Code werden endgültig ungültig. Buchungen bleiben bestehen.
desk-block-link-replaced = Das Kontingent hat einen neuen Link. Senden Sie ihn an die Gäste.
desk-block-billed = Auf Kosten des Veranstalters gebucht: { $booked }.
desk-block-exposure = Bisher auf Kosten des Veranstalters gebucht: { $booked }. Bei Abruf aller Zimmer: etwa { $all }, zuzüglich etwaiger Kurtaxe und Extras.
desk-block-new-organiser = Oder neuer Veranstalter
desk-block-new-organiser-hint = Der Name genügt. Ergänzen Sie die Anschrift vor der Rechnung unter Firmen.
desk-block-of-booking = Kontingent:
desk-block-rooms-left = übrige Zimmer im Kontingent
desk-blocked = In Kontingenten

desk-block-form-field-name = Name
desk-block-form-field-name-hint = Für Gäste sichtbar.
desk-block-form-field-status = Status
desk-block-form-field-status-hint = Nur ein festes Kontingent nimmt Zimmer aus dem Verkauf.
desk-block-form-field-cut-off = Abruffrist
desk-block-form-field-cut-off-hint = Nach diesem Tag geht der Rest zurück in den Verkauf.
desk-block-form-field-company-id = Veranstalter
desk-block-form-field-company-pays = Wer zahlt
desk-block-form-field-guest-rooms-max = Zimmer pro Gast
desk-block-form-field-guest-rooms-max-hint = So viele kann ein Gast höchstens über den Link buchen. Sie selbst können mehr buchen.
desk-block-form-field-link-closed = Der Link ist gesperrt
desk-block-form-field-allotments = Zimmer
desk-block-form-field-allotments-rate-plan-id = Zimmer und Rate
desk-block-form-field-allotments-check-in = Anreise
desk-block-form-field-allotments-check-out = Abreise
desk-block-form-field-allotments-count = Anzahl
desk-block-form-field-allotments-amount = Vereinbarter Preis pro Nacht
desk-block-form-field-allotments-amount-hint = Leer: die Preise der Rate.

desk-rooming-list = Zimmerliste
desk-rooming-list-paste = Liste einfügen
desk-rooming-list-upload = Oder Excel- oder CSV-Datei hochladen
desk-rooming-list-hint = Ein Zimmer pro Zeile. Namen genügen. Für mehr beginnen Sie mit Überschriften: Name, E-Mail, Telefon, Anreise, Abreise, Zimmertyp, Erwachsene, Kinder, Wünsche.
desk-rooming-list-unreadable = Die Liste ist nicht lesbar: { $why }
desk-rooming-list-unread = Diese Spalten werden nicht gelesen:
desk-rooming-list-not-booked = Solange eine Zeile einen Fehler hat, wird nichts gebucht
desk-rooming-list-error = Zeile { $line }: { $why }
desk-rooming-list-book =
    { $rooms ->
        [one] Ein Zimmer
       *[other] { $rooms } Zimmer
    } buchen
desk-rooming-list-mails = Gäste mit E-Mail-Adresse erhalten ihre Bestätigung.
desk-rooming-list-booked =
    { $rooms ->
        [one] Ein Zimmer ist gebucht.
       *[other] { $rooms } Zimmer sind gebucht.
    }
