map-metres = { $distance } m
map-kilometres = { $distance } km
map-location = 所在地
map-show = 地図
map-open = OpenStreetMapで開く
