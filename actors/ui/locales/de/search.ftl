search-label = Hotel suchen
search-where = Reiseziel
search-where-example = Ort, Region oder Hotel
search-cities = Reiseziele
search-adults = Erwachsene
search-children = Kinder
search-no-child = Keine
search-no-more = Keine mehr
search-child-age = Alter von Kind { $number }
search-age = { $age ->
    [0] Unter 1 Jahr
    [one] { $age } Jahr
   *[other] { $age } Jahre
}
search-children-wrong = Bitte wählen Sie für jedes Kind ein Alter von 0 bis 17 Jahren und mindestens einen Erwachsenen.
search-rooms = Zimmer
search-button = Suchen
search-no-hotels = noch keine Hotels

search-guests-below-rooms = Bitte geben Sie mindestens einen Gast pro Zimmer an.
search-party-limits = Sie können für 1 bis { $guests } Gäste in 1 bis { $rooms } Zimmern auf einmal buchen.
search-check-in-missing = Bitte geben Sie das Anreisedatum an, zum Beispiel { $example }.
search-check-out-missing = Bitte geben Sie das Abreisedatum an, zum Beispiel { $example }.
search-past = Das Anreisedatum liegt in der Vergangenheit.
search-horizon = Aufenthalte können bis zu 18 Monate im Voraus gebucht werden.
search-order = Die Abreise muss nach der Anreise liegen.
search-too-long = Sie können höchstens { $max } Nächte auf einmal buchen.
