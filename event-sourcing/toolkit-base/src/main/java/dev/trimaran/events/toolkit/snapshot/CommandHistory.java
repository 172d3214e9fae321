package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.events.toolkit.limits.EventIds;
import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.KnownEvent;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.snapshot.CommandIndex.DamagedException;
import dev.trimaran.events.toolkit.snapshot.CommandIndex.Root;
import dev.trimaran.events.toolkit.snapshot.CommandIndex.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The commands in a state during one session. A command before the snapshot is found in the
 * snapshot's list, in the index or, if they have a gap, in the stream.
 */
final class CommandHistory {

  /** Limits the memory and the size of an append while a long stream is being indexed. */
  private static final int MAX_BATCH_IDS = 32_768;

  /** The list for a new snapshot, and the writes that must be in the snapshot's append. */
  record Prepared(CommandList list, List<StreamAppend> writes) {}

  private final SnapshotStore store;
  private final EventLog log;
  private final String stream;
  private final CommandIndex index;
  private final KnownCommands applied = new KnownCommands();
  private CommandList inherited = CommandList.EMPTY;
  private long snapshotRevision = Page.NONE;
  private boolean isOfEarlierRelease;
  private boolean isDamaged;

  CommandHistory(SnapshotStore store, String stream) {
    this.store = store;
    this.log = store.log();
    this.stream = stream;
    this.index = new CommandIndex(log, stream);
  }

  void inherit(StoredSnapshot snapshot, boolean isTruncated) {
    StoredSnapshot.Saved saved = snapshot.saved();
    if (saved == null) {
      return;
    }
    inherited = new CommandList(KnownCommands.decode(saved.commands()), saved.all());
    snapshotRevision = saved.revision();
    isOfEarlierRelease = snapshot.provenance() == null;
    if (isOfEarlierRelease && isTruncated) {
      // That release may still be running, and finds truncated commands only in the list.
      inherited = inherited.pinned();
    }
  }

  void applied(RecordedEvent event) {
    if (isOfCommand(event)) {
      applied.add(event.id());
    }
  }

  private static boolean isOfCommand(RecordedEvent event) {
    return event.id().version() == 3 && event.id().variant() == 2;
  }

  /** Returns whether commands stay expensive until the snapshot is replaced. */
  boolean lacksIndex() {
    return isDamaged || (isOfEarlierRelease && inherited.isIndexDue());
  }

  boolean isInSnapshot(UUID event) {
    long id = event.getLeastSignificantBits();
    boolean isListed = inherited.entries().contains(id);
    if (isListed || inherited.isComplete()) {
      return isListed;
    }
    try {
      if (!inherited.hasGap()) {
        return index.contains(inherited.pointer(), id);
      }
      Root root = bestRoot();
      if (root != null) {
        return index.contains(root.top(), id) || isInStream(event, root.through().revision() + 1);
      }
    } catch (DamagedException e) {
      markDamaged();
    } catch (EventLogException e) {
      if (e.kind() != EventLogException.Kind.DENIED || (!inherited.hasGap() && isTruncated())) {
        throw e;
      }
      warnOfRejection(e);
    }
    return isInStream(event, 0);
  }

  private boolean isInStream(UUID id, long first) {
    for (long next = first; next <= snapshotRevision; ) {
      Page page = log.read(Read.stream(stream).from(next));
      if (page.events().stream().anyMatch(event -> EventIds.isSame(event.id(), id))) {
        return true;
      }
      next = page.end() ? Long.MAX_VALUE : page.next();
    }
    return false;
  }

  boolean isIndexDue() {
    return isDamaged || list().isIndexDue();
  }

  private CommandList list() {
    return inherited.followedBy(CommandList.of(applied));
  }

  Prepared withoutIndexing() {
    return new Prepared(list().shortened(), List.of());
  }

  /** Indexes all IDs up to an event. Returns null if another session has changed the index. */
  @Nullable Prepared indexThrough(KnownEvent last) {
    try {
      CommandList list = list();
      long pointer = list.pointer();
      return pointer == CommandIndex.NONE || isDamaged
          ? indexFrom(bestRoot(), last)
          : prepared(index.add(pointer, list.unindexed(), last, pointer));
    } catch (DamagedException e) {
      if (isDamaged) {
        throw new IllegalStateException(
            "stream " + index.name() + " keeps losing events; remove its retention limit", e);
      }
      markDamaged();
      return indexThrough(last);
    }
  }

  /**
   * Reads the missing IDs from the stream. Each full batch is appended at once, so that another
   * session can continue after a failure.
   */
  private @Nullable Prepared indexFrom(@Nullable Root root, KnownEvent last)
      throws DamagedException {
    long base = inherited.pointer();
    if (root == null && list().isComplete()) {
      return prepared(index.add(CommandIndex.NONE, list().ids(), last, base));
    }
    long top = root == null ? CommandIndex.NONE : root.top();
    long next = root == null ? 0 : root.through().revision() + 1;
    List<Long> ids = new ArrayList<>();
    while (next <= last.revision()) {
      Page page = log.read(Read.stream(stream).from(next));
      List<RecordedEvent> events =
          page.events().stream().filter(event -> event.revision() <= last.revision()).toList();
      events.stream()
          .filter(CommandHistory::isOfCommand)
          .forEach(event -> ids.add(event.id().getLeastSignificantBits()));
      if (ids.size() >= MAX_BATCH_IDS) {
        Update update = index.add(top, ids, KnownEvent.of(events.getLast()), base);
        AppendResult result = log.append(new Append(List.of(update.write()), null));
        if (!(result instanceof AppendResult.Written)) {
          return null;
        }
        top = update.root().top();
        ids.clear();
      }
      next = page.end() ? Long.MAX_VALUE : page.next();
    }
    if (isTruncated()) {
      ids.addAll(inherited.ids());
      ids.addAll(CommandList.of(applied).ids());
    }
    return ids.isEmpty() && top != CommandIndex.NONE
        ? new Prepared(list().indexedAt(top).shortened(), List.of())
        : prepared(index.add(top, ids, last, base));
  }

  private Prepared prepared(Update update) {
    return new Prepared(list().indexedAt(update.root().top()).shortened(), List.of(update.write()));
  }

  /**
   * Prefers the newest root, so that a new schema or a failed save does not repeat the indexing.
   */
  private @Nullable Root bestRoot() throws DamagedException {
    if (isDamaged) {
      return null;
    }
    long own = inherited.pointer();
    Root newest = index.newestRoot();
    if (newest != null
        && (own == CommandIndex.NONE || newest.base() == own)
        && new TruncatedStream(log, stream, firstPage()).continues(newest.through())) {
      return newest;
    }
    return own == CommandIndex.NONE ? null : index.root(own);
  }

  private boolean isTruncated() {
    return TruncatedStream.firstRevision(firstPage()) > 0;
  }

  private Page firstPage() {
    return Reads.nonEmpty(log, Read.stream(stream).atMost(1));
  }

  private void markDamaged() {
    isDamaged = true;
    store.warnOnce(
        "the command IDs in stream "
            + index.name()
            + " are missing or damaged, and will be rebuilt from the remaining events. Commands"
            + " whose events were truncated may no longer be recognized. Do not delete or limit"
            + " that stream");
  }

  void warnOfRejection(EventLogException cause) {
    store.warnOnce(
        "index " + cause.kind(),
        "commands with an ID may read all of stream "
            + stream
            + " until the application can read and write stream "
            + index.name()
            + ": "
            + cause.getMessage());
  }
}
