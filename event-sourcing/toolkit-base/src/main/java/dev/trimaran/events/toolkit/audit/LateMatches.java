package dev.trimaran.events.toolkit.audit;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The positions in a range of the log at which an event may match a query through a late tag. */
final class LateMatches {
  private static final long FIRST_BUDGET = 8;

  /** One record of the index can exhaust a budget, so a plan reads small pages. */
  private static final int PAGES_PER_BUDGET = 4;

  /**
   * A superset of an item's late matches: the index entries of some hashes, and the matches of
   * another item.
   */
  private record Plan(Set<Integer> hashes, EventQuery.@Nullable Item stored) {}

  /** Keeps the lowest positions of the range, and counts the positions that it is offered. */
  private final class Candidates {
    private final NavigableSet<Long> positions = new TreeSet<>();
    private long offered;

    /** Returns the number of positions that have been offered. */
    long offer(long position) {
      if (covers(position)) {
        positions.add(position);
      }
      if (positions.size() > maxPositions) {
        positions.removeLast();
      }
      offered++;
      return offered;
    }
  }

  private final EventLog log;
  private final List<LateTag> witnesses;

  /** The range ends early if it has more positions, which bounds the memory of a decision. */
  private final int maxPositions;

  private final long from;
  private long end;
  private final Set<String> types = new TreeSet<>();
  private final Candidates all = new Candidates();
  private boolean needsScan;

  LateMatches(EventLog log, List<LateTag> witnesses, long from, long end, int maxPositions) {
    this.maxPositions = maxPositions;
    this.log = log;
    this.witnesses = witnesses;
    this.from = from;
    this.end = end;
  }

  /**
   * Looks up a query, and returns false if the log has lost the index that the findings rely on.
   */
  boolean find(EventQuery query, AuditFindings findings) {
    Set<Integer> hashes = new HashSet<>();
    for (EventQuery.Item item : query.items()) {
      item.tags().forEach(tag -> types.addAll(typesThatMayLack(item, tag)));
      hashes.addAll(hashes(item, item.tags()));
    }
    if (hashes.isEmpty()) {
      return true;
    }
    // Entries move from memory into the index, so the index must be read second.
    AuditFindings.Hints hints = findings.hints(hashes);
    if (hints.needsScan()) {
      needsScan = true;
      return true;
    }
    Set<Integer> ofSingleTags = new HashSet<>();
    for (EventQuery.Item item : query.items()) {
      if (item.tags().size() > 1) {
        findIntersection(item, hints);
      } else {
        ofSingleTags.addAll(hashes(item, item.tags()));
      }
    }
    collect(new Plan(ofSingleTags, null), hints, Long.MAX_VALUE);
    if (all.positions.size() == maxPositions) {
      end = all.positions.last() + 1;
    }
    needsScan = !new TagIndex(log).reaches(hints.index());
    return !needsScan;
  }

  /**
   * A late match lacks one of the item's tags, and has each tag either stored or late. Each of
   * these facts gives a plan. Trying all plans with a growing budget finds the cheapest one.
   */
  private void findIntersection(EventQuery.Item item, AuditFindings.Hints hints) {
    List<Plan> plans = new ArrayList<>(List.of(new Plan(hashes(item, item.tags()), null)));
    for (String tag : item.tags()) {
      plans.add(
          new Plan(hashes(item, List.of(tag)), new EventQuery.Item(item.types(), List.of(tag))));
    }
    for (long budget = FIRST_BUDGET; ; budget *= 4) {
      for (Plan plan : plans) {
        boolean isCollected = collect(plan, hints, budget);
        if (isCollected) {
          return;
        }
      }
    }
  }

  /** Adds the positions of a plan, or returns false if they exceed the budget. */
  private boolean collect(Plan plan, AuditFindings.Hints hints, long budget) {
    var found = new Candidates();
    int pageSize = (int) Math.min(budget / PAGES_PER_BUDGET, AuditFindings.PAGE_EVENTS);
    hints.pending().stream()
        .filter(entry -> plan.hashes.contains(entry.hash()))
        .forEach(entry -> found.offer(entry.position()));
    if (hints.index() != null) {
      new TagIndex(log)
          .find(plan.hashes, pageSize, entry -> found.offer(entry.position()) < budget);
    }
    long next = from;
    while (plan.stored != null && next < end && found.offered < budget) {
      Page page =
          log.read(
              Read.matching(new EventQuery(List.of(plan.stored)))
                  .upToDate()
                  .from(next)
                  .atMost(pageSize));
      page.events().forEach(event -> found.offer(event.position()));
      next = page.end() ? end : page.next();
    }
    if (found.offered >= budget) {
      return false;
    }
    found.positions.forEach(all::offer);
    return true;
  }

  private Set<Integer> hashes(EventQuery.Item item, List<String> tags) {
    Set<Integer> hashes = new HashSet<>();
    for (String tag : tags) {
      typesThatMayLack(item, tag).forEach(type -> hashes.add(LateTag.hash(type, tag)));
    }
    return hashes;
  }

  private List<String> typesThatMayLack(EventQuery.Item item, String tag) {
    return witnesses.stream()
        .map(LateTag::type)
        .distinct()
        .filter(type -> item.types().isEmpty() || item.types().contains(type))
        .filter(type -> AuditFindings.covers(witnesses, type, LateTag.kind(type, tag)))
        .toList();
  }

  boolean covers(long position) {
    return position >= from && position < end;
  }

  /** Returns the first position after the range. */
  long end() {
    return end;
  }

  NavigableSet<Long> positions() {
    return all.positions;
  }

  /** Returns the types whose events may lack a tag of the query. */
  List<String> types() {
    return List.copyOf(types);
  }

  /** Returns whether the positions are unknown, so that all events of the types must be read. */
  boolean needsScan() {
    return needsScan;
  }
}
