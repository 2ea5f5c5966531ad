reviews-title = تقييمات النزلاء
reviews-count = { $count ->
    [zero] لا توجد تقييمات
    [one] تقييم واحد
    [two] تقييمان
    [few] { $count } تقييمات
    [many] { $count } تقييمًا
   *[other] { $count } تقييم
}
reviews-rule = لا يكتب التقييمات إلا من أقام هنا.
reviews-stayed = الإقامة: { $month }
reviews-answer = رد { $hotel }
reviews-more = التقييمات الأقدم
reviews-latest = أحدث التقييمات

review-invite = كيف كانت إقامتك؟
review-invite-text = يساعد تقييمك النزلاء الآخرين على الاختيار، ويبيّن للفندق ما يجيده.
review-write = كتابة تقييم
review-title = إقامتك في { $hotel }
review-rating = ما تقييمك لإقامتك؟
review-rating-hint = 10 تعني ممتازًا، و1 تعني سيئًا.
review-heading = العنوان
review-text = ما الذي أعجبك، وما الذي يمكن تحسينه؟
review-author = الاسم الذي يظهر مع التقييم
review-note = نراجع كل تقييم قبل نشره، ويمكن للفندق الرد عليه. لا يمكن تعديل التقييم بعد إرساله.
review-back = العودة إلى الحجز
review-send = إرسال التقييم
review-pending = شكرًا على تقييمك. سيظهر في صفحة الفندق بعد أن نراجعه.
review-published = شكرًا على تقييمك. إنه منشور في صفحة الفندق.
review-rejected = لم ننشر تقييمك: { $reason }
review-already = لقد قيّمت هذه الإقامة من قبل.
review-too-early = يمكنك تقييم إقامتك ابتداءً من { $date }.
review-rating-missing = يُرجى اختيار تقييم من 1 إلى 10.
