confirmed-title = A sua estadia em { $hotel } está confirmada
confirmed-text = Obrigado pela sua reserva. Aguardamos a sua chegada com todo o gosto.
changed-title = A sua estadia em { $hotel } foi alterada
changed-text = A sua reserva foi alterada. Estes são os novos dados:
link-title = O novo link para a sua reserva em { $hotel }
link-text = Aqui tem o novo link para a sua reserva. Os links e códigos QR enviados anteriormente deixaram de funcionar.
email-replaced-title = O endereço de e-mail da sua reserva em { $hotel } foi alterado
email-replaced-text = Os e-mails sobre a reserva { $booking } seguem agora para outro endereço, e os links que lhe enviámos deixaram de funcionar. Se não pediu esta alteração, contacte o hotel.
found-title = A sua reserva em { $hotel }
found-text = Pediu o link para a sua reserva. Se não o fez, pode ignorar este e-mail.
review-title = Como foi a sua estadia em { $hotel }?
review-text = Obrigado pela sua estadia em { $hotel }. Quer contar-nos como correu? A sua avaliação ajuda outros hóspedes a escolher e mostra ao hotel o que faz bem.
review-write = Escrever avaliação
review-once = Só enviamos este convite uma vez. O link abre a sua reserva, por isso não o partilhe.
cancelled-title = A sua estadia em { $hotel } foi cancelada
reinstated-title = A sua estadia em { $hotel } está novamente confirmada
cancelled-text = Cancelámos a sua reserva, conforme pediu.
cancelled-by-hotel-text = Lamentamos informar que o hotel cancelou a sua reserva.
cancelled-by-partner-text = A sua reserva foi cancelada pelo parceiro através do qual reservou.

change-paid = Pagou a diferença de { $amount }.
change-nothing = Não há mais nada a pagar.
change-fee = A taxa pela parte cancelada é de { $amount }.
change-due = Deverá pagar { $amount } no hotel.

manage-booking = Ver, alterar ou cancelar a reserva
private-link = Qualquer pessoa com este link pode ver e cancelar a sua reserva, por isso não o partilhe.
attached = Seguem em anexo a confirmação e um ficheiro de calendário.
attached-again = Seguem em anexo a nova confirmação e o novo ficheiro de calendário, que substituem os anteriores.
total-with-taxes = { $amount }, com todos os impostos e taxas incluídos
to-pay = A pagar
at-hotel = { $amount }, no hotel
your-arrival = A sua chegada
about-time = por volta das { $time }

terms-free = Pode cancelar gratuitamente até { $until }.
terms-then-fee = Depois disso, a taxa de cancelamento é de { $amount }.
terms-step = Depois de { $after }, é de { $amount }.
terms-last = É possível cancelar até { $last }.
terms-closed = Esta reserva já não pode ser cancelada online. Contacte o hotel.
terms-begun = Esta reserva já não pode ser cancelada, porque a estadia já começou.
terms-expired = O quarto não foi pago a tempo e foi libertado.
was-cancelled = Esta reserva foi cancelada em { $at }.
was-cancelled-by-guest = Esta reserva foi cancelada pelo hóspede em { $at }.
was-cancelled-by-hotel = Esta reserva foi cancelada pelo hotel em { $at }.
was-cancelled-by-partner = Esta reserva foi cancelada pelo parceiro de reservas em { $at }.
was-no-show = O hotel registou esta reserva como não comparência.
fee-none = Não há taxa de cancelamento.
fee-kept = A taxa de cancelamento é de { $amount }.
fee-no-show = A taxa de não comparência é de { $amount }.
other-charges = Outras despesas
labelled-sum = { $label }: { $amount }.
nothing-charged = Nada foi cobrado.
refund-pending = Está em curso um reembolso de { $amount } para o meio de pagamento original.
refund-done = Foi reembolsado o valor de { $amount }. Um reembolso para um cartão pode demorar até dez dias a aparecer no extrato.
refund-failed = Um reembolso de { $amount } falhou, e o hotel continua a dever este montante.
refund-owed = O hotel deve um reembolso de { $amount } e tratará do respetivo pagamento.

confirmation = Confirmação de reserva
confirmation-cancelled = Reserva cancelada
heading-confirmed = A sua estadia está confirmada
heading-cancelled = A sua reserva foi cancelada
heading-held = A sua reserva aguarda pagamento
heading-expired = A pré-reserva expirou
heading-no-show = Não comparência registada
heading-other = A sua reserva
banner-test = TESTE – esta reserva não é real e não foi movimentado dinheiro.
banner-cancelled = CANCELADA – esta reserva já não é válida.
banner-cancelled-test = CANCELADA. TESTE – esta reserva não é real e não foi movimentado dinheiro.
wishes = Pedidos especiais
price = Preço
night-of = Noite de
due-at-hotel = A pagar no hotel
cancellation = Cancelamento

extra = Extra
promo-code = Código promocional

room-cancelled-title = Um quarto da sua reserva em { $hotel } foi cancelado

code-subject = { $code } é o seu código para reservar em { $hotel }
code-title = Confirme a sua reserva em { $hotel }
code-text = Introduza este código na página da reserva:
code-until = Guardamos a sua reserva até { $until }.
code-ignore = Se não fez esta reserva, ignore este e-mail e não partilhe o código.

pay-title = Pagamento pendente da sua reserva em { $hotel }
pay-staff = O hotel solicita o pagamento de { $amount } pela sua reserva.
pay-due = Está agora a pagamento o valor de { $amount } da sua reserva.
pay-charge-failed = Não conseguimos cobrar { $amount } no seu cartão ({ $card }). Pague online, com este cartão ou com outro.
pay-authenticate = O seu banco exige a sua aprovação para a cobrança de { $amount } no seu cartão ({ $card }). Pague online e aprove aí o pagamento.
pay-now = Pagar { $amount }

room-no-show = Não comparência
room-number = Quarto { $number }
room-cancelled-text = Este quarto foi cancelado:
rest-of-booking = O resto da sua reserva continua confirmado:

fees = Taxas
deposit-paid = Sinal pago
due-now = A pagar agora
billed-to-company = Faturado à empresa ou ao organizador
due-later = A pagar mais tarde
link-on = { $amount } em { $date }, por link de pagamento
card-charge = Cobrança no cartão
charge-now = { $amount }, em cobrança no cartão { $card }
charge-on = { $amount } em { $date }, no cartão { $card }
guarantee = Garantia
guarantee-card = { $card }, usado apenas para taxas de cancelamento ou de não comparência
fee-paid = Foi pago o valor de { $amount }.
fee-charging = O valor de { $amount } será cobrado no cartão { $card }.
fee-owed = Falta pagar { $amount }.

register-title = Faça o check-in online: { $hotel }
register-text = { $hotel } aguarda a sua chegada em { $date }. Indique já os hóspedes e a sua morada e, à chegada, só terá de assinar.
register-open = Fazer check-in online
register-note = Também pode fazê-lo na receção. O link abre a sua reserva, por isso não o partilhe.

due-in-advance = A pagar antecipadamente
due-on-acceptance = A pagar ao aceitar
amount-by = { $amount } até { $date }
transfer-by = { $amount } até { $date }, por transferência bancária
transfer-holder = Titular da conta
transfer-reference = Descritivo do pagamento
offer-title = A sua proposta de { $hotel }
offer-text = Guardamos estes quartos para si até ao final de { $date }. Nada fica reservado enquanto não aceitar.
offer-terms = Estas condições aplicam-se assim que aceitar:
offer-open = Aceitar ou recusar a proposta

welcome-title = Antes da sua chegada a { $hotel }
keys-title = As suas chaves para { $hotel }
thanks-title = Obrigado pela sua estadia em { $hotel }
refund-sent-at = O reembolso será enviado em { $at }.
refund-failed-title = Falha no reembolso: { $hotel }
refund-failed-text = Lamentamos: o banco não conseguiu efetuar o reembolso de { $amount } da reserva { $booking }, pelo que não recebeu este montante. Esta mensagem substitui os e-mails anteriores sobre esse reembolso.
