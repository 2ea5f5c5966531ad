calendar-open = Comparer les prix par date
calendar-choose-check-in = Choisissez votre date d’arrivée.
calendar-choose-check-out = Arrivée le { $date }. Choisissez maintenant votre date de départ.
calendar-no-check-out = Aucun séjour ne peut commencer le { $date }. Veuillez choisir une autre date.
calendar-again = Modifier la date d’arrivée
calendar-months = Mois
calendar-previous = Mois précédents
calendar-next = Mois suivants
calendar-close = Fermer
calendar-note = Prix le plus bas pour une nuit en { $currency } pour { party }, taxes et frais compris.

# What the links of days do, for screen readers.
calendar-check-in = Arrivée le { $date }, à partir de { $price }
calendar-check-out = Départ le { $date }
calendar-night = { $date }, à partir de { $price }
calendar-closed = { $date }, indisponible
