# Guests can see these. A fault follows the name of its field, in REST and in forms.

missing = missing
too-short = must have at least { $min } characters
too-long = must have at most { $max } characters
control-characters = must have no control characters
not-a-whole-number = must be a whole number
not-a-number = must be a number
out-of-range = must be from { $min } to { $max }
too-few = must have at least { $min }
too-many = must have at most { $max }
repeated = is already used above
not-listed = must be one from the list
not-an-amount = must be an amount such as { $example }
not-a-date = must be a date of the form YYYY-MM-DD
not-a-time = must be a time of day from 00:00 to 23:59, such as 15:00
not-an-email-address = must be an email address
not-a-phone-number = must be a phone number with country code, such as +33 4 50 12 34 56
