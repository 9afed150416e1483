-- The requests of http-bench.sh, for wrk with one thread. Arguments: a kind of request, and a prefix for unique ids.
local accounts = 1000
local json = { ["Content-Type"] = "application/json" }
-- In base64, as etcd wants it: 100 bytes. A name such as user0042 is valid base64 too.
local value = string.rep("dnZ2", 33) .. "dg=="

local kinds = {
  transfers = function(user, id)
    local body = '{"clientId":"%s","user":"%s","type":"deposit","amount":"1.00"}'
    return wrk.format("POST", "/api/v1/transfers", json, body:format(id, user))
  end,
  commands = function(user, id)
    local headers = { ["Content-Type"] = "application/json", ["Idempotency-Key"] = id }
    return wrk.format("POST", "/api/v1/commands", headers, ('{"command":"ADD","user":"%s","amount":"1.00"}'):format(user))
  end,
  summary = function(user)
    return wrk.format("GET", "/api/v1/summary?user=" .. user)
  end,
  put = function(user)
    return wrk.format("POST", "/v3/kv/put", json, ('{"key":"%s","value":"%s"}'):format(user, value))
  end,
  range = function(user)
    return wrk.format("POST", "/v3/kv/range", json, ('{"key":"%s"}'):format(user))
  end,
}

local kind, prefix
local sent = 0

function init(arguments)
  kind = assert(kinds[arguments[1]], "unknown kind of request")
  prefix = arguments[2]
end

function request()
  sent = sent + 1
  return kind(("user%04d"):format(sent % accounts), prefix .. "-" .. sent)
end

function done(summary, latency)
  local errors = summary.errors
  local failed = errors.connect + errors.read + errors.write + errors.status + errors.timeout
  print(("%d requests/s, p50 %.1f ms, p99 %.1f ms, %d failed"):format(
    summary.requests / summary.duration * 1e6, latency:percentile(50) / 1e3, latency:percentile(99) / 1e3, failed))
end
