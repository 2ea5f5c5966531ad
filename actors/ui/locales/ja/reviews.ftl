reviews-title = 宿泊者のクチコミ
reviews-count = { $count ->
   *[other] クチコミ{ $count }件
}
reviews-rule = クチコミは、実際に宿泊されたお客様のみが投稿できます。
reviews-stayed = { $month }に宿泊
reviews-answer = { $hotel }からの返信
reviews-more = 以前のクチコミ
reviews-latest = 最新のクチコミ

review-invite = ご滞在はいかがでしたか？
review-invite-text = クチコミは、ほかのお客様のホテル選びとホテルのサービス向上に役立ちます。
review-write = クチコミを書く
review-title = ご滞在：{ $hotel }
review-rating = ご滞在を10段階で評価してください
review-rating-hint = 10が最高、1が最低です。
review-heading = タイトル
review-text = よかった点、改善してほしい点をお聞かせください
review-author = クチコミに表示する名前
review-note = クチコミは内容を確認してから掲載します。ホテルが返信することがあります。送信後の変更はできません。
review-back = 予約に戻る
review-send = クチコミを送信
review-pending = クチコミをお寄せいただきありがとうございます。確認後、ホテルのページに掲載します。
review-published = クチコミをお寄せいただきありがとうございます。ホテルのページに掲載されています。
review-rejected = クチコミを掲載できませんでした：{ $reason }
review-already = このご滞在のクチコミは投稿済みです。
review-too-early = クチコミは{ $date }から投稿できます。
review-rating-missing = 1から10の評価を選択してください。
