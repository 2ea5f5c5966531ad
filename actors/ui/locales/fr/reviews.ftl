reviews-title = Avis des clients
reviews-count = { $count ->
    [one] { $count } avis
   *[other] { $count } avis
}
reviews-rule = Seuls les clients qui ont séjourné ici peuvent donner leur avis.
reviews-stayed = Séjour : { $month }
reviews-answer = Réponse de { $hotel }
reviews-more = Avis précédents
reviews-latest = Derniers avis

review-invite = Comment s’est passé votre séjour ?
review-invite-text = Votre avis aide les autres voyageurs à choisir et montre à l’hôtel ce qu’il fait bien.
review-write = Donner votre avis
review-title = Votre séjour : { $hotel }
review-rating = Quelle note donnez-vous à votre séjour ?
review-rating-hint = 10 : exceptionnel, 1 : mauvais.
review-heading = Titre
review-text = Qu’avez-vous apprécié, et que pourrait-on améliorer ?
review-author = Nom affiché avec votre avis
review-note = Nous vérifions chaque avis avant de le publier, et l’hôtel peut y répondre. Vous ne pourrez plus le modifier après l’envoi.
review-back = Retour à la réservation
review-send = Envoyer l’avis
review-pending = Merci pour votre avis. Il apparaîtra sur la page de l’hôtel dès que nous l’aurons vérifié.
review-published = Merci pour votre avis. Il figure sur la page de l’hôtel.
review-rejected = Nous n’avons pas publié votre avis : { $reason }
review-already = Vous avez déjà donné votre avis sur ce séjour.
review-too-early = Vous pourrez donner votre avis à partir du { $date }.
review-rating-missing = Veuillez choisir une note de 1 à 10.
