desk-bank-statement = Bank statement
desk-bank-hint = Upload a statement of your bank account as CAMT.053 or CSV, with at most { $lines_max } lines. Transfers with the right reference and amount are recorded at once, and guests get their receipts. You decide about the others. Statements can overlap: nothing is recorded twice.
desk-bank-no-iban = The hotel needs an IBAN first. A manager enters it in the settings for invoices.
desk-bank-upload = Upload and record
desk-bank-recorded = { $count ->
    [0] No new transfer was recorded.
    [one] One transfer was recorded.
   *[other] { $count } transfers were recorded.
}
desk-bank-undone = The payment was voided, and its amount is due again.
desk-bank-left = { $count ->
    [0] No match is left to check.
    [one] One match is left to check.
   *[other] { $count } matches are left to check.
}
desk-bank-open = To check
desk-bank-unmatched = No match
desk-bank-settled = Done
desk-bank-debits = Other outgoing payments, which are ignored: { $count }
desk-bank-is-recorded = Recorded
desk-bank-is-undone = Voided, or returned by the bank
desk-bank-is-returned = This payment seems to have gone back:
desk-bank-is-duplicate = It may have been entered already:
desk-bank-if-new = If it is still to be recorded:
desk-bank-by-number = The number fits
desk-bank-by-similar-number = The booking number is similar
desk-bank-by-name = The name fits
desk-bank-by-amount = Only the amount fits
desk-bank-short = { $amount } short
desk-bank-excess = { $amount } too much
desk-bank-record = Record line { $line }
desk-bank-undo = Void the payment of line { $line }
desk-bank-assign = Assign a line
desk-bank-numbers = Booking or invoice numbers
desk-bank-not-assigned = Line { $line } was not assigned. It must be an incoming transfer that is not recorded, and the number that of a booking or an open invoice.
desk-bank-without-match = Lines without a match: { $count }.
