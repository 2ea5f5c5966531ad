desk-invite-code = Einladungscode
desk-invite-code-title = Beds24 verbinden
desk-invite-code-text = Beds24 ist ein Channel-Manager. Er gibt Ihre freien Zimmer und Preise an Booking.com, Airbnb und Expedia weiter und deren Buchungen an Sie zurück. Sie brauchen dort ein eigenes Konto.
desk-invite-code-again = Mit einem neuen Code für dasselbe Konto bleibt die Zuordnung Ihrer Zimmer und Raten erhalten.
desk-invite-code-prepare = Legen Sie in Beds24 Ihre Unterkunft und ihre Zimmer an. Geben Sie jedem Zimmer unter Prices › Daily Price Rules eine Regel für jede Rate, die Sie verkaufen möchten, jeweils mit einem eigenen Angebot („Offer“). Verwenden Sie keine „Fixed Prices“.
desk-invite-code-where = Erzeugen Sie unter Settings › Marketplace › API einen Einladungscode („Invite Code“).
desk-invite-code-link = Diese Seite von Beds24 in einem neuen Tab öffnen
desk-invite-code-scopes = Wählen Sie diese Berechtigungen („Scopes“). Sie lassen sich später nicht ergänzen.
desk-invite-code-read = Lesen:
desk-invite-code-write = Lesen und Schreiben:
desk-invite-code-hint = Fügen Sie ihn hier ein. Er gilt einmal und nur 24 Stunden.
desk-invite-code-connect = Verbinden
desk-invite-code-safe = Bei Beds24 ändert sich nichts, bis Sie die Anbindung einschalten.

desk-mapping = Zimmer und Raten
desk-mapping-text = Das sind die Zimmer von „{ $property }“ bei Beds24. Wählen Sie für jedes Zimmer Ihre Zimmerkategorie und für jeden seiner Preise Ihre Rate. Mehrere Zimmer können dieselbe Zimmerkategorie haben. Ein Preis ohne Rate wird geschlossen.
desk-mapping-suggested = Die Auswahl ist ein Vorschlag. Bitte prüfen Sie jede Angabe.
desk-mapping-others = Weitere Unterkünfte dieses Kontos:
desk-mapping-size = { $units } Zimmer für { $sleeps ->
    [one] 1 Person
   *[other] { $sleeps } Personen
}
desk-mapping-none = Nicht zugeordnet
desk-mapping-price = Preis { $id }
desk-mapping-per-guest = { $name }, pro Person
desk-mapping-for-guests = { $name }, { $guests ->
    [one] 1 Person
   *[other] bis { $guests } Personen
}
desk-mapping-missing = Fehlt ein Zimmer oder ein Preis? Ergänzen Sie die Angabe in Beds24 und lassen Sie die Zimmer neu einlesen:
desk-mapping-check-rates = Sie haben eine Zimmerkategorie geändert. Prüfen Sie deren Raten und speichern Sie erneut.
desk-mapping-live = Die Verbindung ist eingeschaltet, Änderungen werden also sofort gesendet. Ein Zimmer, das Sie nicht mehr zuordnen, wird bei Beds24 geschlossen.
desk-mapping-save = Speichern und zur Vorschau
desk-mapping-send = Speichern und senden
desk-mapping-change = Zimmer und Raten ändern

desk-sent = Vorschau
desk-sent-text = Beds24 erhält diese Werte für die nächsten 500 Nächte. Die Preise gelten pro Nacht, in { $currency }.
desk-sent-available = Freie Zimmer
desk-sent-closed = gesperrt
desk-sent-min-stay = Mindestaufenthalt
desk-sent-max-stay = Höchstaufenthalt
desk-sent-arrival = Anreise
desk-sent-departure = Abreise
desk-sent-bookings = Buchungen bei Beds24
desk-sent-booking-counts = Neu: { $new }. Bereits vorhanden: { $known }. Unklar: { $doubtful }.
desk-sent-bookings-partial = Weitere Buchungen werden nach dem Einschalten gelesen.
desk-sent-bookings-reading = Die Buchungen bei Beds24 werden noch gelesen. Laden Sie diese Seite gleich neu.
desk-sent-pairs = Diese Buchungen ähneln vorhandenen mit anderer Nummer. Nach dem Einschalten warten sie im Eingang, wo Sie entscheiden, ob es dieselben sind.
desk-sent-unmapped = Nicht zugeordnet: { $rooms }. Diese Zimmer werden bei Beds24 nicht aktualisiert, und ihre Buchungen warten im Eingang.
desk-sent-switching = Beim Einschalten werden zuerst Ihre aktuellen Buchungen von Beds24 abgerufen. Dann werden dort Verfügbarkeit, Tagespreise und Restriktionen der zugeordneten Zimmer überschrieben. Ändern Sie diese danach nur noch hier.
desk-sent-no-rates = Kein Preis ist zugeordnet. Alle Tagespreise dieses Zimmers sind deshalb gesperrt.
desk-sent-other-currency = Die Unterkunft hat bei Beds24 eine andere Währung als Ihr Hotel. Deshalb wird kein Preis gesendet. Ändern Sie dort die Währung.
desk-sent-fewer-units = Bei Beds24 ist für dieses Zimmer die Anzahl { $units } eingetragen. Mehr werden nicht angeboten, obwohl Sie mehr haben.
desk-sent-shared = { $rooms } Zimmer bei Beds24 teilen sich diese Zimmerkategorie. Zusammen bieten sie nicht mehr an, als Sie frei haben. Ist eines dort gebucht, rückt das nächste nach. Das zeigt diese Vorschau nicht.
desk-sent-stay-limits = Dieses Zimmer hat bei Beds24 einen strengeren Mindest- oder Höchstaufenthalt. Deshalb werden weniger Aufenthalte verkauft. Ändern Sie dort die Einstellung des Zimmers.
desk-sent-sleeps-more = Bei Beds24 ist dieses Zimmer für { $sleeps } Personen buchbar, also für mehr als hier. Verringern Sie dort die Zahl.
desk-sent-stay-through = Beds24 prüft die Aufenthaltsdauer für jede Nacht und verkauft deshalb weniger Aufenthalte als Sie. Stellen Sie dort die „Restriction Strategy“ des Zimmers auf „First Night“.
desk-sent-not-on-sale = „{ $price }“ ist gesperrt, weil die Rate nicht öffentlich im Verkauf ist.
desk-sent-restricted = „{ $price }“ ist in { $nights ->
    [one] 1 Nacht
   *[other] { $nights } Nächten
} gesperrt, weil die Rate strengere Regeln hat als die anderen des Zimmers. Liegt es am Mindestaufenthalt, tragen Sie ihn auch in der Preisregel bei Beds24 ein.
desk-sent-highest-occupancy = „{ $price }“ erhält für jede Belegung Ihren höchsten Preis. Für niedrigere Preise legen Sie in Beds24 je Belegung eine Preisregel an.
desk-sent-linked = Beds24 berechnet „{ $price }“ aus einem anderen Preis. Er wird deshalb nicht gesendet.
desk-sent-stay-discounts = Rabatte für längere Aufenthalte werden nicht gesendet. Richten Sie sie bei den Portalen ein.
desk-sent-child-amounts = Kinderpreise werden nicht gesendet. Richten Sie sie bei den Portalen ein.
desk-sent-added-taxes = Die Preise enthalten nicht die Steuern, die Sie aufschlagen. Richten Sie diese bei den Portalen ein.
desk-sent-tourist-taxes = Die Preise enthalten keine Kurtaxe. Richten Sie sie bei den Portalen ein.
desk-sent-compulsory-charges = Die Preise enthalten keine Pflichtleistungen wie die Endreinigung. Richten Sie diese bei den Portalen ein.

desk-connection-provider = Beds24
desk-connection-status = Status der Verbindung
desk-connection-untried = Diese Anbindung folgt der Dokumentation von Beds24, wurde aber nicht mit dem echten Dienst erprobt. Prüfen Sie Ihre ersten Preise und Buchungen in Beds24.
desk-connection-connecting = Wird verbunden
desk-connection-failed = Gestört
desk-connection-on = Ein
desk-connection-off = Aus
desk-connection-waiting = Ihre Zimmer werden von Beds24 abgerufen.
desk-connection-reload = Neu laden
desk-connection-off-text = Es wird nichts gesendet, und es werden keine Buchungen abgerufen. Beds24 verkauft mit den Werten, die dort stehen.
desk-connection-no-property = Dieses Konto hat noch keine Unterkunft. Legen Sie in Beds24 eine an und lesen Sie die Zimmer neu ein.
desk-connection-exchanged = Letzte Übertragung
desk-connection-backlog = Rückstand
desk-connection-backlog-nights = { $nights ->
    [0] Alles gesendet
    [one] 1 Nacht zu senden
   *[other] { $nights } Nächte zu senden
}
desk-connection-compared = Letzter Gesamtabgleich
desk-connection-comparing = Läuft
desk-connection-never = Noch nie
desk-connection-credits = Übrige API-Credits
desk-connection-credits-left = { $left } in diesen { $minutes } Minuten
desk-connection-preview = Prüfen und einschalten
desk-connection-compare = Jetzt abgleichen
desk-connection-read = Zimmer neu einlesen
desk-connection-reading = Die Daten von Beds24 werden neu eingelesen.
desk-connection-switch-on = Einschalten
desk-connection-switched-on = Die Verbindung ist eingeschaltet.
desk-connection-switch-off = Ausschalten
desk-connection-switched-off = Die Verbindung ist ausgeschaltet.
desk-connection-close = Zimmer schließen, dann ausschalten
desk-connection-close-rooms = Zimmer bei Beds24 schließen
desk-connection-closing = Die Zimmer werden geschlossen.
desk-connection-closing-text = Alle zugeordneten Zimmer werden bei Beds24 geschlossen. Buchungen kommen weiter an. Die Verbindung schaltet sich von selbst aus, meist nach wenigen Minuten.
desk-connection-keep-selling = Wieder verkaufen
desk-connection-replace-key = Schlüssel ersetzen
desk-connection-key-replaced = Die alte Adresse gilt nicht mehr. Tragen Sie die neue in Beds24 ein.
desk-connection-disconnect = Trennen
desk-connection-removed = Beds24 ist getrennt.
desk-connection-new-code = Neuen Code eingeben
desk-connection-end = Verbindung ändern oder beenden
desk-connection-end-text = Ohne die Verbindung verkauft Beds24 mit den letzten Werten weiter, und die Buchungen kommen hier nicht an. Schließen Sie deshalb zuerst die Zimmer, wenn kein anderes System übernimmt. Beim Trennen wird auch die Zuordnung gelöscht. Ihre Reservierungen bleiben erhalten.
desk-connection-webhook = Webhook
desk-connection-webhook-text = Optional: Neue Buchungen werden regelmäßig abgerufen, mit einem Webhook können sie früher ankommen. Tragen Sie diese Adresse in Beds24 unter Settings › Properties › Access › Booking webhooks ein, mit Version 2 und ohne personenbezogene Daten.
desk-connection-webhook-address = Webhook-Adresse

desk-connection-failing = Gestört seit { $time }
desk-connection-risk = Bis dahin können die Portale Zimmer verkaufen, die schon belegt sind.
desk-connection-code-refused = Beds24 hat den Einladungscode abgelehnt: Er ist falsch, verbraucht oder abgelaufen. Erzeugen Sie einen neuen.
desk-connection-unauthorized = Der Zugang zu Beds24 wurde widerrufen oder ist abgelaufen. Geben Sie einen neuen Einladungscode ein.
desk-connection-missing-scopes = Dem Einladungscode fehlen diese Berechtigungen: { $scopes }. Erzeugen Sie einen neuen, der sie enthält.
desk-connection-unreachable = Beds24 ist nicht erreichbar. Die Übertragung wird wiederholt, bis sie gelingt.
desk-connection-out-of-credits = Die API-Credits des Kontos sind aufgebraucht. Die Übertragung geht weiter, sobald Beds24 sie erneuert.
desk-connection-rejected = Beds24 hat eine Anfrage abgelehnt. Sie wird wiederholt, bis sie gelingt.
desk-connection-mapping-outdated = Eine zugeordnete Unterkunft, ein Zimmer oder ein Preis fehlt bei Beds24, oder die Währung weicht ab. Prüfen Sie die Zimmer und Raten.
desk-connection-internal = Ein Dienst dieses Servers ist nicht verfügbar. Die Übertragung wird wiederholt, bis sie gelingt.

desk-differences = Abweichungen
desk-differences-none = Keine gefunden.
desk-differences-text = Alles Gesendete wird zur Kontrolle abgerufen, und alle Nächte und Buchungen werden täglich abgeglichen. Abweichende Werte bei Beds24 werden überschrieben.
desk-differences-omitted = Und { $count } weitere, für die dasselbe gilt.
desk-difference-found = { $times ->
    [one] { $time }
   *[other] { $times }-mal, zuletzt { $time }
}
desk-difference-corrected = Korrigiert
desk-difference-open = Offen
desk-difference-values = { $what }: hier { $ours }, bei Beds24 { $theirs }
desk-difference-restrictions = Restriktionen, eine Sperre oder ein Multiplikator wichen bei Beds24 ab.
desk-difference-fewer-rooms = Beds24 bietet weiterhin weniger Zimmer an, als Sie haben. Suchen Sie dort nach einer Buchung oder Sperre, einer kleineren Anzahl oder einer Abhängigkeit von einem anderen Zimmer. Gleichen Sie dann erneut ab.
desk-difference-more-rooms = Beds24 bietet weiterhin mehr Zimmer an, als Sie haben. Es droht eine Überbuchung. Schließen Sie die Zimmer dort und suchen Sie nach einer Abhängigkeit von einem anderen Zimmer oder nach einem anderen Programm, das sie ändert. Gleichen Sie dann erneut ab.
desk-difference-own-restrictions = Beds24 behält andere Restriktionen. Vermutlich hat die Unterkunft oder das Zimmer einen eigenen Mindest- oder Höchstaufenthalt. Ändern Sie ihn dort und gleichen Sie erneut ab.
desk-difference-other-price = Beds24 behält einen anderen Preis. Suchen Sie nach einem Mindestpreis, einer Rundung oder einem anderen Programm, das Preise setzt. Gleichen Sie dann erneut ab.
desk-difference-price-kept = Beds24 behält den Preis einer gesperrten Rate. Diese Nächte sind deshalb für alle Raten geschlossen. Entfernen Sie den Preis dort im Kalender und gleichen Sie erneut ab.
desk-difference-missed = Die Buchung { $id } von { $channel } oder eine Änderung daran fehlte hier. Sie ist jetzt eingegangen.
desk-difference-gone = Beds24 führt die Buchung { $id } von { $channel } nicht mehr. Prüfen Sie sie beim Portal: Die Reservierung bleibt, bis Sie sie stornieren.
desk-difference-unreadable = Die Buchung { $id } von { $channel } hat keine gültigen Reisedaten. Sehen Sie in Beds24 nach und erfassen Sie sie von Hand.
desk-connection-paused = Angehalten
desk-connection-paused-text = Dies ist nicht der aktive Server: Er ist eine wiederhergestellte Kopie, oder ein anderer hat übernommen. Er sendet nichts und liest keine Buchungen, während die Portale weiter verkaufen. Nutzen Sie den aktiven Server oder bitten Sie den Betreiber, diesen übernehmen zu lassen.
desk-connection-feeds = Dieses Hotel liest auch Kalender von Portalen. Entfernen Sie die der Portale, die Beds24 bedient, denn sie würden Ihre geschlossenen Nächte wiederholen.
desk-connection-see-feeds = Kalender ansehen
