place-hotel = Hotel
place-region = Region · { $hotels }
place-near = Hotels in der Nähe von { $city }
place-nearest = Hier gibt es noch keine Hotels. Diese liegen am nächsten.
place-away = { $distance } km entfernt
