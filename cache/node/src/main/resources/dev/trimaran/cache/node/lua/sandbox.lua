-- Selects the globals that scripts can see and makes them read-only. This file runs once, before any script, with
-- Lua's standard libraries. It receives the host functions written in Java. It returns the outermost error handler,
-- the globals for scripts, the globals for loading a library, and the metatable that switches between the two.
local host = ...

local error, getinfo, loadstring, rawget, select, tonumber, type, unpack, xpcall =
  error, debug.getinfo, loadstring, rawget, select, tonumber, type, unpack, xpcall
local caught, concat, gsub, match, tostring = host.caught, table.concat, string.gsub, string.match, tostring
local SOURCE = getinfo(1, "S").source

-- Read-only values.

local function refuse_change()
  error("Attempt to modify a readonly table", 2)
end

-- A library is a userdata, because rawset and table.insert could modify a table.
local contents_of = {}

local function read_only(contents)
  local proxy = newproxy(true)
  contents_of[proxy] = contents
  local meta = getmetatable(proxy)
  meta.__index, meta.__newindex, meta.__metatable = contents, refuse_change, false
  return proxy
end

-- Portable scripts probe for features, as in rawget(_G, "server"). No function may expose the underlying table.
local next, pairs = next, pairs

local function library_rawget(value, ...)
  return rawget(contents_of[value] or value, ...)
end

local function library_next(value, key)
  return next(contents_of[value] or value, key)
end

local function library_pairs(...)
  if contents_of[(...)] then
    return library_next, (...), nil
  end
  return pairs(...)
end

local strict = {
  __index = function(_, name)
    error("Script attempted to access nonexistent global variable '" .. tostring(name) .. "'", 2)
  end,
}

-- Errors.

-- An error that propagates through this file gets the position of the script's call, or no position.
local function reposition(err)
  local text = type(err) == "string" and match(err, "^sandbox:%d+: (.*)")
  if not text then
    return err
  end
  local caller = getinfo(5, "Sl")
  if caller and caller.currentline > 0 and caller.source ~= SOURCE then
    return caller.short_src .. ":" .. caller.currentline .. ": " .. text
  end
  return text
end

local function catch(err)
  caught()
  err = reposition(err)
  return err
end

local function outermost(err)
  local level, frame = 2, getinfo(2, "Sl")
  while frame and (frame.currentline <= 0 or frame.source == SOURCE) and level < 20 do
    level = level + 1
    frame = getinfo(level, "Sl")
  end
  caught(frame and frame.currentline > 0 and frame.source .. ":" .. frame.currentline or "")
  err = reposition(err)
  return type(err) == "table" and err or tostring(err)
end

local function as_text(ok, ...)
  if not ok and type((...)) == "table" and type(rawget(..., "err")) == "string" then
    return false, rawget(..., "err")
  end
  return ok, ...
end

-- As in Redis, pcall returns the text of an error reply, not its table.
local function pcall(f, ...)
  local count, arguments = select("#", ...), { ... }
  return as_text(xpcall(function()
    return f(unpack(arguments, 1, count))
  end, catch))
end

local function handled(handler, ok, ...)
  if ok then
    return ok, ...
  end
  return false, (select(2, pcall(handler, (...))))
end

-- A script's error handler runs after the stack has unwound. Before that, no hook could abort a loop in it.
local function late_xpcall(f, handler)
  return handled(handler, xpcall(f, catch))
end

-- Argument checks for functions whose C code trusts its caller.

local MOST_RESULTS, MOST_INDEX = 8000, 2 ^ 31

local function guarded_unpack(list, first, last)
  if (first or last) and type(list) == "table" then
    local from, to = tonumber(first) or 1, tonumber(last) or #list
    if not (to - from < MOST_RESULTS and from > -MOST_INDEX and from < MOST_INDEX and to > -MOST_INDEX
        and to < MOST_INDEX) then
      error("too many results to unpack")
    end
  end
  return unpack(list, first, last)
end

-- The pattern matcher recurses on the thread's stack for each of these special characters.
local MOST_REPEATS = 10000

local function check_pattern(_, pattern)
  if type(pattern) == "string" and #pattern > MOST_REPEATS
      and select(2, gsub(pattern, "[?*+-]", "")) > MOST_REPEATS then
    error("pattern too complex")
  end
end

do
  local find, gmatch = string.find, string.gmatch
  -- Error messages contain the name by which a function was called.
  function string.find(...)
    local _, _, _, plain = ...
    if not plain then
      check_pattern(...)
    end
    return find(...)
  end
  function string.match(...)
    check_pattern(...)
    return match(...)
  end
  function string.gmatch(...)
    check_pattern(...)
    return gmatch(...)
  end
  function string.gsub(...)
    check_pattern(...)
    return gsub(...)
  end
  string.gfind = string.gmatch
end

-- Lua 5.1 runs compiled code without checking it.
local function load_source(...)
  if type((...)) == "string" and match(..., "^\27") then
    return nil, "compiled Lua is not accepted"
  end
  return loadstring(...)
end

local function load_pieces(reader, name)
  local pieces = {}
  for piece in reader do
    if piece == "" then
      break
    end
    pieces[#pieces + 1] = piece
  end
  return load_source(concat(pieces), name or "=(load)")
end

-- Scripts may not reconfigure the garbage collector.
local collectgarbage = collectgarbage
local function collect_only(option, ...)
  if option == "stop" or option == "setpause" or option == "setstepmul" then
    return 0
  end
  return collectgarbage(option, ...)
end

-- The globals that scripts can see.

math.random, math.randomseed = host.random, host.randomseed

local globals = {
  pcall = pcall,
  xpcall = late_xpcall,
  unpack = guarded_unpack,
  loadstring = load_source,
  load = load_pieces,
  collectgarbage = collect_only,
  rawget = library_rawget,
  pairs = library_pairs,
}
for name in ("_VERSION assert error gcinfo getmetatable ipairs next rawequal rawset select "
    .. "setmetatable tonumber tostring type"):gmatch("%S+") do
  globals[name] = _G[name]
end
for name in ("coroutine math string table"):gmatch("%S+") do
  globals[name] = read_only(_G[name])
end
for name in ("redis cjson cmsgpack bit struct"):gmatch("%S+") do
  globals[name] = read_only(host[name])
end
globals.server = globals.redis -- Valkey's name.
function host.cjson.new()
  return globals.cjson
end
globals._G = read_only(setmetatable(globals, strict))
getmetatable("").__metatable = read_only({ __index = globals.string })

-- Library code sees only these globals while it loads, so that loading is deterministic.
local while_loading = { register_function = host.register_function }
for name, value in pairs(host.redis) do
  if name == "log" or match(name, "^LOG_") or match(name, "^REDIS_") then
    while_loading[name] = value
  end
end
while_loading = read_only(setmetatable(while_loading, strict))
while_loading = setmetatable({ redis = while_loading, server = while_loading }, strict)

local scope = { __index = globals, __newindex = refuse_change }
setfenv(0, setmetatable({}, scope))

return outermost, globals, while_loading, scope
