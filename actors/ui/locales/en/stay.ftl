# The price and the conditions of a stay, and why a stay cannot be booked.

price-night = Night of { $date }
price-nights = { nights } from { $date }, { $price } each
price-of-which = of which { $tax }
price-total = Total

terms-free-then-all = Cancel free of charge until { $until } (local time). After that, the hotel keeps the whole amount.
terms-free-then-part = Cancel free of charge until { $until } (local time). After that, the hotel keeps { $kept }.
terms-free = Cancel free of charge until { $until } (local time).
terms-all = If you cancel, the hotel keeps the whole amount.
terms-part = If you cancel, the hotel keeps { $kept }.

refused-sold-out = These rooms are sold out for the night of { $date }.
refused-stop-sell = The hotel does not offer these rooms for the night of { $date }.
refused-arrival = Guests cannot arrive on { $date }. Please choose another arrival date.
refused-departure = Guests cannot depart on { $date }. Please choose another departure date.
refused-min-stay = For an arrival on { $date }, the minimum stay is { nights }.
refused-past = The check-in date is in the past: today is { $today } at the hotel.
refused-horizon = Rooms at this hotel can be booked until { $date }.
refused-offer-expired = Prices are held for 30 minutes, and this one has expired.
refused-inactive = This room is no longer available.
refused-holds = You are holding { $limit } unpaid rooms. Please pay for or release one of them first.
refused-many-rooms = At most { rooms } can be held at a time before they are paid. Please book fewer rooms, or contact the hotel.
refused-late-cancellation = This booking can no longer be cancelled online. Please contact the hotel.
refused-late-change = This booking can no longer be changed online. Please contact the hotel.
refused-fixed-dates = Free cancellation has ended, so the dates can no longer be moved. You can still add or remove nights.
refused-unpaid-growth = This booking is not paid yet. For a change of this size, please contact the hotel.
refused-in-house = The guest arrived on { $arrival }. Please choose a check-out date on or after { $earliest }.
refused-no-change = This is the same as your current booking.
refused-other = This is no longer possible.
refused-rooms-now = { $reason } Here are the rooms and prices available now.
