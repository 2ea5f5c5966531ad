settings-going-live = Arranque
setup-check-not-ready = O seu hotel não está pronto para reservas online
setup-check-no-invoices = Os hóspedes podem reservar, mas as suas faturas ainda não são válidas
setup-check-some-unsold = Os hóspedes podem reservar, mas não todos os seus quartos
setup-check-open = Por fazer
setup-check-note = Nota
setup-check-passed = Feito
setup-check-again = Verificar de novo
setup-check-later = Esta verificação também está nas definições do hotel, em «{ settings-group-start }».
setup-check-no-rate = Nenhum plano tarifário público está à venda.
setup-check-no-mail = Não há servidor de e-mail configurado. Os hóspedes não recebem confirmação e só conseguem reservar se pagarem com cartão.
setup-check-mail = Os e-mails para os hóspedes seguem pelo seu servidor de e-mail.
setup-check-card = { $rates }: os hóspedes reservam com cartão.
setup-check-transfer = { $rates }: os hóspedes pagam antecipadamente por transferência bancária. Quem reservar com menos de { $days ->
    [one] { $days } dia
   *[other] { $days } dias
    } de antecedência paga no hotel.
setup-check-at-hotel = { $rates }: os hóspedes pagam no hotel, sem adiantar nada.
setup-check-no-account = { $rates }: os hóspedes não têm como pagar o sinal, pelo que só podem enviar um pedido. Aceite transferências ou cartões, ou retire o sinal.
setup-check-enter-iban = Indicar o IBAN
setup-check-tax-number = As faturas mostram o seu NIF, { $number }.
setup-check-night = { $name }: os hóspedes encontram quarto a partir de { $date }.
setup-check-unsold = { $name } não se pode reservar em nenhuma data. Uma pesquisa a partir de { $date }, por exemplo, dá este resultado: { $reason }
setup-check-private = { $name } só tem planos tarifários privados, para empresas e allotments.
setup-check-share = Sem cartão, os hóspedes podem reservar { $max } dos seus { $rooms } quartos por noite.
setup-check-need-card = Os restantes hóspedes têm de indicar um cartão.
setup-check-turned-away = Como não aceita cartões online, o seu site não vende os restantes quartos.
setup-check-change-limit = Alterar o limite
setup-check-off-sale = { $name } não está à venda.
setup-check-limited = { $name } só se vende dentro de limites apertados. Uma pesquisa a partir de { $date }, por exemplo, dá este resultado: { $reason }
