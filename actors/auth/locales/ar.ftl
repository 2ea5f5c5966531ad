title-allow = هل تسمح بالوصول؟
title-sign-in = تسجيل الدخول
title-device = تسجيل الدخول على جهازك
requests = يطلب { $app } الإذن بما يلي:
registered-itself = سجّل هذا التطبيق نفسه بنفسه، ولم يتحقق أحد من اسمه. لا تتابع إلا إذا كنت تريد ربطه وتعرف { $destination }.
returns = ستعود بعد ذلك إلى { $destination }. يمكنك إلغاء الوصول من صفحة حسابك في أي وقت.
application-here = تطبيق على هذا الجهاز
app-here = التطبيق { $app } على هذا الجهاز
signed-in-as = سجّلت الدخول باسم { $account }.
allow = السماح
deny = الرفض
sign-in-and-allow = تسجيل الدخول والسماح
other-account = استخدام حساب آخر
continue = متابعة
email = البريد الإلكتروني
password = كلمة المرور
code = الرمز من تطبيق المصادقة
code-hint = ستة أرقام، أو أحد رموز الاسترداد
device-code = الرمز الظاهر على جهازك
device-code-hint = ثمانية أحرف لاتينية، مثل BCDF-GHJK
device-check = لا تتابع إلا إذا كنت قد بدأت تسجيل الدخول هذا بنفسك، وكان جهازك يعرض الرمز { $code }.

permission-openid = معرفة أنك من يسجّل الدخول
permission-email = عرض بريدك الإلكتروني
permission-reservations-read = عرض حجوزاتك
permission-reservations-write = إجراء حجوزات لك وتغييرها وإلغاؤها
permission-payments-read = عرض مدفوعاتك
permission-payments-write = دفع قيمة حجوزاتك وطلب استرداد المبالغ
permission-profile = عرض حسابك وتغييره
permission-documents = إنشاء مستندات لك
permission-templates-manage = تغيير قوالب المستندات
permission-hotel-manage = إدارة فنادقك وأسعارها وغرفها ونزلائها
permission-cluster-read = عرض حالة النظام
permission-cluster-manage = تشغيل النظام
permission-unknown = إذن غير معروف

done = تم
device-done = تم تسجيل الدخول على جهازك. يمكنك إغلاق هذه الصفحة.
device-denied = رفضت الوصول لجهازك.
returning = لحظة من فضلك
returning-text = ستعود إلى التطبيق.

wrong-password = البريد الإلكتروني وكلمة المرور غير متطابقين.
wrong-code = الرمز غير صحيح أو استُخدم من قبل. يُرجى إدخال الرمز الحالي.
password-again = يُرجى إدخال كلمة المرور مرة أخرى.
too-many-attempts = محاولات فاشلة كثيرة. يُرجى إعادة المحاولة بعد { $time }.
too-many-codes = رموز خاطئة كثيرة. يُرجى إعادة المحاولة بعد { $time }.
seconds = { $count ->
    [one] ثانية واحدة
    [two] ثانيتين
    [few] { $count } ثوانٍ
   *[other] { $count } ثانية
}
minutes = { $count ->
    [one] دقيقة واحدة
    [two] دقيقتين
    [few] { $count } دقائق
   *[other] { $count } دقيقة
}
signed-out = لم تعد مسجّل الدخول. يُرجى تسجيل الدخول مرة أخرى.
try-again = يُرجى إعادة المحاولة
unavailable = تسجيل الدخول غير متاح مؤقتًا. يُرجى إعادة المحاولة بعد قليل.
second-factor = التحقق بخطوتين مطلوب
second-factor-text = يتيح لك حسابك إدارة فنادق أو النظام. يُرجى تفعيل التحقق بخطوتين من صفحة حسابك، ثم البدء من جديد.
not-signed-in = تعذّر تسجيل الدخول
malformed = النموذج غير صحيح.
not-our-form = لم يُرسل هذا النموذج من صفحتنا، أو أن ملفات تعريف الارتباط معطّلة في متصفحك.
expired = انتهت صلاحية هذه الصفحة. يُرجى العودة إلى التطبيق والبدء من جديد.
not-registered = التطبيق الذي أرسلك إلى هنا غير مسجّل.
invalid-request = أرسل التطبيق الذي وجّهك إلى هنا طلبًا غير صالح.
no-longer-registered = لم يعد التطبيق الذي أرسلك إلى هنا مسجّلًا.
no-redirect-uri = لا يتضمن الطلب عنوان إعادة توجيه.
unknown-redirect-uri = عنوان إعادة التوجيه في الطلب غير مسجّل لهذا التطبيق.
device-not-signed-in = تعذّر تسجيل الدخول على جهازك
device-permissions = لا يملك حسابك أيًا من الأذونات التي يطلبها الجهاز.
no-such-code = لا يوجد رمز كهذا، أو انتهت صلاحيته.
