room-number = الغرفة { $number }
room-guest = نزيل الغرفة { $number } ({ $room })
room-guests = أسماء النزلاء
room-guests-save = حفظ الأسماء
room-guests-saved = تم حفظ الأسماء.
room-change = تغيير هذه الغرفة
room-cancel = إلغاء هذه الغرفة
hotel-combination = أقل سعر لمجموعتك
hotel-book-combination = احجز هذه الغرف
hotel-combination-limits = يمكن الجمع بين أنواع مختلفة من الغرف حتى { $guests } ضيوف في { $rooms } غرف. لعدد أكبر، يُرجى إجراء عدة حجوزات أو التواصل مع الفندق.
hotel-choose-rooms = اختر كل غرفة على حدة
hotel-more-rooms = عرض الأسعار لعدد الغرف: { $rooms }
choose-title = اختر غرفك
choose-who = توزيع النزلاء على الغرف
choose-adult = البالغ { $number }
choose-child = طفل (العمر: { $age })
choose-update = تحديث الأسعار
choose-continue = متابعة
choose-none = لا توجد غرفة متاحة تتسع لهؤلاء النزلاء. يُرجى توزيعهم بطريقة أخرى.
choose-empty-room = يجب أن يكون في كل غرفة نزيل واحد على الأقل.
choose-infant-alone = يجب أن يقيم الأطفال دون السنتين في غرفة مع شخص بالغ.
choose-too-few = لم يتبقَّ عدد كافٍ من هذه الغرف. يُرجى اختيار نوع آخر لإحداها.
choose-some-rates = تُعرض بعض الأسعار فقط للغرفة التي ليس فيها بالغون. للاطلاع على غيرها، يُرجى التواصل مع الفندق.
choose-prices-updated = تم تحديث الأسعار حسب توزيع الضيوف. يُرجى مراجعتها ثم المتابعة.
choose-other-rate = إحدى الغرف التي اخترتها غير متاحة لنزلائها. يُرجى مراجعة اختيارك.
cancel-room-title = هل تريد إلغاء هذه الغرفة؟
cancel-room-kept = يبقى في حجزك
cancel-room-done = تم إلغاء الغرفة.
change-rule-all-rooms = تسري التواريخ الجديدة على جميع الغرف. لتغيير غرفة واحدة أو نزلائها، اخترها من صفحة الحجز.
event-room-cancelled = أُلغيت غرفة واحدة
room-adults = { $adults ->
    [one] بالغ واحد
    [two] بالغان
    [few] { $adults } بالغين
   *[other] { $adults } بالغًا
}
room-children = { $children ->
    [one] طفل واحد
    [two] طفلان
    [few] { $children } أطفال
   *[other] { $children } طفلًا
} (العمر: { $ages })
