# The hotel's security log. A kind without a message here is not offered as a filter.

desk-security = Security log
desk-security-hint = Money that went out, lowered prices, changes of access, and downloads of guests’ data. Entries are kept for a year, and nobody can change them. Choose a name to see only that person’s actions.
desk-security-action = Action
desk-security-all-actions = All actions
desk-security-empty = Nothing has been logged yet.
desk-security-none-found = No entry matches. Try all actions, or all people.
desk-security-older = Older entries
desk-security-automatic = Automatic
desk-security-unnamed = Not a member of staff
desk-security-people =
    { $people ->
        [one] one person
       *[other] { $people } people
    }

desk-security-kind-role-granted = Role given
desk-security-kind-role-revoked = Role removed
desk-security-kind-invitation-created = Colleague invited
desk-security-kind-invitation-revoked = Invitation revoked
desk-security-kind-staff-name-changed = Name on postings changed
desk-security-kind-personal-data-exported = A guest’s data downloaded
desk-security-kind-personal-data-erased = A guest’s data erased
desk-security-kind-hotel-exported = The hotel’s data exported
desk-security-kind-contacts-read = Contact details of many guests read
desk-security-kind-identity-documents-read = Identity documents read
desk-security-kind-emergency-mail-changed = Daily emergency list changed
desk-security-kind-guest-email-changed = Email address of a paid booking changed
desk-security-kind-guest-texts-changed = Hotel details or texts for guests changed
desk-security-kind-mails-sent = Emails written to many guests
desk-security-kind-mails-limited = Limit of emails reached
desk-security-kind-refund-created = Refund
desk-security-kind-refund-settled = Refund paid in another way
desk-security-kind-card-charged = Saved card charged
desk-security-kind-credit-granted = Credit given to a guest
desk-security-kind-credit-moved = Credit moved to another booking
desk-security-kind-payment-voided = Payment voided
desk-security-kind-write-off-created = Amount written off
desk-security-kind-sale-reversed = Sale reversed
desk-security-kind-dispute-decided = Result of a dispute entered
desk-security-kind-cash-paid-out = Cash taken from the drawer
desk-security-kind-cash-short = Cash missing at a count
desk-security-kind-price-lowered = Price lowered
desk-security-kind-portal-collected = Amount collected by a portal entered
desk-security-kind-portal-commission = Portal commission entered
desk-security-kind-charges-billed = Unpaid charges moved to a company
desk-security-kind-charges-removed = Unpaid charges removed
desk-security-kind-uncertified-cash-acknowledged = Cash turned on without certification
desk-security-kind-uncertified-invoices-acknowledged = Invoices turned on without certification
desk-security-kind-bank-details-changed = Bank details changed
desk-security-kind-stripe-account-changed = Stripe account changed
desk-security-kind-channel-connection-changed = Channel manager connected or disconnected
desk-security-kind-client-created = API client created
desk-security-kind-client-revoked = API client revoked
desk-security-kind-settings-relaxed = Prices cut or limits relaxed
desk-security-kind-client-taken-over = API client taken over
desk-clients-take-over = Take over
desk-access-ends = This access ends with the role. To keep it, first take the client over, or give the hotel another email address:
desk-access-client = API client { $name }, with its webhooks
desk-access-mails = The hotel’s emails and emergency list, which go to { $email }
desk-access-unowned = No creator is known for these API clients, so they outlast every role. Take them over or revoke them: { $names }
desk-access-ended = This access has ended: { $names }.
