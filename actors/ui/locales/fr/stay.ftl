price-night = Nuit du { $date }
price-nights = { nights } à partir du { $date }, { $price } chacune
price-of-which = dont { $tax }
price-total = Total

terms-free-then-all = Annulation gratuite jusqu’au { $until } (heure locale). Ensuite, l’hôtel retient la totalité du montant.
terms-free-then-part = Annulation gratuite jusqu’au { $until } (heure locale). Ensuite, l’hôtel retient { $kept }.
terms-free = Annulation gratuite jusqu’au { $until } (heure locale).
terms-non-refundable = Non remboursable
terms-not-free = Annulation avec frais
terms-all = Non remboursable : en cas d’annulation, l’hôtel retient la totalité du montant.
terms-part = En cas d’annulation, l’hôtel retient { $kept }.

