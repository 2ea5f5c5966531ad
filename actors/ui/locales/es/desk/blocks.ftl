desk-blocks = Cupos
desk-past-blocks = Cupos pasados
desk-new-block = Nuevo cupo
desk-no-blocks = Aún no hay cupos. Un cupo aparta habitaciones para una boda, un congreso o un circuito. Los huéspedes reservan con un enlace, o usted añade sus nombres.
desk-no-past-blocks = Aún no ha terminado ningún cupo.
desk-block-tentative = Provisional
desk-block-definite = En firme
desk-block-released = Liberado
desk-block-offer = al precio del cupo
desk-block-pick-up = Pick-up
desk-block-picked-up = { $picked } de { $nights ->
    [one] { $nights } noche
   *[other] { $nights } noches
} de habitación
desk-block-grid = Reservadas / en el cupo
desk-block-is-definite = Las habitaciones restantes vuelven a la venta después del { $date }.
desk-block-is-tentative = Sus habitaciones siguen a la venta para todos hasta que esté en firme. Su enlace funciona hasta el { $date }.
desk-block-released-at = Las habitaciones restantes volvieron a la venta: { $at }. Una nueva fecha de release las aparta otra vez.
desk-block-organiser = Organizador: { $name }. { $pays }.
desk-block-guests-pay = Paga cada huésped
desk-block-organiser-pays-rooms = El organizador paga el alojamiento
desk-block-organiser-pays-all = El organizador lo paga todo
desk-block-pays-as-usual = Como en otras reservas del organizador
desk-block-release = Liberar el resto
desk-block-release-done = Las habitaciones restantes vuelven a estar a la venta.
desk-block-book = Reservar habitación
desk-block-bookings = Reservas
desk-block-no-bookings = Aún no ha reservado nadie.
desk-block-more-bookings = Más reservas
desk-block-link = Enlace para huéspedes
desk-block-link-hint = Quien lo tenga puede reservar en este cupo. En la página del hotel, el código { $code } hace lo mismo.
desk-block-guest-limit = Cada huésped puede reservar { $rooms ->
    [one] una habitación
   *[other] hasta { $rooms } habitaciones
}.
desk-block-link-close = Cerrar el enlace
desk-block-link-open = Reabrir el enlace
desk-block-link-is-closed = El enlace está cerrado: los huéspedes no pueden reservar con él. Usted sí puede reservar las habitaciones del cupo.
desk-block-link-leaked = ¿Ha llegado a quien no debía?
desk-block-link-replace = Sustituir el enlace
desk-block-link-replace-hint = El enlace y el código actuales dejan de funcionar para siempre. Las reservas se mantienen.
desk-block-link-replaced = El cupo tiene un enlace nuevo. Envíelo a sus huéspedes.
desk-block-billed = Reservado a cargo del organizador: { $booked }.
desk-block-exposure = Reservado hasta ahora a cargo del organizador: { $booked }. Si se reservan todas las habitaciones: unos { $all }, más la tasa turística y los extras que haya.
desk-block-new-organiser = O un organizador nuevo
desk-block-new-organiser-hint = Basta un nombre. Añada la dirección en Empresas antes de facturar.
desk-block-of-booking = Cupo:
desk-block-rooms-left = habitaciones libres en el cupo
desk-blocked = En cupos

desk-block-form-field-name = Nombre
desk-block-form-field-name-hint = Lo ven los huéspedes.
desk-block-form-field-status = Estado
desk-block-form-field-status-hint = Solo un cupo en firme retira habitaciones de la venta.
desk-block-form-field-cut-off = Fecha de release
desk-block-form-field-cut-off-hint = Después de este día, el resto vuelve a la venta.
desk-block-form-field-company-id = Organizador
desk-block-form-field-company-pays = Quién paga
desk-block-form-field-guest-rooms-max = Habitaciones por huésped
desk-block-form-field-guest-rooms-max-hint = El máximo que un huésped puede reservar con el enlace. Usted puede reservar más.
desk-block-form-field-link-closed = El enlace está cerrado
desk-block-form-field-allotments = Habitaciones
desk-block-form-field-allotments-rate-plan-id = Habitación y tarifa
desk-block-form-field-allotments-check-in = Llegada
desk-block-form-field-allotments-check-out = Salida
desk-block-form-field-allotments-count = Cantidad
desk-block-form-field-allotments-amount = Precio acordado por noche
desk-block-form-field-allotments-amount-hint = Vacío: los precios de la tarifa.

desk-rooming-list = Rooming list
desk-rooming-list-paste = Pegue la lista
desk-rooming-list-upload = O suba un archivo Excel o CSV
desk-rooming-list-hint = Una habitación por línea. Bastan los nombres. Para más datos, empiece con encabezados: Nombre, Correo, Teléfono, Llegada, Salida, Tipo de habitación, Adultos, Niños, Peticiones.
desk-rooming-list-unreadable = No se puede leer la lista: { $why }
desk-rooming-list-unread = Estas columnas no se leen:
desk-rooming-list-not-booked = No se reserva nada mientras una línea tenga un error
desk-rooming-list-error = Línea { $line }: { $why }
desk-rooming-list-book = Reservar { $rooms ->
    [one] una habitación
   *[other] { $rooms } habitaciones
}
desk-rooming-list-mails = Los huéspedes con dirección de correo reciben su confirmación.
desk-rooming-list-booked = { $rooms ->
    [one] Se ha reservado una habitación.
   *[other] Se han reservado { $rooms } habitaciones.
}
