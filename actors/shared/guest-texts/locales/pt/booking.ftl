confirmed-title = Sua estadia está confirmada: { $hotel }
confirmed-text = Obrigado pela sua reserva. Será um prazer receber você.
changed-title = Sua estadia foi alterada: { $hotel }
changed-text = Sua reserva foi alterada. Estes são os novos dados:
link-title = Seu novo link para a reserva: { $hotel }
link-text = Este é o seu novo link para a reserva. Links e QR codes de e-mails anteriores não funcionam mais.
email-replaced-title = O e-mail da sua reserva foi alterado: { $hotel }
email-replaced-text = Os e-mails sobre a reserva { $booking } agora vão para outro endereço, e os links que enviamos a você não funcionam mais. Se você não pediu isso, entre em contato com o hotel.
found-title = Sua reserva: { $hotel }
found-text = Você pediu o link para a sua reserva. Se não pediu, pode ignorar este e-mail.
review-title = Como foi sua estadia? { $hotel }
review-text = Obrigado por se hospedar conosco: { $hotel }. O que você achou? Sua avaliação ajuda outros hóspedes a escolher e mostra ao hotel o que ele faz bem.
review-write = Escrever uma avaliação
review-once = Enviamos este convite uma única vez. O link abre a sua reserva, por isso não o compartilhe.
cancelled-title = Sua estadia está cancelada: { $hotel }
reinstated-title = Sua estadia está confirmada novamente: { $hotel }
cancelled-text = Cancelamos sua reserva, como você pediu.
cancelled-by-hotel-text = Lamentamos informar que tivemos de cancelar sua reserva.
cancelled-by-partner-text = Sua reserva foi cancelada pelo parceiro com quem você reservou.

change-paid = Você pagou a diferença de { $amount }.
change-nothing = Não há mais nada a pagar.
change-fee = A taxa pela parte cancelada é de { $amount }.
change-due = Você paga { $amount } no hotel.

manage-booking = Ver, alterar ou cancelar a reserva
private-link = Quem tem este link pode ver e cancelar sua reserva, por isso não o compartilhe.
attached = Em anexo estão a sua confirmação e um arquivo de calendário.
attached-again = Em anexo estão a nova confirmação e um novo arquivo de calendário. Eles substituem os anteriores.
total-with-taxes = { $amount }, com todos os impostos e taxas
to-pay = A pagar
at-hotel = { $amount }, no hotel
your-arrival = Sua chegada
about-time = por volta das { $time }

terms-free = Você pode cancelar grátis até { $until }.
terms-then-fee = Depois, a taxa de cancelamento é de { $amount }.
terms-step = Depois de { $after }, ela é de { $amount }.
terms-last = É possível cancelar até { $last }.
terms-closed = Esta reserva não pode mais ser cancelada on-line. Fale com o hotel.
terms-begun = Esta reserva não pode mais ser cancelada, porque a estadia já começou.
terms-expired = O quarto não foi pago a tempo e foi liberado.
was-cancelled = Esta reserva foi cancelada em { $at }.
was-cancelled-by-guest = Esta reserva foi cancelada pelo hóspede em { $at }.
was-cancelled-by-hotel = Esta reserva foi cancelada pelo hotel em { $at }.
was-cancelled-by-partner = Esta reserva foi cancelada pelo parceiro de reservas em { $at }.
was-no-show = O hotel registrou que o hóspede não compareceu.
fee-none = Não há taxa de cancelamento.
fee-kept = A taxa de cancelamento é de { $amount }.
fee-no-show = A taxa de não comparecimento é de { $amount }.
other-charges = Outras despesas
labelled-sum = { $label }: { $amount }.
nothing-charged = Nada foi cobrado.
refund-pending = O reembolso de { $amount } ao meio de pagamento usado está em andamento.
refund-done = { $amount } foram devolvidos. Seu banco pode levar até dez dias para mostrar um reembolso no cartão.
refund-failed = Um reembolso de { $amount } falhou, e o hotel ainda deve esse valor.
refund-owed = O hotel deve um reembolso de { $amount } e vai providenciar o pagamento.

confirmation = Confirmação da reserva
confirmation-cancelled = Reserva cancelada
heading-confirmed = Sua estadia está confirmada
heading-cancelled = Sua reserva está cancelada
heading-held = Sua reserva aguarda pagamento
heading-expired = O prazo de pagamento terminou
heading-no-show = O hóspede não compareceu
heading-other = Sua reserva
banner-test = TESTE – esta reserva não é real, e nenhum valor foi movimentado.
banner-cancelled = CANCELADA – esta reserva não é mais válida.
banner-cancelled-test = CANCELADA. TESTE – reserva não real, nenhum valor foi movimentado.
wishes = Seus pedidos
price = Preço
night-of = Noite de
due-at-hotel = A pagar no hotel
cancellation = Cancelamento

extra = Adicional
promo-code = Código promocional

room-cancelled-title = Um quarto da sua reserva foi cancelado: { $hotel }

code-subject = { $code } é o seu código para reservar: { $hotel }
code-title = Confirme sua reserva: { $hotel }
code-text = Digite este código na página da reserva:
code-until = Guardamos sua reserva até { $until }.
code-ignore = Se não foi você, ignore este e-mail e não compartilhe o código.

pay-title = Sua reserva tem um pagamento pendente: { $hotel }
pay-staff = O hotel pede que você pague { $amount } pela sua reserva.
pay-due = Venceu um pagamento de { $amount } da sua reserva.
pay-charge-failed = Não conseguimos cobrar { $amount } no seu cartão ({ $card }). Pague on-line, com este cartão ou outro.
pay-authenticate = Seu banco exige a sua autorização para cobrar { $amount } no seu cartão ({ $card }). Pague on-line e autorize o pagamento.
pay-now = Pagar { $amount }

room-no-show = Não compareceu
room-number = Quarto { $number }
room-cancelled-text = Este quarto foi cancelado:
rest-of-booking = O restante da sua reserva continua confirmado:

fees = Taxas
deposit-paid = Sinal pago
due-now = A pagar agora
billed-to-company = Faturado à empresa ou ao organizador
due-later = A pagar depois
link-on = { $amount } em { $date }, por link de pagamento
card-charge = Cobrança no cartão
charge-now = { $amount }, em andamento no { $card }
charge-on = { $amount } em { $date }, no { $card }
guarantee = Garantia
guarantee-card = { $card }, cobrado apenas por taxas de cancelamento ou não comparecimento
fee-paid = Foi pago o valor de { $amount }.
fee-charging = O valor de { $amount } será cobrado no { $card }.
fee-owed = Falta pagar { $amount }.

register-title = Check-in on-line: { $hotel }
register-text = { $hotel } espera por você em { $date }. Informe agora os hóspedes e seu endereço, e na chegada bastará assinar.
register-open = Fazer check-in on-line
register-note = Você também pode fazer isso na recepção. O link abre sua reserva, por isso não o compartilhe.

due-in-advance = A pagar antecipadamente
due-on-acceptance = A pagar ao aceitar
amount-by = { $amount } até { $date }
transfer-by = { $amount } até { $date }, por transferência bancária
transfer-holder = Titular da conta
transfer-reference = Referência
offer-title = A sua proposta de { $hotel }
offer-text = Guardamos estes quartos para si até { $date }, inclusive. Nada fica reservado até aceitar.
offer-terms = Depois de aceitar, aplicam-se estas condições:
offer-open = Aceitar ou recusar a proposta

welcome-title = Antes da sua chegada: { $hotel }
keys-title = As suas chaves: { $hotel }
thanks-title = Agradecemos sua estadia: { $hotel }
refund-sent-at = O reembolso será enviado em { $at }.
refund-failed-title = Falha no reembolso: { $hotel }
refund-failed-text = Lamentamos: o banco não conseguiu efetuar o reembolso de { $amount } da reserva { $booking }, por isso você não recebeu esse valor. Esta mensagem substitui os e-mails anteriores sobre esse reembolso.
