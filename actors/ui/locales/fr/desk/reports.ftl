desk-open-balances-hint = Ces réservations sont terminées. Saisissez leur paiement, envoyez un lien ou renoncez au montant. S’il y a une carte virtuelle de plateforme, débitez-la plutôt que le client.
desk-business-day-ended = La journée du { $closed } s’est clôturée automatiquement à { $day_end }.
desk-csv = CSV
desk-report-books = Comptabilité
desk-report-cash = Livre de caisse
desk-chart-legend = pointillés : N-1
desk-list-truncated = Seuls les { $count } premiers éléments sont affichés.
desk-last-month = Mois dernier
desk-last-year-value = N-1 : { $value }
desk-next-30-days = 30 prochains jours
desk-night-audit = Clôture du jour
desk-without-room-hint = Aucune chambre n’est libre sur toute la durée de ces séjours. Déplacez-les dans le planning.
desk-audit-clear = Aucune décision en attente.
desk-occupancy = Occupation
desk-open-balances = Soldes dus
desk-overbooked-nights = Nuits surréservées
desk-owed-to-guests = Dû aux clients
desk-owed-to-guests-hint = Remboursez ces montants, ou indiquez que vous les avez versés.
desk-pdf = PDF
desk-revenue-hint = Le CA s’entend hors taxes et après remises, et le CA hébergement hors repas. Le prix moyen exclut les chambres sans prix. Les journées ouvertes ont des barres pâles et comptent selon les réservations. La modification tardive d’un séjour corrige les chambres, les clients et le CA hébergement de ses nuits. Les autres corrections comptent le jour où elles sont faites.
desk-revpar = RevPAR
desk-room-revenue = CA hébergement
desk-room-shortage = { $room_type } : il manque { $rooms }
desk-see-report = Voir son rapport
desk-this-month = Ce mois-ci
desk-this-year = Cette année
desk-report-charts = Graphiques
desk-chart-description = { $title } : ces chiffres figurent dans le dernier tableau
desk-overbooked-hint = Surclassez un client dans une chambre libre d’un autre type, ou délogez-le vers un autre hôtel et annulez.
desk-without-room = Sans chambre
desk-adr = Prix moyen
desk-cancelled-at-portal = Annulées sur la plateforme
desk-cancelled-at-portal-hint = Ces clients sont sur place : leurs séjours sont maintenus. Contactez la plateforme, et convenez avec eux de qui paie.
desk-messages-waiting = { $count ->
    [one] Une réservation de plateforme attend
   *[other] { $count } réservations de plateformes attendent
} votre décision.
desk-open-inbox = Ouvrir les messages
