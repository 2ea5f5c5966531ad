place-hotel = فندق
place-region = منطقة · { $hotels }
place-near = فنادق بالقرب من { $city }
place-nearest = لا توجد فنادق هنا بعد. هذه أقرب الفنادق.
place-away = على بُعد { $distance } كم
