package dev.trimaran.apichaos.uptime;

import static java.util.stream.Collectors.joining;

import dev.trimaran.testsupport.Census;
import dev.trimaran.testsupport.LiveObjects;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The counts of one process over time. A quantity leaks if it has grown between every two
 * consecutive counts, which is not true of warm-up, work in flight or a buffer that is emptied.
 */
final class Resources {
  /** An array that doubles, or a class with few large objects, is found by its bytes. */
  private static final int MIN_BYTES_PER_ROUND = 256;

  private static final int MIN_HANDLES = 3;
  private static final int MIN_OBJECTS = 3;

  private record Count(String label, int rounds, Census census) {}

  private final String name;
  private final ProcessHandle process;
  private final Path directory;
  private final List<Count> counts = new ArrayList<>();

  Resources(String name, long pid, Path directory) {
    this.name = name;
    this.process = ProcessHandle.of(pid).orElseThrow();
    this.directory = directory;
  }

  Duration cpuTime() {
    return process.info().totalCpuDuration().orElseThrow();
  }

  void count(String label, int rounds) throws IOException, InterruptedException {
    Pattern bounded =
        Pattern.compile(Bound.HEAP.stream().map(Bound::subject).collect(joining("|")));
    counts.add(new Count(label, rounds, Census.of(process.pid(), directory, bounded)));
  }

  /** Describes each quantity that grows with the rounds, or exceeds its bound. */
  List<String> leaks() {
    List<String> leaks = new ArrayList<>();
    findInHeap("objects", LiveObjects::counts, rounds -> Math.max(MIN_OBJECTS, rounds / 3), leaks);
    findInHeap("bytes", LiveObjects::bytes, rounds -> rounds * MIN_BYTES_PER_ROUND, leaks);
    Map.of("threads", values(Census::threads), "file descriptors", values(Census::descriptors))
        .forEach((unit, values) -> {
          if (grows(values, rounds -> MIN_HANDLES)) {
            leaks.add(name + ": " + values + " " + unit);
          }
        });
    for (Bound bound : Bound.HEAP) {
      if (bound.isExceededBy(heapBytes(bound).getLast())) {
        leaks.add(name + ": " + heapBytes(bound) + " bytes exceed " + bound);
      }
    }
    for (String path : last().disk().keySet()) {
      List<Long> sizes = diskBytes(path);
      if (diskBound(path)
          .map(bound -> bound.isExceededBy(sizes.getLast()))
          .orElseGet(() -> grows(sizes, rounds -> Math.max(1, rounds)))) {
        leaks.add(name + ": " + sizes + " bytes in the directory " + path);
      }
    }
    return leaks.stream().sorted().toList();
  }

  private void findInHeap(
      String unit,
      Function<LiveObjects, Map<LiveObjects.Kind, Long>> quantity,
      IntUnaryOperator minGrowth,
      List<String> leaks) {
    List<Map<LiveObjects.Kind, Long>> kinds =
        counts.stream().map(count -> quantity.apply(count.census().live())).toList();
    for (LiveObjects.Kind kind : kinds.getLast().keySet()) {
      List<Long> values = kinds.stream().map(each -> each.getOrDefault(kind, 0L)).toList();
      if (grows(values, minGrowth)) {
        leaks.add(
            "%s: %s holds %s: %s %s".formatted(name, kind.holder(), kind.type(), values, unit));
      }
    }
  }

  private boolean grows(List<Long> values, IntUnaryOperator minGrowth) {
    return IntStream.range(1, counts.size())
        .allMatch(i -> {
          int rounds = counts.get(i).rounds() - counts.get(i - 1).rounds();
          return values.get(i) - values.get(i - 1) >= minGrowth.applyAsInt(rounds);
        });
  }

  private Census last() {
    return counts.getLast().census();
  }

  private List<Long> values(ToLongFunction<Census> quantity) {
    return counts.stream().map(count -> quantity.applyAsLong(count.census())).toList();
  }

  private List<Long> heapBytes(Bound bound) {
    return values(census ->
        census.live().boundedBytes().entrySet().stream()
            .filter(type -> type.getKey().matches(bound.subject()))
            .mapToLong(Map.Entry::getValue)
            .sum());
  }

  private List<Long> diskBytes(String path) {
    return values(census -> census.disk().getOrDefault(path, 0L));
  }

  private static Optional<Bound> diskBound(String path) {
    return Bound.DISK.stream().filter(bound -> path.matches(bound.subject())).findFirst();
  }

  /** Returns a table with a column for each count. */
  String table() {
    var table = new StringBuilder(row(name, counts.stream().map(Count::label).toList(), ""));
    table.append(row("rounds", counts.stream().map(Count::rounds).toList(), ""));
    table.append(row("heap after a collection, KiB", inKib(values(Census::heapBytes)), ""));
    for (Bound bound : Bound.HEAP) {
      if (heapBytes(bound).getLast() > 0) {
        table.append(row("  " + bound.reason(), inKib(heapBytes(bound)), limit(bound)));
      }
    }
    List<Long> rest =
        values(census -> census.live().bytes().values().stream().reduce(0L, Long::sum));
    table.append(row("  all other fields and arrays", inKib(rest), ""));
    table.append(row("live objects", values(Census::objects), ""));
    table.append(row("threads", values(Census::threads), ""));
    table.append(row("file descriptors", values(Census::descriptors), ""));
    for (String path : last().disk().keySet()) {
      String bound = diskBound(path).map(each -> limit(each) + ": " + each.reason()).orElse("");
      if (diskBytes(path).getLast() >= 1024) {
        table.append(row("disk, KiB: " + path, inKib(diskBytes(path)), bound));
      }
    }
    return table.toString();
  }

  private static String limit(Bound bound) {
    return "at most " + bound.maxMib() + " MiB";
  }

  private static List<Long> inKib(List<Long> bytes) {
    return bytes.stream().map(value -> value >> 10).toList();
  }

  private static String row(String title, List<?> cells, String note) {
    String columns = cells.stream().map("%11s"::formatted).collect(joining());
    return "%-58s%s  %s".formatted(title, columns, note).stripTrailing() + "\n";
  }
}
