desk-open-balances-hint = Estas reservas terminaram. Registe o pagamento, envie um link ou dispense o valor. Se alguma tiver um cartão virtual de um portal, cobre nesse cartão e não ao hóspede.
desk-business-day-ended = O dia de operação de { $closed } fechou automaticamente às { $day_end }.
desk-csv = CSV
desk-report-books = Contabilidade
desk-report-cash = Livro de caixa
desk-chart-legend = tracejado: ano anterior
desk-list-truncated = São mostrados os primeiros { $count }.
desk-last-month = Mês passado
desk-last-year-value = Ano anterior: { $value }
desk-next-30-days = Próximos 30 dias
desk-night-audit = Auditoria noturna
desk-without-room-hint = Nenhum quarto está livre durante a totalidade destas estadias. Mude-as no planning.
desk-audit-clear = Nada por decidir.
desk-occupancy = Ocupação
desk-open-balances = Saldos pendentes
desk-overbooked-nights = Noites em overbooking
desk-owed-to-guests = Devido a hóspedes
desk-owed-to-guests-hint = Reembolse estes valores ou registe que os devolveu.
desk-pdf = PDF
desk-revenue-hint = A receita é líquida de impostos e descontos, e a receita de quartos não inclui refeições. O ADR exclui os quartos sem preço. Os dias abertos têm barras claras e contam tal como estão reservados. A alteração tardia de uma estadia corrige os quartos, os hóspedes e a receita de quartos das suas noites. As outras correções contam no dia em que são feitas.
desk-revpar = RevPAR
desk-room-revenue = Receita de quartos
desk-room-shortage = { $room_type }: { $rooms } em falta
desk-see-report = Ver relatório
desk-this-month = Este mês
desk-this-year = Este ano
desk-report-charts = Gráficos
desk-chart-description = { $title }: estes valores constam da última tabela
desk-overbooked-hint = Faça o upgrade de um hóspede para um quarto livre de outro tipo, ou encontre-lhe outro hotel e cancele.
desk-without-room = Sem quarto
desk-adr = ADR
desk-cancelled-at-portal = Cancelamento no portal
desk-cancelled-at-portal-hint = Estes hóspedes já fizeram o check-in, pelo que as estadias se mantêm. Contacte o portal e combine com os hóspedes quem paga.
desk-messages-waiting = { $count ->
    [one] Uma reserva de um portal aguarda a sua decisão.
   *[other] { $count } reservas de portais aguardam a sua decisão.
}
desk-open-inbox = Abrir Mensagens
