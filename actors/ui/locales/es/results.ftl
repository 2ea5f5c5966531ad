results-heading = Hoteles en { $city }
results-summary = Del { $from } al { $to } · { party }
results-matched = { $name } → { $city }
results-did-you-mean = ¿Quería decir…?
results-sort = Ordenar por
sort-recommended = Recomendados
sort-price = Precio más bajo
sort-rating = Mejor valorados
sort-distance = Más cercanos
results-free-until = Cancelación gratuita hasta el { $until }
results-more = Más hoteles
results-first = Volver a la primera página
results-pages = Páginas
results-as-of = Disponibilidad a { $time }.

results-where = ¿Dónde quiere alojarse?
results-past = La fecha de entrada ya ha pasado: allí hoy es { $today }.
results-uncertain = No conocemos ningún lugar llamado «{ $place }».
results-unknown = No hemos encontrado ningún lugar llamado «{ $place }». Compruebe la ortografía.
results-price-wrong = Indique los precios con números, por ejemplo { $example }.

filters = Filtros
filters-active = Filtros · { $count ->
    [one] { $count } activo
   *[other] { $count } activos
}
filters-total = Total de la estancia
filters-from = Desde
filters-to = Hasta
filters-currency = En { $currency }
filters-free-cancellation = Cancelación gratuita
filters-stars = Estrellas
filters-amenities = Servicios
filters-apply = Aplicar
filters-clear = Borrar todo

results-which = ¿A qué lugar se refiere?
results-which-text = Elija uno de los lugares de arriba, o corrija la ortografía y vuelva a buscar.
results-no-place = No hemos encontrado este lugar
results-no-place-text = Indique una localidad, una región, un país, un código de aeropuerto o el nombre de un hotel.
results-check = Revise su búsqueda
results-check-text = Corrija el campo marcado arriba y vuelva a buscar.
results-filtered = Ningún hotel coincide con sus filtros
results-filtered-text = Pruebe con menos filtros.
results-filtered-clear = Borrar todos los filtros
results-no-hotels = Aún no hay hoteles en { $city }
results-no-hotels-text = Pruebe con una ciudad más grande cercana.
results-full = Ningún hotel de { $city } ofrece esta estancia
results-full-text = Cambie su búsqueda o abra un hotel para ver sus alternativas.
