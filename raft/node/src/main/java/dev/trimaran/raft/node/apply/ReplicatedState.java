package dev.trimaran.raft.node.apply;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.core.session.Lookup;
import dev.trimaran.raft.core.session.SessionLimits;
import dev.trimaran.raft.core.session.SessionTable;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.requests.CommandCodec;
import dev.trimaran.raft.node.snapshot.Capture;
import dev.trimaran.raft.node.snapshot.ChunkSource;
import dev.trimaran.raft.node.snapshot.SnapshotReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state. It consists of the application's state machine, the session table (which
 * detects duplicate commands) and the membership configuration. All three always reflect the same
 * log index.
 */
public final class ReplicatedState {

  private final Machine machine;

  private SessionTable<Object> sessions;
  private Configuration configuration;
  private long index;
  private long term;

  /**
   * The size of the last snapshot in bytes. This field is updated by the thread that writes
   * snapshots.
   */
  private volatile long snapshotBytes;

  public ReplicatedState(Machine machine, Configuration initial) {
    this.machine = machine;
    this.configuration = initial;
    this.sessions = new SessionTable<>(SessionLimits.DEFAULT);
  }

  /** Returns the configuration in effect at the last applied entry. */
  Configuration configuration() {
    return configuration;
  }

  /** Returns the index of the last applied entry. */
  public long index() {
    return index;
  }

  /** Returns how many of the entries the state machine can apply as its next batch. */
  public int prepare(List<Entry> entries, Runnable retry) {
    int count = machine.prepare(entries, retry);
    Checks.that(
        count >= 0 && count <= entries.size(),
        "prepare must return a number of its entries",
        count,
        entries.size());
    return count;
  }

  /** Applies entries for a replay, and blocks while the state machine postpones them. */
  public void replay(List<Entry> entries, Disk disk, BooleanSupplier shouldStop)
      throws IOException {
    List<Entry> rest = entries;
    while (!rest.isEmpty() && !shouldStop.getAsBoolean()) {
      var retry = new CountDownLatch(1);
      int count = prepare(rest, retry::countDown);
      if (count > 0) {
        rest.subList(0, count).forEach(this::apply);
        batchApplied();
        rest = rest.subList(count, rest.size());
        continue;
      }
      disk.beforeBlocking();
      try {
        boolean _ = retry.await(1, TimeUnit.SECONDS); // The timeout is for shouldStop.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the replay was interrupted");
      }
    }
  }

  /**
   * Applies an entry.
   *
   * @return the result of the entry's command, or null if the entry is not a command or the command
   *     was skipped. For a duplicate command, this is the result from when it was first applied.
   */
  public @Nullable Object apply(Entry entry) {
    Checks.that(
        entry.index() == index + 1, "entries must be applied in order", entry.index(), index);
    index = entry.index();
    term = entry.term();
    return switch (entry.kind()) {
      case NOOP -> null;
      case CONFIGURATION -> {
        configuration = ConfigurationCodec.decode(entry.data());
        yield null;
      }
      case COMMAND -> command(entry);
    };
  }

  private @Nullable Object command(Entry entry) {
    byte[] data = entry.data();
    if (!CommandCodec.isValid(data)) {
      return null; // skip a malformed command, as all other nodes do
    }
    long session = CommandCodec.session(data);
    long sequence = CommandCodec.sequence(data);
    long lowest = CommandCodec.lowestUnacknowledged(data);
    return switch (sessions.lookup(session, sequence, lowest, entry.index())) {
      case Lookup.Fresh<Object> _ -> {
        Object result =
            machine.applyInPlace(entry.index(), entry.term(), data, CommandCodec.HEADER_BYTES);
        sessions.record(session, sequence, result);
        yield result;
      }
      case Lookup.Previous<Object> previous -> previous.result();
      case Lookup.Stale<Object> _ -> null;
      case Lookup.Full<Object> _ -> null;
    };
  }

  /** Returns the size of the last snapshot written since startup, or 0 if there is none. */
  long snapshotBytes() {
    return snapshotBytes;
  }

  public void batchApplied() {
    machine.batchApplied(index);
  }

  public Capture capture() {
    ChunkSource snapshot = machine.snapshot();
    ChunkSource chunks =
        new ChunkSource() {
          private long bytes;

          @Override
          public byte[] next() {
            byte[] chunk = snapshot.next();
            bytes += chunk.length;
            if (chunk.length == 0) {
              snapshotBytes = bytes;
            }
            return chunk;
          }

          @Override
          public void close() {
            snapshot.close();
          }
        };
    return new Capture(
        new SnapshotMeta(index, term, configuration), sessions.encode(machine), chunks);
  }

  /** Replaces the entire state with a stored snapshot. This method blocks. */
  public void restore(Disk disk, String path, StorageIdentity identity) throws IOException {
    try (SnapshotReader reader = SnapshotReader.open(disk, path, identity)) {
      sessions = SessionTable.decode(reader.sessions(), SessionLimits.DEFAULT, machine);
      machine.restore(reader.machine());
      reader.verify();
      SnapshotMeta meta = reader.meta();
      index = meta.index();
      term = meta.term();
      configuration = meta.configuration();
      machine.batchApplied(index);
    }
  }
}
