desk-invite-code = Invite code
desk-invite-code-title = Connect Beds24
desk-invite-code-text = Beds24 is a channel manager. It passes your free rooms and prices on to Booking.com, Airbnb and Expedia, and their bookings back to you. You need your own account there.
desk-invite-code-again = A new code for the same account keeps your rooms and rates as they are mapped.
desk-invite-code-prepare = In Beds24, create your property and its rooms. Under Prices › Daily Price Rules, give each room one rule for each rate that you want to sell, with an offer of its own. Use no Fixed Prices.
desk-invite-code-where = Generate an invite code under Settings › Marketplace › API.
desk-invite-code-link = Open this page of Beds24 in a new tab
desk-invite-code-scopes = Tick these scopes. They cannot be added to a code later.
desk-invite-code-read = Read:
desk-invite-code-write = Read and write:
desk-invite-code-hint = Paste it here. It works once, within 24 hours.
desk-invite-code-connect = Connect
desk-invite-code-safe = Nothing changes at Beds24 until you switch on.

desk-mapping = Rooms and rates
desk-mapping-text = These are the rooms of “{ $property }” at Beds24. Choose your room type for each room, and your rate plan for each of its prices. Several rooms can have the same room type. A price without a rate plan is closed.
desk-mapping-suggested = The choices are suggestions, so check each one.
desk-mapping-others = Other properties of this account:
desk-mapping-size = { $units ->
    [one] 1 room
   *[other] { $units } rooms
}, sleeps { $sleeps }
desk-mapping-none = Not mapped
desk-mapping-price = Price { $id }
desk-mapping-per-guest = { $name }, per guest
desk-mapping-for-guests = { $name }, { $guests ->
    [one] 1 guest
   *[other] up to { $guests } guests
}
desk-mapping-missing = Is a room or a price missing? Add it in Beds24, and then have the rooms read again:
desk-mapping-check-rates = You have changed a room type. Check its rate plans, and save again.
desk-mapping-live = The connection is on, so changes are sent at once. A room that you no longer map is closed at Beds24.
desk-mapping-save = Save and preview
desk-mapping-send = Save and send
desk-mapping-change = Change rooms and rates

desk-sent = Preview
desk-sent-text = Beds24 gets these values for the next 500 nights. Prices are per night, in { $currency }.
desk-sent-available = Free rooms
desk-sent-closed = closed
desk-sent-min-stay = Minimum stay
desk-sent-max-stay = Maximum stay
desk-sent-arrival = Arrival
desk-sent-departure = Departure
desk-sent-bookings = Bookings at Beds24
desk-sent-booking-counts = New: { $new }. Already here: { $known }. Doubtful: { $doubtful }.
desk-sent-bookings-partial = Further bookings are read after you switch on.
desk-sent-bookings-reading = The bookings at Beds24 are still being read. Reload this page in a moment.
desk-sent-pairs = These bookings resemble existing ones with other numbers. After you switch on, they wait in the inbox, where you decide whether they are the same.
desk-sent-unmapped = Not mapped: { $rooms }. These rooms are not kept up to date at Beds24, and their bookings wait in the inbox.
desk-sent-switching = Switching on first reads your current bookings from Beds24. It then overwrites the free rooms, daily prices and restrictions of the mapped rooms there. From then on, change them only here.
desk-sent-no-rates = No price is mapped, so all daily prices of this room are closed.
desk-sent-other-currency = The property at Beds24 has another currency than your hotel, so no price is sent. Change its currency there.
desk-sent-fewer-units = This room’s quantity at Beds24 is { $units }, so no more are offered. You have more.
desk-sent-shared = { $rooms } rooms at Beds24 share this room type. Together they offer no more than you have free. A room that has a booking there passes its turn to the next, which this preview does not show.
desk-sent-stay-limits = This room has a stricter minimum or maximum stay at Beds24, so fewer stays are sold. Change it in the room’s setup there.
desk-sent-sleeps-more = At Beds24 this room sleeps { $sleeps }, which is more than here. Lower the number there.
desk-sent-stay-through = Beds24 checks the length of stay on each night, so it sells fewer stays than you do. Set the room’s restriction strategy there to “First Night”.
desk-sent-not-on-sale = “{ $price }” is closed, because its rate plan is not on public sale.
desk-sent-restricted = “{ $price }” is closed on { $nights ->
    [one] 1 night
   *[other] { $nights } nights
}, because it has stricter rules than the room’s other rates. If the reason is a minimum stay, give the price rule in Beds24 the same one.
desk-sent-highest-occupancy = “{ $price }” gets your highest price for any number of guests. For lower prices, add a price rule for each number of guests in Beds24.
desk-sent-linked = Beds24 calculates “{ $price }” from another price, so it is not sent.
desk-sent-stay-discounts = Discounts for longer stays are not sent. Set them up at the portals.
desk-sent-child-amounts = Children’s prices are not sent. Set them up at the portals.
desk-sent-added-taxes = The prices are without the taxes that you add. Set these up at the portals.
desk-sent-tourist-taxes = The prices are without the tourist tax. Set it up at the portals.
desk-sent-compulsory-charges = The prices are without compulsory charges, such as final cleaning. Set them up at the portals.

desk-connection-provider = Beds24
desk-connection-status = Connection status
desk-connection-untried = This connection follows Beds24’s documentation, but has not been tried against the live service. Check your first prices and bookings in Beds24.
desk-connection-connecting = Connecting
desk-connection-failed = Failing
desk-connection-on = On
desk-connection-off = Off
desk-connection-waiting = Your rooms are being read from Beds24.
desk-connection-reload = Reload
desk-connection-off-text = Nothing is sent, and no bookings are read. Beds24 sells with the values that it has.
desk-connection-no-property = This account has no property yet. Create one in Beds24, and read the rooms again.
desk-connection-exchanged = Last exchange
desk-connection-backlog = Backlog
desk-connection-backlog-nights = { $nights ->
    [0] Everything is sent
    [one] 1 night to send
   *[other] { $nights } nights to send
}
desk-connection-compared = Last full comparison
desk-connection-comparing = In progress
desk-connection-never = None yet
desk-connection-credits = API credits left
desk-connection-credits-left = { $left } in these { $minutes } minutes
desk-connection-preview = Preview and switch on
desk-connection-compare = Compare now
desk-connection-read = Read the rooms again
desk-connection-reading = Beds24 is being read again.
desk-connection-switch-on = Switch on
desk-connection-switched-on = The connection is on.
desk-connection-switch-off = Switch off
desk-connection-switched-off = The connection is off.
desk-connection-close = Close the rooms, then switch off
desk-connection-close-rooms = Close the rooms at Beds24
desk-connection-closing = The rooms are being closed.
desk-connection-closing-text = All mapped rooms are being closed at Beds24. Bookings still arrive. The connection switches off by itself, usually within a few minutes.
desk-connection-keep-selling = Sell again
desk-connection-replace-key = Replace the key
desk-connection-key-replaced = The old address no longer works. Enter the new one in Beds24.
desk-connection-disconnect = Disconnect
desk-connection-removed = Beds24 is disconnected.
desk-connection-new-code = Enter a new code
desk-connection-end = Change or end the connection
desk-connection-end-text = Without the connection, Beds24 keeps selling with its last values, and its bookings do not arrive here. So close the rooms first, unless another system takes over. Disconnecting also deletes the mapping. Your reservations stay.
desk-connection-webhook = Webhook
desk-connection-webhook-text = Optional: new bookings are fetched regularly, and a webhook can bring them sooner. In Beds24, enter this address under Settings › Properties › Access › Booking webhooks, with version 2 and no personal data.
desk-connection-webhook-address = Webhook address

desk-connection-failing = Failing since { $time }
desk-connection-risk = Until then, the portals may sell rooms that are already taken.
desk-connection-code-refused = Beds24 has refused the invite code: it is wrong, used or expired. Generate a new one.
desk-connection-unauthorized = The access to Beds24 was revoked or has expired. Enter a new invite code.
desk-connection-missing-scopes = The invite code lacks these scopes: { $scopes }. Generate a new one with them.
desk-connection-unreachable = Beds24 cannot be reached. The exchange is retried until it succeeds.
desk-connection-out-of-credits = The account’s API credits are used up. The exchange continues when Beds24 renews them.
desk-connection-rejected = Beds24 has refused a request. It is retried until it succeeds.
desk-connection-mapping-outdated = A mapped property, room or price no longer exists at Beds24, or the currency differs. Check the rooms and rates.
desk-connection-internal = A service of this server is unavailable. The exchange is retried until it succeeds.

desk-differences = Differences
desk-differences-none = None found.
desk-differences-text = Everything that is sent is read back, and all nights and bookings are compared daily. Values that differ at Beds24 are overwritten.
desk-differences-omitted = And { $count } more, which are handled in the same way.
desk-difference-found = { $times ->
    [one] { $time }
   *[other] { $times } times, last at { $time }
}
desk-difference-corrected = Corrected
desk-difference-open = Open
desk-difference-values = { $what }: { $ours } here, { $theirs } at Beds24
desk-difference-restrictions = The restrictions, a blackout or a multiplier differed at Beds24.
desk-difference-fewer-rooms = Beds24 keeps offering fewer rooms than you have. Look for a booking or a block there, a lower quantity, or a dependency on another room. Then compare again.
desk-difference-more-rooms = Beds24 keeps offering more rooms than you have, so you may be overbooked. Close them there, and look for a dependency on another room or another program that writes them. Then compare again.
desk-difference-own-restrictions = Beds24 keeps other restrictions. The property or the room probably has its own minimum or maximum stay. Change it there, and compare again.
desk-difference-other-price = Beds24 keeps another price. Look for a minimum price, rounding, or another program that sets prices. Then compare again.
desk-difference-price-kept = Beds24 keeps the price of a closed rate, so these nights are closed for all rates. Remove the price in its calendar, and compare again.
desk-difference-missed = Booking { $id } of { $channel }, or a change to it, was missing here. It has now been received.
desk-difference-gone = Beds24 no longer lists booking { $id } of { $channel }. Check it at the portal: the reservation stays until you cancel it.
desk-difference-unreadable = Booking { $id } of { $channel } has no valid dates. Look it up in Beds24, and enter it by hand.
desk-connection-paused = Paused
desk-connection-paused-text = This is not the live server: it is a restored copy, or another server has taken over. It sends nothing and reads no bookings, while the portals keep selling. Use the live server, or ask the operator to let this one take over.
desk-connection-feeds = This hotel also has calendar feeds. Remove those of the portals that Beds24 serves, because they would repeat your closed nights.
desk-connection-see-feeds = See the feeds
