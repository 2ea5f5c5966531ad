search-label = Buscar hotel
search-where = Destino
search-where-example = Cidade, região ou hotel
search-cities = Destinos
search-adults = Adultos
search-children = Crianças
search-no-child = Nenhuma
search-no-more = Mais nenhuma
search-child-age = Idade da criança { $number }
search-age = { $age ->
    [0] Menos de 1 ano
    [one] { $age } ano
   *[other] { $age } anos
}
search-children-wrong = Informe a idade de cada criança, de 0 a 17 anos, e pelo menos um adulto.
search-rooms = Quartos
search-button = Buscar
search-no-hotels = ainda sem hotéis

search-guests-below-rooms = Informe pelo menos um hóspede por quarto.
search-party-limits = Você pode reservar para 1 a { $guests } hóspedes em 1 a { $rooms } quartos por vez.
search-check-in-missing = Informe a data de entrada, por exemplo { $example }.
search-check-out-missing = Informe a data de saída, por exemplo { $example }.
search-past = A data de entrada já passou.
search-horizon = As estadias podem ser reservadas com até 18 meses de antecedência.
search-order = A saída deve ser depois da entrada.
search-too-long = Você pode reservar no máximo { $max } noites por vez.
