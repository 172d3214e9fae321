package dev.trimaran.cache.cluster.table;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and updates the table definitions that protect the only copy of a shard.
 *
 * <pre>
 *   user failover MARK             the incarnations that have a {@link Mark}, as in "#4 7"
 *   user failover minimum          the min-copies of each incarnation, as in "#4:1 7:2"
 *   user failover abandoned NODE   where the cluster continued without NODE: "#SHARD:EPOCH:VERSION ..."
 * </pre>
 *
 * <p>The records have the form of ACL comments, because stored tables contain them in that form.
 */
public final class FailoverRecords {

  /** The definition that names the node whose data the cluster started with. */
  public static final String ORIGIN = "origin";

  /** Stands for the node name of entries that apply to all nodes and stay in the table. */
  public static final String ANY_NODE = "";

  private static final String ABANDONED = "user failover abandoned ";
  private static final String MINIMUM = "user failover minimum";
  private static final String COMMENT = "#";

  /** A fact about the files of one incarnation. Without the mark, the fact is unknown. */
  public enum Mark {
    /** The node keeps nothing on disk. */
    DISKLESS("user failover diskless"),
    /** The node started from an append-only log, which lacks at most the last seconds. */
    LOGGED("user failover logged"),
    /** The node started from an intact log that was synced before each acknowledgement. */
    SYNCED("user failover synced"),
    /** The node has joined in-sync replica sets with replicas that it has not saved yet. */
    UNSAVED("user failover unsaved");

    private final String key;

    Mark(String key) {
      this.key = key;
    }

    public boolean isOn(OwnershipTable table, Member member) {
      return words(table, key).contains(Integer.toString(member.run()));
    }
  }

  /**
   * States that a shard began an epoch from the given version, or from 0 if it began empty. Later
   * writes of earlier epochs are not part of the cluster's data.
   */
  public record Abandoned(int shard, int epoch, long version) {

    /** Returns whether a replica with this last version has writes that the cluster gave up. */
    public boolean covers(long last) {
      return last > version && Version.epoch(last) < epoch;
    }

    private boolean includes(Abandoned other) {
      return shard == other.shard && epoch >= other.epoch && version <= other.version;
    }

    private Abandoned merge(Abandoned other) {
      return new Abandoned(shard, Math.max(epoch, other.epoch), Math.min(version, other.version));
    }
  }

  private FailoverRecords() {}

  /** Returns an incarnation's {@code min-copies}, or 0 if it has not reported that setting. */
  public static int minCopies(OwnershipTable table, Member member) {
    String prefix = member.run() + ":";
    return words(table, MINIMUM).stream()
        .filter(word -> word.startsWith(prefix))
        .mapToInt(word -> Integer.parseInt(word.substring(prefix.length())))
        .findFirst()
        .orElse(0);
  }

  /**
   * Returns the command that gives a node exactly these marks and this {@code min-copies}, or null
   * if none is needed.
   */
  public static @Nullable TableCommand report(
      OwnershipTable table, Member member, Set<Mark> marks, int minCopies) {
    Map<String, String> texts = new TreeMap<>();
    if (minCopies(table, member) != minCopies) {
      StringJoiner text = new StringJoiner(" ");
      for (NodeEntry node : table.nodes().values()) {
        int minimum = node.member().equals(member) ? minCopies : minCopies(table, node.member());
        text.add(node.run() + ":" + minimum);
      }
      texts.put(MINIMUM, text.toString());
    }
    for (Mark mark : Mark.values()) {
      if (mark.isOn(table, member) != marks.contains(mark)) {
        texts.put(
            mark.key,
            table.nodes().values().stream()
                .map(NodeEntry::member)
                .filter(each -> each.equals(member) ? marks.contains(mark) : mark.isOn(table, each))
                .map(each -> Integer.toString(each.run()))
                .collect(Collectors.joining(" ")));
      }
    }
    return define(table, texts);
  }

  /** Returns the entries that a node has not processed yet, or those for {@link #ANY_NODE}. */
  public static List<Abandoned> abandoned(OwnershipTable table, String node) {
    List<Abandoned> entries = new ArrayList<>();
    for (String word : words(table, ABANDONED + node)) {
      String[] fields = word.split(":", -1);
      entries.add(
          new Abandoned(
              Integer.parseInt(fields[0]), Integer.parseInt(fields[1]), Long.parseLong(fields[2])));
    }
    return entries;
  }

  /** Returns the command that adds entries by node name, or null if none is needed. */
  public static @Nullable TableCommand addAbandoned(
      OwnershipTable table, Map<String, List<Abandoned>> added) {
    Map<String, String> texts = new TreeMap<>();
    added.forEach((node, entries) -> {
      List<Abandoned> all = abandoned(table, node);
      for (Abandoned entry : entries) {
        Abandoned next = entry;
        for (Abandoned old : all) {
          // An absent node gains no writes, so one entry for each shard is enough for it.
          next = old.shard() == entry.shard() && !node.equals(ANY_NODE) ? next.merge(old) : next;
        }
        if (!all.contains(next)) {
          all.removeIf(next::includes);
          all.add(next);
        }
      }
      texts.put(ABANDONED + node, text(all));
    });
    return define(table, texts);
  }

  /** Returns the command that removes a node's processed entries, or null if none is needed. */
  public static @Nullable TableCommand removeAbandoned(
      OwnershipTable table, String node, Collection<Abandoned> processed) {
    List<Abandoned> remaining = abandoned(table, node);
    remaining.removeAll(processed);
    return define(table, Map.of(ABANDONED + node, text(remaining)));
  }

  private static @Nullable TableCommand define(OwnershipTable table, Map<String, String> texts) {
    SortedMap<String, String> changes = new TreeMap<>(texts);
    changes.entrySet().removeIf(each -> each.getValue().equals(value(table, each.getKey())));
    changes.replaceAll((key, text) -> text.isEmpty() ? "" : COMMENT + text);
    return changes.isEmpty()
        ? null
        : new TableCommand.Define(table.definitions().number(), changes);
  }

  private static String text(Collection<Abandoned> entries) {
    return entries.stream()
        .map(entry -> entry.shard() + ":" + entry.epoch() + ":" + entry.version())
        .collect(Collectors.joining(" "));
  }

  private static String value(OwnershipTable table, String key) {
    return table.definitions().value().getOrDefault(key, COMMENT).substring(COMMENT.length());
  }

  private static List<String> words(OwnershipTable table, String key) {
    String value = value(table, key);
    return value.isEmpty() ? List.of() : List.of(value.split(" ", -1));
  }
}
