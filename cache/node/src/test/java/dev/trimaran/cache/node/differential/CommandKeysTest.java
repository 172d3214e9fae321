package dev.trimaran.cache.node.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.RunningCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Key positions and flags must match {@code COMMAND INFO} of redis-server 7.0.15, because ACL key
 * permissions depend on them.
 */
final class CommandKeysTest {

  private static final Path OF_REDIS = Path.of("src", "test", "resources", "redis-7.0.15-keys.txt");
  private static final Path ALL_OF_REDIS =
      Path.of("src", "test", "resources", "redis-7.0.15-commands.txt");

  @Test
  void keyPositionsAndFlagsMatchRedis() throws IOException {
    Map<String, String> ours = new TreeMap<>();
    try (RunningCache node = RunningCache.startLikeRedis();
        RespConnection client = new RespConnection(node.address())) {
      client.call("COMMAND").items().forEach(command -> collect(command, ours));
    }
    Set<String> common = new HashSet<>(Files.readAllLines(ALL_OF_REDIS));
    common.retainAll(ours.keySet());
    Map<String, String> theirs = new TreeMap<>();
    common.forEach(name -> theirs.put(name, name + " 0 0 0"));
    for (String line : Files.readAllLines(OF_REDIS)) {
      theirs.replace(line.substring(0, line.indexOf(' ')), line);
    }
    ours.keySet().retainAll(common);
    assertThat(ours).hasSizeGreaterThan(200).isEqualTo(theirs);
  }

  private static void collect(Answer command, Map<String, String> lines) {
    List<Answer> parts = command.items();
    String name = parts.get(0).string();
    List<String> line = new ArrayList<>();
    line.add(name);
    parts.subList(3, 6).forEach(number -> line.add(number.string()));
    line.addAll(parts.get(8).leaves());
    lines.put(name, String.join(" ", line));
    parts.get(9).items().forEach(sub -> collect(sub, lines));
  }
}
