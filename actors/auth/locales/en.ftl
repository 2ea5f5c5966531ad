# The pages of sign-in for apps and devices

title-allow = Allow access?
title-sign-in = Sign in
title-device = Sign in on your device
requests = { $app } requests permission to:
registered-itself = This app has registered itself, and nobody has checked its name. Only continue if you want to connect it, and if you know { $destination }.
returns = You then return to { $destination }. You can remove its access on your account page at any time.
application-here = an application on this device
app-here = the app { $app } on this device
signed-in-as = You are signed in as { $account }.
allow = Allow
deny = Deny
sign-in-and-allow = Sign in and allow
other-account = Use another account
continue = Continue
email = Email
password = Password
code = Code from your authenticator app
code-hint = Six digits, or one of your recovery codes
device-code = The code on your device
device-code-hint = Eight letters, for example BCDF-GHJK
device-check = Only continue if you have started this sign-in yourself, and your device shows the code { $code }.

# Results
done = Done
device-done = Your device is signed in. You can close this page.
device-denied = You have denied access to your device.
returning = One moment
returning-text = You are returning to the application.

# Errors
wrong-password = The email address and password do not match.
wrong-code = This code is wrong or has already been used. Please enter the current one.
password-again = Please type your password again.
too-many-attempts = Too many failed attempts. Please try again in { $time }.
too-many-codes = Too many wrong codes. Please try again in { $time }.
seconds = { $count ->
    [one] one second
   *[other] { $count } seconds
}
minutes = { $count ->
    [one] one minute
   *[other] { $count } minutes
}
signed-out = You are no longer signed in. Please sign in again.
try-again = Please try again
unavailable = Sign-in is temporarily unavailable. Please try again in a moment.
second-factor = Two-step verification is needed
second-factor-text = Your account has staff access. Please turn on two-step verification on your account page, and start again.
not-signed-in = We cannot sign you in
malformed = The form is malformed.
not-our-form = This form was not sent from our page, or cookies are disabled in your browser.
expired = This page has expired. Please go back to the application and start again.
not-registered = The application that sent you here is not registered.
invalid-request = The application that sent you here made an invalid request.
no-longer-registered = The application that sent you here is no longer registered.
no-redirect-uri = The request does not contain a redirect URI.
unknown-redirect-uri = The redirect URI of the request is not registered for the application.
device-not-signed-in = We cannot sign your device in
device-permissions = Your account has none of the permissions that the device requests.
no-such-code = There is no such code, or it has expired.
