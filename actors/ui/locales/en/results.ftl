results-heading = Hotels in { $city }
results-summary = { $from } to { $to } · { party }
results-matched = { $name } → { $city }
results-did-you-mean = Did you mean:
results-sort = Sort by
sort-recommended = Recommended
sort-price = Lowest price
sort-rating = Best rated
sort-distance = Nearest
results-free-until = Free cancellation until { $until }
results-more = More hotels
results-first = Back to the first page
results-pages = Pages
results-as-of = Availability as of { $time }.

results-where = Where would you like to stay?
results-past = The check-in date is in the past: today is { $today } there.
results-uncertain = We know no place called “{ $place }”.
results-unknown = We could not find a place called “{ $place }”. Please check the spelling.
results-price-wrong = Please enter prices as numbers, for example { $example }.

# Filters
filters = Filters
filters-active = Filters ({ $count })
filters-total = Total for the stay
filters-from = From
filters-to = Up to
filters-currency = In { $currency }
filters-free-cancellation = Free cancellation
filters-stars = Stars
filters-amenities = Amenities
filters-apply = Apply
filters-clear = Clear all

# Nothing was found.
results-which = Which place do you mean?
results-which-text = Please choose one of the places above, or correct the spelling and search again.
results-no-place = We could not find this place
results-no-place-text = Please enter a town, a region, a country, an airport code or the name of a hotel.
results-check = Please check your search
results-check-text = Correct the field marked above and search again.
results-filtered = No hotels match your filters
results-filtered-text = Please try fewer filters.
results-filtered-clear = Clear all filters
results-no-hotels = No hotels in { $city } yet
results-no-hotels-text = Please try a larger city nearby.
results-full = No hotel in { $city } offers this stay
results-full-text = Change your search, or open a hotel to see what it can offer instead.
