# For developers: REST appends `hint-NAME` to the message `NAME`.

hint-refused-overstayed = Extend the stay, or check out with `keep_price` to charge nothing for them.
hint-refused-payment-open = If it waits for an action, complete that action or cancel the payment.
hint-refused-refund-too-large = { $max } minor units are left.
hint-refused-partial-access = All of these scopes are required: profile, reservations:read, payments:read.
hint-refused-beyond-credit = Send `beyond_credit`: `discount` or `due_again`.
hint-invalid-keep-price = Send either `keep_price` or `fee`.
hint-invalid-fee-range = The maximum is { $max } minor units.
hint-invalid-fee-above-difference = The maximum is { $max } minor units.
hint-invalid-amount = It must be from { $min } to { $max } minor units, in steps of { $increment }.
hint-invalid-collected-above-charges = The maximum is { $max } minor units.
hint-invalid-invoice-paid = It must be from { $min } to { $max } minor units.
hint-invalid-payment-method = Send its id, such as `pm_card_visa`.
hint-invalid-register-lacks = Send `{ $path }` for this person.
