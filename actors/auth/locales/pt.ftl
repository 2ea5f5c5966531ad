title-allow = Permitir o acesso?
title-sign-in = Entrar
title-device = Entrar no seu aparelho
requests = { $app } pede permissão para:
registered-itself = Este aplicativo se registrou sozinho, e ninguém verificou o nome dele. Continue apenas se quiser conectá-lo e se conhecer { $destination }.
returns = Depois você volta para { $destination }. Você pode remover o acesso na página da sua conta a qualquer momento.
application-here = um aplicativo neste aparelho
app-here = o aplicativo { $app } neste aparelho
signed-in-as = Você entrou como { $account }.
allow = Permitir
deny = Recusar
sign-in-and-allow = Entrar e permitir
other-account = Usar outra conta
continue = Continuar
email = E-mail
password = Senha
code = Código do seu aplicativo autenticador
code-hint = Seis dígitos, ou um dos seus códigos de recuperação
device-code = O código no seu aparelho
device-code-hint = Oito letras, por exemplo BCDF-GHJK
device-check = Continue apenas se foi você quem começou este acesso e se o seu aparelho mostra o código { $code }.

done = Pronto
device-done = Seu aparelho está conectado. Você pode fechar esta página.
device-denied = Você recusou o acesso ao seu aparelho.
returning = Um momento
returning-text = Você está voltando para o aplicativo.

wrong-password = O e-mail e a senha não correspondem.
wrong-code = Este código está errado ou já foi usado. Digite o atual.
password-again = Digite sua senha novamente.
too-many-attempts = Muitas tentativas sem sucesso. Tente novamente em { $time }.
too-many-codes = Muitos códigos errados. Tente novamente em { $time }.
seconds = { $count ->
    [one] um segundo
   *[other] { $count } segundos
}
minutes = { $count ->
    [one] um minuto
   *[other] { $count } minutos
}
signed-out = Você não está mais conectado. Entre novamente.
try-again = Tente novamente
unavailable = Não é possível entrar no momento. Tente novamente em instantes.
second-factor = É necessária a verificação em duas etapas
second-factor-text = Sua conta pode gerenciar hotéis ou o sistema. Ative a verificação em duas etapas na página da sua conta e comece novamente.
not-signed-in = Não é possível entrar
malformed = O formulário está incorreto.
not-our-form = Este formulário não foi enviado da nossa página, ou os cookies estão desativados no seu navegador.
expired = Esta página expirou. Volte para o aplicativo e comece novamente.
not-registered = O aplicativo que trouxe você até aqui não está registrado.
invalid-request = O aplicativo que enviou você para cá fez uma solicitação inválida.
no-longer-registered = O aplicativo que trouxe você até aqui não está mais registrado.
no-redirect-uri = A solicitação não contém um URI de redirecionamento.
unknown-redirect-uri = O URI de redirecionamento da solicitação não está registrado para o aplicativo.
device-not-signed-in = Não é possível conectar o seu aparelho
device-permissions = Sua conta não tem nenhuma das permissões que o aparelho pede.
no-such-code = Este código não existe ou expirou.
