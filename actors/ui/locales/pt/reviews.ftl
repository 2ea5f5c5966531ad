reviews-title = Avaliações dos hóspedes
reviews-count = { $count ->
    [one] { $count } avaliação
   *[other] { $count } avaliações
}
reviews-rule = Só quem se hospedou aqui pode escrever uma avaliação.
reviews-stayed = Estadia: { $month }
reviews-answer = Resposta de { $hotel }
reviews-more = Avaliações anteriores
reviews-latest = Últimas avaliações

review-invite = Como foi a sua estadia?
review-invite-text = A sua avaliação ajuda outros hóspedes a escolher e mostra ao hotel o que ele faz bem.
review-write = Escrever uma avaliação
review-title = A sua estadia: { $hotel }
review-rating = Que nota dá à sua estadia?
review-rating-hint = 10 é excelente e 1 é ruim.
review-heading = Título
review-text = Do que gostou e o que poderia melhorar?
review-author = Nome exibido com a avaliação
review-note = Verificamos cada avaliação antes de publicá-la, e o hotel pode responder. Depois de enviada, ela não pode ser alterada.
review-back = Voltar à reserva
review-send = Enviar a avaliação
review-pending = Obrigado pela sua avaliação. Ela aparecerá na página do hotel assim que a verificarmos.
review-published = Obrigado pela sua avaliação. Ela está na página do hotel.
review-rejected = Não publicamos a sua avaliação: { $reason }
review-already = Esta estadia já foi avaliada.
review-too-early = Poderá avaliar a sua estadia a partir de { $date }.
review-rating-missing = Escolha uma nota de 1 a 10.
