package dev.trimaran.cache.cluster;

import static dev.trimaran.cache.cluster.replication.BackupManifest.MISSING;

import dev.trimaran.base.Checks;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a restore, as stored in the ownership table. See {@link Restore}.
 *
 * <p>It is stored as the text of the {@code origin} definition, which otherwise holds a node name.
 *
 * <pre>
 *   backup SOURCE-CLUSTER-ID SOURCE-SHARDS
 *   report NODE TAKEN-MS ALLOWS-PARTIAL VERSION,...     one line for each node, until the decision
 *   chosen VERSION,...                                  after the decision
 * </pre>
 *
 * @param sourceId the ID of the cluster that wrote the backup
 * @param sourceShards the number of shards of that cluster
 * @param reports what each node has loaded, by node name
 * @param chosen the version that is restored for each source shard; empty until the decision
 */
record RestoreState(
    long sourceId, int sourceShards, SortedMap<String, Report> reports, List<Long> chosen) {

  private static final String PREFIX = "backup ";
  private static final int RADIX = Character.MAX_RADIX;

  /**
   * The backup that one node has loaded.
   *
   * @param takenMs when its newest snapshot was taken, or 0 if it has none
   * @param allowsPartial whether it was started with {@code --cache-restore-partial}
   * @param versions the version of its replica of each source shard; empty if it has none
   */
  record Report(long takenMs, boolean allowsPartial, List<Long> versions) {

    long version(int shard) {
      return versions.isEmpty() ? MISSING : versions.get(shard);
    }
  }

  RestoreState {
    Checks.that(
        chosen.isEmpty() || (chosen.size() == sourceShards && reports.isEmpty()),
        "a decision covers every shard and replaces the reports");
  }

  /** Returns the state before the first report. */
  static RestoreState initial(long sourceId, int sourceShards) {
    return new RestoreState(sourceId, sourceShards, new TreeMap<>(), List.of());
  }

  boolean isDecided() {
    return !chosen.isEmpty();
  }

  RestoreState with(String node, Report report) {
    SortedMap<String, Report> next = new TreeMap<>(reports);
    next.put(node, report);
    return new RestoreState(sourceId, sourceShards, next, chosen);
  }

  /** Returns the state in which the newest reported replica of each shard is chosen. */
  RestoreState decided() {
    List<Long> newest =
        IntStream.range(0, sourceShards)
            .mapToObj(shard ->
                reports.values().stream()
                    .mapToLong(each -> each.version(shard))
                    .max()
                    .orElse(MISSING))
            .toList();
    return new RestoreState(sourceId, sourceShards, new TreeMap<>(), newest);
  }

  /** Returns the source shards of which exactly {@code count} replicas have been reported. */
  List<Integer> withReplicas(int count) {
    return IntStream.range(0, sourceShards)
        .filter(shard ->
            reports.values().stream().filter(each -> each.version(shard) != MISSING).count()
                == count)
        .boxed()
        .toList();
  }

  /** Returns the node with the most recent snapshot. It makes the decision. */
  String coordinator() {
    return reports.entrySet().stream()
        .max(
            Comparator.comparing(
                    (Map.Entry<String, Report> each) -> !each.getValue().versions().isEmpty())
                .thenComparingLong(each -> each.getValue().takenMs()))
        .orElseThrow()
        .getKey();
  }

  /**
   * Returns the source shards that share slots with a shard of the new cluster. Both numbers of
   * shards are powers of two, so one range of slots always contains the other.
   */
  IntStream sources(int shard, int shards) {
    int first = shard * sourceShards / shards;
    return IntStream.range(first, first + Math.max(1, sourceShards / shards));
  }

  /** Returns whether a report has exactly the chosen data for a shard of the new cluster. */
  boolean isChosen(Report report, int shard, int shards) {
    return sources(shard, shards).allMatch(source -> report.version(source) == chosen.get(source));
  }

  /** Returns whether the backup has no data at all for a shard of the new cluster. */
  boolean isMissing(int shard, int shards) {
    return sources(shard, shards).allMatch(source -> chosen.get(source) == MISSING);
  }

  String encode() {
    StringJoiner lines = new StringJoiner("\n");
    lines.add(PREFIX + Long.toUnsignedString(sourceId, RADIX) + " " + sourceShards);
    reports.forEach((node, report) ->
        lines.add(
            String.join(
                " ",
                "report",
                node,
                Long.toString(report.takenMs()),
                Boolean.toString(report.allowsPartial()),
                encode(report.versions()))));
    if (isDecided()) {
      lines.add("chosen " + encode(chosen));
    }
    return lines.toString();
  }

  private static String encode(List<Long> versions) {
    return versions.stream()
        .map(each -> Long.toString(each, RADIX))
        .collect(Collectors.joining(","));
  }

  /** Parses the {@code origin} definition. Returns null if it does not describe a restore. */
  static @Nullable RestoreState decode(@Nullable String origin) {
    if (origin == null || !origin.startsWith(PREFIX)) {
      return null;
    }
    List<String[]> lines = origin.lines().map(line -> line.split(" ", -1)).toList();
    SortedMap<String, Report> reports = new TreeMap<>();
    List<Long> chosen = List.of();
    for (String[] words : lines.subList(1, lines.size())) {
      if (words[0].equals("chosen")) {
        chosen = versions(words[1]);
      } else {
        reports.put(
            words[1],
            new Report(
                Long.parseLong(words[2]), Boolean.parseBoolean(words[3]), versions(words[4])));
      }
    }
    String[] header = lines.getFirst();
    return new RestoreState(
        Long.parseUnsignedLong(header[1], RADIX), Integer.parseInt(header[2]), reports, chosen);
  }

  private static List<Long> versions(String text) {
    return text.isEmpty()
        ? List.of()
        : Arrays.stream(text.split(",", -1)).map(each -> Long.parseLong(each, RADIX)).toList();
  }
}
