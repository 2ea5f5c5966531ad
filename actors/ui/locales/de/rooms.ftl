room-number = Zimmer { $number }
room-guest = Gast in Zimmer { $number } ({ $room })
room-guests = Namen der Gäste
room-guests-save = Namen speichern
room-guests-saved = Die Namen wurden gespeichert.
room-change = Dieses Zimmer ändern
room-cancel = Dieses Zimmer stornieren
hotel-combination = Der günstigste Preis für Ihre Gruppe
hotel-book-combination = Diese Zimmer buchen
hotel-combination-limits = Verschiedene Zimmerkategorien lassen sich für bis zu { $guests } Gäste in { $rooms } Zimmern kombinieren. Für größere Gruppen buchen Sie bitte mehrmals oder wenden Sie sich an das Hotel.
hotel-choose-rooms = Zimmer einzeln auswählen
hotel-more-rooms = Preise für { $rooms } Zimmer anzeigen
choose-title = Wählen Sie Ihre Zimmer
choose-who = Wer schläft wo?
choose-adult = Erwachsener { $number }
choose-child = Kind (Alter: { $age })
choose-update = Preise aktualisieren
choose-continue = Weiter
choose-none = Kein freies Zimmer passt für diese Gäste. Bitte teilen Sie sie anders auf.
choose-empty-room = In jedem Zimmer muss mindestens ein Gast schlafen.
choose-infant-alone = Kinder unter 2 Jahren schlafen im Zimmer eines Erwachsenen.
choose-too-few = Von diesen Zimmern sind nicht genug frei. Bitte wählen Sie für eines eine andere Kategorie.
choose-some-rates = Für ein Zimmer ohne Erwachsene werden nur einige Tarife angezeigt. Für weitere wenden Sie sich bitte an das Hotel.
choose-prices-updated = Die Preise entsprechen jetzt der Zimmeraufteilung. Bitte prüfen Sie sie und fahren Sie fort.
choose-other-rate = Ein gewähltes Zimmer ist für seine Gäste nicht verfügbar. Bitte prüfen Sie die Auswahl.
cancel-room-title = Dieses Zimmer stornieren?
cancel-room-kept = Sie behalten
cancel-room-done = Das Zimmer wurde storniert.
change-rule-all-rooms = Neue Daten gelten für alle Zimmer. Um ein Zimmer oder seine Gäste zu ändern, wählen Sie es auf der Buchungsseite aus.
event-room-cancelled = Ein Zimmer storniert
room-adults = { $adults ->
    [one] { $adults } Erwachsener
   *[other] { $adults } Erwachsene
}
room-children = { $children ->
    [one] { $children } Kind
   *[other] { $children } Kinder
} (Alter: { $ages })
