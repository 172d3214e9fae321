-- Writes keys of every type and encoding. ARGV[1] is their prefix.
local function run(command, key, ...) return redis.call(command, ARGV[1] .. key, ...) end
local later = 4102444800000
local wide = string.rep('0123456789', 20)

for i, text in ipairs({'', '7', '-300', '70000', '9000000000', 'text', wide, '\0\255\r\n'}) do
  run('SET', 'string' .. i, text)
end
run('SET', 'expiring', 'x', 'PXAT', later)
run('INCRBYFLOAT', 'float', 1.5)
run('SETBIT', 'bitmap', 1000, 1)
run('GEOADD', 'geo', 13.405, 52.52, 'berlin', 2.352, 48.857, 'paris')
run('PFADD', 'sparse', 'a', 'b')
for i = 1, 4000 do run('PFADD', 'dense', i) end

-- The small values have compact encodings, and the large ones do not.
for size, count in pairs({small = 5, large = 600}) do
  for i = 1, count do
    local element = i % 2 == 0 and i * 1000 or 'element' .. i
    run('RPUSH', size .. 'list', element)
    run('SADD', size .. 'set', element)
    run('SADD', size .. 'integers', i * i * i * 100)
    run('ZADD', size .. 'zset', i / 4, element)
    run('HSET', size .. 'hash', 'field' .. i, element)
    run('HSET', size .. 'ttls', 'field' .. i, element)
    run('XADD', size .. 'stream', i .. '-1', 'n', element, 'field' .. i % 3, 'x')
  end
  run('ZADD', size .. 'zset', 'inf', 'top', '-inf', 'bottom')
  run('PEXPIREAT', size .. 'set', later)
  if redis.pcall('HTTL', 'none', 'FIELDS', 1, 'f').err == nil then
    run('HPEXPIREAT', size .. 'ttls', later, 'FIELDS', 2, 'field1', 'field2')
    run('HSETEX', size .. 'ttls', 'PXAT', later + 5, 'FIELDS', 1, 'field3', 'new')
    run('HGETEX', size .. 'ttls', 'PERSIST', 'FIELDS', 1, 'field2')
  end
  local stream = ARGV[1] .. size .. 'stream'
  run('XDEL', size .. 'stream', '4-1')
  redis.call('XGROUP', 'CREATE', stream, 'workers', 0)
  redis.call('XREADGROUP', 'GROUP', 'workers', 'first', 'COUNT', 3, 'STREAMS', stream, '>')
  run('XCLAIM', size .. 'stream', 'workers', 'second', 0, '2-1')
  run('XACK', size .. 'stream', 'workers', '1-1')
end
run('RPUSH', 'largelist', string.rep(wide, 100))
run('XADD', 'trimmed', 'MAXLEN', '~', 0, '5-5', 'a', 'b')
redis.call('SELECT', 3)
run('SET', 'elsewhere', 'x')
