place-hotel = Hotel
place-region = Region · { $hotels }
place-near = Hotels in der Nähe von { $city }
place-nearest = Hier gibt es noch keine Hotels. Diese liegen am nächsten.
place-too-large = In diesem Gebiet gibt es mehr Hotels, als eine Suche zeigen kann. Suchen Sie nach einer Stadt oder einem kleineren Gebiet.
place-away = { $distance } km entfernt
