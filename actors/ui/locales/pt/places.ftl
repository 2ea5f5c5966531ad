place-hotel = Hotel
place-region = Região · { $hotels }
place-near = { $city }: hotéis nas proximidades
place-nearest = Ainda não há hotéis aqui. Estes são os mais próximos.
place-too-large = Esta zona tem mais hotéis do que uma pesquisa consegue mostrar. Pesquise uma cidade ou uma zona mais pequena.
place-away = a { $distance } km
