room-number = Quarto { $number }
room-guest = Hóspede do quarto { $number } ({ $room })
room-guests = Nomes dos hóspedes
room-guests-save = Salvar os nomes
room-guests-saved = Os nomes foram salvos.
room-change = Alterar este quarto
room-cancel = Cancelar este quarto
hotel-combination = O menor preço para o seu grupo
hotel-book-combination = Reservar estes quartos
hotel-combination-limits = É possível combinar tipos de quarto diferentes para até { $guests } hóspedes em { $rooms } quartos. Para mais, faça várias reservas ou entre em contato com o hotel.
hotel-choose-rooms = Escolher cada quarto
hotel-more-rooms = Ver preços para { $rooms } quartos
choose-title = Escolha seus quartos
choose-who = Quem dorme onde?
choose-adult = Adulto { $number }
choose-child = Criança (idade: { $age })
choose-update = Atualizar os preços
choose-continue = Continuar
choose-none = Nenhum quarto livre comporta esses hóspedes. Distribua-os de outra forma.
choose-empty-room = Cada quarto precisa de pelo menos um hóspede.
choose-infant-alone = Crianças com menos de 2 anos devem ficar no quarto de um adulto.
choose-too-few = Não restam quartos suficientes desse tipo. Escolha outro tipo para um deles.
choose-some-rates = Para um quarto sem adultos, só aparecem algumas tarifas. Para as outras, entre em contato com o hotel.
choose-prices-updated = Os preços agora correspondem à distribuição. Verifique-os antes de continuar.
choose-other-rate = Um quarto escolhido não está disponível para seus hóspedes. Confira a seleção.
cancel-room-title = Cancelar este quarto?
cancel-room-kept = Você mantém
cancel-room-done = O quarto foi cancelado.
change-rule-all-rooms = As novas datas valem para todos os quartos. Para alterar um quarto ou seus hóspedes, escolha-o na página da reserva.
event-room-cancelled = Um quarto cancelado
room-adults = { $adults ->
    [one] { $adults } adulto
   *[other] { $adults } adultos
}
room-children = { $children ->
    [one] { $children } criança
   *[other] { $children } crianças
} (idade: { $ages })
