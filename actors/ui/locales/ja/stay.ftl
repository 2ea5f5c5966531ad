price-night = { $date }のご宿泊
price-nights = { $date }から{ nights }、1泊{ $price }
price-of-which = うち{ $tax }
price-total = 合計

terms-free-then-all = { $until }（現地時間）までキャンセル無料。以降のキャンセル料は全額です。
terms-free-then-part = { $until }（現地時間）までキャンセル無料。以降のキャンセル料は{ $kept }です。
terms-free = { $until }（現地時間）までキャンセル無料。
terms-non-refundable = 返金不可
terms-not-free = キャンセル料あり
terms-all = 返金不可：キャンセル料は全額です。
terms-part = キャンセル料は{ $kept }です。

