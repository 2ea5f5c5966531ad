search-label = Trouver un hôtel
search-where = Destination
search-where-example = Ville, région ou hôtel
search-cities = Destinations
search-adults = Adultes
search-children = Enfants
search-no-child = Aucun
search-no-more = Aucun autre
search-child-age = Âge de l’enfant { $number }
search-age = { $age ->
    [0] Moins de 1 an
    [one] { $age } an
   *[other] { $age } ans
}
search-children-wrong = Indiquez l’âge de chaque enfant, de 0 à 17 ans, et au moins un adulte.
search-rooms = Chambres
search-button = Rechercher
search-no-hotels = pas encore d’hôtel

search-guests-below-rooms = Indiquez au moins une personne par chambre.
search-party-limits = Vous pouvez réserver pour 1 à { $guests } personnes, dans 1 à { $rooms } chambres à la fois.
search-check-in-missing = Indiquez la date d’arrivée, par exemple { $example }.
search-check-out-missing = Indiquez la date de départ, par exemple { $example }.
search-past = La date d’arrivée est passée.
search-horizon = Les séjours se réservent jusqu’à 18 mois à l’avance.
search-order = Le départ doit être postérieur à l’arrivée.
search-too-long = Vous pouvez réserver au maximum { $max } nuits à la fois.
