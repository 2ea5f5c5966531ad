place-hotel = Hôtel
place-region = Région · { $hotels }
place-near = { $city } : les hôtels à proximité
place-nearest = Il n’y a pas encore d’hôtel ici. Voici les plus proches.
place-too-large = Cette zone compte plus d’hôtels qu’une recherche ne peut en afficher. Cherchez une ville ou une zone plus petite.
place-away = à { $distance } km
