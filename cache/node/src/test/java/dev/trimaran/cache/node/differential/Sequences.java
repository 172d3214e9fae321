package dev.trimaran.cache.node.differential;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Generates sequences of steps deterministically from a seed. Data type families are mixed in one
 * sequence. Every other family gets its own sequences, because an open transaction or a cursor
 * would affect the replies to other families' steps.
 */
final class Sequences {

  private static final int STEPS = 300;
  private static final int TOGETHER = 3;
  private static final Set<String> MIXED =
      Set.of("string", "bits", "hyperloglog", "hash", "list", "set", "zset", "expiry");

  /**
   * Commands that are not probed, because they are deliberately unknown or affect the connection.
   */
  private static final Set<String> NOT_COMMANDS =
      Set.of("NOSUCHCOMMAND", "MULTI", "QUIT", "RESET", "HELLO");

  private final List<CommandGrammar> tables = new ArrayList<>();

  Sequences(List<String> families) throws IOException {
    Pools pools = new Pools();
    for (String family : families) {
      tables.add(CommandGrammar.of(family, pools));
    }
  }

  /** Probes each command once, and omits the commands that the server does not support. */
  Set<String> leaveOutWhatIsUnknownTo(InetSocketAddress server) throws IOException {
    Set<String> missing = new TreeSet<>();
    try (RespConnection connection = new RespConnection(server)) {
      for (CommandGrammar table : tables) {
        for (String name : table.names()) {
          if (name.matches("[A-Z_]+")
              && !name.endsWith("SUBSCRIBE")
              && !NOT_COMMANDS.contains(name)) {
            String answer = connection.call(name, "1", "2", "3", "4", "5", "6", "7").string();
            if (answer.startsWith("ERR unknown command")) {
              missing.add(name);
            }
          }
        }
      }
    }
    tables.replaceAll(table -> table.without(missing));
    tables.removeIf(table -> table.lines().isEmpty());
    return missing;
  }

  /** Generates a sequence from a few families, so that commands encounter keys of other types. */
  List<Step> sequence(long seed) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    List<CommandGrammar> chosen = new ArrayList<>(tables);
    Collections.shuffle(chosen, random);
    if (MIXED.contains(chosen.get(0).family())) {
      chosen.removeIf(table -> !MIXED.contains(table.family()));
      chosen = chosen.subList(0, Math.min(TOGETHER, chosen.size()));
    } else {
      chosen = chosen.subList(0, 1);
    }
    DrawContext draw = DrawContext.of(random);
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < STEPS; i++) {
      steps.add(chosen.get(random.nextInt(chosen.size())).draw(draw));
    }
    return steps;
  }
}
