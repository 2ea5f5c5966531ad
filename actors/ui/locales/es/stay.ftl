price-night = Noche del { $date }
price-nights = { nights } desde el { $date }, a { $price } cada una
price-of-which = incluye { $tax }
price-total = Total

terms-free-then-all = Cancelación gratuita hasta el { $until } (hora local). Después, el hotel retiene el importe completo.
terms-free-then-part = Cancelación gratuita hasta el { $until } (hora local). Después, el hotel retiene { $kept }.
terms-free = Cancelación gratuita hasta el { $until } (hora local).
terms-non-refundable = No reembolsable
terms-not-free = Cancelación con cargo
terms-all = No reembolsable: si cancela, el hotel retiene el importe completo.
terms-part = Si cancela, el hotel retiene { $kept }.

