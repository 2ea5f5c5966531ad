settings-going-live = Puesta en marcha
setup-check-not-ready = Su hotel no está listo para las reservas en línea
setup-check-no-invoices = Los huéspedes pueden reservar, pero sus facturas aún no son válidas
setup-check-some-unsold = Los huéspedes pueden reservar, pero no todas sus habitaciones
setup-check-open = Pendiente
setup-check-note = Aviso
setup-check-passed = Hecho
setup-check-again = Revisar de nuevo
setup-check-later = Esta comprobación también está en la configuración del hotel, en «{ settings-group-start }».
setup-check-no-rate = No hay ningún plan de tarifas público a la venta.
setup-check-no-mail = No hay servidor de correo configurado. Los huéspedes no reciben confirmación y solo pueden reservar si pagan con tarjeta.
setup-check-mail = Los correos a los huéspedes salen por su servidor de correo.
setup-check-card = { $rates }: los huéspedes reservan con tarjeta.
setup-check-transfer = { $rates }: los huéspedes pagan por adelantado mediante transferencia. Quien reserve con menos de { $days ->
    [one] { $days } día
   *[other] { $days } días
    } de antelación paga en el hotel.
setup-check-at-hotel = { $rates }: los huéspedes pagan en el hotel, y nada por adelantado.
setup-check-no-account = { $rates }: los huéspedes no tienen cómo pagar el depósito, así que solo pueden enviar una solicitud. Acepte transferencias o tarjetas, o quite el depósito.
setup-check-enter-iban = Introducir su IBAN
setup-check-tax-number = Las facturas muestran su NIF, { $number }.
setup-check-night = { $name }: los huéspedes encuentran habitación a partir del { $date }.
setup-check-unsold = { $name } no se puede reservar en ninguna fecha. Una búsqueda desde el { $date }, por ejemplo, da este resultado: { $reason }
setup-check-private = { $name } solo tiene planes de tarifas privados, para empresas y cupos.
setup-check-share = Sin tarjeta, los huéspedes pueden reservar { $max } de sus { $rooms } habitaciones por noche.
setup-check-need-card = Los demás deben indicar una tarjeta.
setup-check-turned-away = Como no acepta tarjetas en línea, su web no vende las demás habitaciones.
setup-check-change-limit = Cambiar el límite
setup-check-off-sale = { $name } no está a la venta.
setup-check-limited = { $name } solo se vende con límites estrictos. Una búsqueda desde el { $date }, por ejemplo, da este resultado: { $reason }
