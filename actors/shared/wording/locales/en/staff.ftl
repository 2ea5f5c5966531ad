# Only staff and developers see these.

not-a-text = must be a string
not-a-boolean = must be a boolean
not-a-list = must be an array
not-an-object = must be an object
not-a-choice = must be one of { $values }
not-an-id = must be an id that begins with `{ $prefix }`
null = must not be null: omit it to leave it unchanged
unknown-member = not a known field
unknown-members = a member is not a known field
