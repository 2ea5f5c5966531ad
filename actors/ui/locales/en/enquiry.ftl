# An enquiry, for a visitor who cannot book.

enquiry-title = Send an enquiry
enquiry-ask = Enquire
enquiry-offer = Cannot book online? Ask the hotel.
enquiry-not-booked = This cannot be booked online at the moment
enquiry-limit = For these dates, the hotel takes no more bookings online. Please send it an enquiry.
enquiry-intro = Tell the hotel what you need. An enquiry is free of charge, and reserves nothing. If the hotel has rooms for you, it emails you an offer.
enquiry-children = Children’s ages
enquiry-children-hint = For example: 4, 9
enquiry-room = Room
enquiry-any-room = No preference
enquiry-message = Message to the hotel
enquiry-of-change = I would like to change my booking { $number } to this stay.
enquiry-send = Send the enquiry
enquiry-call = You can also call the hotel:
enquiry-sent = Thank you for your enquiry
enquiry-sent-text = Nothing is reserved yet, and nothing has been charged. If the hotel has rooms for you, it will email you an offer. You get no other email. If you are arriving soon, or hear nothing within a few days, please call the hotel.
enquiry-back = Back to the hotel
