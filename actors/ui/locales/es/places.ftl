place-hotel = Hotel
place-region = Región · { $hotels }
place-near = Hoteles cerca de { $city }
place-nearest = Aquí aún no hay hoteles. Estos son los más cercanos.
place-too-large = Esta zona tiene más hoteles de los que puede mostrar una búsqueda. Busque una ciudad o una zona más pequeña.
place-away = a { $distance } km
