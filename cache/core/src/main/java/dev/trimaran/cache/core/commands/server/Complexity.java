package dev.trimaran.cache.core.commands.server;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The worst-case time complexity of each command. The variables are:
 *
 * <ul>
 *   <li>{@code k}: the number of keys, fields, members or commands named in the request
 *   <li>{@code r}: the number of elements returned or removed
 *   <li>{@code n} and {@code m}: the sizes of the values that the command accesses, in elements or
 *       bytes
 *   <li>{@code N}: the number of keys in all databases
 *   <li>{@code c}: the number of connected or subscribed clients
 * </ul>
 *
 * <p>Small collections use compact encodings that are searched linearly. Because the size of such a
 * collection is bounded, the search counts as O(1).
 */
final class Complexity {

  private static final String TABLE =
      """
      O(1): getbit setbit asking readonly readwrite auth client|caching client|getname
      O(1): client|getredir client|id client|info client|no-evict client|pause client|reply
      O(1): client|setinfo client|setname client|trackinginfo client|unblock client|unpause echo hello ping
      O(1): replconf quit select cluster|addslots
      O(1): cluster|info cluster|keyslot cluster|meet cluster|myid cluster|nodes
      O(1): cluster|replicas cluster|reset cluster|shards cluster|slots expire expireat
      O(1): expiretime object|encoding object|freq object|idletime object|refcount persist
      O(1): pexpire pexpireat pexpiretime pttl randomkey ttl type wait hexists hget hincrby
      O(1): hincrbyfloat hlen hsetnx hstrlen llen lmove blmove rpoplpush brpoplpush
      O(1): pubsub|numpat acl|genpass acl|load acl|save acl|whoami command|count
      O(1): config|resetstat config|rewrite dbsize lastsave latency|doctor latency|graph
      O(1): latency|reset lolwut memory|doctor memory|malloc-stats memory|purge memory|stats
      O(1): monitor replicaof slaveof role slowlog|len slowlog|reset swapdb time scard
      O(1): sismember smove zcard zscore decr decrby get getdel getex getlease getset incr
      O(1): incrby incrbyfloat psetex set setex setlease dellease setnx softexpire
      O(1): softexpireat softttl strlen increx module|list multi latency|latest acl|dryrun
      O(1): client|consistency ring|lookup ring|add ring|remove ring|replication-factor
      O(r): ring|show ring|plan
      O(1): client|no-touch script|kill script|debug function|kill function|stats
      O(1), and the script: eval evalsha eval_ro evalsha_ro fcall fcall_ro
      O(k): script|load script|exists function|load function|restore
      O(r): script|flush function|flush function|delete function|list function|dump
      O(n): digest delex delifeq
      O(k): bitfield bitfield_ro del exists touch unlink hdel hmget hmset hset hexpire
      O(k): hexpireat hexpiretime hpersist hpexpire hpexpireat hpexpiretime hpttl httl pfadd
      O(k): pfcount pfmerge lpush lpushx rpush rpushx blpop brpop psubscribe punsubscribe
      O(k): pubsub|numsub pubsub|shardnumsub ssubscribe subscribe sunsubscribe unsubscribe
      O(k): acl|deluser acl|setuser command|getkeys command|getkeysandflags config|set sadd
      O(k): smismember srem zmscore mget mset msetnx discard exec unwatch watch
      O(k): client|tracking reset
      O(r): scan hscan sscan zscan hrandfield srandmember spop lpop rpop getrange substr
      O(r): acl|cat acl|getuser acl|list acl|log acl|users command command|docs command|info
      O(r): command|list config|get bigkeys hotkeys latency|histogram latency|history
      O(r): slowlog|get
      O(n): bitcount bitop bitpos copy dump move rename renamenx restore hgetall hkeys hvals
      O(n): lindex linsert lpos lrange lrem lset ltrim memory|usage smembers append setrange
      O(n): pfdebug debug ring|shard
      O(k + r): lmpop blmpop
      O(k n): sdiff sdiffstore sinter sintercard sinterstore sunion sunionstore zintercard
      O(n log n): sort sort_ro
      O(n m): lcs
      O(log n): zcount zincrby zlexcount zrank zrevrank
      O(log n + r): zrange zrangebylex zrangebyscore zrevrange zrevrangebylex
      O(log n + r): zrevrangebyscore
      O(r log n): zpopmax zpopmin zrandmember zremrangebylex zremrangebyrank
      O(r log n): zremrangebyscore
      O(k + r log n): bzmpop zmpop
      O(k + log n): bzpopmax bzpopmin
      O(k log n): zadd zrem
      O(log n + r log r): zrangestore
      O(k n log n): zdiff zdiffstore zinter zinterstore zunion zunionstore
      O(1): geodist waitaof cluster|myshardid
      O(k): geohash geopos hgetdel hgetex hsetex msetex
      O(k log n): geoadd
      O(n log n): georadius georadius_ro georadiusbymember georadiusbymember_ro
      O(n log n): geosearch geosearchstore
      O(1): xlen xgroup|setid
      O(log n): xsetid xgroup|create xgroup|createconsumer
      O(log n + r): xrange xrevrange xtrim xinfo|groups xinfo|consumers
      O(k + log n + r): xadd
      O(k log n + r): xread
      O(k log n): xdel xack xclaim
      O(k m log n): xdelex xackdel
      O(r log n): xautoclaim xgroup|delconsumer xinfo|stream
      O(k log n + r log n): xreadgroup
      O(n): xgroup|destroy
      O(n log n): xpending
      O(N): sync keys flushall flushdb bgrewriteaof bgsave save shutdown
      O(N): cluster|countkeysinslot cluster|getkeysinslot
      O(c): client|kill client|list info publish spublish pubsub|channels
      O(c): pubsub|shardchannels
      """;

  private static final Map<String, String> BY_COMMAND = parse();

  private Complexity() {}

  private static Map<String, String> parse() {
    Map<String, String> byCommand = new HashMap<>();
    for (String line : TABLE.split("\n")) {
      int colon = line.indexOf(':');
      for (String name : line.substring(colon + 2).split(" ")) {
        byCommand.put(name, line.substring(0, colon));
      }
    }
    return byCommand;
  }

  /**
   * Returns the complexity of a command, or null for a command that consists only of subcommands.
   */
  static @Nullable String of(String command) {
    return command.endsWith("|help") ? "O(1)" : BY_COMMAND.get(command);
  }
}
