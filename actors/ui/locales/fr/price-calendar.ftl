calendar-title = Prix et disponibilités par date
calendar-choose-check-in = Choisissez votre date d’arrivée.
calendar-choose-check-out = Arrivée le { $date }. Choisissez maintenant votre date de départ.
calendar-choose-later-check-out = Arrivée le { $date }. Choisissez maintenant votre date de départ. Le séjour minimum est de { nights }.
calendar-no-check-out = Aucun séjour ne peut commencer le { $date }. Veuillez choisir une autre date.
calendar-again = Modifier la date d’arrivée
calendar-months = Mois
calendar-previous = Mois précédents
calendar-next = Mois suivants
calendar-close = Fermer
calendar-legend = Les nuits barrées ne sont pas disponibles. Les jours en gris ne permettent pas d’arriver ou de partir.
calendar-note = Prix le plus bas pour une nuit en { $currency } pour { party }, taxes et frais compris.
calendar-note-local-taxes = Prix le plus bas pour une nuit en { $currency } pour { party }, hors taxes à régler à l’hôtel.

calendar-check-in = Arrivée le { $date }, à partir de { $price }
calendar-check-out = Départ le { $date }
calendar-night = { $date }, à partir de { $price }
calendar-closed = { $date }, indisponible
