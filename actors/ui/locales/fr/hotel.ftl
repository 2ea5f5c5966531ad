hotel-all = { $city } : tous les hôtels
hotel-others = { $city } : autres hôtels
hotel-demo = Hôtel de démonstration
hotel-photos = Photos : { $hotel }
hotel-description = { $hotel }, { $place } : chambres et prix, taxes et frais compris. Arrivée à partir de { $time }.
hotel-good-to-know = Bon à savoir
hotel-rooms = Chambres et tarifs
hotel-change-dates = Modifier les dates
hotel-prices-updated = Voici les prix pour les dates, les voyageurs et le code ci-dessus. Veuillez choisir à nouveau votre chambre.
hotel-change = Modifier
hotel-all-photos = Toutes les photos ({ $count })
hotel-about = À propos de l’hôtel
hotel-room-details = Détails de la chambre
hotel-sleeps = Jusqu’à { guests }
hotel-book = Réserver
hotel-book-rate = Réserver { $room }, { $rate }
hotel-left = { $rooms ->
    [one] Plus que { $rooms } chambre
   *[other] Plus que { $rooms } chambres
}
hotel-price-note = Tous les prix sont des totaux pour { stay-and-party }, taxes et frais compris. Une fois la chambre choisie, le prix est garanti une demi-heure.
hotel-price-extra = Les taxes à régler à l’hôtel ne sont pas comprises.

rating-outstanding = Exceptionnel
rating-very-good = Très bien
rating-good = Bien
rating-pleasant = Agréable
rating-simple = Simple

distance-centre = Au centre-ville ({ $city })
distance-metres = À { $distance } m du centre-ville ({ $city })
distance-kilometres = À { $distance } km du centre-ville ({ $city })

policy-check-in = À partir de { $time }. Les heures sont celles de l’hôtel.
policy-check-out = Jusqu’à { $time }.
policy-phone = Téléphone
policy-tax-number = N° fiscal
policy-vat-id = N° de TVA
policy-cancellation = Annulation
policy-cancellation-text = Chaque tarif indique jusqu’à quand vous pouvez annuler sans frais, et ce que l’hôtel retient ensuite.
policy-payment = Paiement
policy-payment-text = Par carte à la réservation, en { $currency }. Rien d’autre n’est à régler à l’hôtel.
policy-payment-taxes = Par carte à la réservation, en { $currency }. Seules les taxes dues sur place se règlent à l’hôtel.
policy-taxes = Taxes et frais
policy-tax-in-prices = { $tax } { $percent } %, comprise dans tous les prix
policy-tax-in-totals = { $tax } { $percent } %, comprise dans tous les totaux
policy-tax-room = sur la chambre uniquement
policy-tax-meals = sur les repas uniquement
policy-tax-from = à partir du { $date }
policy-tax-until = jusqu’au { $date }
policy-person-tax-in-totals = { $tax } { $amount } par personne et par nuit, comprise dans tous les totaux
policy-person-tax-at-hotel = { $tax } { $amount } par personne et par nuit, à régler à l’hôtel
policy-person-tax-nights = pour { nights } au maximum
policy-person-tax-age = gratuite pour les moins de { $age } ans

hotel-inactive = Cet hôtel ne prend pas de réservations actuellement
hotel-inactive-text = Choisissez un autre hôtel.
hotel-too-small = Aucune chambre n’est assez grande
hotel-too-few = Ce nombre de personnes et de chambres ne peut pas être réservé en ligne, quelles que soient les dates.
hotel-full = Aucune chambre libre à ces dates
hotel-not-bookable = Ce séjour ne peut pas être réservé
hotel-room-too-small = Capacité insuffisante pour ce nombre de personnes.
hotel-room-sold-out = Complet pour au moins une des nuits.
hotel-room-too-few = Il ne reste pas assez de chambres de ce type.
hotel-nearest = Ces dates sont disponibles :
hotel-group-full = Le groupe n’a plus de chambre à ces dates
hotel-group-full-text = Essayez d’autres dates, ou retirez le code pour voir les autres chambres de l’hôtel.

amenity-wifi = Wi-Fi
amenity-breakfast = Petit-déjeuner
amenity-pool = Piscine
amenity-spa = Spa
amenity-restaurant = Restaurant
amenity-parking = Parking
amenity-air-conditioning = Climatisation
amenity-family = Chambres familiales
amenity-accessible = Accessible
amenity-pets = Animaux bienvenus
amenity-garden = Jardin
amenity-bar = Bar
amenity-gym = Salle de sport
amenity-airport-shuttle = Navette aéroport
amenity-ev-charging = Borne de recharge
amenity-bicycles = Vélos
amenity-laundry = Blanchisserie
amenity-concierge = Conciergerie
amenity-lift = Ascenseur
amenity-balcony = Balcon
amenity-bath = Baignoire
amenity-kitchenette = Kitchenette
amenity-desk = Bureau
amenity-tv = Télévision
widget-submit = Voir les prix
room-size = { $size } m²
beds-king = { $beds ->
    [one] { $beds } lit king size
   *[other] { $beds } lits king size
}
beds-queen = { $beds ->
    [one] { $beds } lit queen size
   *[other] { $beds } lits queen size
}
beds-double = { $beds ->
    [one] { $beds } lit double
   *[other] { $beds } lits doubles
}
beds-single = { $beds ->
    [one] { $beds } lit simple
   *[other] { $beds } lits simples
}
beds-bunk = { $beds ->
    [one] { $beds } lit superposé
   *[other] { $beds } lits superposés
}
beds-sofa = { $beds ->
    [one] { $beds } canapé-lit
   *[other] { $beds } canapés-lits
}
hotel-group-dates = Chambres pour ce groupe : du { $from } au { $to }. Réservez au plus tard le { $last }.
