refused-no-such-reservation = Diese Buchung gibt es nicht.
refused-no-such-hotel = Dieses Hotel gibt es nicht.
refused-no-such-room-type = Diese Zimmerkategorie gibt es nicht.
refused-no-such-rate-plan = Diese Rate gibt es für die Zimmerkategorie nicht.
refused-wrong-stay-status = { $status ->
    [expected] Die Gäste dieses Zimmers sind noch nicht angereist.
    [in_house] Die Gäste dieses Zimmers sind eingecheckt.
    [departed] Die Gäste dieses Zimmers sind abgereist.
    [no_show] Dieses Zimmer ist als No-Show erfasst.
   *[cancelled] Dieses Zimmer ist storniert.
}
refused-wrong-status = { $status ->
    [held] Die Buchung ist noch nicht bezahlt.
    [confirmed] Das ist bei einer bestätigten Buchung ohne Check-in nicht möglich.
    [checked_in] Das ist nicht möglich, weil die Gäste eingecheckt sind.
    [checked_out] Das ist nicht möglich, weil die Gäste ausgecheckt sind.
    [expired] Das ist nicht möglich, weil die Buchung verfallen ist.
    [no_show] Das ist nicht möglich, weil die Buchung als No-Show erfasst ist.
   *[cancelled] Das ist nicht möglich, weil die Buchung storniert ist.
}
refused-wrong-day = Das lässt sich nur am selben Geschäftstag zurücknehmen.
refused-outside-hours = Das ist von { $time } bis { $until } möglich.
refused-too-early = Das ist ab { $time } möglich.
refused-not-held = Die Buchung ist verfallen oder wurde storniert.
refused-payment-open = Eine andere Zahlung läuft gerade. Bitte warten Sie kurz und versuchen Sie es erneut.
refused-nothing-due = Es ist nichts zu zahlen: Die Buchung wurde ohne Zahlung bestätigt.
refused-already-paid = Für diese Buchung ist nichts zu zahlen.
refused-part-payment = Der Betrag von { $amount } muss auf einmal bezahlt werden.
refused-wrong-amount = Dieser Betrag ist nicht möglich: Fällig sind { $amount }.
refused-beyond-bank-limits = Eine Karte lässt sich nicht mit { $amount } belasten. Dieser Betrag kann im Hotel bezahlt werden.
refused-missing-scope = Dafür ist in diesem Hotel die Berechtigung { $scope } nötig.
refused-not-your-hotel = Das ist keines Ihrer Hotels.
refused-reference-taken = Ein Hotel mit dieser Kennung gibt es bereits.
refused-inventory-below-taken = { $room_type }: Für die Nacht vom { $date } sind { $taken } gebucht, daher kann es nicht nur { $rooms } geben.
refused-stay-over = Der Aufenthalt ist vorbei, die Buchung lässt sich nicht mehr stornieren. Sie können noch einen No-Show erfassen oder die Zahlung erstatten.
refused-not-admitted = Die Zimmer lassen sich nicht reservieren, weil die Anfrage nicht zugelassen wurde.
refused-currency-on-sale = Die Währung bleibt { $currency }, solange Zimmer im Verkauf sind. Bitte nehmen Sie das Hotel zuerst aus dem Verkauf.
refused-currency-in-calendar = Die Währung bleibt { $currency }, solange der Kalender Preise enthält, zuerst am { $night }. Bitte entfernen Sie diese zuerst.
refused-currency-booked = Die Währung bleibt { $currency }, solange Zimmer gebucht sind, zuerst am { $night }.
refused-link-replaced = Dieser Link wurde ersetzt oder abgeschaltet. Bitte verwenden Sie den Link in der neuesten E-Mail zur Buchung.
refused-not-the-guest = Das darf nur der Gast oder wer die Buchung angelegt hat.
refused-link-just-sent = Vor weniger als einer Minute wurde eine E-Mail gesendet. Die nächste ist in { count-seconds } möglich.
refused-no-such-test-clock = Das Hotel hat keine Testuhr.
refused-test-clock-exists = Das Hotel hat bereits eine Testuhr. Bitte stellen Sie sie vor oder löschen Sie sie zuerst.
refused-test-clock-is-later = Eine Testuhr lässt sich nur vorstellen.
refused-too-many-changes = Diese Buchung wurde zu oft geändert. Möglich sind { $limit } Änderungen, bei langen Aufenthalten weniger.
refused-no-such-change = Diese Änderung des Kalenders gibt es nicht, oder sie ist zu alt.
refused-changed-later = Eine spätere Änderung betrifft dieselben Nächte. Bitte nehmen Sie diese zuerst zurück.
refused-guest-erased = Das ist nicht möglich, weil die Daten des Gastes gelöscht wurden.
refused-no-saved-card = Für diese Buchung ist keine Karte hinterlegt. Bitte senden Sie einen Zahlungslink.
refused-no-such-room = Dieses Zimmer gibt es nicht, oder es wurde entfernt.
refused-room-taken = In der Nacht vom { $date } ist das Zimmer belegt oder außer Betrieb.
refused-no-such-line = Diese Position gibt es auf dem Gastkonto nicht.
refused-line-reference-taken = Position { $line } des Kontos hat diese Referenz und einen anderen Inhalt.
invalid-line-reference = Eine Referenz muss 1 bis { $max } Zeichen haben.
invalid-free-extra = Diese Zusatzleistung ist kostenlos, daher gibt es nichts zu buchen.
refused-not-reversible = Nur von Hand gebuchte Zusatzleistungen und Rabatte lassen sich stornieren. Bitte ändern Sie den Aufenthalt oder erstatten Sie die Zahlung.
refused-no-such-invoice = Diese Rechnung gibt es nicht.
refused-no-such-guest = Diesen Gast gibt es nicht, oder seine Daten wurden gelöscht.
refused-same-guest = Ein Gast lässt sich nicht mit sich selbst zusammenführen. Bitte wählen Sie einen anderen Gast.
refused-too-many-to-merge = Beim Zusammenführen lassen sich höchstens { $max } Buchungen übertragen. Bitte behalten Sie den Gast mit mehr Buchungen.
refused-no-such-feed = Diesen Kalender gibt es nicht.
refused-nothing-to-invoice = Diese Leistungen ergeben keinen abrechenbaren Betrag. Um eine Rechnung zu korrigieren, stornieren Sie sie zuerst.
refused-invoices-disabled = Rechnungen sind für dieses Hotel ausgeschaltet. Schreiben Sie sie in Ihrem zertifizierten System, oder bitten Sie die Hotelleitung, sie in den Einstellungen für Rechnungen einzuschalten.
refused-is-credit-note = Eine Stornorechnung lässt sich nicht stornieren. Bitte stellen Sie eine neue Rechnung aus.
refused-charges-paused = Daten wurden wiederhergestellt, und die Zahlungen werden mit der Bank abgeglichen. Bitte versuchen Sie es in einigen Minuten erneut.
refused-not-agreed = Die hinterlegte Karte kann mit höchstens { $amount } belastet werden. Senden Sie für mehr einen Zahlungslink.
refused-overstayed = Die Gäste wurden nicht ausgecheckt, weil die Nächte nach ihrem Abreisetag nicht berechnet sind.
invalid-no-owner = Eine Buchung muss von einem Benutzer, einem Gast oder einem Partner angelegt werden.
invalid-offer-prices = Die Preise des Angebots ergeben nicht seine Summe.
invalid-email-by-link = Die E-Mail-Adresse lässt sich über den Link der Buchung nicht ändern. Bitte wenden Sie sich an das Hotel.
invalid-too-many-emails = Die E-Mail-Adresse lässt sich höchstens { $max }-mal ändern.
invalid-fee-not-by-hotel = Nur das Hotel darf die Stornogebühr festlegen.
invalid-keep-price = Nur das Hotel darf den Preis beibehalten, bei einer bestätigten Buchung und nicht zusammen mit einer Gebühr.
invalid-fee-of-hold = Es wurde noch nichts bezahlt, daher wird die Buchung kostenlos storniert.
invalid-fee-currency = Die Buchung wird in { $currency } geführt.
invalid-increment = Der Betrag muss ein Vielfaches von { $step } sein.
invalid-fee-range = Die Gebühr muss zwischen 0 und dem bezahlten Betrag liegen.
invalid-fee-above-difference = Die Gebühr muss zwischen 0 und dem Betrag liegen, um den der neue Aufenthalt günstiger ist.
invalid-negative-price = Ein Preis darf nicht negativ sein.
invalid-nights-backwards = Die letzte Nacht darf nicht vor der ersten liegen.
invalid-too-many-nights = Höchstens { $max } Nächte sind auf einmal möglich.
invalid-night-out-of-range = Die Nacht muss zwischen 1970 und 2100 liegen.
invalid-too-many-hotels = Höchstens { $max } Hotels sind möglich.
invalid-hotel-id = Die Kennung gehört zu einem anderen Hotel.
invalid-no-such-time-zone = Diese Zeitzone gibt es nicht.
invalid-room-type-ids = Eine Zimmerkategorie kommt doppelt vor oder gehört zu einem anderen Hotel.
invalid-unknown-room-type = Diese Zimmerkategorie gehört nicht zu diesem Hotel.
invalid-too-many-room-types = Höchstens { $max } Zimmerkategorien können im Verkauf sein.
invalid-room-type-name-taken = Eine andere Zimmerkategorie im Verkauf hat denselben Namen.
invalid-room-type-reference-taken = Eine andere Zimmerkategorie hat dieselbe Kennung.
invalid-rate-plans = Eine Rate kommt doppelt vor oder enthält einen negativen Betrag.
invalid-too-many-rate-plans = Höchstens { $max } Raten können im Verkauf sein.
invalid-rate-plan-name-taken = Eine andere Rate im Verkauf hat denselben Namen.
invalid-rate-plan-reference-taken = Eine andere Rate hat dieselbe Kennung.
invalid-test-clock-too-far = Eine Testuhr darf höchstens { $max } Tage vorgehen.
invalid-offer-of-other-hotel = Das ist ein Angebot eines anderen Hotels.
invalid-note = Eine Notiz muss 1 bis { $max } Zeichen haben.
invalid-too-many-notes = Eine Buchung oder ein Gast kann höchstens { $max } Notizen haben.
invalid-language = Das ist kein Sprachcode wie de oder en-US.
invalid-arrival-time = Die Ankunftszeit muss eine Uhrzeit wie 22:30 sein.
invalid-invoice-name = Der Name der Firma oder Person muss 1 bis { $max } Zeichen haben.
invalid-invoice-address = Straße, Ort und Land müssen 1 bis { $max } Zeichen haben.
invalid-vat-id = Eine USt-IdNr. muss 1 bis { $max } Zeichen haben.
invalid-invoice-fixed = Die Rechnungsadresse lässt sich nach Beginn einer Zahlung nicht mehr ändern. Das Hotel kann eine Rechnung ausstellen.
invalid-tourist-taxes = Höchstens { $max } Kurtaxen sind möglich, jede mit einem Betrag über 0.
invalid-unknown-extra = Ein Extra kommt doppelt vor oder wird von diesem Hotel nicht angeboten.
invalid-extra-quantity = Dieses Extra lässt sich höchstens { $max }-mal buchen.
invalid-too-many-parts = 1 bis { $max } Angebote lassen sich zusammen buchen.
invalid-offers-of-several-hotels = Alle Angebote müssen vom selben Hotel und in seiner aktuellen Währung sein.
invalid-choose-room = Die Buchung hat verschiedene Zimmer. Bitte wählen Sie das Zimmer, dessen Kategorie, Gäste oder Daten sich ändern.
invalid-no-email = Der Gast hat keine E-Mail-Adresse. Bitte tragen Sie zuerst eine ein.
invalid-room-number = Eine Zimmernummer hat 1 bis { $max } Zeichen.
invalid-room-number-taken = Ein anderes Zimmer hat diese Nummer.
invalid-too-many-numbered-rooms = Ein Hotel kann höchstens { $max } Zimmer mit Nummer haben.
invalid-unknown-room = Dieses Zimmer gehört nicht zu dieser Kategorie.
invalid-first-night = Die erste Nacht muss zum Aufenthalt gehören und darf nicht vorbei sein.
invalid-night-over = Diese Nacht ist vorbei.
invalid-reason = Ein Grund hat 1 bis { $max } Zeichen.
invalid-too-many-outages = Ein Zimmer kann in höchstens { $max } künftigen Zeiträumen außer Betrieb sein.
invalid-description = Eine Beschreibung hat 1 bis { $max } Zeichen.
invalid-amount = Dieser Betrag ist nicht möglich. Ein Rabatt oder eine Erstattung darf den Rest der betroffenen Leistungen nicht übersteigen.
invalid-quantity = Die Menge muss zwischen 1 und { $max } liegen.
invalid-folio-full = Das Gastkonto ist voll.
invalid-country = Das ist kein Ländercode wie DE.
invalid-total = Der Betrag darf nicht negativ sein und muss die im Preis enthaltene Kurtaxe decken.
invalid-paid = Der bezahlte Betrag muss zwischen 0 und dem Gesamtpreis liegen.
invalid-commission = Eine Provision darf nicht negativ sein.
invalid-external-id = Eine Referenz hat 1 bis { $max } Zeichen.
invalid-not-arrived = Ein Gast kann nicht vor dem Anreisetag ein- oder ausgecheckt haben.
invalid-too-many-reservations = Höchstens { $max } Buchungen sind auf einmal möglich.
invalid-line = Bitte geben Sie eine Zeile mit 1 bis { $max } Zeichen ein.
invalid-invoice-line = Zeile { $number } des Gastkontos ist keine Leistung dieses Zahlers, wurde storniert oder umgebucht oder steht schon auf einer Rechnung.
invalid-discount-line = Zeile { $number } des Gastkontos ist keine Leistung, wurde storniert oder umgebucht oder gehört zu einem anderen Zahler oder Zimmer.
invalid-nothing-to-waive = Bei diesem Zimmer ist für diese Zahl von Gästen keine Kurtaxe mehr zu erlassen. Bitte zählen Sie bereits befreite Gäste mit.
invalid-waiver-stay = Bitte wählen Sie das Zimmer der befreiten Gäste.
invalid-waiver-reason = Bitte nennen Sie einen Grund mit höchstens { $max } Zeichen.
invalid-line-not-movable = Zeile { $number } des Gastkontos ist keine Leistung oder wurde storniert. Zahlungen bleiben bei ihrem Zahler, Rabatte bei ihren Leistungen.
invalid-line-invoiced = Zeile { $number } des Gastkontos steht auf einer Rechnung. Heben Sie diese zuerst auf, um die Zeile umzubuchen.
invalid-unknown-payer = Bitte wählen Sie die buchende Person, den Gast eines Zimmers dieser Buchung oder eine Firma des Hotels.
invalid-payer-is-company = Rechnungen und Zahlungen einer Firma laufen über ihr eigenes Konto, nicht über die Buchung.
invalid-too-many-invoice-lines = Eine Rechnung hat höchstens { $max } verschiedene Leistungen. Bitte wählen Sie einen Teil der Positionen.
invalid-too-many-invoices = Eine Buchung hat höchstens { $max } Rechnungen.
invalid-invoice-paid = Dieser Betrag lässt sich auf der Rechnung nicht als bezahlt ausweisen.
invalid-registered-guests = Bitte geben Sie 1 bis { $max } Gäste an, höchstens so viele wie gebucht.
invalid-register-lacks = Bei Gast { $person } fehlt eine Angabe, die das Gästeverzeichnis des Hotels verlangt.
invalid-birth-date = Ein Geburtsdatum muss in der Vergangenheit liegen.
invalid-day-use = Ein Tageszimmer braucht ein Angebot für eine Nacht ohne Extras und mit Zahlung im Hotel.
invalid-day-use-fixed = Ein Tageszimmer lässt sich nicht ändern. Bitte stornieren Sie es und buchen Sie neu.
invalid-calendar-edits = 1 bis { $max } Änderungen sind auf einmal möglich.
invalid-too-many-feeds = Ein Hotel kann höchstens { $max } Kalender einbinden.
invalid-external-details = Höchstens { $max } Leistungen sind möglich, jeweils mit gültigem Text und Betrag.
invalid-record-changed = Dieser Datensatz ist ungültig. Bitte importieren Sie den Export unverändert.
invalid-record-out-of-order = Dieser Datensatz verweist auf einen, der fehlt. Bitte importieren Sie den ganzen Export in seiner Reihenfolge.
invalid-books-in-use = Dieses Hotel hat schon eigene Buchungssätze und kann das exportierte Journal nicht übernehmen. Bitte importieren Sie ohne die Buchhaltung (--without-books): Frühere Buchungen erhalten dann Eröffnungssalden.
invalid-books-out-of-date = Das exportierte Journal endet vor über einem Jahr, oder eine Testuhr hat künftige Tage abgeschlossen. Bitte exportieren Sie neu, oder importieren Sie ohne die Buchhaltung (--without-books).
invalid-record-conflict = Dieser Datensatz gehört zu einem anderen Hotel, oder seine ID oder sein Code ist vergeben.
invalid-invoice-changed = Das Dokument wurde nach seiner Ausstellung geändert.
invalid-invoice-out-of-order = Das Dokument schließt nicht an die letzte Rechnung dieses Hotels an.
invalid-invoice-without-reservation = Die Buchung zu diesem Dokument fehlt. Bitte importieren Sie zuerst die Buchungen.
invalid-offer-for-new-booking = Es gilt eine Stornogebühr, daher zählen die gebuchten Nächte nicht für den Rabatt dieses Angebots. Bitte wählen Sie aus den Angeboten für diese Buchung.
feed-forbidden-address = Die Adresse ist privat oder nicht erlaubt.
feed-unreachable = Das Portal ist nicht erreichbar.
feed-status = Das Portal hat mit dem Status { $status } geantwortet.
feed-too-large = Die Datei ist zu groß.
feed-malformed = Die Datei ist kein vollständiger Kalender.
refused-no-such-payment = Diese Zahlung gibt es nicht.
refused-card-payment-open = Für diese Buchung läuft eine Kartenzahlung. Bitte warten Sie, bis sie abgeschlossen oder fehlgeschlagen ist.
refused-payment-disputed = Der Karteninhaber ficht diese Zahlung an. Sie lässt sich erstatten, sobald der Fall entschieden ist.
refused-no-dispute-to-decide = Zu dieser Zahlung gibt es keine importierte Anfechtung, deren Entscheidung aussteht.
refused-not-refundable = Nur eine erfolgreiche Zahlung lässt sich erstatten.
refused-all-refunded = Diese Zahlung wurde bereits vollständig erstattet.
refused-refund-too-large = Es wurde nichts erstattet: Der Betrag übersteigt den erstattbaren Rest der Zahlung.
refused-no-receipt = Einen Beleg gibt es erst nach erfolgreicher Zahlung.
refused-no-such-credit-note = Zu dieser Zahlung gibt es keinen Erstattungsbeleg mit dieser Nummer.
refused-no-such-refund = Diese Erstattung gibt es nicht.
refused-refund-not-failed = Diese Erstattung ist nicht fehlgeschlagen oder wurde bereits bearbeitet.
refused-no-such-finding = Zu dieser Zahlung gibt es keine Abweichung, die Sie klären können.
refused-no-stripe-account = Das Hotel hat kein eigenes Stripe-Konto. Geben Sie zuerst dessen Schlüssel ein.
refused-too-many-stripe-accounts = Ein Hotel kann höchstens { $limit } Stripe-Konten haben, frühere eingeschlossen.
refused-server-without-bank = Dieser Server nimmt keine Kartenzahlungen an. Bitten Sie den Betreiber, zuerst Stripe einzurichten.
refused-stripe-unreachable = Stripe hat nicht geantwortet, die Schlüssel wurden nicht gespeichert. Versuchen Sie es in einigen Minuten erneut.
refused-key-lacks = Diesem Schlüssel fehlt bei Stripe eine Berechtigung: { $permission }.
invalid-secret-key = Stripe akzeptiert diesen Geheimschlüssel nicht. Kopieren Sie ihn erneut: Er beginnt mit sk_ oder rk_.
invalid-publishable-key = Geben Sie den veröffentlichbaren Schlüssel ein, der zum selben Konto und Modus wie der Geheimschlüssel gehört. Er beginnt mit pk_.
invalid-webhook-secret = Ein Signaturschlüssel beginnt mit whsec_.
invalid-test-key = Das ist ein Testschlüssel, der Server ist aber im Echtbetrieb. Geben Sie Ihre Live-Schlüssel ein.
invalid-live-key = Das ist ein Live-Schlüssel, der Server ist aber im Testbetrieb. Geben Sie Ihre Testschlüssel ein.
refused-nothing-to-mail = Es wurde keine E-Mail gesendet: Der Gast ist nicht betroffen, oder die Abweichung wird noch behoben oder ist schon geklärt.
invalid-payment-method = Das ist kein Zahlungsmittel.
invalid-card-number = Hier darf keine Kartennummer stehen.
invalid-return-url = Die Adresse muss mit http:// oder https:// beginnen.
invalid-refund-reason = Der Grund darf höchstens { $max } Zeichen haben.
invalid-no-amount = Der Betrag muss größer als 0 sein.
invalid-too-many-refunds = Zu dieser Zahlung gibt es bereits { $max } Erstattungen.
refused-no-such-user = Das Konto gibt es nicht.
refused-not-a-user = Bitte melden Sie sich als Benutzer an: API-Clients haben kein Konto.
refused-unverified = Die E-Mail-Adresse des Kontos ist nicht bestätigt. Dazu muss der Link in der Bestätigungsmail geöffnet werden, die sich auf der Kontoseite erneut senden lässt.
refused-second-factor-exists = Die Bestätigung in zwei Schritten ist bereits eingeschaltet.
refused-own-role = Ihre eigene Rolle können Sie nicht entziehen. Bitte wenden Sie sich an jemand anderen aus der Hotelleitung.
refused-too-many-invitations = Das Hotel hat { $max } offene Einladungen. Bitte ziehen Sie zuerst eine zurück.
refused-not-invited = Für diese Adresse gibt es keine Einladung.
refused-partial-access = Ein Export braucht Zugriff auf das Profil, die Buchungen und die Zahlungen.
invalid-no-role = Bitte wählen Sie eine Rolle: Der Benutzer hat in diesem Hotel noch keine.
refused-no-such-city = Keine Stadt und keine Region hat diesen Namen.
refused-uncertain-city = Keine Stadt und keine Region hat diesen Namen. Meinten Sie { $names }?
refused-stay-in-the-past = Der Anreisetag liegt in der Vergangenheit: Am Reiseziel ist heute { $today }.
refused-no-such-review = Diese Bewertung gibt es nicht, oder sie ist nicht mehr veröffentlicht.
refused-not-manager = Das darf nur die Leitung des Hotels. Bewertungen veröffentlichen der Betreiber und die Leitung aller Hotels.
refused-no-such-photo = Dieses Foto gibt es nicht.
refused-too-many-photos = Das Hotel hat die Höchstzahl von { $max } Fotos erreicht. Bitte entfernen Sie zuerst eines.
refused-photo-too-large = Das Foto ist zu groß.
refused-logo-is-no-photo = Ein Logo lässt sich nicht als Foto verwenden und ein Foto nicht als Logo.
invalid-review-reply = Bitte geben Sie einen Text mit 1 bis { $max } Zeichen ein, den der Gast lesen kann.
count-seconds = { $seconds ->
    [one] { $seconds } Sekunde
   *[other] { $seconds } Sekunden
}
local-time = { $date }, { $time }

staff-refused-stop-sell = Für die Nacht vom { $date } gilt ein Verkaufsstopp. Sie können ihn unter „Raten“ aufheben.
staff-refused-offer-expired = Der Preis war älter als eine halbe Stunde. Hier ist der aktuelle.
staff-refused-unpaid-rooms = Für diese Nächte lassen sich keine weiteren unbezahlten Zimmer buchen.
staff-refused-unpaid-limit = { staff-refused-unpaid-rooms }

## Firmen

refused-no-such-company = Diese Firma gibt es nicht.
refused-company-inactive = Diese Firma ist nicht aktiv. Bitte aktivieren Sie sie zuerst.
refused-too-many-companies = Ein Hotel hat höchstens { $max } Firmen.
refused-company-code-taken = Eine Aktion oder eine Firma hat diesen Code schon. Bitte wählen Sie einen anderen.
refused-offers-of-several-companies = Alle Angebote einer Buchung müssen für dieselbe Firma gelten.
refused-only-reversals = Die Stornierungen übersteigen die neuen Leistungen. Bitte warten Sie weitere Leistungen ab, oder stornieren Sie die frühere Rechnung und stellen Sie eine neue aus.
refused-company-without-address = Für eine Rechnung fehlt die Anschrift der Firma. Bitte tragen Sie sie unter „Angaben und Konditionen“ ein.
refused-company-has-invoice = Die Firma hat eine Rechnung über Leistungen dieser Buchung. Bitte heben Sie diese zuerst mit einer Stornorechnung auf. Stimmt die Rechnung, behalten Sie die Firma und lassen Sie sie nichts zahlen: Die übrigen Leistungen gehen dann an den Gast.
refused-too-many-allocations = Eine Zahlung gleicht höchstens { $max } Rechnungen aus, und eine Erstattung nimmt das Guthaben aus höchstens ebenso vielen Zahlungen. Bitte erfassen Sie sie in Teilen.
refused-refund-exceeds-credit = Das ist mehr als das Guthaben der Firma.
refused-refund-names-invoices = Eine Erstattung zahlt Guthaben aus und gleicht keine Rechnungen aus.
refused-no-such-account-entry = Diesen Eintrag gibt es im Konto nicht.
refused-entry-is-no-payment = Dieser Eintrag ist keine Zahlung. Eine Rechnung wird mit einer Stornorechnung aufgehoben.
refused-company-invoice-not-open = Eine dieser Rechnungen ist bezahlt, storniert oder an jemand anderen gerichtet.
refused-nothing-to-allocate = Die Zahlung hat kein Guthaben mehr, oder keine Rechnung ist offen.
refused-entry-closed = Dieser Eintrag ist ein Test oder lautet auf eine frühere Währung und lässt sich nicht mehr ändern.
refused-statement-too-long = Der Zeitraum hat mehr als { $max } Zeilen. Bitte wählen Sie einen kürzeren.
refused-currency-in-books = Die Währung bleibt { $currency }, weil das Journal Buchungen darin enthält. Legen Sie für eine andere Währung ein neues Hotel an.
refused-currency-in-accounts = Die Währung bleibt { $currency }, solange Firmen offene Posten oder Leistungen ohne Rechnung haben.

refused-no-such-block = Dieses Kontingent gibt es nicht.
refused-block-does-not-fit = { $room_type }: In der Nacht vom { $date } sind zu wenige Zimmer frei. Wählen Sie weniger, oder machen Sie das Kontingent vorläufig.
refused-below-pick-up =
    { $room_type }: Für die Nacht vom { $date } { $rooms ->
        [one] ist ein Zimmer
       *[other] sind { $rooms } Zimmer
    } abgerufen, daher kann das Kontingent nicht weniger haben.
staff-invalid-block-closed = Dieses Kontingent ist storniert. Machen Sie es zuerst vorläufig oder fest.
invalid-outside-block = Das Kontingent hat in diesen Nächten keine solchen Zimmer.
invalid-offer-of-other-block = Zimmer eines Kontingents können nicht zusammen mit anderen Angeboten gebucht werden. Fragen Sie neue Angebote ab.
invalid-block-rooms = Ein Kontingent braucht Zimmer, jeweils mit Anzahl und gültigem Preis, alle innerhalb von { $nights } Nächten.
invalid-block-has-pick-ups = Aus diesem Kontingent sind Zimmer abgerufen. Stornieren Sie zuerst diese Buchungen, oder geben Sie die übrigen Zimmer frei.
invalid-cut-off = Die Abruffrist muss zwischen heute und der letzten Abreise liegen.
invalid-no-organiser = Wählen Sie den Veranstalter, der zahlt.
invalid-rooming-lines = Eine Zimmerliste hat 1 bis { $max } Gäste. Fügen Sie eine längere in Teilen hinzu.
invalid-room-too-small = Das Zimmer ist für diese Gäste zu klein.
invalid-already-in-block = Dieser Gast hat in diesen Nächten schon ein Zimmer des Kontingents.

invalid-unknown-terms = Das Hotel hat keine Bedingungen mit diesem Namen.
invalid-terms-at-hotel = Wer im Hotel zahlt, hat keine anderen Zahlungsbedingungen. Bitte wählen Sie eines von beiden.
invalid-deadline = Bitte wählen Sie ein Datum von heute bis zum Anreisetag.
invalid-option-paid = Eine Buchung, die sofort bezahlt wird, kann keine Option sein.
invalid-no-unpaid-deposit = Diese Buchung hat keine offene Anzahlung.
invalid-not-an-option = Diese Reservierung ist keine Option.
refused-cash-turned-off = Dieses Hotel hat Barzahlungen ausgeschaltet. Bitte wählen Sie eine andere Zahlungsart, oder bitten Sie die Hotelleitung, sie in den Einstellungen einzuschalten.
refused-cash-not-by-hand = Zahlungen und Erstattungen werden bei ihrer Buchung oder Firma erfasst und korrigiert, und ein Storno lässt sich nicht stornieren.
refused-not-enough-cash = Der Kassenbestand beträgt nur { $amount }. Liegt mehr in der Kasse, erfassen Sie bitte zuerst diese Einlage.
refused-no-such-cash-entry = Diesen Eintrag gibt es im Kassenbuch nicht.
invalid-cash-amount = Bitte geben Sie einen Betrag über 0 ein.
invalid-cash-reason = Bitte geben Sie den Grund als eine Zeile mit bis zu { $max } Zeichen ein. Eine Ausgabe braucht einen Grund.
