desk-blocks = Allotments
desk-past-blocks = Allotments passados
desk-new-block = Novo allotment
desk-no-blocks = Ainda não há allotments. Um allotment bloqueia quartos para um casamento, um congresso ou uma excursão. Os hóspedes reservam por um link, ou o hotel adiciona os nomes.
desk-no-past-blocks = Ainda não terminou nenhum allotment.
desk-block-tentative = Provisório
desk-block-definite = Definitivo
desk-block-released = Libertado
desk-block-offer = ao preço do allotment
desk-block-pick-up = Pick-up
desk-block-picked-up = { $picked } de { $nights ->
    [one] { $nights } noite de quarto
   *[other] { $nights } noites de quarto
}
desk-block-grid = Reservados / no allotment
desk-block-is-definite = Os quartos que sobrarem voltam à venda depois de { $date }.
desk-block-is-tentative = Os quartos continuam à venda para todos até o tornar definitivo. O link funciona até { $date }.
desk-block-released-at = Os quartos que sobraram voltaram à venda: { $at }. Uma nova data-limite volta a bloqueá-los.
desk-block-organiser = Organizador: { $name }. { $pays }.
desk-block-guests-pay = Cada hóspede paga
desk-block-organiser-pays-rooms = O organizador paga os quartos
desk-block-organiser-pays-all = O organizador paga tudo
desk-block-pays-as-usual = Como nas outras reservas do organizador
desk-block-release = Libertar o resto
desk-block-release-done = Os quartos que sobraram estão novamente à venda.
desk-block-book = Reservar quarto
desk-block-bookings = Reservas
desk-block-no-bookings = Ainda ninguém reservou.
desk-block-more-bookings = Mais reservas
desk-block-link = Link para hóspedes
desk-block-link-hint = Quem o tiver pode reservar neste allotment. Na página do hotel, o código { $code } tem o mesmo efeito.
desk-block-guest-limit = Cada hóspede pode reservar { $rooms ->
    [one] um quarto
   *[other] até { $rooms } quartos
}.
desk-block-link-close = Fechar o link
desk-block-link-open = Reabrir o link
desk-block-link-is-closed = O link está fechado: os hóspedes não podem reservar com ele. A receção pode continuar a reservar os quartos do allotment.
desk-block-link-leaked = Chegou às pessoas erradas?
desk-block-link-replace = Substituir link
desk-block-link-replace-hint = O link e o código atuais deixam de funcionar definitivamente. As reservas mantêm-se.
desk-block-link-replaced = O allotment tem um novo link. Envie-o aos hóspedes.
desk-block-billed = Reservado por conta do organizador: { $booked }.
desk-block-exposure = Reservado até agora por conta do organizador: { $booked }. Se todos os quartos forem reservados: cerca de { $all }, mais eventual taxa turística e extras.
desk-block-new-organiser = Ou um novo organizador
desk-block-new-organiser-hint = Basta o nome. Adicione a morada em Empresas antes de faturar.
desk-block-of-booking = Allotment:
desk-block-rooms-left = quartos restantes no allotment
desk-blocked = Bloqueados

desk-block-form-field-name = Nome
desk-block-form-field-name-hint = É visível para os hóspedes.
desk-block-form-field-status = Estado
desk-block-form-field-status-hint = Só um allotment definitivo retira quartos de venda.
desk-block-form-field-cut-off = Data-limite
desk-block-form-field-cut-off-hint = Depois deste dia, o resto volta à venda.
desk-block-form-field-company-id = Organizador
desk-block-form-field-company-pays = Quem paga
desk-block-form-field-guest-rooms-max = Quartos por hóspede
desk-block-form-field-guest-rooms-max-hint = O máximo que um hóspede pode reservar pelo link. A receção pode reservar mais.
desk-block-form-field-link-closed = O link está fechado
desk-block-form-field-allotments = Quartos
desk-block-form-field-allotments-rate-plan-id = Quarto e tarifa
desk-block-form-field-allotments-check-in = Chegada
desk-block-form-field-allotments-check-out = Saída
desk-block-form-field-allotments-count = Quantos
desk-block-form-field-allotments-amount = Preço acordado por noite
desk-block-form-field-allotments-amount-hint = Em branco: os preços da tarifa.

desk-rooming-list = Rooming list
desk-rooming-list-paste = Cole a lista
desk-rooming-list-upload = Ou carregue um ficheiro Excel ou CSV
desk-rooming-list-hint = Um quarto por linha. Bastam os nomes. Para mais dados, comece pelos cabeçalhos: Nome, E-mail, Telefone, Chegada, Partida, Tipo de quarto, Adultos, Crianças, Pedidos.
desk-rooming-list-unreadable = Não é possível ler a lista: { $why }
desk-rooming-list-unread = Estas colunas não são lidas:
desk-rooming-list-not-booked = Nada é reservado enquanto houver uma linha com erro
desk-rooming-list-error = Linha { $line }: { $why }
desk-rooming-list-book = Reservar { $rooms ->
    [one] um quarto
   *[other] { $rooms } quartos
}
desk-rooming-list-mails = Os hóspedes com endereço de e-mail recebem a confirmação.
desk-rooming-list-booked = { $rooms ->
    [one] Foi reservado um quarto.
   *[other] Foram reservados { $rooms } quartos.
}
