search-label = ホテルを探す
search-where = 宿泊先
search-where-example = 都市・地域・ホテル名
search-cities = 目的地
search-adults = 大人
search-children = お子様
search-no-child = なし
search-no-more = 以上
search-child-age = お子様{ $number }の年齢
search-age = { $age ->
    [0] 0歳
   *[other] { $age }歳
}
search-children-wrong = お子様それぞれの年齢（0〜17歳）と、大人1名以上をご指定ください。
search-rooms = 部屋数
search-button = 検索
search-no-hotels = ホテルはまだありません

search-guests-below-rooms = 1室につき1名以上でご指定ください。
search-party-limits = 一度にご予約いただけるのは、1〜{ $guests }名、1〜{ $rooms }室です。
search-check-in-missing = チェックイン日を入力してください（例：{ $example }）。
search-check-out-missing = チェックアウト日を入力してください（例：{ $example }）。
search-past = チェックイン日が過去の日付です。
search-horizon = ご予約は18か月先まで承ります。
search-order = チェックアウト日はチェックイン日より後にしてください。
search-too-long = 一度にご予約いただけるのは{ $max }泊までです。
