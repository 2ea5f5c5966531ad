desk-open-balances-hint = Queste prenotazioni sono concluse. Registri il pagamento, invii un link o abbuoni l’importo. Se c’è una carta virtuale del portale, addebiti su quella anziché all’ospite.
desk-business-day-ended = La giornata operativa del { $closed } si è chiusa da sola alle { $day_end }.
desk-csv = CSV
desk-report-books = Contabilità
desk-report-cash = Libro cassa
desk-chart-legend = tratteggio: anno prec.
desk-list-truncated = Sono mostrate le prime { $count } voci.
desk-last-month = Mese scorso
desk-last-year-value = Anno prec. { $value }
desk-next-30-days = Prossimi 30 giorni
desk-night-audit = Night audit
desk-without-room-hint = Nessuna camera è libera per l’intera durata di questi soggiorni. Li sposti nel planning.
desk-audit-clear = Nulla da decidere.
desk-occupancy = Occupazione
desk-open-balances = Sospesi
desk-overbooked-nights = Notti in overbooking
desk-owed-to-guests = Dovuto agli ospiti
desk-owed-to-guests-hint = Rimborsi questi importi o registri di averli restituiti.
desk-pdf = PDF
desk-revenue-hint = I ricavi sono al netto di imposte e sconti e i ricavi camere escludono i pasti. L’ADR esclude le camere senza prezzo. I giorni aperti hanno barre chiare e contano come da prenotazioni. La modifica tardiva di un soggiorno corregge camere, ospiti e ricavi camere delle sue notti. Le altre rettifiche contano nel giorno in cui vengono fatte.
desk-revpar = RevPAR
desk-room-revenue = Ricavi camere
desk-room-shortage = { $room_type }: { $rooms } in meno del necessario
desk-see-report = Vedi il report
desk-this-month = Questo mese
desk-this-year = Quest’anno
desk-report-charts = Grafici
desk-chart-description = { $title }: le cifre sono nell’ultima tabella
desk-overbooked-hint = Offra a un ospite l’upgrade a una camera libera di un’altra tipologia, oppure lo ricollochi in un altro hotel e cancelli.
desk-without-room = Senza camera
desk-adr = ADR
desk-cancelled-at-portal = Cancellate sul portale
desk-cancelled-at-portal-hint = Questi ospiti sono in casa, quindi i soggiorni restano validi. Contatti il portale e concordi con gli ospiti chi paga.
desk-messages-waiting = { $count ->
    [one] Una prenotazione da un portale richiede una sua decisione.
   *[other] { $count } prenotazioni dai portali richiedono una sua decisione.
}
desk-open-inbox = Apri Messaggi
