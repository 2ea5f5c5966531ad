map-metres = { $distance } m
map-kilometres = { $distance } km
map-location = Emplacement
map-show = Carte
map-open = Ouvrir dans OpenStreetMap
