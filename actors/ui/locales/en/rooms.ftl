# Several rooms in one booking.
room-number = Room { $number }
room-guest = Guest in room { $number } ({ $room })
room-guests = Guests’ names
room-guests-save = Save names
room-guests-saved = The names have been saved.
room-change = Change this room
room-cancel = Cancel this room
hotel-combination = The lowest price for your group
hotel-book-combination = Book these rooms
hotel-combination-limits = Different room types can be combined for up to { $guests } guests in { $rooms } rooms. For more, make several bookings or contact the hotel.
hotel-choose-rooms = Choose each room separately
hotel-more-rooms = Show prices for { $rooms } rooms
choose-title = Choose your rooms
choose-who = Who sleeps where?
choose-adult = Adult { $number }
choose-child = Child (age { $age })
choose-update = Update prices
choose-continue = Continue
choose-none = No available room fits these guests. Please divide them differently.
choose-empty-room = Each room needs at least one guest.
choose-infant-alone = Children under 2 must share a room with an adult.
choose-too-few = Not enough of these rooms are left. Please choose another type for one of them.
choose-some-rates = Only some rates are shown for a room without adults. For others, please contact the hotel.
choose-prices-updated = The prices now match who sleeps where. Please check them and continue.
choose-other-rate = A room you chose is not available for its guests. Please check the selection.
cancel-room-title = Cancel this room?
cancel-room-kept = You keep
cancel-room-done = The room has been cancelled.
change-rule-all-rooms = New dates apply to all rooms. To change one room or its guests, choose that room on the booking page.
event-room-cancelled = One room cancelled
room-adults = { $adults ->
    [one] { $adults } adult
   *[other] { $adults } adults
}
room-children = { $children ->
    [one] { $children } child (age
   *[other] { $children } children (ages
} { $ages })
