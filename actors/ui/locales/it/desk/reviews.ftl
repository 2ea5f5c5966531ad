desk-earlier-reviews = Recensioni precedenti
desk-hotel-reply = Risposta dell’hotel
desk-later-reviews = Recensioni successive
desk-no-reviews-to-check = Nessuna recensione da controllare.
desk-publish = Pubblica
desk-moderation-hint = Pubblichi ogni recensione che descrive un soggiorno, positiva o negativa. Rifiuti insulti, pubblicità e dati personali altrui.
desk-reject = Rifiuta
desk-reply-published = La risposta è nella pagina dell’hotel.
desk-reply-removed = La risposta è stata rimossa.
desk-review-published = La recensione è stata pubblicata.
desk-review-rejected = La recensione è stata rifiutata. L’ospite ne vede il motivo.
desk-reviews-to-check = Recensioni da controllare
desk-save-reply = Salva risposta
desk-reply-hint = È visibile a tutti sotto la recensione. Lasci vuoto per rimuoverla.
desk-no-reviews = Ancora nessuna recensione. Gli ospiti possono scriverne una dopo il check-out.
desk-reviews-pending = { $count ->
    [one] { $count } recensione attende il controllo di un amministratore. Comparirà qui dopo la pubblicazione.
   *[other] { $count } recensioni attendono il controllo di un amministratore. Compariranno qui dopo la pubblicazione.
    }
