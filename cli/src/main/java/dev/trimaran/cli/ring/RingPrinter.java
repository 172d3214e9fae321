package dev.trimaran.cli.ring;

import static dev.trimaran.cli.output.Table.orDash;

import dev.trimaran.cli.output.Table;
import dev.trimaran.client.cache.RingReply;
import dev.trimaran.operations.text.ByteSize;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Prints the cache cluster (the ring) as text. The output is a table of nodes, followed by the
 * nodes that store each range of hash slots. The ranges are listed if there are few of them, and
 * drawn as a compact map otherwise.
 */
final class RingPrinter {

  private static final int MAX_LISTED_RANGES = 16;
  private static final int SYMBOLS_PER_LINE = 64;
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

  private final RingState ring;

  RingPrinter(RingState ring) {
    this.ring = ring;
  }

  /**
   * Prints the ring.
   *
   * @param listAllRanges whether to list the ranges even if there are many
   */
  void print(PrintStream out, boolean listAllRanges) {
    nodes().print(out);
    out.println();
    if (listAllRanges
        || ring.ranges().size() <= MAX_LISTED_RANGES
        || ring.nodes().size() > LETTERS.length()) {
      ranges().print(out);
    } else {
      printMap(out);
    }
    out.println();
    ring.health().print(out);
  }

  private Table nodes() {
    Table table =
        new Table(
            "NODE",
            "STATE",
            "ADDRESS",
            "VOTER",
            "ZONE",
            "PRIMARY OF",
            "HOLDS",
            "SHARE",
            "KEYS",
            "MEMORY");
    long held = ring.nodes().stream().mapToLong(node -> node.number("in_sets_of")).sum();
    for (RingReply node : ring.nodes()) {
      boolean isAlive = RingState.isAlive(node);
      table.row(
          node.text("name"),
          state(node) + diskProblem(node),
          node.text("plain"),
          node.number("voter") == 1 ? "yes" : "no",
          orDash(node.text("zone")),
          node.number("primary_of"),
          node.number("in_sets_of"),
          Math.round(100.0 * node.number("in_sets_of") / Math.max(1, held)) + " %",
          isAlive ? node.number("held_keys") : "-",
          isAlive ? ByteSize.text(node.number("bytes")) : "-");
    }
    return table;
  }

  /**
   * Returns the state to display for a node. A voter (a member of the ring's Raft group) stays in
   * the "leaving" state even after all of its data has moved away, so a leaving node that holds no
   * data is shown as "removed".
   */
  private static String state(RingReply node) {
    String state = node.text("state");
    if (state.equals("active")) {
      return node.text("health");
    }
    boolean isRemoved = state.equals("leaving") && node.number("in_sets_of") == 0;
    return (isRemoved ? "removed" : state)
        + (RingState.isAlive(node) ? "" : ", " + node.text("health"));
  }

  /** Nodes of earlier releases do not report the state of their disks. */
  private static String diskProblem(RingReply node) {
    String disk = node.text("disk");
    return disk.isEmpty() || disk.equals("writable") ? "" : ", cannot write";
  }

  private Table ranges() {
    Table table = new Table("SLOTS", "PRIMARY", "REPLICAS");
    for (RingState.Range range : ring.ranges()) {
      table.row(
          range.firstSlot() + "-" + range.lastSlot(),
          orDash(range.primary()),
          orDash(String.join(",", range.replicas())));
    }
    return table;
  }

  /**
   * Prints a map with one column for each shard. Each cell holds the symbol of a server that stores
   * the shard. The first row shows the primaries, and further rows show the replicas.
   */
  private void printMap(PrintStream out) {
    Map<String, String> symbols = symbols();
    List<RingReply> shards = ring.shards();
    int width = RingState.SLOTS / shards.size();
    String legend =
        symbols.entrySet().stream()
            .map(symbol -> symbol.getValue() + " = " + symbol.getKey())
            .collect(Collectors.joining(", "));
    Table table = new Table("SLOTS", "", "SHARDS (" + legend + ")");
    for (int first = 0; first < shards.size(); first += SYMBOLS_PER_LINE) {
      List<RingReply> line =
          shards.subList(first, Math.min(shards.size(), first + SYMBOLS_PER_LINE));
      String slots = first * width + "-" + ((first + line.size()) * width - 1);
      table.row(slots, "primary", line(line, symbols, shard -> shard.text("primary")));
      int replicas =
          line.stream().mapToInt(shard -> RingState.replicas(shard).size()).max().orElse(0);
      for (int i = 0; i < replicas; i++) {
        int before = i;
        Function<RingReply, String> replica =
            shard -> RingState.replicas(shard).stream().skip(before).findFirst().orElse("");
        table.row("", "replica", line(line, symbols, replica));
      }
    }
    table.print(out);
  }

  private static String line(
      List<RingReply> shards, Map<String, String> symbols, Function<RingReply, String> nodeName) {
    return shards.stream()
        .map(shard -> symbols.getOrDefault(nodeName.apply(shard), "."))
        .collect(Collectors.joining());
  }

  /**
   * Assigns a one-character symbol to each node. If every node's name ends in a different letter or
   * digit, that character is the symbol. Otherwise, the nodes are labeled a, b, c and so on.
   */
  private Map<String, String> symbols() {
    List<String> names = ring.nodes().stream().map(node -> node.text("name")).toList();
    List<String> ends = names.stream().map(name -> name.substring(name.length() - 1)).toList();
    boolean areUnique =
        ends.stream().filter(end -> end.matches("\\p{Alnum}")).distinct().count() == names.size();
    Map<String, String> symbols = new LinkedHashMap<>();
    for (int i = 0; i < names.size(); i++) {
      symbols.put(names.get(i), areUnique ? ends.get(i) : LETTERS.substring(i, i + 1));
    }
    return symbols;
  }
}
