# Extras, promotion codes and cots.

extras-title = Extras
extras-compulsory = Included in the total
extras-included = Includes { $charges }
extras-none = None
extras-no-script = If you change the extras, you will see the new total before you pay.
extras-changed = Your new total is { $total }
extras-changed-text = Nothing has been charged yet. Check the price, then book.
extra-per-stay = { $price } per stay
extra-per-night = { $price } per night
extra-per-person = { $price } per person
extra-per-person-night = { $price } per person per night
promo-code = Promotion code
promo-code-used = Promotion code { $code }
rate-savings = You save { $amount }
room-cots = Cot for children under 2
