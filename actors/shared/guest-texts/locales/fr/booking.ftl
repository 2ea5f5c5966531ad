confirmed-title = Votre séjour est confirmé : { $hotel }
confirmed-text = Merci pour votre réservation. Nous nous réjouissons de vous accueillir.
changed-title = Votre séjour a été modifié : { $hotel }
changed-text = Votre réservation a été modifiée. Voici les nouvelles informations :
link-title = Votre nouveau lien vers la réservation : { $hotel }
link-text = Voici votre nouveau lien vers la réservation. Les liens et QR codes des e-mails précédents ne fonctionnent plus.
email-replaced-title = L’adresse e-mail de votre réservation a été modifiée : { $hotel }
email-replaced-text = Les e-mails concernant la réservation { $booking } sont désormais envoyés à une autre adresse, et les liens que nous vous avions envoyés ne fonctionnent plus. Si vous ne l’avez pas demandé, veuillez contacter l’hôtel.
found-title = Votre réservation : { $hotel }
found-text = Vous avez demandé le lien vers votre réservation. Si ce n’est pas le cas, ignorez cet e-mail.
review-title = Comment s’est passé votre séjour ? { $hotel }
review-text = Merci d’avoir séjourné chez nous : { $hotel }. Qu’en avez-vous pensé ? Votre avis aide les autres voyageurs à choisir et montre à l’hôtel ce qu’il fait bien.
review-write = Donner mon avis
review-once = Nous n’envoyons cette invitation qu’une seule fois. Le lien ouvre votre réservation : gardez-le pour vous.
cancelled-title = Votre séjour est annulé : { $hotel }
reinstated-title = Votre séjour est de nouveau confirmé : { $hotel }
cancelled-text = Nous avons annulé votre réservation, comme vous l’avez demandé.
cancelled-by-hotel-text = Nous sommes désolés : nous avons dû annuler votre réservation.
cancelled-by-partner-text = Votre réservation a été annulée par le partenaire auprès duquel vous avez réservé.

change-paid = Vous avez réglé la différence de { $amount }.
change-nothing = Il n’y a rien de plus à payer.
change-fee = Les frais pour la partie annulée sont de { $amount }.
change-due = Vous réglerez { $amount } à l’hôtel.

manage-booking = Voir, modifier ou annuler la réservation
private-link = Toute personne qui a ce lien peut voir et annuler votre réservation : gardez-le pour vous.
attached = Vous trouverez ci-joint votre confirmation et un fichier de calendrier.
attached-again = Vous trouverez ci-joint votre nouvelle confirmation et un nouveau fichier de calendrier. Ils remplacent les précédents.
total-with-taxes = { $amount }, taxes et frais compris
to-pay = À payer
at-hotel = { $amount }, à l’hôtel
your-arrival = Votre arrivée
about-time = vers { $time }

terms-free = Vous pouvez annuler sans frais jusqu’au { $until }.
terms-then-fee = Ensuite, les frais d’annulation sont de { $amount }.
terms-step = Après le { $after }, ils sont de { $amount }.
terms-last = L’annulation est possible jusqu’au { $last }.
terms-closed = Cette réservation ne peut plus être annulée en ligne. Veuillez contacter l’hôtel.
terms-begun = Cette réservation ne peut plus être annulée, car le séjour a commencé.
terms-expired = La chambre n’a pas été payée à temps et a été libérée.
was-cancelled = Cette réservation a été annulée le { $at }.
was-cancelled-by-guest = Cette réservation a été annulée par le client le { $at }.
was-cancelled-by-hotel = Cette réservation a été annulée par l’hôtel le { $at }.
was-cancelled-by-partner = Cette réservation a été annulée par le partenaire de réservation le { $at }.
was-no-show = L’hôtel a noté que le client ne s’est pas présenté.
fee-none = Il n’y a pas de frais d’annulation.
fee-kept = Les frais d’annulation sont de { $amount }.
fee-no-show = Les frais de non-présentation sont de { $amount }.
other-charges = Autres prestations
labelled-sum = { $label } : { $amount }.
nothing-charged = Rien n’a été débité.
refund-pending = Un remboursement de { $amount } sur le moyen de paiement utilisé est en cours.
refund-done = { $amount } ont été remboursés. Votre banque peut mettre jusqu’à dix jours à afficher un remboursement sur une carte.
refund-failed = Un remboursement de { $amount } a échoué, et l’hôtel doit toujours cette somme.
refund-owed = L’hôtel doit un remboursement de { $amount } et en organisera le versement.

confirmation = Confirmation de réservation
confirmation-cancelled = Réservation annulée
heading-confirmed = Votre séjour est confirmé
heading-cancelled = Votre réservation est annulée
heading-held = Votre réservation est en attente de paiement
heading-expired = Le délai de paiement a expiré
heading-no-show = Client non présenté
heading-other = Votre réservation
banner-test = TEST – ceci n’est pas une vraie réservation, aucun paiement n’a eu lieu.
banner-cancelled = ANNULÉE – cette réservation n’est plus valable.
banner-cancelled-test = ANNULÉE. TEST – pas une vraie réservation, aucun paiement n’a eu lieu.
wishes = Vos demandes
price = Prix
night-of = Nuit du
due-at-hotel = À payer à l’hôtel
cancellation = Annulation

extra = Supplément
promo-code = Code promo

room-cancelled-title = Une chambre de votre réservation est annulée : { $hotel }

code-subject = { $code } est votre code de réservation : { $hotel }
code-title = Confirmez votre réservation : { $hotel }
code-text = Saisissez ce code sur la page de réservation :
code-until = Nous gardons votre réservation jusqu’au { $until }.
code-ignore = Si ce n’était pas vous, ignorez cet e-mail et ne communiquez pas le code.

pay-title = Un paiement est dû pour votre réservation : { $hotel }
pay-staff = L’hôtel vous demande de régler { $amount } pour votre réservation.
pay-due = Un montant de { $amount } est maintenant dû pour votre réservation.
pay-charge-failed = Nous n’avons pas pu débiter { $amount } de votre carte ({ $card }). Veuillez payer en ligne, avec cette carte ou une autre.
pay-authenticate = Votre banque demande votre accord avant de débiter { $amount } de votre carte ({ $card }). Veuillez payer en ligne et y valider le paiement.
pay-now = Payer { $amount }

room-no-show = Non-présentation
room-number = Chambre { $number }
room-cancelled-text = Cette chambre a été annulée :
rest-of-booking = Le reste de votre réservation reste confirmé :

fees = Frais
deposit-paid = Acompte versé
due-now = À payer maintenant
billed-to-company = Facturé à l’entreprise ou à l’organisateur
due-later = À payer plus tard
link-on = { $amount } le { $date }, par lien de paiement
card-charge = Débit de la carte
charge-now = { $amount }, en cours sur { $card }
charge-on = { $amount } le { $date }, sur { $card }
guarantee = Garantie
guarantee-card = { $card }, débitée seulement des frais d’annulation ou de non-présentation
fee-paid = Un montant de { $amount } a été payé.
fee-charging = Un montant de { $amount } sera débité sur { $card }.
fee-owed = Il reste { $amount } à payer.

register-title = Enregistrement en ligne : { $hotel }
register-text = { $hotel } vous attend le { $date }. Indiquez dès maintenant les voyageurs et votre adresse : à votre arrivée, il vous suffira de signer.
register-open = S’enregistrer en ligne
register-note = Vous pouvez aussi le faire à la réception. Le lien ouvre votre réservation : merci de ne pas le transmettre.

due-in-advance = À payer d’avance
due-on-acceptance = À payer à l’acceptation
amount-by = { $amount } au plus tard le { $date }
transfer-by = { $amount } au plus tard le { $date }, par virement
transfer-holder = Titulaire du compte
transfer-reference = Référence du virement
offer-title = Votre offre : { $hotel }
offer-text = Nous vous gardons ces chambres jusqu’au { $date } inclus. Rien n’est réservé tant que vous n’avez pas accepté.
offer-terms = Ces conditions s’appliquent dès votre acceptation :
offer-open = Accepter ou refuser l’offre

welcome-title = Avant votre arrivée : { $hotel }
keys-title = Vos clés : { $hotel }
thanks-title = Merci de votre séjour : { $hotel }
refund-sent-at = Le remboursement sera envoyé le { $at }.
refund-failed-title = Échec du remboursement : { $hotel }
refund-failed-text = Nous sommes désolés : la banque n’a pas pu verser le remboursement de { $amount } pour la réservation { $booking }, et cette somme ne vous est donc pas parvenue. Ce message remplace tout e-mail précédent à ce sujet.
