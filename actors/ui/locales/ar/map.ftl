map-metres = { $distance } م
map-kilometres = { $distance } كم
map-location = الموقع
map-show = الخريطة
map-open = فتح في OpenStreetMap
