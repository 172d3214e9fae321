package dev.trimaran.raft.kv.watch;

import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.kv.mvcc.Version;
import dev.trimaran.raft.kv.txn.LazyMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One watch that is registered with a {@link WatchHub}. Only the hub accesses the mutable state,
 * while holding its lock.
 */
public final class Watcher {

  final WatchSpec spec;
  final WatchSink sink;

  /** The first revision that was not sent yet; earlier changes are skipped. */
  long next;

  /** The changes that have been collected for this watch but not sent yet. */
  List<Version> gathered = new ArrayList<>();

  /** The replaced version for each gathered change, if this watch reports previous values. */
  private List<@Nullable Version> replaced = new ArrayList<>();

  long gatheredBytes;
  private long firstRevisionBytes;

  /** The size of the next revision if the sink had no room at the last attempt, and otherwise 0. */
  long neededBytes;

  Watcher(WatchSpec spec, WatchSink sink) {
    this.spec = spec;
    this.sink = sink;
  }

  /** Collects a change if it passes this watch's filters, and returns whether it did. */
  boolean gather(Change change) {
    Version version = change.version();
    boolean filtered = version.isTombstone() ? spec.noDelete() : spec.noPut();
    if (version.modRevision() < next || filtered) {
      return false;
    }
    gathered.add(version);
    if (spec.prevKv()) {
      replaced.add(change.before());
    }
    gatheredBytes += change.encodedBytes(spec.prevKv());
    if (version.modRevision() == gathered.getFirst().modRevision()) {
      firstRevisionBytes = gatheredBytes;
    }
    return true;
  }

  /** Discards the collected changes, which will be read again later. */
  void rewind() {
    if (!gathered.isEmpty()) {
      next = gathered.getFirst().modRevision();
      clear();
    }
  }

  /** Sends the gathered changes. If the sink has no room, rewinds and returns false. */
  boolean trySend(long revision) {
    if (!sink.hasRoom(gatheredBytes) || !sink.events(this, events(gathered, replaced), revision)) {
      neededBytes = firstRevisionBytes;
      rewind();
      return false;
    }
    neededBytes = 0;
    clear();
    return true;
  }

  private static List<Event> events(List<Version> versions, List<@Nullable Version> before) {
    return LazyMessage.list(
        versions.size(),
        at -> new Change(versions.get(at), before.isEmpty() ? null : before.get(at)).event());
  }

  private void clear() {
    gathered = new ArrayList<>();
    replaced = new ArrayList<>();
    gatheredBytes = 0;
  }
}
