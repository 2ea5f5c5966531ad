hotel-all = Todos los hoteles en { $city }
hotel-others = Otros hoteles en { $city }
hotel-demo = Hotel de demostración
hotel-photos = Fotos de { $hotel }
hotel-description = { $hotel }, { $place }: habitaciones y precios con todos los impuestos y cargos. Entrada desde las { $time }.
hotel-good-to-know = Información útil
hotel-rooms = Habitaciones y precios
hotel-change-dates = Cambiar las fechas
hotel-prices-updated = Estos son los precios para las fechas, los huéspedes y el código indicados. Vuelva a elegir la habitación.
hotel-change = Cambiar
hotel-all-photos = Todas las fotos ({ $count })
hotel-about = Sobre el hotel
hotel-room-details = Detalles de la habitación
hotel-sleeps = Hasta { guests }
hotel-book = Reservar
hotel-book-rate = Reservar { $room }, { $rate }
hotel-left = { $rooms ->
    [one] Queda { $rooms } habitación
   *[other] Quedan { $rooms } habitaciones
}
hotel-price-note = Todos los precios son totales para { stay-and-party }, con impuestos y cargos. Una vez elegida la habitación, le mantenemos el precio media hora.
hotel-price-extra = No incluyen los impuestos que se pagan en el hotel.

rating-outstanding = Excepcional
rating-very-good = Muy bueno
rating-good = Bueno
rating-pleasant = Agradable
rating-simple = Sencillo

distance-centre = En el centro de { $city }
distance-metres = A { $distance } m del centro de { $city }
distance-kilometres = A { $distance } km del centro de { $city }

policy-check-in = Desde las { $time }. Todas las horas son las locales del hotel.
policy-check-out = Hasta las { $time }.
policy-phone = Teléfono
policy-tax-number = NIF
policy-vat-id = NIF-IVA
policy-cancellation = Cancelación
policy-cancellation-text = Cada tarifa indica hasta cuándo puede cancelar gratis y cuánto retiene el hotel después.
policy-payment = Pago
policy-payment-text = Con tarjeta al reservar, en { $currency }. En el hotel no queda nada por pagar.
policy-payment-taxes = Con tarjeta al reservar, en { $currency }. En el hotel solo se pagan los impuestos que se abonan allí.
policy-taxes = Impuestos y cargos
policy-tax-in-prices = { $tax } { $percent } %, incluido en todos los precios
policy-tax-in-totals = { $tax } { $percent } %, incluido en todos los totales
policy-tax-room = solo sobre la habitación
policy-tax-meals = solo sobre las comidas
policy-tax-from = desde el { $date }
policy-tax-until = hasta el { $date }
policy-person-tax-in-totals = { $tax } { $amount } por persona y noche, incluido en todos los totales
policy-person-tax-at-hotel = { $tax } { $amount } por persona y noche, a pagar en el hotel
policy-person-tax-nights = por un máximo de { nights }
policy-person-tax-age = gratis para menores de { $age } años

hotel-inactive = Este hotel no acepta reservas por el momento
hotel-inactive-text = Elija otro hotel.
hotel-too-small = Ninguna habitación es lo bastante grande
hotel-too-few = Este número de huéspedes y habitaciones no se puede reservar en línea en ninguna fecha.
hotel-full = No hay habitaciones libres en estas fechas
hotel-not-bookable = Esta estancia no se puede reservar
hotel-room-too-small = Capacidad insuficiente para este número de huéspedes.
hotel-room-sold-out = Sin disponibilidad al menos una de las noches.
hotel-room-too-few = No quedan suficientes habitaciones de este tipo.
hotel-nearest = Estas fechas están disponibles:
hotel-group-full = Al grupo no le quedan habitaciones en estas fechas
hotel-group-full-text = Pruebe con otras fechas o quite el código para ver las demás habitaciones del hotel.

amenity-wifi = Wifi
amenity-breakfast = Desayuno
amenity-pool = Piscina
amenity-spa = Spa
amenity-restaurant = Restaurante
amenity-parking = Aparcamiento
amenity-air-conditioning = Aire acondicionado
amenity-family = Habitaciones familiares
amenity-accessible = Accesible
amenity-pets = Admite mascotas
amenity-garden = Jardín
amenity-bar = Bar
amenity-gym = Gimnasio
amenity-airport-shuttle = Traslado al aeropuerto
amenity-ev-charging = Cargador para coches
amenity-bicycles = Bicicletas
amenity-laundry = Lavandería
amenity-concierge = Conserjería
amenity-lift = Ascensor
amenity-balcony = Balcón
amenity-bath = Bañera
amenity-kitchenette = Zona de cocina
amenity-desk = Escritorio
amenity-tv = Televisión
widget-submit = Ver precios
room-size = { $size } m²
beds-king = { $beds ->
    [one] { $beds } cama extragrande
   *[other] { $beds } camas extragrandes
}
beds-queen = { $beds ->
    [one] { $beds } cama grande
   *[other] { $beds } camas grandes
}
beds-double = { $beds ->
    [one] { $beds } cama doble
   *[other] { $beds } camas dobles
}
beds-single = { $beds ->
    [one] { $beds } cama individual
   *[other] { $beds } camas individuales
}
beds-bunk = { $beds ->
    [one] { $beds } litera
   *[other] { $beds } literas
}
beds-sofa = { $beds ->
    [one] { $beds } sofá cama
   *[other] { $beds } sofás cama
}
hotel-group-dates = Habitaciones para este grupo: del { $from } al { $to }. Reserve como muy tarde el { $last }.
