hotel-all = All hotels in { $city }
hotel-others = Other hotels in { $city }
hotel-demo = Demo hotel
hotel-photos = Photos of { $hotel }
hotel-description = { $hotel } in { $place }: rooms and prices with all taxes and fees. Check-in from { $time }.
hotel-good-to-know = Good to know
hotel-rooms = Rooms and prices
hotel-change-dates = Change dates
hotel-prices-updated = These are the prices for the dates, guests and code above. Please choose your room again.
hotel-change = Change
hotel-all-photos = All photos ({ $count })
hotel-about = About the hotel
hotel-room-details = Room details
hotel-sleeps = Up to { guests }
hotel-book = Book
hotel-book-rate = Book { $room }, { $rate }
hotel-left = { $rooms ->
    [one] { $rooms } room left
   *[other] { $rooms } rooms left
}
hotel-price-note = All prices are totals for { stay-and-party }, including taxes and fees. We hold the price for half an hour once you have chosen a room.
hotel-price-extra = Taxes that are paid at the hotel are not included.

# How good a hotel is, beside its rating.
rating-outstanding = Outstanding
rating-very-good = Very good
rating-good = Good
rating-pleasant = Pleasant
rating-simple = Basic

distance-centre = In the centre of { $city }
distance-metres = { $distance } m from the centre of { $city }
distance-kilometres = { $distance } km from the centre of { $city }

policy-check-in = From { $time }. All times are in the hotel’s local time.
policy-check-out = Until { $time }.
policy-phone = Phone
policy-tax-number = Tax number
policy-vat-id = VAT ID
policy-cancellation = Cancellation
policy-cancellation-text = Each rate shows its free cancellation deadline and the fee after that.
policy-payment = Payment
policy-payment-text = By card when you book, in { $currency }. There is nothing left to pay at the hotel.
policy-payment-taxes = By card when you book, in { $currency }. Only local taxes are payable at the hotel.
policy-taxes = Taxes and fees
policy-tax-in-prices = { $tax } { $percent } %, included in all prices
policy-tax-in-totals = { $tax } { $percent } %, included in all totals
policy-tax-room = on the room only
policy-tax-meals = on meals only
policy-tax-from = from { $date }
policy-tax-until = until { $date }
policy-person-tax-in-totals = { $tax } { $amount } per person per night, included in all totals
policy-person-tax-at-hotel = { $tax } { $amount } per person per night, to pay at the hotel
policy-person-tax-nights = for up to { nights }
policy-person-tax-age = free for children under { $age }

hotel-inactive = This hotel is currently not taking bookings
hotel-inactive-text = Please choose another hotel.
hotel-too-small = No room is large enough
hotel-too-few = This number of guests and rooms cannot be booked online, whatever the dates.
hotel-full = No rooms available on these dates
hotel-not-bookable = This stay cannot be booked
hotel-room-too-small = Too small for this number of guests.
hotel-room-sold-out = Sold out for at least one of the nights.
hotel-room-too-few = Too few rooms of this type are free.
hotel-nearest = These dates are available:
hotel-group-full = The group has no rooms left on these dates
hotel-group-full-text = Try other dates, or remove the code to see the hotel’s other rooms.

amenity-wifi = Wi-Fi
amenity-breakfast = Breakfast
amenity-pool = Pool
amenity-spa = Spa
amenity-restaurant = Restaurant
amenity-parking = Parking
amenity-air-conditioning = Air conditioning
amenity-family = Family rooms
amenity-accessible = Step-free access
amenity-pets = Pets welcome
amenity-garden = Garden
amenity-bar = Bar
amenity-gym = Gym
amenity-airport-shuttle = Airport shuttle
amenity-ev-charging = EV charging
amenity-bicycles = Bicycles
amenity-laundry = Laundry
amenity-concierge = Concierge
amenity-lift = Lift
amenity-balcony = Balcony
amenity-bath = Bath
amenity-kitchenette = Kitchenette
amenity-desk = Desk
amenity-tv = TV
widget-submit = Show prices
room-size = { $size } m²
beds-king = { $beds ->
    [one] { $beds } king-size bed
   *[other] { $beds } king-size beds
}
beds-queen = { $beds ->
    [one] { $beds } queen-size bed
   *[other] { $beds } queen-size beds
}
beds-double = { $beds ->
    [one] { $beds } double bed
   *[other] { $beds } double beds
}
beds-single = { $beds ->
    [one] { $beds } single bed
   *[other] { $beds } single beds
}
beds-bunk = { $beds ->
    [one] { $beds } bunk bed
   *[other] { $beds } bunk beds
}
beds-sofa = { $beds ->
    [one] { $beds } sofa bed
   *[other] { $beds } sofa beds
}
hotel-group-dates = Rooms for this group: { $from } to { $to }. Book by { $last }.
