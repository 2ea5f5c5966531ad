map-metres = { $distance } m
map-kilometres = { $distance } km
map-location = Location
map-show = Map
map-open = Open in OpenStreetMap
