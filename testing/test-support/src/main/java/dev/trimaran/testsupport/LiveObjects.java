package dev.trimaran.testsupport;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The strongly reachable objects of a heap. Objects that can be reached only through a bounded
 * structure, such as a cache, are counted separately. Otherwise the arrays and strings of a cache
 * that is still filling would hide a leak of these classes.
 */
public final class LiveObjects {
  /**
   * A class of objects.
   *
   * @param holder the nearest class of Trimaran on a shortest path to them, or else the path's root
   */
  public record Kind(String type, String holder) {}

  private record Visit(HeapDump.Item item, String holder) {}

  private final Map<Kind, Long> counts = new HashMap<>();
  private final Map<Kind, Long> bytes = new HashMap<>();
  private final Map<String, Long> boundedBytes = new HashMap<>();

  /** Consumes the dump's items, so that each is visited once. */
  LiveObjects(HeapDump dump, Pattern bounded) {
    Map<String, Boolean> matches = new HashMap<>();
    Predicate<String> isBounded =
        type -> matches.computeIfAbsent(type, bounded.asMatchPredicate()::test);
    Queue<Visit> open = new ArrayDeque<>();
    Queue<Visit> deferred = new ArrayDeque<>();
    for (HeapDump.Root root : dump.roots) {
      reach(dump, root.id(), root.holder(), isBounded.test(root.holder()) ? deferred : open);
    }
    while (!open.isEmpty()) {
      Visit visit = open.remove();
      String type = dump.typeOf(visit.item());
      if (isBounded.test(type)) {
        deferred.add(new Visit(visit.item(), type));
        continue;
      }
      var kind = new Kind(type, visit.holder());
      counts.merge(kind, 1L, Long::sum);
      bytes.merge(kind, (long) visit.item().bytes(), Long::sum);
      String holder = type.startsWith("dev.trimaran.") ? type : visit.holder();
      dump.forEachReference(visit.item(), id -> reach(dump, id, holder, open));
    }
    while (!deferred.isEmpty()) {
      Visit visit = deferred.remove();
      boundedBytes.merge(visit.holder(), (long) visit.item().bytes(), Long::sum);
      dump.forEachReference(visit.item(), id -> reach(dump, id, visit.holder(), deferred));
    }
  }

  private static void reach(HeapDump dump, long id, String holder, Queue<Visit> queue) {
    HeapDump.Item item = dump.items.remove(id);
    if (item != null) {
      queue.add(new Visit(item, holder));
    }
  }

  /** Returns the number of objects outside the bounded structures. */
  public Map<Kind, Long> counts() {
    return counts;
  }

  /** Returns the size of the same objects, without headers and with 8 bytes for a reference. */
  public Map<Kind, Long> bytes() {
    return bytes;
  }

  /** Returns the size of the bounded structures, by their class. */
  public Map<String, Long> boundedBytes() {
    return boundedBytes;
  }
}
