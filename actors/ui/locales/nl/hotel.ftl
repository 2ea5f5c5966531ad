hotel-all = Alle hotels in { $city }
hotel-others = Andere hotels in { $city }
hotel-demo = Demohotel
hotel-photos = Foto’s van { $hotel }
hotel-description = { $hotel } in { $place }: kamers en prijzen inclusief alle belastingen en toeslagen. Inchecken vanaf { $time }.
hotel-good-to-know = Goed om te weten
hotel-rooms = Kamers en prijzen
hotel-change-dates = Data wijzigen
hotel-prices-updated = Dit zijn de prijzen voor de data, gasten en code hierboven. Kies uw kamer opnieuw.
hotel-change = Wijzigen
hotel-all-photos = Alle foto’s ({ $count })
hotel-about = Over het hotel
hotel-room-details = Kamerdetails
hotel-sleeps = Maximaal { guests }
hotel-book = Boeken
hotel-book-rate = Boeken: { $room }, { $rate }
hotel-left = { $rooms ->
    [one] Nog { $rooms } kamer
   *[other] Nog { $rooms } kamers
}
hotel-price-note = Alle prijzen zijn totaalprijzen voor { stay-and-party }, inclusief belastingen en toeslagen. Zodra u een kamer kiest, blijft de prijs een half uur geldig.
hotel-price-extra = Belastingen die u in het hotel betaalt, zijn niet inbegrepen.
rating-outstanding = Uitstekend
rating-very-good = Erg goed
rating-good = Goed
rating-pleasant = Prettig
rating-simple = Eenvoudig
distance-centre = In het centrum van { $city }
distance-metres = { $distance } m van het centrum van { $city }
distance-kilometres = { $distance } km van het centrum van { $city }
policy-check-in = Vanaf { $time }. Alle tijden zijn in de lokale tijd van het hotel.
policy-check-out = Tot { $time }.
policy-phone = Telefoon
policy-tax-number = Fiscaal nummer
policy-vat-id = Btw-nummer
policy-cancellation = Annulering
policy-cancellation-text = Bij elk tarief staat tot wanneer u gratis kunt annuleren en wat het daarna kost.
policy-payment = Betaling
policy-payment-text = Met een kaart bij het boeken, in { $currency }. In het hotel hoeft u niets meer te betalen.
policy-payment-taxes = Met een kaart bij het boeken, in { $currency }. In het hotel betaalt u alleen lokale belastingen.
policy-taxes = Belastingen en toeslagen
policy-tax-in-prices = { $tax } { $percent }%, inbegrepen in alle prijzen
policy-tax-in-totals = { $tax } { $percent }%, inbegrepen in alle totalen
policy-tax-room = alleen over de kamer
policy-tax-meals = alleen over maaltijden
policy-tax-from = vanaf { $date }
policy-tax-until = tot en met { $date }
policy-person-tax-in-totals = { $tax } { $amount } per persoon per nacht, inbegrepen in alle totalen
policy-person-tax-at-hotel = { $tax } { $amount } per persoon per nacht, te betalen in het hotel
policy-person-tax-nights = voor maximaal { nights }
policy-person-tax-age = gratis voor kinderen onder { $age } jaar
hotel-inactive = Dit hotel neemt nu geen boekingen aan
hotel-inactive-text = Kies een ander hotel.
hotel-too-small = Geen enkele kamer is groot genoeg
hotel-too-few = Dit aantal gasten en kamers is op geen enkele datum online te boeken.
hotel-full = Geen kamers beschikbaar op deze data
hotel-not-bookable = Dit verblijf is niet te boeken
hotel-room-too-small = Te klein voor dit aantal gasten.
hotel-room-sold-out = Volgeboekt voor minstens één van de nachten.
hotel-room-too-few = Van dit type zijn te weinig kamers vrij.
hotel-nearest = Deze data zijn beschikbaar:
hotel-group-full = De groep heeft op deze data geen kamers meer
hotel-group-full-text = Probeer andere data of verwijder de code om de andere kamers van het hotel te zien.
amenity-wifi = Wifi
amenity-breakfast = Ontbijt
amenity-pool = Zwembad
amenity-spa = Spa
amenity-restaurant = Restaurant
amenity-parking = Parkeren
amenity-air-conditioning = Airconditioning
amenity-family = Familiekamers
amenity-accessible = Drempelvrij
amenity-pets = Huisdieren welkom
amenity-garden = Tuin
amenity-bar = Bar
amenity-gym = Fitness
amenity-airport-shuttle = Luchthavenshuttle
amenity-ev-charging = Laadpaal
amenity-bicycles = Fietsen
amenity-laundry = Wasservice
amenity-concierge = Conciërge
amenity-lift = Lift
amenity-balcony = Balkon
amenity-bath = Bad
amenity-kitchenette = Kitchenette
amenity-desk = Bureau
amenity-tv = Tv
widget-submit = Prijzen tonen
room-size = { $size } m²
beds-king = { $beds ->
    [one] { $beds } kingsize bed
   *[other] { $beds } kingsize bedden
}
beds-queen = { $beds ->
    [one] { $beds } queensize bed
   *[other] { $beds } queensize bedden
}
beds-double = { $beds ->
    [one] { $beds } tweepersoonsbed
   *[other] { $beds } tweepersoonsbedden
}
beds-single = { $beds ->
    [one] { $beds } eenpersoonsbed
   *[other] { $beds } eenpersoonsbedden
}
beds-bunk = { $beds ->
    [one] { $beds } stapelbed
   *[other] { $beds } stapelbedden
}
beds-sofa = { $beds ->
    [one] { $beds } slaapbank
   *[other] { $beds } slaapbanken
}
hotel-group-dates = Kamers voor deze groep: { $from } tot { $to }. Boek uiterlijk { $last }.
