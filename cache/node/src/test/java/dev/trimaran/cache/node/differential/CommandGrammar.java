package dev.trimaran.cache.node.differential;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The command templates of one family, read from {@code differential/<family>.txt}. Each line is a
 * step, whose commands are separated by {@code ;}. A line may start with a weight (1 by default),
 * and with {@code !} if its arguments must not be corrupted. A command may start with a comparison
 * rule ({@code @set}), a variable that stores its reply ({@code =x}) and a route ({@code 2>}). See
 * {@code differential/README.md} for the full syntax.
 */
record CommandGrammar(String family, List<Line> lines, Pools pools) {

  static final List<String> FAMILIES =
      List.of(
          "string",
          "bits",
          "hyperloglog",
          "hash",
          "list",
          "set",
          "zset",
          "geo",
          "stream",
          "keys",
          "sort",
          "tx",
          "script",
          "expiry",
          "blocking",
          "pubsub",
          "tracking",
          "connection",
          "server",
          "protocol");

  /** The commands that Redis 7.0 lacks. This table is compared with Redis 8. */
  static final String RECENT = "recent";

  private static final Pattern PREFIX =
      Pattern.compile("(@[a-z]+|=[<>]?[a-z]+|%|\\d?(?:>>|>|<|~|raw)) *(.*)", Pattern.DOTALL);

  record Line(int weight, boolean spoilable, List<Part> parts) {}

  record Part(ComparisonRule judgement, Command.Route route, Template template) {}

  static CommandGrammar of(String family, Pools pools) throws IOException {
    List<Line> lines = new ArrayList<>();
    for (String line : lines(family + ".txt")) {
      try {
        lines.add(line(line, pools));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(family + ".txt: " + line + ": " + e.getMessage(), e);
      }
    }
    return new CommandGrammar(family, lines, pools);
  }

  private static Line line(String text, Pools pools) {
    Matcher head = Pattern.compile("(\\d+ )? *(! *)?(.*)").matcher(text);
    if (!head.matches()) {
      throw new IllegalArgumentException("not a line of a table");
    }
    List<Part> parts = new ArrayList<>();
    for (String part : head.group(3).split(" ; ")) {
      parts.add(part(part.strip(), pools));
    }
    int weight = head.group(1) == null ? 1 : Integer.parseInt(head.group(1).strip());
    return new Line(weight, head.group(2) == null, parts);
  }

  private static Part part(String text, Pools pools) {
    ComparisonRule judgement = ComparisonRule.EXACT;
    int connection = 1;
    Command.Mode mode = Command.Mode.CALL;
    String store = "";
    Command.Kept kept = Command.Kept.OWN;
    String rest = text;
    for (Matcher m = PREFIX.matcher(rest); m.matches(); m = PREFIX.matcher(rest)) {
      String prefix = m.group(1);
      rest = m.group(2);
      if (prefix.startsWith("@")) {
        judgement = ComparisonRule.named(prefix.substring(1));
      } else if (prefix.startsWith("=")) {
        kept = kept(prefix.charAt(1));
        store = prefix.substring(kept == Command.Kept.OWN ? 1 : 2);
      } else {
        boolean numbered = Character.isDigit(prefix.charAt(0));
        connection = numbered ? prefix.charAt(0) - '0' : 1;
        mode = mode(numbered ? prefix.substring(1) : prefix);
      }
    }
    return new Part(
        judgement, new Command.Route(connection, mode, store, kept), Template.of(rest, pools));
  }

  private static Command.Kept kept(char sign) {
    return switch (sign) {
      case '<' -> Command.Kept.LEFT;
      case '>' -> Command.Kept.RIGHT;
      default -> Command.Kept.OWN;
    };
  }

  private static Command.Mode mode(String sign) {
    return switch (sign) {
      case ">>" -> Command.Mode.SEND;
      case "<" -> Command.Mode.RECEIVE;
      case "~" -> Command.Mode.STREAM;
      case "%" -> Command.Mode.LOOP;
      case "raw" -> Command.Mode.RAW;
      default -> Command.Mode.CALL;
    };
  }

  /** Returns the lines of a resource, omitting comments and empty lines. */
  static List<String> lines(String resource) throws IOException {
    String path = "differential/" + resource;
    try (InputStream stream = CommandGrammar.class.getClassLoader().getResourceAsStream(path)) {
      if (stream == null) {
        throw new IOException("no " + path + " in the class path; see differential/README.md");
      }
      return new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .toList();
    }
  }

  /** Returns the command names that appear literally in the templates. */
  Set<String> names() {
    Set<String> names = new TreeSet<>();
    for (Line line : lines) {
      line.parts().forEach(part -> names.addAll(part.template().firsts()));
    }
    return names;
  }

  /** Returns this table without the steps that may use one of the given commands. */
  CommandGrammar without(Set<String> missing) {
    return new CommandGrammar(
        family,
        lines.stream()
            .filter(line ->
                line.parts().stream()
                    .allMatch(part -> Collections.disjoint(part.template().firsts(), missing)))
            .toList(),
        pools);
  }

  /** Generates a step from a line that is chosen at random by weight. */
  Step draw(DrawContext draw) {
    int chance = draw.random().nextInt(lines.stream().mapToInt(Line::weight).sum());
    int at = 0;
    while (chance >= lines.get(at).weight()) {
      chance -= lines.get(at++).weight();
    }
    Line line = lines.get(at);
    DrawContext own = draw.forStep();
    List<Command> commands = new ArrayList<>();
    for (Part part : line.parts()) {
      List<byte[]> words = new ArrayList<>();
      part.template().draw(pools, own, words);
      commands.add(new Command(List.copyOf(words), part.judgement(), part.route()));
    }
    boolean spoil = line.spoilable() && commands.size() == 1 && draw.random().nextInt(12) == 0;
    return new Step(spoil ? List.of(CommandMutator.spoil(commands.get(0), own)) : commands);
  }
}
