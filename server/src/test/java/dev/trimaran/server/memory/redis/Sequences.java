package dev.trimaran.server.memory.redis;

import java.util.stream.Stream;

/** The recipes that fit in one line. {@link Sequence} explains the notation. */
final class Sequences {

  private static final String LARGE_RESULTS =
      """
      GET fill:string => $4000000
      GETEX fill:string => $4000000
      GETLEASE fill:string 1 => *3
      GETRANGE fill:string 0 -1 => $4000000
      SUBSTR fill:string 0 -1 => $4000000
      MGET [fill:key:0] fill:string => *\\d+
      SETRANGE tmp 30000000 x -> 30000001
      SETBIT tmp 240000000 1 -> 0
      BITFIELD tmp SET u8 240000000 1 -> *1
      BITOP NOT tmp fill:string => 4000000
      SETRANGE tmp 8000 x; LCS tmp tmp => $8001
      COPY fill:list tmp => 1
      COPY fill:zset tmp -> 1
      COPY fill:string tmp; MOVE tmp 1 => 1
      DUMP fill:hash => $\\d{7}
      DUMP fill:zset -> $\\d{8}
      KEYS fill:key:* => *20000
      SCAN 0 COUNT 1000000 => *2
      SORT fill:zset ALPHA STORE tmp -> 27000
      SORT_RO fill:list ALPHA => *8000
      SORT fill:list BY nosort GET # GET # GET # GET # GET # GET # GET # GET # STORE tmp -> 64000
      LRANGE fill:list 0 -1 => *8000
      RPUSH tmp LONG; LINDEX tmp 0 -> $LONG
      RPUSH tmp [x]; LPOS tmp x COUNT 0 => *MANY
      HGETALL fill:hash => *16000
      HKEYS fill:hash => *8000
      HVALS fill:hash => *8000
      HMGET fill:hash [1] -> *MANY
      HGETEX fill:hash FIELDS MANY [1] -> *MANY
      HSCAN fill:hash 0 COUNT 1000000 => *2
      HRANDFIELD fill:hash -500000 WITHVALUES -> *1000000
      SMEMBERS fill:set => *8000
      SSCAN fill:set 0 COUNT 1000000 => *2
      SRANDMEMBER fill:set -500000 -> *500000
      SUNION fill:set fill:set => *8000
      SINTER fill:set fill:set => *8000
      SDIFF fill:set tmp => *8000
      SUNIONSTORE tmp fill:set fill:set => 8000
      SINTERSTORE tmp fill:set fill:set => 8000
      SDIFFSTORE tmp fill:set tmp2 => 8000
      ZRANGE fill:zset 0 -1 -> *27000
      ZREVRANGE fill:zset 0 -1 -> *27000
      ZRANGEBYSCORE fill:zset -inf +inf -> *27000
      ZREVRANGEBYSCORE fill:zset +inf -inf -> *27000
      ZRANGEBYLEX fill:zset - + -> *27000
      ZREVRANGEBYLEX fill:zset + - -> *27000
      ZRANGESTORE tmp fill:zset 0 -1 -> 27000
      ZSCAN fill:zset 0 COUNT 1000000 -> *2
      ZRANDMEMBER fill:zset 8000 => *8000
      ZUNION 2 fill:zset fill:set -> *27000
      ZINTER 2 fill:zset fill:zset -> *27000
      ZDIFF 2 fill:zset tmp -> *27000
      ZUNIONSTORE tmp 2 fill:zset fill:set -> 27000
      ZINTERSTORE tmp 2 fill:zset fill:zset -> 27000
      ZDIFFSTORE tmp 2 fill:zset tmp2 -> 27000
      GEOSEARCH fill:zset FROMLONLAT -180 -85 BYRADIUS 100 km COUNT 10 => *10
      GEOSEARCHSTORE tmp fill:zset FROMLONLAT -180 -85 BYRADIUS 100 km -> 27000
      GEORADIUS fill:zset -180 -85 100 km STORE tmp -> 27000
      GEORADIUS_RO fill:zset -180 -85 100 km -> *27000
      ZADD tmp [#,#]; GEORADIUSBYMEMBER tmp 1 100 km STORE tmp2 -> MANY
      ZADD tmp [#,#]; GEORADIUSBYMEMBER_RO tmp 1 100 km => *MANY
      XRANGE fill:stream - + => *8000
      XREVRANGE fill:stream + - => *8000
      XREAD STREAMS fill:stream fill:stream fill:stream fill:stream fill:stream 0 0 0 0 0 -> *5
      XINFO|STREAM fill:stream FULL COUNT 0 => *18
      COMMAND|INFO [#] -> *MANY
      COMMAND|DOCS [#] -> *\\d+
      """;

  private static final String REMOVALS =
      """
      COPY fill:string tmp; GETDEL tmp => $4000000
      COPY fill:string tmp; GETSET tmp x => $4000000
      COPY fill:list tmp; LPOP tmp 8000 => *8000
      COPY fill:list tmp; RPOP tmp 8000 => *8000
      COPY fill:list tmp; LMPOP 1 tmp LEFT COUNT 8000 => *2
      COPY fill:list tmp; BLMPOP 0 1 tmp LEFT COUNT 8000 => *2
      RPUSH tmp LONG; BLPOP tmp 0 -> *2
      RPUSH tmp LONG; BRPOP tmp 0 -> *2
      RPUSH tmp LONG; LMOVE tmp tmp2 LEFT LEFT -> $LONG
      RPUSH tmp LONG; BLMOVE tmp tmp2 LEFT LEFT 0 -> $LONG
      RPUSH tmp LONG; RPOPLPUSH tmp tmp2 -> $LONG
      RPUSH tmp LONG; BRPOPLPUSH tmp tmp2 0 -> $LONG
      COPY fill:set tmp; SPOP tmp 7999 -> *7999
      COPY fill:hash tmp; HGETDEL tmp FIELDS MANY [#] -> *MANY
      SORTED; ZPOPMIN tmp 3000 => *6000
      SORTED; ZPOPMAX tmp 3000 => *6000
      SORTED; ZMPOP 1 tmp MIN COUNT 3000 => *2
      SORTED; BZMPOP 0 1 tmp MAX COUNT 3000 => *2
      SORTED; ZREMRANGEBYRANK tmp 0 -1 => 3000
      SORTED; ZREMRANGEBYSCORE tmp -inf +inf => 3000
      SORTED; ZREMRANGEBYLEX tmp - + => 3000
      ZADD tmp 1 LONG; BZPOPMIN tmp 0 -> *3
      ZADD tmp 1 LONG; BZPOPMAX tmp 0 -> *3
      DEL [tmp] => 0
      UNLINK [tmp] => 0
      HSET tmp 1 x; HDEL tmp [#] => 1
      SADD tmp 1; SREM tmp [#] => 1
      ZADD tmp 1 1; ZREM tmp [#] => 1
      XADD tmp 1 f v; XDEL tmp [#] => 1
      DELIVERED => *1
      DELIVERED; XPENDING tmp g - + 1000000 => *8000
      DELIVERED; XCLAIM tmp g other 0 [1] -> *MANY
      DELIVERED; XAUTOCLAIM tmp g other 0 0 COUNT 1000000 => *3
      DELIVERED; XACK tmp g [#] => 10|8000
      DELIVERED; XACKDEL tmp g IDS MANY [#] => *MANY
      DELIVERED; XDELEX tmp DELREF IDS MANY [#] => *MANY
      """;

  private static final String LARGE_REQUESTS =
      """
      SET tmp LONG -> OK
      SETNX tmp LONG -> 1
      SETEX tmp 100 LONG -> OK
      PSETEX tmp 100000 LONG -> OK
      SETLEASE tmp token LONG -> 0
      COPY fill:string tmp; APPEND tmp LONG -> \\d{7,8}
      MSET [tmp,#] => OK
      MSETNX [tmp,#] => 1
      MSETEX MANY [tmp,#] EX 100 => 1
      BITFIELD_RO fill:string [GET,u8,#] => *MANY
      EXISTS [fill:string] => MANY
      TOUCH [fill:string] => MANY
      EXPIRE tmp 1 LONG -> -ERR Unsupported.+
      PFADD tmp [#] => 1
      PFCOUNT [tmp] => 0
      PFMERGE tmp [tmp2] => OK
      LPUSH tmp [#] => MANY
      RPUSH tmp LONG -> 1
      RPUSH tmp x; LPUSHX tmp LONG -> 2
      RPUSH tmp x; RPUSHX tmp LONG -> 2
      RPUSH tmp x; LSET tmp 0 LONG -> OK
      RPUSH tmp x; LINSERT tmp BEFORE x LONG -> 2
      HSET tmp [#,#] => MANY
      HMSET tmp f LONG -> OK
      HSETNX tmp f LONG -> 1
      HSETEX tmp EX 100 FIELDS MANY [#,#] -> 1
      HINCRBY tmp LONG 1 -> 1
      HINCRBYFLOAT tmp LONG 1 -> 1
      HSET tmp f LONG; HGET tmp f -> $LONG
      HSET tmp [#,#]; HEXPIRE tmp 100 FIELDS MANY [#] => *MANY
      HSET tmp LONG v; HPEXPIRE tmp 100000 FIELDS 1 LONG -> *1
      HSET tmp LONG v; HEXPIREAT tmp 9999999999 FIELDS 1 LONG -> *1
      HSET tmp LONG v; HPEXPIREAT tmp 9999999999000 FIELDS 1 LONG -> *1
      HPERSIST fill:hash FIELDS MANY [#] => *MANY
      HTTL fill:hash FIELDS MANY [#] => *MANY
      HPTTL fill:hash FIELDS MANY [#] => *MANY
      HEXPIRETIME fill:hash FIELDS MANY [#] => *MANY
      HPEXPIRETIME fill:hash FIELDS MANY [#] => *MANY
      SADD tmp [#] => MANY
      SADD tmp LONG; SMOVE tmp tmp2 LONG -> 1
      SMISMEMBER fill:set [#] => *MANY
      SINTERCARD MANY [tmp] => 0
      ZADD tmp [#,#] => MANY
      ZINCRBY tmp 1 LONG -> 1
      ZMSCORE fill:zset [#] => *MANY
      ZINTERCARD MANY [tmp] => 0
      GEOADD tmp 1 1 LONG -> 1
      GEOPOS fill:zset [#] => *MANY
      GEOADD tmp 1 1 m; GEOHASH tmp [m] => *MANY
      XADD tmp 1 f LONG -> 1-0
      XGROUP|CREATE tmp LONG 0 MKSTREAM -> OK
      XGROUP CREATE tmp g 0 MKSTREAM; XGROUP|CREATECONSUMER tmp g LONG -> 1
      XGROUP CREATE tmp LONG 0 MKSTREAM; XINFO|GROUPS tmp -> *1
      XGROUP CREATE tmp g 0 MKSTREAM; XGROUP CREATECONSUMER tmp g LONG; XINFO|CONSUMERS tmp g -> *1
      ECHO LONG => $LONG
      PING LONG => $LONG
      AUTH LONG password -> -WRONGPASS.+
      HELLO 2 AUTH LONG password -> -WRONGPASS.+
      INFO [server] -> $\\d+
      CONFIG|GET LONG -> *0
      CONFIG|SET maxmemory-policy LONG -> -ERR CONFIG SET failed.+
      COMMAND|GETKEYS DEL [#] -> *MANY
      COMMAND|GETKEYSANDFLAGS DEL [#] -> *MANY
      ACL|DRYRUN default DEL [#] -> OK
      SCRIPT|EXISTS [#] -> *MANY
      """;

  private static final String DELIVERED =
      "COPY fill:stream tmp; XGROUP CREATE tmp g 0; XREADGROUP GROUP g c STREAMS tmp >";

  private Sequences() {}

  static Stream<Sequence> all() {
    return (LARGE_RESULTS + REMOVALS + LARGE_REQUESTS)
        .replace("SORTED", "ZRANGESTORE tmp fill:zset 0 2999")
        .replace("DELIVERED", DELIVERED)
        .lines()
        .map(Sequence::parse);
  }
}
