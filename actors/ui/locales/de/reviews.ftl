reviews-title = Gästebewertungen
reviews-count = { $count ->
    [one] { $count } Bewertung
   *[other] { $count } Bewertungen
}
reviews-rule = Nur wer hier übernachtet hat, kann eine Bewertung schreiben.
reviews-stayed = Aufenthalt: { $month }
reviews-answer = Antwort von { $hotel }
reviews-more = Frühere Bewertungen
reviews-latest = Neueste Bewertungen

review-invite = Wie war Ihr Aufenthalt?
review-invite-text = Ihre Bewertung hilft anderen Gästen bei der Wahl und zeigt dem Hotel, was es gut macht.
review-write = Bewertung schreiben
review-title = Ihr Aufenthalt: { $hotel }
review-rating = Wie bewerten Sie Ihren Aufenthalt?
review-rating-hint = 10 steht für hervorragend, 1 für schlecht.
review-heading = Titel
review-text = Was hat Ihnen gefallen, und was könnte besser sein?
review-author = Name, der bei der Bewertung steht
review-note = Wir prüfen jede Bewertung, bevor wir sie veröffentlichen. Das Hotel kann darauf antworten. Nach dem Absenden lässt sie sich nicht mehr ändern.
review-back = Zurück zur Buchung
review-send = Bewertung absenden
review-pending = Vielen Dank für Ihre Bewertung. Sie erscheint auf der Seite des Hotels, sobald wir sie geprüft haben.
review-published = Vielen Dank für Ihre Bewertung. Sie steht auf der Seite des Hotels.
review-rejected = Wir haben Ihre Bewertung nicht veröffentlicht: { $reason }
review-already = Sie haben diesen Aufenthalt bereits bewertet.
review-too-early = Sie können Ihren Aufenthalt ab { $date } bewerten.
review-rating-missing = Bitte wählen Sie eine Note von 1 bis 10.
