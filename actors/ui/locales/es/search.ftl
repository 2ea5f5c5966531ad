search-label = Buscar hotel
search-where = Destino
search-where-example = Ciudad, región u hotel
search-cities = Destinos
search-adults = Adultos
search-children = Niños
search-no-child = Ninguno
search-no-more = Ninguno más
search-child-age = Edad del niño { $number }
search-age = { $age ->
    [0] Menos de 1 año
    [one] { $age } año
   *[other] { $age } años
}
search-children-wrong = Indique la edad de cada niño, de 0 a 17 años, y al menos un adulto.
search-rooms = Habitaciones
search-button = Buscar
search-no-hotels = aún sin hoteles

search-guests-below-rooms = Indique al menos un huésped por habitación.
search-party-limits = Puede reservar para 1 a { $guests } huéspedes en 1 a { $rooms } habitaciones a la vez.
search-check-in-missing = Indique la fecha de entrada, por ejemplo { $example }.
search-check-out-missing = Indique la fecha de salida, por ejemplo { $example }.
search-past = La fecha de entrada ya ha pasado.
search-horizon = Las estancias se pueden reservar con hasta 18 meses de antelación.
search-order = La salida debe ser posterior a la entrada.
search-too-long = Puede reservar como máximo { $max } noches a la vez.
