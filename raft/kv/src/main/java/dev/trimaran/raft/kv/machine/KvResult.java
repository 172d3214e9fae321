package dev.trimaran.raft.kv.machine;

import com.google.protobuf.MessageLite;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.txn.LazyMessage;
import dev.trimaran.raft.kv.txn.Outcome;
import dev.trimaran.raft.kv.txn.ResultBudget;
import dev.trimaran.raft.node.StateMachine;
import java.nio.ByteBuffer;
import java.util.Objects;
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

  /** The encoding of a large response if that is short. It survives {@link #discardIfLarge}. */
  private final byte @Nullable [] shortEncoding;

  KvResult(byte kind, long revision, @Nullable MessageLite response, @Nullable KvError error) {
    this(kind, new Outcome(revision, response, error), null);
  }

  KvResult(byte kind, Outcome outcome, @Nullable Reservation memory) {
    this.kind = kind;
    this.revision = outcome.revision();
    this.response = outcome.response();
    this.error = outcome.error();
    this.memory = memory;
    MessageLite whole = outcome.response();
    boolean isShort =
        memory != null
            && whole != null
            && !(whole instanceof LazyMessage)
            && whole.getSerializedSize() <= ResultBudget.FREE_BYTES;
    this.shortEncoding = isShort ? Objects.requireNonNull(whole).toByteArray() : null;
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
   * that installs a snapshot while its own proposal is pending returns a stored result. The
   * encoding never changes, so two snapshots that a node takes at the same index are identical.
   */
  @Override
  public byte[] encode() {
    MessageLite stored = response;
    KvError failure = error;
    byte[] body = new byte[0];
    if (shortEncoding != null) {
      body = shortEncoding;
    } else if (memory != null) {
      failure = KvError.TIMEOUT;
    } else if (stored != null) {
      body = stored.toByteArray();
    }
    return ByteBuffer.allocate(11 + body.length)
        .put(kind)
        .putShort((short) (failure == null ? -1 : failure.ordinal()))
        .putLong(revision)
        .put(body)
        .array();
  }
}
