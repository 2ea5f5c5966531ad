hotel-all = Todos os hotéis em { $city }
hotel-others = Outros hotéis em { $city }
hotel-demo = Hotel fictício
hotel-photos = Fotos de { $hotel }
hotel-description = { $hotel }, { $place }: quartos e preços com todos os impostos e taxas. Check-in a partir das { $time }.
hotel-good-to-know = Informações úteis
hotel-rooms = Quartos e preços
hotel-change-dates = Alterar datas
hotel-prices-updated = Estes são os preços para as datas, os hóspedes e o código acima. Escolha novamente o seu quarto.
hotel-change = Alterar
hotel-all-photos = Todas as fotos ({ $count })
hotel-about = Sobre o hotel
hotel-room-details = Detalhes do quarto
hotel-sleeps = Até { guests }
hotel-book = Reservar
hotel-book-rate = Reservar { $room }, { $rate }
hotel-left = { $rooms ->
    [one] Resta { $rooms } quarto
   *[other] Restam { $rooms } quartos
}
hotel-price-note = Todos os preços são o total para { stay-and-party }, com impostos e taxas. Garantimos o preço durante meia hora depois de escolher um quarto.
hotel-price-extra = As taxas pagas no hotel não estão incluídas.

rating-outstanding = Excecional
rating-very-good = Muito bom
rating-good = Bom
rating-pleasant = Agradável
rating-simple = Simples

distance-centre = No centro de { $city }
distance-metres = A { $distance } m do centro de { $city }
distance-kilometres = A { $distance } km do centro de { $city }

policy-check-in = A partir das { $time }. Todas as horas são as locais do hotel.
policy-check-out = Até às { $time }.
policy-phone = Telefone
policy-tax-number = N.º de contribuinte
policy-vat-id = NIF
policy-cancellation = Cancelamento
policy-cancellation-text = Cada tarifa indica o prazo de cancelamento gratuito e a taxa aplicável depois.
policy-payment = Pagamento
policy-payment-text = Com cartão ao reservar, em { $currency }. Não fica nada por pagar no hotel.
policy-payment-taxes = Com cartão ao reservar, em { $currency }. No hotel, só paga as taxas locais.
policy-taxes = Impostos e taxas
policy-tax-in-prices = { $tax } { $percent } %, valor incluído em todos os preços
policy-tax-in-totals = { $tax } { $percent } %, valor incluído em todos os totais
policy-tax-room = só sobre o alojamento
policy-tax-meals = só sobre as refeições
policy-tax-from = a partir de { $date }
policy-tax-until = até { $date }
policy-person-tax-in-totals = { $tax } { $amount } por pessoa e por noite, valor incluído em todos os totais
policy-person-tax-at-hotel = { $tax } { $amount } por pessoa e por noite, a pagar no hotel
policy-person-tax-nights = até ao máximo de { nights }
policy-person-tax-age = isenção para menores de { $age } anos

hotel-inactive = De momento, este hotel não aceita reservas
hotel-inactive-text = Escolha outro hotel.
hotel-too-small = Nenhum quarto tem capacidade suficiente
hotel-too-few = Não é possível reservar online este número de hóspedes e de quartos, sejam quais forem as datas.
hotel-full = Não há quartos disponíveis nestas datas
hotel-not-bookable = Não é possível reservar esta estadia
hotel-room-too-small = Capacidade insuficiente para este número de hóspedes.
hotel-room-sold-out = Esgotado em pelo menos uma das noites.
hotel-room-too-few = Não há quartos livres suficientes deste tipo.
hotel-nearest = Estas datas estão disponíveis:
hotel-group-full = O grupo já não tem quartos nestas datas
hotel-group-full-text = Experimente outras datas ou remova o código para ver os outros quartos do hotel.

amenity-wifi = Wi-Fi
amenity-breakfast = Pequeno-almoço
amenity-pool = Piscina
amenity-spa = Spa
amenity-restaurant = Restaurante
amenity-parking = Estacionamento
amenity-air-conditioning = Ar condicionado
amenity-family = Quartos familiares
amenity-accessible = Acesso sem degraus
amenity-pets = Aceita animais
amenity-garden = Jardim
amenity-bar = Bar
amenity-gym = Ginásio
amenity-airport-shuttle = Transfer do aeroporto
amenity-ev-charging = Carregamento elétrico
amenity-bicycles = Bicicletas
amenity-laundry = Lavandaria
amenity-concierge = Concierge
amenity-lift = Elevador
amenity-balcony = Varanda
amenity-bath = Banheira
amenity-kitchenette = Kitchenette
amenity-desk = Secretária
amenity-tv = TV
widget-submit = Ver preços
room-size = { $size } m²
beds-king = { $beds ->
    [one] { $beds } cama king-size
   *[other] { $beds } camas king-size
}
beds-queen = { $beds ->
    [one] { $beds } cama queen-size
   *[other] { $beds } camas queen-size
}
beds-double = { $beds ->
    [one] { $beds } cama de casal
   *[other] { $beds } camas de casal
}
beds-single = { $beds ->
    [one] { $beds } cama individual
   *[other] { $beds } camas individuais
}
beds-bunk = { $beds ->
    [one] { $beds } beliche
   *[other] { $beds } beliches
}
beds-sofa = { $beds ->
    [one] { $beds } sofá-cama
   *[other] { $beds } sofás-cama
}
hotel-group-dates = Quartos para este grupo: de { $from } a { $to }. Reserve até { $last }.
