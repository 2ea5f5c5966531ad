calendar-title = Precios y disponibilidad por fecha
calendar-choose-check-in = Elija la fecha de entrada.
calendar-choose-check-out = Entrada: { $date }. Ahora elija la fecha de salida.
calendar-choose-later-check-out = Entrada el { $date }. Ahora elija la fecha de salida. La estancia mínima es de { nights }.
calendar-no-check-out = No es posible llegar el { $date }. Elija otra fecha.
calendar-again = Cambiar la fecha de entrada
calendar-months = Meses
calendar-previous = Meses anteriores
calendar-next = Meses siguientes
calendar-close = Cerrar
calendar-legend = Las noches tachadas no están disponibles. Los días en gris no permiten la llegada o la salida.
calendar-note = Precio más bajo por una noche en { $currency } para { party }, impuestos y tasas incluidos.
calendar-note-local-taxes = Precio más bajo por una noche en { $currency } para { party }, sin las tasas que se pagan en el hotel.

calendar-check-in = Entrada: { $date }, desde { $price }
calendar-check-out = Salida: { $date }
calendar-night = { $date }, desde { $price }
calendar-closed = { $date }, no disponible
