place-hotel = Hotel
place-region = Região · { $hotels }
place-near = { $city }: hotéis nas proximidades
place-nearest = Ainda não há hotéis aqui. Estes são os mais próximos.
place-away = a { $distance } km
