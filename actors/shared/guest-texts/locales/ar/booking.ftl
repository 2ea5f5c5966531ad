confirmed-title = تأكدت إقامتك في { $hotel }
confirmed-text = شكرًا لحجزك. نتطلع إلى الترحيب بك.
changed-title = تغيّرت إقامتك في { $hotel }
changed-text = تم تغيير حجزك. وهذه هي التفاصيل الجديدة:
link-title = رابطك الجديد إلى الحجز في { $hotel }
link-text = هذا رابطك الجديد إلى الحجز. لم تعد الروابط ورموز QR في الرسائل السابقة تعمل.
email-replaced-title = تم تغيير البريد الإلكتروني لحجزك في { $hotel }
email-replaced-text = تُرسل الآن رسائل الحجز { $booking } إلى عنوان آخر، ولم تعد الروابط التي أرسلناها إليك تعمل. إن لم تطلب ذلك، يُرجى التواصل مع الفندق.
found-title = حجزك في { $hotel }
found-text = طلبت الرابط إلى حجزك. إذا لم تطلبه، فيمكنك تجاهل هذه الرسالة.
review-title = كيف كانت إقامتك في { $hotel }؟
review-text = شكرًا لإقامتك في { $hotel }. كيف وجدتها؟ يساعد تقييمك النزلاء الآخرين على الاختيار، ويبيّن للفندق ما يجيده.
review-write = كتابة تقييم
review-once = نرسل هذه الدعوة مرة واحدة فقط. يفتح الرابط حجزك، فيُرجى عدم مشاركته.
cancelled-title = أُلغيت إقامتك في { $hotel }
reinstated-title = تأكدت إقامتك في { $hotel } من جديد
cancelled-text = ألغينا حجزك بناءً على طلبك.
cancelled-by-hotel-text = نأسف لإبلاغك بأننا اضطررنا إلى إلغاء حجزك.
cancelled-by-partner-text = ألغى حجزَك الشريكُ الذي حجزت عن طريقه.

change-paid = دفعت الفرق البالغ { $amount }.
change-nothing = لا يوجد مبلغ إضافي للدفع.
change-fee = رسوم الجزء الملغى هي { $amount }.
change-due = يُرجى دفع { $amount } في الفندق.

manage-booking = عرض الحجز أو تغييره أو إلغاؤه
private-link = يمكن لكل من لديه هذا الرابط الاطلاع على حجزك وإلغاؤه، فيُرجى عدم مشاركته.
attached = تجد في المرفقات تأكيد الحجز وملفًا للتقويم.
attached-again = تجد في المرفقات تأكيد الحجز الجديد وملف التقويم الجديد، وهما يحلان محل السابقين.
total-with-taxes = { $amount }، شاملًا جميع الضرائب والرسوم
to-pay = المطلوب دفعه
at-hotel = { $amount }، في الفندق
your-arrival = موعد وصولك
about-time = حوالي الساعة { $time }

terms-free = يمكنك الإلغاء مجانًا حتى { $until }.
terms-then-fee = بعد ذلك تبلغ رسوم الإلغاء { $amount }.
terms-step = وبعد { $after } تبلغ { $amount }.
terms-last = الإلغاء ممكن حتى { $last }.
terms-closed = لم يعد ممكنًا إلغاء هذا الحجز عبر الإنترنت. يُرجى التواصل مع الفندق.
terms-begun = لم يعد ممكنًا إلغاء هذا الحجز لأن الإقامة بدأت.
terms-expired = لم تُدفع قيمة الغرفة في الوقت المحدد، وأصبحت متاحة من جديد.
was-cancelled = أُلغي هذا الحجز في { $at }.
was-cancelled-by-guest = ألغى النزيل هذا الحجز في { $at }.
was-cancelled-by-hotel = ألغى الفندق هذا الحجز في { $at }.
was-cancelled-by-partner = ألغى شريك الحجز هذا الحجز في { $at }.
was-no-show = سجّل الفندق أن النزيل لم يحضر.
fee-none = لا توجد رسوم إلغاء.
fee-kept = رسوم الإلغاء هي { $amount }.
fee-no-show = رسوم عدم الحضور هي { $amount }.
other-charges = رسوم أخرى
labelled-sum = { $label }: { $amount }.
nothing-charged = لم يُخصم أي مبلغ.
refund-pending = جارٍ استرداد { $amount } إلى وسيلة الدفع المستخدمة.
refund-done = أُعيد مبلغ { $amount }. قد يستغرق ظهور المبلغ المُعاد إلى البطاقة حتى عشرة أيام.
refund-failed = تعذّر رد مبلغ { $amount }، وما زال الفندق مدينًا به.
refund-owed = على الفندق رد مبلغ { $amount }، وسيتولى ترتيب دفعه.

confirmation = تأكيد الحجز
confirmation-cancelled = حجز ملغى
heading-confirmed = إقامتك مؤكدة
heading-cancelled = حجزك ملغى
heading-held = حجزك بانتظار الدفع
heading-expired = انتهت مهلة الدفع
heading-no-show = لم يحضر النزيل
heading-other = حجزك
banner-test = تجريبي – هذا ليس حجزًا حقيقيًا، ولم يُحوَّل أي مبلغ.
banner-cancelled = ملغى – لم يعد هذا الحجز صالحًا.
banner-cancelled-test = ملغى. تجريبي – هذا ليس حجزًا حقيقيًا، ولم يُحوَّل أي مبلغ.
wishes = طلباتك
price = السعر
night-of = ليلة
due-at-hotel = يُدفع في الفندق
cancellation = الإلغاء

extra = خدمة إضافية
promo-code = الرمز الترويجي

room-cancelled-title = أُلغيت غرفة واحدة من حجزك في { $hotel }

code-subject = { $code } هو رمزك للحجز في { $hotel }
code-title = أكّد حجزك في { $hotel }
code-text = أدخل هذا الرمز في صفحة الحجز:
code-until = نحتفظ بحجزك حتى { $until }.
code-ignore = إذا لم تكن أنت، فتجاهل هذه الرسالة ولا تشارك الرمز.

pay-title = دفعة مستحقة لحجزك في { $hotel }
pay-staff = يطلب منك الفندق دفع { $amount } لحجزك.
pay-due = حان موعد دفع { $amount } لحجزك.
pay-charge-failed = تعذّر خصم { $amount } من بطاقتك ({ $card }). يُرجى الدفع عبر الإنترنت بهذه البطاقة أو بغيرها.
pay-authenticate = يشترط مصرفك موافقتك قبل خصم { $amount } من بطاقتك ({ $card }). يُرجى الدفع عبر الإنترنت والموافقة على العملية هناك.
pay-now = ادفع { $amount }

room-no-show = عدم الحضور
room-number = الغرفة { $number }
room-cancelled-text = أُلغيت هذه الغرفة:
rest-of-booking = يبقى باقي حجزك مؤكدًا:

fees = الرسوم
deposit-paid = العربون المدفوع
due-now = مستحق الآن
billed-to-company = على حساب الشركة أو الجهة المنظِّمة
due-later = مستحق لاحقًا
link-on = { $amount } في { $date }، عبر رابط دفع
card-charge = الخصم من البطاقة
charge-now = { $amount }، يجري خصمه من { $card }
charge-on = { $amount } في { $date }، من { $card }
guarantee = الضمان
guarantee-card = البطاقة { $card }، لا يُخصم منها إلا رسوم الإلغاء أو عدم الحضور
fee-paid = دُفع مبلغ { $amount }.
fee-charging = سيُخصم مبلغ { $amount } من { $card }.
fee-owed = يتبقى دفع { $amount }.

register-title = تسجيل الوصول عبر الإنترنت: { $hotel }
register-text = ينتظرك { $hotel } في { $date }. أدخل الآن بيانات النزلاء وعنوانك، ولن تحتاج عند الوصول إلا إلى التوقيع.
register-open = تسجيل الوصول عبر الإنترنت
register-note = يمكنك أيضًا إتمام ذلك في مكتب الاستقبال. يفتح الرابط حجزك، لذا يرجى عدم مشاركته.

due-in-advance = المطلوب دفعه مقدمًا
due-on-acceptance = المستحق عند القبول
amount-by = { $amount } في موعد أقصاه { $date }
transfer-by = { $amount } في موعد أقصاه { $date }، بتحويل مصرفي
transfer-holder = صاحب الحساب
transfer-reference = مرجع التحويل
offer-title = عرض لك من { $hotel }
offer-text = نحتفظ لك بهذه الغرف حتى نهاية يوم { $date }. لا يتم الحجز إلا بعد قبولك العرض.
offer-terms = تسري هذه الشروط بعد قبولك:
offer-open = قبول العرض أو رفضه

welcome-title = قبل وصولك إلى { $hotel }
keys-title = مفاتيحك في { $hotel }
thanks-title = شكرًا لإقامتك في { $hotel }
refund-sent-at = يُرسَل المبلغ المسترد في { $at }.
refund-failed-title = تعذّر رد المبلغ: { $hotel }
refund-failed-text = نأسف لإبلاغك بأن البنك لم يتمكن من رد مبلغ { $amount } عن الحجز { $booking }، ولذلك لم يصلك هذا المبلغ. تحل هذه الرسالة محل أي رسالة سابقة بشأن هذا الاسترداد.
