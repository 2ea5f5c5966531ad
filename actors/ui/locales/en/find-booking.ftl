find-title = Find your booking
find-intro = We will email a link to the address you used for the booking.
find-number-hint = It is in your confirmation, for example { $example }.
find-number-wrong = Please check the booking number: it has 8 letters and digits, like { $example }.
find-sent = If the number and email address match a booking, we have emailed you a link to it.
find-account = Booked with an account?
