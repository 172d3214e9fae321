package dev.trimaran.raft.node;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.core.session.Lookup;
import dev.trimaran.raft.core.session.ResultCodec;
import dev.trimaran.raft.core.session.SessionLimits;
import dev.trimaran.raft.core.session.SessionTable;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.snapshot.ChunkSource;
import dev.trimaran.raft.node.snapshot.SnapshotReader;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state. It consists of the application's state machine, the session table (which
 * detects duplicate commands) and the membership configuration. All three always reflect the same
 * log index.
 */
final class ReplicatedState {

  /**
   * A copy of the replicated state at one log index. It can be written to disk while later entries
   * are being applied.
   */
  record Capture(SnapshotMeta meta, byte[] sessions, ChunkSource machine) {}

  private final StateMachine machine;
  private final ResultCodec<StateMachine.Result> results;
  private SessionTable<StateMachine.Result> sessions;
  private Configuration configuration;
  private long index;
  private long term;

  /**
   * The size of the last snapshot in bytes. This field is updated by the thread that writes
   * snapshots.
   */
  private volatile long snapshotBytes;

  ReplicatedState(StateMachine machine, Configuration initial) {
    this.machine = machine;
    this.configuration = initial;
    this.sessions = new SessionTable<>(SessionLimits.DEFAULT);
    this.results =
        new ResultCodec<>() {
          @Override
          public byte[] encode(StateMachine.Result result) {
            return result.encode();
          }

          @Override
          public StateMachine.Result decode(byte[] data) {
            return machine.decodeResult(data);
          }
        };
  }

  /** Returns the index of the last applied entry. */
  long index() {
    return index;
  }

  /**
   * Applies an entry.
   *
   * @return the result of the entry's command, or null if the entry is not a command or the command
   *     was skipped. For a duplicate command, this is the result from when it was first applied.
   */
  StateMachine.@Nullable Result apply(Entry entry) {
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

  private StateMachine.@Nullable Result command(Entry entry) {
    byte[] data = entry.data();
    if (!CommandCodec.isValid(data)) {
      return null; // skip a malformed command, as all other nodes do
    }
    long session = CommandCodec.session(data);
    long sequence = CommandCodec.sequence(data);
    long lowest = CommandCodec.lowestUnacknowledged(data);
    return switch (sessions.lookup(session, sequence, lowest, entry.index())) {
      case Lookup.Fresh<StateMachine.Result> _ -> {
        byte[] command = CommandCodec.command(data);
        StateMachine.Result result = machine.apply(entry.index(), entry.term(), command);
        sessions.record(session, sequence, result);
        yield result;
      }
      case Lookup.Previous<StateMachine.Result> previous -> previous.result();
      case Lookup.Stale<StateMachine.Result> _, Lookup.Full<StateMachine.Result> _ -> null;
    };
  }

  /** Returns the size of the last snapshot written since startup, or 0 if there is none. */
  long snapshotBytes() {
    return snapshotBytes;
  }

  void batchApplied() {
    machine.batchApplied(index);
  }

  Capture capture() {
    StateMachine.Snapshot snapshot = machine.snapshot();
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
        new SnapshotMeta(index, term, configuration), sessions.encode(results), chunks);
  }

  /** Replaces the entire state with a stored snapshot. This method blocks. */
  void restore(Disk disk, String path, StorageIdentity identity) throws IOException {
    try (SnapshotReader reader = SnapshotReader.open(disk, path, identity)) {
      sessions = SessionTable.decode(reader.sessions(), SessionLimits.DEFAULT, results);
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
