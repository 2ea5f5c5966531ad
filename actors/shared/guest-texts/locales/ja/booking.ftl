confirmed-title = { $hotel }のご予約が確定しました
confirmed-text = ご予約いただき、誠にありがとうございます。お越しを心よりお待ちしております。
changed-title = { $hotel }のご予約を変更しました
changed-text = ご予約を変更いたしました。変更後の内容は次のとおりです。
link-title = { $hotel }のご予約の新しいリンク
link-text = ご予約の新しいリンクをお送りします。以前のメールのリンクとQRコードは使えなくなりました。
email-replaced-title = { $hotel }のご予約のメールアドレスが変更されました
email-replaced-text = ご予約{ $booking }に関するメールは別のアドレスに送信されるようになり、以前お送りしたリンクは使えなくなりました。お心当たりがない場合は、ホテルまでご連絡ください。
found-title = { $hotel }のご予約
found-text = ご予約のリンクをお送りします。お心当たりがない場合は、このメールを破棄してください。
review-title = { $hotel }でのご滞在はいかがでしたか
review-text = このたびは{ $hotel }にご宿泊いただき、誠にありがとうございました。ご滞在はいかがでしたか。お客様のクチコミは、ほかのお客様のホテル選びとホテルのサービス向上に役立ちます。
review-write = クチコミを書く
review-once = このご案内は一度だけお送りしています。リンクからご予約の内容が開きますので、他の方に知らせないでください。
cancelled-title = { $hotel }のご予約をキャンセルしました
reinstated-title = { $hotel }のご予約が再度確定しました
cancelled-text = ご依頼のとおり、ご予約をキャンセルいたしました。
cancelled-by-hotel-text = 誠に申し訳ございませんが、ホテルの都合によりご予約をキャンセルさせていただきました。
cancelled-by-partner-text = ご予約は、お申し込み先の提携会社によりキャンセルされました。

change-paid = 差額{ $amount }のお支払いを承りました。
change-nothing = 追加のお支払いはありません。
change-fee = 取り消し分のキャンセル料は{ $amount }です。
change-due = { $amount }をホテルでお支払いください。

manage-booking = 予約の確認・変更・キャンセル
private-link = このリンクがあれば誰でも予約の確認とキャンセルができますので、他の方に知らせないでください。
attached = 予約確認書とカレンダーファイルを添付しています。
attached-again = 新しい予約確認書とカレンダーファイルを添付しています。以前のものと差し替えてください。
total-with-taxes = { $amount }（税金・手数料込み）
to-pay = お支払い
at-hotel = { $amount }（ホテルでお支払い）
your-arrival = 到着予定
about-time = { $time }頃

terms-free = { $until }まで無料でキャンセルできます。
terms-then-fee = 以降のキャンセル料は{ $amount }です。
terms-step = { $after }を過ぎると{ $amount }です。
terms-last = キャンセルは{ $last }まで承ります。
terms-closed = この予約はオンラインでキャンセルできなくなりました。ホテルへお問い合わせください。
terms-begun = ご滞在が始まっているため、この予約はキャンセルできません。
terms-expired = お支払い期限が過ぎたため、客室の確保を解除しました。
was-cancelled = この予約は{ $at }にキャンセルされました。
was-cancelled-by-guest = この予約は{ $at }にお客様によりキャンセルされました。
was-cancelled-by-hotel = この予約は{ $at }にホテルによりキャンセルされました。
was-cancelled-by-partner = この予約は{ $at }に提携会社によりキャンセルされました。
was-no-show = ご到着がなかったため、不泊として記録されました。
fee-none = キャンセル料はかかりません。
fee-kept = キャンセル料は{ $amount }です。
fee-no-show = 不泊料は{ $amount }です。
other-charges = その他のご利用料金
labelled-sum = { $label }：{ $amount }。
nothing-charged = 請求は発生していません。
refund-pending = ご利用のお支払い方法への{ $amount }の返金を手続き中です。
refund-done = { $amount }を返金しました。カードへの返金は、明細に反映されるまで最大10日ほどかかることがあります。
refund-failed = { $amount }の返金ができませんでした。この金額はホテルからあらためて返金されます。
refund-owed = { $amount }の返金はホテルが手配します。

confirmation = 予約確認書
confirmation-cancelled = キャンセル済みの予約
heading-confirmed = ご予約が確定しました
heading-cancelled = ご予約はキャンセルされました
heading-held = お支払いをお待ちしています
heading-expired = お支払い期限が過ぎました
heading-no-show = ご利用なし（不泊）
heading-other = ご予約内容
banner-test = テスト – 実際の予約ではありません。請求も発生していません。
banner-cancelled = キャンセル済み – この予約は無効です。
banner-cancelled-test = キャンセル済み・テスト – 実際の予約ではありません。請求も発生していません。
wishes = ご要望
price = 料金
night-of = 宿泊日
due-at-hotel = ホテルでのお支払い
cancellation = キャンセル

extra = オプション
promo-code = プロモーションコード

room-cancelled-title = { $hotel }のご予約のうち1室をキャンセルしました

code-subject = 確認コード { $code }（{ $hotel }のご予約）
code-title = { $hotel }のご予約を確定してください
code-text = 予約ページで次のコードを入力してください。
code-until = { $until }まで客室を確保しています。
code-ignore = お心当たりがない場合は、コードを他の方に知らせず、このメールを破棄してください。

pay-title = { $hotel }のご予約のお支払いのお願い
pay-staff = ホテルより、ご予約について{ $amount }のお支払いをお願いしています。
pay-due = ご予約について{ $amount }のお支払い期日になりました。
pay-charge-failed = カード（{ $card }）に{ $amount }を請求できませんでした。同じカードまたは別のカードで、オンラインでお支払いください。
pay-authenticate = カード（{ $card }）への{ $amount }の請求には、カード会社による本人認証が必要です。オンラインでお支払いのうえ、認証を行ってください。
pay-now = { $amount }を支払う

room-no-show = ご到着なし
room-number = 客室{ $number }
room-cancelled-text = 次の客室をキャンセルしました。
rest-of-booking = 以下のご予約は引き続き有効です。

fees = キャンセル料・変更料
deposit-paid = お支払い済みの前金
due-now = お支払い期日の金額
billed-to-company = 企業または主催者へのご請求
due-later = 今後のお支払い
link-on = { $amount }（{ $date }にお支払いリンクを送信）
card-charge = カードへの請求
charge-now = { $amount }（{ $card }に請求中）
charge-on = { $amount }（{ $date }に{ $card }へ請求）
guarantee = 予約保証
guarantee-card = { $card }（キャンセル料・不泊料のみ請求）
fee-paid = { $amount }はお支払い済みです。
fee-charging = { $amount }を{ $card }に請求します。
fee-owed = { $amount }が未払いです。

register-title = オンラインチェックイン：{ $hotel }
register-text = { $hotel }は{ $date }のお越しをお待ちしております。宿泊者とご住所を事前にご入力いただくと、到着時はご署名だけで済みます。
register-open = オンラインでチェックイン
register-note = フロントでもお手続きいただけます。このリンクからご予約が開きますので、他の方には共有しないでください。

due-in-advance = 事前のお支払い
due-on-acceptance = ご承諾時のお支払い
amount-by = { $date }までに{ $amount }
transfer-by = { $date }までに{ $amount }(銀行振込)
transfer-holder = 口座名義
transfer-reference = 振込時の参照番号
offer-title = { $hotel }からのご提案
offer-text = { $date }まで、こちらのお部屋をお取り置きしております。ご承諾いただくまでご予約は確定しません。
offer-terms = ご承諾後は次の条件が適用されます。
offer-open = ご提案を承諾または辞退する

welcome-title = ご到着前のご案内：{ $hotel }
keys-title = 鍵のご案内：{ $hotel }
thanks-title = ご宿泊ありがとうございました：{ $hotel }
refund-sent-at = 返金は{ $at }に行われます。
refund-failed-title = 返金できませんでした：{ $hotel }
refund-failed-text = 申し訳ございません。ご予約{ $booking }の返金{ $amount }は銀行で処理できず、お客様には届いておりません。この返金に関する以前のメールは無効となります。
