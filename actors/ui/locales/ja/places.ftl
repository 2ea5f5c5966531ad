place-hotel = ホテル
place-region = 地域・{ $hotels }
place-near = { $city }周辺のホテル
place-nearest = この場所にはまだホテルがありません。最寄りのホテルをご案内します。
place-away = { $distance } km先
