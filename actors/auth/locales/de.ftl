title-allow = Zugriff erlauben?
title-sign-in = Anmelden
title-device = Auf Ihrem Gerät anmelden
requests = { $app } möchte:
registered-itself = Diese App hat sich selbst registriert; ihren Namen hat niemand geprüft. Fahren Sie nur fort, wenn Sie sie verbinden möchten und { $destination } kennen.
returns = Danach öffnet sich wieder { $destination }. Den Zugriff können Sie auf Ihrer Kontoseite jederzeit entziehen.
application-here = eine Anwendung auf diesem Gerät
app-here = die App { $app } auf diesem Gerät
signed-in-as = Sie sind als { $account } angemeldet.
allow = Erlauben
deny = Ablehnen
sign-in-and-allow = Anmelden und erlauben
other-account = Anderes Konto verwenden
continue = Weiter
email = E-Mail
password = Passwort
code = Code Ihrer Authenticator-App
code-hint = Sechs Ziffern oder einer Ihrer Wiederherstellungscodes
device-code = Der Code auf Ihrem Gerät
device-code-hint = Acht Buchstaben, zum Beispiel BCDF-GHJK
device-check = Fahren Sie nur fort, wenn Sie diese Anmeldung selbst begonnen haben und Ihr Gerät den Code { $code } anzeigt.

done = Fertig
device-done = Ihr Gerät ist angemeldet. Sie können diese Seite schließen.
device-denied = Sie haben Ihrem Gerät den Zugriff verweigert.
returning = Einen Moment
returning-text = Sie kehren zur Anwendung zurück.

wrong-password = E-Mail-Adresse und Passwort passen nicht zusammen.
wrong-code = Dieser Code ist falsch oder wurde schon verwendet. Bitte geben Sie den aktuellen ein.
password-again = Bitte geben Sie Ihr Passwort noch einmal ein.
too-many-attempts = Zu viele Fehlversuche. Bitte versuchen Sie es in { $time } noch einmal.
too-many-codes = Zu viele falsche Codes. Bitte versuchen Sie es in { $time } noch einmal.
seconds = { $count ->
    [one] einer Sekunde
   *[other] { $count } Sekunden
}
minutes = { $count ->
    [one] einer Minute
   *[other] { $count } Minuten
}
signed-out = Sie sind nicht mehr angemeldet. Bitte melden Sie sich noch einmal an.
try-again = Bitte versuchen Sie es noch einmal
unavailable = Die Anmeldung ist gerade nicht möglich. Bitte versuchen Sie es gleich noch einmal.
second-factor = Bestätigung in zwei Schritten nötig
second-factor-text = Ihr Konto darf Hotels oder das System verwalten. Bitte schalten Sie auf Ihrer Kontoseite die Bestätigung in zwei Schritten ein und beginnen Sie von vorn.
not-signed-in = Die Anmeldung ist nicht möglich
malformed = Das Formular ist fehlerhaft.
not-our-form = Dieses Formular kam nicht von unserer Seite, oder Cookies sind in Ihrem Browser ausgeschaltet.
expired = Diese Seite ist abgelaufen. Bitte gehen Sie zurück zur Anwendung und beginnen Sie von vorn.
not-registered = Die Anwendung, von der Sie kommen, ist nicht registriert.
invalid-request = Die Anwendung, die Sie hierher geschickt hat, hat eine ungültige Anfrage gestellt.
no-longer-registered = Die Anwendung, von der Sie kommen, ist nicht mehr registriert.
no-redirect-uri = Der Anfrage fehlt die Redirect-URI.
unknown-redirect-uri = Die Redirect-URI der Anfrage ist für die Anwendung nicht registriert.
device-not-signed-in = Ihr Gerät kann nicht angemeldet werden
device-permissions = Ihr Konto hat keine der Berechtigungen, die das Gerät anfordert.
no-such-code = Diesen Code gibt es nicht, oder er ist abgelaufen.
