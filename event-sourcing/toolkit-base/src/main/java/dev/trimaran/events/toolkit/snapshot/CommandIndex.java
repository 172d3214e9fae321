package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.KnownEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The IDs of a stream's older commands, as a hash trie in a stream of its own.
 *
 * <pre>
 *   snapshot --> [0][1] ... [f] root     a group: 16 consecutive events, one for each hex digit
 *                    |
 *                    +--> [0][1] ... [f]
 * </pre>
 *
 * <p>A node buffers IDs until it is full, and then passes all of them to its children, so that many
 * IDs share the cost of a write. A search reads one node of each level. An update appends new
 * groups and changes none, so a pointer always stands for the same set, and is valid for exactly as
 * long as the snapshot that contains it.
 */
final class CommandIndex {

  /** The pointer to an empty set. */
  static final long NONE = 0;

  private static final int DIGIT_BITS = 4;
  private static final int FANOUT = 1 << DIGIT_BITS;

  // A pointer has the bits 01, the revision of a group, and random bits that identify the group.
  private static final long POINTER_BIT = 1L << 62;
  private static final int RANDOM_BITS = 24;

  private record Node(long group, long children, byte[] ids) {
    static final Node EMPTY = new Node(NONE, NONE, new byte[0]);

    Node {
      Checks.argument(ids.length % Long.BYTES == 0, "the node is damaged");
    }
  }

  /**
   * The record that follows a top group.
   *
   * @param through the set has the IDs of all remaining events up to this event
   * @param base the pointer to an earlier set that this set includes
   */
  record Root(long top, KnownEvent through, long base) {
    Root {
      Objects.requireNonNull(through);
    }
  }

  /** A new set, which exists once its write has been appended. */
  record Update(Root root, StreamAppend write) {}

  /** A record of the index is gone or unreadable. */
  static final class DamagedException extends Exception {
    private static final long serialVersionUID = 1;
  }

  private final SideStream records;

  CommandIndex(EventLog log, String stream) {
    records = new SideStream(log, StoredSnapshot.streamOf("ids", stream));
  }

  String name() {
    return records.name();
  }

  /** An ID is never a pointer, because its variant (RFC 9562, section 4.1) has the bits 10. */
  static boolean isPointer(long entry) {
    return entry >= POINTER_BIT;
  }

  boolean contains(long top, long id) throws DamagedException {
    long group = top;
    for (int level = 0; group != NONE; level++) {
      Node node = read(group, digit(id, level), 1).getFirst();
      if (KnownCommands.decode(node.ids()).contains(id)) {
        return true;
      }
      group = node.children();
    }
    return false;
  }

  Root root(long top) throws DamagedException {
    Root root = rootIn(records.read(revisionOf(top) + FANOUT, 1));
    if (root == null || root.top() != top) {
      throw new DamagedException();
    }
    return root;
  }

  /** Returns the newest root, which may describe events that have since been deleted. */
  @Nullable Root newestRoot() {
    return rootIn(records.readNewest().events());
  }

  private static @Nullable Root rootIn(List<RecordedEvent> events) {
    return events.isEmpty() ? null : SideStream.parse(events.getFirst(), Root.class);
  }

  Update add(long top, Collection<Long> ids, KnownEvent through, long base)
      throws DamagedException {
    SideStream.Batch batch = records.newBatch();
    var root = new Root(addToGroup(top, ids, 0, batch), through, base);
    batch.add(root, new byte[0]);
    return new Update(root, batch.write());
  }

  /** Adds a copy of a group with further IDs to the batch, and returns the pointer to the copy. */
  private long addToGroup(long group, Collection<Long> added, int level, SideStream.Batch batch)
      throws DamagedException {
    List<Node> old =
        group == NONE ? Collections.nCopies(FANOUT, Node.EMPTY) : read(group, 0, FANOUT);
    List<Set<Long>> ids = new ArrayList<>();
    old.forEach(node -> ids.add(new LinkedHashSet<>(KnownCommands.decode(node.ids()))));
    added.forEach(id -> ids.get(digit(id, level)).add(id));
    long[] children = old.stream().mapToLong(Node::children).toArray();
    for (int digit = 0; digit < FANOUT; digit++) {
      if (ids.get(digit).size() > capacity(digit)) {
        children[digit] = addToGroup(children[digit], ids.get(digit), level + 1, batch);
        ids.get(digit).clear();
      }
    }
    long random = ThreadLocalRandom.current().nextInt(1 << RANDOM_BITS);
    long copy = POINTER_BIT | (batch.nextRevision() << RANDOM_BITS) | random;
    for (int digit = 0; digit < FANOUT; digit++) {
      batch.add(new Node(copy, children[digit], KnownCommands.encode(ids.get(digit))), new byte[0]);
    }
    return copy;
  }

  /**
   * Siblings fill at the same rate. With equal capacities, one update would rewrite a whole level.
   */
  private static int capacity(int digit) {
    return 128 + 8 * digit;
  }

  private List<Node> read(long group, int firstDigit, int count) throws DamagedException {
    List<Node> nodes = new ArrayList<>();
    for (RecordedEvent event : records.read(revisionOf(group) + firstDigit, count)) {
      Node node = SideStream.parse(event, Node.class);
      // Children precede their parent, so every search ends.
      if (node != null && node.group() == group && node.children() < group) {
        nodes.add(node);
      }
    }
    if (nodes.size() != count) {
      throw new DamagedException();
    }
    return nodes;
  }

  private static long revisionOf(long pointer) {
    return (pointer & ~POINTER_BIT) >>> RANDOM_BITS;
  }

  private static int digit(long id, int level) {
    return (int) (id >>> (DIGIT_BITS * level)) & (FANOUT - 1);
  }
}
