package dev.trimaran.events.toolkit.audit;

import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.serialization.Shredded;
import dev.trimaran.events.toolkit.worker.history.HistoryReader;
import dev.trimaran.events.toolkit.worker.history.LostHistoryException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Loads, checks and saves the results of audits. Each declared tagging has a stream, whose last
 * record has one checkpoint for each set of witnesses. An instance uses only a checkpoint whose
 * witnesses its own code reproduces, so an old release cannot advance the checkpoint of a new one.
 */
record AuditCheckpoints(EventLog log, Tagging tagging) {
  private static final String TYPE = "TrimaranTagAudit";
  private static final int MAX_CHECKPOINTS = 8;
  private static final int ATTEMPTS = 5;
  private static final int SAMPLE_PLACES = 8;
  private static final int SAMPLE_EVENTS = 10;
  private static final int SAMPLE_OLDEST_EVENTS = 100;

  /** Returns the stored result if a sample confirms it, and otherwise the start of a new pass. */
  AuditFindings load() {
    Page page;
    try {
      page = latest();
    } catch (EventLogException e) {
      if (e.isTransient()) {
        throw e;
      }
      return new AuditFindings(AuditCheckpoint.empty(List.of()));
    }
    List<AuditCheckpoint> stored = parse(page);
    stored.sort(
        Comparator.<AuditCheckpoint>comparingInt(each -> each.witnesses().size())
            .thenComparingLong(AuditCheckpoint::end)
            .reversed());
    for (AuditCheckpoint checkpoint : stored) {
      if (checkpoint.witnesses().stream().allMatch(this::isReproduced) && isOfThisLog(checkpoint)) {
        return check(new AuditFindings(checkpoint), sample(checkpoint.end()));
      }
    }
    return new AuditFindings(AuditCheckpoint.empty(List.of()));
  }

  /**
   * Returns the findings if their checkpoint covers the given tags, and otherwise the start of a
   * new pass.
   */
  AuditFindings check(AuditFindings findings, List<LateTag> found) {
    AuditCheckpoint origin = findings.origin();
    List<LateTag> expected =
        found.stream().filter(tag -> !tag.isErased() && tag.position() < origin.end()).toList();
    for (LateTag tag : expected) {
      if (!AuditFindings.covers(origin.witnesses(), tag.type(), tag.kind())) {
        return findings.restartedBy(tag);
      }
    }
    Set<TagIndex.Entry> absent =
        new TagIndex(log).absent(expected.stream().map(LateTag::entry).toList());
    return expected.stream()
        .filter(tag -> absent.contains(tag.entry()))
        .findFirst()
        .map(findings::restartedBy)
        .orElse(findings);
  }

  /** Examines the oldest and newest events of each type, and evenly spaced events in between. */
  private List<LateTag> sample(long end) {
    int oldest = Math.max(SAMPLE_EVENTS, SAMPLE_OLDEST_EVENTS / tagging.types().size());
    List<LateTag> late = new ArrayList<>(tagging.lateTagsOfOldest(log, oldest));
    List<Read> reads = new ArrayList<>();
    for (int place = 1; place < SAMPLE_PLACES; place++) {
      reads.add(tagging.read(SAMPLE_EVENTS).from(end / SAMPLE_PLACES * place));
    }
    for (String type : tagging.types()) {
      reads.add(Tagging.read(List.of(type), SAMPLE_EVENTS).backwards().from(Math.max(0, end - 1)));
    }
    reads.forEach(read -> late.addAll(tagging.lateTags(log.read(read).events())));
    return late;
  }

  /** An erased or scavenged witness counts as reproduced, so that an erasure causes no pass. */
  private boolean isReproduced(LateTag witness) {
    return log
        .read(Tagging.read(List.of(witness.type()), 1).from(witness.position()))
        .events()
        .stream()
        .filter(event -> event.position() == witness.position() && !Shredded.is(event))
        .allMatch(event -> tagging.lateTags(List.of(event)).contains(witness));
  }

  /** An import can copy a checkpoint into a log whose events have other positions. */
  private boolean isOfThisLog(AuditCheckpoint checkpoint) {
    try {
      new HistoryReader(log, tagging.read(1), null).verify(checkpoint.history());
    } catch (LostHistoryException e) {
      return false;
    } catch (EventLogException e) {
      if (e.kind() != EventLogException.Kind.DENIED) {
        throw e;
      }
      return false; // The checkpoint was written with other permissions.
    }
    return new TagIndex(log).reaches(checkpoint.index());
  }

  /**
   * Saves a checkpoint, unless another instance is further ahead.
   *
   * @param movesCursor false to keep the stored cursor
   */
  void save(AuditCheckpoint own, boolean movesCursor) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Page page = latest();
      List<AuditCheckpoint> all = parse(page);
      AuditCheckpoint stored =
          all.stream()
              .filter(each -> each.witnesses().equals(own.witnesses()))
              .findFirst()
              .orElse(own);
      AuditCheckpoint furthest = stored.end() > own.end() && isOfThisLog(stored) ? stored : own;
      AuditCheckpoint merged = furthest.withCursor(movesCursor ? own.cursor() : stored.cursor());
      if (all.contains(merged)) {
        return;
      }
      all.remove(stored);
      all.sort(Comparator.comparingLong(AuditCheckpoint::end).reversed());
      all.addFirst(merged);
      if (page.last() == Page.NONE) {
        log.append(Append.limit(stream(), 1));
      }
      JsonNode data = AuditCheckpoint.toJson(all.subList(0, Math.min(all.size(), MAX_CHECKPOINTS)));
      AppendResult result =
          log.append(
              Append.to(
                  stream(),
                  TagIndex.unchanged(page),
                  List.of(TagIndex.event(TYPE, data, List.of()))));
      if (result instanceof AppendResult.Written) {
        return;
      }
    }
    // Other instances are saving their results, and this instance saves again after its next page.
  }

  private Page latest() {
    return Reads.nonEmpty(log, Read.stream(stream()).upToDate().backwards().atMost(1));
  }

  private static List<AuditCheckpoint> parse(Page page) {
    List<AuditCheckpoint> all = new ArrayList<>();
    page.events().forEach(record -> all.addAll(AuditCheckpoint.parse(record.event().data())));
    return all;
  }

  /** A query omits the streams that its user may not read, so a result holds for only one user. */
  private String stream() {
    String user = log.user();
    return TagIndex.STREAM + ":" + tagging.key() + (user.isEmpty() ? "" : ":" + user);
  }
}
