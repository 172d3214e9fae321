package dev.trimaran.server.memory.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.CacheNode;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.chaos.process.resp.RespClient;
import dev.trimaran.io.SystemClock;
import dev.trimaran.io.SystemRandomness;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Redis commands. Another book has the recipes for the state of connections. */
public final class RedisBook implements RecipeBook {

  /** Each paragraph has a reason in its first line, and then the commands to which it applies. */
  private static final String BOUNDED =
      """
      works in place, with a short reply and a change record no longer than the request
      BITCOUNT BITPOS DECR DECRBY DELEX DELIFEQ DELLEASE DIGEST EXPIREAT EXPIRETIME GEODIST GETBIT
      HEXISTS HLEN HSTRLEN INCR INCRBY INCRBYFLOAT LLEN LREM LTRIM MEMORY|USAGE OBJECT|ENCODING
      OBJECT|FREQ OBJECT|IDLETIME OBJECT|REFCOUNT PERSIST PEXPIRE PEXPIREAT PEXPIRETIME PTTL SCARD
      SISMEMBER SOFTEXPIRE SOFTEXPIREAT SOFTTTL STRLEN TTL TYPE XGROUP|DELCONSUMER XGROUP|DESTROY
      XGROUP|SETID XLEN XSETID XTRIM ZCARD ZCOUNT ZLEXCOUNT ZRANK ZREVRANK ZSCORE SWAPDB
      CLUSTER|COUNTKEYSINSLOT CLUSTER|KEYSLOT INCREX

      a HyperLogLog has 16,384 registers
      PFDEBUG

      writes part of the result of KEYS directly to the reply
      RANDOMKEY CLUSTER|GETKEYSINSLOT

      only frees memory
      ACL|DELUSER CONFIG|RESETSTAT DISCARD FLUSHALL FLUSHDB FUNCTION|DELETE FUNCTION|FLUSH
      FUNCTION|KILL LATENCY|RESET MEMORY|PURGE QUIT RESET SCRIPT|FLUSH SCRIPT|KILL SLOWLOG|RESET UNWATCH

      reads or saves a table that is limited in bytes
      ACL|GETUSER ACL|LIST ACL|SAVE ACL|USERS ACL|WHOAMI BIGKEYS CONFIG|REWRITE HOTKEYS SLOWLOG|GET

      reads a file that the operator or ACL SAVE has written
      ACL|LOAD

      depends only on the number of commands, nodes, shards or latency samples
      ACL|CAT COMMAND COMMAND|COUNT COMMAND|LIST CLUSTER|INFO CLUSTER|NODES CLUSTER|REPLICAS
      CLUSTER|SHARDS CLUSTER|SLOTS LATENCY|DOCTOR LATENCY|GRAPH LATENCY|HISTOGRAM LATENCY|HISTORY
      LATENCY|LATEST MEMORY|DOCTOR MEMORY|STATS RING|ADD RING|LOOKUP RING|PLAN RING|REMOVE
      RING|REPLICATION-FACTOR RING|SHARD RING|SHOW

      has a short reply, and at most sets a flag or waits
      ACL|GENPASS ASKING CLUSTER|ADDSLOTS CLUSTER|MEET CLUSTER|MYID CLUSTER|MYSHARDID CLUSTER|RESET
      DBSIZE LASTSAVE LOLWUT MEMORY|MALLOC-STATS READONLY READWRITE REPLCONF REPLICAOF ROLE
      SCRIPT|DEBUG SELECT SLAVEOF SLOWLOG|LEN MODULE|LIST TIME WAIT WAITAOF

      writes counters and the request of the running function directly to the reply
      FUNCTION|STATS

      starts at most the one snapshot that the recipe for SAVE writes
      BGREWRITEAOF BGSAVE SHUTDOWN
      """;

  private final Target target;

  public RedisBook(Target target) {
    this.target = target;
  }

  @Override
  public Set<String> operations() {
    var listeners =
        new CacheConfig.Listeners(
            List.of(new InetSocketAddress(Target.HOST, 0)), "auto", Optional.empty(), 10, 0);
    var config =
        new CacheConfig(
            listeners,
            new CacheConfig.Memory(0, "noeviction", 1),
            Durability.NONE,
            Optional.empty(),
            "");
    // Only a running node has the whole table, with the commands of its shell and of the cluster.
    try (CacheNode node =
            CacheNode.start(
                config, new CacheNode.Outside(new SystemClock(), new SystemRandomness(), null));
        RespClient redis = new RespClient(node.addresses().getFirst())) {
      return redis
          .call("COMMAND", "LIST")
          .lines()
          .map(name -> "redis " + name.toUpperCase(Locale.ROOT))
          .collect(Collectors.toSet());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Map<String, String> bounded() {
    Map<String, String> bounded = new TreeMap<>();
    for (String operation : operations()) {
      if (operation.endsWith("|HELP")) {
        bounded.put(operation, "returns a fixed text");
        bounded.put(operation.replace("|HELP", ""), "only selects a subcommand");
      }
    }
    for (String paragraph : BOUNDED.strip().split("\n\n", -1)) {
      String[] parts = paragraph.split("\n", 2);
      for (String command : parts[1].split("\\s", -1)) {
        bounded.put("redis " + command, parts[0]);
      }
    }
    return bounded;
  }

  @Override
  public List<Recipe> recipes() {
    return Stream.concat(
            Sequences.all().map(each -> each.recipe(target.cache())),
            new Accumulations(target.cache()).recipes().stream())
        .toList();
  }

  @Override
  public void fill() throws IOException {
    try (Connection redis = new Connection(target.cache())) {
      CacheData.fill(redis);
    }
  }

  @Override
  public void checkSmallRequest() throws IOException {
    try (Connection redis = new Connection(target.cache())) {
      assertThat(redis.call("SET fill:key:0 0")).isEqualTo("OK");
      CacheData.checkSizes(redis);
    }
  }

  @Override
  public void checkData() throws IOException {
    try (Connection redis = new Connection(target.cache())) {
      CacheData.checkContents(redis);
    }
  }
}
