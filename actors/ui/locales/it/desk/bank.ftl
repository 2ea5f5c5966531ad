desk-bank-statement = Estratto conto
desk-bank-hint = Carichi un estratto del suo conto in CAMT.053 o CSV, con al massimo { $lines_max } righe. I bonifici con causale e importo corretti vengono registrati subito, e gli ospiti ricevono la ricevuta. Sugli altri decide lei. Gli estratti possono sovrapporsi: nulla viene registrato due volte.
desk-bank-no-iban = L’hotel ha prima bisogno di un IBAN. La direzione lo inserisce nelle impostazioni delle fatture.
desk-bank-upload = Carica e registra
desk-bank-recorded = { $count ->
    [0] Nessun nuovo bonifico è stato registrato.
    [one] È stato registrato un bonifico.
   *[other] Sono stati registrati { $count } bonifici.
}
desk-bank-undone = Il pagamento è stato annullato, e il suo importo è di nuovo dovuto.
desk-bank-left = { $count ->
    [0] Non resta nessuna proposta da controllare.
    [one] Resta una proposta da controllare.
   *[other] Restano { $count } proposte da controllare.
}
desk-bank-open = Da controllare
desk-bank-unmatched = Senza corrispondenza
desk-bank-settled = Conclusi
desk-bank-debits = Altri pagamenti in uscita, che vengono ignorati: { $count }
desk-bank-is-recorded = Registrato
desk-bank-is-undone = Annullato, o stornato dalla banca
desk-bank-is-returned = Questo pagamento sembra essere stato restituito:
desk-bank-is-duplicate = Potrebbe essere già stato inserito:
desk-bank-if-new = Se è ancora da registrare:
desk-bank-by-number = Il numero corrisponde
desk-bank-by-similar-number = Il numero di prenotazione è simile
desk-bank-by-name = Il nome corrisponde
desk-bank-by-amount = Corrisponde solo l’importo
desk-bank-short = { $amount } in meno
desk-bank-excess = { $amount } in più
desk-bank-record = Registra la riga { $line }
desk-bank-undo = Annulla il pagamento della riga { $line }
desk-bank-assign = Assegna una riga
desk-bank-numbers = Numeri di prenotazione o di fattura
desk-bank-not-assigned = La riga { $line } non è stata assegnata. Deve essere un bonifico in entrata non registrato, e il numero quello di una prenotazione o di una fattura aperta.
desk-bank-without-match = Righe senza corrispondenza: { $count }.
