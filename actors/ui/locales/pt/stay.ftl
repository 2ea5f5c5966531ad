price-night = Noite de { $date }
price-nights = { nights } a partir de { $date }, { $price } cada
price-of-which = inclui { $tax }
price-total = Total

terms-free-then-all = Cancelamento grátis até { $until } (horário local). Depois, o hotel retém o valor total.
terms-free-then-part = Cancelamento grátis até { $until } (horário local). Depois, o hotel retém { $kept }.
terms-free = Cancelamento grátis até { $until } (horário local).
terms-non-refundable = Não reembolsável
terms-not-free = Cancelamento com taxa
terms-all = Não reembolsável: se você cancelar, o hotel retém o valor total.
terms-part = Se você cancelar, o hotel retém { $kept }.

