# Only staff and developers see these.

photo-file-too-large = must be at most { $max } MB
photo-file-format = must be a JPEG, PNG or WebP file
photo-file-damaged = is damaged or incomplete: save it again as JPEG
photo-too-few-pixels = must be at least { $min } pixels wide and high
photo-too-many-pixels = must have at most { $max } megapixels
photo-ratio = must be at most { $max } times as wide as high, or as high as wide
photo-too-detailed = is too detailed to store: use a smaller one

not-a-text = must be a string
not-a-boolean = must be a boolean
not-a-list = must be an array
not-an-object = must be an object
not-a-choice = must be one of { $values }
not-an-id = must be an id that begins with `{ $prefix }`
null = must not be null: omit it to leave it unchanged
unknown-member = not a known field
unknown-members = a member is not a known field
