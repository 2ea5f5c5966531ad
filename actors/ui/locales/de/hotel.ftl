hotel-all = Alle Hotels in { $city }
hotel-others = Andere Hotels in { $city }
hotel-demo = Demo-Hotel
hotel-photos = Fotos: { $hotel }
hotel-description = { $hotel } in { $place }: Zimmer und Preise einschließlich Steuern und Gebühren. Anreise ab { $time } Uhr.
hotel-good-to-know = Gut zu wissen
hotel-rooms = Zimmer und Preise
hotel-change-dates = Reisedaten ändern
hotel-prices-updated = Dies sind die Preise für die Daten, die Gäste und den Code oben. Bitte wählen Sie Ihr Zimmer erneut.
hotel-change = Ändern
hotel-all-photos = Alle Fotos ({ $count })
hotel-about = Über das Hotel
hotel-room-details = Mehr zum Zimmer
hotel-sleeps = Max. { guests }
hotel-book = Buchen
hotel-book-rate = { $room }, { $rate } buchen
hotel-left = { $rooms ->
    [one] Noch { $rooms } Zimmer frei
   *[other] Noch { $rooms } Zimmer frei
}
hotel-price-note = Alle Preise sind Gesamtpreise für { stay-and-party }, einschließlich Steuern und Gebühren. Sobald Sie ein Zimmer gewählt haben, gilt der Preis eine halbe Stunde.
hotel-price-extra = Steuern, die im Hotel zu zahlen sind, sind nicht enthalten.

rating-outstanding = Hervorragend
rating-very-good = Sehr gut
rating-good = Gut
rating-pleasant = Angenehm
rating-simple = Einfach

distance-centre = Im Zentrum von { $city }
distance-metres = { $distance } m vom Zentrum von { $city }
distance-kilometres = { $distance } km vom Zentrum von { $city }

policy-check-in = Ab { $time } Uhr. Alle Uhrzeiten sind Ortszeit des Hotels.
policy-check-out = Bis { $time } Uhr.
policy-phone = Telefon
policy-tax-number = Steuernummer
policy-vat-id = USt-IdNr.
policy-cancellation = Stornierung
policy-cancellation-text = Bei jeder Rate steht, bis wann Sie kostenlos stornieren können und was das Hotel danach einbehält.
policy-payment = Zahlung
policy-payment-text = Bei der Buchung mit Karte, in { $currency }. Im Hotel ist nichts mehr zu zahlen.
policy-payment-taxes = Bei der Buchung mit Karte, in { $currency }. Im Hotel zahlen Sie nur noch die Steuern, die dort fällig sind.
policy-taxes = Steuern und Gebühren
policy-tax-in-prices = { $tax } { $percent } %, in allen Preisen enthalten
policy-tax-in-totals = { $tax } { $percent } %, in allen Gesamtpreisen enthalten
policy-tax-room = nur auf die Übernachtung
policy-tax-meals = nur auf die Verpflegung
policy-tax-from = ab { $date }
policy-tax-until = bis { $date }
policy-person-tax-in-totals = { $tax } { $amount } pro Person und Nacht, in allen Gesamtpreisen enthalten
policy-person-tax-at-hotel = { $tax } { $amount } pro Person und Nacht, im Hotel zu zahlen
policy-person-tax-nights = für höchstens { nights }
policy-person-tax-age = frei für Kinder unter { $age } Jahren

hotel-inactive = Dieses Hotel nimmt zurzeit keine Buchungen an
hotel-inactive-text = Bitte wählen Sie ein anderes Hotel.
hotel-too-small = Kein Zimmer ist groß genug
hotel-too-few = Diese Zahl von Gästen und Zimmern ist online zu keinem Termin buchbar.
hotel-full = Zu diesen Terminen sind keine Zimmer frei
hotel-not-bookable = Dieser Aufenthalt ist nicht buchbar
hotel-room-too-small = Zu klein für so viele Gäste.
hotel-room-sold-out = In mindestens einer der Nächte ausgebucht.
hotel-room-too-few = Von diesem Zimmertyp sind zu wenige frei.
hotel-nearest = Diese Termine sind buchbar:
hotel-group-full = Für die Gruppe ist zu diesen Terminen kein Zimmer mehr frei
hotel-group-full-text = Versuchen Sie andere Termine, oder entfernen Sie den Code, um die übrigen Zimmer des Hotels zu sehen.

amenity-wifi = WLAN
amenity-breakfast = Frühstück
amenity-pool = Pool
amenity-spa = Wellness
amenity-restaurant = Restaurant
amenity-parking = Parkplatz
amenity-air-conditioning = Klimaanlage
amenity-family = Familienzimmer
amenity-accessible = Barrierefrei
amenity-pets = Haustiere willkommen
amenity-garden = Garten
amenity-bar = Bar
amenity-gym = Fitnessraum
amenity-airport-shuttle = Flughafentransfer
amenity-ev-charging = Ladestation
amenity-bicycles = Fahrräder
amenity-laundry = Wäscheservice
amenity-concierge = Concierge
amenity-lift = Aufzug
amenity-balcony = Balkon
amenity-bath = Badewanne
amenity-kitchenette = Küchenzeile
amenity-desk = Schreibtisch
amenity-tv = TV
widget-submit = Preise anzeigen
room-size = { $size } m²
beds-king = { $beds ->
    [one] { $beds } Kingsize-Bett
   *[other] { $beds } Kingsize-Betten
}
beds-queen = { $beds ->
    [one] { $beds } Queensize-Bett
   *[other] { $beds } Queensize-Betten
}
beds-double = { $beds ->
    [one] { $beds } Doppelbett
   *[other] { $beds } Doppelbetten
}
beds-single = { $beds ->
    [one] { $beds } Einzelbett
   *[other] { $beds } Einzelbetten
}
beds-bunk = { $beds ->
    [one] { $beds } Etagenbett
   *[other] { $beds } Etagenbetten
}
beds-sofa = { $beds ->
    [one] { $beds } Schlafsofa
   *[other] { $beds } Schlafsofas
}
hotel-group-dates = Zimmer für diese Gruppe: { $from } bis { $to }. Buchen Sie bis { $last }.
