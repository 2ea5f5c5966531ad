map-metres = { $distance } m
map-kilometres = { $distance } km
map-location = Ubicación
map-show = Mapa
map-open = Abrir en OpenStreetMap
