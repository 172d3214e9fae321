package dev.trimaran.events.toolkit.audit;

import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.worker.history.History;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The stored index of late tags. Its records are events whose own tags are derived from the hashes
 * that they list, so the log's index of tags finds them.
 *
 * <p>An entry is only a hint: a reader computes the tags of the event at the entry's position. All
 * applications and releases therefore share one index, and an outdated entry is harmless.
 */
record TagIndex(EventLog log) {
  /** Workers skip the records in the streams of handlers. No handler has an empty name. */
  static final String STREAM = "handler::tags";

  private static final String TYPE = "TrimaranLateTags";

  /** A record covers one block of positions, so a writer can find the entries that exist. */
  private static final int BLOCK_POSITIONS = 256;

  /** An event has at most 64 tags, and the block takes one of them. */
  private static final int MAX_TAGS = 64;

  /** The number of values of half a hash. */
  private static final int DISTINCT_TAGS = 1 << 12;

  private static final int BATCH = 256;
  private static final int ATTEMPTS = 3;

  record Entry(int hash, long position) implements Comparable<Entry> {
    @Override
    public int compareTo(Entry other) {
      return hash == other.hash
          ? Long.compare(position, other.position)
          : Integer.compare(hash, other.hash);
    }

    private long block() {
      return position / BLOCK_POSITIONS;
    }
  }

  /** Returns whether the log still has the index up to a record. Null stands for an empty index. */
  boolean reaches(History.@Nullable Mark last) {
    try {
      return last == null || last.equals(markOf(first().from(last.revision())));
    } catch (EventLogException e) {
      if (e.isTransient()) {
        throw e;
      }
      return false;
    }
  }

  /** Passes the entries with the given hashes to a visitor, until the visitor returns false. */
  void find(Set<Integer> hashes, int pageSize, Predicate<Entry> visitor) {
    visit(
        List.copyOf(hashes),
        0,
        pageSize,
        entry -> !hashes.contains(entry.hash) || visitor.test(entry));
  }

  /** Returns the given entries that the index lacks. */
  Set<Entry> absent(Collection<Entry> entries) {
    return entries.isEmpty() ? Set.of() : absent(entries, Reads.nonEmpty(log, first()));
  }

  private Set<Entry> absent(Collection<Entry> entries, Page first) {
    Set<Entry> absent = new TreeSet<>(entries);
    if (!first.events().isEmpty()) {
      // A query also returns the records of a deleted index, but only until the next scavenge.
      long from = first.events().getFirst().position();
      visit(
          entries.stream().map(Entry::block).distinct().map(TagIndex::hashOf).toList(),
          from,
          BATCH,
          entry -> {
            absent.remove(entry);
            return !absent.isEmpty();
          });
    }
    return absent;
  }

  /** Adds the entries that the index lacks, and returns its last record. */
  History.Mark add(Collection<Entry> entries) {
    List<Entry> sorted =
        entries.stream().sorted(Comparator.comparingLong(Entry::position)).toList();
    batches(sorted, Read.MAX_EVENTS).forEach(this::append);
    return Objects.requireNonNull(markOf(first().backwards()), "the index has just been deleted");
  }

  private void append(List<Entry> entries) {
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      Page first = Reads.nonEmpty(log, first());
      Set<Entry> absent = absent(entries, first);
      if (absent.isEmpty()) {
        return;
      }
      // Another instance may be adding the same entries. Duplicates are better than no progress.
      ExpectedRevision expected = attempt == ATTEMPTS ? ExpectedRevision.ANY : unchanged(first);
      AppendResult result = log.append(Append.to(STREAM, expected, records(absent)));
      if (result instanceof AppendResult.Written) {
        return;
      }
    }
    throw new EventLogException(
        EventLogException.Kind.INVALID, "stream " + STREAM + " was permanently deleted");
  }

  static ExpectedRevision unchanged(Page stream) {
    return stream.last() == Page.NONE
        ? ExpectedRevision.NO_STREAM
        : ExpectedRevision.exactly(stream.last());
  }

  private List<ProposedEvent> records(Set<Entry> entries) {
    Map<Long, Map<Integer, List<Long>>> blocks = new TreeMap<>();
    for (Entry entry : entries) {
      blocks
          .computeIfAbsent(entry.block(), _ -> new TreeMap<>())
          .computeIfAbsent(entry.hash, _ -> new ArrayList<>())
          .add(entry.position);
    }
    List<ProposedEvent> records = new ArrayList<>();
    blocks.forEach((block, positions) -> {
      for (var batch : batches(List.copyOf(positions.entrySet()), MAX_TAGS - 1)) {
        Set<String> tags = new TreeSet<>(singleTag(hashOf(block)));
        ObjectNode data = JsonMapper.shared().createObjectNode();
        ArrayNode rows = data.putArray("entries");
        for (var hash : batch) {
          tags.addAll(singleTag(hash.getKey()));
          hash.getValue().forEach(rows.addArray().add(hash.getKey())::add);
        }
        records.add(event(TYPE, data, List.copyOf(tags)));
      }
    });
    return records;
  }

  static ProposedEvent event(String type, JsonNode data, List<String> tags) {
    return new ProposedEvent(
        UUID.randomUUID(),
        type,
        ContentType.JSON,
        JsonMapper.shared().writeValueAsBytes(data),
        new byte[0],
        tags);
  }

  private void visit(List<Integer> hashes, long from, int pageSize, Predicate<Entry> visitor) {
    for (List<Integer> batch : batches(hashes, BATCH)) {
      List<EventQuery.Item> items = new ArrayList<>();
      for (int hash : batch) {
        items.add(new EventQuery.Item(List.of(), singleTag(hash)));
        items.add(new EventQuery.Item(List.of(), pairOfTags(hash)));
      }
      var query = new EventQuery(items);
      Read read = Read.matching(query).upToDate().from(from).atMost(pageSize);
      Page page;
      do {
        page = log.read(read);
        for (RecordedEvent record : page.events()) {
          boolean continues = entriesOf(record).stream().allMatch(visitor);
          if (!continues) {
            return;
          }
        }
        read = read.from(page.next());
      } while (!page.end());
    }
  }

  private static List<Entry> entriesOf(RecordedEvent record) {
    List<Entry> entries = new ArrayList<>();
    if (record.stream().equals(STREAM)) {
      for (JsonNode row : StreamMetadata.parse(record.event().data()).path("entries")) {
        for (int i = 1; i < row.size(); i++) {
          entries.add(new Entry(row.path(0).asInt(-1), row.path(i).asLong(-1)));
        }
      }
    }
    return entries;
  }

  /** A copy of the log can lack all tags, and its records are then useless. */
  private History.@Nullable Mark markOf(Read read) {
    return Reads.nonEmpty(log, read).events().stream()
        .filter(record -> !record.event().tags().isEmpty())
        .map(record -> new History.Mark(record.position(), record.id(), STREAM, record.revision()))
        .findFirst()
        .orElse(null);
  }

  private static Read first() {
    return Read.stream(STREAM).upToDate().atMost(1);
  }

  private static int hashOf(long block) {
    return LateTag.hash("block", Long.toString(block));
  }

  private static List<String> singleTag(int hash) {
    return List.of("trimaran:late-hash:" + hash);
  }

  /**
   * Returns a tag for each half of a hash, which releases up to 0.8.0 have stored outside
   * PostgreSQL. About one in 4,000 unrelated records has both tags.
   */
  private static List<String> pairOfTags(int hash) {
    return Stream.of(hash % DISTINCT_TAGS, hash / DISTINCT_TAGS)
        .distinct()
        .map(half -> "trimaran:late:" + half)
        .toList();
  }

  private static <T> List<List<T>> batches(List<T> all, int size) {
    List<List<T>> batches = new ArrayList<>();
    for (int i = 0; i < all.size(); i += size) {
      batches.add(all.subList(i, Math.min(all.size(), i + size)));
    }
    return batches;
  }
}
