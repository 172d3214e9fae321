package dev.trimaran.events.toolkit.audit;

import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.worker.history.History;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The state of an audit in memory. Each late tag before the end of a history is in the stored
 * index, among the pending entries, or in the gap. Surplus entries are harmless, so a rollback only
 * discards histories. The class is thread-safe and does no I/O.
 */
final class AuditFindings {
  /** A smaller log is audited at each start, and gets no records that its users did not write. */
  static final int PAGE_EVENTS = 1_000;

  static final int MAX_PENDING = 20_000;
  private static final int MAX_HISTORIES = 8;

  /** A type with this many witnesses is assumed to lack tags of any kind. */
  private static final int MAX_KINDS = 8;

  /** The positions, both inclusive, between which entries were dropped before they were stored. */
  record Gap(long first, long last) {}

  /**
   * The places to look for some hashes. If a hash may be in the gap, only a scan finds its events.
   */
  record Hints(List<TagIndex.Entry> pending, History.@Nullable Mark index, boolean needsScan) {}

  /** The state to save. A checkpoint must not be saved while there is a gap. */
  record Unsaved(
      List<TagIndex.Entry> pending,
      History.@Nullable Mark index,
      List<LateTag> witnesses,
      long events,
      boolean hasGap) {}

  private final AuditCheckpoint origin;
  private final List<LateTag> witnesses;

  /**
   * Newest first. The older histories survive the rollback of events that a transaction has read.
   */
  private final List<History> histories = new ArrayList<>();

  private final NavigableSet<TagIndex.Entry> pending = new TreeSet<>();

  /** The hashes in the gap, which take at most 2 MiB. */
  private BitSet dropped = new BitSet();

  private @Nullable Gap gap;
  private History.@Nullable Mark index;
  private boolean isComplete;

  /** The number of audited events between the origin and {@link #countedEnd}. */
  private long events;

  private long countedEnd;
  private long savedEvents;
  private int savedWitnesses;

  /** Whether a pass has ended or the gap has shrunk since the last save. */
  private boolean hasMilestone;

  /**
   * The number of positions before the origin's end that have been reviewed, from its cursor on.
   */
  private long reviewed;

  AuditFindings(AuditCheckpoint origin) {
    this.origin = origin;
    witnesses = new ArrayList<>(origin.witnesses());
    savedWitnesses = witnesses.size();
    histories.add(origin.history());
    index = origin.index();
  }

  /** Returns the checkpoint from which the audit began. Other code may have produced it. */
  AuditCheckpoint origin() {
    return origin;
  }

  /** Returns the start of a new pass, after a late tag was found that the origin does not cover. */
  synchronized AuditFindings restartedBy(LateTag witness) {
    List<LateTag> all = new ArrayList<>(witnesses);
    all.add(witness);
    return new AuditFindings(AuditCheckpoint.empty(all));
  }

  /**
   * Returns a late tag of a new kind, which the code that produced the origin may not have known.
   */
  synchronized @Nullable LateTag signOfChange(List<LateTag> late) {
    return needsReview() ? late.stream().filter(this::isNewKind).findFirst().orElse(null) : null;
  }

  private boolean isNewKind(LateTag tag) {
    return !tag.isErased() && !covers(witnesses, tag.type(), tag.kind());
  }

  synchronized List<History> histories() {
    return List.copyOf(histories);
  }

  synchronized long end() {
    return histories.getFirst().end();
  }

  /** Returns whether the furthest page has reached the end of the log. */
  synchronized boolean isComplete() {
    return isComplete;
  }

  synchronized boolean isLarge() {
    return origin.end() > 0 || events >= PAGE_EVENTS;
  }

  /** Records an audited page, and discards the histories that the log has contradicted. */
  synchronized void advance(Page page, List<LateTag> late, History reached, List<History> lost) {
    add(late);
    // An empty history fits any log, so it would hide that the log is another one.
    histories.removeIf(history -> history.end() == 0 || lost.contains(history));
    if (histories.isEmpty() || reached.end() > end()) {
      histories.addFirst(reached);
    }
    if (histories.size() > MAX_HISTORIES) {
      histories.removeLast();
    }
    if (reached.end() == end()) {
      hasMilestone |= page.end() && !isComplete && events > 0;
      isComplete = page.end();
    }
    events += page.events().stream().filter(event -> event.position() >= countedEnd).count();
    countedEnd = Math.max(countedEnd, reached.end());
  }

  synchronized void add(List<LateTag> late) {
    if (pending.size() > MAX_PENDING) {
      dropPending();
    }
    for (LateTag tag : late) {
      pending.add(tag.entry());
      if (isNewKind(tag)) {
        witnesses.add(tag);
      }
    }
  }

  private void dropPending() {
    long first = gap == null ? Long.MAX_VALUE : gap.first;
    long last = gap == null ? 0 : gap.last;
    for (TagIndex.Entry entry : pending) {
      dropped.set(entry.hash());
      first = Math.min(first, entry.position());
      last = Math.max(last, entry.position());
    }
    gap = new Gap(first, last);
    pending.clear();
  }

  synchronized @Nullable Gap gap() {
    return gap;
  }

  /** Records the first page of the gap, unless the gap has grown since the page was requested. */
  synchronized void fill(Gap requested, Page page, List<LateTag> late) {
    if (!requested.equals(gap)) {
      return;
    }
    late.forEach(tag -> pending.add(tag.entry()));
    hasMilestone = true;
    if (page.end() || page.next() > requested.last) {
      gap = null;
      dropped = new BitSet();
    } else {
      gap = new Gap(page.next(), requested.last);
    }
  }

  synchronized List<LateTag> witnesses() {
    return List.copyOf(witnesses);
  }

  /** Returns whether, according to the witnesses, events of a type can lack tags of a kind. */
  static boolean covers(List<LateTag> witnesses, String type, int kind) {
    int ofType = 0;
    for (LateTag witness : witnesses) {
      if (witness.type().equals(type)) {
        if (witness.kind() == kind) {
          return true;
        }
        ofType++;
      }
    }
    return ofType >= MAX_KINDS;
  }

  synchronized Hints hints(Set<Integer> hashes) {
    List<TagIndex.Entry> found = new ArrayList<>();
    for (int hash : hashes) {
      found.addAll(pending.subSet(new TagIndex.Entry(hash, 0), new TagIndex.Entry(hash + 1, 0)));
    }
    return new Hints(found, index, hashes.stream().anyMatch(dropped::get));
  }

  synchronized boolean isSaveDue() {
    return isLarge()
        && (hasMilestone
            || events - savedEvents >= PAGE_EVENTS
            || witnesses.size() > savedWitnesses);
  }

  synchronized Unsaved unsaved() {
    return new Unsaved(List.copyOf(pending), index, witnesses(), events, gap != null);
  }

  synchronized void markSaved(Unsaved saved, History.@Nullable Mark lastRecord) {
    saved.pending.forEach(pending::remove);
    index = lastRecord;
    savedEvents = saved.events;
    savedWitnesses = saved.witnesses.size();
    hasMilestone &= events > saved.events || (saved.hasGap && gap == null);
  }

  /**
   * The tagging code cannot change while it runs, so one round over the origin's events suffices.
   */
  synchronized boolean needsReview() {
    return reviewed < origin.end();
  }

  synchronized long cursor() {
    return origin.end() == 0 ? 0 : (origin.cursor() + reviewed) % origin.end();
  }

  /** Records the review of a page that begins at the cursor. */
  synchronized void markReviewed(Page page) {
    long next = page.end() ? origin.end() : Math.min(page.next(), origin.end());
    reviewed += next - cursor();
  }
}
