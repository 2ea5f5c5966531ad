place-hotel = Hotel
place-region = Región · { $hotels }
place-near = Hoteles cerca de { $city }
place-nearest = Aquí aún no hay hoteles. Estos son los más cercanos.
place-away = a { $distance } km
