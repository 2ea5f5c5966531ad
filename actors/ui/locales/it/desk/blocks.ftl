desk-blocks = Allotment
desk-past-blocks = Allotment passati
desk-new-block = Nuovo allotment
desk-no-blocks = Ancora nessun allotment. Un allotment riserva camere per un matrimonio, un congresso o un tour. Gli ospiti prenotano con un link, oppure ne aggiunge lei i nomi.
desk-no-past-blocks = Nessun allotment è ancora concluso.
desk-block-tentative = Provvisorio
desk-block-definite = Definitivo
desk-block-released = Rilasciato
desk-block-offer = al prezzo dell’allotment
desk-block-pick-up = Pick-up
desk-block-picked-up = { $picked } su { $nights ->
    [one] { $nights } notte camera
   *[other] { $nights } notti camera
}
desk-block-grid = Prenotate / in allotment
desk-block-is-definite = Le camere rimaste tornano in vendita dopo il { $date }.
desk-block-is-tentative = Le camere restano in vendita per tutti finché non lo rende definitivo. Il link funziona fino a { $date }.
desk-block-released-at = Le camere rimaste sono tornate in vendita: { $at }. Una nuova data di release le riserva di nuovo.
desk-block-organiser = Organizzatore: { $name }. { $pays }.
desk-block-guests-pay = Ogni ospite paga per sé
desk-block-organiser-pays-rooms = L’organizzatore paga le camere
desk-block-organiser-pays-all = L’organizzatore paga tutto
desk-block-pays-as-usual = Come di consueto per l’organizzatore
desk-block-release = Rilascia il resto
desk-block-release-done = Le camere rimaste sono di nuovo in vendita.
desk-block-book = Prenota camera
desk-block-bookings = Prenotazioni
desk-block-no-bookings = Nessuno ha ancora prenotato.
desk-block-more-bookings = Altre prenotazioni
desk-block-link = Link per gli ospiti
desk-block-link-hint = Chiunque lo abbia può prenotare da questo allotment. Nella pagina dell’hotel il codice { $code } ha lo stesso effetto.
desk-block-guest-limit = Ogni ospite può prenotare { $rooms ->
    [one] una camera
   *[other] fino a { $rooms } camere
}.
desk-block-link-close = Chiudi il link
desk-block-link-open = Riapri il link
desk-block-link-is-closed = Il link è chiuso: gli ospiti non possono usarlo per prenotare. Lei può ancora prenotare le camere dell’allotment.
desk-block-link-leaked = È finito nelle mani sbagliate?
desk-block-link-replace = Sostituisci link
desk-block-link-replace-hint = Il link e il codice attuali smettono definitivamente di funzionare. Le prenotazioni restano.
desk-block-link-replaced = L’allotment ha un nuovo link. Lo invii agli ospiti.
desk-block-billed = Prenotato a carico dell’organizzatore: { $booked }.
desk-block-exposure = Prenotato finora a carico dell’organizzatore: { $booked }. Se tutte le camere vengono prenotate: circa { $all }, più eventuali extra e imposta di soggiorno.
desk-block-new-organiser = O un nuovo organizzatore
desk-block-new-organiser-hint = Basta il nome. Prima di fatturare aggiunga l’indirizzo in Aziende.
desk-block-of-booking = Allotment:
desk-block-rooms-left = camere rimaste nell’allotment
desk-blocked = Bloccate
desk-block-form-field-name = Nome
desk-block-form-field-name-hint = È visibile agli ospiti.
desk-block-form-field-status = Stato
desk-block-form-field-status-hint = Solo un allotment definitivo toglie camere dalla vendita.
desk-block-form-field-cut-off = Release
desk-block-form-field-cut-off-hint = Dopo questo giorno il resto torna in vendita.
desk-block-form-field-company-id = Organizzatore
desk-block-form-field-company-pays = Chi paga
desk-block-form-field-guest-rooms-max = Camere per ospite
desk-block-form-field-guest-rooms-max-hint = Il massimo che un ospite può prenotare con il link. Lei può prenotarne di più.
desk-block-form-field-link-closed = Il link è chiuso
desk-block-form-field-allotments = Camere
desk-block-form-field-allotments-rate-plan-id = Camera e tariffa
desk-block-form-field-allotments-check-in = Arrivo
desk-block-form-field-allotments-check-out = Partenza
desk-block-form-field-allotments-count = Quantità
desk-block-form-field-allotments-amount = Prezzo concordato a notte
desk-block-form-field-allotments-amount-hint = Se vuoto: i prezzi della tariffa.
desk-rooming-list = Rooming list
desk-rooming-list-paste = Incolli la lista
desk-rooming-list-upload = O carichi un file Excel o CSV
desk-rooming-list-hint = Una camera per riga. Bastano i nomi. Per altri dati, inizi con le intestazioni: Nome, E-mail, Telefono, Arrivo, Partenza, Tipologia, Adulti, Bambini, Richieste.
desk-rooming-list-unreadable = Impossibile leggere l’elenco: { $why }
desk-rooming-list-unread = Queste colonne non vengono lette:
desk-rooming-list-not-booked = Non viene prenotato nulla finché una riga contiene errori
desk-rooming-list-error = Riga { $line }: { $why }
desk-rooming-list-book = Prenota { $rooms ->
    [one] una camera
   *[other] { $rooms } camere
}
desk-rooming-list-mails = Gli ospiti con un indirizzo e-mail ricevono la conferma.
desk-rooming-list-booked = { $rooms ->
    [one] Una camera prenotata.
   *[other] { $rooms } camere prenotate.
}
