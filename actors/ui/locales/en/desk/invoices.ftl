# Invoices and their settings.

desk-all-invoiced = All charges of this payer are on an invoice.
desk-amount-due-by-date = { $amount } due by { $date }
desk-amount-overdue = { $amount } overdue
desk-anonymised = Anonymised
desk-part-paid-hint = By default, nights count as paid as far as the stay is.
desk-cancelled-by-number = Cancelled by { $number }
desk-cancels-number = Cancels { $number }
desk-charges = Charges
desk-company-or-person = Company or person
desk-days-to-pay-none = Without days to pay, the guest pays as booked or at check-out.
desk-days-to-pay-of-companies = If empty: { $days } for a buyer with a VAT ID. Otherwise the guest pays as booked or at check-out.
desk-days-to-pay-rest = Days to pay the rest
desk-invoice-final-hint = An invoice cannot be changed, only cancelled with a credit note.
desk-invoice-to = Invoice to
desk-invoices-and-credit-notes = Invoices and credit notes
desk-issue-invoice = Issue the invoice
desk-no-invoice-open = No invoice is open.
desk-no-invoices = No invoices yet. Open a booking to write one.
desk-older-invoices = Older invoices
desk-order-number = Order number
desk-paid-so-far = Paid so far: { $paid }
desk-part-paid = Part that is paid
desk-show-all = Show all
desk-show-only-open-invoices = Show only open invoices
desk-split-bill-hint = To split the bill, untick the charges that somebody else pays.
