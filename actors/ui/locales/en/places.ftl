# Destinations: suggestions, and hotels near a place.

place-hotel = Hotel
place-region = Region · { $hotels }
place-near = Hotels near { $city }
place-nearest = There are no hotels here yet. These are the nearest ones.
place-away = { $distance } km away
