price-night = ليلة { $date }
price-nights = { nights } من { $date }، بسعر { $price } لليلة
price-of-which = منها { $tax }
price-total = الإجمالي

terms-free-then-all = إلغاء مجاني حتى { $until } (بالتوقيت المحلي). بعد ذلك يحتفظ الفندق بالمبلغ كاملًا.
terms-free-then-part = إلغاء مجاني حتى { $until } (بالتوقيت المحلي). بعد ذلك يحتفظ الفندق بمبلغ { $kept }.
terms-free = إلغاء مجاني حتى { $until } (بالتوقيت المحلي).
terms-non-refundable = غير قابل للاسترداد
terms-not-free = الإلغاء مقابل رسوم
terms-all = غير قابل للاسترداد: عند الإلغاء يحتفظ الفندق بالمبلغ كاملًا.
terms-part = عند الإلغاء يحتفظ الفندق بمبلغ { $kept }.

