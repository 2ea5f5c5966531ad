desk-clock-shows = Die Uhr des Servers zeigt { $time }. Bis das bestätigt ist, kann nichts gebucht oder geändert werden.
desk-clock-check = Bestätigen Sie nur, wenn Datum und Uhrzeit stimmen: Vergangene Tage können dann endgültig abgeschlossen und fällige Karten belastet werden. Falls nicht, lassen Sie die Uhr des Servers stellen.
desk-clock-confirm = Ja, es ist { $time }
desk-clock-ask-manager = Die Hotelleitung kann das auf dieser Seite bestätigen.
desk-clock-changed = Die Uhr zeigt inzwischen eine andere Zeit. Bitte prüfen Sie sie noch einmal.
desk-clock-confirmed = Die Uhr ist bestätigt. Sie können weiterarbeiten.
