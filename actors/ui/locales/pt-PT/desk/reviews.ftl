desk-earlier-reviews = Avaliações anteriores
desk-hotel-reply = Resposta do hotel
desk-later-reviews = Avaliações seguintes
desk-no-reviews-to-check = Não há avaliações a verificar.
desk-publish = Publicar
desk-moderation-hint = Publique todas as avaliações que descrevam uma estadia, boa ou má. Rejeite insultos, publicidade e dados pessoais de terceiros.
desk-reject = Rejeitar
desk-reply-published = A resposta está na página do hotel.
desk-reply-removed = A resposta foi removida.
desk-review-published = A avaliação foi publicada.
desk-review-rejected = A avaliação foi rejeitada. O hóspede vê o motivo.
desk-reviews-to-check = Avaliações a verificar
desk-save-reply = Guardar resposta
desk-reply-hint = É mostrada publicamente por baixo da avaliação. Deixe em branco para a remover.
desk-no-reviews = Ainda não há avaliações. Os hóspedes podem escrever uma após o check-out.
desk-reviews-pending = { $count ->
    [one] { $count } avaliação aguarda a verificação de um administrador. Aparece aqui depois de publicada.
   *[other] { $count } avaliações aguardam a verificação de um administrador. Aparecem aqui depois de publicadas.
    }
