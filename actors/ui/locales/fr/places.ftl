place-hotel = Hôtel
place-region = Région · { $hotels }
place-near = { $city } : les hôtels à proximité
place-nearest = Il n’y a pas encore d’hôtel ici. Voici les plus proches.
place-away = à { $distance } km
