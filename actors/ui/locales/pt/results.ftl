results-heading = { $city }: hotéis disponíveis
results-summary = { $from } a { $to } · { party }
results-matched = { $name } → { $city }
results-did-you-mean = Você quis dizer:
results-sort = Ordenar por
sort-recommended = Recomendados
sort-price = Menor preço
sort-rating = Melhor avaliação
sort-distance = Mais próximos
results-free-until = Cancelamento grátis até { $until }
results-more = Mais hotéis
results-first = Voltar à primeira página
results-pages = Páginas
results-as-of = Disponibilidade em { $time }.

results-where = Onde você quer se hospedar?
results-past = A data de entrada já passou: hoje, no destino, é { $today }.
results-uncertain = Não conhecemos nenhum lugar chamado “{ $place }”.
results-unknown = Não encontramos nenhum lugar chamado “{ $place }”. Confira a grafia.
results-price-wrong = Informe os preços em números, por exemplo { $example }.

filters = Filtros
filters-active = Filtros · { $count ->
    [one] { $count } ativo
   *[other] { $count } ativos
}
filters-total = Total da estadia
filters-from = De
filters-to = Até
filters-currency = Em { $currency }
filters-free-cancellation = Cancelamento gratuito
filters-stars = Estrelas
filters-amenities = Comodidades
filters-apply = Aplicar
filters-clear = Limpar tudo

results-which = Qual lugar você procura?
results-which-text = Escolha um dos lugares acima, ou corrija a grafia e busque novamente.
results-no-place = Não encontramos este lugar
results-no-place-text = Informe uma cidade, uma região, um país, um código de aeroporto ou o nome de um hotel.
results-check = Confira sua busca
results-check-text = Corrija o campo marcado acima e busque novamente.
results-filtered = Nenhum hotel corresponde aos seus filtros
results-filtered-text = Tente com menos filtros.
results-filtered-clear = Limpar todos os filtros
results-no-hotels = { $city }: ainda não há hotéis
results-no-hotels-text = Tente uma cidade maior por perto.
results-full = { $city }: nenhum hotel oferece esta estadia
results-full-text = Altere a busca ou abra um hotel para ver as alternativas.
