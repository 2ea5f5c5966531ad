title-allow = Autoriser l’accès ?
title-sign-in = Se connecter
title-device = Se connecter sur votre appareil
requests = { $app } demande l’autorisation de :
registered-itself = Cette application s’est enregistrée elle-même et personne n’a vérifié son nom. Ne continuez que si vous souhaitez la connecter et si vous connaissez { $destination }.
returns = Vous reviendrez ensuite vers { $destination }. Vous pouvez retirer l’accès à tout moment sur la page de votre compte.
application-here = une application de cet appareil
app-here = l’application { $app } de cet appareil
signed-in-as = Vous êtes connecté en tant que { $account }.
allow = Autoriser
deny = Refuser
sign-in-and-allow = Se connecter et autoriser
other-account = Utiliser un autre compte
continue = Continuer
email = E-mail
password = Mot de passe
code = Code de votre application d’authentification
code-hint = Six chiffres, ou l’un de vos codes de secours
device-code = Le code affiché sur votre appareil
device-code-hint = Huit lettres, par exemple BCDF-GHJK
device-check = Ne continuez que si vous avez commencé cette connexion vous-même et si votre appareil affiche le code { $code }.

done = C’est fait
device-done = Votre appareil est connecté. Vous pouvez fermer cette page.
device-denied = Vous avez refusé l’accès à votre appareil.
returning = Un instant
returning-text = Vous revenez à l’application.

wrong-password = L’adresse e-mail et le mot de passe ne correspondent pas.
wrong-code = Ce code est incorrect ou a déjà servi. Saisissez le code actuel.
password-again = Saisissez de nouveau votre mot de passe.
too-many-attempts = Trop d’essais infructueux. Réessayez dans { $time }.
too-many-codes = Trop de codes incorrects. Réessayez dans { $time }.
seconds = { $count ->
    [one] une seconde
   *[other] { $count } secondes
}
minutes = { $count ->
    [one] une minute
   *[other] { $count } minutes
}
signed-out = Vous n’êtes plus connecté. Connectez-vous de nouveau.
try-again = Veuillez réessayer
unavailable = La connexion est momentanément indisponible. Réessayez dans un instant.
second-factor = La validation en deux étapes est nécessaire
second-factor-text = Votre compte peut gérer des hôtels ou le système. Activez la validation en deux étapes sur la page de votre compte, puis recommencez.
not-signed-in = La connexion est impossible
malformed = Le formulaire est incorrect.
not-our-form = Ce formulaire ne vient pas de notre page, ou les cookies sont désactivés dans votre navigateur.
expired = Cette page a expiré. Revenez à l’application et recommencez.
not-registered = L’application qui vous a envoyé ici n’est pas enregistrée.
invalid-request = L’application qui vous a envoyé ici a fait une demande non valide.
no-longer-registered = L’application qui vous a envoyé ici n’est plus enregistrée.
no-redirect-uri = La demande ne contient pas d’URI de redirection.
unknown-redirect-uri = L’URI de redirection de la demande n’est pas enregistrée pour l’application.
device-not-signed-in = Votre appareil ne peut pas être connecté
device-permissions = Votre compte n’a aucune des autorisations que l’appareil demande.
no-such-code = Ce code n’existe pas, ou il a expiré.
