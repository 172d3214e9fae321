package dev.trimaran.server.mixed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.server.mixed.Feature.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** The features of the cache. The old node has a replica of every key. */
final class CacheFeatures {

  static final List<Feature> ALL =
      List.of(
          new Feature("every write command", CacheFeatures::commands),
          new Feature("scripts", CacheFeatures::scripts),
          new Feature("functions", CacheFeatures::functions),
          new Feature("ACL users", CacheFeatures::users),
          new Feature("parameters and loaded scripts", CacheFeatures::settings),
          new Feature("publish and subscribe", CacheFeatures::channels));

  private static final Path COMMANDS =
      Path.of("src/test/resources/dev/trimaran/server/mixed/cache-commands.txt");

  /** Commands that would remove the data of other features, or that a separate feature tests. */
  private static final Set<String> NOT_IN_THE_FILE =
      Set.of("flushall", "flushdb", "swapdb", "function", "restore", "pfdebug");

  /** Enough hash tags that each of the three nodes is the primary of some. */
  private static final int TAGS = 12;

  private CacheFeatures() {}

  private static List<String> tags(String name) {
    return IntStream.range(0, TAGS).mapToObj(i -> "{" + name + "-" + i + "}").toList();
  }

  private static String send(Jedis cache, String... words) {
    Object reply =
        cache.sendCommand(
            () -> words[0].getBytes(UTF_8), Arrays.copyOfRange(words, 1, words.length));
    return String.valueOf(SafeEncoder.encodeObject(reply));
  }

  /** Returns the expiry time and contents of every key that one use of a feature has created. */
  private static Map<String, List<Object>> contents(Jedis cache, String name) {
    Map<String, List<Object>> contents = new TreeMap<>();
    for (String key : cache.keys("{" + name + "-*")) {
      List<Object> entry = new ArrayList<>(List.of(cache.type(key), cache.pexpireTime(key)));
      switch (cache.type(key)) {
        case "string" -> entry.add(Arrays.toString(cache.get(key.getBytes(UTF_8))));
        case "list" -> entry.add(cache.lrange(key, 0, -1));
        case "set" -> entry.add(new TreeSet<>(cache.smembers(key)));
        case "zset" -> entry.add(cache.zrangeWithScores(key, 0, -1));
        case "hash" ->
            new TreeMap<>(cache.hgetAll(key))
                .forEach((field, value) ->
                    entry.add(List.of(field, value, cache.hpexpireTime(key, field))));
        default -> {
          entry.add(send(cache, "XRANGE", key, "-", "+"));
          for (var group : cache.xinfoGroups(key)) {
            entry.add(List.of(group.getName(), group.getLastDeliveredId(), group.getConsumers()));
            entry.add(send(cache, "XPENDING", key, group.getName()));
          }
        }
      }
      contents.put(key, entry);
    }
    return contents;
  }

  private static Check holds(Jedis cache, String name) {
    var stored = contents(cache, name);
    assertThat(stored).isNotEmpty();
    return old -> {
      try (Jedis other = old.cache()) {
        assertThat(contents(other, name)).containsExactlyEntriesOf(stored);
      }
    };
  }

  private static Check commands(Clients node, String name) throws IOException {
    List<String> lines =
        Files.readAllLines(COMMANDS).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList();
    try (Jedis cache = node.cache()) {
      Set<String> unused = new TreeSet<>();
      cache.aclCat("write").forEach(command -> unused.add(command.replaceAll("\\|.*", "")));
      lines.forEach(
          line -> unused.remove(line.replaceAll("^\\?| .*", "").toLowerCase(Locale.ROOT)));
      assertThat(unused).as("write commands missing from %s", COMMANDS).isSubsetOf(NOT_IN_THE_FILE);

      Set<String> neverRun = new TreeSet<>(lines);
      for (String tag : tags(name)) {
        String token = "";
        for (String line : lines) {
          try {
            String command =
                line.replaceFirst("^\\?", "").replace("@", tag).replace("TOKEN", token);
            token = send(cache, command.split(" ")).replaceAll("^.*, |]$", "");
            neverRun.remove(line);

          } catch (JedisDataException e) {
            if (!line.startsWith("?") || !e.toString().contains("not allowed in cluster mode")) {
              throw new AssertionError(line + ": " + e.getMessage(), e);
            }
          }
        }
        cache.restore(tag + "restored", 0, cache.dump(tag + "stream"));
      }
      assertThat(neverRun).isEmpty();

      return holds(cache, name);
    }
  }

  /** A script runs on the primary of its keys, which may run either release. */
  private static Check scripts(Clients node, String name) {
    try (Jedis cache = node.cache()) {
      for (String tag : tags(name)) {
        cache.eval("redis.call('set', KEYS[1], redis.call('time')[2])", 1, tag + "redis");
        cache.eval("pcall(function() server.call('incr', KEYS[1]) end)", 1, tag + "server");
        assertThat(cache.get(tag + "server")).isEqualTo("1");
      }
      return holds(cache, name);
    }
  }

  /** Every node loads each library. */
  private static Check functions(Clients node, String name) {
    String library =
        """
        #!lua name=NAME
        API.register_function('NAME', function(keys) return API.call('incr', keys[1]) end)
        """;
    List<String> loaded = new ArrayList<>(List.of(name));
    try (Jedis cache = node.cache()) {
      cache.functionLoad(library.replace("NAME", name).replace("API", "redis"));
      cache.functionLoad(library.replace("NAME", name + "_gone").replace("API", "redis"));
      cache.functionDelete(name + "_gone");
      loaded.add(
          cache.functionLoad(library.replace("NAME", name + "_new").replace("API", "server")));
    }
    return old -> {
      try (Jedis cache = old.cache()) {
        assertThat(cache.functionList(name + "_gone")).isEmpty();
        for (String function : loaded) {
          for (String tag : tags(name)) {
            assertThat((Long) cache.fcall(function, List.of(tag + "calls"), List.of()))
                .isPositive();
          }
        }
      }
    };
  }

  private static Check users(Clients node, String name) {
    try (Jedis cache = node.cache()) {
      cache.aclSetUser(name, "on", ">password", "%R~" + name + "*", "&news", "+@read");
      cache.set(name, "readable");
    }
    return old -> {
      try (Jedis cache = old.cache()) {
        cache.auth(name, "password");
        assertThat(cache.get(name)).isEqualTo("readable");
        assertThatThrownBy(() -> cache.set(name, "x")).hasMessageContaining("NOPERM");
      }
    };
  }

  /**
   * The commands store entries in the table that an old node must ignore. Old nodes do not
   * propagate scripts after a restart, so the script is checked only immediately.
   */
  private static Check settings(Clients node, String name) {
    try (Jedis cache = node.cache()) {
      cache.configSet(Map.of("slowlog-max-len", "77", "requirepass", ""));
      cache.configRewrite();
      cache.aclSetUser(name, "on");
      cache.aclDelUser(name);
      String script = cache.scriptLoad("return '" + name + "'");
      for (String tag : tags(name)) {
        assertThat(cache.evalsha(script, 1, tag)).isEqualTo(name);
      }
    }
    return old -> {
      try (Jedis cache = old.cache()) {
        assertThat(cache.configGet("slowlog-max-len")).containsValue("77");
        assertThat(cache.aclUsers()).doesNotContain(name, "settings", "configuration");
      }
    };
  }

  /** Messages are not stored, so the subscriber connects to the old node before they are sent. */
  private static Check channels(Clients node, String name) throws Exception {
    try (Clients old = node.at(3);
        Jedis subscriber = old.cache();
        Jedis publisher = node.cache()) {
      send(subscriber, "SUBSCRIBE", name);
      publisher.publish(name, "hello");
      assertThat(SafeEncoder.encodeObject(subscriber.getConnection().getOne()))
          .isEqualTo(List.of("message", name, "hello"));
    }
    return _ -> {};
  }
}
