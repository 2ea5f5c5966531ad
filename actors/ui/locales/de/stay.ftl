price-night = Nacht vom { $date }
price-nights = { nights } ab { $date }, je { $price }
price-of-which = darin enthalten: { $tax }
price-total = Gesamtpreis

terms-free-then-all = Kostenlos stornierbar bis { $until } (Ortszeit). Danach behält das Hotel den vollen Betrag ein.
terms-free-then-part = Kostenlos stornierbar bis { $until } (Ortszeit). Danach behält das Hotel { $kept } ein.
terms-free = Kostenlos stornierbar bis { $until } (Ortszeit).
terms-non-refundable = Nicht erstattbar
terms-not-free = Stornierung gegen Gebühr
terms-all = Nicht erstattbar: Bei einer Stornierung behält das Hotel den vollen Betrag ein.
terms-part = Bei einer Stornierung behält das Hotel { $kept } ein.

