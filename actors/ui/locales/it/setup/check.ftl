settings-going-live = Messa online
setup-check-not-ready = Il suo hotel non è pronto per le prenotazioni online
setup-check-no-invoices = Gli ospiti possono prenotare, ma le sue fatture non sono ancora valide
setup-check-some-unsold = Gli ospiti possono prenotare, ma non tutte le Sue camere
setup-check-open = Da fare
setup-check-note = Nota
setup-check-passed = Fatto
setup-check-again = Ricontrolla
setup-check-later = Questa verifica è anche nelle impostazioni dell’hotel, in «{ settings-group-start }».
setup-check-no-rate = Nessun piano tariffario pubblico è in vendita.
setup-check-no-mail = Non è configurato un server di posta. Gli ospiti non ricevono la conferma e possono prenotare solo pagando con carta.
setup-check-mail = Le e-mail agli ospiti passano dal suo server di posta.
setup-check-card = { $rates }: gli ospiti prenotano con carta.
setup-check-transfer = { $rates }: gli ospiti pagano in anticipo con bonifico. Chi prenota con meno di { $days ->
    [one] { $days } giorno
   *[other] { $days } giorni
    } di anticipo paga in hotel.
setup-check-at-hotel = { $rates }: gli ospiti pagano in hotel, senza anticipi.
setup-check-no-account = { $rates }: gli ospiti non hanno modo di versare l’acconto, quindi possono solo inviare una richiesta. Accetti bonifici o carte, oppure tolga l’acconto.
setup-check-enter-iban = Inserisci l’IBAN
setup-check-tax-number = Le fatture riportano il suo identificativo fiscale, { $number }.
setup-check-night = { $name }: gli ospiti trovano una camera dal { $date }.
setup-check-unsold = { $name } non si può prenotare in nessuna data. Una ricerca dal { $date }, per esempio, dà questo risultato: { $reason }
setup-check-private = { $name } ha solo piani tariffari riservati, per aziende e allotment.
setup-check-share = Senza carta gli ospiti possono prenotare { $max } delle Sue { $rooms } camere a notte.
setup-check-need-card = Gli altri ospiti devono indicare una carta.
setup-check-turned-away = Poiché non accetta carte online, il Suo sito non vende le altre camere.
setup-check-change-limit = Modifica il limite
setup-check-off-sale = { $name } non è in vendita.
setup-check-limited = { $name } si vende solo entro limiti stretti. Una ricerca dal { $date }, per esempio, dà questo risultato: { $reason }
