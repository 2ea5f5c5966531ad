place-hotel = فندق
place-region = منطقة · { $hotels }
place-near = فنادق بالقرب من { $city }
place-nearest = لا توجد فنادق هنا بعد. هذه أقرب الفنادق.
place-too-large = تضم هذه المنطقة فنادق أكثر مما يعرضه بحث واحد. ابحث عن مدينة أو منطقة أصغر.
place-away = على بُعد { $distance } كم
