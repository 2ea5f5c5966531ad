## The file

empty = Die Datei ist leer
unreadable = Die Datei ist beschädigt, mit einem Passwort geschützt oder weder CSV noch XLS oder XLSX. Öffnen Sie sie in einer Tabellenkalkulation und speichern Sie sie als XLSX
too-large = Die Datei ist zu groß. Teilen Sie sie auf und löschen Sie unnötige Tabellenblätter und Spalten
many-rows = Höchstens { $max } Zeilen auf einmal. Teilen Sie die Datei auf oder verwenden Sie `auberge import reservations`
wide = Mehr als { $max } Spalten. Löschen Sie die unnötigen
long-heading = Eine Überschrift hat mehr als { $max } Zeichen
shifted = { $values } Werte unter { $headings } Überschriften
unknown-column = „{ $value }“ ist keine Spalte, die sich importieren lässt
unknown-heading = Keine Spalte hat die Überschrift „{ $value }“
no-default = Diese Spalte kann keinen Standardwert haben

## Questions

missing-column = Diese Spalte fehlt
two-headings = Das kann die Spalte „{ $one }“ oder „{ $other }“ sein
missing-value = Ein Wert ist erforderlich
which-date = Die Datei lässt offen, ob der Tag oder der Monat zuerst steht, etwa in { $value }
which-amount = Die Datei lässt offen, ob { $value } Nachkommastellen oder Tausender hat
which-status = Der Status „{ $value }“ ist unbekannt
which-room_type = Das Hotel hat keine Zimmerkategorie „{ $value }“
which-paid = „{ $value }“ ist weder ein Betrag noch ein bekannter Zahlungsstatus
which-payment_status = Der Zahlungsstatus „{ $value }“ ist unbekannt
which-payment_method = Die Zahlungsart „{ $value }“ ist unbekannt
which-repeated = Diese Zeile wiederholt Reisedaten und Zimmerkategorie ihrer Buchung: Sie kann ein weiteres Zimmer oder derselbe Aufenthalt sein
which-country = Das Land „{ $value }“ ist unbekannt

## Values

invalid-date = Kein Datum: „{ $value }“
invalid-booked_on = Kein Datum wie 30.06.2027: „{ $value }“
invalid-stay = Die Abreise muss 0 bis { $value } Nächte nach der Anreise liegen
invalid-count = Keine Anzahl: „{ $value }“
invalid-amount = Kein Betrag wie 240,50: „{ $value }“
invalid-commission = Kein Betrag in { $currency }: „{ $value }“
other-currency = Kein Betrag in { $currency }, der Währung des Hotels: „{ $value }“
invalid-name = Kein Name oder zu lang
invalid-email = Keine E-Mail-Adresse
invalid-phone = Keine Telefonnummer
invalid-company = Das Hotel hat keine oder mehrere Firmen „{ $value }“. Legen Sie sie an oder geben Sie ihre ID an
several-lines = Der Wert muss einzeilig sein
rounded-number = Eine Tabellenkalkulation hat die Nummer zu { $value } gekürzt. Verwenden Sie die Originaldatei
many-rooms = Mehr als { $value } Zimmer
many-children = Zu viele Kinder

## Guesses and notes

guess-encoding = Der Text wird als { $name } gelesen. Sehen Namen falsch aus, speichern Sie die Datei als UTF-8 oder XLSX.
guess-worksheet = Nur das Tabellenblatt „{ $name }“ wird gelesen.
guess-column = Die Spalte „{ $heading }“ wird als { $column } gelesen.
guess-value = „{ $value }“ in { $column } wird als { $meaning } gelesen.
guess-dmy = Im Datum steht der Tag zuerst (dmy).
guess-mdy = Im Datum steht der Monat zuerst (mdy).
guess-point = Beträge haben einen Dezimalpunkt.
guess-comma = Beträge haben ein Dezimalkomma.
note-portal = Das ist ein Export von { $name }. Spätere Änderungen aus diesem Kanal gelten für diese Buchungen.
warning-no-name = Keine Spalte enthält den Namen des Gastes, daher heißt jeder Gast „Imported booking“.
warning-no-price = Keine Spalte enthält den Preis.
warning-no-paid = Keine Spalte zeigt, was bezahlt wurde. Ausgecheckte Aufenthalte gelten als bezahlt, alle anderen Gäste schulden den ganzen Preis.
warning-no-number = Buchungen ohne Nummer erhalten eine aus Name und Reisedaten. Ändern Sie diese in der Datei, legt ein zweiter Import die Buchung erneut an.
warning-no-portal = Diese Buchungen wurden online bezahlt, haben aber keine Quelle. Das Geld gilt daher als an das Hotel gezahlt. Liegt es bei einem Portal, wählen Sie die Quelle.
warning-partly-paid = Diese Buchungen sind teilweise bezahlt, aber die Datei nennt keinen Betrag. Sie gelten als unbezahlt: Tragen Sie den Betrag bei jeder Buchung ein.
note-collected = Das Portal zieht den Preis ein. Er kommt auf das Konto des Portals; bei beendeten Aufenthalten gilt er als abgerechnet.
note-virtual-card = Diese Buchungen haben eine virtuelle Karte des Portals, die Sie anstelle des Gastes belasten.
note-night-price = Der Preis gilt für ein Zimmer und eine Nacht und wird mit den Nächten multipliziert.
note-instalments = Zeilen, die einen Aufenthalt wiederholen, sind seine Raten, und ihre Preise werden addiert.
note-payments = Zeilen, die einen Aufenthalt wiederholen, sind seine Zahlungen, und sein Preis zählt einmal.
note-copies = Zeilen, die einen Aufenthalt wiederholen, zählen einmal.
note-continued = Zeilen, die einen Aufenthalt fortsetzen, werden mit ihm verbunden, und der Preis wird gleichmäßig auf die Nächte verteilt.
note-no-booking = Titel und Summen werden ausgelassen.
note-completed = Diese Buchungen gibt es hier als Aufenthalte aus dem Kalender eines Portals. Jeder erhält seine Nummer sowie Name, Personen und Preis, soweit die Rezeption sie nicht eingetragen hat.
note-same = Diese Buchungen sind unter einer anderen Nummer schon von einem Portal gekommen und werden ausgelassen.
resembles = { $name } ähnelt der Buchung { $number }, die von einem Portal kam. Ist es dieselbe Buchung (skip) oder eine andere (new)?
resemble-all = Mehrere Zeilen ähneln Buchungen, die von einem Portal kamen. Diese Antwort gilt für alle, die Sie nicht einzeln beantworten: dieselbe Buchung (skip) oder eine andere (new).
warning-differs = Diese Buchungen haben hier andere Reisedaten oder geringere Zahlungen oder sind nur auf einer Seite storniert. Ein Import ändert keine Buchung: Korrigieren Sie sie an der Rezeption.
warning-same-paid = Diese Zeilen werden samt ihren Zahlungen ausgelassen. Prüfen Sie, ob die Zahlung bei jeder Buchung erfasst ist.
warning-repeats-differ = Zeilen, die einen Aufenthalt wiederholen, nennen verschiedene Preise oder Zahlungen. Nur der größte Betrag zählt.
note-skipped = Zeilen werden wie gewählt ausgelassen.
note-only-room-type = Die Datei nennt keine Zimmerkategorie, daher gilt die einzige des Hotels.
note-departed = Bestätigte Aufenthalte, die vorbei sind, gelten als ausgecheckt.
note-arrived = Bestätigte Aufenthalte, die vor heute begonnen haben, gelten als eingecheckt.
note-shared = Die Zimmer einer Zeile teilen sich Gäste und Preis gleichmäßig.
note-joined = Zeilen mit derselben Nummer sind die Zimmer einer Buchung, und ihre Preise werden addiert.
note-divided = Eine Buchung wird aufgeteilt, wenn sie sehr lang oder groß ist oder ihre Zimmer nicht denselben Status haben.
note-invalid-email = Ungültige E-Mail-Adressen werden ausgelassen.
note-invalid-phone = Ungültige Telefonnummern werden ausgelassen.
note-invalid-company = Firmen, die das Hotel nicht angelegt hat, werden ausgelassen.
note-invalid-booked_on = Unklare Buchungsdaten werden ausgelassen.
note-invalid-commission = Unklare Provisionen werden ausgelassen.

## Titles

status-confirmed = Bestätigt
status-checked_in = Eingecheckt
status-checked_out = Ausgecheckt
status-cancelled = Storniert
status-no_show = No-Show
payment-paid = Bezahlt
payment-paid_online = Online bezahlt (bei Portalbuchungen an das Portal)
payment-portal = Vom Portal eingezogen
payment-virtual_card = Virtuelle Karte des Portals, noch zu belasten
payment-at_hotel = Zahlung im Hotel
payment-partly_paid = Teilweise bezahlt
payment-unpaid = Nicht bezahlt
repeated-rooms = Mehrere Zimmer
repeated-instalments = Ein Aufenthalt: Preise addieren
repeated-payments = Ein Aufenthalt: Preis einmal zählen, Zahlungen addieren
repeated-copies = Ein Aufenthalt: Preis und Zahlung einmal zählen
column-reference = Buchungsnummer
column-check_in = Anreise
column-check_out = Abreise
column-room_type = Zimmerkategorie
column-adults = Erwachsene
column-total = Gesamtpreis
column-status = Status
column-children = Kinder
column-name = Name
column-email = E-Mail
column-phone = Telefon
column-country = Land
column-paid = Bezahlt
column-source = Quelle
column-room = Zimmer
column-company = Firma
column-first_name = Vorname
column-last_name = Nachname
column-guests = Personenzahl
column-infants = Kleinkinder
column-child_ages = Alter der Kinder
column-rooms = Zimmeranzahl
column-nights = Nächte
column-last_night = Letzte Nacht
column-currency = Währung
column-balance = Offener Betrag
column-night_price = Preis pro Nacht
column-payment_status = Zahlungsstatus
column-payment_method = Zahlungsart
column-portal_collected = Vom Portal eingezogen
column-commission = Provision
column-booked_on = Gebucht am
column-requests = Besondere Wünsche
column-portal_reference = Nummer beim Portal
