# The price and the conditions of a stay, and why a stay cannot be booked.

price-night = Night of { $date }
price-nights = { nights } from { $date }, { $price } each
price-of-which = of which { $tax }
price-total = Total

terms-free-then-all = Cancel free of charge until { $until } (local time). After that, the hotel keeps the whole amount.
terms-free-then-part = Cancel free of charge until { $until } (local time). After that, the hotel keeps { $kept }.
terms-free = Cancel free of charge until { $until } (local time).
terms-non-refundable = Non-refundable
terms-not-free = Cancellation for a fee
terms-all = If you cancel, the hotel keeps the whole amount.
terms-part = If you cancel, the hotel keeps { $kept }.

