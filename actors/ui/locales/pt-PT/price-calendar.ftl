calendar-title = Preços e disponibilidade por data
calendar-choose-check-in = Selecione a data de check-in.
calendar-choose-check-out = Check-in: { $date }. Selecione agora a data de check-out.
calendar-choose-later-check-out = Check-in: { $date }. Selecione agora a data de check-out. A estadia mínima é de { nights }.
calendar-no-check-out = Não é possível fazer check-in em { $date }. Selecione outra data.
calendar-again = Alterar data de check-in
calendar-months = Meses
calendar-previous = Antes
calendar-next = Depois
calendar-close = Fechar
calendar-legend = As noites riscadas não estão disponíveis. Os dias a cinzento não permitem a chegada ou a partida.
calendar-note = Preço mais baixo de uma noite, em { $currency }, para { party }, com impostos e taxas.
calendar-note-local-taxes = Preço mais baixo de uma noite, em { $currency }, para { party }, sem as taxas a pagar no hotel.

calendar-check-in = Check-in: { $date }, desde { $price }
calendar-check-out = Check-out: { $date }
calendar-night = { $date }, desde { $price }
calendar-closed = { $date }, indisponível
