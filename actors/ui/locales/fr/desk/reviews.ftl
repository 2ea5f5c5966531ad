desk-earlier-reviews = Avis précédents
desk-hotel-reply = Réponse de l’hôtel
desk-later-reviews = Avis suivants
desk-no-reviews-to-check = Aucun avis à vérifier.
desk-publish = Publier
desk-moderation-hint = Publiez tout avis qui décrit un séjour, bon ou mauvais. Rejetez les insultes, la publicité et les données personnelles de tiers.
desk-reject = Rejeter
desk-reply-published = La réponse est sur la page de l’hôtel.
desk-reply-removed = La réponse a été retirée.
desk-review-published = L’avis a été publié.
desk-review-rejected = L’avis a été rejeté. Le client voit le motif.
desk-reviews-to-check = Avis à vérifier
desk-save-reply = Enregistrer la réponse
desk-reply-hint = Elle s’affiche publiquement sous l’avis. Laissez vide pour la retirer.
desk-no-reviews = Aucun avis pour l’instant. Les clients peuvent en laisser un après leur check-out.
desk-reviews-pending = { $count ->
    [one] { $count } avis attend la vérification d’un administrateur. Il apparaîtra ici une fois publié.
   *[other] { $count } avis attendent la vérification d’un administrateur. Ils apparaîtront ici une fois publiés.
    }
