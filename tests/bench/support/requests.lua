-- The script of wrk for `saturate` in http.mjs. Its arguments are a file of requests, a UUID without its last 12 digits for
-- idempotency keys, and the accepted coding.
local requests, sent = {}, 0

function init(arguments)
  for line in io.lines(arguments[1]) do
    local path, authorization, body = line:match("([^\t]*)\t([^\t]*)\t(.*)")
    if body == "" then
      table.insert(requests, { wrk.format("GET", path, { ["Accept-Encoding"] = arguments[3] }) })
    else
      local headers = { Authorization = authorization, ["Content-Type"] = "application/json", ["Idempotency-Key"] = arguments[2] .. "\t" }
      headers["Accept-Encoding"] = arguments[3]
      table.insert(requests, { wrk.format("POST", path, headers, body):match("([^\t]*)\t(.*)") })
    end
  end
end

-- A POST is stored in two halves, and its number goes between them, at the end of the key.
function request()
  sent = sent + 1
  return table.concat(requests[1 + sent % #requests], string.format("%012d", sent))
end

function done(summary)
  local errors = summary.errors
  local failed = errors.status + errors.connect + errors.read + errors.write
  print(string.format('{"count":%d,"failed":%d,"micros":%d}', summary.requests - errors.status, failed, summary.duration))
end
