package dev.trimaran.cache.node.differential;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.RunningCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * {@code docs/reference/redis-compatibility.md} lists the commands of a running node, and how they
 * differ from Redis's. Its tables have names in their second column, subcommands in parentheses:
 * {@code DBSIZE CONFIG (GET SET)}.
 */
final class CommandPageTest {

  private static final Path PAGE =
      Path.of("..", "..", "docs", "reference", "redis-compatibility.md");
  private static final Path OF_REDIS =
      Path.of("src", "test", "resources", "redis-7.0.15-commands.txt");
  private static final Pattern ROW = Pattern.compile("\\n\\| ([^|]+) \\| `([^`]+)`");

  /** The node's command names in upper case, grouped by family. */
  private static final Map<String, Set<String>> COMMANDS = new TreeMap<>();

  @BeforeAll
  static void ask() throws IOException {
    try (RunningCache node = RunningCache.startLikeRedis();
        RespConnection client = new RespConnection(node.address())) {
      Map<String, Answer> docs = pairs(client.call("COMMAND", "DOCS"));
      for (Answer info : client.call("COMMAND").items()) {
        Answer documented = Objects.requireNonNull(docs.get(info.items().get(0).string()));
        String family = Objects.requireNonNull(pairs(documented).get("group")).string();
        collect(info, COMMANDS.computeIfAbsent(family, _ -> new TreeSet<>()));
      }
    }
  }

  private static void collect(Answer info, Set<String> names) {
    names.add(info.items().get(0).string().toUpperCase(Locale.ROOT));
    names.removeIf(name -> name.endsWith("|HELP"));
    info.items().get(9).items().forEach(subcommand -> collect(subcommand, names));
  }

  private static Map<String, Answer> pairs(Answer map) {
    Map<String, Answer> pairs = new TreeMap<>();
    for (int i = 0; i + 1 < map.items().size(); i += 2) {
      pairs.put(map.items().get(i).string(), map.items().get(i + 1));
    }
    return pairs;
  }

  @Test
  void theManualListsTheCommandsOfEachFamily() throws IOException {
    assertThat(table("## Commands")).isEqualTo(COMMANDS);
  }

  @Test
  void theDifferencesFromRedisAreComplete() throws IOException {
    Set<String> redis =
        Files.readAllLines(OF_REDIS).stream()
            .map(name -> name.toUpperCase(Locale.ROOT))
            .filter(name -> !name.endsWith("|HELP"))
            .collect(toCollection(TreeSet::new));
    Set<String> ours = all(COMMANDS.values());
    assertThat(all(table("### Unsupported commands").values())).isEqualTo(without(redis, ours));
    assertThat(all(table("### Additional commands").values())).isEqualTo(without(ours, redis));
  }

  private static Set<String> all(Collection<Set<String>> rows) {
    return rows.stream().flatMap(Set::stream).collect(toCollection(TreeSet::new));
  }

  /**
   * Returns the commands that only {@code some} has. Subcommands are listed, together with their
   * container command, only if both sets have that container.
   */
  private static Set<String> without(Set<String> some, Set<String> others) {
    return some.stream()
        .filter(name -> !others.contains(name))
        .map(name -> name.split("\\|"))
        .flatMap(name ->
            name.length == 1 || !others.contains(name[0])
                ? Stream.of(name[0])
                : Stream.of(name[0], String.join("|", name)))
        .collect(toCollection(TreeSet::new));
  }

  /** The rows of the table under a heading of the page. */
  private static Map<String, Set<String>> table(String heading) throws IOException {
    String page = Files.readString(PAGE);
    int begin = page.indexOf("\n" + heading + "\n") + 1;
    assertThat(begin).as("the heading %s in %s", heading, PAGE).isPositive();
    Map<String, Set<String>> rows = new TreeMap<>();
    Matcher row = ROW.matcher(page.substring(begin, page.indexOf("\n#", begin)));
    while (row.find()) {
      rows.put(row.group(1), names(row.group(2)));
    }
    return rows;
  }

  private static Set<String> names(String text) {
    Set<String> names = new TreeSet<>();
    String container = "";
    String last = "";
    for (String word : text.split(" ")) {
      container = word.startsWith("(") ? last + "|" : container;
      last = container + word.replaceAll("[()]", "");
      names.add(last);
      container = word.endsWith(")") ? "" : container;
    }
    return names;
  }
}
