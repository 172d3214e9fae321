package dev.trimaran.raft.kv.machine;

import com.google.protobuf.MessageLite;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.txn.LazyMessage;
import dev.trimaran.raft.kv.txn.Outcome;
import dev.trimaran.raft.kv.txn.ResultBudget;
import dev.trimaran.raft.node.StateMachine;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The {@link dev.trimaran.raft.kv.txn.Outcome} of a command, together with the command's kind.
 * {@link LargeResults} may discard the response later.
 */
public final class KvResult implements StateMachine.Result {

  /** Determines the type of the response. */
  private final byte kind;

  private final long revision;
  private final @Nullable KvError error;
  private volatile @Nullable MessageLite response;

  /** The memory of a large response, or null if the response is small. */
  private final @Nullable Reservation memory;

  KvResult(byte kind, long revision, @Nullable MessageLite response, @Nullable KvError error) {
    this(kind, new Outcome(revision, response, error), null);
  }

  KvResult(byte kind, Outcome outcome, @Nullable Reservation memory) {
    this.kind = kind;
    this.revision = outcome.revision();
    this.response = outcome.response();
    this.error = outcome.error();
    this.memory = memory;
  }

  /** Returns the revision for the response header. */
  public long revision() {
    return revision;
  }

  /** Returns the response without its header, or null if there is none or it was discarded. */
  public @Nullable MessageLite response() {
    return response;
  }

  public @Nullable KvError error() {
    return error;
  }

  /** Frees the response if it is large. */
  public void discardIfLarge() {
    if (memory != null) {
      response = null;
      memory.close();
    }
  }

  /**
   * A large response is stored as a timeout, which means that the outcome is unknown. Only a node
   * that installs a snapshot while its own proposal is pending returns a stored result.
   */
  @Override
  public byte[] encode() {
    MessageLite stored = response;
    KvError failure = error;
    if (memory != null
        && (stored == null
            || stored instanceof LazyMessage
            || stored.getSerializedSize() > ResultBudget.FREE_BYTES)) {
      stored = null;
      failure = KvError.TIMEOUT;
    }
    byte[] body = stored == null ? new byte[0] : stored.toByteArray();
    return ByteBuffer.allocate(11 + body.length)
        .put(kind)
        .putShort((short) (failure == null ? -1 : failure.ordinal()))
        .putLong(revision)
        .put(body)
        .array();
  }
}
