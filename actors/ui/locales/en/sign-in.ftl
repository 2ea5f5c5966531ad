# Signing in

sign-in-no-account = No account yet?
sign-in-create = Create one
sign-in-forgotten = Forgot your password?
sign-in-reset = Reset it
sign-in-also = You can also
sign-in-guest = book without an account
sign-in-wrong = The email address or password is incorrect
sign-in-wrong-text = Please check both and try again.
sign-in-failed = We could not sign you in
sign-in-restart = Please start again
sign-in-restart-text = The sign-in has timed out, or your account has changed.
sign-in-not-your-password = Incorrect password.
sign-in-wrong-code = This code is incorrect or has already been used. Please enter the current one.
sign-in-second-step-needed = Your account has staff access. To use it, please turn on two-step verification.
sign-in-signed-out = You have signed out. This browser no longer shows your bookings; the links in our emails still open them.
sign-in-code = Code
sign-in-code-intro = Enter the code from your authenticator app.
sign-in-code-hint = Six digits, or a recovery code if you have lost your phone
sign-in-other-account = Not your account?
sign-in-start-again = Start again
sign-in-passkey = Sign in with a passkey
sign-in-passkey-failed = No passkey was used. Please try again, or use your password.
sign-in-passkey-unknown = Passkey not recognised
sign-in-passkey-unknown-text = It may have been removed from your account. Please use your password.

# Creating an account
sign-up-title = Create an account
sign-up-intro = See your bookings on all your devices. You can also book without an account.
sign-up-name = Your name
sign-up-button = Create account
sign-up-known = Already have an account?
password-hint = At least { $min } characters. A sentence is easy to remember.
sign-up-done = If this is your address, you will receive an email with the next steps. You can book in the meantime.
check-email = Check your email

# Resetting the password
reset-title = Reset your password
reset-intro = We will send you a link to set a new password.
reset-button = Send email
reset-remembered = Remembered your password?
reset-sent = If there is an account with this address, we have sent you an email with a link to set a new password.
reset-choose = Choose a new password
reset-new = New password
reset-set = Set password
reset-expired = Has the link expired?
reset-request = Request a new one
reset-done = Your password has been changed. Please sign in.

# Links in emails
mail-link-incomplete = The link is incomplete
mail-link-incomplete-text = Please open it from the email again, or copy all of it.
mail-link-invalid = This link is no longer valid
mail-link-invalid-reset = It has been used before or has expired. You can request a new one.
mail-link-invalid-verify = It has been used before or has expired. Sign in and request a new one on your account page.

# Verifying an email address
verify-title = Verify your email address
verify-intro = Please confirm that this email address belongs to you.
verify-button = Yes, this is my address
verify-sign-in = To confirm this email address, sign in to the account it belongs to. If you did not create that account, ignore the email.
verify-other-account = This link is for another account
verify-done = Your email address is confirmed.
verify-taken = This address already has an account
verify-taken-text = Sign in with this address, or choose another one for your first account.
verify-sent = The email with the link is on its way. We send at most one a minute.
verify-already = Your email address is already verified.
sign-in-entries-kept = Your entries are kept.
sign-in-resume = One more step
sign-in-resume-text = You are signed in again. Your entries have not been submitted yet.
sign-in-resume-send = Submit entries
sign-in-resume-discard = Discard entries
