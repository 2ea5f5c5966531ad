settings-going-live = Mise en ligne
setup-check-not-ready = Votre hôtel n’est pas prêt pour la réservation en ligne
setup-check-no-invoices = Les clients peuvent réserver, mais vos factures ne sont pas encore valables
setup-check-some-unsold = Les clients peuvent réserver, mais pas toutes vos chambres
setup-check-open = À faire
setup-check-note = À savoir
setup-check-passed = Fait
setup-check-again = Revérifier
setup-check-later = Cette vérification se trouve aussi dans les paramètres de l’hôtel, sous « { settings-group-start } ».
setup-check-no-rate = Aucun plan tarifaire public n’est en vente.
setup-check-no-mail = Aucun serveur de messagerie n’est configuré. Les clients ne reçoivent pas de confirmation, et ne peuvent réserver qu’en payant par carte.
setup-check-mail = Les e-mails aux clients passent par votre serveur de messagerie.
setup-check-card = { $rates } : les clients réservent avec une carte.
setup-check-transfer = { $rates } : les clients paient à l’avance par virement. Ceux qui réservent moins de { $days ->
    [one] { $days } jour
   *[other] { $days } jours
    } à l’avance paient à l’hôtel.
setup-check-at-hotel = { $rates } : les clients paient à l’hôtel, et rien à l’avance.
setup-check-no-account = { $rates } : les clients n’ont aucun moyen de payer l’acompte, et ne peuvent qu’envoyer une demande. Acceptez les virements ou les cartes, ou retirez l’acompte.
setup-check-enter-iban = Saisir votre IBAN
setup-check-tax-number = Les factures portent votre numéro fiscal, { $number }.
setup-check-night = { $name } : les clients trouvent une chambre à partir du { $date }.
setup-check-unsold = { $name } ne peut se réserver à aucune date. Une recherche à partir du { $date } donne par exemple ceci : { $reason }
setup-check-private = { $name } n’a que des plans tarifaires privés, pour les sociétés et les allotements.
setup-check-share = Sans carte, les clients peuvent réserver { $max } de vos { $rooms } chambres par nuit.
setup-check-need-card = Les clients suivants doivent fournir une carte.
setup-check-turned-away = Comme vous n’acceptez pas les cartes en ligne, votre site ne vend pas les autres chambres.
setup-check-change-limit = Modifier la limite
setup-check-off-sale = { $name } n’est pas en vente.
setup-check-limited = { $name } ne se vend que dans des limites étroites. Une recherche à partir du { $date } donne par exemple ceci : { $reason }
