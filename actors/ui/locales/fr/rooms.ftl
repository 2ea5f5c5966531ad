room-number = Chambre { $number }
room-guest = Occupant de la chambre { $number } ({ $room })
room-guests = Noms des occupants
room-guests-save = Enregistrer les noms
room-guests-saved = Les noms ont été enregistrés.
room-change = Modifier cette chambre
room-cancel = Annuler cette chambre
hotel-combination = Le meilleur prix pour votre groupe
hotel-book-combination = Réserver ces chambres
hotel-combination-limits = Vous pouvez combiner différents types de chambres jusqu’à { $guests } personnes dans { $rooms } chambres. Au-delà, faites plusieurs réservations ou contactez l’hôtel.
hotel-choose-rooms = Choisir chaque chambre
hotel-more-rooms = Voir les prix pour { $rooms } chambres
choose-title = Choisissez vos chambres
choose-who = Qui dort où ?
choose-adult = Adulte { $number }
choose-child = Enfant (âge : { $age })
choose-update = Actualiser les prix
choose-continue = Continuer
choose-none = Aucune chambre libre ne convient à ces personnes. Répartissez-les autrement.
choose-empty-room = Chaque chambre doit avoir au moins un occupant.
choose-infant-alone = Les enfants de moins de 2 ans doivent dormir dans la chambre d’un adulte.
choose-too-few = Il ne reste pas assez de ces chambres. Choisissez un autre type pour l’une d’elles.
choose-some-rates = Seuls certains tarifs sont affichés pour une chambre sans adulte. Pour les autres, veuillez contacter l’hôtel.
choose-prices-updated = Les prix correspondent maintenant à la répartition. Veuillez les vérifier avant de continuer.
choose-other-rate = Une chambre choisie n’est pas disponible pour ses occupants. Vérifiez votre sélection.
cancel-room-title = Annuler cette chambre ?
cancel-room-kept = Vous conservez
cancel-room-done = La chambre a été annulée.
change-rule-all-rooms = Les nouvelles dates s’appliquent à toutes les chambres. Pour modifier une chambre ou ses occupants, choisissez-la sur la page de la réservation.
event-room-cancelled = Une chambre annulée
room-adults = { $adults ->
    [one] { $adults } adulte
   *[other] { $adults } adultes
}
room-children = { $children ->
    [one] { $children } enfant
   *[other] { $children } enfants
} (âge : { $ages })
