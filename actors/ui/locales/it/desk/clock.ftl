desk-clock-shows = L’orologio del server indica { $time }. Senza conferma non si può prenotare né modificare nulla.
desk-clock-check = Confermi solo se data e ora sono corrette: i giorni passati potranno essere chiusi definitivamente e gli importi dovuti addebitati sulle carte. Se sono errate, faccia regolare l’orologio del server.
desk-clock-confirm = Sì, confermo: { $time }
desk-clock-ask-manager = Un manager può confermare in questa pagina.
desk-clock-changed = Ora l’orologio indica un altro orario. Lo ricontrolli.
desk-clock-confirmed = L’orologio è confermato. Può proseguire.
