title-allow = ¿Permitir el acceso?
title-sign-in = Iniciar sesión
title-device = Iniciar sesión en su dispositivo
requests = { $app } pide permiso para:
registered-itself = Esta aplicación se ha registrado por sí misma y nadie ha comprobado su nombre. Continúe solo si quiere conectarla y si conoce { $destination }.
returns = Después volverá a { $destination }. Puede retirar el acceso en la página de su cuenta en cualquier momento.
application-here = una aplicación de este dispositivo
app-here = la aplicación { $app } de este dispositivo
signed-in-as = Ha iniciado sesión como { $account }.
allow = Permitir
deny = Rechazar
sign-in-and-allow = Iniciar sesión y permitir
other-account = Usar otra cuenta
continue = Continuar
email = Correo electrónico
password = Contraseña
code = Código de su aplicación de autenticación
code-hint = Seis cifras, o uno de sus códigos de recuperación
device-code = El código de su dispositivo
device-code-hint = Ocho letras, por ejemplo BCDF-GHJK
device-check = Continúe solo si usted mismo ha empezado este inicio de sesión y su dispositivo muestra el código { $code }.

done = Listo
device-done = Su dispositivo ha iniciado sesión. Puede cerrar esta página.
device-denied = Ha denegado el acceso a su dispositivo.
returning = Un momento
returning-text = Está volviendo a la aplicación.

wrong-password = El correo electrónico y la contraseña no coinciden.
wrong-code = Este código es incorrecto o ya se ha utilizado. Escriba el actual.
password-again = Escriba de nuevo su contraseña.
too-many-attempts = Demasiados intentos fallidos. Vuelva a intentarlo en { $time }.
too-many-codes = Demasiados códigos incorrectos. Vuelva a intentarlo en { $time }.
seconds = { $count ->
    [one] un segundo
   *[other] { $count } segundos
}
minutes = { $count ->
    [one] un minuto
   *[other] { $count } minutos
}
signed-out = Su sesión se ha cerrado. Inicie sesión de nuevo.
try-again = Vuelva a intentarlo
unavailable = En este momento no se puede iniciar sesión. Vuelva a intentarlo enseguida.
second-factor = Se necesita la verificación en dos pasos
second-factor-text = Su cuenta puede gestionar hoteles o el sistema. Active la verificación en dos pasos en la página de su cuenta y empiece de nuevo.
not-signed-in = No se puede iniciar sesión
malformed = El formulario no es correcto.
not-our-form = Este formulario no se envió desde nuestra página, o las cookies están desactivadas en su navegador.
expired = Esta página ha caducado. Vuelva a la aplicación y empiece de nuevo.
not-registered = La aplicación que le ha enviado aquí no está registrada.
invalid-request = La aplicación que le ha enviado aquí ha hecho una solicitud no válida.
no-longer-registered = La aplicación que le ha enviado aquí ya no está registrada.
no-redirect-uri = La solicitud no contiene ningún URI de redirección.
unknown-redirect-uri = El URI de redirección de la solicitud no está registrado para la aplicación.
device-not-signed-in = No se puede iniciar sesión en su dispositivo
device-permissions = Su cuenta no tiene ninguno de los permisos que pide el dispositivo.
no-such-code = Este código no existe o ha caducado.
