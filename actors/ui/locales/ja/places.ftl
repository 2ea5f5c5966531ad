place-hotel = ホテル
place-region = 地域・{ $hotels }
place-near = { $city }周辺のホテル
place-nearest = この場所にはまだホテルがありません。最寄りのホテルをご案内します。
place-too-large = この地域にはホテルが多いため、一部のみ表示しています。都市名やより小さい地域で検索してください。
place-away = { $distance } km先
