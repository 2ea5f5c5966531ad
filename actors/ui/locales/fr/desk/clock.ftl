desk-clock-shows = L’horloge du serveur indique { $time }. Aucune réservation ni modification n’est possible avant confirmation.
desk-clock-check = Ne confirmez que si la date et l’heure sont justes : les journées passées pourront être définitivement clôturées, et les cartes à échéance débitées. Sinon, faites régler l’horloge du serveur.
desk-clock-confirm = Confirmer : { $time }
desk-clock-ask-manager = Un responsable peut la confirmer sur cette page.
desk-clock-changed = L’horloge indique maintenant une autre heure. Vérifiez-la de nouveau.
desk-clock-confirmed = L’heure est confirmée. Vous pouvez continuer.
