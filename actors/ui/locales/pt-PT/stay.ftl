price-night = Noite de { $date }
price-nights = { nights } a partir de { $date }, { $price } cada
price-of-which = dos quais { $tax }
price-total = Total

terms-free-then-all = Cancele gratuitamente até { $until } (hora local). Depois disso, o hotel retém o valor total.
terms-free-then-part = Cancele gratuitamente até { $until } (hora local). Depois disso, o hotel retém { $kept }.
terms-free = Cancele gratuitamente até { $until } (hora local).
terms-non-refundable = Não reembolsável
terms-not-free = Cancelamento com custos
terms-all = Se cancelar, o hotel retém o valor total.
terms-part = Se cancelar, o hotel retém { $kept }.

