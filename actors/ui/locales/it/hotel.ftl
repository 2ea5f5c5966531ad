hotel-all = Tutti gli hotel a { $city }
hotel-others = Altri hotel a { $city }
hotel-demo = Hotel demo
hotel-photos = Foto di { $hotel }
hotel-description = { $hotel } a { $place }: camere e prezzi con tasse e costi inclusi. Check-in dalle { $time }.
hotel-good-to-know = Informazioni utili
hotel-rooms = Camere e prezzi
hotel-change-dates = Cambia date
hotel-prices-updated = Questi sono i prezzi per le date, gli ospiti e il codice indicati sopra. Scelga di nuovo la camera.
hotel-change = Modifica
hotel-all-photos = Tutte le foto ({ $count })
hotel-about = L’hotel
hotel-room-details = Dettagli camera
hotel-sleeps = Fino a { guests }
hotel-book = Prenota
hotel-book-rate = Prenota { $room }, { $rate }
hotel-left = { $rooms ->
    [one] { $rooms } camera rimasta
   *[other] { $rooms } camere rimaste
}
hotel-price-note = Tutti i prezzi sono totali per { stay-and-party }, tasse e costi inclusi. Scelta la camera, il prezzo resta bloccato per mezz’ora.
hotel-price-extra = Le imposte da pagare in hotel non sono incluse.
rating-outstanding = Eccellente
rating-very-good = Ottimo
rating-good = Buono
rating-pleasant = Piacevole
rating-simple = Essenziale
distance-centre = Nel centro di { $city }
distance-metres = A { $distance } m dal centro di { $city }
distance-kilometres = A { $distance } km dal centro di { $city }
policy-check-in = Dalle { $time }. Tutti gli orari sono nell’ora locale dell’hotel.
policy-check-out = Entro le { $time }.
policy-phone = Telefono
policy-tax-number = P. IVA/C.F.
policy-vat-id = Partita IVA
policy-cancellation = Cancellazione
policy-cancellation-text = Ogni tariffa indica il termine per la cancellazione gratuita e la penale successiva.
policy-payment = Pagamento
policy-payment-text = Con carta alla prenotazione, in { $currency }. In hotel non resta nulla da pagare.
policy-payment-taxes = Con carta alla prenotazione, in { $currency }. In hotel restano da pagare solo le imposte locali.
policy-taxes = Tasse e costi
policy-tax-in-prices = { $tax } { $percent }%, già in tutti i prezzi
policy-tax-in-totals = { $tax } { $percent }%, già in tutti i totali
policy-tax-room = solo sulla camera
policy-tax-meals = solo sui pasti
policy-tax-from = dal { $date }
policy-tax-until = fino a { $date }
policy-person-tax-in-totals = { $tax } { $amount } a persona per notte, già in tutti i totali
policy-person-tax-at-hotel = { $tax } { $amount } a persona per notte, da pagare in hotel
policy-person-tax-nights = per un massimo di { nights }
policy-person-tax-age = esenti i minori di { $age } anni
hotel-inactive = Questo hotel al momento non accetta prenotazioni
hotel-inactive-text = Scelga un altro hotel.
hotel-too-small = Nessuna camera è abbastanza grande
hotel-too-few = Questo numero di ospiti e di camere non è prenotabile online in nessuna data.
hotel-full = Nessuna camera disponibile in queste date
hotel-not-bookable = Questo soggiorno non è prenotabile
hotel-room-too-small = Posti letto insufficienti per questo numero di ospiti.
hotel-room-sold-out = Al completo per almeno una delle notti.
hotel-room-too-few = Non ci sono abbastanza camere libere di questo tipo.
hotel-nearest = Queste date sono disponibili:
hotel-group-full = Il gruppo non ha più camere in queste date
hotel-group-full-text = Provi altre date o rimuova il codice per vedere le altre camere dell’hotel.
amenity-wifi = Wi-Fi
amenity-breakfast = Colazione
amenity-pool = Piscina
amenity-spa = Spa
amenity-restaurant = Ristorante
amenity-parking = Parcheggio
amenity-air-conditioning = Aria condizionata
amenity-family = Camere familiari
amenity-accessible = Senza barriere
amenity-pets = Animali ammessi
amenity-garden = Giardino
amenity-bar = Bar
amenity-gym = Palestra
amenity-airport-shuttle = Navetta aeroporto
amenity-ev-charging = Ricarica auto elettriche
amenity-bicycles = Biciclette
amenity-laundry = Lavanderia
amenity-concierge = Concierge
amenity-lift = Ascensore
amenity-balcony = Balcone
amenity-bath = Vasca
amenity-kitchenette = Angolo cottura
amenity-desk = Scrivania
amenity-tv = TV
widget-submit = Mostra prezzi
room-size = { $size } m²
beds-king = { $beds ->
    [one] { $beds } letto king size
   *[other] { $beds } letti king size
}
beds-queen = { $beds ->
    [one] { $beds } letto queen size
   *[other] { $beds } letti queen size
}
beds-double = { $beds ->
    [one] { $beds } letto matrimoniale
   *[other] { $beds } letti matrimoniali
}
beds-single = { $beds ->
    [one] { $beds } letto singolo
   *[other] { $beds } letti singoli
}
beds-bunk = { $beds ->
    [one] { $beds } letto a castello
   *[other] { $beds } letti a castello
}
beds-sofa = { $beds ->
    [one] { $beds } divano letto
   *[other] { $beds } divani letto
}
hotel-group-dates = Camere per questo gruppo: { $from } – { $to }. Prenoti entro il { $last }.
