# Reviews.

desk-earlier-reviews = Ältere Bewertungen
desk-hotel-reply = Antwort des Hotels
desk-later-reviews = Neuere Bewertungen
desk-no-reviews-to-check = Keine Bewertungen zu prüfen.
desk-publish = Veröffentlichen
desk-moderation-hint = Veröffentlichen Sie jede Bewertung, die einen Aufenthalt beschreibt, ob gut oder schlecht. Lehnen Sie Beleidigungen, Werbung und personenbezogene Daten Dritter ab.
desk-reject = Ablehnen
desk-reply-published = Die Antwort steht auf der Seite des Hotels.
desk-reply-removed = Die Antwort wurde entfernt.
desk-review-published = Die Bewertung wurde veröffentlicht.
desk-review-rejected = Die Bewertung wurde abgelehnt. Der Gast sieht die Begründung.
desk-reviews-to-check = Zu prüfende Bewertungen
desk-save-reply = Antwort speichern
desk-reply-hint = Sie erscheint öffentlich unter der Bewertung. Leeren Sie das Feld, um sie zu entfernen.
desk-no-reviews = Es gibt noch keine Bewertungen. Gäste können nach dem Check-out eine schreiben.
desk-reviews-pending = { $count ->
    [one] { $count } Bewertung wartet auf die Prüfung durch einen Administrator. Sie erscheint hier, sobald sie veröffentlicht ist.
   *[other] { $count } Bewertungen warten auf die Prüfung durch einen Administrator. Sie erscheinen hier, sobald sie veröffentlicht sind.
    }
