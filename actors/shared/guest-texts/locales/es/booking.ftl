confirmed-title = Su estancia está confirmada: { $hotel }
confirmed-text = Gracias por su reserva. Le esperamos con mucho gusto.
changed-title = Su estancia se ha modificado: { $hotel }
changed-text = Su reserva se ha modificado. Estos son los nuevos datos:
link-title = Su nuevo enlace a la reserva: { $hotel }
link-text = Este es su nuevo enlace a la reserva. Los enlaces y códigos QR de correos anteriores ya no funcionan.
email-replaced-title = Se ha cambiado el correo electrónico de su reserva: { $hotel }
email-replaced-text = Los correos sobre la reserva { $booking } se envían ahora a otra dirección, y los enlaces que le enviamos ya no funcionan. Si usted no lo ha solicitado, póngase en contacto con el hotel.
found-title = Su reserva: { $hotel }
found-text = Ha pedido el enlace a su reserva. Si no lo ha pedido, puede ignorar este correo.
review-title = ¿Qué tal su estancia? { $hotel }
review-text = Gracias por alojarse con nosotros: { $hotel }. ¿Qué le ha parecido? Su opinión ayuda a otros huéspedes a elegir y muestra al hotel lo que hace bien.
review-write = Escribir una opinión
review-once = Solo enviamos esta invitación una vez. El enlace abre su reserva, así que no lo comparta.
cancelled-title = Su estancia está cancelada: { $hotel }
reinstated-title = Su estancia vuelve a estar confirmada: { $hotel }
cancelled-text = Hemos cancelado su reserva, tal como nos pidió.
cancelled-by-hotel-text = Lamentamos comunicarle que hemos tenido que cancelar su reserva.
cancelled-by-partner-text = Su reserva la ha cancelado la empresa con la que reservó.

change-paid = Ha pagado la diferencia de { $amount }.
change-nothing = No hay nada más que pagar.
change-fee = El cargo por la parte cancelada es de { $amount }.
change-due = Pagará { $amount } en el hotel.

manage-booking = Ver, cambiar o cancelar la reserva
private-link = Quien tenga este enlace puede ver y cancelar su reserva, así que no lo comparta.
attached = Adjuntamos su confirmación y un archivo de calendario.
attached-again = Adjuntamos su nueva confirmación y un nuevo archivo de calendario. Sustituyen a los anteriores.
total-with-taxes = { $amount }, impuestos y tasas incluidos
to-pay = A pagar
at-hotel = { $amount }, en el hotel
your-arrival = Su llegada
about-time = hacia las { $time }

terms-free = Puede cancelar gratis hasta el { $until }.
terms-then-fee = Después, los gastos de cancelación son de { $amount }.
terms-step = Después del { $after }, son de { $amount }.
terms-last = Se puede cancelar hasta el { $last }.
terms-closed = Esta reserva ya no se puede cancelar en línea. Póngase en contacto con el hotel.
terms-begun = Esta reserva ya no se puede cancelar porque la estancia ha empezado.
terms-expired = La habitación no se pagó a tiempo y ha quedado libre.
was-cancelled = Esta reserva se canceló el { $at }.
was-cancelled-by-guest = El huésped canceló esta reserva el { $at }.
was-cancelled-by-hotel = El hotel canceló esta reserva el { $at }.
was-cancelled-by-partner = La empresa con la que se reservó canceló esta reserva el { $at }.
was-no-show = El hotel ha registrado que el huésped no se presentó.
fee-none = No hay gastos de cancelación.
fee-kept = Los gastos de cancelación son de { $amount }.
fee-no-show = El cargo por no presentarse es de { $amount }.
other-charges = Otros cargos
labelled-sum = { $label }: { $amount }.
nothing-charged = No se ha cobrado nada.
refund-pending = La devolución de { $amount } al medio de pago utilizado está en curso.
refund-done = Se han devuelto { $amount }. Su banco puede tardar hasta diez días en mostrar una devolución a una tarjeta.
refund-failed = Una devolución de { $amount } ha fallado, y el hotel sigue debiendo este importe.
refund-owed = El hotel debe un reembolso de { $amount } y se encargará de abonarlo.

confirmation = Confirmación de la reserva
confirmation-cancelled = Reserva cancelada
heading-confirmed = Su estancia está confirmada
heading-cancelled = Su reserva está cancelada
heading-held = Su reserva está pendiente de pago
heading-expired = El plazo de pago ha vencido
heading-no-show = El huésped no se presentó
heading-other = Su reserva
banner-test = PRUEBA – esta reserva no es real y no se ha movido dinero.
banner-cancelled = CANCELADA – esta reserva ya no es válida.
banner-cancelled-test = CANCELADA. PRUEBA – esta reserva no es real y no se ha movido dinero.
wishes = Sus peticiones
price = Precio
night-of = Noche del
due-at-hotel = A pagar en el hotel
cancellation = Cancelación

extra = Extra
promo-code = Código promocional

room-cancelled-title = Una habitación de su reserva está cancelada: { $hotel }

code-subject = { $code } es su código para reservar: { $hotel }
code-title = Confirme su reserva: { $hotel }
code-text = Introduzca este código en la página de la reserva:
code-until = Le guardamos la reserva hasta el { $until }.
code-ignore = Si no ha sido usted, ignore este correo y no comparta el código.

pay-title = Su reserva tiene un pago pendiente: { $hotel }
pay-staff = El hotel le pide que pague { $amount } por su reserva.
pay-due = Ha vencido un pago de { $amount } de su reserva.
pay-charge-failed = No hemos podido cargar { $amount } en su tarjeta ({ $card }). Pague en línea, con esta tarjeta o con otra.
pay-authenticate = Su banco exige su autorización para cargar { $amount } en su tarjeta ({ $card }). Pague en línea y autorice allí el pago.
pay-now = Pagar { $amount }

room-no-show = No se presentó
room-number = Habitación { $number }
room-cancelled-text = Se ha cancelado esta habitación:
rest-of-booking = El resto de su reserva sigue confirmado:

fees = Cargos
deposit-paid = Anticipo pagado
due-now = A pagar ahora
billed-to-company = Se factura a la empresa o al organizador
due-later = A pagar más adelante
link-on = { $amount } el { $date }, con un enlace de pago
card-charge = Cargo en tarjeta
charge-now = { $amount }, en curso en { $card }
charge-on = { $amount } el { $date }, en { $card }
guarantee = Garantía
guarantee-card = { $card }, solo para gastos de cancelación o por no presentarse
fee-paid = Se ha pagado { $amount }.
fee-charging = Se cargará { $amount } en { $card }.
fee-owed = Queda por pagar { $amount }.

register-title = Registro de entrada en línea: { $hotel }
register-text = { $hotel } le espera el { $date }. Indique ahora los huéspedes y su dirección, y al llegar solo tendrá que firmar.
register-open = Registrarse en línea
register-note = También puede hacerlo en recepción. El enlace abre su reserva, así que no lo comparta.

due-in-advance = A pagar por adelantado
due-on-acceptance = A pagar al aceptar
amount-by = { $amount } a más tardar el { $date }
transfer-by = { $amount } a más tardar el { $date }, por transferencia
transfer-holder = Titular de la cuenta
transfer-reference = Concepto
offer-title = Su oferta de { $hotel }
offer-text = Le guardamos estas habitaciones hasta el { $date } inclusive. No hay reserva hasta que acepte la oferta.
offer-terms = Al aceptar se aplican estas condiciones:
offer-open = Aceptar o rechazar la oferta

welcome-title = Antes de su llegada: { $hotel }
keys-title = Sus llaves: { $hotel }
thanks-title = Gracias por su estancia: { $hotel }
refund-sent-at = El reembolso se enviará el { $at }.
refund-failed-title = Devolución fallida: { $hotel }
refund-failed-text = Lo sentimos: el banco no ha podido abonar la devolución de { $amount } de la reserva { $booking }, así que no ha recibido ese dinero. Este mensaje sustituye a los correos anteriores sobre esa devolución.
