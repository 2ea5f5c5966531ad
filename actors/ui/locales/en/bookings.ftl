# The list of bookings

bookings-current = Current stay
bookings-upcoming = Upcoming
bookings-incomplete = Some bookings cannot be shown just now. They are not lost: please try again in a few minutes.
bookings-past = Past
bookings-cancelled = Cancelled or expired
bookings-this-browser = Bookings made in this browser.
bookings-sign-in = Sign in to see your account’s bookings
bookings-verify = Verify your email address to see all bookings that were made with it
bookings-find = Find a booking by its number
bookings-dates = { $from } to { $to } · { nights }
bookings-none = No bookings yet
bookings-none-account = Bookings that you make while signed in, or with your verified email address, appear here.
bookings-none-browser = Bookings that you make in this browser appear here, even without an account. To see a booking made elsewhere, open the link in your confirmation email.
bookings-older = Older bookings
