map-metres = { $distance } m
map-kilometres = { $distance } km
map-location = Lage
map-show = Karte
map-open = In OpenStreetMap öffnen
