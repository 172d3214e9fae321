package dev.trimaran.events.toolkit.snapshot;

import java.util.ArrayList;
import java.util.List;

/**
 * The list of commands in a snapshot, oldest first. Besides IDs, the list can have a pointer into
 * the {@link CommandIndex}, which covers all commands before the pointer. The pointer has the size
 * of an ID, so it can also occur in a list that release 0.5.0 has extended.
 *
 * @param isComplete whether the list has all IDs of the state
 */
record CommandList(List<Long> entries, boolean isComplete) {

  static final CommandList EMPTY = new CommandList(List.of(), true);

  /** The number of IDs that a snapshot normally lists. */
  private static final int RECENT_IDS = 256;

  /** Leaves room for the pointer and the pin. */
  private static final int MAX_ENTRIES = KnownCommands.MAX_IDS + 2;

  /** An entry that prevents the list from being shortened, until newer IDs evict the entry. */
  private static final long PIN = 1;

  static CommandList of(KnownCommands commands) {
    return new CommandList(KnownCommands.decode(commands.save()), commands.isComplete());
  }

  long pointer() {
    return entries.stream()
        .filter(entry -> !isComplete && CommandIndex.isPointer(entry))
        .findFirst()
        .orElse(CommandIndex.NONE);
  }

  /** Returns whether some IDs are neither in the list nor covered by its pointer. */
  boolean hasGap() {
    return !isComplete && pointer() == CommandIndex.NONE;
  }

  boolean isIndexDue() {
    return hasGap() || unindexed().size() > RECENT_IDS;
  }

  List<Long> ids() {
    return idsFrom(0);
  }

  List<Long> unindexed() {
    return idsFrom(entries.indexOf(pointer()) + 1);
  }

  private List<Long> idsFrom(int first) {
    return entries.stream().skip(first).filter(entry -> entry < 0).toList();
  }

  CommandList pinned() {
    return entries.isEmpty() || entries.contains(PIN) ? this : plus(List.of(PIN));
  }

  CommandList followedBy(CommandList later) {
    return later.isComplete ? plus(later.entries) : later;
  }

  /** Returns the list with a pointer that covers all of its IDs. */
  CommandList indexedAt(long pointer) {
    List<Long> others = entries.stream().filter(entry -> !CommandIndex.isPointer(entry)).toList();
    return new CommandList(others, false).plus(List.of(pointer));
  }

  /** Omits old IDs that the index has. */
  CommandList shortened() {
    boolean canShorten = !isComplete && !isIndexDue() && !entries.contains(PIN);
    return canShorten ? newest(RECENT_IDS + 1) : this;
  }

  private CommandList plus(List<Long> later) {
    List<Long> all = new ArrayList<>(entries);
    all.addAll(later);
    return new CommandList(all, isComplete).newest(MAX_ENTRIES);
  }

  private CommandList newest(int count) {
    int size = entries.size();
    return size <= count ? this : new CommandList(entries.subList(size - count, size), false);
  }
}
