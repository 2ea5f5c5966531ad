calendar-open = Comparar precios por fecha
calendar-choose-check-in = Elija la fecha de entrada.
calendar-choose-check-out = Entrada: { $date }. Ahora elija la fecha de salida.
calendar-no-check-out = No es posible llegar el { $date }. Elija otra fecha.
calendar-again = Cambiar la fecha de entrada
calendar-months = Meses
calendar-previous = Meses anteriores
calendar-next = Meses siguientes
calendar-close = Cerrar
calendar-note = Precio más bajo por una noche en { $currency } para { party }, impuestos y tasas incluidos.

# What the links of days do, for screen readers.
calendar-check-in = Entrada: { $date }, desde { $price }
calendar-check-out = Salida: { $date }
calendar-night = { $date }, desde { $price }
calendar-closed = { $date }, no disponible
