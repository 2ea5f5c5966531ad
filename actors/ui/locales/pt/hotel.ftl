hotel-all = { $city }: todos os hotéis
hotel-others = { $city }: outros hotéis
hotel-demo = Hotel de demonstração
hotel-photos = Fotos: { $hotel }
hotel-description = { $hotel }, { $place }: quartos e preços com todos os impostos e taxas. Entrada a partir das { $time }.
hotel-good-to-know = Bom saber
hotel-rooms = Quartos e preços
hotel-change-dates = Alterar as datas
hotel-prices-updated = Estes são os preços para as datas, os hóspedes e o código acima. Escolha o quarto novamente.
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
hotel-price-note = Todos os preços são totais para { stay-and-party }, com impostos e taxas. Depois que você escolhe um quarto, garantimos o preço por meia hora.
hotel-price-extra = Os impostos pagos no hotel não estão incluídos.

rating-outstanding = Excepcional
rating-very-good = Muito bom
rating-good = Bom
rating-pleasant = Agradável
rating-simple = Simples

distance-centre = No centro ({ $city })
distance-metres = A { $distance } m do centro ({ $city })
distance-kilometres = A { $distance } km do centro ({ $city })

policy-check-in = A partir das { $time }. Todos os horários são os locais do hotel.
policy-check-out = Até as { $time }.
policy-phone = Telefone
policy-tax-number = Identificação fiscal
policy-vat-id = Identificação fiscal
policy-cancellation = Cancelamento
policy-cancellation-text = Cada tarifa mostra até quando você pode cancelar grátis e quanto o hotel retém depois.
policy-payment = Pagamento
policy-payment-text = Com cartão ao reservar, em { $currency }. No hotel não há mais nada a pagar.
policy-payment-taxes = Com cartão ao reservar, em { $currency }. No hotel, você paga apenas os impostos cobrados no local.
policy-taxes = Impostos e taxas
policy-tax-in-prices = { $tax } { $percent }%, em todos os preços
policy-tax-in-totals = { $tax } { $percent }%, em todos os totais
policy-tax-room = somente sobre o quarto
policy-tax-meals = somente sobre as refeições
policy-tax-from = a partir de { $date }
policy-tax-until = até { $date }
policy-person-tax-in-totals = { $tax } { $amount } por pessoa e por noite, em todos os totais
policy-person-tax-at-hotel = { $tax } { $amount } por pessoa e por noite, a pagar no hotel
policy-person-tax-nights = por no máximo { nights }
policy-person-tax-age = grátis para menores de { $age } anos

hotel-inactive = Este hotel não está aceitando reservas no momento
hotel-inactive-text = Escolha outro hotel.
hotel-too-small = Nenhum quarto é grande o suficiente
hotel-too-few = Não é possível reservar on-line este número de hóspedes e de quartos, em nenhuma data.
hotel-full = Nenhum quarto livre nestas datas
hotel-not-bookable = Não é possível reservar esta estadia
hotel-room-too-small = Capacidade insuficiente para este número de hóspedes.
hotel-room-sold-out = Esgotado em pelo menos uma das noites.
hotel-room-too-few = Não há quartos livres suficientes deste tipo.
hotel-nearest = Estas datas estão disponíveis:
hotel-group-full = O grupo não tem mais quartos nestas datas
hotel-group-full-text = Tente outras datas ou remova o código para ver os outros quartos do hotel.

amenity-wifi = Wi-Fi
amenity-breakfast = Café da manhã
amenity-pool = Piscina
amenity-spa = Spa
amenity-restaurant = Restaurante
amenity-parking = Estacionamento
amenity-air-conditioning = Ar-condicionado
amenity-family = Quartos para famílias
amenity-accessible = Acessível
amenity-pets = Aceita animais
amenity-garden = Jardim
amenity-bar = Bar
amenity-gym = Academia
amenity-airport-shuttle = Traslado do aeroporto
amenity-ev-charging = Recarga de carros
amenity-bicycles = Bicicletas
amenity-laundry = Lavanderia
amenity-concierge = Concierge
amenity-lift = Elevador
amenity-balcony = Varanda
amenity-bath = Banheira
amenity-kitchenette = Cozinha compacta
amenity-desk = Mesa de trabalho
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
    [one] { $beds } cama de solteiro
   *[other] { $beds } camas de solteiro
}
beds-bunk = { $beds ->
    [one] { $beds } beliche
   *[other] { $beds } beliches
}
beds-sofa = { $beds ->
    [one] { $beds } sofá-cama
   *[other] { $beds } sofás-camas
}
hotel-group-dates = Quartos para este grupo: de { $from } a { $to }. Reserve até { $last }.
