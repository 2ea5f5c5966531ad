room-number = Habitación { $number }
room-guest = Huésped de la habitación { $number } ({ $room })
room-guests = Nombres de los huéspedes
room-guests-save = Guardar los nombres
room-guests-saved = Se han guardado los nombres.
room-change = Modificar esta habitación
room-cancel = Cancelar esta habitación
hotel-combination = El precio más bajo para su grupo
hotel-book-combination = Reservar estas habitaciones
hotel-combination-limits = Puede combinar distintos tipos de habitación para un máximo de { $guests } huéspedes en { $rooms } habitaciones. Para más, haga varias reservas o contacte con el hotel.
hotel-choose-rooms = Elegir cada habitación
hotel-more-rooms = Ver precios para { $rooms } habitaciones
choose-title = Elija sus habitaciones
choose-who = ¿Quién duerme dónde?
choose-adult = Adulto { $number }
choose-child = Niño (edad: { $age })
choose-update = Actualizar los precios
choose-continue = Continuar
choose-none = No hay ninguna habitación libre para estos huéspedes. Repártalos de otra forma.
choose-empty-room = Cada habitación necesita al menos un huésped.
choose-infant-alone = Los menores de 2 años deben compartir habitación con un adulto.
choose-too-few = No quedan suficientes habitaciones de este tipo. Elija otro tipo para una de ellas.
choose-some-rates = Para una habitación sin adultos solo se muestran algunas tarifas. Para las demás, póngase en contacto con el hotel.
choose-prices-updated = Los precios corresponden ahora a la distribución. Revíselos antes de continuar.
choose-other-rate = Una habitación elegida no está disponible para sus huéspedes. Revise la selección.
cancel-room-title = ¿Cancelar esta habitación?
cancel-room-kept = Usted conserva
cancel-room-done = Se ha cancelado la habitación.
change-rule-all-rooms = Las nuevas fechas se aplican a todas las habitaciones. Para modificar una habitación o sus huéspedes, elíjala en la página de la reserva.
event-room-cancelled = Una habitación cancelada
room-adults = { $adults ->
    [one] { $adults } adulto
   *[other] { $adults } adultos
}
room-children = { $children ->
    [one] { $children } niño
   *[other] { $children } niños
} (edad: { $ages })
