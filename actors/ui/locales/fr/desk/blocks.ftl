desk-blocks = Allotements
desk-past-blocks = Allotements passés
desk-new-block = Nouvel allotement
desk-no-blocks = Aucun allotement pour l’instant. Un allotement bloque des chambres pour un mariage, un séminaire ou un circuit. Les clients réservent par un lien, ou vous ajoutez leurs noms.
desk-no-past-blocks = Aucun allotement n’est encore terminé.
desk-block-tentative = Provisoire
desk-block-definite = Ferme
desk-block-released = Libéré
desk-block-offer = au prix de l’allotement
desk-block-pick-up = Pick-up
desk-block-picked-up = { $picked } sur { $nights ->
    [one] { $nights } nuitée
   *[other] { $nights } nuitées
}
desk-block-grid = Réservées / bloquées
desk-block-is-definite = Les chambres restantes sont remises en vente après le { $date }.
desk-block-is-tentative = Ses chambres restent en vente pour tous tant qu’il n’est pas ferme. Son lien fonctionne jusqu’au { $date }.
desk-block-released-at = Les chambres restantes ont été remises en vente : { $at }. Une nouvelle date de rétrocession les bloque de nouveau.
desk-block-organiser = Organisateur : { $name }. { $pays }.
desk-block-guests-pay = Chaque client paie
desk-block-organiser-pays-rooms = L’organisateur paie les chambres
desk-block-organiser-pays-all = L’organisateur paie tout
desk-block-pays-as-usual = Comme d’habitude pour l’organisateur
desk-block-release = Libérer le reste
desk-block-release-done = Les chambres restantes sont de nouveau en vente.
desk-block-book = Réserver une chambre
desk-block-bookings = Réservations
desk-block-no-bookings = Personne n’a encore réservé.
desk-block-more-bookings = Plus de réservations
desk-block-link = Lien pour les clients
desk-block-link-hint = Toute personne qui l’a peut réserver dans cet allotement. Sur la page de l’hôtel, le code { $code } a le même effet.
desk-block-guest-limit = Chaque client peut prendre { $rooms ->
    [one] une chambre
   *[other] jusqu’à { $rooms } chambres
}.
desk-block-link-close = Fermer le lien
desk-block-link-open = Rouvrir le lien
desk-block-link-is-closed = Le lien est fermé : les clients ne peuvent pas réserver avec. Vous pouvez toujours réserver les chambres de l’allotement.
desk-block-link-leaked = Est-il tombé en de mauvaises mains ?
desk-block-link-replace = Remplacer le lien
desk-block-link-replace-hint = Le lien et le code actuels cessent définitivement de fonctionner. Les réservations sont conservées.
desk-block-link-replaced = L’allotement a un nouveau lien. Envoyez-le à ses clients.
desk-block-billed = Réservé aux frais de l’organisateur : { $booked }.
desk-block-exposure = Réservé jusqu’ici aux frais de l’organisateur : { $booked }. Si toutes les chambres sont prises : environ { $all }, hors taxe de séjour et suppléments éventuels.
desk-block-new-organiser = Ou un nouvel organisateur
desk-block-new-organiser-hint = Un nom suffit. Ajoutez l’adresse dans Sociétés avant de facturer.
desk-block-of-booking = Allotement :
desk-block-rooms-left = chambres restantes dans l’allotement
desk-blocked = En allotement

desk-block-form-field-name = Nom
desk-block-form-field-name-hint = Visible par les clients.
desk-block-form-field-status = Statut
desk-block-form-field-status-hint = Seul un allotement ferme retire des chambres de la vente.
desk-block-form-field-cut-off = Rétrocession
desk-block-form-field-cut-off-hint = Après ce jour, le reste est remis en vente.
desk-block-form-field-company-id = Organisateur
desk-block-form-field-company-pays = Qui paie
desk-block-form-field-guest-rooms-max = Chambres par client
desk-block-form-field-guest-rooms-max-hint = Le maximum qu’un client peut réserver par le lien. Vous pouvez en réserver plus.
desk-block-form-field-link-closed = Le lien est fermé
desk-block-form-field-allotments = Chambres
desk-block-form-field-allotments-rate-plan-id = Chambre et tarif
desk-block-form-field-allotments-check-in = Arrivée
desk-block-form-field-allotments-check-out = Départ
desk-block-form-field-allotments-count = Nombre
desk-block-form-field-allotments-amount = Prix convenu par nuit
desk-block-form-field-allotments-amount-hint = Vide : les prix du tarif.

desk-rooming-list = Rooming list
desk-rooming-list-paste = Collez la liste
desk-rooming-list-upload = Ou chargez un fichier Excel ou CSV
desk-rooming-list-hint = Une chambre par ligne. Les noms suffisent. Pour en dire plus, commencez par des en-têtes : Nom, E-mail, Téléphone, Arrivée, Départ, Type de chambre, Adultes, Enfants, Demandes.
desk-rooming-list-unreadable = La liste est illisible : { $why }
desk-rooming-list-unread = Ces colonnes ne sont pas lues :
desk-rooming-list-not-booked = Rien n’est réservé tant qu’une ligne contient une erreur
desk-rooming-list-error = Ligne { $line } : { $why }
desk-rooming-list-book = Réserver { $rooms ->
    [one] { $rooms } chambre
   *[other] { $rooms } chambres
}
desk-rooming-list-mails = Les clients qui ont une adresse e-mail reçoivent leur confirmation.
desk-rooming-list-booked = { $rooms ->
    [one] { $rooms } chambre est réservée.
   *[other] { $rooms } chambres sont réservées.
}
