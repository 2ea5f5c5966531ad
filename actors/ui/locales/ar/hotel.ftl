hotel-all = جميع الفنادق في { $city }
hotel-others = فنادق أخرى في { $city }
hotel-demo = فندق تجريبي
hotel-photos = صور { $hotel }
hotel-description = { $hotel } في { $place }: الغرف والأسعار شاملة جميع الضرائب والرسوم. تسجيل الوصول من الساعة { $time }.
hotel-good-to-know = معلومات تهمك
hotel-rooms = الغرف والأسعار
hotel-change-dates = تغيير التواريخ
hotel-prices-updated = هذه أسعار التواريخ والضيوف والرمز أعلاه. يُرجى اختيار الغرفة مرة أخرى.
hotel-change = تغيير
hotel-all-photos = كل الصور ({ $count })
hotel-about = عن الفندق
hotel-room-details = تفاصيل الغرفة
hotel-sleeps = الحد الأقصى: { guests }
hotel-book = احجز
hotel-book-rate = احجز { $room }، { $rate }
hotel-left = { $rooms ->
    [one] بقيت غرفة واحدة
    [two] بقيت غرفتان
    [few] بقيت { $rooms } غرف
   *[other] بقيت { $rooms } غرفة
}
hotel-price-note = جميع الأسعار إجمالية ({ stay-and-party })، وتشمل الضرائب والرسوم. وبعد اختيار الغرفة نثبّت لك السعر نصف ساعة.
hotel-price-extra = لا تشمل الأسعار الضرائب التي تُدفع في الفندق.

rating-outstanding = استثنائي
rating-very-good = جيد جدًا
rating-good = جيد
rating-pleasant = مريح
rating-simple = بسيط

distance-centre = في وسط { $city }
distance-metres = على بُعد { $distance } م من وسط { $city }
distance-kilometres = على بُعد { $distance } كم من وسط { $city }

policy-check-in = من الساعة { $time }. جميع الأوقات بالتوقيت المحلي للفندق.
policy-check-out = حتى الساعة { $time }.
policy-phone = الهاتف
policy-tax-number = الرقم الضريبي
policy-vat-id = الرقم الضريبي
policy-cancellation = الإلغاء
policy-cancellation-text = يوضح كل عرض حتى متى يمكنك الإلغاء مجانًا، والمبلغ الذي يحتفظ به الفندق بعد ذلك.
policy-payment = الدفع
policy-payment-text = بالبطاقة عند الحجز، بعملة { $currency }. ولا يبقى شيء للدفع في الفندق.
policy-payment-taxes = بالبطاقة عند الحجز، بعملة { $currency }. ولا تدفع في الفندق سوى الضرائب المستحقة هناك.
policy-taxes = الضرائب والرسوم
policy-tax-in-prices = { $tax } { $percent }%، مشمولة في جميع الأسعار
policy-tax-in-totals = { $tax } { $percent }%، مشمولة في جميع المبالغ الإجمالية
policy-tax-room = على الغرفة فقط
policy-tax-meals = على الوجبات فقط
policy-tax-from = اعتبارًا من { $date }
policy-tax-until = حتى { $date }
policy-person-tax-in-totals = { $tax } { $amount } للشخص في الليلة، مشمولة في جميع المبالغ الإجمالية
policy-person-tax-at-hotel = { $tax } { $amount } للشخص في الليلة، تُدفع في الفندق
policy-person-tax-nights = بحد أقصى { nights }
policy-person-tax-age = مجانًا للأطفال دون { $age } سنة

hotel-inactive = لا يستقبل هذا الفندق حجوزات حاليًا
hotel-inactive-text = يُرجى اختيار فندق آخر.
hotel-too-small = لا توجد غرفة تتسع لهذا العدد
hotel-too-few = لا يمكن حجز هذا العدد من النزلاء والغرف عبر الإنترنت في أي تاريخ.
hotel-full = لا توجد غرف متاحة في هذه التواريخ
hotel-not-bookable = لا يمكن حجز هذه الإقامة
hotel-room-too-small = لا تتسع لهذا العدد من النزلاء.
hotel-room-sold-out = محجوزة بالكامل في ليلة واحدة على الأقل.
hotel-room-too-few = لا توجد غرف شاغرة كافية من هذا النوع.
hotel-nearest = هذه التواريخ متاحة:
hotel-group-full = لم تبقَ للمجموعة غرف في هذه التواريخ
hotel-group-full-text = يُرجى تجربة تواريخ أخرى، أو حذف الرمز لعرض بقية غرف الفندق.

amenity-wifi = واي فاي
amenity-breakfast = إفطار
amenity-pool = مسبح
amenity-spa = سبا
amenity-restaurant = مطعم
amenity-parking = موقف سيارات
amenity-air-conditioning = تكييف هواء
amenity-family = غرف عائلية
amenity-accessible = مهيأ لذوي الإعاقة
amenity-pets = يُسمح بالحيوانات الأليفة
amenity-garden = حديقة
amenity-bar = بار
amenity-gym = صالة رياضية
amenity-airport-shuttle = نقل من المطار وإليه
amenity-ev-charging = شحن السيارات الكهربائية
amenity-bicycles = دراجات
amenity-laundry = غسيل الملابس
amenity-concierge = كونسيرج
amenity-lift = مصعد
amenity-balcony = شرفة
amenity-bath = حوض استحمام
amenity-kitchenette = مطبخ صغير
amenity-desk = مكتب
amenity-tv = تلفاز
widget-submit = عرض الأسعار
room-size = { $size } م²
beds-king = سرير كينغ × { $beds }
beds-queen = سرير كوين × { $beds }
beds-double = سرير مزدوج × { $beds }
beds-single = سرير فردي × { $beds }
beds-bunk = سرير بطابقين × { $beds }
beds-sofa = أريكة سرير × { $beds }
hotel-group-dates = غرف هذه المجموعة: من { $from } إلى { $to }. احجز في موعد أقصاه { $last }.
