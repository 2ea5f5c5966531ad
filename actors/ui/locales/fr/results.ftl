results-heading = { $city } : les hôtels
results-summary = Du { $from } au { $to } · { party }
results-matched = { $name } → { $city }
results-did-you-mean = Vouliez-vous dire :
results-sort = Trier par
sort-recommended = Recommandés
sort-price = Prix le plus bas
sort-rating = Mieux notés
sort-distance = Plus proches
results-free-until = Annulation gratuite jusqu’au { $until }
results-more = Plus d’hôtels
results-first = Retour à la première page
results-pages = Pages
results-as-of = Disponibilités au { $time }.

results-where = Où souhaitez-vous séjourner ?
results-past = La date d’arrivée est passée : sur place, nous sommes le { $today }.
results-uncertain = Nous ne connaissons aucun lieu nommé « { $place } ».
results-unknown = Nous n’avons trouvé aucun lieu nommé « { $place } ». Vérifiez l’orthographe.
results-price-wrong = Indiquez les prix en chiffres, par exemple { $example }.

filters = Filtres
filters-active = Filtres · { $count ->
    [one] { $count } actif
   *[other] { $count } actifs
}
filters-total = Total du séjour
filters-from = De
filters-to = À
filters-currency = En { $currency }
filters-free-cancellation = Annulation gratuite
filters-stars = Étoiles
filters-amenities = Équipements et services
filters-apply = Appliquer
filters-clear = Tout effacer

results-which = Quel lieu cherchez-vous ?
results-which-text = Choisissez l’un des lieux ci-dessus, ou corrigez l’orthographe et relancez la recherche.
results-no-place = Nous n’avons pas trouvé ce lieu
results-no-place-text = Indiquez une ville, une région, un pays, un code d’aéroport ou le nom d’un hôtel.
results-check = Vérifiez votre recherche
results-check-text = Corrigez le champ signalé ci-dessus et relancez la recherche.
results-filtered = Aucun hôtel ne correspond à vos filtres
results-filtered-text = Essayez avec moins de filtres.
results-filtered-clear = Effacer tous les filtres
results-no-hotels = { $city } : pas encore d’hôtel
results-no-hotels-text = Essayez une ville plus grande à proximité.
results-full = { $city } : aucun hôtel ne propose ce séjour
results-full-text = Modifiez votre recherche, ou ouvrez un hôtel pour voir ce qu’il peut proposer à la place.
