# Destinations: suggestions, and hotels near a place.

place-hotel = Hotel
place-region = Region · { $hotels }
place-near = Hotels near { $city }
place-nearest = There are no hotels here yet. These are the nearest ones.
place-too-large = This area has more hotels than one search can show. Search for a city or a smaller area to see the others.
place-away = { $distance } km away
