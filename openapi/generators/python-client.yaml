# The generator knows no other types of files.
content_type_overrides:
  application/pdf: application/octet-stream
  application/x-ndjson: text/plain
  application/xml: text/plain
  application/zip: application/octet-stream
# Formatting is not needed here.
post_hooks: []
