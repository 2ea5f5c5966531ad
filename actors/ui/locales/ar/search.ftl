search-label = البحث عن فندق
search-where = الوجهة
search-where-example = مدينة أو منطقة أو فندق
search-cities = الوجهات
search-adults = البالغون
search-children = الأطفال
search-no-child = لا يوجد
search-no-more = لا مزيد
search-child-age = عمر الطفل { $number }
search-age = { $age ->
    [0] أقل من سنة
    [one] سنة واحدة
    [two] سنتان
    [few] { $age } سنوات
   *[other] { $age } سنة
}
search-children-wrong = يُرجى تحديد عمر كل طفل (من 0 إلى 17 سنة) وبالغ واحد على الأقل.
search-rooms = الغرف
search-button = بحث
search-no-hotels = لا فنادق بعد

search-guests-below-rooms = يُرجى تحديد نزيل واحد على الأقل لكل غرفة.
search-party-limits = يمكنك الحجز لعدد من 1 إلى { $guests } نزيلًا، في 1 إلى { $rooms } غرف في المرة الواحدة.
search-check-in-missing = يُرجى إدخال تاريخ الوصول، مثل { $example }.
search-check-out-missing = يُرجى إدخال تاريخ المغادرة، مثل { $example }.
search-past = تاريخ الوصول قد مضى.
search-horizon = يمكن حجز الإقامة قبل موعدها بمدة تصل إلى 18 شهرًا.
search-order = يجب أن يكون تاريخ المغادرة بعد تاريخ الوصول.
search-too-long = يمكنك حجز { $max } ليلة كحد أقصى في المرة الواحدة.
