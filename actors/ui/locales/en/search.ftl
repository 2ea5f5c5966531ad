# The search form.

search-label = Find a hotel
search-where = Where
search-where-example = Town, region or hotel
search-cities = Destinations
search-adults = Adults
search-children = Children
search-no-child = None
search-no-more = No more
search-child-age = Age of child { $number }
search-age = { $age ->
    [0] Under 1 year
    [one] { $age } year
   *[other] { $age } years
}
search-children-wrong = Please choose an age from 0 to 17 for each child, and at least one adult.
search-rooms = Rooms
search-button = Search
search-no-hotels = no hotels yet

search-guests-below-rooms = Please choose at least one guest for each room.
search-party-limits = You can book for 1 to { $guests } guests in 1 to { $rooms } rooms at a time.
search-check-in-missing = Please enter a check-in date, for example { $example }.
search-check-out-missing = Please enter a check-out date, for example { $example }.
search-past = The check-in date is in the past.
search-horizon = Stays can be booked up to 18 months ahead.
search-order = The check-out date must be after the check-in date.
search-too-long = You can book up to { $max } nights at a time.
