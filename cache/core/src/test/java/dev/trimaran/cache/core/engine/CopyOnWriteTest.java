package dev.trimaran.cache.core.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.core.commands.digest.Digest;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy shares chunks with its source, but a change to either never shows in the other. */
@Tag("seeded")
final class CopyOnWriteTest {

  private static final int ELEMENTS = 1500;

  /** $k is the key, $n a number, $m a short or long member, and $v a short or long value. */
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$[knmv]");

  private final EngineHarness cache = new EngineHarness();
  private final EngineHarness.User user = cache.user();

  /** The first command fills the key. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ZADD $k $n $m|ZINCRBY $k $n $m|ZREM $k $m|ZPOPMIN $k 150|ZREMRANGEBYRANK $k $n $n",
        "HSET $k $m $v|HDEL $k $m|HEXPIRE $k 9$n FIELDS 1 $m|HPERSIST $k FIELDS 1 $m",
        "SADD $k $m|SREM $k $m",
        "RPUSH $k $m|LPUSH $k $m|LPOP $k 9|RPOP $k 9|LSET $k $n $v|LREM $k 1 $m"
            + "|LINSERT $k BEFORE $m $v|LMOVE $k $k LEFT RIGHT",
        "XADD $k 1-* f $v|XDEL $k 1-$n|XTRIM $k MAXLEN 1$n"
      })
  void changesToOneSideDoNotReachTheOther(String templates) {
    List<String> commands = List.of(templates.split("\\|", -1));
    Seeds.range(1).forEach(seed -> check(commands, new SeededRandomness(seed)));
  }

  private void check(List<String> commands, SeededRandomness random) {
    user.run("FLUSHALL");
    for (int round = 0; round < 30; round++) {
      int fill = round % 10 == 0 ? ELEMENTS : 10;
      run("a", requests(commands.subList(0, 1), fill, random));
      assertThat(user.run("COPY a b REPLACE")).isEqualTo(":1");
      String copied = digest("a");
      assertThat(digest("b")).isEqualTo(copied);

      int first = random.nextInt(commands.size());
      List<String> changes =
          requests(commands.subList(first, commands.size()), 1 + random.nextInt(200), random);
      boolean changesSource = random.nextInt(2) == 0;
      List<String> replies = run(changesSource ? "a" : "b", changes);
      assertThat(digest(changesSource ? "b" : "a")).as("round %d", round).isEqualTo(copied);
      String changed = digest(changesSource ? "a" : "b");
      assertThat(run(changesSource ? "b" : "a", changes)).isEqualTo(replies);
      assertThat(List.of(digest("a"), digest("b"))).containsOnly(changed);
    }
  }

  private static List<String> requests(List<String> commands, int count, SeededRandomness random) {
    List<String> requests = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String command = commands.get(random.nextInt(commands.size()));
      requests.add(PLACEHOLDER.matcher(command).replaceAll(found -> word(found.group(), random)));
    }
    return requests;
  }

  private static String word(String placeholder, SeededRandomness random) {
    int number = random.nextInt(ELEMENTS);
    String padding = number % 5 == 0 ? "x".repeat(600) : "";
    return switch (placeholder) {
      case "$k" -> "@";
      case "$n" -> Integer.toString(number);
      default -> "m" + (1000 + number) + padding;
    };
  }

  private List<String> run(String key, List<String> requests) {
    return requests.stream().map(request -> user.run(request.replace("@", key))).toList();
  }

  /** Covers the tree of a sorted set, and also its table of scores. */
  private String digest(String key) {
    Keyspace keys = cache.engine.databases().database(0);
    long handle = keys.find(key.getBytes(US_ASCII), 0, 1, Access.PEEK);
    if (handle == Keyspace.ABSENT) {
      return "absent";
    }
    int scores = user.run("ZSCAN " + key + " 0 COUNT 100000").chars().sum();
    int reversed = user.run("ZREVRANGE " + key + " 0 -1").hashCode();
    return new Digest().value(keys, handle) + " " + scores + " " + reversed;
  }
}
