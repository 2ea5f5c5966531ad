photo-file-too-large = Die Datei darf höchstens { $max } MB groß sein
photo-file-format = Bitte eine JPEG-, PNG- oder WebP-Datei wählen
photo-file-damaged = Die Datei ist beschädigt oder unvollständig. Bitte erneut als JPEG speichern
photo-too-few-pixels = Das Bild muss mindestens { $min } Pixel breit und hoch sein
photo-too-many-pixels = Das Bild darf höchstens { $max } Megapixel haben
photo-ratio = Das Bild darf höchstens { $max }-mal so breit wie hoch oder so hoch wie breit sein
photo-too-detailed = Das Bild ist zu detailreich. Bitte ein kleineres wählen

not-a-text = Bitte einen Text eingeben
not-a-boolean = Bitte ja oder nein angeben
not-a-list = Hier wird eine Liste erwartet
not-an-object = Hier wird ein Objekt erwartet
not-a-choice = Möglich sind { $values }
not-an-id = Bitte eine Kennung angeben, die mit { $prefix } beginnt
null = Darf nicht leer sein
unknown-member = Dieses Feld ist unbekannt
unknown-members = Ein Feld ist unbekannt
